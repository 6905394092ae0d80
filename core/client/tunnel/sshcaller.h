// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

class QLocalSocket;
class QProcess;

namespace etcdscope {

#if defined(Q_OS_LINUX) || defined(Q_OS_WIN)
constexpr bool canTellCallers = true;
#else
constexpr bool canTellCallers = false;
#endif

/// Returns the arguments of the ssh that started the askpass process at the other end of `caller`. Empty
/// unless that process descends from `ssh`, judged by its session (setsid) on Linux or its job on Windows.
[[nodiscard]] std::optional<QStringList> argumentsBehind(const QLocalSocket &caller, const QProcess &ssh);

} // namespace etcdscope
