// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportlines.h"

#include "core/base/printable.h"
#include "core/base/utf8.h"
#include "core/values/content/notation.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace etcdscope {

namespace {

QByteArray hexId(quint64 id)
{
    return '"' + QByteArray::number(id, 16).rightJustified(16, '0') + '"';
}

QByteArray jsonOfRanges(const KeyRanges &ranges)
{
    QJsonArray all;
    for (const KeyRange &range : ranges) {
        const QByteArray end =
            range.extent == KeyRange::Extent::Single ? successorOf(range.begin) : range.end;
        all += QJsonValue(QJsonArray{printable(range.begin), printable(end)});
    }
    return QJsonDocument(all).toJson(QJsonDocument::Compact);
}

QByteArray startOfHead(const SourceFacts &facts)
{
    QByteArray text =
        R"({"format":"etcdscope-export","version":1,"api":")" +
        QByteArray(facts.api == Api::V2 ? "v2" : "v3") + R"(","cluster":)" + hexId(facts.clusterId) +
        R"(,"revision":)" +
        (facts.isPositionKnown ? QByteArray::number(facts.position.value) : QByteArray("null")) + ',';
    if (facts.completeness != Completeness::Complete)
        text.append(R"("salvaged":")").append(salvageMark(facts.completeness)).append("\",");
    if (!facts.unread.isEmpty())
        text.append(R"("unread":)").append(jsonOfRanges(facts.unread)).append(',');
    appendExportedBytes(text, "prefix", facts.prefix);
    return text;
}

} // namespace

KeyRanges unreadRangesOfHead(const QJsonArray &unread)
{
    std::vector<KeyRange> ranges;
    for (const QJsonValue &pair : unread) {
        const QByteArray begin = fromPrintable(pair[0].toString());
        const QByteArray end = fromPrintable(pair[1].toString());
        ranges.push_back(end.isEmpty() ? KeyRange::from(begin) : KeyRange::span(begin, end));
    }
    return KeyRanges(std::move(ranges));
}

void appendExportedBytes(QByteArray &text, const char *name, QByteArrayView bytes)
{
    text.append('"').append(name);
    if (std::ranges::all_of(bytes, [](char c) { return c >= ' ' && c < 0x7f && c != '"' && c != '\\'; }))
        text.append("\":\"").append(bytes).append('"');
    else if (firstInvalidUtf8(bytes) < 0)
        text.append("\":").append(jsonQuoted(bytes));
    else
        text.append("Base64\":\"").append(bytes.toByteArray().toBase64()).append('"');
}

QByteArray openHeadLine(const SourceFacts &facts)
{
    return startOfHead(facts) + R"(,"countAtEnd":true})" + '\n';
}

QByteArray withKeyCount(const QByteArray &line, qint64 keys)
{
    return line.chopped(2) + R"(,"keys":)" + QByteArray::number(keys) + "}\n";
}

QByteArray headLine(const SourceFacts &facts, const ExportCounts &counts)
{
    const QByteArray numbers = R"(,"keys":)" + QByteArray::number(counts.keys) + R"(,"expiring":)" +
                               QByteArray::number(counts.expiring) + R"(,"bytes":)" +
                               QByteArray::number(counts.bytes) + '}';
    return startOfHead(facts) + numbers.leftJustified(72) + '\n';
}

void appendKeyLine(QByteArray &text, const SourcePart &part, qsizetype i)
{
    const EntryBatch::Item &item = part.keys.at(i);
    appendExportedBytes(text.append('{'), "key", part.keys.key(i));
    if (item.kind == Entry::Kind::Directory)
        text.append(R"(,"directory":true)");
    else
        appendExportedBytes(text.append(','), "value", part.keys.value(i));
    if (item.lease != 0)
        text.append(R"(,"lease":)").append(hexId(item.lease.stored()));
    if (const qint64 seconds = part.seconds[size_t(i)]; seconds != 0 && !part.isTtlUnknown(i))
        text.append(R"(,"ttl":)").append(QByteArray::number(std::max<qint64>(seconds, 0)));
    text.append("}\n");
}

} // namespace etcdscope
