// SPDX-License-Identifier: Apache-2.0
#include "core/base/utf8.h"
#include "core/values/content/formats/formats.h"
#include "core/values/content/scalartype.h"

#include <QByteArrayList>

#include <string>

namespace etcdscope {

namespace {

Datum decodeText(Coding &coding)
{
    const qsizetype invalid = firstInvalidUtf8(coding.source);
    return invalid < 0 ? Datum::ofText(coding.source) : coding.fail(DecodingProblem::InvalidUtf8, invalid);
}

QByteArray encodeAsItIs(Coding &, const Datum &wanted, const Datum *)
{
    return wanted.bytes();
}

template<ScalarType type> Datum decodeSet(Coding &coding)
{
    Datum set{Datum::Kind::List};
    for (qsizetype at = 0; at < coding.source.size() && coding.admit(1, at);) {
        const qsizetype begin = at;
        const auto text = scalarText(type, coding.take(at, scalarSize(type)).toByteArray());
        if (!text)
            return coding.fail(DecodingProblem::InvalidNumber, begin);
        set.items.push_back(
            {type == ScalarType::Oid ? Datum::Kind::Integer : Datum::Kind::Text, text->toStdString()});
    }
    return set;
}

/// An empty value is Python's None.
template<ScalarType type> Datum decodeScalar(Coding &coding)
{
    if (coding.source.size() > scalarSize(type))
        return coding.fail(DecodingProblem::TrailingContent, scalarSize(type));
    const Datum set = decodeSet<type>(coding);
    return set.items.empty() ? Datum() : set.items[0];
}

template<ScalarType type> QByteArray encodeScalar(Coding &coding, const Datum &wanted, const Datum *)
{
    if (wanted.kind == Datum::Kind::Null)
        return QByteArray(type == ScalarType::Uuid ? 16 : 0, '\0');
    const auto bytes =
        wanted.isScalar() ? scalarBytes(type, QString::fromStdString(wanted.text)) : std::nullopt;
    return bytes ? *bytes : coding.refuse(wanted);
}

template<ScalarType type> QByteArray encodeSet(Coding &coding, const Datum &wanted, const Datum *)
{
    QByteArray bytes;
    for (const Datum &item : wanted.items)
        bytes +=
            item.kind == Datum::Kind::Null ? coding.refuse(item) : encodeScalar<type>(coding, item, nullptr);
    return wanted.kind == Datum::Kind::List ? bytes : coding.refuse(wanted);
}

Datum decodeStringSet(Coding &coding)
{
    const std::string text = decodeText(coding).text;
    Datum set{Datum::Kind::List};
    for (size_t at = 0; !text.empty() && at <= text.size() && coding.admit(1, qsizetype(at));) {
        set.items.push_back(Datum::ofText(text.c_str() + at));
        at += set.items.back().text.size() + 1;
    }
    return set;
}

QByteArray encodeStringSet(Coding &, const Datum &wanted, const Datum *)
{
    QByteArrayList texts;
    for (const Datum &item : wanted.items)
        texts += item.bytes();
    return texts.join('\0');
}

template<ScalarType type> constexpr ValueDecoder scalarDecoder(const char *id, const char *name)
{
    return {.id = id,
            .name = name,
            .decode = decodeScalar<type>,
            .encode = encodeScalar<type>,
            .normalises = true};
}

template<ScalarType type> constexpr ValueDecoder setDecoder(const char *id, const char *name)
{
    return {.id = id, .name = name, .decode = decodeSet<type>, .encode = encodeSet<type>, .normalises = true};
}

} // namespace

const ValueDecoder textDecoder{.id = "text",
                               .name = "Text",
                               .recognises = [](const QByteArray &, bool isText) { return maybeIf(isText); },
                               .decode = decodeText,
                               .encode = encodeAsItIs,
                               .syntax = TextSyntax::Plain,
                               .isText = true};
const ValueDecoder binaryDecoder{"binary", "Binary", [](const QByteArray &, bool) { return surelyIf(true); },
                                 [](Coding &coding) { return Datum::ofBytes(coding.source); }, encodeAsItIs};
const ValueDecoder oidDecoder = scalarDecoder<ScalarType::Oid>("oid", "OID");
const ValueDecoder uuidDecoder = scalarDecoder<ScalarType::Uuid>("uuid", "UUID");
const ValueDecoder timestampDecoder = scalarDecoder<ScalarType::Timestamp>("timestamp", "Timestamp");
const ValueDecoder oidSetDecoder = setDecoder<ScalarType::Oid>("oid-set", "Set of OIDs");
const ValueDecoder uuidSetDecoder = setDecoder<ScalarType::Uuid>("uuid-set", "Set of UUIDs");
const ValueDecoder stringSetDecoder{"string-set", "Set of Strings", nullptr, decodeStringSet,
                                    encodeStringSet};

} // namespace etcdscope
