// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/commands/keycommand.h"
#include "ui/keys/page/commands/keycontext.h"
#include "ui/keys/tables/tablepanel.h"
#include "ui/keys/tables/tableview.h"

namespace etcdscope {

namespace {

bool isInTable(const KeyContext &context)
{
    return context.table() != nullptr && context.source == CommandTarget::Source::Table;
}

/// Returns `command`, off and unlisted unless a table is shown. An app's table counts only `alsoForApps`.
KeyCommand onTable(bool alsoForApps, KeyCommand command)
{
    const auto hasTable = [alsoForApps](const KeyContext &c) {
        return (alsoForApps ? c.table() : c.keyTable()) != nullptr;
    };
    const bool needsRows = command.takes != KeyCommand::Takes::Nothing;
    command.effect = ActionRegistry::Effect::Reads;
    command.isListed = [=](const KeyContext &c) { return hasTable(c) && (!needsRows || isInTable(c)); };
    command.whyNot = [=, otherwise = command.whyNot](const KeyContext &c) {
        if (!hasTable(c))
            return KeyCommands::tr("No table is open.");
        if (needsRows && !isInTable(c))
            return KeyCommands::tr("Select a row first.");
        return otherwise ? otherwise(c) : QString();
    };
    return command;
}

KeyCommand copyRowsAs(TableFormat format, const QByteArray &id, const QString &text)
{
    return onTable(
        format == TableFormat::Tabs,
        {.id = id, .text = text, .places = {CommandPlace::RowsMenu}, .run = [format](const KeyContext &c) {
             c.table()->copyRows(format);
         }});
}

} // namespace

QList<KeyCommand> KeyCommands::tableCommands()
{
    return {
        copyRowsAs(TableFormat::Tabs, "table.copy", tr("&Copy Rows")),
        copyRowsAs(TableFormat::Csv, "table.copyCsv", tr("Copy Rows as CS&V")),
        copyRowsAs(TableFormat::Json, "table.copyJson", tr("Copy Rows as &JSON")),
        copyRowsAs(TableFormat::Markdown, "table.copyMarkdown", tr("Copy Rows as &Markdown")),
        onTable(false, {.id = "table.copyValue",
                        .text = tr("Copy Field V&alue"),
                        .places = {RowsMenu},
                        .takes = Takes::OneRow,
                        .run = [](const KeyContext &c) { c.keyTable()->copyCell(); }}),
        onTable(true, {.id = "table.edit",
                       .text = tr("Edit Cell"),
                       .places = {KeyMenuUnderMore},
                       .takes = Takes::Rows,
                       .run = [](const KeyContext &c) { c.table()->editCell(); }}),
        onTable(true, {.id = "table.sort",
                       .text = tr("Sort by This Column"),
                       .places = {KeyMenuUnderMore},
                       .takes = Takes::Rows,
                       .run =
                           [](const KeyContext &c) {
                               c.table()->sortByColumn(c.table()->view().currentIndex().column());
                           }}),
        onTable(false, {.id = "table.subfolders",
                        .text = tr("Include Subfolders"),
                        .places = {Subfolders},
                        .toggle = Toggle::Off,
                        .isChecked =
                            [](const KeyContext &c) {
                                return c.keyTable() && c.keyTable()->table().scope().isDeep &&
                                       !c.typedTable();
                            },
                        .whyNot =
                            [](const KeyContext &c) {
                                return c.typedTable() ? tr("A slot has no subfolders.") : QString();
                            },
                        .run = [](const KeyContext &c) { c.keyTable()->includeSubfolders(c.isChecked); }}),
    };
}

} // namespace etcdscope
