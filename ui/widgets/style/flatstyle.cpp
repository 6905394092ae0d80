// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/style/flatstyle.h"

#include "ui/widgets/editor/maskframe.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/style/flatcells.h"
#include "ui/widgets/style/flatshapes.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QPainter>
#include <QPushButton>
#include <QScopeGuard>
#include <QStyleOption>
#include <QTabBar>
#include <QTabWidget>
#include <QToolButton>
#include <QTreeView>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr auto roleProperty = "buttonRole";
constexpr auto joinProperty = "joinedTo";
constexpr int scrollBarWidth = 12;
constexpr int iconGap = 6; // more between the icon of a tool button and its text
constexpr int shortestHandle = 28;
constexpr int arrowSide = 8;
constexpr int separatorHeight = 7; // of menus

ButtonRole roleOf(const QWidget *widget)
{
    return widget ? ButtonRole(widget->property(roleProperty).toInt()) : ButtonRole::Ordinary;
}

/// Whether the button has words and opens a menu wherever it is clicked.
bool hasArrow(const QStyleOptionToolButton &button)
{
    return button.features & QStyleOptionToolButton::HasMenu &&
           !(button.features & QStyleOptionToolButton::MenuButtonPopup) &&
           button.toolButtonStyle != Qt::ToolButtonIconOnly && !button.text.isEmpty();
}

/// Fusion's own outlines are hardly visible on a dark ground, and its focus on any ground.
void strengthenOutline(QPainter &painter, const QStyleOption &option)
{
    if (option.state & QStyle::State_HasFocus)
        flat::drawFocus(painter, option);
    else if (isDark(option.palette))
        flat::drawBox(painter, option.rect, Qt::transparent, option.palette.color(QPalette::Mid));
}

/// Null unless `widget` is a list or a text with a frame around it.
const QAbstractScrollArea *framedArea(const QWidget *widget)
{
    const auto *const area = qobject_cast<const QAbstractScrollArea *>(widget);
    return area && area->frameShape() == QFrame::StyledPanel ? area : nullptr;
}

bool hasIconAndText(const QStyleOptionButton &button)
{
    return !button.icon.isNull() && !button.text.isEmpty();
}

} // namespace

void setButtonRole(QAbstractButton &button, ButtonRole role)
{
    button.setProperty(roleProperty, int(role));
    button.update();
}

QPushButton *newLinkButton(const QString &name, const QString &text, QWidget *parent)
{
    auto *const link = new QPushButton(text, parent);
    link->setObjectName(name);
    setButtonRole(*link, ButtonRole::Link);
    return link;
}

void joinButtons(const QList<QAbstractButton *> &buttons)
{
    for (QAbstractButton *button : buttons)
        button->setProperty(joinProperty, (button == buttons.first() ? 0 : flat::Before) |
                                              (button == buttons.last() ? 0 : flat::After));
}

QColor tabRowColour(const QPalette &palette)
{
    const QColor window = palette.color(QPalette::Window);
    return isDark(palette) ? blended(window, Qt::black, 0.16)
                           : blended(window, palette.color(QPalette::WindowText), 0.055);
}

FlatStyle::FlatStyle()
    : QProxyStyle(QStringLiteral("Fusion"))
{
}

void FlatStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    switch (element) {
    case PE_PanelButtonCommand:
        flat::drawPushButton(*painter, *option, roleOf(widget));
        return;
    case PE_PanelButtonTool: {
        QStyleOption panel = *option;
        // The arrow shows that a section is open. A tint would make it look selected.
        if (const auto *tool = qobject_cast<const QToolButton *>(widget);
            tool && tool->arrowType() == Qt::DownArrow)
            panel.state &= ~State_On;
        flat::drawToolButton(*painter, panel, widget ? widget->property(joinProperty).toInt() : 0);
        return;
    }
    case PE_FrameLineEdit:
    case PE_PanelLineEdit:
        if (const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
            frame && frame->lineWidth > 0) {
            const bool hasFocus = option->state & State_HasFocus;
            const QPalette &palette = option->palette;
            flat::drawBox(*painter, option->rect,
                          palette.color(option->state & State_Enabled ? QPalette::Base : QPalette::Window),
                          hasFocus ? flat::focusColour(palette) : palette.color(QPalette::Mid));
            return;
        }
        if (!(option->state & State_Enabled))
            return; // the grey of the spin box or combo box around it shows
        break;
    case PE_Frame:
        if (const QAbstractScrollArea *const area = framedArea(widget)) {
            const bool showsFocus =
                option->state & State_HasFocus && !qobject_cast<const QAbstractItemView *>(widget);
            return flat::drawBox(
                *painter, option->rect, option->palette.color(area->viewport()->backgroundRole()),
                showsFocus ? flat::focusColour(option->palette) : option->palette.color(QPalette::Mid));
        }
        [[fallthrough]];
    case PE_PanelMenu:
        QProxyStyle::drawPrimitive(element, option, painter, widget);
        strengthenOutline(*painter, *option);
        return;
    case PE_IndicatorCheckBox:
    case PE_IndicatorItemViewItemCheck:
        flat::drawCheckBox(*painter, *option);
        return;
    case PE_IndicatorRadioButton:
        flat::drawRadioButton(*painter, *option);
        return;
    case PE_FrameFocusRect:
        if (qobject_cast<const QAbstractButton *>(widget) && widget->inherits("QPushButton"))
            return; // its border says so
        if (!widget || qobject_cast<const QAbstractItemView *>(widget))
            return; // see showFocusEdge(); QTreeView names no widget for the frame of a whole row
        if (option->state & State_KeyboardFocusChange)
            flat::drawFocus(*painter, *option);
        return;
    case PE_FrameTabBarBase:
        // Each tab draws its own line. The bar of a tab widget goes on after the last tab.
        if (qobject_cast<const QTabBar *>(widget) && qobject_cast<const QTabWidget *>(widget->parent())) {
            painter->fillRect(widget->rect(), tabRowColour(option->palette));
            painter->fillRect(QRect(0, widget->height() - 1, widget->width(), 1),
                              option->palette.color(QPalette::Midlight));
        }
        return;
    case PE_PanelScrollAreaCorner:
        painter->fillRect(option->rect, option->palette.color(QPalette::Window));
        return;
    case PE_IndicatorBranch:
        flat::drawBranch(*painter, *option);
        return;
    default:
        break;
    }
    QProxyStyle::drawPrimitive(element, option, painter, widget);
}

static void paintMaskFramesOfCell(const QStyle &style, QPainter &painter, const QStyleOptionViewItem &item,
                                  const QWidget *view)
{
    if (!item.text.contains(maskDots) || item.direction == Qt::RightToLeft ||
        item.displayAlignment & (Qt::AlignRight | Qt::AlignHCenter))
        return;
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, view) + 1;
    const QRect room =
        style.subElementRect(QStyle::SE_ItemViewItemText, &item, view).adjusted(margin, 0, -margin, 0);
    const QFontMetricsF metrics(item.font);
    paintMaskFrames(painter, room, metrics.elidedText(item.text, item.textElideMode, room.width()), metrics,
                    item.palette.color(QPalette::Text));
}

void FlatStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                            const QWidget *widget) const
{
    const QColor line = option->palette.color(QPalette::Midlight);
    const auto frameMasks = qScopeGuard([&] {
        if (const auto *item = qstyleoption_cast<const QStyleOptionViewItem *>(option);
            item && element == CE_ItemViewItem)
            paintMaskFramesOfCell(*proxy(), *painter, *item, widget);
    });
    if (element == CE_ItemViewItem &&
        (option->direction == Qt::RightToLeft || option->state & State_Selected)) {
        QStyleOptionViewItem item = *qstyleoption_cast<const QStyleOptionViewItem *>(option);
        if (item.direction == Qt::RightToLeft)
            item.text = inOwnDirection(item.text);
        // A selected cell keeps the colour of its text.
        for (const auto group : {QPalette::Active, QPalette::Inactive})
            item.palette.setColor(group, QPalette::HighlightedText,
                                  readable(item.palette.color(group, QPalette::Text),
                                           item.palette.color(group, QPalette::Highlight)));
        return QProxyStyle::drawControl(element, &item, painter, widget);
    }
    if (const auto *item = qstyleoption_cast<const QStyleOptionViewItem *>(option);
        element == CE_ItemViewItem && item && flat::drawPlainCell(*proxy(), *painter, *item, widget))
        return;
    if (element == CE_HeaderLabel) {
        QStyleOptionHeaderV2 label;
        if (const auto *v2 = qstyleoption_cast<const QStyleOptionHeaderV2 *>(option))
            label = *v2;
        else
            label.QStyleOptionHeader::operator=(*qstyleoption_cast<const QStyleOptionHeader *>(option));
        label.palette.setColor(QPalette::ButtonText, toneText(label.palette, Tone::Muted, QPalette::Window));
        label.state &= ~State_On; // not in bold for the column of the current cell
        const bool isFirst = label.position == QStyleOptionHeader::Beginning ||
                             label.position == QStyleOptionHeader::OnlyOneSection;
        const QWidget *const view = widget ? widget->parentWidget() : nullptr;
        const int more = flat::morePadding(view, isFirst);
        // In a tree the first cells begin after the branch indicators.
        const auto *const tree = qobject_cast<const QTreeView *>(view);
        const int indent = isFirst && tree && tree->rootIsDecorated() ? tree->indentation() : 0;
        label.rect = visualRect(label.direction, label.rect, label.rect.adjusted(more + indent, 0, -more, 0));
        QProxyStyle::drawControl(element, &label, painter, widget);
        return;
    }
    if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option);
        element == CE_ToolButtonLabel && button && button->toolButtonStyle == Qt::ToolButtonTextBesideIcon) {
        QStyleOptionToolButton label = *button;
        label.iconSize.rwidth() += iconGap;
        QProxyStyle::drawControl(element, &label, painter, widget);
        return;
    }
    if (element == CE_PushButtonLabel) {
        QStyleOptionButton label = *qstyleoption_cast<const QStyleOptionButton *>(option);
        if (hasIconAndText(label))
            label.text.prepend(u' '); // Fusion lets the two almost touch
        if (roleOf(widget) != ButtonRole::Ordinary && option->state & State_Enabled)
            label.palette.setColor(QPalette::ButtonText, roleOf(widget) == ButtonRole::Link
                                                             ? label.palette.color(QPalette::Link)
                                                             : QColor(Qt::white));
        QProxyStyle::drawControl(element, &label, painter, widget);
        return;
    }
    if (element == CE_TabBarTabShape) {
        const auto *tab = qstyleoption_cast<const QStyleOptionTab *>(option);
        const auto *bar = qobject_cast<const QTabBar *>(widget);
        if (tab && bar && bar->documentMode()) {
            flat::drawTab(*painter, *tab);
            return;
        }
    }
    if (element == CE_HeaderSection) {
        const QRect &place = option->rect;
        painter->fillRect(place, flat::touched(option->palette.color(QPalette::Window), *option));
        painter->fillRect(QRect(place.left(), place.bottom(), place.width(), 1), line);
        if (const auto *const head = qstyleoption_cast<const QStyleOptionHeader *>(option);
            head &&
            (head->position == QStyleOptionHeader::Beginning || head->position == QStyleOptionHeader::Middle))
            painter->fillRect(QRect(place.right(), place.top() + 4, 1, place.height() - 9), line);
        return;
    }
    if (const auto *item = qstyleoption_cast<const QStyleOptionMenuItem *>(option);
        element == CE_MenuItem && item && item->menuItemType == QStyleOptionMenuItem::Separator &&
        item->text.isEmpty()) {
        const QRect &place = item->rect;
        painter->fillRect(QRect(place.left(), place.center().y(), place.width(), 1), line);
        return;
    }
    if (element == CE_Splitter) {
        const QPoint centre = option->rect.center();
        painter->fillRect(option->state & State_Horizontal
                              ? QRect(centre.x(), option->rect.top(), 1, option->rect.height())
                              : QRect(option->rect.left(), centre.y(), option->rect.width(), 1),
                          line);
        return;
    }
    QProxyStyle::drawControl(element, option, painter, widget);
}

