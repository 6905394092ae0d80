// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class Session;

/// Whether the server is kine, an etcd emulation without members, a leader or an etcd database file.
[[nodiscard]] bool showsKine(const Session &session);
/// Explains that the session is always read-only, for kine or a snapshot. Empty for any other session.
[[nodiscard]] QString unwritableText(const Session &session);
[[nodiscard]] QString kineLacksText();
[[nodiscard]] QString kineHealthText();

} // namespace etcdscope
