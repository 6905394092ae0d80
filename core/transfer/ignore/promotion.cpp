// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/promotion.h"

#include "core/transfer/ignore/memberinsertion.h"

#include <QMap>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace etcdscope {

namespace {

/// Whether `extended` has exactly the members of `source`, plus the member `id` and its children.
bool addsOnlyMember(const RuledValue &source, const RuledValue &extended, const QByteArray &id,
                    const WordPairs &words)
{
    const QByteArray below = id + '\n';
    std::vector<RuledValue::Member> others = extended.members();
    std::erase_if(others, [&](const RuledValue::Member &member) {
        return words.withNeutralWords(member.id + '\n').startsWith(below);
    });
    const auto areEqual = [](const RuledValue::Member &one, const RuledValue::Member &other) {
        return one.id == other.id && one.scalar == other.scalar;
    };
    return extended.areAllIgnoredPartsLocated() && extended.find(id) &&
           std::ranges::equal(others, source.members(), areEqual);
}

/// Copies the ignored field `id`, which only the target has, into the source's value. False if that fails.
bool insertTargetPart(RuledSides &sides, size_t to, const QByteArray &id)
{
    RuledValue &source = sides.values[1 - to];
    for (const QByteArray &text : textsWithMember(source, sides.values[to], id, sides.rules.words)) {
        const std::optional<QByteArray> value = source.encoded(text);
        RuledValue extended = value ? sides.parseValueOfSide(1 - to, *value) : RuledValue();
        if (addsOnlyMember(source, extended, id, sides.rules.words)) {
            source = std::move(extended);
            return true;
        }
    }
    return false;
}

/// Returns a NeedsValue refusal if the source has ignored fields or secrets that the target lacks.
std::optional<PromotionRefusal> missingValues(const RuledValue &source, const RuledValue &target)
{
    QByteArrayList fields;
    for (const RuledValue::Part &part : source.ignoredParts()) {
        if (!source.find(part.id) || !target.find(part.id))
            fields += part.field;
    }
    if (fields.isEmpty())
        return std::nullopt;
    fields.removeAll(QByteArray());
    fields.erase(std::unique(fields.begin(), fields.end()), fields.end());
    return PromotionRefusal{PromotionRefusal::Cause::NeedsValue, fields.join(", ")};
}

bool isPartFilled(const RuledValue &value, const RuledValue::Part &part)
{
    const QByteArray bytes = value.bytesOf(part);
    return !bytes.isEmpty() && bytes != "\"\"" && bytes != "''";
}

/// Verifies `result`, the new value for the side `to`. It must equal the source's value, except that it keeps
/// the target's ignored fields and secrets, and that WordPairs are translated (`stg` to `prod`).
bool isFaithful(RuledSides sides, size_t to, const RuledValue &result)
{
    const RuledValue target = std::exchange(sides.values[to], result);
    const auto isKept = [&](const RuledValue::Part &part) {
        const RuledValue::Part *const kept = result.find(part.id);
        return kept && kept->datum == part.datum && result.bytesOf(*kept) == target.bytesOf(part);
    };
    const bool keepsFormat = result.format() == sides.values[1 - to].format() &&
                             (target.ignoredParts().empty() || result.format() == target.format());
    const bool keepsParts = result.ignoredFieldValues() == target.ignoredFieldValues() &&
                            std::ranges::all_of(target.ignoredParts(), isKept);
    return result.areAllIgnoredPartsLocated() && keepsFormat && keepsParts &&
           sides.rules.words.areEqualExceptForPairedWords(sides.textsWithoutIgnoredParts());
}

std::vector<PromotionNote> notesOfPromotion(const RuledSides &sides, size_t to, const RuledValue &result)
{
    // Notes refer to line numbers, and those of a binary value differ from the lines on screen.
    if (!result.isText())
        return {};
    const RuledValue &source = sides.values[1 - to];
    std::map<qsizetype, PromotionNote> byPlace;
    std::set<const WordPairs::Pair *> replaced;
    for (const WordPairs::Match &match : sides.rules.words.find(source.text())) {
        if (match.side != to)
            replaced.insert(match.pair);
    }
    for (const WordPairs::Match &match : sides.rules.words.find(result.text())) {
        if (replaced.contains(match.pair))
            byPlace[match.at] = {.inSource = (*match.pair)[1 - to], .targetWord = match.text()};
    }
    for (const RuledValue::Part &part : result.ignoredParts()) {
        byPlace.erase(byPlace.lower_bound(part.span.begin), byPlace.lower_bound(part.span.end));
        const RuledValue::Part *const own = source.find(part.id);
        if (sides.values[to].find(part.id) && (!own || source.bytesOf(*own) != result.bytesOf(part)))
            byPlace[part.span.begin] = {.inSource =
                                            own && own->canBeNamed ? source.bytesOf(*own) : QByteArray()};
    }
    std::vector<PromotionNote> notes;
    qsizetype line = 0;
    qsizetype counted = 0;
    for (auto &[place, note] : byPlace) {
        line += std::count(result.text().cbegin() + counted, result.text().cbegin() + place, '\n');
        counted = place;
        note.line = line;
        notes.push_back(note);
    }
    return notes;
}

} // namespace

