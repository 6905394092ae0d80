// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/resourcepath.h"

#include <QHash>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr BuiltInResource clusterKind(QByteArrayView kind, QByteArrayView group, QByteArrayView resource,
                                      QByteArrayView folder = {})
{
    return {kind, group, resource, folder.isEmpty() ? resource : folder, false};
}

constexpr BuiltInResource namespacedKind(QByteArrayView kind, QByteArrayView group, QByteArrayView resource,
                                         QByteArrayView folder = {})
{
    return {kind, group, resource, folder.isEmpty() ? resource : folder, true};
}

/// The built-in kinds, named as by `kubectl api-resources`. The optional fourth argument is the etcd folder.
constexpr std::array builtInResources{
    namespacedKind("ConfigMap", "", "configmaps"),
    namespacedKind("Endpoints", "", "endpoints", "services/endpoints"),
    namespacedKind("Event", "", "events"),
    namespacedKind("LimitRange", "", "limitranges"),
    clusterKind("Namespace", "", "namespaces"),
    clusterKind("Node", "", "nodes", "minions"),
    clusterKind("PersistentVolume", "", "persistentvolumes"),
    namespacedKind("PersistentVolumeClaim", "", "persistentvolumeclaims"),
    namespacedKind("Pod", "", "pods"),
    namespacedKind("PodTemplate", "", "podtemplates"),
    namespacedKind("ReplicationController", "", "replicationcontrollers", "controllers"),
    namespacedKind("ResourceQuota", "", "resourcequotas"),
    namespacedKind("Secret", "", "secrets"),
    namespacedKind("Service", "", "services", "services/specs"),
    namespacedKind("ServiceAccount", "", "serviceaccounts"),
    clusterKind("MutatingAdmissionPolicy", "admissionregistration.k8s.io", "mutatingadmissionpolicies"),
    clusterKind("MutatingAdmissionPolicyBinding", "admissionregistration.k8s.io",
                "mutatingadmissionpolicybindings"),
    clusterKind("MutatingWebhookConfiguration", "admissionregistration.k8s.io",
                "mutatingwebhookconfigurations"),
    clusterKind("ValidatingAdmissionPolicy", "admissionregistration.k8s.io", "validatingadmissionpolicies"),
    clusterKind("ValidatingAdmissionPolicyBinding", "admissionregistration.k8s.io",
                "validatingadmissionpolicybindings"),
    clusterKind("ValidatingWebhookConfiguration", "admissionregistration.k8s.io",
                "validatingwebhookconfigurations"),
    clusterKind("CustomResourceDefinition", "apiextensions.k8s.io", "customresourcedefinitions",
                "apiextensions.k8s.io/customresourcedefinitions"),
    clusterKind("APIService", "apiregistration.k8s.io", "apiservices", "apiregistration.k8s.io/apiservices"),
    namespacedKind("ControllerRevision", "apps", "controllerrevisions"),
    namespacedKind("DaemonSet", "apps", "daemonsets"),
    namespacedKind("Deployment", "apps", "deployments"),
    namespacedKind("ReplicaSet", "apps", "replicasets"),
    namespacedKind("StatefulSet", "apps", "statefulsets"),
    namespacedKind("HorizontalPodAutoscaler", "autoscaling", "horizontalpodautoscalers"),
    namespacedKind("CronJob", "batch", "cronjobs"),
    namespacedKind("Job", "batch", "jobs"),
    clusterKind("CertificateSigningRequest", "certificates.k8s.io", "certificatesigningrequests"),
    clusterKind("ClusterTrustBundle", "certificates.k8s.io", "clustertrustbundles"),
    namespacedKind("PodCertificateRequest", "certificates.k8s.io", "podcertificaterequests"),
    namespacedKind("Lease", "coordination.k8s.io", "leases"),
    namespacedKind("LeaseCandidate", "coordination.k8s.io", "leasecandidates"),
    namespacedKind("EndpointSlice", "discovery.k8s.io", "endpointslices"),
    clusterKind("FlowSchema", "flowcontrol.apiserver.k8s.io", "flowschemas"),
    clusterKind("PriorityLevelConfiguration", "flowcontrol.apiserver.k8s.io", "prioritylevelconfigurations"),
    clusterKind("StorageVersion", "internal.apiserver.k8s.io", "storageversions"),
    clusterKind("IPAddress", "networking.k8s.io", "ipaddresses"),
    namespacedKind("Ingress", "networking.k8s.io", "ingresses", "ingress"),
    clusterKind("IngressClass", "networking.k8s.io", "ingressclasses"),
    namespacedKind("NetworkPolicy", "networking.k8s.io", "networkpolicies"),
    clusterKind("ServiceCIDR", "networking.k8s.io", "servicecidrs"),
    clusterKind("RuntimeClass", "node.k8s.io", "runtimeclasses"),
    clusterKind("OAuthAccessToken", "oauth.openshift.io", "oauthaccesstokens", "oauth/accesstokens"),
    clusterKind("OAuthAuthorizeToken", "oauth.openshift.io", "oauthauthorizetokens", "oauth/authorizetokens"),
    namespacedKind("PodDisruptionBudget", "policy", "poddisruptionbudgets"),
    clusterKind("PodSecurityPolicy", "policy", "podsecuritypolicies", "podsecuritypolicy"),
    clusterKind("ClusterRole", "rbac.authorization.k8s.io", "clusterroles"),
    clusterKind("ClusterRoleBinding", "rbac.authorization.k8s.io", "clusterrolebindings"),
    namespacedKind("Role", "rbac.authorization.k8s.io", "roles"),
    namespacedKind("RoleBinding", "rbac.authorization.k8s.io", "rolebindings"),
    clusterKind("DeviceClass", "resource.k8s.io", "deviceclasses"),
    clusterKind("DeviceTaintRule", "resource.k8s.io", "devicetaintrules"),
    namespacedKind("ResourceClaim", "resource.k8s.io", "resourceclaims"),
    namespacedKind("ResourceClaimTemplate", "resource.k8s.io", "resourceclaimtemplates"),
    clusterKind("ResourceSlice", "resource.k8s.io", "resourceslices"),
    namespacedKind("Route", "route.openshift.io", "routes"),
    namespacedKind("PodGroup", "scheduling.k8s.io", "podgroups"),
    clusterKind("PriorityClass", "scheduling.k8s.io", "priorityclasses"),
    namespacedKind("Workload", "scheduling.k8s.io", "workloads"),
    clusterKind("CSIDriver", "storage.k8s.io", "csidrivers"),
    clusterKind("CSINode", "storage.k8s.io", "csinodes"),
    namespacedKind("CSIStorageCapacity", "storage.k8s.io", "csistoragecapacities"),
    clusterKind("StorageClass", "storage.k8s.io", "storageclasses"),
    clusterKind("VolumeAttachment", "storage.k8s.io", "volumeattachments"),
    clusterKind("VolumeAttributesClass", "storage.k8s.io", "volumeattributesclasses"),
    clusterKind("StorageVersionMigration", "storagemigration.k8s.io", "storageversionmigrations"),
};

