// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/changedfields.h"

#include "core/values/content/configfields.h"
#include "core/values/content/configline.h"
#include "core/values/content/notation.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretrules.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace etcdscope {

namespace {

bool isSameBehindMasks(const Datum &one, const Datum &other)
{
    return one.kind == other.kind && one.text == other.text && !masksDiffer(one, other) &&
           std::ranges::equal(one.items, other.items, isSameBehindMasks);
}

bool containsMask(const Datum &datum)
{
    return datum.text.find(secretMask) != std::string::npos || std::ranges::any_of(datum.items, containsMask);
}

/// Adds to `secrets` the clear text behind each mask. `masked` is the masked copy of the tree `clear`.
void collectSecrets(const Datum &clear, const Datum &masked, std::set<std::string> &secrets)
{
    if (clear.isScalar() && isMask(masked))
        secrets.insert(clear.text);
    for (size_t i = 0; i < std::min(clear.items.size(), masked.items.size()); ++i)
        collectSecrets(clear.items[i], masked.items[i], secrets);
}

bool isConfigFormat(const DecodedValue &value)
{
    return isConfigSyntax(decoderOf(value.encoding.format).syntax);
}

/// Finds the secrets of a configuration file in its text. The parsed field names do not always identify them,
/// as in `<entry key="password">x</entry>`.
class ConfigSecrets
{
public:
    ConfigSecrets(const DecodedValue &value, const Encoding &encoding)
    {
        if (const SecretRules *const rules = maskingRules(encoding); rules && isConfigFormat(value))
            m_spans = rules->secretsIn(encoding.key, {}, value.layers.last());
    }

    void mask(Datum &datum) const
    {
        if (datum.isScalar() && overlapsSecret(datum))
            datum = Datum::ofText(secretMask);
        for (Datum &item : datum.items)
            mask(item);
    }

    /// Whether a field name is part of a secret, as when a private key's lines are parsed as properties.
    [[nodiscard]] bool hasNameInSecret(const Datum &datum) const
    {
        for (size_t i = 0; i < datum.items.size() && !m_spans.empty(); ++i) {
            const bool isName = datum.kind == Datum::Kind::Map && i % 2 == 0;
            if (isName ? overlapsSecret(datum.items[i]) : hasNameInSecret(datum.items[i]))
                return true;
        }
        return false;
    }

private:
    [[nodiscard]] bool overlapsSecret(const Datum &datum) const
    {
        const auto span = std::ranges::upper_bound(m_spans, qsizetype(datum.begin), {}, &SecretSpan::end);
        return span != m_spans.end() && span->begin < qsizetype(datum.end);
    }

    std::vector<SecretSpan> m_spans;
};

/// Compares the old and the new tree in ChangedFields::sides, and fills in the other members of the result.
class FieldComparer
{
public:
    FieldComparer(ChangedFields &result, Encoding encoding)
        : m_result(result)
        , m_encoding(std::move(encoding))
        , m_secrets{ConfigSecrets(result.sides[0], m_encoding), ConfigSecrets(result.sides[1], m_encoding)}
        , m_isKubernetes(result.sides[1].datum.kind == Datum::Kind::Map &&
                         result.sides[1].datum.find("apiVersion") != nullptr)
    {
    }

    void run(int maxListed)
    {
        const Datum &before = m_result.sides[0].datum;
        const Datum &after = m_result.sides[1].datum;
        if (after.isScalar() || m_secrets[0].hasNameInSecret(before) || m_secrets[1].hasNameInSecret(after))
            return;
        compare(&before, &after, {});
        const std::vector<Found> &found = m_fields.empty() ? m_bookkeeping : m_fields;
        if (!found.empty() && found.front().path.empty()) // the top-level type has changed, so list no fields
            return;
        if (maskingRules(m_encoding) && hasKeptMasks(m_encoding) &&
            std::ranges::any_of(found, [this](const Found &one) {
                return isKeptSecret(QByteArray::fromStdString(one.path), m_encoding);
            }))
            return;
        m_result.hasFields = true;
        m_result.count = int(found.size());
        m_result.omitsBookkeeping = !m_fields.empty() && !m_bookkeeping.empty();
        findChangedSecret(found);
        for (int i = 0; i < std::min(m_result.count, maxListed); ++i)
            m_result.first += describeChange(found[size_t(i)]);
    }

private:
    struct Found
    {
        std::string path;
        std::array<const Datum *, 2> sides;
        std::string secretPath;
    };

