// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encryption/encryption.h"

#include <QCoreApplication>
#include <QString>

namespace etcdscope {

/// User-visible texts about Kubernetes' encryption at rest, for the window and the command line.
class EncryptionText final
{
    Q_DECLARE_TR_FUNCTIONS(EncryptionText)

public:
    /// "key2 (aesgcm)"
    [[nodiscard]] static QString name(const EncryptedBy &by);
    /// Explains why a value cannot be decrypted. The sentences call the value "this object".
    [[nodiscard]] static QString problem(DecryptionProblem problem, const EncryptedBy &by);
    /// Explains why the EncryptionConfiguration at `path` cannot be used. The sentences name the file.
    [[nodiscard]] static QString fileError(const QString &path, const EncryptionFileError &error);
    [[nodiscard]] static QString chooseFileLabel();

private:
    [[nodiscard]] static QString fileErrorCause(const EncryptionFileError &error);
};

} // namespace etcdscope
