// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QKeyEvent>

namespace etcdscope {

/// Whether the key types a character with AltGr, such as @ or { on a German keyboard. Only Windows reports
/// that as Ctrl+Alt, which would otherwise look like a shortcut.
[[nodiscard]] inline bool typesWithAltGr([[maybe_unused]] const QKeyEvent &event)
{
#ifdef Q_OS_WIN
    return event.modifiers().testFlags(Qt::ControlModifier | Qt::AltModifier) && !event.text().isEmpty() &&
           event.text().at(0).isPrint();
#else
    return false;
#endif
}

} // namespace etcdscope
