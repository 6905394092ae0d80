// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/actionregistry.h"

#include "ui/widgets/messagebar.h"
#include "ui/widgets/plaintext.h"

#include <QCoreApplication>
#include <QKeyEvent>
#include <QMenu>
#include <QPushButton>
#include <QVariant>
#include <QWidget>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr auto SpecProperty = "etcdscopeSpec";
/// The owner of an action sets this while faulty input disables it: a QPointer to a QAction that shows the
/// fault.
constexpr auto FaultProperty = "etcdscopeFault";
constexpr auto InapplicableProperty = "etcdscopeInapplicable";
constexpr auto HiddenProperty = "etcdscopePageHidden";
constexpr auto OwnReasonProperty = "etcdscopeOwnReason";
constexpr auto ReasonProperty = "etcdscopeReason";
constexpr auto RefusalProperty = "etcdscopeWritesRefused";
/// A QPointer to a QAction that is offered with the reason. An action's owner may set it on that action too.
constexpr auto RemedyProperty = "etcdscopeRemedy";
constexpr auto WhatsItProperty = "etcdscopeToolTip";

QString toolTipFor(const QAction &action)
{
    const QString text = withoutMnemonic(action.text());
    const QKeySequence shortcut = action.shortcut();
    if (shortcut.isEmpty())
        return text;
    return ActionRegistry::tr("%1 (%2)").arg(text, shortcut.toString(QKeySequence::NativeText));
}

/// Whether Qt offers a key press to `action`, owned by `owner`, while `other` has the focus.
bool reachesInto(const QAction &action, const QWidget &owner, const QWidget &other)
{
    switch (action.shortcutContext()) {
    case Qt::ApplicationShortcut:
        return true;
    case Qt::WindowShortcut:
        return owner.window() == other.window();
    case Qt::WidgetWithChildrenShortcut:
        return &owner == &other || owner.isAncestorOf(&other);
    case Qt::WidgetShortcut:
        return &owner == &other;
    }
    return false;
}

/// The innermost widget around the action in which this property is a text; null if there is none.
const QObject *ownerWith(const QAction &action, const char *property)
{
    for (const QObject *owner = action.parent(); owner; owner = owner->parent()) {
        if (!owner->property(property).toString().isEmpty())
            return owner;
    }
    return nullptr;
}

/// The widget around the action in which nothing may be written; null when the action may write.
const QObject *refuserOf(const QAction &action)
{
    const bool writes = ActionRegistry::effectOf(&action) == ActionRegistry::Effect::Writes;
    return writes ? ownerWith(action, RefusalProperty) : nullptr;
}

void applyReason(QAction &action)
{
    const bool needsPage = ActionRegistry::onOtherPagesOf(&action) == ActionRegistry::OnOtherPages::Off;
    const QObject *const hiddenPage = needsPage ? ownerWith(action, HiddenProperty) : nullptr;
    QString reason = ActionRegistry::writeRefusalOf(&action);
    if (reason.isEmpty())
        reason = (hiddenPage ? hiddenPage->property(HiddenProperty) : action.property(OwnReasonProperty))
                     .toString();
    const QString usual = action.property(WhatsItProperty).toString();
    action.setProperty(ReasonProperty, reason);
    action.setEnabled(reason.isEmpty());
    action.setToolTip(plainToolTip(
        reason.isEmpty() ? usual : ActionRegistry::tr("%1\nNot available: %2").arg(usual, reason)));
    action.setStatusTip(reason);
}

} // namespace

ActionRegistry::ActionRegistry(QObject *parent)
    : QObject(parent)
{
    QCoreApplication::instance()->installEventFilter(this); // for the shortcuts of disabled actions
}

QAction *ActionRegistry::add(QWidget *widget, Spec spec)
{
    Q_ASSERT(widget);
    Q_ASSERT(!spec.id.isEmpty());
    auto *action = new QAction(spec.text, widget);
    action->setObjectName(QString::fromLatin1(spec.id));
    if (spec.section == MenuSection::Other)
        spec.section = sectionOfPageCommand(spec.id);
    action->setProperty(SpecProperty, QVariant::fromValue(spec));
    action->setShortcuts(spec.shortcuts);
#ifdef Q_OS_WIN
    // There, Redo is Ctrl+Y as well, and that is the key which the Edit menu presses.
    if (spec.shortcuts.contains(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_Z)))
        action->setShortcuts(QKeySequence::Redo);
