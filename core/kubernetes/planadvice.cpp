// SPDX-License-Identifier: Apache-2.0
// What a plan advises for each object, and in which order they are applied.
#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/planentry.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QHash>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

constexpr QByteArrayView definitionKind = "CustomResourceDefinition.apiextensions.k8s.io";
constexpr QByteArrayView otherBuiltInKinds = "?";
constexpr QByteArrayView customKinds = "*";

constexpr QByteArrayView applyingOrder[] = {
    definitionKind,
    "Namespace",
    "ServiceAccount", // before Secrets: Kubernetes deletes a token Secret whose account is missing
    "Role.rbac.authorization.k8s.io",
    "RoleBinding.rbac.authorization.k8s.io",
    "NetworkPolicy.networking.k8s.io", // before Pods, so that none runs unprotected
    "ConfigMap",
    "Secret",
    "PersistentVolumeClaim",
    "ResourceClaimTemplate.resource.k8s.io",
    "ResourceClaim.resource.k8s.io",
    "Service", // before Pods, which get environment variables only for existing Services
    "Endpoints",
    "EndpointSlice.discovery.k8s.io",
    "Pod",
    "LimitRange", // after PVCs and Pods, which it could reject; before workloads, which need its defaults
    // From here to CronJob, an owned kind precedes its owner's kind, so that the owner adopts it.
    "ControllerRevision.apps",
    "ReplicationController",
    "ReplicaSet.apps",
    "Deployment.apps",
    "StatefulSet.apps",
    "DaemonSet.apps",
    "Job.batch",
    "CronJob.batch",
    otherBuiltInKinds,
    customKinds,
    "ResourceQuota", // late, because a new or lowered quota rejects the objects that it covers
    "Event",
};

qsizetype applyingRank(const PlanEntry &entry)
{
    const QByteArray kind = entry.kind();
    const auto *place = std::ranges::find(applyingOrder, QByteArrayView(kind));
    if (place == std::end(applyingOrder))
        place =
            std::ranges::find(applyingOrder, entry.definition.isEmpty() ? otherBuiltInKinds : customKinds);
    return place - std::begin(applyingOrder);
}

bool hasAnnotation(const PlanEntry &entry, const char *name)
{
    return memberAt(entry.datum, {"metadata", "annotations"}).find(name) != nullptr;
}

bool isLeaderRecord(const PlanEntry &entry)
{
    return hasAnnotation(entry, "control-plane.alpha.kubernetes.io/leader") && !entry.datum.find("data") &&
           !entry.datum.find("subsets");
}

bool isMirrorPod(const PlanEntry &pod)
{
    return (pod.controller && pod.controller->kind == "Node") ||
           hasAnnotation(pod, "kubernetes.io/config.mirror");
}

bool isBareAccount(const PlanEntry &account)
{
    const Datum manifest = manifestOf(account.datum).datum;
    // Whether it has only apiVersion, kind, metadata.name and metadata.namespace. A member takes two items.
    return manifest.items.size() == 6 && memberAt(manifest, {"metadata"}).items.size() == 4;
}

bool isTokenSecret(const PlanEntry &secret)
{
    return memberAt(secret.datum, {"type"}).text == "kubernetes.io/service-account-token";
}

bool isGeneratedToken(const PlanEntry &secret)
{
    const Datum &account =
        memberAt(secret.datum, {"metadata", "annotations", "kubernetes.io/service-account.name"});
    return isTokenSecret(secret) &&
           isGeneratedName(secret.object.name.toStdString(), account.text + "-token-");
}

bool isDefaultRole(const PlanEntry &entry)
{
    return memberAt(entry.datum, {"metadata", "labels", "kubernetes.io/bootstrapping"}).text ==
           "rbac-defaults";
}

/// Matches objects that have no owner but are recreated automatically, by Kubernetes or by a lease's holder.
struct SelfMadeObject
{
    QByteArrayView kind;
    QByteArrayView keyEnd = {};
    bool (*applies)(const PlanEntry &entry) = nullptr;
};

