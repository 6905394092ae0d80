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
#include <type_traits>

namespace etcdscope {

namespace {

TransferSource selectedSource(const KeyContext &context)
{
    TransferSource source{&context.keys()};
    const SelectedKeys &selected = context.selection;
    if (selected.only.isDirectory()) {
        source.prefix = selected.only.bytes;
    } else if (!selected.parts.empty()) {
        source.prefix = selected.commonParent(context.separator());
        source.selection = selected.ranges();
    }
    return source;
}

void startImport(const KeyContext &context)
{
    const TransferSource selected = selectedSource(context);
    const ImportRequest request{.prefix = selected.prefix, .selection = selected.selection};
    context.navigateTo(ToTransfer{std::make_shared<TransferRequest>(request), context.link.api()});
}

template<class Request> void startTransfer(const KeyContext &context)
{
    TransferSource source = selectedSource(context);
    // Too many rows to name them all are read at the revision that shows them, which the v2 API cannot do.
    // Compare takes only the folder of the rows.
    if (!std::is_same_v<Request, CompareRequest>)
        source.revision = context.selection.filter.revision;
    if (source.revision != 0 && !context.features().history)
        return context.showStatus(KeyCommands::tr("Select at most %1 rows, or their folder.")
                                      .arg(formatNumber(RowFilter::maxRows)));
    const HistoryPage *const history = context.panel.historyWithVersion();
    if (history && context.features().history) {
        const KeyVersion &version = *history->selectedVersion();
        source.revision = version.revision - (version.isDeletion ? 1 : 0);
    }
    context.navigateTo(ToTransfer{std::make_shared<TransferRequest>(Request{source}), context.link.api()});
}

} // namespace

QList<KeyCommand> KeyCommands::transferCommands()
{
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
         .run = [](const KeyContext &c) { startImport(c); }},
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
                                           startTransfer<ExportRequest>(c);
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
                               .run = [](const KeyContext &c) { startTransfer<CopyToRequest>(c); }}),
        extendToSearchResults(ResultAction::Compare,
                              {.id = "keys.differences",
                               .text = tr("Compare Folder With…"),
                               .terms = tr("differences, compare clusters"),
                               .effect = Effect::Reads,
                               .section = MenuSection::MoreKeys,
                               .places = {MenuBar, KeyMenu, CompareFolder},
                               .takes = Takes::Rows,
                               .staysOnPage = true,
                               .run = [](const KeyContext &c) { startTransfer<CompareRequest>(c); }}),
    };
}

} // namespace etcdscope
