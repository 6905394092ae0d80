// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/workspace/commandplaces.h"

#include <QList>
#include <QObject>
#include <QString>

#include <functional>
#include <optional>
#include <vector>

namespace etcdscope {

class TabLocation;
struct TabContext;

/// Creates one QAction for each of KeyCommands::all(), runs the commands, and enables each action according
/// to its KeyCommand::whyNot. The view owns this object.
class KeyCommandActions final : public QObject, public CommandPlaces
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyCommandActions)

public:
    struct Item
    {
        KeyCommand command;
        QAction *action = nullptr;
        QString whyNot = {};
    };

    /// `view` or `lists` owns each action, depending on its KeyCommand::Scope. The actions do nothing until
    /// bind(), which is a separate step because the widgets in the KeyContext are built from the actions.
    KeyCommandActions(QWidget &view, QWidget &lists, const StoreFeatures &features, const TabContext &tab);

    void bind(const KeyContext &context);
    /// Call this before a part of the context is destroyed.
    void unbind() { m_context.reset(); }

    [[nodiscard]] const std::vector<Item> &items() const { return m_items; }
    [[nodiscard]] QList<QAction *> actionsAt(CommandPlace place) const override;
    void fillKeyMenu(QMenu &menu) const override;
    /// Creates the context menu of the current target. The menu deletes itself when it closes.
    [[nodiscard]] QMenu *makeKeyMenu(QWidget *parent) const;
    /// Lists an action that is not a KeyCommand under More in the key menu, whenever `isListed` is true.
    void addToKeyMenu(QAction &action, const std::function<bool(const KeyContext &)> &isListed);
    [[nodiscard]] QMenu *makeEmptySpaceMenu(QWidget *parent) const;
    /// Takes keys that no widget has used, because the focus is outside the Scope of their command, such as
    /// on another page. Runs that command, or says why it cannot. Returns false if they mean no command.
    bool runShortcut(const QKeySequence &keys, const QWidget *focus);

private:
    [[nodiscard]] static QString whyNot(const KeyCommand &command, const KeyContext &context);
    void run(const KeyCommand &command, bool isChecked);
    void updateActions();

    TabLocation &m_tab;
    std::vector<Item> m_items;
    std::vector<Item> m_pageItems; // the actions from addToKeyMenu()
    std::optional<KeyContext> m_context;
};

} // namespace etcdscope