constexpr SelfMadeObject selfMadeObjects[] = {
    {"ServiceAccount", "/default", isBareAccount},
    {"ConfigMap", "/kube-root-ca.crt"},
    {"ConfigMap", "/openshift-service-ca.crt"},
    {"ConfigMap", "/kube-system/extension-apiserver-authentication"},
    {"ConfigMap", "/kube-system/kube-apiserver-legacy-service-account-token-tracking"},
    {"ConfigMap", {}, isLeaderRecord},
    {"Secret", {}, isGeneratedToken},
    {"Service", "/default/kubernetes"},
    {"Endpoints", "/default/kubernetes"},
    {"Endpoints", {}, isLeaderRecord},
    {"EndpointSlice.discovery.k8s.io", "/default/kubernetes"},
    {"Pod", {}, isMirrorPod},
    {"Lease.coordination.k8s.io"},
    {"LeaseCandidate.coordination.k8s.io"},
    {"PodCertificateRequest.certificates.k8s.io"},
    {"Role.rbac.authorization.k8s.io", {}, isDefaultRole},
    {"RoleBinding.rbac.authorization.k8s.io", {}, isDefaultRole},
};

bool isSelfMade(const PlanEntry &entry)
{
    const QByteArray kind = entry.kind();
    return std::ranges::any_of(selfMadeObjects, [&](const SelfMadeObject &made) {
        return made.kind == kind && entry.object.key.endsWith(made.keyEnd) &&
               (made.applies == nullptr || made.applies(entry));
    });
}

bool wasTerminating(const PlanEntry &nameSpace)
{
    return !memberAt(nameSpace.datum, {"metadata", "deletionTimestamp"}).text.empty();
}

bool isMadeUp(const PlanEntry &nameSpace)
{
    return nameSpace.object.value.isEmpty();
}

bool hasPodFinished(const PlanEntry &pod)
{
    const std::string &phase = memberAt(pod.datum, {"status", "phase"}).text;
    return phase == "Succeeded" || phase == "Failed";
}

bool hasJobFinished(const PlanEntry &job)
{
    return std::ranges::any_of(
        memberAt(job.datum, {"status", "conditions"}).items, [](const Datum &condition) {
            const std::string &type = memberAt(condition, {"type"}).text;
            return (type == "Complete" || type == "Failed") && memberAt(condition, {"status"}).text == "True";
        });
}

bool losesAddress(const PlanEntry &service)
{
    return service.object.manifest.dropped.contains("spec.clusterIP");
}

QByteArrayList nodePortsOf(const Datum &service)
{
    QByteArrayList ports;
    for (const Datum &port : memberAt(service, {"spec", "ports"}).items)
        ports += memberAt(port, {"nodePort"}).bytes();
    return ports << memberAt(service, {"spec", "healthCheckNodePort"}).bytes();
}

QByteArray lostNodePorts(const PlanEntry &service)
{
    const QByteArrayList kept = nodePortsOf(service.object.manifest.datum);
    QByteArrayList ports = nodePortsOf(service.datum);
    ports.removeIf([&kept](const QByteArray &port) { return port.isEmpty() || kept.contains(port); });
    return ports.join(", ");
}

bool isPausedDeployment(const PlanEntry &deployment)
{
    return memberAt(deployment.datum, {"spec", "paused"}).text == "true";
}

/// Whether some Pods run an older template, because of a partition, OnDelete, or an unfinished rollout.
bool hasPartialRollout(const PlanEntry &workload)
{
    const Datum &status = memberAt(workload.datum, {"status"});
    const auto count = [&status](const char *name) {
        return memberAt(status, {name}).toSigned().value_or(0);
    };
    const Datum &partition =
        memberAt(workload.datum, {"spec", "updateStrategy", "rollingUpdate", "partition"});
    return count("updatedReplicas") < count("replicas") ||
           count("updatedNumberScheduled") < count("currentNumberScheduled") ||
           (partition.toSigned().value_or(0) > 0 &&
            memberAt(status, {"currentRevision"}).text != memberAt(status, {"updateRevision"}).text);
}

struct KindRemark
{
    QByteArrayView kind;
    PlannedObject::Remark remark;
    bool (*applies)(const PlanEntry &entry) = nullptr;
};

