// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/commands/keycommand.h"

#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/keys/query/keybatches.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/results/resultbar.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/errortext.h"

#include <memory>
#include <vector>

namespace etcdscope {

namespace {

bool showsOtherVersionThanEditor(const KeyContext &context)
{
    const HistoryPage *const history = context.panel.historyWithVersion();
    if (!history)
        return false;
    const KeyVersion &version = *history->selectedVersion();
    if (version.isDeletion || context.keys().pending().hasValue(version.key))
        return true;
    if (context.key.key() == version.key && context.key.current())
        return context.key.current()->modRevision != version.revision;
    const auto stored = indexedItem(context.keys().index(), version.key);
    return !stored || stored->modRevision != version.revision;
}

} // namespace

QList<KeyCommand> KeyCommands::all(const StoreFeatures &features)
{
    return findCommands() + viewCommands(features) + editCommands(features) + copyCommands(features) +
           inspectCommands() + tableCommands() + transferCommands() + tabCommands();
}

QString KeyCommands::needsRow(const KeyContext &context)
{
    return context.target.kind == KeyTarget::Kind::None ? tr("No key is selected.") : QString();
}

QString KeyCommands::needsStoredRow(const KeyContext &context)
{
    if (context.hasSeveral)
        return context.areAllStaged ? tr("These keys are only staged. Apply them first.") : QString();
    if (context.target.isGoing)
        return tr("This key was deleted.");
    if (context.target.isStaged)
        return tr("Staged only. Apply or unstage it in Changes.");
    return needsRow(context);
}

QString KeyCommands::needsStoredKey(const KeyContext &context)
{
    return context.target.isDirectory() && !context.hasSeveral ? tr("This is a folder, not a key.")
                                                               : needsStoredRow(context);
}

QString KeyCommands::needsEditor(const KeyContext &context)
{
    return context.page.refusals().read;
}

bool KeyCommands::isNoFolder(const KeyContext &context)
{
    return !context.target.isDirectory() || context.hasSeveral;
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

KeyCommand KeyCommands::openKeyFirst(KeyCommand command)
{
    const auto mustOpen = [](const KeyContext &context) {
        return context.target.isKey() && !context.hasSeveral && !context.isOpenKey();
    };
    const auto runWhenRead = [whyNot = command.whyNot, run = command.run](const KeyContext &context) {
        context.navigator.goToKey(context.target.bytes);
        auto *const waiting = new QObject(&context.page);
        const auto runIfRead = [context, whyNot, run, waiting] {
            const KeyContext now = context.forRunning(false);
            const bool isStillMeant = now.isOpenKey() && now.target.bytes == context.target.bytes;
            if (isStillMeant && now.key.state() == OpenKey::State::Reading)
                return;
            now.key.disconnect(waiting);
            waiting->deleteLater();
            if (isStillMeant)
                whyNot(now).isEmpty() ? run(now) : now.showStatus(whyNot(now));
        };
        context.navigator.turnToPanel();
        QObject::connect(&context.key, &OpenKey::opened, waiting, runIfRead);
        runIfRead();
    };
    command.isListed = isNoFolder;
    command.whyNot = [mustOpen, otherwise = command.whyNot](const KeyContext &context) {
        if (mustOpen(context))
            return context.target.isGoing ? needsStoredRow(context) : QString();
        // The open key of a hidden page is no target.
        return context.isOnOtherPage() && !context.hasSeveral ? needsStoredKey(context) : otherwise(context);
    };
    command.run = [mustOpen, runWhenRead, otherwise = command.run](const KeyContext &context) {
        mustOpen(context) ? runWhenRead(context) : otherwise(context);
    };
    return command;
}

KeyCommand KeyCommands::extendToVersions(void (*use)(const KeyContext &, const Entry &), KeyCommand command)
{
    command.whyNot = [otherwise = command.whyNot](const KeyContext &context) {
        return showsOtherVersionThanEditor(context) ? QString() : otherwise(context);
    };
    command.run = [use, otherwise = command.run](const KeyContext &context) {
        if (!showsOtherVersionThanEditor(context))
            return otherwise(context);
        const auto reading = std::make_shared<Call<std::vector<Entry>>>(
            context.panel.historyWithVersion()->readSelectedVersions());
        reading->then(&context.page, [reading, context, use](const Result<std::vector<Entry>> &versions) {
            if (versions)
                use(context, versions->front());
            else if (versions.error().kind == ErrorKind::Compacted)
                context.showStatus(tr("The value of this version is unavailable. Select another version."));
            else
                context.showStatus(errorSentence(versions.error()));
        });
    };
    return command;
}

} // namespace etcdscope
