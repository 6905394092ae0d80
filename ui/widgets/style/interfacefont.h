// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QApplication>
#include <QFont>

namespace etcdscope {

/// The application's font, for UI text inside a view that uses the monospace font. Family, style hint and
/// size are set explicitly. Otherwise Qt may paint the text in the view's family, but measure it in this one.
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