constexpr KindRemark kindRemarks[] = {
    {definitionKind, PlannedObject::Remark::Definition},
    {"Namespace", PlannedObject::Remark::NamespaceGone, isMadeUp},
    {"Namespace", PlannedObject::Remark::WasTerminating, wasTerminating},
    {"Secret", PlannedObject::Remark::NewToken, isTokenSecret},
    {"Service", PlannedObject::Remark::NewAddress, losesAddress},
    {"Pod", PlannedObject::Remark::RunsAgain, hasPodFinished},
    {"Job.batch", PlannedObject::Remark::RunsAgain, hasJobFinished},
    {"Deployment.apps", PlannedObject::Remark::Paused, isPausedDeployment},
    {"Deployment.apps", PlannedObject::Remark::PartialRollout, hasPartialRollout},
    {"StatefulSet.apps", PlannedObject::Remark::PartialRollout, hasPartialRollout},
    {"DaemonSet.apps", PlannedObject::Remark::PartialRollout, hasPartialRollout},
};

class PlanAdviser final
{
    using Advice = PlannedObject::Advice;
    using Remark = PlannedObject::Remark;

public:
    PlanAdviser(std::vector<PlanEntry> &entries, const EncryptionKeys *keys)
        : m_entries(entries)
        , m_keys(keys)
    {
        for (PlanEntry &entry : entries) {
            if (!entry.uid.isEmpty() && !entry.isImpossibleToRestore())
                m_byUid.insert(entry.uid, &entry);
            if (entry.datum.kind == Datum::Kind::Map)
                m_byName.insert({entry.kind(), entry.object.name}, &entry);
        }
    }

    void decideWhatToRestore()
    {
        for (PlanEntry &entry : m_entries) {
            if (!entry.isImpossibleToRestore() && entry.definition.isEmpty())
                adviseObject(entry);
        }
        for (PlanEntry &entry : m_entries) {
            if (!entry.definition.isEmpty())
                adviseCustomResource(entry);
        }
    }

private:
    [[nodiscard]] PlanEntry *findEntry(QByteArrayView kind, const QByteArray &name) const
    {
        return m_byName.value({kind.toByteArray(), name});
    }

    /// Whether the entry's controller is in the plan, and so will exist again. False for a cycle of owners.
    [[nodiscard]] bool hasControllerInPlan(const PlanEntry &entry) const
    {
        constexpr int maxOwners = 32;
        const PlanEntry *owned = &entry;
        for (int owners = 0; owners < maxOwners; ++owners) {
            owned = owned->controller ? m_byUid.value(owned->controller->uid) : nullptr;
            if (owned == nullptr)
                return owners > 0;
        }
        return false;
    }

    [[nodiscard]] Remark whyNotNeeded(const PlanEntry &entry) const
    {
        const QByteArray kind = entry.kind();
        if (kind == "Event")
            return Remark::Event;
        if (isSelfMade(entry))
            return Remark::MadeByKubernetes;
        if (kind == "Endpoints") {
            const PlanEntry *const service = findEntry("Service", entry.object.name);
            if (service != nullptr && !memberAt(service->datum, {"spec", "selector"}).items.empty())
                return Remark::FromService;
        }
        if (!hasControllerInPlan(entry))
            return Remark::None;
        // Restore a PersistentVolumeClaim even if its owner would recreate it, because it leads to the data.
        // The exception is a Pod's ephemeral claim: a new Pod refuses a claim that was not created for it.
        if (kind == "PersistentVolumeClaim" && entry.controller->kind != "Pod")
            return Remark::None;
        const bool isOfService =
            kind == "EndpointSlice.discovery.k8s.io" && entry.controller->kind == "Service";
        return isOfService ? Remark::FromService : Remark::Owned;
    }

