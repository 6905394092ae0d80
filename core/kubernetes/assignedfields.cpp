// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/assignedfields.h"

#include "core/kubernetes/objectmembers.h"
#include "core/kubernetes/servedversion.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QByteArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QJsonValue>
#include <QVariant>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace etcdscope {

namespace {

/// The condition for dropping a field. managedFields lists only the fields that clients have sent. So a field
/// that it does not list was assigned by the API server or an admission controller.
enum class Dropping {
    Always,
    UnlessChosen,      ///< drop it unless managedFields lists it
    IfSurelyAssigned,  ///< like UnlessChosen, but keep it if the object has no managedFields at all
    IfSubresource,     ///< drop the status if isStatusAssigned()
    UnlessVolumeIsKept ///< drop it unless the caller passes BoundVolume::Kept
};

struct AssignedField
{
    std::string_view kind; ///< as qualifiedKind() returns it; empty = every kind
    std::string_view path; ///< the field's path, separated by spaces; * is each item of a list
    Dropping dropping = Dropping::Always;
    bool (*applies)(const Datum &object, const Datum &value) = nullptr;
};

bool isClusterAddress(const Datum &, const Datum &value)
{
    return (value.items.empty() ? value.text : value.items.front().text) != "None";
}

bool hasGeneratedSelector(const Datum &job, const Datum &)
{
    return memberAt(job, {"spec", "manualSelector"}).text != "true";
}

/// Whether `item` is the volume or mount that Kubernetes adds for the service account token. Before 1.21, it
/// was named after the account's Secret.
bool isTokenVolume(const Datum &pod, const Datum &item)
{
    const std::string &name = memberAt(item, {"name"}).text;
    return isGeneratedName(name, "kube-api-access-") ||
           isGeneratedName(name, memberAt(pod, {"spec", "serviceAccountName"}).text + "-token-");
}

bool isGeneratedSecret(const Datum &account, const Datum &reference)
{
    const std::string &owner = memberAt(account, {"metadata", "name"}).text;
    const std::string &name = memberAt(reference, {"name"}).text;
    return isGeneratedName(name, owner + "-token-") || isGeneratedName(name, owner + "-dockercfg-");
}

bool isAccountToken(const Datum &secret, const Datum &)
{
    return memberAt(secret, {"type"}).text == "kubernetes.io/service-account-token";
}

bool isBoundByController(const Datum &claim, const Datum &)
{
    return memberAt(claim, {"metadata", "annotations"}).find("pv.kubernetes.io/bound-by-controller") !=
           nullptr;
}

bool isAggregated(const Datum &role, const Datum &)
{
    return memberAt(role, {"aggregationRule"}).kind == Datum::Kind::Map;
}

/// The fields to drop, in this order. A rule that reads another field must precede the rule that drops it.
constexpr AssignedField assignedFields[] = {
    {"", "metadata uid"},
    {"", "metadata resourceVersion"},
    {"", "metadata generation"},
    {"", "metadata creationTimestamp"},
    {"", "metadata deletionTimestamp"},
    {"", "metadata deletionGracePeriodSeconds"},
    {"", "metadata ownerReferences"},
    {"", "metadata finalizers"},
    {"", "metadata selfLink"},
    {"", "metadata clusterName"},
    {"", "metadata annotations kubectl.kubernetes.io/last-applied-configuration"},
    {"", "status", Dropping::IfSubresource},

    {"Namespace", "metadata labels kubernetes.io/metadata.name"},
    {"Namespace", "spec finalizers"},

    {"Service", "spec clusterIP", Dropping::UnlessChosen, isClusterAddress},
    {"Service", "spec clusterIPs", Dropping::UnlessChosen, isClusterAddress},
    {"Service", "spec ipFamilies", Dropping::IfSurelyAssigned},
    // Keep a node port if in doubt: a conflict gives an error, but a changed port silently cuts off clients.
    {"Service", "spec ports * nodePort", Dropping::IfSurelyAssigned},
    {"Service", "spec healthCheckNodePort", Dropping::IfSurelyAssigned},
    {"Endpoints", "metadata annotations endpoints.kubernetes.io/last-change-trigger-time"},
    {"EndpointSlice.discovery.k8s.io",
     "metadata annotations endpoints.kubernetes.io/last-change-trigger-time"},

    {"Pod", "spec nodeName", Dropping::UnlessChosen},
    // Admission rejects the next three fields if they differ from the current PriorityClass or RuntimeClass.
    {"Pod", "spec priority"},
    {"Pod", "spec preemptionPolicy"},
    {"Pod", "spec overhead"},
    {"Pod", "spec ephemeralContainers"},
    {"Pod", "spec volumes *", Dropping::UnlessChosen, isTokenVolume},
    {"Pod", "spec containers * volumeMounts *", Dropping::UnlessChosen, isTokenVolume},
    {"Pod", "spec initContainers * volumeMounts *", Dropping::UnlessChosen, isTokenVolume},
    {"Pod", "metadata annotations cni.projectcalico.org/containerID"},
    {"Pod", "metadata annotations cni.projectcalico.org/podIP"},
    {"Pod", "metadata annotations cni.projectcalico.org/podIPs"},
    {"Pod", "metadata annotations k8s.ovn.org/pod-networks"},
    {"Pod", "metadata annotations k8s.v1.cni.cncf.io/network-status"},

    {"Job.batch", "spec selector", Dropping::Always, hasGeneratedSelector},
    {"Job.batch", "metadata labels controller-uid", Dropping::Always, hasGeneratedSelector},
    {"Job.batch", "metadata labels batch.kubernetes.io/controller-uid", Dropping::Always,
     hasGeneratedSelector},
    {"Job.batch", "spec template metadata labels controller-uid", Dropping::Always, hasGeneratedSelector},
    {"Job.batch", "spec template metadata labels batch.kubernetes.io/controller-uid", Dropping::Always,
     hasGeneratedSelector},
    {"Job.batch", "metadata annotations batch.kubernetes.io/job-tracking"},

    {"Deployment.apps", "metadata annotations deployment.kubernetes.io/revision"},
    {"ReplicaSet.apps", "metadata annotations deployment.kubernetes.io/revision"},
    {"ReplicaSet.apps", "metadata annotations deployment.kubernetes.io/revision-history"},
    {"ReplicaSet.apps", "metadata annotations deployment.kubernetes.io/desired-replicas"},
    {"ReplicaSet.apps", "metadata annotations deployment.kubernetes.io/max-replicas"},
    {"DaemonSet.apps", "metadata annotations deprecated.daemonset.template.generation"},
    {"StatefulSet.apps", "spec volumeClaimTemplates * status"},
    // autoscaling/v1 stores part of the status in these annotations.
    {"HorizontalPodAutoscaler.autoscaling",
     "metadata annotations autoscaling.alpha.kubernetes.io/conditions"},
    {"HorizontalPodAutoscaler.autoscaling",
     "metadata annotations autoscaling.alpha.kubernetes.io/current-metrics"},

    {"PersistentVolumeClaim", "spec volumeName", Dropping::UnlessVolumeIsKept, isBoundByController},
    {"PersistentVolumeClaim", "metadata annotations pv.kubernetes.io/bind-completed"},
    {"PersistentVolumeClaim", "metadata annotations pv.kubernetes.io/bound-by-controller"},
    {"PersistentVolumeClaim", "metadata annotations pv.kubernetes.io/migrated-to"},
    {"PersistentVolumeClaim", "metadata annotations volume.kubernetes.io/selected-node"},
    {"PersistentVolumeClaim", "metadata annotations volume.kubernetes.io/storage-provisioner"},
    {"PersistentVolumeClaim", "metadata annotations volume.kubernetes.io/storage-resizer"},
    {"PersistentVolumeClaim", "metadata annotations volume.beta.kubernetes.io/storage-provisioner"},
    {"PersistentVolume", "spec claimRef uid"},
    {"PersistentVolume", "spec claimRef resourceVersion"},
    {"PersistentVolume", "metadata annotations pv.kubernetes.io/bound-by-controller"},

    {"ServiceAccount", "secrets *", Dropping::Always, isGeneratedSecret},
    {"ServiceAccount", "imagePullSecrets *", Dropping::Always, isGeneratedSecret},
    {"ServiceAccount", "metadata annotations openshift.io/internal-registry-pull-secret-ref"},
    // Kubernetes deletes a token Secret that has the old ServiceAccount's uid. It refills the dropped data.
    {"Secret", "metadata annotations kubernetes.io/service-account.uid", Dropping::Always, isAccountToken},
    {"Secret", "metadata labels kubernetes.io/legacy-token-last-used", Dropping::Always, isAccountToken},
    {"Secret", "metadata labels kubernetes.io/legacy-token-invalid-since", Dropping::Always, isAccountToken},
    {"Secret", "data token", Dropping::Always, isAccountToken},
    {"Secret", "data ca.crt", Dropping::Always, isAccountToken},
    {"Secret", "data namespace", Dropping::Always, isAccountToken},

    {"ClusterRole.rbac.authorization.k8s.io", "rules", Dropping::Always, isAggregated},
    {"CertificateSigningRequest.certificates.k8s.io", "spec username"},
    {"CertificateSigningRequest.certificates.k8s.io", "spec uid"},
    {"CertificateSigningRequest.certificates.k8s.io", "spec groups"},
    {"CertificateSigningRequest.certificates.k8s.io", "spec extra"},
};

/// The nodes for one field in the fieldsV1 trees of managedFields. Empty = no client has set the field.
using FieldSets = std::vector<const Datum *>;

FieldSets setsOfMember(const FieldSets &sets, std::string_view name)
{
    FieldSets inner;
    for (const Datum *const set : sets) {
        if (const Datum *const member = set->find(std::string("f:").append(name)))
            inner.push_back(member);
    }
    return inner;
}

/// Whether the fieldsV1 key `name`, such as k:{"port":80,"protocol":"TCP"}, identifies the list item `item`.
bool namesListItem(const Datum &name, const Datum &item)
{
    if (!name.text.starts_with("k:"))
        return false;
    const QJsonObject members = QJsonDocument::fromJson(name.bytes().sliced(2)).object();
    return std::ranges::all_of(members.keys(), [&](const QString &key) {
        return memberAt(item, {key.toStdString()}).text == members[key].toVariant().toString().toStdString();
    });
}

FieldSets setsOfItem(const FieldSets &sets, const Datum &item)
{
    FieldSets inner;
    for (const Datum *const set : sets) {
        for (size_t i = 0; i + 1 < set->items.size(); i += 2) {
            if (namesListItem(set->items[i], item))
                inner.push_back(&set->items[i + 1]);
        }
    }
    return inner;
}

struct FieldDropper
{
    const AssignedField &field;
    const Datum &object;
    bool hasManagers = false;
    bool hasDropped = false;

