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
    QByteArrayView kind = {};     ///< "Node"
    QByteArrayView group = {};    ///< "apps"; empty for the core group
    QByteArrayView resource = {}; ///< "nodes"
    QByteArrayView folder = {};   ///< "minions"
    bool isNamespaced = false;

    [[nodiscard]] static std::span<const BuiltInResource> all();
    /// Null if there is none. A custom resource may have the same kind as a built-in one, in another group.
    [[nodiscard]] static const BuiltInResource *ofKind(QByteArrayView kind);
    [[nodiscard]] static const BuiltInResource *inFolder(QByteArrayView folder);
};

/// What the name of a key says below the prefix of a Kubernetes API server. It borrows the key.
///
/// "/registry/example.com/widgets/shop/a" has the prefix "/registry/", the folder "example.com/widgets", the
/// namespace "shop" and the name "a".
struct ResourcePath
{
    QByteArrayView prefix = {};               ///< it ends with a slash
    QByteArrayView folder = {};               ///< "pods", "services/specs" or "example.com/widgets"
    QByteArrayView nameSpace = {};            ///< empty for an object of the whole cluster
    QByteArrayView name = {};                 ///< the rest of the key
    const BuiltInResource *builtIn = nullptr; ///< null for a custom resource, and for an unknown folder

    /// std::nullopt unless the key lies in a folder below `prefix`. The rest of the key may have any shape.
    [[nodiscard]] static std::optional<ResourcePath> below(QByteArrayView prefix, QByteArrayView key);
    /// The same for the first of `prefixes` that the key begins with.
    [[nodiscard]] static std::optional<ResourcePath> belowAny(const QByteArrayList &prefixes,
                                                              QByteArrayView key);
    /// For the key of an object whose prefix is not known. The key must be well formed, and lie below a usual
    /// prefix, in a built-in folder, or in that of an API group. That proves nothing: "/app/jobs/mail/7"
    /// reads as a Job.
    [[nodiscard]] static std::optional<ResourcePath> guessed(QByteArrayView key);

    /// "Pod"; empty unless it is built in. The key of a custom resource has only its plural, in lower case.
    [[nodiscard]] QByteArrayView kind() const { return builtIn ? builtIn->kind : QByteArrayView(); }
    /// "nodes", "deployments" or "widgets".
    [[nodiscard]] QByteArrayView resource() const;
    /// "apps" or "example.com"; empty for the core group, and for an unknown folder without a group.
    [[nodiscard]] QByteArrayView group() const;
    /// As kubectl and an EncryptionConfiguration name it: "nodes", "deployments.apps", "widgets.example.com".
    [[nodiscard]] QByteArray qualifiedResource() const;
    /// "/registry/pods/".
    [[nodiscard]] QByteArray folderKey() const;
    /// Whether an API server could have made this key: it has a name without a slash, and for a built-in kind
    /// it has a namespace exactly if the kind needs one.
    [[nodiscard]] bool isWellFormed() const;
    /// Whether the folder has an API server's own records, which are stored like objects but are none:
    /// masterleases, peerserverleases and ranges.
    [[nodiscard]] bool isRecord() const;
};

/// "/registry/", and OpenShift's "/kubernetes.io/" and "/openshift.io/", in byte order.
[[nodiscard]] const QByteArrayList &usualApiServerPrefixes();

/// Whether the key is an API server's own and no API object: a ResourcePath::isRecord() or "health" below
/// `prefix`, or anywhere "compact_rev_key" or the bootstrap data of k3s and RKE2.
[[nodiscard]] bool isApiServerRecord(QByteArrayView prefix, QByteArrayView key);

} // namespace etcdscope