    void adviseObject(PlanEntry &entry, const Datum *definition = nullptr) const
    {
        PlannedObject &object = entry.object;
        object.remark = whyNotNeeded(entry);
        if (object.remark == Remark::Owned)
            object.detail = entry.controller->kind;
        if (object.remark != Remark::None)
            object.advice = Advice::NotNeeded;
        else if (entry.datum.kind == Datum::Kind::Null)
            entry.datum = decodePlannedObject(object, m_keys);
        if (entry.datum.kind == Datum::Kind::Null)
            return;

        // If this is a claim on a volume with the policy Retain, keep it bound: a new volume has no data.
        const PlanEntry *const volume =
            findEntry("PersistentVolume", memberAt(entry.datum, {"spec", "volumeName"}).bytes());
        const bool isRetained =
            volume != nullptr &&
            memberAt(volume->datum, {"spec", "persistentVolumeReclaimPolicy"}).text == "Retain";
        object.manifest =
            manifestOf(entry.datum, isRetained ? BoundVolume::Kept : BoundVolume::Dropped, definition);
        if (object.advice == Advice::Restore)
            std::tie(object.remark, object.detail) = remarkOnRestored(entry, isRetained);
        if (entry.kind() == definitionKind)
            object.advice = Advice::NotNeeded; // until one of the CRD's objects is restored
    }

    /// The most important remark on an object that is restored, and the `detail` for it.
    [[nodiscard]] std::pair<Remark, QByteArray> remarkOnRestored(const PlanEntry &entry,
                                                                 bool isRetained) const
    {
        const QByteArray kind = entry.kind();
        if (!entry.invalidQuantity.isEmpty())
            return {Remark::InvalidQuantity, entry.invalidQuantity};
        if (kind == "PersistentVolumeClaim")
            return {isRetained ? Remark::VolumeRetained : Remark::ClaimOnly,
                    memberAt(entry.datum, {"spec", "volumeName"}).bytes()};
        if (const QByteArray ports = kind == "Service" ? lostNodePorts(entry) : QByteArray();
            !ports.isEmpty())
            return {Remark::NewNodePorts, ports};
        const auto *const own = std::ranges::find_if(kindRemarks, [&](const KindRemark &one) {
            return one.kind == kind && (one.applies == nullptr || one.applies(entry));
        });
        const bool hasOwn = own != std::end(kindRemarks);
        if (!entry.object.manifest.lost.isEmpty() && (!hasOwn || own->remark == Remark::NewAddress))
            return {Remark::UnknownFields, entry.object.manifest.lost.join(", ")};
        if (hasOwn)
            return {own->remark, {}};
        if (entry.controller)
            return {Remark::OwnerGone, entry.controller->kind};
        return {entry.definition.isEmpty() ? Remark::None : Remark::CustomResource, entry.definition};
    }

    /// Call this only after the CRDs have their manifests.
    void adviseCustomResource(PlanEntry &resource) const
    {
        PlanEntry *const definition = findEntry(definitionKind, resource.definition);
        if (!resource.isImpossibleToRestore())
            adviseObject(resource, definition != nullptr ? &definition->object.manifest.datum : nullptr);
        if (definition == nullptr)
            return;
        const Datum &kind = memberAt(definition->datum, {"spec", "names", "kind"});
        if (resource.isImpossibleToRestore() && !kind.text.empty())
            resource.object.kind = kind.bytes(); // replaces the plural name that was taken from the key
        if (resource.object.advice == Advice::Restore)
            definition->object.advice = Advice::Restore;
    }

    std::vector<PlanEntry> &m_entries;
    const EncryptionKeys *const m_keys;
    QHash<QByteArray, const PlanEntry *> m_byUid;
    QHash<std::pair<QByteArray, QByteArray>, PlanEntry *> m_byName; // decoded entries, by kind and name
};

} // namespace

std::vector<PlannedObject> advisedObjects(std::vector<PlanEntry> entries, const EncryptionKeys *keys)
{
    PlanAdviser(entries, keys).decideWhatToRestore();
    std::vector<std::pair<qsizetype, PlannedObject *>> ranked;
    for (PlanEntry &entry : entries) {
        if (entry.kind() != "PersistentVolume")
            ranked.emplace_back(applyingRank(entry), &entry.object);
    }
    std::ranges::sort(ranked, {}, [](const std::pair<qsizetype, PlannedObject *> &one) {
        return std::tie(one.first, one.second->kind, one.second->group, one.second->name, one.second->key);
    });
    std::vector<PlannedObject> objects;
    objects.reserve(ranked.size());
    for (const auto &[rank, object] : ranked)
        objects.push_back(std::move(*object));
    return objects;
}

} // namespace etcdscope
