// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keyeditor/commandplaces.h"
#include "ui/keys/commands/keycommand.h"
#include "ui/keys/commands/keycontext.h"

#include <QList>
#include <QObject>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

/// The actions of one view, one for each of KeyCommands::all(). It runs the commands, and keeps each action
/// as available as its command says. The view owns it.
class KeyCommandActions final : public QObject, public CommandPlaces
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyCommandActions)

public:
    struct Item
    {
        KeyCommand command;
        QAction *action = nullptr;
        QString whyNot = {}; ///< as the action has it
    };

    /// `view` and `lists` own the actions, by their KeyCommand::Scope. The actions do nothing until bind(),
    /// because the parts of the context show them.
    KeyCommandActions(QWidget &view, QWidget &lists, const StoreFeatures &features, ActionRegistry &registry);

    void bind(const KeyContext &context);
    /// Call this before a part of the context is destroyed.
    void unbind() { m_context.reset(); }

    /// To run a command as the user would, trigger its action.
    [[nodiscard]] const std::vector<Item> &items() const { return m_items; }
    [[nodiscard]] QList<QAction *> actionsAt(CommandPlace place) const override;
    void fillKeyMenu(QMenu &menu, const QList<KeyTarget> &tableRows) const override;
    [[nodiscard]] QToolButton *makeMenuButton(QWidget *parent) const override;
    /// Makes the KeyMenu of the current target. The menu deletes itself when it closes.
    [[nodiscard]] QMenu *makeKeyMenu(QWidget *parent) const;
    /// Lists an action of the page under More in the KeyMenu, while `isListed` holds. `action` is borrowed.
    void addToKeyMenu(QAction &action, const std::function<bool(const KeyContext &)> &isListed);
    /// The context menu below the last row.
    [[nodiscard]] QMenu *makeEmptySpaceMenu(QWidget *parent) const;

private:
    [[nodiscard]] QAction *makeTableAction(const Item &item, const KeyContext &context, QMenu &menu) const;
    void update();

    std::vector<Item> m_items;
    std::vector<Item> m_pageItems; // see addToKeyMenu()
    std::optional<KeyContext> m_context;
};

} // namespace etcdscope
