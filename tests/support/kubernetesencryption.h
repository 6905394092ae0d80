// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/encryption/encryption.h"

#include <QByteArray>
#include <QFile>
#include <QIODevice>
#include <QString>

#include <memory>

namespace etcdscope::testing {

// Encryption at rest for tests that link the room `values`.

/// The 32 bytes of the key of "aescbc" (key1), "aesgcm" (key2) or "secretbox" (key3).
inline QByteArray encryptionSecret(const QByteArray &provider)
{
    return QByteArray(provider + "-key-only-for-tests").leftJustified(32, '.');
}

/// It encrypts Secrets with key2, and also reads key3, key1 and those in the clear.
inline QByteArray encryptionConfiguration()
{
    const auto provider = [](const QByteArray &name, const QByteArray &keyName) -> QByteArray {
        return "  - " + name + ":\n      keys:\n      - name: " + keyName +
               "\n        secret: " + encryptionSecret(name).toBase64() + '\n';
    };
    return "apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n"
           "- resources: [secrets]\n  providers:\n" +
           provider("aesgcm", "key2") + provider("secretbox", "key3") + provider("aescbc", "key1") +
           "  - identity: {}\n";
}

/// Writes it into a folder, and returns the path of the file.
inline QString writeEncryptionConfiguration(const QString &folder,
                                            const QByteArray &text = encryptionConfiguration())
{
    QFile file(folder + QStringLiteral("/encryption-config.yaml"));
    return file.open(QIODevice::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
}

inline std::shared_ptr<const EncryptionKeys> encryptionKeys()
{
    static const std::shared_ptr<const EncryptionKeys> keys =
        EncryptionKeys::parse(encryptionConfiguration()).keys;
    return keys;
}

/// Returns what an API server stores under the etcd key `key`. Each call gives other bytes.
inline QByteArray encrypted(const QByteArray &value, const QByteArray &key,
                            const QByteArray &provider = "aesgcm")
{
    const char *const keyName = provider == "aescbc" ? "key1" : provider == "aesgcm" ? "key2" : "key3";
    return encryptionKeys()->encrypt(value, key, {provider, keyName}).value_or(QByteArray());
}

/// The automatic encoding that decrypts the value of `key`.
inline Encoding decrypting(const QByteArray &key)
{
    return {.encryptionKeys = encryptionKeys(), .key = key};
}

} // namespace etcdscope::testing
