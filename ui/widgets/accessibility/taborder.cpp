// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/accessibility/taborder.h"

#include <QBoxLayout>
#include <QDialogButtonBox>
#include <QEvent>
#include <QScrollArea>
#include <QSplitter>
#include <QStyle>
#include <QTabBar>
#include <QTabWidget>
#include <QWidgetList>

namespace etcdscope {

namespace {

void collectTabStops(QWidget *widget, const QLayout *layout, QWidgetList &stops)
{
    if (const auto *splitter = qobject_cast<QSplitter *>(widget)) {
        for (int i = 0; i < splitter->count(); ++i)
            collectTabStops(splitter->widget(i), nullptr, stops);
    } else if (const auto *pages = qobject_cast<QTabWidget *>(widget)) {
        stops += pages->tabBar();
        for (int i = 0; i < pages->count(); ++i)
            collectTabStops(pages->widget(i), nullptr, stops);
    } else if (widget && widget->focusPolicy() & Qt::TabFocus) {
        stops += widget;
    } else if (const auto *scrolled = qobject_cast<QScrollArea *>(widget)) {
        collectTabStops(scrolled->widget(), nullptr, stops);
    } else if (widget) {
        layout = widget->layout();
        // A plain container without a layout has its parts in the order in which they were made.
        if (!layout && widget->metaObject() == &QWidget::staticMetaObject) {
            for (QWidget *part : widget->findChildren<QWidget *>(Qt::FindDirectChildrenOnly)) {
                if (!part->isWindow())
                    collectTabStops(part, nullptr, stops);
            }
        }
    }
    for (int i = 0; layout && i < layout->count(); ++i)
        collectTabStops(layout->itemAt(i)->widget(), layout->itemAt(i)->layout(), stops);
}

class FocusForwarder final : public QObject
{
public:
    explicit FocusForwarder(QWidget *first)
        : QObject(first)
    {
        setObjectName(QStringLiteral("focusForwarder"));
    }

    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::FocusIn)
            static_cast<QWidget *>(parent())->setFocus(Qt::OtherFocusReason);
        return event->type() == QEvent::FocusIn;
    }
};

} // namespace

void orderTabsByLayout(QWidget &root)
{
    QWidgetList stops;
    collectTabStops(&root, nullptr, stops);
    for (qsizetype i = 1; i < stops.size(); ++i)
        QWidget::setTabOrder(stops[i - 1], stops[i]);
}

void placeCancel(QWidget &cancel)
{
    const int platform = cancel.style()->styleHint(QStyle::SH_DialogButtonLayout, nullptr, &cancel);
    const bool isLast = platform == QDialogButtonBox::WinLayout || platform == QDialogButtonBox::KdeLayout;
    const auto rows = cancel.parentWidget()->findChildren<QBoxLayout *>();
    for (QBoxLayout *const row : rows) {
        const int first = row->indexOf(&cancel);
        if (first < 0)
            continue;
        if (isLast)
            row->addItem(row->takeAt(first));
        for (int i = first + 1; i < row->count(); ++i)
            QWidget::setTabOrder(row->itemAt(i - 1)->widget(), row->itemAt(i)->widget());
    }
}

void setFirstFocus(QWidget &page, QWidget *first)
{
    auto *const known =
        first->findChild<QObject *>(QStringLiteral("focusForwarder"), Qt::FindDirectChildrenOnly);
    page.installEventFilter(known ? known : new FocusForwarder(first));
}

} // namespace etcdscope
