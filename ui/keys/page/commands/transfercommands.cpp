// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/link.h"
#include "ui/keys/editor/keypage.h"
#include "ui/keys/editor/newkeypage.h"
#include "ui/keys/history/historypage.h"
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/text/destination.h"
#include "ui/text/format.h"
#include "ui/workspace/transferrequest.h"

#include <memory>

namespace etcdscope {

namespace {

void startTransfer(const KeyContext &context, TransferRequest::Kind kind)
{
    const auto request = std::make_shared<TransferRequest>(TransferRequest{kind, &context.keys()});
    const SelectedKeys &selected = context.selection;
    // Too many rows to name them all are read at the revision that shows them, which the v2 API cannot do.
    // Import and Compare take only the folder of the rows.
    if (kind == TransferRequest::Kind::Export || kind == TransferRequest::Kind::CopyTo)
        request->revision = selected.filter.revision;
    if (request->revision != 0 && !context.features().history)
        return context.showStatus(KeyCommands::tr("Select at most %1 rows, or their folder.")
                                      .arg(formatNumber(RowFilter::maxRows)));
    if (selected.only.isDirectory()) {
        request->prefix = selected.only.bytes;
    } else if (!selected.parts.empty()) {
        request->prefix = selected.commonParent(context.separator());
        request->selection = selected.ranges();
    }
    const HistoryPage *const history = context.panel.historyWithVersion();
    if (history && context.features().history && kind != TransferRequest::Kind::Import) {
        const KeyVersion &version = *history->selectedVersion();
        request->revision = version.revision - (version.isDeletion ? 1 : 0);
    }
    context.navigateTo(ToTransfer{request, context.link.api()});
}

} // namespace

QList<KeyCommand> KeyCommands::transferCommands()
{
    using Kind = TransferRequest::Kind;
    return {
        openKeyFirst({.id = "keys.loadFile",
                      .text = tr("&Load Value from File…"),
                      .section = MenuSection::MoreFiles,
                      .places = {MenuBar, KeyMenu},
                      .takes = Takes::OneRow,
                      .whyNot = [](const KeyContext &c) { return c.page.refusals().load; },
                      .run = [](const KeyContext &c) { c.page.loadFile(); },
                      .runInForm = &NewKeyPage::loadFile}),
        extendToVersions([](const KeyContext &c, const Entry &version) { c.page.saveVersionToFile(version); },
                         openKeyFirst({.id = "keys.saveFile",
                                       .text = tr("Save Value to &File…"),
                                       .section = MenuSection::MoreFiles,
                                       .places = {MenuBar, KeyMenu, SaveFile},
                                       .takes = Takes::OneRow,
                                       .whyNot = needsEditor,
                                       .run = [](const KeyContext &c) { c.page.saveFile(); }})),
        {.id = "keys.import",
         .text = tr("&Import…"),
         .effect = Effect::Reads,
         .section = MenuSection::Transfer,
         .places = {MenuBar, ListMenu},
         .staysOnPage = true,
         .run = [](const KeyContext &c) { startTransfer(c, Kind::Import); }},
        extendToSearchResults(ResultAction::Export,
                              {.id = "keys.export",
                               .text = tr("E&xport…"),
                               .icon = Glyph::Download,
                               .effect = Effect::Reads,
                               .section = MenuSection::Transfer,
                               .places = {MenuBar, KeyMenuUnderMore, ListMenu, CommandPlace::Export},
                               .takes = Takes::Rows,
                               .staysOnPage = true,
                               .run =
                                   [](const KeyContext &c) {
                                       if (c.source == CommandTarget::Source::Table ||
                                           !c.panel.exportTableMatches())
                                           startTransfer(c, Kind::Export);
                                   }}),
        extendToSearchResults(ResultAction::CopyTo,
                              {.id = "keys.copyTo",
                               .text = tr("Copy To…"),
                               .terms = tr("migrate from v2 to v3"),
                               .effect = Effect::Reads,
                               .section = MenuSection::MoreKeys,
                               .places = {MenuBar, KeyMenu, CommandPlace::CopyTo},
                               .takes = Takes::Rows,
                               .staysOnPage = true,
                               .run = [](const KeyContext &c) { startTransfer(c, Kind::CopyTo); }}),
        extendToSearchResults(ResultAction::Compare,
                              {.id = "keys.differences",
                               .text = tr("Compare Folder With…"),
                               .terms = tr("differences, compare clusters"),
                               .effect = Effect::Reads,
                               .section = MenuSection::MoreKeys,
                               .places = {MenuBar, KeyMenu, CompareFolder},
                               .takes = Takes::Rows,
                               .staysOnPage = true,
                               .run = [](const KeyContext &c) { startTransfer(c, Kind::Compare); }}),
    };
}

} // namespace etcdscope
