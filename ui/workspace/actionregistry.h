// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/menusection.h"

#include <QAction>
#include <QKeySequence>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QStringList>

#include <utility>

class QKeyEvent;

namespace etcdscope {

class MessageBar;

/// All actions of a window. Each is registered once under a stable id, with its default shortcuts. So the
/// palette, the list of shortcuts and the tests can find every action. The window owns the registry. Each
/// action belongs to the widget in which it works.
///
/// An action that cannot be carried out is disabled with a reason. Its shortcut then shows the reason in a
/// message bar near the keyboard focus, see explainIn().
class ActionRegistry final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ActionRegistry)

public:
    enum class Effect {
        Local,  ///< sends nothing
        Reads,  ///< sends only calls that change nothing
        Writes, ///< may change the cluster
        GoesOn, ///< renews or gives back what the session holds; a read-only session may do that
    };

    /// What an action of a page does while another page is in front.
    enum class OnOtherPages {
        Off,       ///< it is disabled, because the user cannot see what it would act on
        OpensPage, ///< it needs nothing that is selected, and its page comes to the front first
        Decides,   ///< it takes its target from the TabLocation, and turns to its page if it needs that
    };

    struct Spec
    {
        QByteArray id = {}; ///< folder of the feature, dot, verb: "keys.save"
        QString text = {};  ///< translated, with mnemonic
        QString group = {}; ///< translated heading in the palette: "Keys"
        Effect effect = Effect::Local;
        QList<QKeySequence> shortcuts = {};
        Qt::ShortcutContext context = Qt::WidgetWithChildrenShortcut;
        MenuSection section = MenuSection::Other;
        bool isRare = false;    ///< keeps it out of the menu bar, whatever its section
        QStringList terms = {}; ///< translated; further words under which the palette finds it
        OnOtherPages onOtherPages = OnOtherPages::Off;
    };

    explicit ActionRegistry(QObject *parent = nullptr);

    /// Creates and registers an action. `widget` owns the action and is the scope of its shortcuts. The
    /// action stays registered until it is destroyed. Each session registers the same ids once.
    QAction *add(QWidget *widget, Spec spec);

    /// Returns all existing actions, in the order in which they were registered.
    [[nodiscard]] QList<QAction *> actions() const;
    /// Those that belong to `scope` or a widget in it.
    [[nodiscard]] QList<QAction *> actionsIn(const QWidget &scope) const;
    /// Call this before a menu or the palette shows the actions.
    void prepareListing() { emit aboutToBeListed(); }
    /// The Spec with which the action was registered; the default Spec for any other action.
    [[nodiscard]] static Spec specOf(const QAction *action);
    [[nodiscard]] static QByteArray idOf(const QAction *action) { return specOf(action).id; }
    [[nodiscard]] static QString groupOf(const QAction *action) { return specOf(action).group; }
    [[nodiscard]] static Effect effectOf(const QAction *action) { return specOf(action).effect; }
    [[nodiscard]] static MenuSection sectionOf(const QAction *action) { return specOf(action).section; }
    [[nodiscard]] static bool isRare(const QAction *action) { return specOf(action).isRare; }
    [[nodiscard]] static QStringList termsOf(const QAction *action) { return specOf(action).terms; }
    [[nodiscard]] static OnOtherPages onOtherPagesOf(const QAction *action)
    {
        return specOf(action).onOtherPages;
    }
    /// Sets OnOtherPages::OpensPage for these actions.
    static void offerOnAllPages(const QList<QAction *> &actions);

    /// Returns the text without its mnemonic.
    [[nodiscard]] static QString plainTextOf(const QAction *action);
    /// The same with the title of the submenu, if the text needs it: "Copy As: JSON".
    [[nodiscard]] static QString fullTextOf(const QAction *action);

    /// Disables an action. The reason is shown in its tooltip, status tip and in the palette, and when the
    /// user presses its shortcut. An empty reason enables the action.
    static void setUnavailable(QAction *action, const QString &reason);
    /// The same with the first reason whose condition is true. If none is, enables the action.
    static void setUnavailableIf(QAction *action, const QList<std::pair<bool, QString>> &reasons);

    /// Menus leave out an action that cannot apply to its cluster, such as one for Kubernetes. The palette
    /// still has it.
    static void setApplicable(QAction *action, bool isApplicable);
    [[nodiscard]] static bool isApplicable(const QAction *action);

    /// Disables all actions that write and belong to `scope` or a widget in it, with this reason. This
    /// includes actions that are registered later. An empty `reason` ends this, and the actions' own reasons
    /// apply again. `remedy` is borrowed: an action that makes writing possible. It is offered with the
    /// reason.
    void refuseWrites(QWidget *scope, const QString &reason, QAction *remedy = nullptr);

    /// Call this when `page` is hidden or shown. While `reason` is not empty, it disables those of the page's
    /// actions that are OnOtherPages::Off, including actions that are registered later.
    void setPageHidden(QWidget &page, const QString &reason);

    /// The user can press the shortcut of a disabled action while the keyboard focus is in `panel`. Then
    /// `bar` shows the reason. Of several panels around the focus, the innermost one is used. Both are
    /// borrowed, and the bar must have no other messages.
    void explainIn(QWidget *panel, MessageBar *bar);

    /// Returns why the action is disabled; empty when it is enabled.
    [[nodiscard]] static QString reasonOf(const QAction *action);
    /// Returns the reason from refuseWrites() if it applies to the action; otherwise an empty text.
    [[nodiscard]] static QString writeRefusalOf(const QAction *action);

signals:
    /// The user has chosen the action, from a menu, a button, a shortcut or the palette. Emitted just before
    /// the action is carried out.
    void chosen(QAction *action);
    /// The time to update an action whose state no signal reports.
    void aboutToBeListed();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Place
    {
        QPointer<QWidget> panel;
        QPointer<MessageBar> bar;
    };

    [[nodiscard]] QAction *refusedBy(const QKeyEvent &event, const QWidget &focus) const;
    [[nodiscard]] MessageBar *barFor(const QWidget &focus) const;
    void explain(const QAction &action, MessageBar &bar);

    QList<QAction *> m_actions;
    QList<Place> m_places;
    QPointer<QObject> m_explained; // ends when another reason is shown
};

} // namespace etcdscope