    /// The secrets in one side of a field. `masked` is its maskedSide().
    [[nodiscard]] std::set<std::string> secretsOf(const Found &found, size_t side,
                                                  const std::optional<Datum> &masked) const
    {
        std::set<std::string> secrets;
        if (!masked || !containsMask(*masked))
            return secrets;
        const Datum &clear = *found.sides[side];
        if (const SecretRules *const rules = maskingRules(m_encoding); rules && clear.isScalar()) {
            for (const SecretSpan span : rules->secretsIn(m_encoding.key, found.secretPath, clear.bytes()))
                secrets.insert(clear.text.substr(size_t(span.begin), size_t(span.end - span.begin)));
        }
        if (secrets.empty())
            collectSecrets(clear, *masked, secrets);
        return secrets;
    }

    /// `before` and `after` are the masked sides of a field whose real values differ.
    [[nodiscard]] SecretChange secretChangeOf(const Found &found, const std::optional<Datum> &before,
                                              const std::optional<Datum> &after) const
    {
        const bool hadSecret = before && containsMask(*before);
        const bool hasSecret = after && containsMask(*after);
        const std::array secrets{secretsOf(found, 0, before), secretsOf(found, 1, after)};
        if (hadSecret == hasSecret) {
            const bool isChanged = m_result.isSecretObject
                                       ? before == after
                                       : secrets[0] != secrets[1] || (secrets[0].empty() && before == after);
            return hasSecret && isChanged ? SecretChange::Changed : SecretChange::None;
        }
        // A secret that was commented out or renamed is still in the other value, and still masked there.
        const size_t side = hasSecret ? 1 : 0;
        const QByteArray other =
            m_result.sides[1 - side].layers.value(m_result.sides[1 - side].layers.size() - 1);
        const SecretRules *const rules = maskingRules(m_encoding);
        std::set<std::string> missing = secrets[side];
        for (const SecretSpan span :
             rules ? rules->secretsIn(m_encoding.key, {}, other) : std::vector<SecretSpan>())
            missing.erase(other.sliced(span.begin, span.end - span.begin).toStdString());
        if (missing.empty() && !secrets[side].empty())
            return SecretChange::None;
        return hasSecret ? SecretChange::Added : SecretChange::Deleted;
    }

    void findChangedSecret(const std::vector<Found> &fields)
    {
        if (!m_result.isSecretObject && !maskingRules(m_encoding))
            return;
        const auto changed = std::ranges::find_if(fields, [this](const Found &found) {
            const std::optional<Datum> before = found.sides[1] ? maskedSide(found, 0) : std::nullopt;
            const std::optional<Datum> after =
                before && containsMask(*before) ? maskedSide(found, 1) : std::nullopt;
            return after && containsMask(*after) &&
                   secretChangeOf(found, before, after) == SecretChange::Changed;
        });
        if (changed != fields.end())
            m_result.changedSecret = textLine(QByteArray::fromStdString(changed->path));
    }

    [[nodiscard]] FieldChange describeChange(const Found &found) const
    {
        const std::optional<Datum> before = maskedSide(found, 0);
        const std::optional<Datum> after = maskedSide(found, 1);
        return {.field = textLine(QByteArray::fromStdString(found.path)),
                .before = lineOf(before, after),
                .after = lineOf(after, before),
                .secret = secretChangeOf(found, before, after)};
    }

    [[nodiscard]] std::optional<Datum> maskedSide(const Found &found, size_t side) const
    {
        if (found.sides[side] == nullptr)
            return std::nullopt;
        Datum copy = *found.sides[side];
        maskFields(copy, m_encoding, found.secretPath);
        m_secrets[side].mask(copy);
        return copy;
    }

