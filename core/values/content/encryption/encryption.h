// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/textinput.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QList>
#include <QString>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// What a Kubernetes API server writes before an encrypted value: "k8s:enc:aesgcm:v1:key2:".
struct EncryptedBy
{
    QByteArray provider = {}; ///< "aescbc", "aesgcm", "secretbox" or "kms"
    QByteArray keyName = {};  ///< for KMS, the name of the plugin

    bool operator==(const EncryptedBy &) const = default;
};

/// Parses the prefix of an encrypted value; std::nullopt if it is not encrypted. The key's name ends at the
/// first colon that is not part of a timestamp.
[[nodiscard]] std::optional<EncryptedBy> encryptedBy(QByteArrayView value);

enum class DecryptionProblem {
    NoKeys,     ///< no EncryptionConfiguration was chosen
    MissingKey, ///< the EncryptionConfiguration has no key of that provider and name
    Kms,        ///< only the key management service can decrypt it
    Rejected,   ///< a wrong key of that name, a damaged value, or one copied from another etcd key
};

struct Decrypted
{
    QByteArray bytes = {};
    std::optional<DecryptionProblem> problem = {};
};

/// Why a file is no usable EncryptionConfiguration. It never quotes the file, which holds keys.
struct EncryptionFileError
{
    enum class Cause {
        Unreadable, ///< the file cannot be read; `fault` says why
        TooLarge,   ///< beyond maxFileBytes, or with thousands of keys
        Malformed,  ///< the file is not valid YAML or JSON; `detail` may have libyaml's message
        OtherKind,  ///< the file has another `kind`, which is in `detail` unless it could be a secret key
        Misshapen,  ///< a field is missing or has the wrong form; `detail` is the field's name
        InvalidKey, ///< a secret is not Base64 or has a wrong length; `detail` is its provider
        NoKeys,     ///< the file has no provider other than `identity`
    };

    Cause cause = Cause::Unreadable;
    qsizetype line = 0; ///< from 1; 0 = unknown
    QString detail = {};
    TextFault fault = {};
};

/// Why an API server would refuse to start with this EncryptionConfiguration. We can still use its keys.
struct EncryptionFileFlaw
{
    enum class Cause {
        ApiVersion,
        EmptyList,
        ResourceName,  ///< a resource name that Kubernetes refuses, such as "Secrets" or "*"
        Overlap,       ///< a resource is listed twice in one entry, or a wildcard here or earlier includes it
        ProviderCount, ///< an item of the list `providers` configures no provider, or several
    };

    Cause cause = Cause::ApiVersion;
    qsizetype line = 0; ///< from 1
};

struct EncryptionEntry;

/// The keys of a Kubernetes EncryptionConfiguration. They are immutable, so threads may share them. They are
/// only kept in memory, and the destructor overwrites them.
///
/// A resource is named as in that file: "secrets", "deployments.apps" or "widgets.example.com".
class EncryptionKeys final
{
    Q_DISABLE_COPY_MOVE(EncryptionKeys)

public:
    struct Reading
    {
        std::shared_ptr<const EncryptionKeys> keys = {};
        std::optional<EncryptionFileError> error = {};
    };

    static constexpr qsizetype maxFileBytes = qsizetype(1024) * 1024;

    /// Reads an EncryptionConfiguration in YAML or JSON. It blocks while it reads the file.
    [[nodiscard]] static Reading read(const QString &path);
    [[nodiscard]] static Reading parse(const QByteArray &contents);

    explicit EncryptionKeys(std::vector<EncryptionEntry> entries,
                            std::optional<EncryptionFileFlaw> flaw = {});
    ~EncryptionKeys();

    /// The first reason why an API server would refuse the file. Unknown fields and KMS settings are ignored.
    [[nodiscard]] const std::optional<EncryptionFileFlaw> &flaw() const { return m_flaw; }
    /// The provider and name of each key and KMS plugin, in the order of the file and without duplicates.
    [[nodiscard]] QList<EncryptedBy> names() const;
    /// The key with which an API server encrypts `resource`; std::nullopt if it stores it unencrypted.
    [[nodiscard]] std::optional<EncryptedBy> keyForWriting(const QByteArray &resource) const;
    /// Whether an API server with this file can read an object of `resource` that is encrypted `by` this key.
    /// An empty `by` means unencrypted, which needs the provider `identity` if the file lists the resource.
    [[nodiscard]] bool canRead(const QByteArray &resource, const std::optional<EncryptedBy> &by) const;
    /// Whether this is the first key of some entry, which the API server uses to encrypt new objects.
    [[nodiscard]] bool isUsedForWriting(const EncryptedBy &by) const;

    /// Decrypts `value`, which is stored under the etcd key `key`. Tries every encryption key of that
    /// provider and name, for any resource. aescbc cannot detect a wrong key, so its result must also look
    /// like an object.
    [[nodiscard]] Decrypted decrypt(QByteArrayView value, QByteArrayView key) const;
    /// Like an API server, this tries only the keys that are listed for `resource`.
    [[nodiscard]] std::optional<QByteArray> decryptAs(const QByteArray &resource, QByteArrayView value,
                                                      QByteArrayView key) const;
    /// Returns the value to store under `key`, with a random nonce. std::nullopt if there is no such key.
    [[nodiscard]] std::optional<QByteArray> encrypt(QByteArrayView clear, QByteArrayView key,
                                                    const EncryptedBy &by) const;
    /// Like encrypt(), but uses the encryption key that decrypts `former`, the current value of `key`.
    [[nodiscard]] std::optional<QByteArray> encryptLike(QByteArrayView former, QByteArrayView clear,
                                                        QByteArrayView key) const;

private:
    std::vector<EncryptionEntry> m_entries;
    std::optional<EncryptionFileFlaw> m_flaw;
};

/// Decrypts `value`, or returns it unchanged if it is not encrypted. `keys` may be null.
[[nodiscard]] Decrypted clearValue(const QByteArray &value, QByteArrayView key, const EncryptionKeys *keys);

} // namespace etcdscope
