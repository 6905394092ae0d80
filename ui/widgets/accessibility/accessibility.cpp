// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/accessibility/accessibility.h"

#include "ui/widgets/lists/listhabits.h"
#include "ui/widgets/lists/viewhint.h"
#include "ui/widgets/style/flatshapes.h"

#include <QAbstractItemView>
#include <QAccessibleWidget>
#include <QApplication>
#include <QLabel>
#include <QMenu>
#include <QPainter>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

namespace {

constexpr auto accessibleRoleProperty = "accessibleRole";
constexpr auto accessibleTitleProperty = "accessibleTitle";

class TitledAccessible final : public QAccessibleWidget
{
public:
    using QAccessibleWidget::QAccessibleWidget;

    QString text(QAccessible::Text kind) const override
    {
        const auto *const title = widget()->property(accessibleTitleProperty).value<QLabel *>();
        return kind == QAccessible::Name && title && widget()->accessibleName().isEmpty()
                   ? title->text()
                   : QAccessibleWidget::text(kind);
    }
};

QAccessibleInterface *createWithRole(const QString &, QObject *object)
{
    auto *const widget = qobject_cast<QWidget *>(object);
    if (!widget)
        return nullptr;
    if (const QVariant role = widget->property(accessibleRoleProperty); role.isValid())
        return new TitledAccessible(widget, QAccessible::Role(role.toInt()));
    return qobject_cast<QStackedWidget *>(widget) ? new QAccessibleWidget(widget) : nullptr;
}

/// Qt tells of a row only when another one becomes current.
void tellOfCurrentRow(QAbstractItemView &view)
{
    const QRect place = view.visualRect(view.currentIndex()) & view.viewport()->rect();
    if (!view.hasFocus() || place.isEmpty())
        return;
    const QPoint middle = view.viewport()->mapToGlobal(place.center());
    const QAccessibleInterface *const list = QAccessible::queryAccessibleInterface(&view);
    if (QAccessibleInterface *const cell = list ? list->childAt(middle.x(), middle.y()) : nullptr) {
        QAccessibleEvent event(cell, QAccessible::Focus);
        QAccessible::updateAccessibility(&event);
    }
}

/// A line around a text that has the focus. The line ends with the focus.
class FocusLine final : public QWidget
{
public:
    explicit FocusLine(QWidget *view)
        : QWidget(view)
    {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        view->installEventFilter(this);
        connect(qApp, &QApplication::focusChanged, this, [this] {
            hide();
            deleteLater();
        });
        fit();
        show();
    }

private:
    void fit()
    {
        setGeometry(parentWidget()->rect());
        setMask(QRegion(rect()) - rect().adjusted(1, 1, -1, -1));
    }
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Resize)
            fit();
        return false;
    }
    void paintEvent(QPaintEvent *) override { QPainter(this).fillRect(rect(), flat::focusColour(palette())); }
};

/// Qt describes an action once, as an item of the first menu that showed it. When that menu is deleted, as a
/// context menu is, the description is invalid in all later menus. This drops it, so that Qt makes a new one.
class MenuItemRenewal final : public QObject
{
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const auto *const menu = event->type() == QEvent::Show ? qobject_cast<QMenu *>(watched) : nullptr;
        if (!menu || !QAccessible::isActive())
            return false;
        const QList<QAction *> actions = menu->actions();
        for (QAction *const action : actions) {
            QAccessibleInterface *const item = QAccessible::queryAccessibleInterface(action);
            if (item && !item->isValid())
                QAccessible::deleteAccessibleInterface(QAccessible::uniqueId(item));
        }
        return false;
    }
};

} // namespace

void installAccessibility()
{
    static bool isInstalled = false;
    if (std::exchange(isInstalled, true))
        return;
    QAccessible::installFactory(createWithRole);
    qApp->installEventFilter(new MenuItemRenewal(qApp));
    installReadOnlyHint();
    QObject::connect(qApp, &QApplication::focusChanged, qApp, [](QWidget *, QWidget *now) {
        auto *const view = qobject_cast<QAbstractItemView *>(now);
        if (qobject_cast<QAbstractScrollArea *>(now) && now->window()->windowType() != Qt::Popup) {
            if (view)
                showFocusEdge(*view);
            else if (now->window()->testAttribute(Qt::WA_KeyboardFocusChange)) // the user has used Tab
                new FocusLine(now);
        }
        if (view && QAccessible::isActive())
            QMetaObject::invokeMethod(
                view, [view] { tellOfCurrentRow(*view); }, Qt::QueuedConnection);
    });
}

void setAccessibleRole(QWidget &widget, QAccessible::Role role, QLabel *title)
{
    installAccessibility();
    widget.setProperty(accessibleRoleProperty, int(role));
    widget.setProperty(accessibleTitleProperty, QVariant::fromValue(title));
}

} // namespace etcdscope
