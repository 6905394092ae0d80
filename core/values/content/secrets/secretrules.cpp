// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/secretrules.h"

#include "core/values/content/json/jsonescapes.h"
#include "core/values/content/secrets/keptmasks.h"
#include "core/values/content/secrets/maskedlines.h"
#include "core/values/content/secrets/secret.h"
#include "core/values/content/secrets/secretscan.h"
#include "core/values/kubernetes/storedobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

namespace etcdscope {

namespace {

/// Both must be in lower case. `*` matches any text.
bool matchesWildcards(const QByteArray &wholePattern, const QByteArray &wholeText)
{
    std::string_view pattern(wholePattern.data(), size_t(wholePattern.size()));
    std::string_view text(wholeText.data(), size_t(wholeText.size()));
    size_t star = pattern.find('*');
    if (star == std::string_view::npos)
        return pattern == text;
    if (!text.starts_with(pattern.substr(0, star)))
        return false;
    text.remove_prefix(star);
    pattern.remove_prefix(star + 1);
    // The first place of a piece between two stars leaves the most text for the later pieces.
    for (; (star = pattern.find('*')) != std::string_view::npos; pattern.remove_prefix(star + 1)) {
        const size_t found = text.find(pattern.substr(0, star));
        if (found == std::string_view::npos)
            return false;
        text.remove_prefix(found + star);
    }
    return text.ends_with(pattern);
}

bool matchesAnyPattern(const QByteArrayList &patterns, QByteArrayView text)
{
    if (patterns.isEmpty())
        return false;
    const QByteArray lower = text.toByteArray().toLower();
    return std::ranges::any_of(patterns,
                               [&lower](const QByteArray &one) { return matchesWildcards(one, lower); });
}

QByteArrayList lowerPatterns(const QStringList &patterns, const char *before = "", const char *after = "")
{
    QByteArrayList lower;
    for (const QString &pattern : patterns)
        lower += QByteArray(before + pattern.toUtf8().toLower() + after);
    return lower;
}

/// The names in a key or in the path of a field, without the indexes of lists.
SecretPath namesInPath(QByteArrayView path, std::string_view separators)
{
    SecretPath names;
    names.reserve(path.isEmpty() ? 0 : 8);
    for (std::string_view rest(path.data(), size_t(path.size())); !rest.empty();) {
        const std::string_view name(rest.begin(), std::ranges::find_first_of(rest, separators));
        if (name.size() > 3 || name.find_first_not_of("0123456789*") != std::string_view::npos)
            names.push_back(name);
        rest.remove_prefix(std::min(rest.size(), name.size() + 1));
    }
    return names;
}

} // namespace

class SecretRules::Scanner
{
public:
    Scanner(const SecretRules &rules, const QByteArray &key)
        : m_rules(rules)
        , m_key(key)
    {
        const AppSecrets &apps = rules.m_patterns.apps;
        const QByteArray lower = apps.isEmpty() ? QByteArray() : key.toLower();
        for (const auto [pattern, fields] : apps.asKeyValueRange()) {
            if (matchesWildcards(pattern, lower))
                m_appFields += fields;
        }
    }

    /// Scans `text` both as written and with its JSON escapes resolved, which could hide a name or a URL.
    [[nodiscard]] std::vector<SecretSpan> scan(QByteArrayView field, QByteArrayView text, bool mayBeCut) const
    {
        std::vector<SecretSpan> spans = scanWithKeptMasks(field, text, mayBeCut);
        if (!hasOptionalEscapes(text))
            return spans;
        const UnescapedJson unescaped(text.toByteArray());
        for (const SecretSpan span : scanWithKeptMasks(field, unescaped.text(), mayBeCut))
            spans.push_back({unescaped.toStored(span.begin), unescaped.toStored(span.end)});
        return unitedSpans(std::move(spans));
    }

private:
    [[nodiscard]] std::vector<SecretSpan> scanWithKeptMasks(QByteArrayView field, QByteArrayView text,
                                                            bool mayBeCut) const
    {
        std::vector<SecretSpan> spans = scanAsWritten(field, text, mayBeCut);
        const std::vector<SecretSpan> kept = m_rules.m_keptMasks && !text.isEmpty()
                                                 ? m_rules.m_keptMasks->spansIn(m_key, text)
                                                 : std::vector<SecretSpan>();
        if (kept.empty())
            return spans;
        spans.insert(spans.end(), kept.begin(), kept.end());
        return unitedSpans(std::move(spans));
    }