using ResourcesByName = QHash<QByteArrayView, const BuiltInResource *>;

ResourcesByName resourcesBy(QByteArrayView BuiltInResource::*name)
{
    ResourcesByName resources;
    for (const BuiltInResource &resource : builtInResources)
        resources.insert(resource.*name, &resource);
    return resources;
}

/// Whether the folder begins with an API group, as "example.com/widgets" does. Only a group's name has a dot.
bool hasGroupInFolder(QByteArrayView folder)
{
    const qsizetype slash = folder.indexOf('/');
    return slash > 0 && folder.first(slash).contains('.');
}

bool isLowerCaseName(QByteArrayView name, bool mayHaveDots)
{
    return !name.isEmpty() && std::ranges::all_of(name, [mayHaveDots](char c) {
        const bool isLetterOrDigit = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
        return isLetterOrDigit || c == '-' || (mayHaveDots && c == '.');
    });
}

bool isInCustomFolder(const ResourcePath &path)
{
    return hasGroupInFolder(path.folder) && isLowerCaseName(path.group(), true) &&
           isLowerCaseName(path.resource(), false);
}

} // namespace

std::span<const BuiltInResource> BuiltInResource::all()
{
    return builtInResources;
}

const BuiltInResource *BuiltInResource::ofKind(QByteArrayView kind)
{
    static const ResourcesByName resources = resourcesBy(&BuiltInResource::kind);
    return resources.value(kind);
}

