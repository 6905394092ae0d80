// SPDX-License-Identifier: Apache-2.0
#include "core/apps/tables/keytype.h"

#include "core/base/printable.h"

#include <algorithm>

namespace etcdscope {

namespace {

/// Empty if the size does not fit.
QByteArrayList splitKey(const KeyType &type, const QByteArray &bytes)
{
    if (type.parts.size() == 1)
        return {bytes};
    const qsizetype first =
        scalarSize(type.parts[0]) > 0 ? scalarSize(type.parts[0]) : bytes.size() - scalarSize(type.parts[1]);
    return first < 0 || first > bytes.size() ? QByteArrayList()
                                             : QByteArrayList{bytes.first(first), bytes.sliced(first)};
}

} // namespace

bool isPlausible(ScalarType type, const QByteArray &bytes)
{
    using enum ScalarType;
    const auto text = scalarText(type, bytes);
    if (!text)
        return false;
    switch (type) {
    case String:
        return !bytes.isEmpty() && std::ranges::none_of(bytes, [](uchar c) { return c < ' '; });
    case Uuid:
        return (bytes[8] & 0xc0) == 0x80 && uchar(bytes[6]) >= 0x10 && uchar(bytes[6]) < 0x90;
    case Timestamp:
    case LittleTimestamp:
        return *text > QLatin1String("2000") && *text < QLatin1String("2060");
    default:
        return true;
    }
}

QList<KeyType> KeyType::all()
{
    using enum ScalarType;
    return {{{String}},
            {{Oid}},
            {{Timestamp}},
            {{Uuid}},
            {{Oid, LittleTimestamp}},
            {{Oid, Oid}},
            {{Uuid, Uuid}},
            {{Slot, Uuid}},
            {{Timestamp, Uuid}},
            {{Uuid, Timestamp}},
            {{Oid, String}},
            {{String, Oid}},
            {{Uuid, String}},
            {{Timestamp, String}},
            {{String, Timestamp}},
            {{Timestamp, Bytes32}},
            {{Bytes32, Timestamp}},
            {{Bytes20, String}},
            {{Bytes32, String}},
            {{Bytes20}},
            {{Bytes32}},
            {{Bytes20, Bytes20}},
            {{Bytes32, Bytes32}},
            {{Bytes20, Bytes32}},
            {{Bytes32, Bytes20}},
            {{Binary}}};
}

KeyType KeyType::propose(const QByteArrayList &names)
{
    for (const KeyType &type : all()) {
        const auto fits = [&type](const QByteArray &name) {
            return std::ranges::equal(type.parts, splitKey(type, name), isPlausible);
        };
        if (10 * std::ranges::count_if(names, fits) >= 8 * names.size())
            return type;
    }
    return {};
}

int KeyType::id() const
{
    return 100 * int(parts[0]) + (parts.size() > 1 ? int(parts[1]) + 1 : 0);
}

QString KeyType::name() const
{
    return parts.size() == 1 ? scalarName(parts[0])
                             : scalarName(parts[0]) + QLatin1String(", ") + scalarName(parts[1]);
}

QStringList KeyType::texts(const QByteArray &bytes) const
{
    QStringList words;
    for (const QByteArray &part : splitKey(*this, bytes)) {
        const auto word = scalarText(parts[words.size()], part);
        if (!word)
            return {};
        words += *word;
    }
    return words;
}

QString KeyType::text(const QByteArray &bytes) const
{
    const QStringList words = texts(bytes);
    return words.isEmpty() ? printable(bytes) : words.join(QLatin1String(", "));
}

std::optional<QByteArray> KeyType::bytes(const QString &line) const
{
    if (parts.size() == 1)
        return scalarBytes(parts[0], line);
    // Only a string can contain the comma.
    const QLatin1String comma(", ");
    const qsizetype at = parts[0] == ScalarType::String ? line.lastIndexOf(comma) : line.indexOf(comma);
    const auto first = at < 0 ? std::nullopt : scalarBytes(parts[0], line.first(at));
    const auto second = first ? scalarBytes(parts[1], line.sliced(at + comma.size())) : std::nullopt;
    return second ? std::optional<QByteArray>(*first + *second) : std::nullopt;
}

} // namespace etcdscope
