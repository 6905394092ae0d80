// SPDX-License-Identifier: Apache-2.0
#include "ui/keyeditor/keyactions.h"

#include "ui/values/valueviewer.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/systemkeys.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/menusection.h"

#include <QMenu>

#include <utility>

namespace etcdscope {

KeyActions::KeyActions(QWidget *workspace, QWidget *lists, const KeyStore &store, ActionRegistry &registry)
    : QObject(workspace)
    , m_features(store.features())
    , m_hasCommands(store.api() == Api::V3)
{
    using Effect = ActionRegistry::Effect;
    MenuSection section = MenuSection::NewKey; // of what is added next
    const auto add = [&](QWidget *widget, const QByteArray &id, const QString &text, Effect effect,
                         const QList<QKeySequence> &shortcuts = {}) {
        return registry.add(widget, {.id = id,
                                     .text = text,
                                     .group = tr("Keys"),
                                     .effect = effect,
                                     .shortcuts = shortcuts,
                                     .context = Qt::WidgetWithChildrenShortcut,
                                     .section = section});
    };
    const auto ctrl = [](Qt::Key key) { return QKeySequence(QKeyCombination(Qt::CTRL, key)); };
    const auto alt = [](Qt::Key key) { return QKeySequence(QKeyCombination(Qt::ALT, key)); };
    newKey = add(workspace, "keys.new", tr("&New Key…"), Effect::Writes, {ctrl(Qt::Key_N)});
    newKeyHere = add(workspace, "keys.newHere", tr("New Key &Here…"), Effect::Writes);
    newDirectory = add(workspace, "keys.newDirectory", tr("New D&irectory…"), Effect::Writes);

    section = MenuSection::SaveKey;
    save = add(workspace, "keys.save", tr("&Save…"), Effect::Writes, {ctrl(Qt::Key_S)});
    stage = add(workspace, "keys.stage", tr("Sta&ge"), Effect::Local,
                {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S)});
    revert = add(workspace, "keys.revert", tr("Discard &Edit"), Effect::Local);

    section = MenuSection::ChangeKey;
    rename = add(lists, "keys.rename", tr("&Rename…"), Effect::Writes, {QKeySequence(Qt::Key_F2)});
    duplicate = add(lists, "keys.duplicate", tr("D&uplicate…"), Effect::Writes);
    setTimeToLive = add(workspace, "keys.setTimeToLive", tr("Set &TTL…"), Effect::Writes);
    remove = add(lists, "keys.delete", tr("&Delete…"), Effect::Writes, {QKeySequence(Qt::Key_Delete)});

