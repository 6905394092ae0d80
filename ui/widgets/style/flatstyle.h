// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QProxyStyle>

class QAbstractButton;
class QPushButton;

namespace etcdscope {

/// How important or dangerous a button is.
enum class ButtonRole {
    Ordinary,
    Main,   ///< the main action of the page, in the accent colour; at most one on a page
    Danger, ///< deletes something; red
    Link    ///< words in the colour of links, for lines that are too low for a border
};

/// Only FlatStyle shows the role.
void setButtonRole(QAbstractButton &button, ButtonRole role);
/// Makes a button with the role Link. `name` is its object name.
[[nodiscard]] QPushButton *newLinkButton(const QString &name, const QString &text, QWidget *parent);

/// Shows these buttons, which stand side by side, as one control with several parts.
void joinButtons(const QList<QAbstractButton *> &buttons);

/// The colour behind the tabs of a window, a little darker than the window.
[[nodiscard]] QColor tabRowColour(const QPalette &palette);

/// Fusion without gradients, nested frames and arrows on scroll bars. All colours come from the palette.
/// Lines have the colour QPalette::Midlight.
class FlatStyle final : public QProxyStyle
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(FlatStyle)

public:
    FlatStyle();

    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget) const override;
    void drawItemText(QPainter *painter, const QRect &place, int flags, const QPalette &palette,
                      bool isEnabled, const QString &text, QPalette::ColorRole role) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                            const QWidget *widget) const override;
    [[nodiscard]] QRect subControlRect(ComplexControl control, const QStyleOptionComplex *option,
                                       SubControl part, const QWidget *widget) const override;
    [[nodiscard]] QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &contents,
                                         const QWidget *widget) const override;
    [[nodiscard]] QIcon standardIcon(StandardPixmap icon, const QStyleOption *option,
                                     const QWidget *widget) const override;
    [[nodiscard]] QRect subElementRect(SubElement element, const QStyleOption *option,
                                       const QWidget *widget) const override;
    [[nodiscard]] int pixelMetric(PixelMetric metric, const QStyleOption *option,
                                  const QWidget *widget) const override;
    [[nodiscard]] int styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                                QStyleHintReturn *data) const override;
};

} // namespace etcdscope