RuledValue RuledSides::parseValueOfSide(size_t side, const QByteArray &value) const
{
    return {value, encodings[side], encodings[1 - side], rules};
}

std::array<QByteArray, 2> RuledSides::textsWithoutIgnoredParts() const
{
    return {values[0].textWithoutIgnoredParts(values[1]), values[1].textWithoutIgnoredParts(values[0])};
}

bool RuledSides::differInSecretsOrIgnoredFields(bool secrets) const
{
    std::array<QByteArrayList, 2> bytes;
    for (const size_t side : {0, 1}) {
        for (const RuledValue::Part &part : values[side].ignoredParts()) {
            if (part.isSecret == secrets)
                bytes[side] += values[side].bytesOf(part);
        }
    }
    return bytes[0] != bytes[1];
}

PromotedValue RuledSides::valueToCopyToSide(size_t to) const
{
    using enum PromotionRefusal::Cause;
    const size_t from = 1 - to;
    if (!values[0].areAllIgnoredPartsLocated() || !values[1].areAllIgnoredPartsLocated())
        return {.refusal = PromotionRefusal{Unreadable}};
    PromotedValue promoted{.refusal = missingValues(values[from], values[to])};
    const auto refuse = [&promoted](const PromotionRefusal &refusal) {
        promoted.refusal = promoted.refusal.value_or(refusal);
    };
    RuledSides extended = *this;
    for (const RuledValue::Part &part : values[to].ignoredParts()) {
        if (!extended.values[from].find(part.id) && !insertTargetPart(extended, to, part.id))
            refuse({CannotKeep, part.field});
    }
    if (const QByteArray word = rules.words.ambiguousWord(textsWithoutIgnoredParts(), from); !word.isEmpty())
        refuse({AmbiguousWord, word});
    promoted.value =
        extended.values[from].withIgnoredPartsFrom(values[to], rules.words, to, &promoted.beforeGap);
    if (!promoted.value)
        return {.refusal = PromotionRefusal{Unverified}};
    const RuledValue result = parseValueOfSide(to, *promoted.value);
    // A result that fails this check may still contain a secret or an ignored field of the source. So return
    // the refusal without the value, which the user could otherwise edit and stage.
    if (!promoted.refusal && !isFaithful(extended, to, result))
        return {.refusal = PromotionRefusal{Unverified}};
    promoted.notes = notesOfPromotion(*this, to, result);
    return promoted;
}

/// Ignored fields and secrets are counted by field path and not by id, because an edit can change an id. For
/// example, the id of a password in a URL contains the user name before it.
std::optional<PromotionRefusal> RuledSides::refusalForUnfilledParts(size_t to, const QByteArray &edit) const
{
    const RuledValue edited = parseValueOfSide(to, edit);
    QMap<QByteArray, int> missing;
    for (const RuledValue::Part &part : values[1 - to].ignoredParts()) {
        const RuledValue::Part *const kept = values[to].find(part.id);
        missing[rules.words.translated(part.field, to)] +=
            kept ? isPartFilled(values[to], *kept) : isPartFilled(values[1 - to], part);
    }
    for (const RuledValue::Part &part : edited.ignoredParts())
        missing[part.field] -= isPartFilled(edited, part);
    missing.removeIf([](QMap<QByteArray, int>::iterator field) { return field.value() <= 0; });
    if (missing.isEmpty() || !edited.areAllIgnoredPartsLocated())
        return std::nullopt;
    missing.remove(QByteArray());
    return PromotionRefusal{PromotionRefusal::Cause::NeedsValue, missing.keys().join(", ")};
}

} // namespace etcdscope
