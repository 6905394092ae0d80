// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/formats/protobufdefaults.h"

#include "core/values/content/formats/protobuf.h"

#include <algorithm>

namespace etcdscope {

namespace {

Datum defaultOf(const MessageField &field)
{
    if (field.isRepeated)
        return {field.isMap ? Datum::Kind::Map : Datum::Kind::List};
    if (field.message)
        return {Datum::Kind::Map};
    if (wireTypeOf(field.type) == wire::Type::Length)
        return {field.type == MessageField::Type::String ? Datum::Kind::Text : Datum::Kind::Bytes};
    return wireNumber(field, 0);
}

void addEnumAliases(Datum &value, const MessageField &field)
{
    const auto shown = std::ranges::find(field.enumerators, value.text, &Enumerator::name);
    for (auto other = shown; other != field.enumerators.end(); ++other) {
        if (other != shown && other->number == shown->number)
            value.items.push_back(Datum::ofText(other->name));
    }
}

void addDefaults(Datum &message, const MessageType &type, qsizetype &room);

void completeField(Datum &value, const MessageField &field, qsizetype &room)
{
    if (value.kind == Datum::Kind::Null) // a map entry has omitted its key or its value
        value = defaultOf(field);
    if (value.isScalar()) {
        addEnumAliases(value, field);
    } else if (value.kind == Datum::Kind::List || field.isMap) {
        for (size_t i = 0; i < value.items.size(); ++i)
            completeField(value.items[i], field.isMap ? fieldOf(field.message, 1 + i % 2) : field, room);
    } else if (field.message) {
        addDefaults(value, *field.message, room);
    }
}

/// Adds the missing fields to `message`, which is sorted by field number. `room` limits the added items.
void addDefaults(Datum &message, const MessageType &type, qsizetype &room)
{
    std::vector<Datum> &items = message.items;
    size_t at = 0;
    for (auto next = type.fields.begin(); next != type.fields.end() && room >= 0; ++next) {
        const MessageField &field = next->second;
        while (at < items.size() && items[at].kind != Datum::Kind::Text) // skip fields the schema lacks
            at += 2;
        if (at == items.size() || items[at].text != field.name) {
            if (field.hasPresence)
                continue;
            items.insert(items.begin() + qsizetype(at), {Datum::ofText(field.name), defaultOf(field)});
            room -= 2;
        }
        completeField(items[at + 1], field, room);
        at += 2;
    }
}

} // namespace

std::optional<Datum> readWithProtobufDefaults(const QByteArray &bytes, const Encoding &encoding,
                                              const DecodingLimits &limits)
{
    const std::shared_ptr<const Schema> schema = schemaOf(encoding);
    const auto type = schema->messages.find(encoding.message.toStdString());
    if (type == schema->messages.end())
        return std::nullopt;
    Coding coding(bytes, encoding, limits);
    Datum complete = decodeMergedMessage(coding, type->second);
    if (!coding.ok())
        return std::nullopt;
    qsizetype maxItems = limits.items;
    addDefaults(complete, type->second, maxItems);
    return maxItems >= 0 ? std::optional(std::move(complete)) : std::nullopt;
}

} // namespace etcdscope
