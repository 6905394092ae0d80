// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ruledcomparison.h"

#include "core/query/querytree.h"
#include "core/transfer/ignore/ruledvalue.h"
#include "core/values/secret.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

/// Null if that side lacks the key.
const Entry *entryOfSide(const KeyPair &row, size_t side)
{
    return side == size_t(row.isReversed) ? &row.source : row.there ? &*row.there : nullptr;
}

std::array<QByteArray, 2> keysOfSides(const KeyPair &row)
{
    return row.isReversed ? std::array{row.name, row.source.key} : std::array{row.source.key, row.name};
}

/// An ignored field, such as `kind`, may be what tells the masker that another field is a secret.
bool unmasksSecret(const QByteArray &outline, const QByteArray &value, const Encoding &encoding)
{
    const std::optional<ValueText> masked = coveredText(value, encoding);
    const auto shown = masked ? coveredText(outline, Encoding().withKeysOf(encoding)) : std::nullopt;
    return masked && std::ranges::any_of(masked->hidden, [&](const QByteArray &secret) {
               return (shown ? shown->text : outline).count(secret) > masked->text.count(secret) &&
                      !secret.isEmpty();
           });
}

} // namespace

struct RuledComparison::Sides
{
    std::array<Encoding, 2> encodings;
    std::array<RuledValue, 2> values;

    [[nodiscard]] std::array<QByteArray, 2> outlines() const
    {
        return {values[0].outline(values[1]), values[1].outline(values[0])};
    }
    /// Whether a part of this kind has other bytes on the other side, or is missing there.
    [[nodiscard]] bool differIn(bool secrets) const
    {
        std::array<QByteArrayList, 2> bytes;
        for (const size_t side : {0, 1}) {
            for (const RuledValue::Part &part : values[side].parts()) {
                if (part.isSecret == secrets)
                    bytes[side] += values[side].bytesOf(part);
            }
        }
        return bytes[0] != bytes[1];
    }
};

RuledComparison::RuledComparison(Input input, const std::atomic<bool> &isCancelled)
    : m_input(std::move(input))
    , m_unmatchedPatterns(m_input.rules.keys)
    , m_unmatchedFields(m_input.rules.fields)
{
    if (m_input.rules.isEmpty()) {
        m_rows = m_input.rows;
        return;
    }
    WordPairs &words = m_input.rules.words;
    for (const size_t side : {0, 1}) {
        if (!m_input.formats[side].secrets())
            m_input.formats[side].setSecrets(std::make_shared<const SecretRules>());
        words.learn(side, m_input.prefixes[side]);
        for (const SharedPair &row : std::as_const(m_input.rows)) {
            const Entry *const entry = entryOfSide(*row, side);
            if (!entry || words.isEmpty() || isCancelled)
                continue;
            words.learn(side, entry->key);
            words.learn(side,
                        decodeValue(entry->value, encodingOf(side, keysOfSides(*row)), {.needsTree = false})
                            .layers.last());
        }
    }
    QHash<QByteArray, SharedPair> byName;
    for (const SharedPair &row : std::as_const(m_input.rows))
        byName.insert(nameOf(*row), row);
    const auto count = [this](const KeyPair &row, qint64 change) {
        (row.there ? m_counts.different : m_counts.only[row.isReversed]) += change;
    };
    for (const SharedPair &found : std::as_const(m_input.rows)) {
        count(*found, -1);
        const SharedPair row = isCancelled ? nullptr : renamed(found, byName);
        if (row && isIgnored(*row)) {
            ++m_counts.hidden;
            m_uncertainNames.erase(row.get());
        } else if (row) {
            count(*row, 1);
            m_rows += row;
        }
    }
}

/// Without its prefix.
QByteArray RuledComparison::nameOf(const KeyPair &row) const
{
    return row.source.key.sliced(m_input.prefixes[row.isReversed].size());
}

/// A format that was chosen on one side holds for both.
Encoding RuledComparison::encodingOf(size_t side, const std::array<QByteArray, 2> &keys) const
{
    const Encoding own = m_input.formats[side].ruleOf(keys[side]).encoding;
    return own.isAutomatic() ? m_input.formats[1 - side].formatOf(keys[1 - side]).withKeysOf(own) : own;
}