    openExternally = add(workspace, "keys.openExternally", tr("Open in Externa&l Editor"), Effect::Local,
                         {Qt::CTRL | Qt::SHIFT | Qt::Key_E});
    section = MenuSection::Time;
    history = add(workspace, "keys.history", tr("History"), Effect::Reads, {systemkeys::history});
    history->setIcon(glyphIcon(Glyph::History));
    travel = add(workspace, "keys.travel", tr("Ti&me Travel"), Effect::Reads,
                 {QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_H)});
    watch = add(workspace, "keys.watch", tr("&Watch"), Effect::Reads);
    compare = add(workspace, "keys.compare", tr("Compare With…"), Effect::Reads);
    table = add(workspace, "keys.table", tr("Show as Ta&ble"), Effect::Reads);

    section = MenuSection::CopyKey;
    copyKey = add(lists, "keys.copyKey", tr("&Copy Key"), Effect::Local, {ctrl(Qt::Key_C)});
    section = MenuSection::CopyKeyAs;
    copyValue = add(lists, "keys.copyValue", tr("&Value"), Effect::Reads);
    copyKeyOnly = add(lists, "keys.copyKeyAs", tr("&Key"), Effect::Local);
    copyGet = add(lists, "keys.copyGet", tr("etcdctl &get Command"), Effect::Local);
    copyPut = add(lists, "keys.copyPut", tr("etcdctl &put Command"), Effect::Reads);
    copyRemove = add(lists, "keys.copyDelete", tr("etcdctl &del Command"), Effect::Local);
    copyJson = add(lists, "keys.copyJson", tr("&JSON"), Effect::Reads);
    copyYaml = add(lists, "keys.copyYaml", tr("&YAML"), Effect::Reads);
    copyManifest = add(lists, "keys.copyManifest", tr("&Manifest"), Effect::Reads);
    copyCurl = add(lists, "keys.copyCurl", tr("&curl put Command"), Effect::Reads);
    copyGo = add(lists, "keys.copyGo", tr("G&o put Statement"), Effect::Reads);
    copyPython = add(lists, "keys.copyPython", tr("Py&thon put Statement"), Effect::Reads);
    copyHex = add(lists, "keys.copyHex", tr("&Hex"), Effect::Reads);
    copyBase64 = add(lists, "keys.copyBase64", tr("&Base64"), Effect::Reads);
    copyRevision =
        add(lists, "keys.copyRevision", m_features.history ? tr("&Revision") : tr("&Index"), Effect::Reads);

    section = MenuSection::ValueFile;
    loadFile = add(workspace, "keys.loadFile", tr("&Load Value from File…"), Effect::Local);
    saveFile = add(workspace, "keys.saveFile", tr("Save Value to &File…"), Effect::Local);

    section = MenuSection::Transfer;
    exportKeys = add(workspace, "keys.export", tr("E&xport…"), Effect::Reads);
    exportKeys->setIcon(glyphIcon(Glyph::Download));
    importKeys = add(workspace, "keys.import", tr("Import…"), Effect::Reads);
    copyTo = add(workspace, "keys.copyTo", tr("Copy To…"), Effect::Reads);
    differences = add(workspace, "keys.differences", tr("Compare Folder With…"), Effect::Reads);
    section = MenuSection::Folders;
    expandBelow = add(lists, "keys.expandBelow", tr("&Expand All"), Effect::Local);
    collapseBelow = add(lists, "keys.collapseBelow", tr("C&ollapse All"), Effect::Local);

    section = MenuSection::Reading;
    readAgain = add(workspace, "keys.readAgain", tr("Reload Ke&ys"), Effect::Reads);
    stopReading =
        add(lists, "keys.stopReading", tr("S&top Loading"), Effect::Local, {QKeySequence(Qt::Key_Escape)});
    setReading(false);
    readOnDemand = add(workspace, "keys.readOnDemand", tr("Load &Folders on Demand"), Effect::Reads);
    readOnDemand->setCheckable(true);
    showHidden = add(workspace, "keys.showHidden", tr("Show Hidden &Keys"), Effect::Reads);
    showHidden->setCheckable(true);
    if (!m_features.explicitDirectories)
        ActionRegistry::setUnavailable(
            newDirectory, tr("The v3 API has no real directories. Create a key below the new path instead."));
    if (!m_features.hiddenKeys)
        ActionRegistry::setUnavailable(showHidden, tr("The v3 API has no hidden keys."));

    section = MenuSection::Find;
    filter = add(workspace, "keys.filter", tr("&Search Keys"), Effect::Local, {ctrl(Qt::Key_F)});
    searchValues = add(workspace, "keys.searchValues", tr("Search &in Values"), Effect::Reads);
    goTo = add(workspace, "keys.goto", tr("&Go to Key…"), Effect::Reads, {ctrl(Qt::Key_L)});
    places =
        add(workspace, "keys.places", tr("Favorites and Recent &Keys…"), Effect::Local, {ctrl(Qt::Key_E)});
    favourite = add(workspace, "keys.favourite", tr("Fav&orite"), Effect::Local, {ctrl(Qt::Key_D)});
    favourite->setCheckable(true);
    favourite->setIcon(glyphIcon(Glyph::Star));
    find = add(workspace, "keys.find", tr("Find in &Value"), Effect::Local);
    findNext =
        add(workspace, "keys.findNext", tr("Find &Next in Value"), Effect::Local, {QKeySequence(Qt::Key_F3)});
    findPrevious = add(workspace, "keys.findPrevious", tr("Find Pr&evious in Value"), Effect::Local,
                       {QKeySequence(QKeyCombination(Qt::SHIFT, Qt::Key_F3))});

    section = MenuSection::Panels;
    typedTables = add(workspace, "keys.typedTables", tr("T&yped Tables"), Effect::Reads);
    if (!m_features.binaryKeysAndValues)
        ActionRegistry::setUnavailable(typedTables, tr("The v2 API has no binary keys."));
    schema = add(workspace, "keys.schema", tr("Schema and Key Pattern…"), Effect::Local);
    values = add(workspace, "keys.values", tr("Show Values in &List"), Effect::Reads);
    values->setCheckable(true);
    values->setChecked(true);
    values->setProperty("remembered", true);
    fitNames = add(workspace, "keys.fitNames", tr("Fit Key Column"), Effect::Local);
    fitNames->setCheckable(true);
    fitNames->setChecked(true);
    fitNames->setProperty("remembered", true);

    section = MenuSection::Viewers;
    for (const ValueViewer &viewer : valueViewers()) {
        const qsizetype before = viewers.size(); // there are shortcuts for nine
        QAction *const action =
            add(workspace, "keys.view" + viewer.id, viewer.title, Effect::Local,
                before < 9 ? QList{alt(Qt::Key(Qt::Key_1 + before))} : QList<QKeySequence>());
        action->setData(viewer.id);
        viewers.append(action);
    }
    setTarget({});
}

void KeyActions::setReading(bool isReading)
{
    if (stopReading->isEnabled() != isReading)
        ActionRegistry::setUnavailable(stopReading, isReading ? QString() : tr("No keys are loading."));
}

