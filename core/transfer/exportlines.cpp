// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/exportlines.h"

#include "core/values/notation.h"
#include "core/values/textconversion.h"
#include "core/values/valuedecoder.h"

#include <algorithm>
#include <array>
#include <string>

namespace etcdscope {

namespace {

constexpr qint64 longestLife = 9'000'000'000; // seconds; etcd grants no longer lease

void appendBytes(QByteArray &text, const char *name, QByteArrayView bytes)
{
    text.append('"').append(name);
    if (std::ranges::all_of(bytes, [](char c) { return c >= ' ' && c < 0x7f && c != '"' && c != '\\'; }))
        text.append("\":\"").append(bytes).append('"');
    else if (firstInvalidUtf8(bytes) < 0)
        text.append("\":").append(jsonQuoted(bytes));
    else
        text.append("Base64\":\"").append(bytes.toByteArray().toBase64()).append('"');
}

QByteArray hexId(quint64 id)
{
    return '"' + QByteArray::number(id, 16).rightJustified(16, '0') + '"';
}

/// std::nullopt unless exactly one of the two members is there, and is right.
std::optional<QByteArray> bytesOf(const Datum &object, const std::string &name)
{
    const Datum *const text = object.find(name);
    const Datum *const encoded = object.find(name + "Base64");
    if (!text == !encoded || (text ? text : encoded)->kind != Datum::Kind::Text)
        return std::nullopt;
    if (text)
        return text->bytes();
    const auto bytes =
        QByteArray::fromBase64Encoding(encoded->bytes(), QByteArray::AbortOnBase64DecodingErrors);
    return bytes ? std::optional(*bytes) : std::nullopt;
}

QByteArray textOf(const Datum &object, const char *name)
{
    return object.find(name) ? object.find(name)->bytes() : QByteArray();
}

} // namespace

QByteArray headLine(const SourceFacts &facts, const ExportCounts &counts)
{
    QByteArray text = R"({"format":"etcdscope-export","version":1,"api":")" +
                      QByteArray(facts.api == Api::V2 ? "v2" : "v3") + R"(","cluster":)" +
                      hexId(facts.clusterId) + R"(,"revision":)" + QByteArray::number(facts.position.value) +
                      ',';
    appendBytes(text, "prefix", facts.prefix);
    const QByteArray numbers = R"(,"keys":)" + QByteArray::number(counts.keys) + R"(,"expiring":)" +
                               QByteArray::number(counts.expiring) + R"(,"bytes":)" +
                               QByteArray::number(counts.bytes) + '}';
    return text + numbers.leftJustified(72) + '\n';
}

void appendKeyLine(QByteArray &text, const SourcePart &part, qsizetype i)
{
    const EntryBatch::Item &item = part.keys.at(i);
    appendBytes(text.append('{'), "key", part.keys.key(i));
    if (item.kind == Entry::Kind::Directory)
        text.append(R"(,"directory":true)");
    else
        appendBytes(text.append(','), "value", part.keys.value(i));
    if (item.lease != 0)
        text.append(R"(,"lease":)").append(hexId(item.lease.stored()));
    if (const qint64 seconds = part.seconds[size_t(i)]; seconds != 0)
        text.append(R"(,"ttl":)").append(QByteArray::number(std::max<qint64>(seconds, 0)));
    text.append("}\n");
}

std::optional<SourceFacts> readHeadLine(const QByteArray &line)
{
    const Datum head = decodeValue(line.startsWith("\xef\xbb\xbf") ? line.sliced(3) : line, {"json"}).datum;
    if (textOf(head, "format") != "etcdscope-export" || textOf(head, "version") != "1")
        return std::nullopt;
    return SourceFacts{.api = textOf(head, "api") == "v2" ? Api::V2 : Api::V3,
                       .clusterId = textOf(head, "cluster").toULongLong(nullptr, 16),
                       .position = {textOf(head, "revision").toLongLong()},
                       .prefix = bytesOf(head, "prefix").value_or(QByteArray()),
                       .keys = head.find("keys") ? head.find("keys")->toSigned().value_or(-1) : -1};
}

bool readKeyLine(const QByteArray &line, SourcePart &part)
{
    constexpr std::array members{"key", "keyBase64", "value", "valueBase64", "directory", "lease", "ttl"};
    const Datum object = decodeValue(line, {"json"}, {.bytes = line.size(), .items = 20}).datum;
    for (size_t i = 0; i < object.items.size(); i += 2) {
        if (std::ranges::find(members, object.items[i].text) == members.end())
            return false;
    }
    const bool isDirectory = textOf(object, "directory") == "true";
    const std::optional<QByteArray> key = bytesOf(object, "key");
    const std::optional<QByteArray> value = isDirectory ? QByteArray() : bytesOf(object, "value");
    const Datum *const time = object.find("ttl");
    const qint64 seconds = time ? time->toSigned().value_or(-1) : 0;
    bool isLease = true;
    const qint64 lease = object.find("lease") ? qint64(textOf(object, "lease").toULongLong(&isLease, 16)) : 0;
    if (!key || !value || !isLease || seconds < 0 || seconds > longestLife ||
        (isDirectory && !key->endsWith('/')))
        return false;
    part.keys.append(*key, *value,
                     {.kind = isDirectory ? Entry::Kind::Directory : Entry::Kind::Value, .lease = lease});
    part.seconds.push_back(seconds == 0 && (time || lease != 0) ? SourcePart::ended : seconds);
    return true;
}

} // namespace etcdscope
