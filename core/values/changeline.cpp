// SPDX-License-Identifier: Apache-2.0
#include "core/values/changeline.h"

#include "core/values/coding.h"
#include "core/values/datum.h"
#include "core/values/notation.h"
#include "core/values/richcontent.h"
#include "core/values/secret.h"
#include "core/values/valuedecoder.h"
#include "core/values/valuedetector.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

bool isSameBehindMasks(const Datum &one, const Datum &other)
{
    return one.kind == other.kind && one.text == other.text && !masksDiffer(one, other) &&
           std::ranges::equal(one.items, other.items, isSameBehindMasks);
}

/// Finds the first field in which two trees differ, and counts the others.
class ChangedFields
{
public:
    ChangedFields(const Datum &before, const Datum &after, Encoding encoding = {})
        : m_encoding(std::move(encoding))
        , m_isKubernetes(after.kind == Datum::Kind::Map && after.find("apiVersion") != nullptr)
    {
        compare(&before, &after, {});
    }

    /// Empty if the trees are equal, or have no field in common by which to name the change.
    [[nodiscard]] std::optional<ChangeLine> line() const
    {
        const Found &found = m_fields.count > 0 ? m_fields : m_bookkeeping;
        if (found.path.empty())
            return std::nullopt;
        const std::optional<Datum> before = masked(found.before, found.secretPath);
        const std::optional<Datum> after = masked(found.after, found.secretPath);
        return ChangeLine{.field = textLine(QByteArray::fromStdString(found.path)),
                          .before = side(before, after),
                          .after = side(after, before),
                          .more = found.count - 1};
    }

private:
    struct Found
    {
        std::string path;
        const Datum *before = nullptr;
        const Datum *after = nullptr;
        int count = 0;
        std::string secretPath = {};
    };

    [[nodiscard]] std::optional<Datum> masked(const Datum *field, const std::string &secretPath) const
    {
        if (field == nullptr)
            return std::nullopt;
        Datum copy = *field;
        maskFields(copy, m_encoding, secretPath);
        return copy;
    }

    [[nodiscard]] std::optional<ValueLine> side(const std::optional<Datum> &field,
                                                const std::optional<Datum> &other) const
    {
        constexpr size_t shortText = 40;
        if (!field)
            return std::nullopt;
        // Quotation marks tell an empty text from nothing.
        if (field->kind != Datum::Kind::Text || field->text.empty())
            return ValueLine{.text = textLine(notationLine(*field, 2 * ValueLine::maxBytes))};
        const bool isLong = other && std::max(field->text.size(), other->text.size()) > shortText;
        const QByteArray compared = isLong ? other->bytes() : QByteArray();
        const bool hasTypes = !QByteArrayList{"ini", "properties", "env", "xml"}.contains(m_encoding.format);
        return ValueLine{.text = hasTypes ? stringLine(field->bytes(), compared)
                                          : markedLine(field->bytes(), compared)};
    }

    [[nodiscard]] bool isBookkeeping(const std::string &path) const
    {
        return m_isKubernetes &&
               (path.starts_with("metadata.managedFields") || path == "metadata.generation" ||
                path == "metadata.resourceVersion" || path.ends_with("/last-applied-configuration"));
    }

    void compare(const Datum *before, const Datum *after, const std::string &path)
    {
        const bool isAlike = before != nullptr && after != nullptr && before->kind == after->kind &&
                             before->text == after->text;
        if (isAlike && before->kind == Datum::Kind::Map)
            return compareMembers(*before, *after, path);
        if (isAlike && before->kind == Datum::Kind::Tagged && before->items.size() == 1 &&
            after->items.size() == 1)
            return compare(before->items.data(), after->items.data(), path);
        if (isAlike && !before->isScalar())
            return compareItems(before->items, after->items, path);
        if (isAlike && !masksDiffer(*before, *after))
            return;
        Found &found = isBookkeeping(path) ? m_bookkeeping : m_fields;
        if (found.count++ == 0)
            found = {path, before, after, 1, m_secretPath};
    }