RuledComparison::Sides RuledComparison::sidesOf(const KeyPair &row) const
{
    Sides sides{{encodingOf(0, keysOfSides(row)), encodingOf(1, keysOfSides(row))}, {}};
    for (const size_t side : {0, 1}) {
        if (const Entry *const entry = entryOfSide(row, side))
            sides.values[side] = {entry->value, sides.encodings[side], sides.encodings[1 - side],
                                  m_input.rules};
    }
    return sides;
}

/// Gives a key that only one side has its name in the other side's words, and its counterpart there. Returns
/// null for that counterpart.
SharedPair RuledComparison::renamed(const SharedPair &row, const QHash<QByteArray, SharedPair> &byName)
{
    const WordPairs &words = m_input.rules.words;
    const size_t side = row->isReversed;
    const QByteArray name = nameOf(*row);
    if (row->there || words.neutral(name) == name)
        return row;
    const auto pair = std::make_shared<KeyPair>(*row);
    const QByteArray otherName = words.translated(name, 1 - side);
    pair->name = m_input.prefixes[1 - side] + otherName;
    const SharedPair other = byName.value(otherName);
    const bool isClear = words.hasOnlyOwnWords(side, name);
    if (!isClear || !other || other->there || other->isReversed == row->isReversed) {
        if (!isClear || other || !m_input.hasAllKeys)
            m_uncertainNames.insert(pair.get());
        return pair;
    }
    if (row->isReversed)
        return nullptr;
    pair->there = other->source;
    pair->thereSeconds = other->seconds;
    pair->standing = KeyPair::Standing::Changed;
    pair->hasOtherExpiry = m_input.comparesExpiry && (row->source.lease != 0 && other->source.lease != 0
                                                          ? row->seconds != other->seconds
                                                          : (row->seconds != 0) != (other->seconds != 0));
    return pair;
}

/// Also counts what is ignored in the row, and keeps its outlines.
bool RuledComparison::isIgnored(const KeyPair &row)
{
    const IgnoreRules &rules = m_input.rules;
    const std::array<QByteArray, 2> keys = keysOfSides(row);
    const std::array names{keys[0].sliced(m_input.prefixes[0].size()),
                           keys[1].sliced(m_input.prefixes[1].size())};
    bool matchesPattern = false;
    for (const QByteArray &key : {keys[0], keys[1], names[0], names[1]}) {
        matchesPattern = matchesPattern || !rules.keys.ruleOf(key).pattern.isEmpty();
        for (QString pattern; !(pattern = m_unmatchedPatterns.ruleOf(key).pattern).isEmpty();)
            m_unmatchedPatterns.remove(pattern);
    }
    m_counts.byPattern += matchesPattern;
    const bool comparesValues = !matchesPattern && row.there && rules.concernValues();
    if (!comparesValues && m_unmatchedFields.isEmpty())
        return matchesPattern;
    const Sides sides = sidesOf(row);
    m_unmatchedFields.removeIf([&sides](const FieldPath &path) {
        return sides.values[0].hasField(path) || sides.values[1].hasField(path);
    });
    if (!comparesValues)
        return matchesPattern;
    std::array<QByteArray, 2> texts = sides.outlines();
    const bool areAlike = rules.words.areAlike(texts);
    const bool marksWords =
        rules.words.hasOnlyOwnWords(0, texts[0]) && rules.words.hasOnlyOwnWords(1, texts[1]);
    const bool inFields = sides.differIn(false);
    const bool inSecrets = sides.differIn(true);
    const bool inWords =
        areAlike ? texts[0] != texts[1] : marksWords && rules.words.neutral(texts[0]) != texts[0];
    m_counts.inFields += inFields;
    m_counts.inSecrets += inSecrets;
    m_counts.inWords += inWords || names[0] != names[1];
    if (!inFields && !inSecrets && !inWords)
        return row.source.value == row.there->value && !row.hasOtherExpiry;
    if (areAlike && !row.hasOtherExpiry && sides.values[0].format() == sides.values[1].format())
        return true;
    if (marksWords || areAlike)
        texts = {rules.words.neutral(texts[0]), rules.words.neutral(texts[1])};
    texts = {sides.values[0].laidOut(texts[0]), sides.values[1].laidOut(texts[1])};
    if (!unmasksSecret(texts[0], row.source.value, sides.encodings[0]) &&
        !unmasksSecret(texts[1], row.there->value, sides.encodings[1]))
        m_outlines[&row] = texts;
    return false;
}

