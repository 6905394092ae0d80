// SPDX-License-Identifier: Apache-2.0
#include "core/usage/resourcepath.h"

#include <algorithm>
#include <array>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::array<QByteArrayView, 3> apiServerPrefixes{"/registry/", "/kubernetes.io/", "/openshift.io/"};

/// The folders that are not named after their resources.
constexpr std::array<std::pair<QByteArrayView, QByteArrayView>, 5> renamedResources{
    {{"minions", "nodes"},
     {"controllers", "replicationcontrollers"},
     {"ingress", "ingresses"},
     {"services/specs", "services"},
     {"services/endpoints", "endpoints"}}};

} // namespace

std::optional<ResourcePath> ResourcePath::of(QByteArrayView key)
{
    const auto prefix =
        std::ranges::find_if(apiServerPrefixes, [key](QByteArrayView one) { return key.startsWith(one); });
    if (prefix == apiServerPrefixes.end())
        return std::nullopt;
    const QByteArrayView path = key.sliced(prefix->size());
    qsizetype end = path.indexOf('/');
    if (end <= 0)
        return std::nullopt;
    // Only the name of an API group has a dot.
    const QByteArrayView first = path.first(end);
    if (first.contains('.') || first == "services" || first == "oauth")
        end = path.indexOf('/', end + 1);
    if (end < 0)
        return std::nullopt;
    // The name of an object has no slash.
    const QByteArrayView object = path.sliced(end + 1);
    return ResourcePath{*prefix, path.first(end), object.first(std::max<qsizetype>(object.indexOf('/'), 0))};
}

bool ResourcePath::isPrefix(QByteArrayView name)
{
    return std::ranges::find(apiServerPrefixes, name) != apiServerPrefixes.end();
}

QByteArray ResourcePath::resource() const
{
    for (const auto &[stored, named] : renamedResources) {
        if (folder == stored)
            return named.toByteArray();
    }
    const qsizetype slash = folder.indexOf('/');
    if (slash < 0 || !folder.first(slash).contains('.'))
        return folder.toByteArray();
    return folder.sliced(slash + 1).toByteArray().append('.').append(folder.first(slash));
}

QByteArray ResourcePath::folderOf(const QByteArray &resource)
{
    for (const auto &[stored, named] : renamedResources) {
        if (QByteArrayView(resource) == named)
            return stored.toByteArray();
    }
    const qsizetype dot = resource.indexOf('.');
    return dot < 0 ? resource : resource.sliced(dot + 1).append('/').append(resource.first(dot));
}

QString ResourcePath::prefixExpression()
{
    return QStringLiteral("^/(registry|kubernetes\\.io|openshift\\.io)/");
}

QString ResourcePath::folderExpression()
{
    return QStringLiteral("((services|oauth|[^/.]*\\.[^/]*)/)?+[^/]+/");
}

} // namespace etcdscope