    [[nodiscard]] std::vector<SecretSpan> scanAsWritten(QByteArrayView field, QByteArrayView text,
                                                        bool mayBeCut) const
    {
        const std::string_view bytes(text.data(), size_t(text.size()));
        if (bytes.empty() || m_rules.isExempt(m_key) || isEncrypted(bytes))
            return {};
        const SecretPath path = namesInPath(field, ".[]\"`");
        NameRole role = std::max(roleOfKey(), path.empty() ? NameRole::None : roleOf(path));
        if (m_appFields.contains(QByteArray()) && role != NameRole::Logins)
            role = std::max(role, NameRole::Secret);
        if (const qsizetype label = field.indexOf(secretLabelMark);
            label >= 0 &&
            matchesAnyPattern(m_appFields, QByteArray('.' + field.first(label).toByteArray() + ".value.")))
            role = std::max(role, NameRole::Secret);
        return scanForSecrets({.text = bytes,
                               .path = path,
                               .role = role,
                               .mayBeCut = mayBeCut,
                               .roleOf = [this](const SecretPath &inner) { return roleOf(inner); }});
    }

    [[nodiscard]] NameRole roleOfKey() const
    {
        if (matchesAnyPattern(m_rules.m_keys, m_key))
            return NameRole::Chosen;
        if (m_key.endsWith('/'))
            return NameRole::None;
        if (m_key.endsWith("pgpass") || m_key.endsWith("pgpass.conf"))
            return NameRole::PasswordLines;
        const QByteArrayView name = QByteArrayView(m_key).chopped(m_key.endsWith(".txt") ? 4 : 0);
        const NameRole role = m_key.contains("/secrets/") || m_key.startsWith("secrets/")
                                  ? NameRole::Secret
                                  : builtInRole(namesInPath(name, "/"));
        // A Kubernetes object is never secret because of its etcd key: a Pod may be called "token".
        return role != NameRole::None && usualResourceFolder(m_key).isEmpty() ? role : NameRole::None;
    }

    [[nodiscard]] NameRole roleOf(const SecretPath &path) const
    {
        if (!m_rules.m_fields.isEmpty() || !m_rules.m_exemptFields.isEmpty() || !m_appFields.isEmpty()) {
            std::string joined = ".";
            for (const std::string_view name : path)
                joined.append(name).append(".");
            if (matchesAnyPattern(m_rules.m_exemptFields, joined))
                return NameRole::Exempt;
            if (matchesAnyPattern(m_rules.m_fields, joined))
                return NameRole::Chosen;
            if (matchesAnyPattern(m_appFields, joined) && builtInRole(path) != NameRole::Logins)
                return NameRole::Secret;
        }
        // APISIX keeps a TLS private key in `key`. Mask it even if encrypted: the keyring may be public.
        if (path.size() == 1 && path[0].starts_with("key") && m_key.contains("/ssls/"))
            return builtInRole({"ssl", path[0]});
        return builtInRole(path);
    }

    const SecretRules &m_rules;
    const QByteArray &m_key;
    QByteArrayList m_appFields;
};

SecretRules::SecretRules(SecretPatterns patterns, bool revealsAll, std::shared_ptr<KeptMasks> keptMasks)
    : m_patterns(std::move(patterns))
    , m_keys(lowerPatterns(m_patterns.keys))
    , m_fields(lowerPatterns(m_patterns.fields, "*.", ".*"))
    , m_exemptKeys(lowerPatterns(m_patterns.exemptKeys))
    , m_exemptFields(lowerPatterns(m_patterns.exemptFields, "*.", ".*"))
    , m_revealsAll(revealsAll)
    , m_keptMasks(std::move(keptMasks))
{
}

bool SecretRules::holdsSecret(const QByteArray &key, QByteArrayView value) const
{
    return !Scanner(*this, key).scan({}, value, true).empty();
}

QByteArray SecretRules::maskedField(const QByteArray &key, const QByteArray &field,
                                    const QByteArray &text) const
{
    if (m_revealsAll)
        return text;
    QByteArray masked;
    qsizetype done = 0;
    for (const SecretSpan span : secretsIn(key, field, text)) {
        masked.append(QByteArrayView(text).sliced(done, span.begin - done)).append(secretMask);
        done = span.end;
    }
    return done == 0 ? text : masked.append(QByteArrayView(text).sliced(done));
}

std::vector<SecretSpan> SecretRules::secretsIn(const QByteArray &key, QByteArrayView field,
                                               QByteArrayView text) const
{
    return Scanner(*this, key).scan(field, text, false);
}

bool SecretRules::isExempt(const QByteArray &key) const
{
    return matchesAnyPattern(m_exemptKeys, key);
}

} // namespace etcdscope
