// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/commands/keycommand.h"

#include "ui/keyeditor/keypage.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/results/resultbar.h"
#include "ui/keys/parts/keynavigator.h"

namespace etcdscope {

QList<KeyCommand> KeyCommands::all(const StoreFeatures &features)
{
    return findCommands() + viewCommands(features) + editCommands(features) + copyCommands(features) +
           inspectCommands() + transferCommands() + tabCommands() + goCommands();
}

QString KeyCommands::needsRow(const KeyContext &context)
{
    return context.target.kind == KeyTarget::Kind::None ? tr("No key is selected.") : QString();
}

QString KeyCommands::needsStoredRow(const KeyContext &context)
{
    if (context.hasSeveral)
        return {};
    if (context.target.isGoing)
        return tr("This key was deleted.");
    if (context.target.isStaged)
        return tr("Staged only. Apply or unstage it in Changes.");
    return needsRow(context);
}

QString KeyCommands::needsStoredKey(const KeyContext &context)
{
    if (context.hasSeveral)
        return {};
    return context.target.isDirectory() ? tr("This is a folder, not a key.") : needsStoredRow(context);
}

QString KeyCommands::needsEditor(const KeyContext &context)
{
    return context.page.refusals().read;
}

QList<KeyCommand> KeyCommands::withDefaults(QList<KeyCommand> commands, MenuSection section, Effect effect)
{
    for (KeyCommand &command : commands) {
        command.section = command.section == MenuSection::Other ? section : command.section;
        command.effect = command.effect == Effect::Local ? effect : command.effect;
    }
    return commands;
}

KeyCommand KeyCommands::extendToSearchResults(ResultAction action, KeyCommand command)
{
    command.whyNot = [action, otherwise = command.whyNot](const KeyContext &context) {
        if (context.targetsResults(action))
            return context.browser.resultBar().refusalOf(action);
        return otherwise ? otherwise(context) : QString();
    };
    command.run = [action, otherwise = command.run](const KeyContext &context) {
        context.targetsResults(action) ? context.navigator.actOnResults(action) : otherwise(context);
    };
    return command;
}

} // namespace etcdscope
