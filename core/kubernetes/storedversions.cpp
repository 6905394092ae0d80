// SPDX-License-Identifier: Apache-2.0
#include "core/kubernetes/storedversions.h"

#include "core/kubernetes/objectmembers.h"

namespace etcdscope {

namespace {

struct RemovedApiVersion
{
    QByteArrayView release;
    QByteArrayView apiVersion;
    QByteArrayView remainingKind = {};
};

/// The API versions that were removed from the Go module k8s.io/api between 1.20 and 1.36. Kinds that were
/// removed entirely, such as PodSecurityPolicy, are omitted: no API server reads their folders.
constexpr RemovedApiVersion removedApiVersions[] = {
    {"1.21", "batch/v2alpha1"},
    {"1.21", "discovery.k8s.io/v1alpha1"},
    {"1.27", "resource.k8s.io/v1alpha1"},
    {"1.29", "flowcontrol.apiserver.k8s.io/v1alpha1"},
    {"1.31", "resource.k8s.io/v1alpha2"},
    {"1.32", "coordination.k8s.io/v1alpha1"},
    {"1.34", "networking.k8s.io/v1alpha1"},
    {"1.34", "resource.k8s.io/v1alpha3", "DeviceTaintRule"},
    {"1.35", "certificates.k8s.io/v1alpha1", "ClusterTrustBundle"},
    {"1.35", "storagemigration.k8s.io/v1alpha1"},
    {"1.36", "autoscaling/v2beta1"},
    {"1.36", "autoscaling/v2beta2"},
    {"1.36", "scheduling.k8s.io/v1alpha1"},
};

} // namespace

QByteArrayList definedApiVersions(const Datum &definition)
{
    const QByteArray group = memberAt(definition, {"spec", "group"}).bytes();
    QByteArrayList versions;
    for (const Datum &version : memberAt(definition, {"spec", "versions"}).items)
        versions += group + '/' + memberAt(version, {"name"}).bytes();
    if (const Datum &only = memberAt(definition, {"spec", "version"});
        versions.isEmpty() && !only.text.empty())
        versions += group + '/' + only.bytes();
    return versions;
}

QByteArrayView releaseThatRemoved(QByteArrayView apiVersion, QByteArrayView kind)
{
    for (const RemovedApiVersion &removed : removedApiVersions) {
        if (removed.apiVersion == apiVersion && removed.remainingKind != kind)
            return removed.release;
    }
    return {};
}

} // namespace etcdscope
