// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QCborMap>
#include <QCborValue>

namespace etcdscope::testing {

// The Secret shop/db with a password and the user "app", in each form in which it is stored.

inline QByteArray jsonSecret(const QByteArray &password)
{
    return R"({"apiVersion":"v1","data":{"password":")" + password.toBase64() +
           R"(","user":"YXBw"},"kind":"Secret","metadata":{"name":"db","namespace":"shop","uid":"7"}})" +
           '\n';
}

inline QByteArray yamlSecret(const QByteArray &password)
{
    return "apiVersion: v1\nkind: Secret\nmetadata:\n  name: db\nstringData:\n  password: " + password +
           "\n  user: app\n";
}

/// As `kubectl apply` leaves it, with a copy of the password in an annotation.
inline QByteArray protobufSecret(const QByteArray &password)
{
    const auto field = [](int number, const QByteArray &bytes) {
        QByteArray head(1, char((number * 8) + 2));
        qsizetype size = bytes.size();
        for (; size >= 128; size /= 128)
            head += char(128 + (size % 128));
        return QByteArray(head + char(size) + bytes);
    };
    const auto member = [&field](int number, const QByteArray &name, const QByteArray &value) {
        return field(number, field(1, name) + field(2, value));
    };
    const QByteArray metadata =
        field(1, "db") + field(3, "shop") +
        member(12, "kubectl.kubernetes.io/last-applied-configuration", jsonSecret(password));
    return QByteArray("k8s\0", 4) + member(1, "v1", "Secret") +
           field(2, field(1, metadata) + member(2, "password", password) + member(2, "user", "app") +
                        field(3, "Opaque"));
}

inline QByteArray cborSecret(const QByteArray &password)
{
    const auto word = [](const char *text) { return QCborValue(QByteArray(text)); };
    const QCborMap data{{word("password"), QCborValue(QCborKnownTags::ExpectedBase64, password)},
                        {word("user"), QCborValue(QCborKnownTags::ExpectedBase64, word("app"))}};
    const QCborMap object{{word("data"), data},
                          {word("kind"), word("Secret")},
                          {word("metadata"), QCborMap{{word("name"), word("db")}}},
                          {word("apiVersion"), word("v1")}};
    return QCborValue(QCborKnownTags::Signature, object).toCbor();
}

/// Whether `shown` has the password as text, in Base64 or in hex.
inline bool revealsPassword(const QByteArray &shown, const QByteArray &password)
{
    const QByteArray start = password.left(6);
    return shown.contains(start) || shown.contains(start.toBase64()) || shown.contains(start.toHex()) ||
           shown.contains(start.left(4).toHex(' '));
}

} // namespace etcdscope::testing
