// SPDX-License-Identifier: Apache-2.0
#include "ui/text/kubernetes/remarktext.h"

#include "core/base/printable.h"
#include "core/kubernetes/namespaceplan.h"
#include "core/kubernetes/objectmembers.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"

#include <QCoreApplication>

namespace etcdscope {

namespace {

class RemarkText
{
    Q_DECLARE_TR_FUNCTIONS(RemarkText)

public:
    using Remark = PlannedObject::Remark;

    explicit RemarkText(const PlannedObject &planned)
        : m_object(planned)
        , m_detail(printable(planned.detail))
        , m_keyName(printable(planned.encryptedBy.value_or(EncryptedBy()).keyName))
    {
    }

    [[nodiscard]] QString textForOneObject() const
    {
        switch (m_object.remark) {
        case Remark::None:
            return m_object.encryptedBy        ? tr("Decrypted with %1").arg(m_keyName)
                   : m_object.kind == "Secret" ? tr("Stored unencrypted")
                                               : QString();
        case Remark::MadeByKubernetes:
            return m_object.kind == "Lease"
                       ? tr("Recreated by its holder")
                       : tr("Kubernetes creates “%1” itself").arg(printable(m_object.name));
        case Remark::Event:
            return tr("Historical record only");
        case Remark::Owned:
            return m_detail == u"CronJob" ? tr("A past run of its CronJob")
                   : m_object.kind == "Secret"
                       ? tr("Recreated by its %1, possibly with other values").arg(m_detail)
                       : tr("Recreated by its %1").arg(m_detail);
        case Remark::OwnerGone:
            return tr("Its %1 is not restored").arg(m_detail);
        case Remark::FromService:
            return tr("Recreated from its Service");
        case Remark::NewAddress:
            return tr("Gets a new cluster IP");
        case Remark::NewNodePorts:
            return tr("Gets new node ports instead of %1").arg(m_detail);
        case Remark::Paused:
            return tr("Paused: starts no Pods");
        case Remark::PartialRollout:
            return tr("Unfinished rollout: all Pods get the new template");
        case Remark::ClaimOnly:
            return tr("Restores the claim, not its data");
        case Remark::VolumeRetained:
            return tr("Waits for its retained volume %1").arg(m_detail);
        case Remark::Definition:
            return m_object.advice == PlannedObject::Advice::Restore
                       ? tr("Defines custom resources of the namespace")
                       : tr("None of its objects is restored");
        case Remark::CustomResource:
            return tr("Needs its CRD in the cluster");
        case Remark::RunsAgain:
            return tr("Already completed; will run again");
        case Remark::NewToken:
            return tr("Gets a new token");
        case Remark::WasTerminating:
            return tr("Was being deleted: objects may be missing");
        case Remark::NamespaceGone:
            return tr("Was not stored: restored without labels");
        case Remark::UnknownFields:
            return tr("Loses %1").arg(m_detail);
        case Remark::InvalidQuantity:
            return tr("Invalid quantity in %1").arg(m_detail);
        case Remark::Undecodable:
            return tr("Cannot be decoded");
        case Remark::UnknownKind:
            return tr("Unknown schema");
        case Remark::Misplaced:
            return tr("Named %1").arg(m_detail);
        case Remark::Encrypted:
            break;
        }
        switch (m_object.problem.value_or(DecryptionProblem::NoKeys)) {
        case DecryptionProblem::NoKeys:
            return tr("Encrypted with %1").arg(m_keyName);
        case DecryptionProblem::MissingKey:
            return tr("Encrypted with %1, which the file lacks").arg(m_keyName);
        case DecryptionProblem::Kms:
            return tr("Encrypted by the KMS plugin %1").arg(m_keyName);
        case DecryptionProblem::Rejected:
            break;
        }
        return tr("The file's %1 does not decrypt it").arg(m_keyName);
    }

    [[nodiscard]] QString textForSeveralObjects() const
    {
        switch (m_object.remark) {
        case Remark::None:
            return {};
        case Remark::MadeByKubernetes:
            return m_object.kind == "Lease" ? tr("Recreated by their holders")
                                            : tr("Kubernetes creates them itself");
        case Remark::Owned:
            return m_detail == u"CronJob" ? tr("Past runs of CronJobs")
                   : m_object.kind == "Secret"
                       ? tr("Recreated by their controllers, possibly with other values")
                       : tr("Recreated by their controllers");
        case Remark::OwnerGone:
            return tr("Their controllers are not restored");
        case Remark::FromService:
            return tr("Recreated from their Services");
        case Remark::NewAddress:
            return tr("They get new cluster IPs");
        case Remark::NewNodePorts:
            return tr("They get new node ports");
        case Remark::ClaimOnly:
            return tr("Restores the claims, not their data");
        case Remark::VolumeRetained:
            return tr("They wait for their retained volumes");
        case Remark::Definition:
            return m_object.advice == PlannedObject::Advice::Restore
                       ? tr("They define custom resources of the namespace")
                       : tr("None of their objects is restored");
        case Remark::CustomResource:
            return tr("They need their CRD in the cluster");
        case Remark::RunsAgain:
            return tr("Already completed; will run again");
        case Remark::NewToken:
            return tr("They get new tokens");
        case Remark::UnknownFields:
            return tr("They lose fields");
        case Remark::InvalidQuantity:
            return tr("They have invalid quantities");
        case Remark::UnknownKind:
            return tr("Unknown schema");
        case Remark::Misplaced:
            return tr("Their names do not match their keys");
        case Remark::Encrypted:
            return m_object.problem == DecryptionProblem::MissingKey ||
                           m_object.problem == DecryptionProblem::Rejected
                       ? tr("The chosen file does not decrypt them")
                       : tr("Encrypted");
        case Remark::Undecodable:
            return tr("They cannot be decoded");
        case Remark::Paused:
        case Remark::PartialRollout:
        case Remark::Event:
        case Remark::WasTerminating:
        case Remark::NamespaceGone:
            break;
        }
        return textForOneObject();
    }