#endif
    action->setShortcutContext(spec.context);
    action->setToolTip(plainToolTip(toolTipFor(*action)));
    action->setProperty(WhatsItProperty, action->toolTip());
    applyReason(*action);
    widget->addAction(action);

    m_actions.append(action);
    connect(action, &QAction::triggered, this, [this, action] { emit chosen(action); });
    // The pointer is only compared: by now it is a QObject, no longer a QAction.
    connect(action, &QObject::destroyed, this, [this](QObject *gone) {
        m_actions.removeIf([gone](const QAction *one) { return static_cast<const QObject *>(one) == gone; });
    });
    return action;
}

QList<QAction *> ActionRegistry::actions() const
{
    return m_actions;
}

QList<QAction *> ActionRegistry::actionsIn(const QWidget &scope) const
{
    QList<QAction *> found = m_actions;
    found.removeIf([&scope](const QAction *action) {
        return !scope.isAncestorOf(qobject_cast<QWidget *>(action->parent()));
    });
    return found;
}

ActionRegistry::Spec ActionRegistry::specOf(const QAction *action)
{
    return action->property(SpecProperty).value<Spec>();
}

void ActionRegistry::offerOnAllPages(const QList<QAction *> &actions)
{
    for (QAction *const action : actions) {
        Spec spec = specOf(action);
        spec.onOtherPages = OnOtherPages::OpensPage;
        action->setProperty(SpecProperty, QVariant::fromValue(spec));
        applyReason(*action);
    }
}

QString ActionRegistry::plainTextOf(const QAction *action)
{
    return withoutMnemonic(action->text());
}

QString ActionRegistry::fullTextOf(const QAction *action)
{
    const QString submenu = submenuTitleOf(sectionOf(action));
    return !needsSubmenuTitle(sectionOf(action))
               ? plainTextOf(action)
               : tr("%1: %2", "submenu and entry").arg(withoutMnemonic(submenu), plainTextOf(action));
}

void ActionRegistry::setUnavailable(QAction *action, const QString &reason)
{
    action->setProperty(OwnReasonProperty, reason);
    applyReason(*action);
}

void ActionRegistry::setApplicable(QAction *action, bool isApplicable)
{
    action->setProperty(InapplicableProperty, !isApplicable);
}

bool ActionRegistry::isApplicable(const QAction *action)
{
    return !action->property(InapplicableProperty).toBool();
}

void ActionRegistry::refuseWrites(QWidget *scope, const QString &reason, QAction *remedy)
{
    scope->setProperty(RefusalProperty, reason);
    scope->setProperty(RemedyProperty, QVariant::fromValue(QPointer<QAction>(remedy)));
    for (QAction *action : std::as_const(m_actions)) {
        if (effectOf(action) == Effect::Writes)
            applyReason(*action);
    }
}

void ActionRegistry::setPageHidden(QWidget &page, const QString &reason)
{
    if (page.property(HiddenProperty).toString() == reason)
        return;
    page.setProperty(HiddenProperty, reason);
    for (QAction *const action : actionsIn(page)) {
        if (onOtherPagesOf(action) == OnOtherPages::Off)
            applyReason(*action);
    }
}

QString ActionRegistry::reasonOf(const QAction *action)
{
    return action->property(ReasonProperty).toString();
}

QString ActionRegistry::writeRefusalOf(const QAction *action)
{
    const QObject *refuser = refuserOf(*action);
    return refuser ? refuser->property(RefusalProperty).toString() : QString();
}

// --- shortcuts of disabled actions ---

void ActionRegistry::explainIn(QWidget *panel, MessageBar *bar)
{
    m_places.removeIf([](const Place &place) { return !place.panel || !place.bar; });
    m_places.append({panel, bar});
}

