// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changeline.h"

#include "core/values/content/coding.h"
#include "core/values/content/compare/changedfields.h"
#include "core/values/content/datum.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/content/valuedetector.h"
#include "core/values/content/viewers/richcontent.h"

namespace etcdscope {

namespace {

ChangeLine changeWithin(const std::optional<QByteArray> &before, const std::optional<QByteArray> &after,
                        const Encoding &encoding, const DecodingLimits &limits)
{
    const auto whole = [&](const std::optional<QByteArray> &value) {
        return value ? std::optional(valueLine(*value, encoding, limits)) : std::nullopt;
    };
    if (!before || !after || before == after)
        return {.before = whole(before), .after = whole(after)};
    const ChangedFields fields = changedFields(*before, *after, encoding, 4, limits);
    if (fields.count > 0) {
        const FieldChange &first = fields.first.first();
        QStringList others;
        for (const FieldChange &other : fields.first.mid(1))
            others += other.field;
        return {.field = first.field,
                .before = first.before,
                .after = first.after,
                .more = fields.count - 1,
                .changedSecret = fields.changedSecret,
                .otherFields = others};
    }
    const DecodedValue &former = fields.sides[0];
    const DecodedValue &present = fields.sides[1];
    if (fields.isSecretObject) {
        const auto covered = [](const Datum &secret) {
            return ValueLine{.text = secret.kind == Datum::Kind::Null ? QString() : datumLine(secret)};
        };
        return {.before = covered(former.datum), .after = covered(present.datum)};
    }
    const auto isText = [](const DecodedValue &value) {
        return decoderOf(value.encoding.format).isText && value.isUnwrapped() &&
               detectValue(value.layers.last()).format != ValueFormat::Binary &&
               richSummary(value.layers.last()).isEmpty();
    };
    if (!isText(former) || !isText(present))
        return {.before = whole(before), .after = whole(after)};
    const QByteArray formerText = maskedText(former.layers.last(), encoding);
    const QByteArray presentText = maskedText(present.layers.last(), encoding);
    const bool hasChangedSecret = containsMaskDots(formerText) && containsMaskDots(presentText) &&
                                  countChangedSecrets(*before, *after, encoding) > 0;
    return {.before = ValueLine{.text = markedLine(formerText, presentText)},
            .after = ValueLine{.text = markedLine(presentText, formerText)},
            .changedSecret = hasChangedSecret ? std::optional(QString()) : std::nullopt};
}

} // namespace

ChangeLine changeLine(const std::optional<QByteArray> &before, const std::optional<QByteArray> &after,
                      const Encoding &encoding)
{
    return changeWithin(before, after, encoding, lineLimits());
}

std::optional<ChangeLine> quickChangeLine(const std::optional<QByteArray> &before,
                                          const std::optional<QByteArray> &after, const Encoding &encoding)
{
    // Larger values are left to a worker: each is decoded several times, and a screen may show many at once.
    constexpr qsizetype maxBytes = 2'048;
    for (const std::optional<QByteArray> &side : {before, after}) {
        if (side && (side->size() > maxBytes || !isQuickToDecode(*side, encoding)))
            return std::nullopt;
    }
    return changeWithin(before, after, encoding, quickLineLimits());
}

} // namespace etcdscope
