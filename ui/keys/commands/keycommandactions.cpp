// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/commands/keycommandactions.h"

#include "core/edit/keyspace.h"
#include "core/edit/openkey.h"
#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keys/parts/keytabs.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QAction>
#include <QMenu>
#include <QToolButton>

#include <utility>

namespace etcdscope {

KeyCommandActions::KeyCommandActions(QWidget &view, QWidget &lists, const StoreFeatures &features,
                                     ActionRegistry &registry)
    : QObject(&view)
{
    const QList<KeyCommand> commands = KeyCommands::all(features);
    for (const KeyCommand &command : commands) {
        QAction *const action = registry.add(
            command.scope == KeyCommand::Scope::Lists ? &lists : &view,
            {.id = command.id,
             .text = command.text,
             .group = KeyCommands::tr("Keys"),
             .effect = command.effect,
             .shortcuts = command.shortcut.isEmpty() ? QList<QKeySequence>() : QList{command.shortcut},
             .context = command.scope == KeyCommand::Scope::Window ? Qt::WidgetShortcut
                                                                   : Qt::WidgetWithChildrenShortcut,
             .section = command.section,
             .isRare = !command.places.contains(CommandPlace::MenuBar),
             .terms = command.terms.split(QLatin1String(", "), Qt::SkipEmptyParts)});
        if (command.icon)
            action->setIcon(glyphIcon(*command.icon));
        action->setCheckable(command.toggle != KeyCommand::Toggle::None);
        if (command.toggle == KeyCommand::Toggle::OnAndRemembered) {
            action->setChecked(true);
            action->setProperty("remembered", true);
        }
        connect(action, &QAction::triggered, this, [this, run = command.run](bool isChecked) {
            if (run && m_context)
                run(m_context->forRunning(isChecked));
        });
        m_items.push_back({command, action});
    }
}

void KeyCommandActions::bind(const KeyContext &context)
{
    m_context.emplace(context);
    connect(&context.navigator, &KeyNavigator::announced, this, &KeyCommandActions::update);
    connect(&context.navigator, &KeyNavigator::directionsChanged, this, &KeyCommandActions::update);
    connect(&context.key, &OpenKey::opened, this, &KeyCommandActions::update);
    connect(&context.key, &OpenKey::factsChanged, this, &KeyCommandActions::update);
    connect(&context.page, &KeyPage::refusalsChanged, this, &KeyCommandActions::update);
    connect(&context.tabs, &KeyTabs::changed, this, &KeyCommandActions::update);
    connect(&context.browser.resultBar(), &ResultBar::refusalsChanged, this, &KeyCommandActions::update);
    connect(&context.keys().feed(), &LiveFeed::stateChanged, this, &KeyCommandActions::update);
    update();
}

void KeyCommandActions::update()
{
    if (!m_context)
        return;
    const KeyContext context = m_context->forChecking();
    for (Item &item : m_items) {
        const QString whyNot = item.command.whyNot ? item.command.whyNot(context) : QString();
        if (std::exchange(item.whyNot, whyNot) != whyNot)
            ActionRegistry::setUnavailable(item.action, whyNot);
        if (item.command.isChecked)
            item.action->setChecked(item.command.isChecked(context));
    }
}

QList<QAction *> KeyCommandActions::actionsAt(CommandPlace place) const
{
    QList<QAction *> actions;
    for (const Item &item : m_items) {
        if (item.command.places.contains(place))
            actions += item.action;
    }
    return actions;
}

QList<QAction *> KeyCommandActions::listedAt(CommandPlace place) const
{
    QList<QAction *> actions = actionsAt(place);
    for (const Item &item : m_items) {
        if (m_context && item.command.isListed && !item.command.isListed(m_context->forChecking()))
            actions.removeOne(item.action);
    }
    return actions;
}

QMenu *KeyCommandActions::makeMenu(QWidget *parent, const QList<CommandPlace> &more) const
{
    auto *const menu = new QMenu(parent);
    menu->setObjectName(QStringLiteral("keyMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QList<QAction *> actions = listedAt(CommandPlace::KeyMenus) + listedAt(CommandPlace::KeyMenusLast);
    for (const CommandPlace place : more)
        actions += listedAt(place);
    fillMenu(*menu, actions);
    return menu;
}

QToolButton *KeyCommandActions::makeMenuButton(QWidget *parent, const QList<CommandPlace> &more) const
{
    auto *const button = new QToolButton(parent);
    button->setObjectName(QStringLiteral("keyMore"));
    button->setAccessibleName(KeyCommands::tr("Key actions"));
    button->setToolTip(plainToolTip(button->accessibleName()));
    button->setIcon(glyphIcon(Glyph::More));
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::StrongFocus);
    connect(button, &QToolButton::clicked, this, [this, button, more] {
        makeMenu(button, more)->popup(button->mapToGlobal(QPoint(0, button->height())));
    });
    return button;
}

QMenu *KeyCommandActions::makeRowMenu(QWidget *parent) const
{
    QMenu *const menu = makeMenu(parent, {CommandPlace::RowMenu});
    menu->insertActions(actionAt(CommandPlace::Delete), listedAt(CommandPlace::RowMenuOverDelete));
    return menu;
}

QMenu *KeyCommandActions::makeEmptySpaceMenu(QWidget *parent) const
{
    auto *const menu = new QMenu(parent);
    menu->setObjectName(QStringLiteral("emptySpaceMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillMenu(*menu, listedAt(CommandPlace::EmptySpaceMenu));
    return menu;
}

} // namespace etcdscope
