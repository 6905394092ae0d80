// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/tunnel/sshquestion.h"

#include <QString>

namespace etcdscope {

/// Answers the questions of the ssh of one tunnel at a time. A program that gives one to a tunnel must call
/// runAsAskpass() first thing.
class SshAnswerer
{
    Q_DISABLE_COPY_MOVE(SshAnswerer)

public:
    SshAnswerer() = default;
    virtual ~SshAnswerer() = default;

    /// Unless `mayAskUser`, only a saved answer will do; without one, the error is of kind Unauthenticated.
    /// Every other error means that the user has cancelled. The call is cancelled when ssh no longer waits.
    [[nodiscard]] virtual Call<QString> answer(const SshQuestion &question, bool mayAskUser) = 0;
    /// That ssh has logged in, or has ended without. Comes once for each ssh.
    virtual void finish(bool isLoggedIn) = 0;
};

} // namespace etcdscope
