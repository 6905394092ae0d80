// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace etcdscope {

class Session;

/// Whether the cluster rejects the user's token, or a password that worked earlier in this session. No call
/// is then sent until Session::setLogin() or refresh(), but an open watch may continue.
[[nodiscard]] bool isSignedOut(const Session &session);

} // namespace etcdscope
