// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/session/clusterlink.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/clipboard/keycopier.h"
#include "ui/keys/page/clipboard/keymimedata.h"
#include "ui/keys/page/clipboard/keypaste.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/storetext.h"

#include <QByteArrayList>
#include <QClipboard>
#include <QGuiApplication>

#include <memory>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

/// Returns the names that a copy command acts on. If there are none, the status line says why.
QByteArrayList keysToCopy(const KeyContext &context, bool alsoFolders)
{
    if (context.selection.isOne() && !context.hasSeveral)
        return {context.selection.only.bytes};
    if (context.selection.rows > KeyCopier::maxRows) {
        context.showStatus(KeyCopier::limitText());
        return {};
    }
    QByteArrayList keys;
    for (const KeyTarget &row : context.rows()) {
        if (row.isKey() || alsoFolders)
            keys += row.bytes;
    }
    if (keys.isEmpty())
        context.showStatus(KeyCommands::tr("Nothing was copied: only folders are selected"));
    return keys;
}

/// Returns `command` set up for the submenu Copy As. Running it calls `copy` with the selected keys.
KeyCommand copyAs(void (KeyCopier::*copy)(const QByteArrayList &), KeyCommand command)
{
    command.scope = KeyCommand::Scope::Lists;
    command.section = MenuSection::CopyKeyAs;
    command.places += {CommandPlace::MenuBar, CommandPlace::KeyMenu};
    command.takes = KeyCommand::Takes::Rows;
    command.staysOnPage = true;
    command.run = [copy](const KeyContext &context) {
        if (const QByteArrayList keys = keysToCopy(context, copy == &KeyCopier::copyKeys); !keys.isEmpty())
            (context.copier.*copy)(keys);
    };
    return command;
}

bool showsUnsavedValue(const KeyContext &context)
{
    return context.isOpenKey() && !context.panel.historyWithVersion() &&
           (context.key.draft() || context.key.staged());
}

void copyShownValue(const KeyContext &context)
{
    const HistoryPage *const history = context.panel.historyWithVersion();
    if (const std::optional<Entry> version = history ? history->loadedVersion() : std::nullopt) {
        const qint64 revision = version->modRevision;
        context.copier.copyShownValue(*version,
                                      revision > 0 ? positionText(context.features(), revision) : QString());
    } else if (!history && context.isOpenKey() && context.key.hasValue()) {
        context.copier.copyShownValue({.key = context.key.key(), .value = context.key.value()},
                                      showsUnsavedValue(context) ? KeyCopier::tr("with your unsaved changes")
                                                                 : QString());
    } else if (const QByteArrayList keys = keysToCopy(context, false); !keys.isEmpty()) {
        context.copier.copyValues(keys);
    }
}

void copyRows(const KeyContext &context, bool isCut)
{
    std::unique_ptr<KeyMimeData> data = KeyMimeData::fromSelection(context.navigator);
    if (!data)
        return;
    context.copier.cancel();
    data->isCut = isCut;
    context.showStatus(
        isCut ? KeyCommands::tr("%Ln row(s) cut. Paste to move.", nullptr, int(data->names.size()))
              : KeyCopier::namesNote(data->names));
    QGuiApplication::clipboard()->setMimeData(data.release());
}

void pasteRows(const KeyContext &context)
{
    if (const auto *const data =
            qobject_cast<const KeyMimeData *>(QGuiApplication::clipboard()->mimeData())) {
        context.showTargetOnKeysPage();
        KeyPaste(*data, context.navigator, context.target, data->isCut).preview();
    } else if (!KeyPaste::previewPastedText(QGuiApplication::clipboard()->text().toUtf8(), context.navigator,
                                            context.target)) {
        context.showStatus(
            KeyCommands::tr("Copy or cut keys first, or copy etcdctl put commands or .env lines."));
    }
}

QString whyNoLink(const KeyContext &context)
{
    if (!context.link.endpoints())
        return KeyCommands::tr("A snapshot has no address to link to.");
    if (context.session.settings().isTemporary)
        return KeyCommands::tr("The playground ends with its tab, so a link would not work.");
    if (std::ranges::any_of(context.session.settings().endpoints.urls(), isSocket))
        return KeyCommands::tr("A link cannot lead to a Unix socket.");
    return {};
}

void copyLink(const KeyContext &context)
{
    const SessionSettings &settings = context.session.settings();
    EtcdLink link = linkToCluster(settings, context.link.api() == Api::V2);
    if (const QUrl used = context.link.endpoint(); settings.olderEndpoints.contains(used))
        link.endpoints.add(used);
    (context.target.isKey() ? link.key.emplace() : link.prefix) = context.target.bytes;
    const QString text = link.toString();
    if (!EtcdLink::parse(text))
        return context.showStatus(KeyCommands::tr("Nothing was copied: the key is too long for a link"));
    context.copier.cancel();
    QGuiApplication::clipboard()->setText(text);
    context.showStatus(KeyCommands::tr("Copied the link"));
}

} // namespace