    [[nodiscard]] QString advice() const
    {
        switch (m_object.remark) {
        case Remark::ClaimOnly:
            return memberAt(m_object.manifest.datum, {"spec", "volumeName"}).text.empty()
                       ? tr("The claim is restored without its data. Restore the data from a volume backup.")
                       : tr("The claim is restored without its data, and waits until the volume %1 exists "
                            "and is available.")
                             .arg(m_detail);
        case Remark::VolumeRetained:
            return tr("The volume %1 is retained, so it may still have the data. The claim waits for it. If "
                      "the "
                      "volume is Released, remove uid and resourceVersion from its spec.claimRef.")
                .arg(m_detail);
        case Remark::RunsAgain:
            return tr("It had already completed, and will run again when applied.");
        case Remark::NewNodePorts:
            return tr("It gets new node ports instead of %1. If a firewall or a load balancer uses the old "
                      "ports, add them to the manifest.")
                .arg(m_detail);
        case Remark::Paused:
            return tr("It is paused, so it starts no Pods until you run kubectl rollout resume. Check its "
                      "template first: it may be newer than what the Pods ran.");
        case Remark::PartialRollout:
            return tr("Its rollout was unfinished. All Pods are recreated with the new template, including "
                      "those that ran an older one. Check the template before you apply it.");
        case Remark::NewToken:
            return tr("It gets a new token, because the old one is not valid for the new account.");
        case Remark::WasTerminating:
            return tr(
                "It was being deleted, so some of its objects may be gone already. An older revision or "
                "snapshot may have more.");
        case Remark::NamespaceGone:
            return tr("Only its objects are stored. It is restored without its labels and annotations.");
        case Remark::InvalidQuantity:
            return tr("%1 is not a valid quantity. Correct it in the file, or the object is rejected.")
                .arg(m_detail);
        case Remark::Undecodable:
            return tr("It cannot be decoded. An older revision or snapshot may have an intact copy.");
        case Remark::UnknownKind:
            return tr("It is stored as protobuf, and the names of its fields are not known.");
        case Remark::Misplaced:
            return tr("It is named %1, unlike its key, and would overwrite that object.").arg(m_detail);
        case Remark::Encrypted:
            return decryptionAdvice();
        default:
            return {};
        }
    }

    [[nodiscard]] QString loss() const
    {
        return tr("These fields are newer than Kubernetes %1 or are not UTF-8, and are not kept as stored: "
                  "%2.")
            .arg(QLatin1String(newestKubernetes()), printable(m_object.manifest.lost.join(", ")));
    }

private:
    [[nodiscard]] QString decryptionAdvice() const
    {
        switch (m_object.problem.value_or(DecryptionProblem::NoKeys)) {
        case DecryptionProblem::NoKeys:
            return tr("Decrypting needs %1 from the API server's EncryptionConfiguration.").arg(m_keyName);
        case DecryptionProblem::MissingKey:
            return tr("Decrypting needs %1, which this EncryptionConfiguration lacks. One from that time may "
                      "have it.")
                .arg(m_keyName);
        case DecryptionProblem::Kms:
            return tr("Decrypting needs an API server with the KMS plugin %1.").arg(m_keyName);
        case DecryptionProblem::Rejected:
            break;
        }
        return tr("%1 of this EncryptionConfiguration does not decrypt it. Another key had that name, or the "
                  "value is damaged or was copied.")
            .arg(m_keyName);
    }

    const PlannedObject &m_object;
    const QString m_detail;
    const QString m_keyName;
};

} // namespace

QString remarkText(const PlannedObject &object)
{
    return RemarkText(object).textForOneObject();
}

QString sharedRemarkText(const PlannedObject &object)
{
    return RemarkText(object).textForSeveralObjects();
}

QString remarkAdvice(const PlannedObject &object)
{
    const RemarkText text(object);
    return QString(text.advice() + u' ' + (object.manifest.lost.isEmpty() ? QString() : text.loss()))
        .trimmed();
}

bool needsAttention(const PlannedObject &object)
{
    return !remarkAdvice(object).isEmpty();
}

} // namespace etcdscope