QStringList RuledComparison::unmatchedRules() const
{
    QStringList texts;
    for (const FormatRule &rule : m_unmatchedPatterns.all())
        texts += rule.pattern;
    for (const FieldPath &path : m_unmatchedFields)
        texts += QuerySubject{QuerySubject::Kind::Field, path}.text();
    for (const QByteArray &pair : m_input.rules.words.unseenPairs())
        texts += QString::fromUtf8(pair);
    return texts;
}

const std::array<QByteArray, 2> *RuledComparison::outlinesOf(const KeyPair &row) const
{
    const auto found = m_outlines.find(&row);
    return found == m_outlines.end() ? nullptr : &found->second;
}

RuledComparison::Promotion RuledComparison::promote(const QList<SharedPair> &rows, size_t to,
                                                    bool deletes) const
{
    if (!m_input.rules.concernValues())
        return {rows};
    Promotion promotion;
    for (const SharedPair &row : rows) {
        if (!entryOfSide(*row, 1 - to) && !deletes)
            continue;
        KeyPair written = *row;
        const std::optional<PromotionRefusal> refusal =
            m_uncertainNames.contains(row.get()) ? PromotionRefusal{PromotionRefusal::Cause::UnknownName}
                                                 : rewrite(written, to);
        if (refusal)
            promotion.refusals += PromotionRefusal{refusal->cause, refusal->detail, keysOfSides(*row)[to]};
        else
            promotion.rows += std::make_shared<const KeyPair>(std::move(written));
    }
    return promotion;
}

/// Replaces the value that is copied to the side `to` with the one that shall be written there.
std::optional<PromotionRefusal> RuledComparison::rewrite(KeyPair &row, size_t to) const
{
    using enum PromotionRefusal::Cause;
    const size_t from = 1 - to;
    const WordPairs &words = m_input.rules.words;
    Sides sides = sidesOf(row);
    if (!sides.values[0].isUnderstood() || !sides.values[1].isUnderstood())
        return PromotionRefusal{Unreadable};
    for (const RuledValue &value : sides.values) {
        for (const RuledValue::Part &part : value.parts()) {
            if (!sides.values[0].find(part.id) || !sides.values[1].find(part.id))
                return PromotionRefusal{part.isSecret ? UnmatchedSecret : UnmatchedField, part.field};
        }
    }
    if (!entryOfSide(row, from))
        return sides.values[to].fieldValues().isEmpty() ? std::nullopt : std::optional(PromotionRefusal());
    if (const QByteArray word = words.ambiguousWord(sides.outlines(), from); !word.isEmpty())
        return PromotionRefusal{AmbiguousWord, word};
    const std::optional<QByteArray> value = sides.values[from].spliced(sides.values[to], words, to);
    if (!value)
        return PromotionRefusal{Unverified};

    const RuledValue target =
        std::exchange(sides.values[to], {*value, sides.encodings[to], sides.encodings[from], m_input.rules});
    const RuledValue &result = sides.values[to];
    const auto isKept = [&](const RuledValue::Part &part) {
        const RuledValue::Part *const kept = result.find(part.id);
        return kept && kept->datum == part.datum && result.bytesOf(*kept) == target.bytesOf(part);
    };
    const bool keepsFormat = result.format() == sides.values[from].format() &&
                             (target.parts().empty() || result.format() == target.format());
    if (!result.isUnderstood() || !keepsFormat || result.fieldValues() != target.fieldValues() ||
        !std::ranges::all_of(target.parts(), isKept) || !words.areAlike(sides.outlines()))
        return PromotionRefusal{Unverified};
    (from == size_t(row.isReversed) ? row.source : *row.there).value = *value;
    return std::nullopt;
}

} // namespace etcdscope
