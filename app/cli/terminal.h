// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>
#include <QString>

#include <cstdio>

namespace etcdscope {

[[nodiscard]] bool isTerminalStream(std::FILE *stream);

enum class Echo { Off, On };

/// Prompts for a line on the controlling terminal, even if the standard streams are redirected. Without a
/// terminal, the error is of kind Unauthenticated. The terminal's settings are restored afterwards.
[[nodiscard]] Call<QString> askOnTerminal(const QString &prompt, Echo echo, QObject *context);

/// While this object lives, Ctrl+C, SIGTERM and SIGHUP end the event loop, so that destructors can restore
/// the terminal and end a tunnel. Its own destructor then ends the process by that signal, as shells expect.
/// The same signal a second time ends the process at once. There may be only one object.
///
/// On Windows it is Ctrl+C, Ctrl+Break and closing the console, and the status is STATUS_CONTROL_C_EXIT.
class SignalGuard final : public QObject
{
    Q_DISABLE_COPY_MOVE(SignalGuard)

public:
    SignalGuard();
    ~SignalGuard() override;
};

} // namespace etcdscope
