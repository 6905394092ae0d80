// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/ruledcomparison.h"

#include "core/keys/query/language/querytree.h"
#include "core/text/naturalorder.h"

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

const Entry *entryOfSide(const KeyPair &row, size_t side)
{
    return side == size_t(row.isReversed) ? &row.source : row.there ? &*row.there : nullptr;
}

std::array<QByteArray, 2> keysOfSides(const KeyPair &row)
{
    return row.isReversed ? std::array{row.name, row.source.key} : std::array{row.source.key, row.name};
}

} // namespace

RuledComparison::RuledComparison(Input input, const StopToken &stop)
    : m_input(std::move(input))
    , m_unmatchedPatterns(m_input.rules.keys)
    , m_unmatchedFields(m_input.rules.fields)
    , m_unmatchedWords(m_input.rules.words.all())
{
    if (m_input.target == 0)
        m_input.rules.words.swapSides();
    for (FormatRules &formats : m_input.formats) {
        if (!formats.secrets())
            formats.setSecrets(std::make_shared<const SecretRules>());
    }
    QHash<QByteArray, SharedPair> byName;
    for (const SharedPair &row : std::as_const(m_input.rows))
        byName.insert(nameOf(*row), row);
    for (const SharedPair &found : std::as_const(m_input.rows)) {
        if (stop.isStopped())
            return;
        --m_counts.corrections[size_t(kindOf(*found))];
        if (const SharedPair row = matchByPairedName(found, byName)) {
            m_keys.push_back(applyRules(row));
            ++m_counts.corrections[size_t(m_keys.back().kind)];
        }
    }
    for (const QByteArray &name : std::as_const(m_input.sameNames))
        m_keys.push_back({.name = name});
    std::ranges::stable_sort(m_keys, [](const ComparedKey &one, const ComparedKey &other) {
        return compareNaturally(one.name, other.name) < 0;
    });
}

QByteArray RuledComparison::targetKey(const ComparedKey &key) const
{
    return m_input.prefixes[m_input.target] + key.name;
}

PromotedValue RuledComparison::checkEdit(const ComparedKey &key, const QByteArray &value) const
{
    if (key.promoted.refusal->cause == PromotionRefusal::Cause::NeedsValue && value == key.promoted.value)
        return key.promoted;
    return {.value = value, .refusal = sidesOf(*key.pair).refusalForUnfilledParts(m_input.target, value)};
}

QByteArray RuledComparison::nameOf(const KeyPair &row) const
{
    return row.source.key.sliced(m_input.prefixes[row.isReversed].size());
}

ComparedKey::Kind RuledComparison::kindOf(const KeyPair &row) const
{
    using enum ComparedKey::Kind;
    return row.there ? Different : entryOfSide(row, m_input.target) ? OnlyInTarget : OnlyInSource;
}

/// If `side` has no format rule for the key, the format that was chosen on the other side applies.
Encoding RuledComparison::encodingOf(size_t side, const std::array<QByteArray, 2> &keys) const
{
    const Encoding own = m_input.formats[side].ruleOf(keys[side]).encoding;
    return own.isAutomatic() ? m_input.formats[1 - side].formatOf(keys[1 - side]).withKeysOf(own) : own;
}

RuledSides RuledComparison::sidesOf(const KeyPair &row) const
{
    RuledSides sides{m_input.rules, {encodingOf(0, keysOfSides(row)), encodingOf(1, keysOfSides(row))}};
    for (const size_t side : {0, 1}) {
        if (const Entry *const entry = entryOfSide(row, side))
            sides.values[side] = sides.parseValueOfSide(side, entry->value);
    }
    return sides;
}

/// Matches keys whose names differ only by WordPairs, such as `stg/db` and `prod/db`. For a key that only one
/// side has, this returns a copy of the row with the translated name, merged with the row of that name if it
/// exists. It returns null for the second row of such a merged pair.
SharedPair RuledComparison::matchByPairedName(const SharedPair &row,
                                              const QHash<QByteArray, SharedPair> &byName)
{
    const WordPairs &words = m_input.rules.words;
    const size_t side = row->isReversed;
    const QByteArray name = nameOf(*row);
    if (row->there || words.withNeutralWords(name) == name)
        return row;
    const auto pair = std::make_shared<KeyPair>(*row);
    const QByteArray otherName = words.translated(name, 1 - side);
    pair->name = m_input.prefixes[1 - side] + otherName;
    const SharedPair other = byName.value(otherName);
    const bool isClear = words.hasOnlyOwnWords(side, name);
    if (!isClear || !other || other->there || other->isReversed == row->isReversed) {
        if (!isClear || other || !m_input.hasAllKeys)
            m_uncertainNames.insert(pair);
        return pair;
    }
    if (row->isReversed)
        return nullptr;
    pair->there = other->source;
    pair->thereSeconds = other->seconds;
    pair->standing = KeyPair::Standing::Changed;
    const bool areBothLeased = row->source.lease != 0 && other->source.lease != 0;
    pair->hasOtherExpiry =
        m_input.comparesExpiry && expiriesDiffer(row->seconds, other->seconds, areBothLeased);
    return pair;
}

