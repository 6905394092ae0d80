// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

class Session;

/// Whether the cluster refuses the session's given token, or a password that was changed after the keys were
/// read. No call leaves before Session::setLogin() or refresh(), but a watch that is open may go on.
[[nodiscard]] bool isSignedOut(const Session &session);

} // namespace etcdscope