void FlatStyle::drawItemText(QPainter *painter, const QRect &place, int flags, const QPalette &palette,
                             bool isEnabled, const QString &text, QPalette::ColorRole role) const
{
    QProxyStyle::drawItemText(painter, place, flags, palette, isEnabled, inOwnDirection(text), role);
}

void FlatStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                                   QPainter *painter, const QWidget *widget) const
{
    if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option);
        control == CC_ToolButton && button && hasArrow(*button)) {
        QStyleOptionToolButton flat = *button; // without the arrow that Fusion puts into the corner
        flat.features &= ~QStyleOptionToolButton::HasMenu;
        QProxyStyle::drawComplexControl(control, &flat, painter, widget);
        const QRect end(button->rect.right() - arrowSide - 5, button->rect.top(), arrowSide,
                        button->rect.height());
        flat::drawArrow(*painter, visualRect(button->direction, button->rect, end), Qt::DownArrow,
                        button->palette.color(QPalette::ButtonText));
        return;
    }
    if (const auto *const spin = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
        spin && !(spin->state & State_Enabled)) {
        QStyleOptionSpinBox grey = *spin;
        grey.palette.setBrush(QPalette::Base, spin->palette.window());
        return QProxyStyle::drawComplexControl(control, &grey, painter, widget);
    }
    if (control != CC_ScrollBar) {
        QProxyStyle::drawComplexControl(control, option, painter, widget);
        if (control == CC_ComboBox || control == CC_SpinBox)
            strengthenOutline(*painter, *option);
        return;
    }
    const auto &bar = *qstyleoption_cast<const QStyleOptionSlider *>(option);
    const QPalette &palette = option->palette;
    painter->fillRect(bar.rect, palette.color(QPalette::Window));
    if (bar.minimum == bar.maximum)
        return;
    const QRect handle = subControlRect(control, option, SC_ScrollBarSlider, widget);
    const bool isHeld =
        bar.activeSubControls & SC_ScrollBarSlider && bar.state & (State_Sunken | State_MouseOver);
    const QColor colour = palette.color(QPalette::Mid);
    flat::drawBox(*painter, handle.adjusted(2, 2, -2, -2),
                  isHeld ? blended(colour, palette.color(QPalette::WindowText), 0.3) : colour, {});
}

QRect FlatStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part,
                                const QWidget *widget) const
{
    const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option);
    if (control != CC_ScrollBar || !bar) {
        const QRect place = QProxyStyle::subControlRect(control, option, part, widget);
        const bool isText = control == CC_ComboBox && part == SC_ComboBoxEditField;
        return isText ? place.adjusted(2, 0, -2, 0) : place; // in line with the text of other fields
    }
    const bool isHorizontal = bar->orientation == Qt::Horizontal;
    const int length = isHorizontal ? bar->rect.width() : bar->rect.height();
    const qint64 range = qint64(bar->maximum) - bar->minimum;
    const int handle = range > 0 ? std::clamp(int(length * qint64(bar->pageStep) / (range + bar->pageStep)),
                                              std::min(shortestHandle, length), length)
                                 : length;
    const int from = sliderPositionFromValue(bar->minimum, bar->maximum, bar->sliderPosition, length - handle,
                                             bar->upsideDown);
    const auto place = [&](int begin, int size) {
        const QRect rect = isHorizontal ? QRect(begin, 0, size, bar->rect.height())
                                        : QRect(0, begin, bar->rect.width(), size);
        return visualRect(bar->direction, bar->rect, rect.translated(bar->rect.topLeft()));
    };
    switch (part) {
    case SC_ScrollBarSlider:
        return place(from, handle);
    case SC_ScrollBarGroove:
        return bar->rect;
    case SC_ScrollBarSubPage:
        return place(0, from);
    case SC_ScrollBarAddPage:
        return place(from + handle, length - from - handle);
    default:
        return {}; // no arrows
    }
}

