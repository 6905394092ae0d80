// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/valuepair.h"

#include "core/values/content/compare/merge.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>

namespace etcdscope {

namespace {

using TextPair = std::optional<std::array<ValueText, 2>>;

TextPair textsOfPair(const ValuePair &pair)
{
    const std::array texts{textOfValue(pair.values[0], pair.encodings[0]),
                           textOfValue(pair.values[1], pair.encodings[1])};
    const auto hasText = [](const ValueText &side) {
        return !side.value.error && side.text.size() < longestText && side.value.encoding.format != "binary";
    };
    return std::ranges::all_of(texts, hasText) ? TextPair(texts) : std::nullopt;
}

Difference differenceOfPair(const ValuePair &pair, const TextPair &texts)
{
    const auto lines = [](const ValueText &side) {
        return side.syntax == TextSyntax::Json || side.syntax == TextSyntax::Notation
                   ? QByteArray(side.text + '\n')
                   : side.text;
    };
    return texts ? differenceOf(lines(texts->front()), lines(texts->back()))
                 : differenceOf(pair.values[0], pair.values[1]);
}

} // namespace

Difference ValuePair::difference() const
{
    return differenceOfPair(*this, textsOfPair(*this));
}

std::optional<EncodedValue> ValuePair::copyChangesTo(size_t target, LineRange changes) const
{
    const TextPair texts = textsOfPair(*this);
    const Difference diff = differenceOfPair(*this, texts);
    const bool isWhole = diff.binary || values[target].isEmpty() || values[1 - target].isEmpty();
    if ((isWhole || !texts) &&
        std::ranges::any_of(values, [](const QByteArray &value) { return isEncrypted(value); }))
        return std::nullopt; // never copy ciphertext: it may not decrypt under another key or cluster
    if (isWhole)
        return EncodedValue{values[1 - target],
                            objectDamageOf(values[target], values[1 - target], encodings[target])};
    if (texts && !(*texts)[target].isEditable && !decoderOf((*texts)[target].value.encoding.format).isText)
        return std::nullopt;

    const MergeText left{diff.left, diff.leftLines};
    const MergeText right{diff.right, diff.rightLines};
    QByteArray text;
    qsizetype change = 0;
    for (const DifferenceBlock &block : diff.blocks) {
        const bool isTaken = change >= changes.first && change < changes.end();
        text += isTaken == (target == 1) ? left.range(block.left) : right.range(block.right);
        change += block.equal ? 0 : 1;
    }
    EncodedValue taken = texts ? valueOfText((*texts)[target], text) : EncodedValue{text};
    if (!taken.error)
        taken.error = damageOf(values[target], taken.bytes, encodings[target]);
    return taken;
}

} // namespace etcdscope