/// Qt passes the key press of a disabled shortcut on to the widget with the focus, as if it were typed there.
bool ActionRegistry::eventFilter(QObject *watched, QEvent *event)
{
    auto *const focus = event->type() == QEvent::KeyPress ? qobject_cast<QWidget *>(watched) : nullptr;
    if (!focus || !focus->hasFocus())
        return false;
    const auto &key = static_cast<const QKeyEvent &>(*event);
    const QAction *action = refusedBy(key, *focus);
    MessageBar *const bar = action ? barFor(*focus) : nullptr;
    if (!bar)
        return false;
    // A widget can have a use of its own for the key, for example Delete in a text.
    QKeyEvent wanted(QEvent::ShortcutOverride, key.key(), key.modifiers(), key.text());
    wanted.ignore();
    QCoreApplication::sendEvent(focus, &wanted);
    if (wanted.isAccepted())
        return false;
    explain(*action, *bar);
    return true;
}

QAction *ActionRegistry::refusedBy(const QKeyEvent &event, const QWidget &focus) const
{
    if (event.key() == Qt::Key_Escape)
        return nullptr; // it always goes one step back
    const QKeySequence pressed(event.keyCombination());
    // An action can work in more widgets than its owner. Menus also know it, but there it has no shortcut.
    const auto reaches = [&focus](const QAction &action) {
        const auto objects = action.associatedObjects();
        return std::ranges::any_of(objects, [&](const QObject *object) {
            const auto *widget = qobject_cast<const QWidget *>(object);
            return widget && !qobject_cast<const QMenu *>(object) && reachesInto(action, *widget, focus);
        });
    };
    const auto refused = std::ranges::find_if(m_actions, [&](const QAction *action) {
        return !action->isEnabled() && action->shortcuts().contains(pressed) && !reasonOf(action).isEmpty() &&
               reaches(*action);
    });
    return refused == m_actions.end() ? nullptr : *refused;
}

MessageBar *ActionRegistry::barFor(const QWidget &focus) const
{
    for (const QWidget *around = &focus; around; around = around->parentWidget()) {
        for (const Place &place : m_places) {
            if (place.panel == around && place.bar)
                return place.bar;
        }
    }
    return nullptr;
}

void ActionRegistry::explain(const QAction &action, MessageBar &bar)
{
    const QObject *refuser = refuserOf(action);
    const auto fault =
        refuser ? QPointer<QAction>() : action.property(FaultProperty).value<QPointer<QAction>>();
    if (m_explained && m_explained->parent() != &bar)
        qobject_cast<MessageBar *>(m_explained->parent())->dismiss();
    bar.showMessage(fault ? Severity::Critical : Severity::Note, reasonOf(&action));
    if (fault) // once the bar has taken its room
        QMetaObject::invokeMethod(fault.data(), &QAction::trigger, Qt::QueuedConnection);
    const auto remedy = (refuser ? refuser : &action)->property(RemedyProperty).value<QPointer<QAction>>();
    if (remedy && (refuser || remedy->isEnabled())) {
        QPushButton *button = bar.addButton(remedy->text(), QStringLiteral("explainRemedy"));
        button->setFocusPolicy(Qt::TabFocus); // so that the refused shortcut can be pressed again
        connect(button, &QPushButton::clicked, remedy, &QAction::trigger);
    }
    // The bar is about this moment: it goes when the reason does, or when another action is chosen.
    delete m_explained;
    m_explained = new QObject(&bar);
    connect(&action, &QAction::changed, m_explained, [&action, &bar, reason = reasonOf(&action)] {
        if (reasonOf(&action) != reason)
            bar.dismiss();
    });
    connect(this, &ActionRegistry::chosen, m_explained, [&bar] { bar.dismiss(); });
}

void ActionRegistry::setUnavailableIf(QAction *action, const QList<std::pair<bool, QString>> &reasons)
{
    const auto first = std::ranges::find(reasons, true, &std::pair<bool, QString>::first);
    setUnavailable(action, first == reasons.end() ? QString() : first->second);
}

} // namespace etcdscope
