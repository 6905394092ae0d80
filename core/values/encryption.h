// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QList>
#include <QString>

#include <memory>
#include <optional>

namespace etcdscope {

/// What a Kubernetes API server writes before an encrypted value: "k8s:enc:aesgcm:v1:key2:".
struct EncryptedBy
{
    QByteArray provider = {}; ///< "aescbc", "aesgcm", "secretbox" or "kms"
    QByteArray keyName = {};  ///< for KMS, the name of the plugin

    bool operator==(const EncryptedBy &) const = default;
};

/// std::nullopt for a value that is not encrypted. Looks only at its first bytes.
[[nodiscard]] std::optional<EncryptedBy> encryptedBy(QByteArrayView value);

enum class DecryptionProblem {
    NoKeys,     ///< no EncryptionConfiguration was chosen
    MissingKey, ///< it has no key of that provider and name
    Kms,        ///< only the key management service can decrypt it
    Rejected,   ///< another key has the same name, the value is damaged, or it was copied from another key
};

struct Decrypted
{
    QByteArray bytes = {};
    std::optional<DecryptionProblem> problem = {};
};

/// Why a file is no usable EncryptionConfiguration. It never quotes the file, which holds keys.
struct EncryptionFileError
{
    enum class Cause { Unreadable, TooLarge, Malformed, OtherKind, InvalidKey, NoKeys };

    Cause cause = Cause::Unreadable;
    qsizetype line = 0;  ///< from 1; 0 = unknown
    QString detail = {}; ///< the system's words, the kind that the file has, or the name of the key
};

/// The keys of an EncryptionConfiguration. They never change, so threads share them. They stay in memory, and
/// are overwritten there at the end.
class EncryptionKeys final
{
    Q_DISABLE_COPY_MOVE(EncryptionKeys)

public:
    struct Reading
    {
        std::shared_ptr<const EncryptionKeys> keys = {};
        std::optional<EncryptionFileError> error = {};
    };

    /// Takes YAML or JSON. Blocks.
    [[nodiscard]] static Reading read(const QString &path);
    [[nodiscard]] static Reading parse(const QByteArray &contents);

    EncryptionKeys();
    ~EncryptionKeys();

    /// In the order of the file.
    [[nodiscard]] QList<EncryptedBy> names() const;
    /// What an API server with this file encrypts a resource with, such as "secrets" or
    /// "widgets.example.com". std::nullopt = it stores that resource in the clear.
    [[nodiscard]] std::optional<EncryptedBy> writesWith(const QByteArray &resource) const;

    /// `value` is encrypted, and stored under the etcd key `key`.
    [[nodiscard]] Decrypted decrypt(QByteArrayView value, QByteArrayView key) const;
};

/// Returns a value that is not encrypted as it is. `keys` may be null.
[[nodiscard]] Decrypted clearValue(const QByteArray &value, QByteArrayView key, const EncryptionKeys *keys);

} // namespace etcdscope