const BuiltInResource *BuiltInResource::inFolder(QByteArrayView folder)
{
    static const ResourcesByName resources = resourcesBy(&BuiltInResource::folder);
    return resources.value(folder);
}

std::optional<ResourcePath> ResourcePath::below(QByteArrayView prefix, QByteArrayView key)
{
    if (!key.startsWith(prefix))
        return std::nullopt;
    const QByteArrayView path = key.sliced(prefix.size());
    qsizetype end = path.indexOf('/');
    if (end <= 0)
        return std::nullopt;
    const QByteArrayView first = path.first(end);
    if (first.contains('.') || first == "services" || first == "oauth")
        end = path.indexOf('/', end + 1);
    if (end < 0)
        return std::nullopt;
    const QByteArrayView object = path.sliced(end + 1);
    const qsizetype slash = object.indexOf('/');
    return ResourcePath{.prefix = key.first(prefix.size()),
                        .folder = path.first(end),
                        .nameSpace = object.first(std::max<qsizetype>(slash, 0)),
                        .name = slash > 0 ? object.sliced(slash + 1) : object,
                        .builtIn = BuiltInResource::inFolder(path.first(end))};
}

std::optional<ResourcePath> ResourcePath::belowAny(const QByteArrayList &prefixes, QByteArrayView key)
{
    const auto prefix =
        std::ranges::find_if(prefixes, [key](const QByteArray &one) { return key.startsWith(one); });
    return prefix == prefixes.end() ? std::nullopt : below(*prefix, key);
}

std::optional<ResourcePath> ResourcePath::guessed(QByteArrayView key)
{
    if (!key.startsWith('/')) // an API server puts a slash before any prefix
        return std::nullopt;
    std::optional<ResourcePath> usual = belowAny(usualApiServerPrefixes(), key);
    if (usual && !usual->isWellFormed())
        usual.reset();
    if (usual && (usual->builtIn || usual->isApiServerInternal() || hasGroupInFolder(usual->folder)))
        return usual;

    // The path below the prefix has two to four parts, and the longest match wins. So
    // "example.com/roles/shop/a" is not a Role, and "pods/clusterroles/a" is not a ClusterRole. Exception: a
    // dotted first part of the whole key is more likely a prefix than an API group.
    std::optional<ResourcePath> best = usual;
    qsizetype slash = key.lastIndexOf('/');
    for (int parts = 2; parts <= 4 && slash > 0; ++parts) {
        slash = key.lastIndexOf('/', slash - 1);
        const std::optional<ResourcePath> path = below(key.first(slash + 1), key);
        if (!path || !path->isWellFormed() ||
            (!path->nameSpace.isEmpty() && !isLowerCaseName(path->nameSpace, false)))
            continue;
        const bool isKnownFolder =
            path->builtIn || (path->isApiServerInternal() && path->nameSpace.isEmpty());
        if (isKnownFolder || (isInCustomFolder(*path) && (slash > 0 || !best)))
            best = path;
    }
    return best;
}

QByteArrayView ResourcePath::resource() const
{
    if (builtIn)
        return builtIn->resource;
    return hasGroupInFolder(folder) ? folder.sliced(folder.indexOf('/') + 1) : folder;
}

QByteArrayView ResourcePath::group() const
{
    if (builtIn)
        return builtIn->group;
    return hasGroupInFolder(folder) ? folder.first(folder.indexOf('/')) : QByteArrayView();
}

QByteArray ResourcePath::qualifiedResource() const
{
    QByteArray qualified = resource().toByteArray();
    if (!group().isEmpty())
        qualified.append('.').append(group());
    return qualified;
}

QByteArray ResourcePath::folderKey() const
{
    return prefix.toByteArray().append(folder).append('/');
}

bool ResourcePath::isWellFormed() const
{
    return !name.isEmpty() && !name.contains('/') &&
           (!builtIn || builtIn->isNamespaced != nameSpace.isEmpty());
}

bool ResourcePath::isApiServerInternal() const
{
    return folder == "masterleases" || folder == "peerserverleases" || folder == "ranges";
}

const QByteArrayList &usualApiServerPrefixes()
{
    static const QByteArrayList prefixes{"/kubernetes.io/", "/openshift.io/", "/registry/"};
    return prefixes;
}

} // namespace etcdscope
