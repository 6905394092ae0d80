// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encryption.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// The words for Kubernetes' encryption at rest, in the window and on the command line.
class EncryptionText final
{
    Q_DECLARE_TR_FUNCTIONS(EncryptionText)

public:
    /// "key2 (aesgcm)"
    [[nodiscard]] static QString name(const EncryptedBy &by);
    /// Whole sentences that say why "this object" is not decrypted.
    [[nodiscard]] static QString problem(DecryptionProblem problem, const EncryptedBy &by);
    /// Whole sentences that name the file.
    [[nodiscard]] static QString fileError(const QString &path, const EncryptionFileError &error);
    /// The words of a button or a link.
    [[nodiscard]] static QString chooseFile();

private:
    [[nodiscard]] static QString cause(const EncryptionFileError &error);
};

} // namespace etcdscope
