// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QMap>
#include <QStringList>

#include <memory>
#include <vector>

namespace etcdscope {

class KeptMasks;

/// The secret fields that app definitions declare: field patterns by key pattern, all in lower case. A field
/// pattern matches a path with a dot at each end, such as `.db.pin.`. An empty one means the whole value.
using AppSecrets = QMap<QByteArray, QByteArrayList>;

/// The user's additions to the built-in rules. In a pattern, `*` matches any text, and case is ignored. A key
/// pattern must match the whole key. A field pattern must match whole names anywhere in the field's path,
/// such as `db.pin`. An exemption takes precedence.
struct SecretPatterns
{
    QStringList keys = {};
    QStringList fields = {};
    QStringList exemptKeys = {};
    QStringList exemptFields = {};
    AppSecrets apps = {}; ///< comes from the app definitions, and is not saved with the user's patterns

    bool operator==(const SecretPatterns &) const = default;
};

/// Marks a field path that ends with a sibling's name: `value` in `{name: PIN, value: x}` has ".***.PIN".
inline constexpr char secretLabelMark[] = ".***.";

struct SecretSpan
{
    qsizetype begin = 0;
    qsizetype end = 0;

    bool operator==(const SecretSpan &) const = default;
};

/// Recognises the secrets of any application: by the name of the key, by the name of a field, as credentials
/// in a URL or a header, as a password hash, and as a PEM private key. It reads bytes and needs no valid
/// syntax. Time is linear in the size of the text. It can be used on any thread. Whatever
/// `keptMasks` has for a key counts as a secret too, also if it is added later.
class SecretRules
{
public:
    explicit SecretRules(SecretPatterns patterns = {}, bool revealsAll = false,
                         std::shared_ptr<KeptMasks> keptMasks = {});

    [[nodiscard]] const SecretPatterns &patterns() const { return m_patterns; }
    /// Whether the user has turned masking off. Of the functions here, only maskedField() depends on it.
    [[nodiscard]] bool revealsAll() const { return m_revealsAll; }

    [[nodiscard]] const std::shared_ptr<KeptMasks> &keptMasks() const { return m_keptMasks; }

    /// Whether the bytes hold a secret, also as half-typed text. It does not decompress or decode, and does
    /// not look for Kubernetes Secrets; secret.h does both. `key` may be empty.
    [[nodiscard]] bool holdsSecret(const QByteArray &key, QByteArrayView value) const;
    /// Returns the text of one field with a mask in place of each secret part. `field` is its path, such as
    /// `db.password` or `users[0]`, or empty for the whole value. The result is only for the screen.
    [[nodiscard]] QByteArray maskedField(const QByteArray &key, const QByteArray &field,
                                         const QByteArray &text) const;
    /// Returns the parts that maskedField() masks, in order and without overlap.
    [[nodiscard]] std::vector<SecretSpan> secretsIn(const QByteArray &key, QByteArrayView field,
                                                    QByteArrayView text) const;
    /// Whether nothing in this key's value is a secret, because the user has said so.
    [[nodiscard]] bool isExempt(const QByteArray &key) const;

private:
    class Scanner;

    SecretPatterns m_patterns;
    // The patterns of m_patterns, converted to lower-case UTF-8.
    QByteArrayList m_keys;
    QByteArrayList m_fields;
    QByteArrayList m_exemptKeys;
    QByteArrayList m_exemptFields;
    bool m_revealsAll;
    std::shared_ptr<KeptMasks> m_keptMasks;
};

} // namespace etcdscope
