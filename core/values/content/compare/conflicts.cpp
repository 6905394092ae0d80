// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/conflicts.h"

#include "core/values/content/compare/datummerge.h"
#include "core/values/content/compare/textmerge.h"
#include "core/values/content/compare/valuemerge.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/textconversion.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QSet>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

using ThreeVersions = std::array<QByteArray, 3>; // base, mine, theirs

std::optional<QByteArray> resolvableText(const QByteArray &value, const Encoding &encoding, bool isFormatted)
{
    // The merge result has parts of all three versions, and must still fit into an editor.
    constexpr qsizetype maxBytes = 5 * 1024 * 1024;
    constexpr qsizetype maxLines = 160'000;
    if (value.isEmpty())
        return value;
    const ValueText decoded = textOfValue(value, encoding);
    const bool isText = decoderOf(encoding.format).isText;
    if (decoded.value.decryptionProblem || !(isText ? decoded.value.isUnwrapped() : decoded.isEditable))
        return std::nullopt;
    const QByteArray &text = isFormatted && !decoded.value.error ? decoded.text : decoded.value.layers.last();
    if (text.size() > maxBytes || text.count('\n') > maxLines || text.contains('\0') ||
        !toTextForm(text).exact)
        return std::nullopt;
    return text;
}

/// Merges the fields that do not conflict into base, mine and theirs, which then differ only in conflicts.
std::optional<ThreeVersions> withMembersMerged(const ThreeVersions &values, const Encoding &encoding)
{
    const std::array sides{decodeValue(values[0], encoding), decodeValue(values[1], encoding),
                           decodeValue(values[2], encoding)};
    if (sides[0].error || sides[1].error || sides[2].error)
        return std::nullopt;
    ThreeVersions merged;
    for (const MergeSide side : {MergeSide::Base, MergeSide::Mine, MergeSide::Theirs}) {
        const EncodedValue encoded =
            encodeValue(sides[2], mergeDatum(sides[0].datum, sides[1].datum, sides[2].datum, side).datum);
        if (encoded.error)
            return std::nullopt;
        merged[size_t(side)] = encoded.bytes;
    }
    return merged;
}

/// The starts of the lines that name a member, with their indentation: those that only mine has in this
/// chunk, and those that only theirs has.
std::array<QSet<QByteArrayView>, 2> membersOfOneSide(const Merge &merge, const MergeChunk &chunk)
{
    const auto membersIn = [](const MergeText &text, LineRange range) {
        QSet<QByteArrayView> members;
        for (qsizetype i = range.first; i < range.end(); ++i) {
            if (const qsizetype end = text.line(i).indexOf("\":"); end >= 0)
                members += text.line(i).first(end);
        }
        return members;
    };
    const QSet<QByteArrayView> mine = membersIn(merge.mine, chunk.mine);
    const QSet<QByteArrayView> theirs = membersIn(merge.theirs, chunk.theirs);
    return {mine - theirs, theirs - mine};
}

/// Lines such as "]," look alike, so a diff can put my version of a member into one conflict and theirs into
/// the next. The user could then accept both, or neither. This joins such conflicts.
Merge withOneConflictPerMember(Merge merge)
{
    QList<MergeChunk> chunks;
    qsizetype previous = -1; // the last conflict in `chunks`
    std::array<QSet<QByteArrayView>, 2> before;
    for (MergeChunk chunk : std::as_const(merge.chunks)) {
        if (chunk.kind == MergeKind::Conflict) {
            auto members = membersOfOneSide(merge, chunk);
            if (before[0].intersects(members[1]) || before[1].intersects(members[0])) {
                for (const auto side : {&MergeChunk::base, &MergeChunk::mine, &MergeChunk::theirs}) {
                    const qsizetype first = (chunks[previous].*side).first;
                    chunk.*side = {first, (chunk.*side).end() - first};
                }
                chunks.resize(previous);
                --merge.conflicts;
            }
            before = std::move(members);
            previous = chunks.size();
        }
        chunks += chunk;
    }
    merge.chunks = std::move(chunks);
    return merge;
}

Conflicts opaqueConflicts(const ThreeVersions &values)
{
    const auto whole = [](const QByteArray &bytes) { return MergeText{bytes, {{0, bytes.size()}}}; };
    const bool isConflict = values[1] != values[2];
    const MergeChunk chunk{isConflict ? MergeKind::Conflict : MergeKind::Both, {0, 1}, {0, 1}, {0, 1}};
    return {.merge = {.base = whole(values[0]),
                      .mine = whole(values[1]),
                      .theirs = whole(values[2]),
                      .chunks = {chunk},
                      .binary = true,
                      .conflicts = isConflict ? 1 : 0},
            .isOpaque = true};
}

} // namespace

EncodedValue Conflicts::encodeResolvedText(const QByteArray &text) const
{
    if (isOpaque)
        return {text};
    return isFormatted ? valueOfText(model, text) : valueOfContent(model.value, text);
}

Conflicts findConflicts(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs,
                        const Encoding &encoding)
{
    const ValueMerge automatic = mergeValues(base, mine, theirs, encoding);
    ThreeVersions values{base, mine, theirs};
    if (automatic.isWhole)
        values.fill(automatic.bytes);
    const Encoding used =
        decodeValue(values[values[0].isEmpty() ? 1 : 0], encoding, {.needsTree = false}).encoding;
    if (used.format == "binary")
        return opaqueConflicts(values);

    const bool isLikeMine = theirs.isEmpty() || (isEncrypted(mine) && !isEncrypted(theirs));
    Conflicts found{.model = textOfValue(values[isLikeMine ? 1 : 2], used)};
    const bool isText = decoderOf(used.format).isText;
    const bool isJson = used.format == "json";
    const auto members =
        !automatic.isWhole && (isJson || !isText) ? withMembersMerged(values, used) : std::nullopt;
    found.isFormatted = !isText || (members && !found.model.value.layers.last().trimmed().contains('\n'));
    ThreeVersions texts = members.value_or(values);
    for (QByteArray &side : texts) {
        const std::optional<QByteArray> text = resolvableText(side, used, found.isFormatted);
        if (!text)
            return opaqueConflicts(values);
        side = *text;
    }
    found.merge = members || !isText ? mergeOf(texts[0], texts[1], texts[2])
                                     : mergeTexts(texts[0], texts[1], texts[2], used);
    if (members)
        found.merge = withOneConflictPerMember(withChangesAsConflicts(std::move(found.merge)));
    if (!automatic.isWhole && found.merge.conflicts == 0) // the text shows no conflict: choose a whole side
        return opaqueConflicts(values);
    found.mergedChanges = int(std::ranges::count_if(automatic.shown.chunks, [](const MergeChunk &chunk) {
        return chunk.kind != MergeKind::Unchanged && chunk.kind != MergeKind::Conflict;
    }));
    return found;
}

} // namespace etcdscope
