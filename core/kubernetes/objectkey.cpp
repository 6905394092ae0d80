// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/objectkey.h"

#include <QByteArrayList>
#include <QHash>

namespace etcdscope {

namespace {

QHash<QByteArray, QByteArray> kindsByResourcePath()
{
    QHash<QByteArray, QByteArray> kinds{
        {"minions", "Node"},
        {"controllers", "ReplicationController"},
        {"ingress", "Ingress"},
        {"services/specs", "Service"},
        {"services/endpoints", "Endpoints"},
        {"apiextensions.k8s.io/customresourcedefinitions", "CustomResourceDefinition"},
        {"apiregistration.k8s.io/apiservices", "APIService"}};
    const QByteArrayList regular =
        QByteArray("CertificateSigningRequest ClusterRole ClusterRoleBinding ConfigMap ControllerRevision "
                   "CronJob CSIDriver CSINode CSIStorageCapacity DaemonSet Deployment DeviceClass "
                   "EndpointSlice Event FlowSchema HorizontalPodAutoscaler IngressClass IPAddress Job Lease "
                   "LimitRange MutatingWebhookConfiguration Namespace NetworkPolicy PersistentVolume "
                   "PersistentVolumeClaim Pod PodDisruptionBudget PodTemplate PriorityClass "
                   "PriorityLevelConfiguration ReplicaSet ResourceClaim ResourceClaimTemplate ResourceQuota "
                   "ResourceSlice Role RoleBinding RuntimeClass Secret ServiceAccount ServiceCIDR "
                   "StatefulSet StorageClass ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding "
                   "ValidatingWebhookConfiguration VolumeAttachment VolumeAttributesClass")
            .split(' ');
    for (const QByteArray &kind : regular) {
        QByteArray plural = kind.toLower();
        if (plural.endsWith('y'))
            plural.replace(plural.size() - 1, 1, "ie");
        else if (plural.endsWith('s'))
            plural += 'e';
        kinds.insert(plural + 's', kind);
    }
    return kinds;
}

} // namespace

std::optional<StoredObject> objectNamedBy(const QByteArray &key)
{
    static const QHash<QByteArray, QByteArray> kinds = kindsByResourcePath();
    if (usualResourceFolder(key).isEmpty())
        return std::nullopt;
    QByteArrayList parts = key.split('/').mid(2);
    QByteArray kind = kinds.value(parts.first());
    if (kind.isEmpty()) {
        kind = kinds.value(parts.first() + '/' + parts.at(1));
        parts.removeFirst();
    }
    parts.removeFirst();
    if (kind.isEmpty() || parts.isEmpty() || parts.size() > 2 || parts.contains(QByteArray()))
        return std::nullopt;
    return StoredObject{.kind = kind, .nameSpace = parts.value(parts.size() - 2), .name = parts.last()};
}

} // namespace etcdscope
