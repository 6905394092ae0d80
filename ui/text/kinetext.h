// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

class Session;

/// Whether the session has opened kine, which has no members, no leader and no database file of etcd.
[[nodiscard]] bool showsKine(const Session &session);
/// Why the session can never write, because it shows kine or a snapshot. Empty if it can be unlocked.
[[nodiscard]] QString unwritableText(const Session &session);
/// Why a page or a subcommand is not available for kine.
[[nodiscard]] QString kineLacksText();
/// All that is known about the health of a kine that answers.
[[nodiscard]] QString kineHealthText();

} // namespace etcdscope
