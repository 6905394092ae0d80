// SPDX-License-Identifier: Apache-2.0
#include "ui/transfer/importtext.h"

#include "core/text/charset.h"
#include "ui/text/format.h"
#include "ui/text/importfaulttext.h"
#include "ui/text/keytext.h"

namespace etcdscope {

QString ImportText::formatName(ImportFormat format)
{
    switch (format) {
    case ImportFormat::Export:
        return tr("Etcdscope export");
    case ImportFormat::EtcdctlJson:
        return tr("etcdctl JSON");
    case ImportFormat::EtcdctlPlain:
        return tr("etcdctl text");
    case ImportFormat::V2Dump:
        return tr("v2 dump");
    case ImportFormat::Consul:
        return tr("Consul export");
    case ImportFormat::Dbx:
        return tr("dbx export");
    case ImportFormat::TableCraft:
        return tr("TableCraft export");
    case ImportFormat::Workbench:
        return QStringLiteral("etcd-workbench");
    case ImportFormat::Json:
        return QStringLiteral("JSON");
    case ImportFormat::Yaml:
        return QStringLiteral("YAML");
    case ImportFormat::Csv:
        return QStringLiteral("CSV/TSV");
    case ImportFormat::Env:
        return QStringLiteral(".env");
    case ImportFormat::Properties:
        return QStringLiteral(".properties");
    case ImportFormat::Toml:
        return QStringLiteral("TOML");
    case ImportFormat::Ini:
        return QStringLiteral("INI");
    case ImportFormat::Apisix:
        return QStringLiteral("APISIX 3");
    case ImportFormat::EtcdctlPuts:
        return tr("etcdctl put commands");
    case ImportFormat::Folder:
        break;
    }
    return tr("Folder");
}

QString ImportText::columnName(qsizetype column, const QString &name)
{
    constexpr int letters = 26;
    constexpr qsizetype longestName = 24;
    QString text;
    for (qsizetype rest = column + 1; rest > 0; rest = (rest - 1) / letters)
        text.prepend(QLatin1Char(char('A' + (rest - 1) % letters)));
    const QString shown =
        name.size() > longestName ? QString(name.first(longestName).simplified() + u'…') : name.simplified();
    return shown.isEmpty() ? text : QStringLiteral("%1: %2").arg(text, shown);
}

QString ImportText::readingSummary(const ImportFacts &facts)
{
    if (!facts.used.format || facts.used.format == ImportFormat::Folder)
        return {};
    QString format = formatName(*facts.used.format);
    if (facts.used.format == ImportFormat::Csv)
        format = facts.used.separator == '\t' ? QStringLiteral("TSV") : QStringLiteral("CSV");
    QStringList layers;
    if (!facts.text.packing.isEmpty())
        layers += facts.text.packing;
    if (facts.text.charset != Charset::Utf8)
        layers += charsetName(facts.text.charset);
    if (facts.text.isFenced)
        layers += tr("in a code fence");
    QStringList sentences{layers.isEmpty() ? tr("Read as %1.").arg(format)
                                           : tr("Read as %1 (%2).").arg(format, layers.join(tr(", ")))};
    if (facts.used.format == ImportFormat::EtcdctlPuts)
        sentences += tr("They are not run, and their connection options are ignored.");
    if (facts.titleRows > 0)
        sentences += tr("Skipped %Ln title row(s) above the header.", nullptr, int(facts.titleRows));
    if (facts.repeatedKeys > 0)
        sentences += tr("Skipped %Ln exact duplicate(s).", nullptr, int(facts.repeatedKeys));
    if (facts.replacedKeys > 0)
        sentences +=
            tr("Replaced %Ln value(s) with a later one for the same key.", nullptr, int(facts.replacedKeys));
    return sentences.join(u' ');
}

QStringList ImportText::warnings(const ImportFacts &facts)
{
    QStringList sentences;
    if (facts.hasNoValues && !facts.used.emptiesKeys)
        sentences += tr("The file has keys without values, probably because of --keys-only. New keys are "
                        "created empty, and existing keys keep their values.");
    if (facts.mayBeHalfDecoded)
        sentences += facts.used.format == ImportFormat::Export
                         ? tr("Every value looks like Base64 and is imported as is. If jq decoded only the "
                              "keys, import etcdctl’s own output instead.")
                         : tr("The values were decoded from Base64, and some are binary. If jq already "
                              "decoded them, import etcdctl’s own output instead.");
    if (facts.isPartial)
        sentences += partialFileText(facts);
    if (!facts.head.unread.isEmpty())
        sentences += unreadKeysText();
    if (const QString skipped = skippedLinesText(facts); !skipped.isEmpty())
        sentences += skipped;
    if (facts.guardedCells > 0 && facts.used.removesGuards != true)
        sentences += tr("%Ln cell(s) will keep an apostrophe that guards against formulas.", nullptr,
                        int(facts.guardedCells));
    if (facts.doubtfulLine > 0 && facts.used.format == ImportFormat::Csv && !facts.used.unescapes)
        sentences += tr("Line %1 has \\n, \\t or \\\\, which are imported literally. jq and MySQL use them "
                        "as escapes.")
                         .arg(formatNumber(facts.doubtfulLine));
    if (facts.doubtfulLine > 0 && facts.used.format == ImportFormat::Env && !facts.used.isLiteral)
        sentences += tr("In line %1, # starts a comment or a backslash starts an escape, as in Docker "
                        "Compose. docker run would keep them in the value.")
                         .arg(formatNumber(facts.doubtfulLine));
    if (facts.doubtfulLine > 0 && facts.used.format == ImportFormat::Ini)
        sentences += tr("In line %1, a comment ends the value or the next line continues it. Programs differ "
                        "here, so check that value.")
                         .arg(formatNumber(facts.doubtfulLine));
    if (facts.backtickLine > 0)
        sentences += tr("Line %1 has backticks, which are kept in the value. Programs differ here: some read "
                        "them as quotes, and a shell runs a command.")
                         .arg(formatNumber(facts.backtickLine));
    QStringList columns;
    // Without a header, `facts.columns` holds values, which must not be shown as column names.
    for (const int column : facts.unusedColumns)
        columns += columnName(column, facts.used.headerRow > 0 ? facts.columns.value(column) : QString());
    if (!columns.isEmpty())
        sentences += tr("Columns not imported: %1.").arg(columns.join(tr(", ")));
    QStringList members;
    for (const QString &name : facts.unusedMembers)
        members += QStringLiteral("“%1”").arg(shortName(name.toUtf8()));
    if (!members.isEmpty())
        sentences += tr("Not imported from the file: %1.").arg(members.join(tr(", ")));
    return sentences;
}

} // namespace etcdscope
