// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <QString>

namespace etcdscope {

struct DecodedValue;
struct DecodingError;
struct ObjectDefect;
struct ValueText;

/// The messages about a Kubernetes object that is shown or edited. All are plain text.
struct ObjectText
{
    Q_DECLARE_TR_FUNCTIONS(ObjectText)

public:
    /// Notes for the user: which key decrypted the object, and which unknown fields are shown by number.
    [[nodiscard]] static QString remarks(const ValueText &shown);
    /// Names an encrypted object by its etcd key, and says why it is not decrypted. Empty unless `value` has
    /// a decryptionProblem.
    [[nodiscard]] static QString notDecrypted(const DecodedValue &value, const QByteArray &key);
    /// Why an API server cannot read an object. Empty if the check only hit our own size or depth limit.
    [[nodiscard]] static QString defect(const ObjectDefect &defect);
    /// The message that refuses an edit after which an API server could not read the object.
    [[nodiscard]] static QString refusal(const DecodingError &damage);
    /// The warning that a direct write bypasses the Kubernetes API server. It is shown beside the button.
    [[nodiscard]] static QString bypassWarning();
    /// Replaces bypassWarning() if the write makes an unreadable object readable.
    [[nodiscard]] static QString repairWarning();
};

} // namespace etcdscope