    void compareMembers(const Datum &before, const Datum &after, const std::string &above)
    {
        const auto pathOf = [&above](const Datum &name) {
            const std::string text =
                name.kind == Datum::Kind::Text ? name.text : notationLine(name).toStdString();
            return above.empty() ? text : above + '.' + text;
        };
        const std::string outer = m_secretPath;
        std::map<std::string, size_t> former;
        for (size_t i = 0; i + 1 < before.items.size(); i += 2)
            former[pathOf(before.items[i])] = i;
        for (size_t i = 0; i + 1 < after.items.size(); i += 2) {
            const std::string path = pathOf(after.items[i]);
            const auto match = former.extract(path);
            m_secretPath = secretPathOf(after, after.items[i].text, outer);
            compare(match ? &before.items[match.mapped() + 1] : nullptr, &after.items[i + 1], path);
        }
        for (const auto &[path, removed] : former) {
            m_secretPath = secretPathOf(before, before.items[removed].text, outer);
            compare(&before.items[removed + 1], nullptr, path);
        }
        m_secretPath = outer;
    }

    /// Equal items at the end are left out, so that one inserted item is one change.
    void compareItems(const std::vector<Datum> &before, const std::vector<Datum> &after,
                      const std::string &above)
    {
        size_t beforeEnd = before.size();
        size_t afterEnd = after.size();
        while (before.size() != after.size() && beforeEnd > 0 && afterEnd > 0 &&
               isSameBehindMasks(before[beforeEnd - 1], after[afterEnd - 1])) {
            --beforeEnd;
            --afterEnd;
        }
        for (size_t i = 0; i < std::max(beforeEnd, afterEnd); ++i)
            compare(i < beforeEnd ? &before[i] : nullptr, i < afterEnd ? &after[i] : nullptr,
                    above + '[' + std::to_string(i) + ']');
    }

    Encoding m_encoding;
    std::string m_secretPath; // of the field that is being compared
    bool m_isKubernetes;
    Found m_fields;
    Found m_bookkeeping;
};

ChangeLine changeWithin(const std::optional<QByteArray> &before, const std::optional<QByteArray> &after,
                        const Encoding &encoding, const DecodingLimits &limits)
{
    const auto whole = [&](const std::optional<QByteArray> &value) {
        return value ? std::optional(valueLine(*value, encoding, limits)) : std::nullopt;
    };
    if (!before || !after || before == after)
        return {.before = whole(before), .after = whole(after)};
    if (const auto secrets = coveredVersions({*before, *after}, encoding, limits)) {
        const auto covered = [](const Datum &secret) {
            return ValueLine{.text = secret.kind == Datum::Kind::Null ? QString() : datumLine(secret)};
        };
        return ChangedFields(secrets->at(0), secrets->at(1))
            .line()
            .value_or(ChangeLine{.before = covered(secrets->at(0)), .after = covered(secrets->at(1))});
    }
    DecodingLimits withTree = limits;
    withTree.needsTree = true;
    const DecodedValue former = decodeValue(*before, encoding, withTree);
    const DecodedValue present = decodeValue(*after, encoding, withTree);
    if (!former.error && !present.error) {
        if (std::optional<ChangeLine> line = ChangedFields(former.datum, present.datum, encoding).line())
            return std::move(*line);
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
    return {.before = ValueLine{.text = markedLine(formerText, presentText)},
            .after = ValueLine{.text = markedLine(presentText, formerText)}};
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
    // Each value is decoded several times, and a whole screen of rows may be new at once.
    constexpr qsizetype maxBytes = 2'048;
    for (const std::optional<QByteArray> &side : {before, after}) {
        if (side && (side->size() > maxBytes || !isQuickToDecode(*side, encoding)))
            return std::nullopt;
    }
    return changeWithin(before, after, encoding, quickLineLimits());
}

} // namespace etcdscope