void KeyActions::setTarget(const KeyTarget &target)
{
    m_target = target;
    updateAvailability();
    emit targetChanged(target);
}

void KeyActions::setHasSeveral(bool hasSeveral)
{
    if (std::exchange(m_hasSeveral, hasSeveral) != hasSeveral)
        updateAvailability();
}

void KeyActions::setResultRefusals(const QHash<QAction *, QString> &refusals)
{
    if (std::exchange(m_resultRefusals, refusals) != refusals)
        updateAvailability();
}

void KeyActions::updateTarget(const KeyTarget &target)
{
    if (target != m_target)
        setTarget(target);
}

void KeyActions::updateAvailability()
{
    const KeyTarget &target = m_target;
    const QString nothing = target.kind == KeyTarget::Kind::None ? tr("No key is selected.") : QString();
    const QString notKey = target.isDirectory() ? tr("This is a folder, not a key.") : nothing;
    const QString gone = target.isGoing ? tr("This key was deleted.")
                         : target.isStaged && !m_hasSeveral
                             ? tr("Staged only. Apply or unstage it in Changes.")
                             : QString();
    const bool hasNul = target.bytes.contains('\0');
    const QString notThis = m_hasSeveral       ? QString() // the others can be copied
                            : notKey.isEmpty() ? gone
                                               : notKey;
    const QString noServer = tr("Commands are not available for a snapshot.");
    const QString noCommand = !m_hasCommands        ? tr("These commands only work with the v3 API.")
                              : !m_features.changes ? noServer
                              : m_hasSeveral        ? QString()
                              : !nothing.isEmpty()  ? nothing
                              : hasNul ? tr("The key has a NUL byte. Commands cannot contain it.")
                                       : notKey;
    const QString forDirectory = target.isDirectory() ? QString() : tr("Select a folder first.");
    for (QAction *const action : {copyKey, copyKeyOnly, favourite, table})
        ActionRegistry::setUnavailable(action, nothing);
    for (QAction *const action : {compare, copyValue, copyJson, copyYaml, copyManifest, copyCurl, copyGo,
                                  copyPython, copyHex, copyBase64, copyRevision})
        ActionRegistry::setUnavailable(action, notThis);
    if (!m_features.changes)
        ActionRegistry::setUnavailable(copyCurl, noServer);
    ActionRegistry::setUnavailable(copyGet, noCommand);
    ActionRegistry::setUnavailable(copyPut, noCommand.isEmpty() ? notThis : noCommand);
    ActionRegistry::setUnavailable(copyRemove, noCommand);
    const QString noPast = m_features.history ? QString() : tr("The v2 API has no history.");
    ActionRegistry::setUnavailable(history, target.isStaged ? gone : target.isDirectory() ? noPast : nothing);
    ActionRegistry::setUnavailable(travel, noPast);
    const auto setForResultsOr = [this](QAction *action, const QString &reason) {
        ActionRegistry::setUnavailable(action, m_resultRefusals.value(action, reason));
    };
    for (QAction *const action : {exportKeys, copyTo, differences})
        setForResultsOr(action, {});
    setForResultsOr(watch, m_features.changes ? nothing : tr("A snapshot cannot be watched."));
    ActionRegistry::setUnavailable(newKeyHere, nothing);
    const QString oneByOne =
        m_features.transactions
            ? QString()
            : tr("The v2 API cannot do this atomically. Create a new key and delete this one.");
    setForResultsOr(remove, nothing.isEmpty() ? gone : nothing);
    for (QAction *const action : {rename, duplicate})
        ActionRegistry::setUnavailable(action, !nothing.isEmpty() ? nothing
                                               : !gone.isEmpty()  ? gone
                                                                  : oneByOne);
    ActionRegistry::setUnavailable(expandBelow, forDirectory);
    ActionRegistry::setUnavailable(collapseBelow, forDirectory);
}

QMenu *KeyActions::makeMenu(QWidget *parent, const QList<QAction *> &more) const
{
    auto *const menu = new QMenu(parent);
    menu->setObjectName(QStringLiteral("keyMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QList<QAction *> actions{newKeyHere,   rename,       duplicate, remove,      copyKey,       copyValue,
                             copyKeyOnly,  copyGet,      copyPut,   copyRemove,  copyJson,      copyHex,
                             copyBase64,   copyRevision, saveFile,  expandBelow, collapseBelow, readAgain,
                             readOnDemand, history,      watch,     compare,     table,         copyYaml,
                             copyManifest, copyCurl,     copyGo,    copyPython,  exportKeys,    copyTo,
                             differences};
    if (m_features.explicitDirectories)
        actions += newDirectory;
    if (m_features.hiddenKeys)
        actions += showHidden;
    fillMenu(*menu, actions + more);
    return menu;
}

} // namespace etcdscope