    bool decideToDropField(const Datum &value, const FieldSets &sets)
    {
        if (field.applies != nullptr && !field.applies(object, value))
            return false;
        if (!sets.empty() || (field.dropping == Dropping::IfSurelyAssigned && !hasManagers))
            return false;
        hasDropped =
            hasDropped || (value.isScalar() ? value.kind != Datum::Kind::Null : !value.items.empty());
        return true;
    }

    /// Drops the fields at `path` below `parent`. Returns whether that has made `parent` empty.
    bool dropAtPath(Datum &parent, std::string_view path, const FieldSets &sets)
    {
        const size_t space = path.find(' ');
        const bool isLast = space == std::string_view::npos;
        const std::string_view name = path.substr(0, space);
        const std::string_view rest = isLast ? std::string_view() : path.substr(space + 1);
        const size_t before = parent.items.size();
        if (name != "*") {
            Datum *const value = writableMember(parent, name);
            const FieldSets inner = setsOfMember(sets, name);
            if (value != nullptr &&
                (isLast ? decideToDropField(*value, inner) : dropAtPath(*value, rest, inner)))
                takeMember(parent, name);
        } else if (parent.kind == Datum::Kind::List && isLast) {
            std::erase_if(parent.items,
                          [&](const Datum &item) { return decideToDropField(item, setsOfItem(sets, item)); });
        } else if (parent.kind == Datum::Kind::List) {
            for (Datum &item : parent.items)
                dropAtPath(item, rest, setsOfItem(sets, item));
        }
        return before > 0 && parent.items.empty();
    }
};

QByteArray droppedName(std::string_view path)
{
    constexpr std::string_view metadata = "metadata ";
    if (path.starts_with(metadata))
        path.remove_prefix(metadata.size());
    return QByteArray(path.data(), qsizetype(path.size())).replace(" *", "").replace(' ', '.');
}

/// Whether the cluster owns the object's status. In a custom resource without a status subresource, clients
/// write it. If in doubt, returns false: an API server just ignores a status that it does not accept.
bool isStatusAssigned(const Datum &object, const Datum &managers, const Datum *definition)
{
    if (definition != nullptr)
        return hasStatusSubresource(object, *definition);
    const QByteArray group = groupOfVersion(memberAt(object, {"apiVersion"}).bytes());
    const BuiltInResource *const builtIn = BuiltInResource::ofKind(memberAt(object, {"kind"}).bytes());
    if (!group.contains('.') || (builtIn != nullptr && builtIn->group == group))
        return true;
    return std::ranges::any_of(managers.items, [](const Datum &manager) {
        return memberAt(manager, {"subresource"}).text == "status";
    });
}

/// Removes from `list`, such as matchLabelKeys, the keys that an API server has merged into labelSelector: a
/// Pod with a key in both is rejected. The selector is kept, because it can be applied twice.
bool dropMergedLabelKeys(Datum &part, std::string_view list, std::string_view operation)
{
    Datum *const keys = writableMember(part, list);
    if (keys == nullptr || keys->kind != Datum::Kind::List) {
        bool hasDropped = false;
        for (Datum &inner : part.items)
            hasDropped |= dropMergedLabelKeys(inner, list, operation);
        return hasDropped;
    }
    const Datum &expressions = memberAt(part, {"labelSelector", "matchExpressions"});
    const size_t merged = std::erase_if(keys->items, [&](const Datum &key) {
        return std::ranges::any_of(expressions.items, [&](const Datum &one) {
            return memberAt(one, {"key"}).text == key.text && memberAt(one, {"operator"}).text == operation;
        });
    });
    if (keys->items.empty())
        takeMember(part, list);
    return merged > 0;
}

} // namespace

