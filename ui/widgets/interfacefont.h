// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QApplication>
#include <QFont>

namespace etcdscope {

/// The application's font, for words inside a view that has the font of keys and values. Its family, style
/// hint and size count as set. Otherwise Qt may paint it in the view's family, but measure its own.
[[nodiscard]] inline QFont interfaceFont(const QWidget *widget)
{
    QFont font = QApplication::font(widget);
    font.setFamilies(font.families());
    font.setStyleHint(font.styleHint(), font.styleStrategy());
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF());
    return font;
}

} // namespace etcdscope
