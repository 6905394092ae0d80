// SPDX-License-Identifier: Apache-2.0
#include "core/values/kubernetes/knownkeys.h"

#include "core/values/kubernetes/resourcepath.h"

#include <QRegularExpression>

#include <optional>
#include <string_view>

namespace etcdscope {

namespace {

bool isInUsualFolder(QByteArrayView key, QByteArrayView folder)
{
    const std::optional<ResourcePath> path = ResourcePath::belowAny(usualApiServerPrefixes(), key);
    return path && path->folder == folder;
}

bool isInGuessedFolder(QByteArrayView key, QByteArrayView folder)
{
    // Leases and Events have names of at most 253 bytes, and lists ask with each repaint.
    const std::optional<ResourcePath> path = key.size() > 8'192 ? std::nullopt : ResourcePath::guessed(key);
    return path && path->folder == folder;
}

} // namespace

QByteArray namespacesOf(QByteArrayView prefix)
{
    // Objects below OpenShift's "/openshift.io/" belong to the Namespaces below "/kubernetes.io/".
    const QByteArrayView home = prefix == QByteArrayView("/openshift.io/") ? "/kubernetes.io/" : prefix;
    return home.toByteArray().append(namespaceObjectFolder);
}

QByteArray definitionsOf(QByteArrayView prefix)
{
    return prefix.toByteArray().append("apiextensions.k8s.io/customresourcedefinitions/");
}

QByteArray clusterOfPrefix(QByteArray prefix)
{
    constexpr QByteArrayView openShift = "/openshift.io/";
    if (prefix.endsWith(openShift))
        prefix.replace(prefix.size() - openShift.size(), openShift.size(), "/kubernetes.io/");
    return prefix;
}

bool isFolderOfEveryApiServer(QByteArrayView name)
{
    return name == namespaceObjectFolder || name == "events/";
}

bool mayHoldLeaseObjects(QByteArrayView folder)
{
    // With a separator other than the slash, "/leases/" may be in the part of a key after `folder`.
    return folder.isEmpty() ||
           (folder.startsWith('/') && (!folder.endsWith('/') || folder.contains("/leases/")));
}

bool mayBeLeaseObject(QByteArrayView key)
{
    // Searching for "leases/" is faster than for "/leases/", because keys have many slashes.
    return std::string_view(key.data(), size_t(key.size())).find("leases/") != std::string_view::npos &&
           (isInUsualFolder(key, "leases") || isInGuessedFolder(key, "leases"));
}

bool isLeaseObject(QByteArrayView key, QByteArrayView value)
{
    return mayBeLeaseObject(key) && value.contains("Lease") &&
           (isInUsualFolder(key, "leases") || value.contains("coordination.k8s.io/"));
}

bool isKubernetesEventKey(QByteArrayView key)
{
    static const QRegularExpression time(QStringLiteral(R"(\.[0-9a-f]{16}\z)"));
    return isInUsualFolder(key, "events") ||
           (isInGuessedFolder(key, "events") && QString::fromLatin1(key).contains(time));
}

bool isApiServerAddressKey(QByteArrayView key)
{
    return isInUsualFolder(key, "masterleases") || isInGuessedFolder(key, "masterleases");
}

bool namesResourceFolder(QByteArrayView key)
{
    static const QByteArrayList commonNames =
        QByteArray(
            "controllers deployments events ingress jobs leases namespaces roles routes secrets workloads")
            .split(' ');
    if (!key.startsWith('/') || key.endsWith('/'))
        return false;
    const QByteArrayView name = key.sliced(key.lastIndexOf('/') + 1);
    return usualApiServerPrefixes().contains(key.chopped(name.size()).toByteArray()) ||
           (BuiltInResource::inFolder(name) && !commonNames.contains(name.toByteArray()));
}

} // namespace etcdscope
