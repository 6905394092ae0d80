// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/cutlabel.h"
#include "ui/widgets/plaintext.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QRegularExpression>
#include <QToolButton>

namespace etcdscope {

/// What a window gets of a screen of 1366x768, beside a panel and its own title.
inline constexpr QSize smallScreen(1'366, 700);
/// The same at 150 %.
inline constexpr QSize enlargedScreen(910, 466);

/// The text that a widget has to show whole; empty if it has none. A CutLabel has its text in a tooltip too.
inline QString textToFit(const QWidget &widget)
{
    if (widget.inherits("etcdscope::DropDown")) // it paints a part of its text, and has all in its tooltip
        return {};
    if (const auto *const tool = qobject_cast<const QToolButton *>(&widget))
        return tool->toolButtonStyle() == Qt::ToolButtonIconOnly && !tool->icon().isNull() ? QString()
                                                                                           : tool->text();
    if (const auto *const box = qobject_cast<const QComboBox *>(&widget))
        return box->isEditable() ? QString() : box->currentText();
    const bool hasText = widget.inherits("QAbstractButton") ||
                         (widget.inherits("QLabel") && !qobject_cast<const CutLabel *>(&widget));
    return hasText ? widget.property("text").toString() : QString();
}

inline bool isTooSmall(const QWidget &widget, const QString &text)
{
    const auto *const label = qobject_cast<const QLabel *>(&widget);
    if (label && label->wordWrap())
        return label->heightForWidth(label->width()) > label->height() + 2;
    if (label || widget.inherits("QCheckBox") || widget.inherits("QRadioButton"))
        return widget.sizeHint().width() > widget.width() + 1;
    const auto *const button = qobject_cast<const QAbstractButton *>(&widget);
    const bool hasIconBeside = button && !button->icon().isNull() &&
                               widget.property("toolButtonStyle").toInt() != Qt::ToolButtonTextUnderIcon;
    const int frame = widget.inherits("QComboBox") ? 30 : hasIconBeside ? button->iconSize().width() + 6 : 2;
    return widget.fontMetrics().size(0, withoutMnemonic(text)).width() + frame > widget.width();
}

/// Whether a part of the widget lies outside of a widget around it. One can scroll up and down to it.
inline bool isCutOff(const QWidget &widget)
{
    bool scrolls = false;
    for (const QWidget *around = widget.parentWidget(); around;
         around = around->isWindow() ? nullptr : around->parentWidget()) {
        scrolls = scrolls || qobject_cast<const QAbstractScrollArea *>(around->parentWidget());
        const QRect place(widget.mapTo(around, QPoint()), widget.size());
        if (place.left() < -2 || place.right() > around->width() + 1 ||
            (!scrolls && place.bottom() > around->height() + 1))
            return true;
    }
    return false;
}

inline bool cutsPlaceholder(const QLineEdit &field)
{
    constexpr int frameAndPadding = 8;
    const QMargins margins = field.textMargins();
    return field.text().isEmpty() && field.fontMetrics().horizontalAdvance(field.placeholderText()) >
                                         field.width() - margins.left() - margins.right() - frameAndPadding;
}

/// The cells on screen that are a long number and lose some of it.
inline QStringList cutNumbers(const QAbstractItemView &view)
{
    static const QRegularExpression number(QStringLiteral("^(r |v2 )?[0-9]+([.,][0-9]+)+( .?i?B)?$"));
    QStringList cut;
    for (int y = 2; y < view.viewport()->height(); y += 12) {
        const QModelIndex row = view.indexAt({view.viewport()->width() / 2, y});
        for (int column = 0; row.isValid() && column < view.model()->columnCount(row.parent()); ++column) {
            const QModelIndex cell = row.siblingAtColumn(column);
            const QString text = cell.data().toString();
            const int width = view.visualRect(cell).width();
            if (width > 0 && number.match(text).hasMatch() &&
                view.fontMetrics().horizontalAdvance(text) + 12 > width)
                cut += view.model()->headerData(column, Qt::Horizontal).toString();
        }
    }
    cut.removeDuplicates();
    return cut;
}

/// Whether the widget is in a message bar that waits for its turn.
inline bool isWaiting(const QWidget &widget)
{
    const QWidget *const around = widget.parentWidget();
    return around && around->inherits("etcdscope::MessageBar") && around->maximumHeight() == 0;
}

/// Returns a line for each visible text in a window that a person cannot read whole. `screen` is the room
/// that the window has.
inline QStringList textsThatDoNotFit(const QWidget &window, QSize screen = smallScreen)
{
    QStringList faults;
    const auto note = [&faults](const QWidget &widget, const char *fault, const QString &text) {
        faults += QStringLiteral("%1 %2 in %3 %4: %5")
                      .arg(QLatin1String(widget.metaObject()->className()), widget.objectName(),
                           widget.parentWidget() ? widget.parentWidget()->objectName() : QString(),
                           QLatin1String(fault), text.left(60));
    };
    if (window.width() > screen.width() || window.height() > screen.height())
        note(window, "is larger than the screen",
             QStringLiteral("%1x%2").arg(window.width()).arg(window.height()));
    for (const QWidget *widget : window.findChildren<QWidget *>()) {
        if (!widget->isVisible() || widget->window() != &window || isWaiting(*widget))
            continue;
        if (const QString text = textToFit(*widget); !text.isEmpty() && isTooSmall(*widget, text))
            note(*widget, "is too small", text);
        else if (!text.isEmpty() && isCutOff(*widget))
            note(*widget, "is cut off", text);
        if (const auto *const field = qobject_cast<const QLineEdit *>(widget);
            field && cutsPlaceholder(*field))
            note(*widget, "cuts its placeholder", field->placeholderText());
        if (const auto *const view = qobject_cast<const QAbstractItemView *>(widget)) {
            for (const QString &column : cutNumbers(*view))
                note(*widget, "cuts a number", column);
        }
        const auto *const head = qobject_cast<const QHeaderView *>(widget);
        for (int i = 0; head && head->orientation() == Qt::Horizontal && i < head->count(); ++i) {
            const QString title = head->model()->headerData(i, Qt::Horizontal).toString();
            if (head->sectionSize(i) > 0 &&
                head->fontMetrics().horizontalAdvance(title) + 6 > head->sectionSize(i))
                note(*widget, "has a narrow column", title);
        }
    }
    return faults;
}

} // namespace etcdscope
