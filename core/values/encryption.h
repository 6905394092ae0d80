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

/// std::nullopt for a value that is not encrypted. Looks only at its first bytes. The name of a key ends
/// at its first colon, unless that is in a time.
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
    enum class Cause {
        Unreadable, ///< see `fault`
        TooLarge,   ///< beyond maxFileBytes, or with thousands of keys
        Malformed,  ///< it is no YAML or JSON; `detail` may have libyaml's words
        OtherKind,  ///< `detail` is the kind that the file has, if that is known to be no key
        Misshapen,  ///< `detail` is our name of the field that is missing or has the wrong form
        InvalidKey, ///< it is no Base64 of a fitting length; `detail` is its provider
        NoKeys,     ///< it names only the provider identity, or none
    };

    Cause cause = Cause::Unreadable;
    qsizetype line = 0; ///< from 1; 0 = unknown
    QString detail = {};
    TextFault fault = {};
};

/// Why an API server does not start with a file, although its keys can be used to decrypt.
struct EncryptionFileFlaw
{
    enum class Cause {
        ApiVersion,
        EmptyList,
        ResourceName, ///< such as "Secrets" or "*"
        Overlap, ///< a resource is listed twice in one entry, or beside or after a wildcard that covers it
        ProviderCount, ///< an item of `providers` does not have exactly one
    };

    Cause cause = Cause::ApiVersion;
    qsizetype line = 0; ///< from 1
};

struct EncryptionEntry;

/// The keys of an EncryptionConfiguration. They never change, so threads share them. They stay in memory, and
/// are overwritten there at the end.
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

    /// Takes YAML or JSON. Blocks.
    [[nodiscard]] static Reading read(const QString &path);
    [[nodiscard]] static Reading parse(const QByteArray &contents);

    explicit EncryptionKeys(std::vector<EncryptionEntry> entries,
                            std::optional<EncryptionFileFlaw> flaw = {});
    ~EncryptionKeys();

    /// The first one found. Unknown fields and the settings of KMS are not checked.
    [[nodiscard]] const std::optional<EncryptionFileFlaw> &flaw() const { return m_flaw; }
    /// In the order of the file, each once. Plugins of KMS are among them.
    [[nodiscard]] QList<EncryptedBy> names() const;
    /// What an API server with this file encrypts a resource with. std::nullopt = it stores it in the clear.
    [[nodiscard]] std::optional<EncryptedBy> writesWith(const QByteArray &resource) const;
    /// Whether such a server has this provider and key for the resource. std::nullopt stands for a value in
    /// the clear, which needs the provider identity if the file names the resource.
    [[nodiscard]] bool reads(const QByteArray &resource, const std::optional<EncryptedBy> &by) const;
    /// Whether some entry of the file has this key first, so that new objects get it.
    [[nodiscard]] bool isWritten(const EncryptedBy &by) const;

    /// `value` is encrypted, and stored under the etcd key `key`. Every key of that provider and name is
    /// tried, whatever resource it is listed for. aescbc does not notice a wrong key, so its clear text must
    /// also begin like a stored object.
    [[nodiscard]] Decrypted decrypt(QByteArrayView value, QByteArrayView key) const;
    /// Like an API server, this tries only the keys that are listed for `resource`.
    [[nodiscard]] std::optional<QByteArray> decryptAs(const QByteArray &resource, QByteArrayView value,
                                                      QByteArrayView key) const;
    /// Returns the value to store under `key`, with a random nonce. std::nullopt if there is no such key.
    [[nodiscard]] std::optional<QByteArray> encrypt(QByteArrayView clear, QByteArrayView key,
                                                    const EncryptedBy &by) const;
    /// The same with the very key that decrypts `former`, which is stored under `key`.
    [[nodiscard]] std::optional<QByteArray> encryptLike(QByteArrayView former, QByteArrayView clear,
                                                        QByteArrayView key) const;

private:
    std::vector<EncryptionEntry> m_entries;
    std::optional<EncryptionFileFlaw> m_flaw;
};

/// Returns a value that is not encrypted as it is. `keys` may be null. With a problem, there are no bytes.
[[nodiscard]] Decrypted clearValue(const QByteArray &value, QByteArrayView key, const EncryptionKeys *keys);

} // namespace etcdscope
