// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/maskedlines.h"

#include "core/values/content/fieldvalues.h"
#include "core/values/content/secrets/secret.h"

#include <QSet>

#include <algorithm>
#include <span>
#include <string_view>

namespace etcdscope {

namespace {

/// The part of a secret in one line.
struct LineMask
{
    qsizetype begin = 0;
    qsizetype end = 0;
    SecretSpan secret = {};
    bool isChanged = false;

    [[nodiscard]] QByteArrayView bytesIn(const QByteArray &text) const
    {
        return QByteArrayView(text).sliced(begin, end - begin);
    }
};

std::vector<LineMask> lineMasksOf(const QByteArray &text, const std::vector<SecretSpan> &spans)
{
    std::vector<LineMask> masks;
    for (const SecretSpan span : unitedSpans(spans)) {
        for (const SecretSpan line : linesOfSecret(text, span))
            masks.push_back({line.begin, line.end, span});
    }
    return masks;
}

QByteArray textWithLineMasks(const QByteArray &text, const std::vector<LineMask> &masks)
{
    QByteArray masked;
    qsizetype done = 0;
    for (const LineMask &mask : masks) {
        masked.append(QByteArrayView(text).sliced(done, mask.begin - done)).append(secretMask);
        masked.append(mask.isChanged ? changedSecretMark : "");
        done = mask.end;
    }
    return masked.append(QByteArrayView(text).sliced(done));
}

SecretSpan bytesOfLines(const QList<LineSpan> &lines, LineRange range)
{
    if (range.count == 0)
        return {};
    const LineSpan &last = lines[range.end() - 1];
    return {lines[range.first].offset, last.offset + last.length};
}

std::span<LineMask> masksWithin(std::vector<LineMask> &masks, SecretSpan bytes)
{
    return {std::ranges::lower_bound(masks, bytes.begin, {}, &LineMask::begin),
            std::ranges::lower_bound(masks, bytes.end, {}, &LineMask::begin)};
}

/// Sets `isChanged` on the masks of a diff's right side whose secret is new. If both sides have equally many
/// masks, they are compared by position, so that two swapped secrets count as changed.
void markChangedMasks(const Difference &difference, std::span<const LineMask> left, std::span<LineMask> right)
{
    QSet<QByteArrayView> former;
    for (const LineMask &mask : left)
        former.insert(mask.bytesIn(difference.left));
    for (size_t i = 0; i < right.size() && !left.empty(); ++i) {
        const QByteArrayView now = right[i].bytesIn(difference.right);
        right[i].isChanged =
            left.size() == right.size() ? left[i].bytesIn(difference.left) != now : !former.contains(now);
    }
}

} // namespace

bool containsMaskDots(const QByteArray &text)
{
    return text.contains(secretMask);
}

std::vector<SecretSpan> linesOfSecret(const QByteArray &text, SecretSpan secret)
{
    std::vector<SecretSpan> lines;
    for (qsizetype at = secret.begin; at < secret.end; ++at) {
        if (std::string_view(" \t\r\n").find(text[at]) != std::string_view::npos)
            continue;
        const qsizetype begin = at;
        while (at < secret.end && text[at] != '\n' && text[at] != '\r')
            ++at;
        lines.push_back({begin, at});
    }
    return lines;
}

std::vector<SecretSpan> unitedSpans(std::vector<SecretSpan> spans)
{
    std::ranges::sort(spans, {}, &SecretSpan::begin);
    std::vector<SecretSpan> united;
    for (const SecretSpan span : spans) {
        if (!united.empty() && span.begin <= united.back().end)
            united.back().end = std::max(united.back().end, span.end);
        else
            united.push_back(span);
    }
    return united;
}

bool isCovered(SecretSpan part, const std::vector<SecretSpan> &spans)
{
    const auto span = std::ranges::upper_bound(spans, part.begin, {}, &SecretSpan::end);
    return span != spans.end() && span->begin <= part.begin && span->end >= part.end;
}

QByteArray withMaskedLines(const QByteArray &text, TextSyntax syntax, const std::vector<SecretSpan> &spans,
                           QByteArrayList &hidden)
{
    const std::vector<SecretSpan> secrets = unitedSpans(spans);
    const QByteArrayList values = fieldValuesAt(text, syntax, secrets);
    for (qsizetype i = 0; i < values.size(); ++i)
        hidden.insert(hidden.size(), std::ssize(linesOfSecret(text, secrets[size_t(i)])), values[i]);
    return textWithLineMasks(text, lineMasksOf(text, secrets));
}

Difference withMaskedLines(Difference difference, const std::vector<SecretSpan> &left,
                           const std::vector<SecretSpan> &right)
{
    std::vector<LineMask> leftMasks = lineMasksOf(difference.left, left);
    std::vector<LineMask> rightMasks = lineMasksOf(difference.right, right);
    std::vector<SecretSpan> allLeft = left;
    std::vector<SecretSpan> allRight = right;
    for (const DifferenceBlock &block : std::as_const(difference.blocks)) {
        if (!block.equal)
            continue;
        const SecretSpan inLeft = bytesOfLines(difference.leftLines, block.left);
        const SecretSpan inRight = bytesOfLines(difference.rightLines, block.right);
        const qsizetype shift = inRight.begin - inLeft.begin;
        for (const LineMask &mask : masksWithin(leftMasks, inLeft))
            allRight.push_back({mask.begin + shift, mask.end + shift});
        for (const LineMask &mask : masksWithin(rightMasks, inRight))
            allLeft.push_back({mask.begin - shift, mask.end - shift});
    }
    leftMasks = lineMasksOf(difference.left, allLeft);
    rightMasks = lineMasksOf(difference.right, allRight);
    for (const DifferenceBlock &block : std::as_const(difference.blocks)) {
        if (!block.equal)
            markChangedMasks(difference,
                             masksWithin(leftMasks, bytesOfLines(difference.leftLines, block.left)),
                             masksWithin(rightMasks, bytesOfLines(difference.rightLines, block.right)));
    }
    qsizetype counted = -1; // where the last counted secret begins; a secret may have several masks
    for (const LineMask &mask : rightMasks) {
        if (mask.isChanged && std::exchange(counted, mask.secret.begin) != mask.secret.begin)
            ++difference.changedSecrets;
    }
    difference.left = textWithLineMasks(difference.left, leftMasks);
    difference.right = textWithLineMasks(difference.right, rightMasks);
    difference.leftLines = splitLines(difference.left);
    difference.rightLines = splitLines(difference.right);
    return difference;
}

} // namespace etcdscope
