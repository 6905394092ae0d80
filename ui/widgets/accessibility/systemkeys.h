// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QKeyCombination>

// On macOS, Qt::CTRL is the Command key, and the system reserves Command+H, M, Tab and Space. Qt::META is the
// Control key there.
namespace etcdscope::systemkeys {

#ifdef Q_OS_MACOS
inline constexpr Qt::Modifier control = Qt::META;
inline constexpr QKeyCombination history = Qt::META | Qt::CTRL | Qt::Key_H; // plain Control+H is backspace
#else
inline constexpr Qt::Modifier control = Qt::CTRL;
inline constexpr QKeyCombination history = Qt::CTRL | Qt::Key_H;
#endif

inline constexpr QKeyCombination nextTab = control | Qt::Key_Tab;
inline constexpr QKeyCombination previousTab = control | Qt::SHIFT | Qt::Key_Tab;
inline constexpr QKeyCombination complete = control | Qt::Key_Space;
inline constexpr QKeyCombination releaseTab = control | Qt::Key_M;

} // namespace etcdscope::systemkeys
