// SPDX-License-Identifier: Apache-2.0
#include "ui/text/kubernetes/objectfaulttext.h"

#include "core/kubernetes/storedversions.h"
#include "ui/text/decodingtext.h"
#include "ui/text/encryptiontext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"

namespace etcdscope {

QString ObjectFaultText::title(ObjectFault fault)
{
    switch (fault) {
    case ObjectFault::Undecodable:
        return tr("Cannot be decoded");
    case ObjectFault::WrongKind:
        return tr("Kind does not match folder");
    case ObjectFault::InvalidQuantity:
        return tr("Invalid quantity");
    case ObjectFault::NotDecryptable:
        return tr("Cannot be decrypted");
    case ObjectFault::RemovedVersion:
        return tr("Stored in a removed API version");
    case ObjectFault::Misnamed:
        return tr("Name does not match key");
    case ObjectFault::Stuck:
        return tr("Stuck terminating");
    case ObjectFault::NamespaceGone:
        break;
    }
    return tr("Missing namespace");
}

QString ObjectFaultText::summary(const ObjectFinding &finding)
{
    const ObjectHead &head = finding.head;
    const ObjectDefect defect = head.defect.value_or(ObjectDefect());
    const QString used = EncryptionText::name(finding.encryptedBy.value_or(EncryptedBy()));
    switch (finding.fault) {
    case ObjectFault::Undecodable:
        return finding.isNoObject
                   ? tr("The value is not a Kubernetes object, but it is in a folder of objects.")
                   : DecodingText::notDecoded(defect.error);
    case ObjectFault::WrongKind:
        return tr("The value is of the kind %1 (%2), but the folder is for %3.")
            .arg(shortName(head.kind), shortName(head.apiVersion), shortName(finding.resource));
    case ObjectFault::InvalidQuantity:
        return tr("%1 in %2", "a quantity, a field").arg(shortName(defect.text), shortName(defect.field));
    case ObjectFault::NotDecryptable:
        if (finding.problem == DecryptionProblem::MissingKey)
            return finding.encryptedBy
                       ? tr("The file does not have %1 for this resource.", "an encryption key").arg(used)
                       : tr("The object is not encrypted, and the file lacks the provider identity for this "
                            "resource.");
        if (finding.isKeyMisplaced)
            return tr("The file has several keys named %1. The one that decrypts this object is listed for "
                      "another resource.")
                .arg(used);
        if (finding.isKeyProven)
            return tr("%1 decrypts other objects, but not this one. The value is damaged, or it was copied "
                      "from another etcd key.")
                .arg(used);
        return tr("%1 decrypts no object of this resource. The file probably has another key of the same "
                  "name. "
                  "Otherwise the value is damaged, or it was copied from another etcd key.")
            .arg(used);
    case ObjectFault::RemovedVersion:
        if (const QString release = QString::fromLatin1(releaseThatRemoved(head.apiVersion, head.kind));
            !release.isEmpty())
            return tr("It is stored as %1, which was removed in Kubernetes %2.")
                .arg(shortName(head.apiVersion), release);
        return tr("It is stored as %1, which its CRD no longer has.").arg(shortName(head.apiVersion));
    case ObjectFault::Misnamed:
        return head.name.isEmpty()
                   ? tr("The object has no name.")
                   : tr("The object is named %1.")
                         .arg(shortName(head.nameSpace + (head.nameSpace.isEmpty() ? "" : "/") + head.name));
    default:
        break;
    }
    if (const qint64 count = finding.contents.count;
        count > 0 && (finding.fault == ObjectFault::NamespaceGone || !head.finalizers.isEmpty()))
        return tr("Remaining: %1").arg(tr("%1 object(s)", nullptr, int(count)).arg(formatNumber(count)));
    QStringList finalizers;
    for (const QByteArray &finalizer : head.finalizers)
        finalizers += shortName(finalizer);
    return finalizers.isEmpty() ? tr("It has no finalizers.")
                                : tr("Blocked by finalizers: %1").arg(finalizers.join(tr(", ")));
}

QString ObjectFaultText::summary(const EncryptionFileFlaw &flaw)
{
    switch (flaw.cause) {
    case EncryptionFileFlaw::Cause::ApiVersion:
        return tr("apiVersion must be apiserver.config.k8s.io/v1.");
    case EncryptionFileFlaw::Cause::EmptyList:
        return tr("The list is empty.");
    case EncryptionFileFlaw::Cause::ResourceName:
        return tr(
            "The resource name is not allowed. Valid examples are secrets, deployments.apps and *.apps.");
    case EncryptionFileFlaw::Cause::Overlap:
        return tr("The resource is listed twice, or a wildcard in the same or an earlier entry covers it.");
    case EncryptionFileFlaw::Cause::ProviderCount:
        return tr("Each item under providers must have exactly one provider.");
    }
    return {};
}

} // namespace etcdscope
