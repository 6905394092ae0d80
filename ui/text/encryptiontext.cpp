// SPDX-License-Identifier: Apache-2.0
#include "ui/text/encryptiontext.h"

#include "core/base/printable.h"
#include "ui/text/format.h"
#include "ui/text/textfaultsentence.h"

#include <QDir>

namespace etcdscope {

QString EncryptionText::name(const EncryptedBy &by)
{
    return QStringLiteral("%1 (%2)").arg(printable(by.keyName.left(80)), printable(by.provider.left(20)));
}

QString EncryptionText::problem(DecryptionProblem problem, const EncryptedBy &by)
{
    if (by.keyName.isEmpty())
        return tr("This object is encrypted, but damaged: the name of its key is missing.");
    switch (problem) {
    case DecryptionProblem::NoKeys:
        return tr("This object is encrypted with %1. Reading it needs the API server's "
                  "EncryptionConfiguration.")
            .arg(name(by));
    case DecryptionProblem::MissingKey:
        return tr("This object is encrypted with %1. The EncryptionConfiguration has no such key; an older "
                  "or newer one may have it.")
            .arg(name(by));
    case DecryptionProblem::Kms:
        return tr("This object is encrypted through the KMS plugin “%1”. Only that key management service "
                  "can decrypt it.")
            .arg(printable(by.keyName.left(80)));
    case DecryptionProblem::Rejected:
        break;
    }
    return (by.provider == "aesgcm"
                ? tr("The key %1 does not decrypt this object. Another key had the same name, the value is "
                     "damaged, or it was copied from another place in etcd.")
                : tr("The key %1 does not decrypt this object. Another key had the same name, or the value "
                     "is damaged."))
        .arg(name(by));
}

QString EncryptionText::fileErrorCause(const EncryptionFileError &error)
{
    using enum EncryptionFileError::Cause;
    const QString line = formatNumber(error.line);
    switch (error.cause) {
    case Unreadable:
        return textFaultSentence(error.fault);
    case TooLarge:
        return error.fault.cause == TextFault::Cause::TooLarge
                   ? textFaultSentence(error.fault)
                   : tr("It has too many entries for an EncryptionConfiguration.");
    case Malformed:
        return tr("It is not valid YAML or JSON (line %1: %2).").arg(line, error.detail);
    case OtherKind:
        return error.detail.isEmpty()
                   ? tr("It does not say “kind: EncryptionConfiguration”. Choose the file that the API "
                        "server gets with --encryption-provider-config.")
                   : tr("Its kind is %1, not EncryptionConfiguration. Choose the file that the API server "
                        "gets with --encryption-provider-config.")
                         .arg(error.detail);
    case Misshapen:
        return error.detail == u"providers"
                   ? tr("At line %1, a list of providers is expected: aescbc, aesgcm, secretbox, kms or "
                        "identity.")
                         .arg(line)
                   : tr("At line %1, “%2” is missing or has the wrong form.").arg(line, error.detail);
    case InvalidKey:
        return error.detail == u"secretbox"
                   ? tr("The secret in line %1 is not the Base64 of 32 bytes.").arg(line)
                   : tr("The secret in line %1 is not the Base64 of 16, 24 or 32 bytes.").arg(line);
    case NoKeys:
        break;
    }
    return tr("It has no key, so an API server with this file encrypts nothing.");
}

QString EncryptionText::fileError(const QString &path, const EncryptionFileError &error)
{
    return tr("%1 cannot be used for decrypting. %2")
        .arg(QDir::toNativeSeparators(path), fileErrorCause(error));
}

QString EncryptionText::chooseFileLabel()
{
    return tr("Choose EncryptionConfiguration…");
}

} // namespace etcdscope
