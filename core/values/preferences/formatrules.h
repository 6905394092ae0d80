// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QList>

namespace etcdscope {

struct AppDefinition;
struct StoredAppProblems;

/// Says how the values of some keys are encoded.
struct FormatRule
{
    /// A key in printable form, in which * stands for any bytes. An asterisk of the key itself is `\x2a`.
    QString pattern = {};
    Encoding encoding = {};

    bool operator==(const FormatRule &) const = default;
};

/// Turns one check of the validator off for some keys.
struct IgnoredCheck
{
    QString pattern = {}; ///< as in FormatRule
    QByteArray check = {};

    bool operator==(const IgnoredCheck &) const = default;
};

/// Returns the pattern for exactly this key.
[[nodiscard]] QString keyPattern(const QByteArray &key);

/// A plain value that a worker can own.
class FormatRules final
{
public:
    /// Replaces the rule with the same pattern. The keys in its encoding are not kept.
    void set(const FormatRule &rule);
    void remove(const QString &pattern);
    [[nodiscard]] QList<FormatRule> all() const;
    /// Of the rules that match, the one with the most fixed bytes. An empty rule if none does. Its encoding
    /// has `key`, the encryptionKeys(), the secrets() and the checks that are ignored.
    [[nodiscard]] FormatRule ruleOf(QByteArrayView key) const;
    /// Only the format and the wrappers of ruleOf(), to choose a quick way. It copies nothing, and does not
    /// decrypt. Valid until the rules change.
    [[nodiscard]] const Encoding &formatOf(QByteArrayView key) const;

    /// Null = encrypted values stay unread.
    [[nodiscard]] const std::shared_ptr<const EncryptionKeys> &encryptionKeys() const { return m_keys; }
    void setEncryptionKeys(std::shared_ptr<const EncryptionKeys> keys) { m_keys = std::move(keys); }

    /// Null = only Kubernetes Secrets are masked.
    [[nodiscard]] const std::shared_ptr<const SecretRules> &secrets() const { return m_secrets; }
    void setSecrets(std::shared_ptr<const SecretRules> secrets) { m_secrets = std::move(secrets); }

    /// Empty = the built-in ones.
    [[nodiscard]] const QList<std::shared_ptr<const AppDefinition>> &apps() const { return m_apps; }
    void setApps(const QList<std::shared_ptr<const AppDefinition>> &apps) { m_apps = apps; }
    /// What apps add to `@problem`; null = nothing.
    [[nodiscard]] const std::shared_ptr<const StoredAppProblems> &appProblems() const { return m_problems; }
    [[nodiscard]] FormatRules withAppProblems(std::shared_ptr<const StoredAppProblems> problems) const;

    void setIgnored(const IgnoredCheck &rule, bool isIgnored);
    [[nodiscard]] QList<IgnoredCheck> ignoredChecks() const;

    bool operator==(const FormatRules &) const = default;

private:
    [[nodiscard]] const FormatRule &matching(QByteArrayView key) const;

    QList<std::pair<FormatRule, QByteArrayList>>
        m_rules; // with the bytes between the asterisks; the most specific first
    std::shared_ptr<const EncryptionKeys> m_keys;
    std::shared_ptr<const SecretRules> m_secrets;
    QList<std::pair<IgnoredCheck, QByteArrayList>> m_ignored;
    QList<std::shared_ptr<const AppDefinition>> m_apps;
    std::shared_ptr<const StoredAppProblems> m_problems;
};

} // namespace etcdscope