ComparedKey RuledComparison::applyRules(const SharedPair &row)
{
    const size_t to = m_input.target;
    ComparedKey key{.name = keysOfSides(*row)[to].sliced(m_input.prefixes[to].size()),
                    .pair = row,
                    .source = entryOfSide(*row, 1 - to),
                    .target = entryOfSide(*row, to)};
    const bool isIgnored = matchesPattern(*row);
    const bool hasUnmatchedRules = !m_unmatchedFields.isEmpty() || !m_unmatchedWords.empty();
    if (m_input.rules.concernValues() && (!isIgnored || hasUnmatchedRules)) {
        const RuledSides sides = sidesOf(*row);
        markMatchedRules(*row, sides);
        if (isIgnored || (row->there && differsOnlyInIgnoredParts(*row, sides)))
            return key;
        key.promoted = valueToCopyToTarget(key, sides);
        const bool keepsValue =
            row->there && !key.promoted.refusal && key.promoted.value == key.target->value;
        if (keepsValue && !row->hasOtherExpiry)
            return key;
    }
    if (!isIgnored) {
        key.kind = kindOf(*row);
        prepareChange(key);
    }
    return key;
}

/// Whether a key pattern ignores this row. Also counts the row, and marks the patterns as matched.
bool RuledComparison::matchesPattern(const KeyPair &row)
{
    if (m_input.rules.keys.all().isEmpty())
        return false;
    const std::array<QByteArray, 2> keys = keysOfSides(row);
    bool matches = false;
    for (const size_t side : {0, 1}) {
        for (const QByteArray &key : {keys[side], keys[side].sliced(m_input.prefixes[side].size())}) {
            matches = matches || !m_input.rules.keys.ruleOf(key).pattern.isEmpty();
            for (QString pattern; !(pattern = m_unmatchedPatterns.ruleOf(key).pattern).isEmpty();)
                m_unmatchedPatterns.remove(pattern);
        }
    }
    m_counts.byPattern += matches;
    return matches;
}

void RuledComparison::markMatchedRules(const KeyPair &row, const RuledSides &sides)
{
    m_unmatchedFields.removeIf([&sides](const FieldPath &path) {
        return sides.values[0].hasField(path) || sides.values[1].hasField(path);
    });
    if (m_unmatchedWords.empty())
        return;
    for (const QByteArray &text :
         {row.source.key, row.name, sides.values[0].text(), sides.values[1].text()}) {
        for (const WordPairs::Match &match : m_input.rules.words.find(text)) {
            std::erase_if(m_unmatchedWords, [&match](const WordPairs::Pair &pair) {
                return pair[0] == match.text() || pair[1] == match.text();
            });
        }
    }
}

/// The key must exist on both sides. As a side effect, this counts its ignored differences in m_counts.
bool RuledComparison::differsOnlyInIgnoredParts(const KeyPair &row, const RuledSides &sides)
{
    const WordPairs &words = m_input.rules.words;
    const std::array<QByteArray, 2> texts = sides.textsWithoutIgnoredParts();
    const bool areAlike = words.areEqualExceptForPairedWords(texts);
    const bool hasOwnWords = words.hasOnlyOwnWords(0, texts[0]) && words.hasOnlyOwnWords(1, texts[1]);
    const bool inFields = sides.differInSecretsOrIgnoredFields(false);
    const bool inSecrets = sides.differInSecretsOrIgnoredFields(true);
    const bool inWords =
        areAlike ? texts[0] != texts[1] : hasOwnWords && words.withNeutralWords(texts[0]) != texts[0];
    m_counts.inFields += inFields;
    m_counts.inSecrets += inSecrets;
    m_counts.inWords += inWords || nameOf(row) != row.name.sliced(m_input.prefixes[1].size());
    if (row.hasOtherExpiry)
        return false;
    if (!inFields && !inSecrets && !inWords)
        return row.source.value == row.there->value;
    return areAlike && sides.values[0].format() == sides.values[1].format();
}

PromotedValue RuledComparison::valueToCopyToTarget(const ComparedKey &key, const RuledSides &sides) const
{
    using enum PromotionRefusal::Cause;
    if (m_uncertainNames.contains(key.pair))
        return {.refusal = PromotionRefusal{UnknownName}};
    if (key.source)
        return sides.valueToCopyToSide(m_input.target);
    const RuledValue &deleted = sides.values[m_input.target];
    if (!deleted.areAllIgnoredPartsLocated())
        return {.refusal = PromotionRefusal{Unreadable}};
    if (!deleted.ignoredParts().empty() || !deleted.ignoredFieldValues().isEmpty())
        return {.refusal = PromotionRefusal{HasIgnoredParts}};
    return {};
}

void RuledComparison::prepareChange(ComparedKey &key) const
{
    using enum PromotionRefusal::Cause;
    if (!key.source && m_input.mayLackKeys)
        key.promoted.refusal = PromotionRefusal{MayBeLost};
    if (key.promoted.refusal)
        return;
    KeyPair written = *key.pair;
    if (key.promoted.value)
        (key.source == &key.pair->source ? written.source : *written.there).value = *key.promoted.value;
    key.change = changeOfComparison(written, m_input.target == 0, m_input.origin);
    if (!key.change)
        key.promoted = {
            .refusal = PromotionRefusal{written.standing == KeyPair::Standing::Unfit ? Unfit : LeaseEnded}};
}

QStringList RuledComparison::unmatchedRules() const
{
    QStringList texts;
    for (const FormatRule &rule : m_unmatchedPatterns.all())
        texts += rule.pattern;
    for (const FieldPath &path : m_unmatchedFields)
        texts += QuerySubject{QuerySubject::Kind::Field, path}.text();
    for (const WordPairs::Pair &pair : m_unmatchedWords)
        texts += QString::fromUtf8(pair[0]) + u'=' + QString::fromUtf8(pair[1]);
    return texts;
}

} // namespace etcdscope