QByteArrayList dropAssignedFields(Datum &object, BoundVolume volume, const Datum *definition)
{
    Datum *const metadata = writableMember(object, "metadata");
    const Datum managers =
        (metadata ? takeMember(*metadata, "managedFields") : std::nullopt).value_or(Datum());
    FieldSets chosen;
    for (const Datum &manager : managers.items) {
        const Datum *const set = manager.find("fieldsV1");
        if (set != nullptr && memberAt(manager, {"subresource"}).text.empty())
            chosen.push_back(set);
    }

    const std::string kind = qualifiedKind(object).toStdString();
    QByteArrayList dropped;
    for (const AssignedField &field : assignedFields) {
        const bool isForOtherKind = !field.kind.empty() && field.kind != kind;
        const bool keepsVolume =
            field.dropping == Dropping::UnlessVolumeIsKept && volume == BoundVolume::Kept;
        if (isForOtherKind || keepsVolume ||
            (field.dropping == Dropping::IfSubresource && !isStatusAssigned(object, managers, definition)))
            continue;
        const bool mayBeChosen =
            field.dropping == Dropping::UnlessChosen || field.dropping == Dropping::IfSurelyAssigned;
        FieldDropper dropper{.field = field, .object = object, .hasManagers = !chosen.empty()};
        dropper.dropAtPath(object, field.path, mayBeChosen ? chosen : FieldSets());
        if (dropper.hasDropped)
            dropped += droppedName(field.path);
    }
    if (kind == "Pod" && dropMergedLabelKeys(object, "matchLabelKeys", "In"))
        dropped += "matchLabelKeys";
    if (kind == "Pod" && dropMergedLabelKeys(object, "mismatchLabelKeys", "NotIn"))
        dropped += "mismatchLabelKeys";
    if (!managers.items.empty())
        dropped += "managedFields";
    return dropped;
}

} // namespace etcdscope
