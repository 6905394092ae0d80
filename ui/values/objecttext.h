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

/// The sentences about one Kubernetes object that is shown or edited. All are plain text.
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
    /// Why an edit is neither saved nor staged. `damage` is from objectDamageOf().
    [[nodiscard]] static QString refusal(const DecodingError &damage);
    /// The warning beside the button that writes an object.
    [[nodiscard]] static QString bypassWarning();
    /// Replaces bypassWarning() if the write makes an unreadable object readable.
    [[nodiscard]] static QString repairWarning();
};

} // namespace etcdscope
