// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>

#include <optional>
#include <span>

namespace etcdscope {

/// A kind that Kubernetes itself stores or once stored, or one of the few that OpenShift encrypts.
struct BuiltInResource
{
    QByteArrayView kind = {};     ///< such as "Node"
    QByteArrayView group = {};    ///< the API group, such as "apps"; empty for the core group
    QByteArrayView resource = {}; ///< the plural that kubectl uses, such as "nodes"
    QByteArrayView folder = {};   ///< its folder in etcd, such as "minions" for Nodes
    bool isNamespaced = false;

    [[nodiscard]] static std::span<const BuiltInResource> all();
    /// Null if there is none. A custom resource may have the same kind as a built-in one, in another group.
    [[nodiscard]] static const BuiltInResource *ofKind(QByteArrayView kind);
    [[nodiscard]] static const BuiltInResource *inFolder(QByteArrayView folder);
};

/// A key below the prefix of a Kubernetes API server, split into its parts. The views point into the key.
///
/// "/registry/example.com/widgets/shop/a" has the prefix "/registry/", the folder "example.com/widgets", the
/// namespace "shop" and the name "a".
struct ResourcePath
{
    QByteArrayView prefix = {};               ///< it ends with a slash
    QByteArrayView folder = {};               ///< "pods", "services/specs" or "example.com/widgets"
    QByteArrayView nameSpace = {};            ///< empty for a cluster-scoped object
    QByteArrayView name = {};                 ///< the rest of the key
    const BuiltInResource *builtIn = nullptr; ///< null for a custom resource, and for an unknown folder

    /// std::nullopt unless the key lies in a folder below `prefix`. The rest of the key may have any shape.
    [[nodiscard]] static std::optional<ResourcePath> below(QByteArrayView prefix, QByteArrayView key);
    /// Like below(), with the first of `prefixes` that the key begins with.
    [[nodiscard]] static std::optional<ResourcePath> belowAny(const QByteArrayList &prefixes,
                                                              QByteArrayView key);
    /// Parses a key whose prefix is unknown. The key must be well formed, and be below a usual prefix or in a
    /// built-in or API group folder. The guess can be wrong: "/app/jobs/mail/7" parses as a Job.
    [[nodiscard]] static std::optional<ResourcePath> guessed(QByteArrayView key);

    /// The kind, such as "Pod". Empty unless it is built in: a custom resource's key has only the plural.
    [[nodiscard]] QByteArrayView kind() const { return builtIn ? builtIn->kind : QByteArrayView(); }
    /// The plural name, such as "nodes" or "widgets".
    [[nodiscard]] QByteArrayView resource() const;
    /// "apps" or "example.com"; empty for the core group, and for an unknown folder without a group.
    [[nodiscard]] QByteArrayView group() const;
    /// As kubectl and an EncryptionConfiguration name it: "nodes", "deployments.apps", "widgets.example.com".
    [[nodiscard]] QByteArray qualifiedResource() const;
    /// The prefix and the folder together, such as "/registry/pods/".
    [[nodiscard]] QByteArray folderKey() const;
    /// Whether an API server could have made this key: it has a name without a slash, and for a built-in kind
    /// it has a namespace exactly if the kind needs one.
    [[nodiscard]] bool isWellFormed() const;
    /// Whether the folder is masterleases, peerserverleases or ranges. These hold an API server's internal
    /// records, which are stored like API objects but are not served.
    [[nodiscard]] bool isApiServerInternal() const;
};

/// "/registry/", and OpenShift's "/kubernetes.io/" and "/openshift.io/", in byte order.
[[nodiscard]] const QByteArrayList &usualApiServerPrefixes();

} // namespace etcdscope