QSize FlatStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &contents,
                                  const QWidget *widget) const
{
    QSize size = QProxyStyle::sizeFromContents(type, option, contents, widget);
    if (!option)
        return size;
    const QFontMetrics &font = option->fontMetrics;
    switch (type) {
    case CT_PushButton:
        if (roleOf(widget) == ButtonRole::Link)
            return {font.horizontalAdvance(static_cast<const QStyleOptionButton *>(option)->text) + 8,
                    font.height() + 4};
        size = {std::max(size.width(), contents.width() + 24), std::max(size.height(), fieldHeight(font))};
        break;
    case CT_ComboBox:
        size.rwidth() += 6; // subControlRect() indents the text
        size.setHeight(std::max(size.height(), fieldHeight(font)));
        break;
    case CT_SpinBox:
        size.setHeight(std::max(size.height(), fieldHeight(font)));
        break;
    case CT_LineEdit:
        if (const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
            frame && frame->lineWidth > 0)
            size.setHeight(std::max(size.height(), fieldHeight(font)));
        break;
    case CT_ToolButton:
        if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option);
            button && button->toolButtonStyle != Qt::ToolButtonIconOnly && !button->text.isEmpty()) {
            size.setHeight(std::max(size.height(), fieldHeight(font)));
            if (button->toolButtonStyle == Qt::ToolButtonTextBesideIcon)
                size.rwidth() += iconGap;
            if (hasArrow(*button))
                size.rwidth() += arrowSide;
        }
        break;
    case CT_MenuBarItem:
        size.setHeight(std::max(size.height(), font.height() + 8));
        break;
    case CT_TabBarTab:
        if (const auto *bar = qobject_cast<const QTabBar *>(widget); bar && bar->documentMode())
            size.setHeight(std::max(size.height(), font.height() + 18));
        break;
    case CT_ItemViewItem:
        size.setHeight(std::max(size.height(), listRowHeight(font)));
        size.rwidth() += 2 * flat::morePadding(option, widget);
        break;
    case CT_MenuItem:
        if (const auto *item = qstyleoption_cast<const QStyleOptionMenuItem *>(option);
            item && item->menuItemType == QStyleOptionMenuItem::Separator)
            size.setHeight(separatorHeight);
        break;
    case CT_HeaderSection:
        size = {size.width() + 2 * flat::cellPadding, FrameRow::heightOf(FrameRow::Kind::Second, font)};
        break;
    default:
        break;
    }
    return size;
}

/// The signs in questions and fields are of one family with all others.
QIcon FlatStyle::standardIcon(StandardPixmap icon, const QStyleOption *option, const QWidget *widget) const
{
    switch (icon) {
    case SP_MessageBoxInformation:
    case SP_MessageBoxQuestion:
        return glyphIcon(Glyph::Information);
    case SP_MessageBoxWarning:
        return glyphIcon(Glyph::Warning);
    case SP_MessageBoxCritical:
        return glyphIcon(Glyph::Error);
    case SP_LineEditClearButton:
        return glyphIcon(Glyph::Close);
    default:
        return QProxyStyle::standardIcon(icon, option, widget);
    }
}

/// Text in a field or a cell keeps away from the border.
QRect FlatStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    const QRect place = QProxyStyle::subElementRect(element, option, widget);
    if (element == SE_ShapedFrameContents && framedArea(widget))
        return place.adjusted(1, 1, -1, -1); // the content must not paint over the round corners
    if (element == SE_ItemViewItemText) {
        const int more = flat::morePadding(option, widget);
        return place.adjusted(more, 0, -more, 0);
    }
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    return element == SE_LineEditContents && frame && frame->lineWidth > 0 ? place.adjusted(4, 0, -4, 0)
                                                                           : place;
}

int FlatStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    switch (metric) {
    case PM_ScrollBarExtent:
        return scrollBarWidth;
    case PM_HeaderMargin:
        return flat::usualCellPadding;
    case PM_SplitterWidth:
        return 1; // a handle this narrow takes the mouse two pixels beside it too
    case PM_TabBarTabShiftVertical:
    case PM_TabBarTabOverlap:
        return 0;
    default:
        return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

/// Icons on the buttons of dialogs come from the desktop's theme, which knows nothing of our palette.
int FlatStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                         QStyleHintReturn *data) const
{
    return hint == SH_DialogButtonBox_ButtonsHaveIcons || hint == SH_EtchDisabledText
               ? 0
               : QProxyStyle::styleHint(hint, option, widget, data);
}

} // namespace etcdscope