    [[nodiscard]] std::optional<ValueLine> lineOf(const std::optional<Datum> &field,
                                                  const std::optional<Datum> &other) const
    {
        constexpr size_t shortText = 40;
        if (!field)
            return std::nullopt;
        // An empty string is shown in quotes, so that it does not look like a missing field.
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

    void addCommonToken(const Datum &before, const Datum &after)
    {
        m_result.common.push_back({{before.begin, after.begin}, {before.end, after.end}, before == after});
    }

    void compare(const Datum *before, const Datum *after, const std::string &path)
    {
        const bool isInBoth = before != nullptr && after != nullptr;
        const bool isAlike = isInBoth && before->kind == after->kind && before->text == after->text;
        if (isAlike && before->kind == Datum::Kind::Map)
            return compareMembers(*before, *after, path);
        if (isAlike && before->kind == Datum::Kind::Tagged && before->items.size() == 1 &&
            after->items.size() == 1)
            return compare(before->items.data(), after->items.data(), path);
        if (isAlike && !before->isScalar())
            return compareItems(before->items, after->items, path);
        if (isInBoth && before->isScalar() && after->isScalar())
            addCommonToken(*before, *after);
        if (!isAlike || masksDiffer(*before, *after))
            (isBookkeeping(path) ? m_bookkeeping : m_fields).push_back({path, {before, after}, m_secretPath});
    }

    void compareMembers(const Datum &before, const Datum &after, const std::string &above)
    {
        const auto pathOf = [&above](const Datum &name) {
            const bool isBare = name.kind == Datum::Kind::Text && !name.text.empty();
            const std::string text = isBare ? name.text : notationLine(name).toStdString();
            return above.empty() ? text : above + '.' + text;
        };
        const std::string outer = m_secretPath;
        std::multimap<std::string, size_t> former; // an INI file may repeat a name
        for (size_t i = 0; i + 1 < before.items.size(); i += 2)
            former.emplace(pathOf(before.items[i]), i);
        size_t previous = 0;
        for (size_t i = 0; i + 1 < after.items.size(); i += 2) {
            const std::string path = pathOf(after.items[i]);
            m_secretPath = secretPathOf(after, after.items[i].text, outer);
            const auto match = former.lower_bound(path);
            if (match == former.end() || match->first != path) {
                compare(nullptr, &after.items[i + 1], path);
                continue;
            }
            const size_t place = former.extract(match).mapped();
            if (std::exchange(previous, place) > place)
                m_result.isReordered = true;
            addCommonToken(before.items[place], after.items[i]);
            compare(&before.items[place + 1], &after.items[i + 1], path);
        }
        for (const auto &[path, removed] : former) {
            m_secretPath = secretPathOf(before, before.items[removed].text, outer);
            compare(&before.items[removed + 1], nullptr, path);
        }
        m_secretPath = outer;
    }

    /// Compares by index. If the lengths differ, an equal tail is skipped, so an insertion is one change.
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

    ChangedFields &m_result;
    Encoding m_encoding;
    std::array<ConfigSecrets, 2> m_secrets;
    std::string m_secretPath; // the path of the current field, in the form that secretPathOf() returns
    bool m_isKubernetes;
    std::vector<Found> m_fields;
    std::vector<Found> m_bookkeeping;
};

/// Decodes both sides in the same configuration format if it can. One edit can make a TOML text be detected
/// as properties, and then all fields would seem to differ.
void decodeInOneFormat(std::array<DecodedValue, 2> &sides, const DecodingLimits &limits)
{
    for (const size_t side : {0, 1}) {
        const DecodedValue &other = sides[1 - side];
        if (!isConfigFormat(other) || !isConfigFormat(sides[side]) ||
            sides[side].encoding.format == other.encoding.format)
            return;
        sides[side] =
            withFieldsOfSyntax(std::move(sides[side]), decoderOf(other.encoding.format).syntax, true, limits);
    }
}

} // namespace

ChangedFields changedFields(const QByteArray &before, const QByteArray &after, const Encoding &encoding,
                            int maxListed, DecodingLimits limits)
{
    ChangedFields result;
    if (auto secrets = maskedSecretVersions({before, after}, encoding, limits)) {
        result.isSecretObject = true;
        for (const size_t side : {0, 1})
            result.sides[side].datum = std::move(secrets->at(side));
        FieldComparer(result, {}).run(maxListed);
        return result;
    }
    limits.needsTree = true;
    result.sides = {decodeFields(before, encoding, limits), decodeFields(after, encoding, limits)};
    decodeInOneFormat(result.sides, limits);
    if (!result.sides[0].error && !result.sides[1].error)
        FieldComparer(result, result.sides[1].encoding.withKeysOf(encoding)).run(maxListed);
    return result;
}

} // namespace etcdscope
