// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/sourcediff.h"

#include "core/text/charset.h"
#include "core/transfer/pairing.h"
#include "core/values/content/compare/otherchanges.h"
#include "core/values/content/secrets/secret.h"

namespace etcdscope {

namespace {

QByteArray unifiedHunks(const Difference &diff, bool isPatch)
{
    const auto range = [](LineRange lines) -> QByteArray {
        return QByteArray::number(lines.first + (lines.count > 0 ? 1 : 0)) + ',' +
               QByteArray::number(lines.count);
    };
    // Print "No newline" only in a patch, or if just one side ends with a line feed. Most values have none.
    const bool marksEnd = isPatch || (!diff.left.isEmpty() && !diff.right.isEmpty() &&
                                      diff.left.endsWith('\n') != diff.right.endsWith('\n'));
    QByteArray text;
    for (const DifferenceHunk &hunk : hunksOf(diff)) {
        text += "@@ -" + range(hunk.left) + " +" + range(hunk.right) + " @@\n";
        for (const DifferenceLine &line : hunk.lines) {
            text.append(line.left < 0 ? '+' : line.right < 0 ? '-' : ' ').append(lineBytes(diff, line));
            if (!text.endsWith('\n'))
                text += marksEnd ? "\n\\ No newline at end of file\n" : "\n";
        }
    }
    return text;
}

QByteArray byteOrderMarkOf(const QByteArray &text)
{
    const std::optional<Charset> charset = markedCharset(text);
    return charset ? charsetName(*charset).toLatin1() : QByteArray("none");
}

/// Records differences in line ends and byte order marks. Decoding drops both from formats such as JSON, so
/// this looks at the stored bytes if they are text.
void addInvisibleChanges(const ValuePair &pair, const Difference &decoded, UnifiedDiff &diff)
{
    const auto &[left, right] = pair.values;
    if (byteOrderMarkOf(left) != byteOrderMarkOf(right) && !decoded.binary)
        diff.byteOrderMarks = {byteOrderMarkOf(left), byteOrderMarkOf(right)};
    const auto eitherHasCr = [](const QByteArray &one, const QByteArray &other) {
        return one.contains('\r') || other.contains('\r');
    };
    if (decoded.binary || (!eitherHasCr(left, right) && !eitherHasCr(decoded.left, decoded.right)))
        return;
    const auto endsOf = [](const QByteArray &stored, const QByteArray &text) {
        return lineEndsOf(stored.isValidUtf8() && !stored.contains('\0') ? stored : text);
    };
    const std::array ends{endsOf(left, decoded.left), endsOf(right, decoded.right)};
    if (ends[0] != ends[1] && !ends[0].isEmpty() && !ends[1].isEmpty())
        diff.lineEnds = ends;
}

/// Clears the format of a side whose value is empty, because decoding an empty value would fail.
ValuePair withoutFormatsOfEmpty(ValuePair pair)
{
    for (size_t side = 0; side < pair.values.size(); ++side) {
        if (pair.values[side].isEmpty())
            pair.encodings[side] = {};
    }
    return pair;
}

UnifiedDiff unifiedDiffOf(const ValuePair &pair, const Difference &plain, bool existsOnBothSides,
                          bool isPatch)
{
    UnifiedDiff diff;
    if (existsOnBothSides)
        addInvisibleChanges(pair, plain, diff);
    if (plain.isEmpty()) {
        diff.isSameText = existsOnBothSides;
        return diff;
    }
    const std::optional<Difference> masked = maskedDifference(plain, pair);
    const Difference &shown = masked ? *masked : plain;
    diff.hunks = unifiedHunks(shown, isPatch);
    diff.isBinary = shown.binary;
    diff.isMasked = masked.has_value();
    return diff;
}

} // namespace

void SourceDiff::Side::moveTo(qsizetype index)
{
    for (next = index; part && next < part->keys.size() && part->keys.at(next).kind != Entry::Kind::Value;)
        ++next;
}

std::optional<size_t> SourceDiff::neededSide() const
{
    for (size_t side = 0; side < m_sides.size(); ++side) {
        if (m_sides[side].part && m_sides[side].next == m_sides[side].part->keys.size())
            return side;
    }
    return std::nullopt;
}

std::vector<UnequalKey> SourceDiff::add(size_t side, SharedPart part)
{
    m_sides[side].part = std::move(part);
    m_sides[side].moveTo(0);
    const auto key = [](const Side &one) { return one.part->keys.key(one.next); };
    const auto value = [](const Side &one) { return one.part->keys.value(one.next); };
    const auto seconds = [](const Side &one) { return one.part->seconds[size_t(one.next)]; };
    const auto isLeased = [](const Side &one) { return one.part->keys.at(one.next).lease != 0; };
    std::vector<UnequalKey> found;
    for (auto &[left, right] = m_sides; (left.part || right.part) && !neededSide();) {
        const int order = !left.part ? 1 : !right.part ? -1 : key(left).compare(key(right));
        const bool hasOtherExpiry =
            order == 0 && (m_comparesExpiry || seconds(left) != 0) &&
            expiriesDiffer(seconds(left), seconds(right), isLeased(left) && isLeased(right));
        if (order != 0 || hasOtherExpiry || value(left) != value(right))
            found.push_back({key(order <= 0 ? left : right).toByteArray(),
                             {order <= 0 ? std::optional(value(left).toByteArray()) : std::nullopt,
                              order >= 0 ? std::optional(value(right).toByteArray()) : std::nullopt}});
        else
            ++m_equalKeys;
        if (hasOtherExpiry)
            found.back().seconds = {seconds(left), seconds(right)};
        left.moveTo(left.next + (order <= 0 ? 1 : 0));
        right.moveTo(right.next + (order >= 0 ? 1 : 0));
    }
    return found;
}

UnifiedDiff UnifiedDiff::of(const UnequalKey &key, const FormatRules &rules)
{
    const Encoding encoding = rules.ruleOf(key.key).encoding;
    const ValuePair pair = withoutFormatsOfEmpty(
        {{key.values[0].value_or(QByteArray()), key.values[1].value_or(QByteArray())}, {encoding, encoding}});
    UnifiedDiff diff = key.values[0] == key.values[1]
                           ? UnifiedDiff()
                           : unifiedDiffOf(pair, pair.difference(), key.values[0] && key.values[1], false);
    const auto ttl = [](qint64 seconds) {
        return seconds == 0  ? QByteArray("none")
               : seconds < 0 ? QByteArray("unknown")
                             : QByteArray::number(seconds);
    };
    if (key.seconds[0] != key.seconds[1])
        diff.ttls = {ttl(key.seconds[0]), ttl(key.seconds[1])};
    return diff;
}

UnifiedDiff UnifiedDiff::patchOf(const ValuePair &pair, bool existsOnBothSides)
{
    const auto &[left, right] = pair.encodings;
    if (left == right && (left.key == right.key || !left.encryptionKeys))
        return unifiedDiffOf(pair, readableDifference(pair.values[0], pair.values[1], left),
                             existsOnBothSides, true);
    const ValuePair decoded = withoutFormatsOfEmpty(pair);
    return unifiedDiffOf(decoded, decoded.difference(), existsOnBothSides, true);
}

} // namespace etcdscope
