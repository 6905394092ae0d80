// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/valuemerge.h"

#include "core/values/content/compare/datummerge.h"
#include "core/values/content/compare/textmerge.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/valuetext.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

/// Changes of neighbouring lines are one conflict in a text, but not in a value with one member a line.
QList<MergeChunk> splitByLine(const Merge &merge, const MergeChunk &chunk)
{
    if (chunk.kind != MergeKind::Conflict || chunk.base.count != chunk.mine.count ||
        chunk.base.count != chunk.theirs.count)
        return {chunk};
    QList<MergeChunk> lines;
    for (qsizetype i = 0; i < chunk.base.count; ++i) {
        MergeChunk line{MergeKind::Unchanged,
                        {chunk.base.first + i, 1},
                        {chunk.mine.first + i, 1},
                        {chunk.theirs.first + i, 1}};
        line.kind = kindOf(merge, line);
        lines += line;
    }
    return lines;
}

/// Makes the lines say what the merge of the members has found.
void agreeWithMembers(Merge &merge, bool isWhole)
{
    QList<MergeChunk> chunks;
    for (const MergeChunk &chunk : std::as_const(merge.chunks)) {
        for (const MergeChunk &part : splitByLine(merge, chunk)) {
            if (isWhole && part.kind == MergeKind::Conflict) { // both have added a member here, for example
                chunks += {MergeKind::Mine, part.base, part.mine, {part.theirs.first, 0}};
                chunks += {MergeKind::Theirs, {part.base.end(), 0}, {part.mine.end(), 0}, part.theirs};
            } else {
                chunks += part;
            }
        }
    }
    merge.conflicts = int(std::ranges::count(chunks, MergeKind::Conflict, &MergeChunk::kind));
    merge.chunks = std::move(chunks);
    if (!isWhole && merge.conflicts == 0)
        merge = withChangesAsConflicts(std::move(merge));
}

/// Sets `bytes` and `isWhole`, unless a side is invalid or the format cannot store the result.
void mergeMembers(ValueMerge &merge, const DecodedValue &base, const DecodedValue &mine,
                  const DecodedValue &theirs)
{

    if (base.error || mine.error || theirs.error)
        return;
    const MergedDatum merged = mergeDatum(base.datum, mine.datum, theirs.datum);
    if (const EncodedValue encoded = encodeValue(theirs, merged.datum); !encoded.error) {
        merge.bytes = encoded.bytes;
        merge.isWhole = merged.isWhole;
    }
}

ValueMerge mergeAsStored(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                         const Encoding &encoding)
{
    const Encoding used =
        encoding.format.isEmpty()
            ? decodeValue(base.isEmpty() ? mine : base, encoding, {.needsTree = false}).encoding
            : encoding;
    const bool isPlainText = used.wrappers.isEmpty() && decoderOf(used.format).isText;
    const Merge lines = isPlainText ? mergeTexts(base, mine, theirs, used) : mergeOf(base, mine, theirs);
    ValueMerge merge{lines, mergedOverTheirs(lines), lines.conflicts == 0};
    const bool hasMembers = used.format == "json" || !decoderOf(used.format).isText;
    if (isPlainText && !hasMembers)
        return merge;

    const bool isOneChange = mine == base || theirs == base || mine == theirs;
    if (!isPlainText) { // lines of Base64 or of a pickle do not merge
        merge.isWhole = isOneChange;
        merge.bytes = mine == base ? theirs : mine;
    }
    const auto baseText = comparedText(base, used);
    const auto myText = comparedText(mine, used);
    const auto theirText = comparedText(theirs, used);
    if (used.format == "binary" || !baseText || !myText || !theirText || (myText == baseText && mine != base))
        return merge;

    merge.shown = hasMembers ? mergeOf(*baseText, *myText, *theirText)
                             : mergeTexts(*baseText, *myText, *theirText, used);
    if (!hasMembers) { // a text in a wrapper
        if (!merge.isWhole && !merge.shown.binary && !theirs.isEmpty() && !mine.isEmpty()) {
            const EncodedValue both =
                valueOfContent(decodeValue(theirs, used), mergedOverTheirs(merge.shown));
            merge.bytes = both.error ? mine : both.bytes;
            merge.isWhole = !both.error && merge.shown.conflicts == 0;
        }
        return merge;
    }
    if (!merge.isWhole)
        mergeMembers(merge, decodeValue(base, used), decodeValue(mine, used), decodeValue(theirs, used));
    agreeWithMembers(merge.shown, merge.isWhole);
    return merge;
}

/// Merges the clear texts: cipher text differs throughout, even if the object was only encrypted anew.
ValueMerge mergeEncrypted(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                          const Encoding &encoding)
{
    const EncryptionKeys *const keys = encoding.encryptionKeys.get();
    const std::array sides{clearValue(base, encoding.key, keys), clearValue(mine, encoding.key, keys),
                           clearValue(theirs, encoding.key, keys)};
    if (std::ranges::any_of(sides, [](const Decrypted &side) { return side.problem.has_value(); }))
        return {mergeOf(base, mine, theirs), mine == base ? theirs : mine,
                mine == base || theirs == base || mine == theirs};
    ValueMerge merge = mergeAsStored(sides[0].bytes, sides[1].bytes, sides[2].bytes, encoding);
    // Their key is the one that the API server has used last.
    const QByteArray &model = isEncrypted(theirs) ? theirs : mine;
    if (merge.bytes == sides[2].bytes) {
        merge.bytes = theirs;
    } else if (merge.bytes == sides[1].bytes && (encryptedBy(mine) == encryptedBy(model) || mine.isEmpty())) {
        merge.bytes = mine;
    } else if (isEncrypted(model)) {
        const std::optional<QByteArray> both = keys->encryptLike(model, merge.bytes, encoding.key);
        merge.bytes = both.value_or(mine);
        merge.isWhole = merge.isWhole && both;
    }
    return merge;
}

} // namespace

ValueMerge mergeValues(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                       const Encoding &encoding)
{
    return isEncrypted(base) || isEncrypted(mine) || isEncrypted(theirs)
               ? mergeEncrypted(base, mine, theirs, encoding)
               : mergeAsStored(base, mine, theirs, encoding);
}

} // namespace etcdscope