QList<KeyCommand> KeyCommands::copyCommands(const StoreFeatures &features)
{
    // A version in a History has a value even if its key is gone now.
    static constexpr auto needsValue = [](const KeyContext &c) {
        return c.panel.historyWithVersion() ? QString() : needsStoredKey(c);
    };
    const auto needsServer = [](const KeyContext &c) {
        return c.features().changes ? needsValue(c) : tr("Commands are not available for a snapshot.");
    };
    const auto needsEtcdctl = [needsServer](const KeyContext &c) {
        if (c.keys().store().api() != Api::V3)
            return tr("These commands only work with the v3 API.");
        if (c.features().changes && !c.hasSeveral && c.target.bytes.contains('\0'))
            return tr("The key has a NUL byte. Commands cannot contain it.");
        return needsServer(c);
    };
    // `etcdctl get` and `del` need only the name, so they also work for a deleted or only staged key.
    const auto needsName = [needsEtcdctl](KeyContext c) {
        c.target.isGoing = c.target.isStaged = c.areAllStaged = false;
        return needsEtcdctl(c);
    };
    const auto copyStoredAs = [](void (KeyCopier::*copy)(const QByteArrayList &), KeyCommand command) {
        command.effect = Effect::Reads;
        command.whyNot = command.whyNot ? command.whyNot : +needsValue;
        return copyAs(copy, std::move(command));
    };
    return {
        {.id = "keys.copyKey",
         .text = tr("&Copy Key"),
         .shortcut = Qt::CTRL | Qt::Key_C,
         .scope = Scope::Lists,
         .section = MenuSection::CopyKey,
         .places = {MenuBar, KeyMenu, SelectedRows},
         .takes = Takes::Rows,
         .staysOnPage = true,
         .whyNot = needsRow,
         .run = [](const KeyContext &c) { copyRows(c, false); }},
        {.id = "keys.copyValue",
         .text = tr("Copy &Value"),
         .icon = Glyph::Copy,
         .effect = Effect::Reads,
         .section = MenuSection::CopyKey,
         .places = {MenuBar, KeyMenu, CopyValue},
         .takes = Takes::Rows,
         .staysOnPage = true,
         .isListed = isNoFolder,
         .whyNot = [](const KeyContext &c) { return showsUnsavedValue(c) ? QString() : needsValue(c); },
         .run = copyShownValue},
        {.id = "keys.copyLink",
         .text = tr("Copy Link"),
         .terms = tr("share, URL"),
         .scope = Scope::Lists,
         .section = MenuSection::MoreViews,
         .places = {MenuBar, KeyMenu},
         .takes = Takes::OneRow,
         .staysOnPage = true,
         .whyNot = [](const KeyContext &c) { return whyNoLink(c).isEmpty() ? needsRow(c) : whyNoLink(c); },
         .run = copyLink},
        {.id = "keys.cut",
         .text = tr("Cut"),
         .shortcut = QKeySequence::Cut,
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::MoveKey,
         .places = {KeyMenu, SelectedRows},
         .takes = Takes::Rows,
         .staysOnPage = true,
         .whyNot = needsRow,
         .run = [](const KeyContext &c) { copyRows(c, true); }},
        {.id = "keys.paste",
         .text = tr("&Paste"),
         .shortcut = QKeySequence::Paste,
         .scope = Scope::Lists,
         .effect = Effect::Writes,
         .section = MenuSection::MoveKey,
         .places = {KeyMenu, EmptySpaceMenu, Paste},
         .takes = Takes::Rows,
         .staysOnPage = true, // until it is clear that there is something to paste
         .run = pasteRows},
        copyAs(&KeyCopier::copyKeys, {.id = "keys.copyKeyAs", .text = tr("&Key"), .whyNot = needsRow}),
        copyAs(&KeyCopier::copyGet,
               {.id = "keys.copyGet", .text = tr("etcdctl &get Command"), .whyNot = needsName}),
        copyStoredAs(&KeyCopier::copyPut,
                     {.id = "keys.copyPut", .text = tr("etcdctl &put Command"), .whyNot = needsEtcdctl}),
        copyAs(&KeyCopier::copyRemove,
               {.id = "keys.copyDelete", .text = tr("etcdctl &del Command"), .whyNot = needsName}),
        copyStoredAs(&KeyCopier::copyJson, {.id = "keys.copyJson", .text = tr("&JSON")}),
        copyStoredAs(&KeyCopier::copyYaml, {.id = "keys.copyYaml", .text = tr("&YAML")}),
        copyStoredAs(&KeyCopier::copyManifests, {.id = "keys.copyManifest",
                                                 .text = tr("&Manifest"),
                                                 .terms = tr("Copy as Manifest, kubectl apply"),
                                                 .places = {OnlyWithKubernetes}}),
        copyStoredAs(&KeyCopier::copyCurl,
                     {.id = "keys.copyCurl", .text = tr("&curl put Command"), .whyNot = needsServer}),
        copyStoredAs(&KeyCopier::copyGo, {.id = "keys.copyGo", .text = tr("G&o put Statement")}),
        copyStoredAs(&KeyCopier::copyPython, {.id = "keys.copyPython", .text = tr("Py&thon put Statement")}),
        copyStoredAs(&KeyCopier::copyHex, {.id = "keys.copyHex", .text = tr("&Hex")}),
        copyStoredAs(&KeyCopier::copyBase64, {.id = "keys.copyBase64", .text = tr("&Base64")}),
        copyStoredAs(&KeyCopier::copyRevisions,
                     {.id = "keys.copyRevision", .text = features.history ? tr("&Revision") : tr("&Index")}),
    };
}

} // namespace etcdscope
