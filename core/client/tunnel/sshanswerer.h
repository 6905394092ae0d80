// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/tunnel/sshquestion.h"

#include <QString>

namespace etcdscope {

/// Answers the prompts of ssh, for one tunnel at a time. A program that gives an answerer to a tunnel must
/// call runAsAskpass() at the start of main().
class SshAnswerer
{
    Q_DISABLE_COPY_MOVE(SshAnswerer)

public:
    SshAnswerer() = default;
    virtual ~SshAnswerer() = default;

    /// If `mayAskUser` is false, returns a saved answer or fails with Unauthenticated. Any other error means
    /// that the user has cancelled. The call is cancelled when ssh stops waiting.
    [[nodiscard]] virtual Call<QString> answer(const SshQuestion &question, bool mayAskUser) = 0;
    /// Called once for each ssh process, when it has logged in or has ended without a login.
    virtual void endLoginAttempt(bool isLoggedIn) = 0;
};

} // namespace etcdscope
