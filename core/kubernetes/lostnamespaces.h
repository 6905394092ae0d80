// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/kubernetes/namespaceplan.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QMap>
#include <QSet>

namespace etcdscope {

/// The namespace that a key or a folder belongs to: "shop" for "/registry/namespaces/shop",
/// "/registry/pods/shop/" and "/registry/pods/shop/web". Empty for anything else.
[[nodiscard]] QByteArray namespaceOfKey(const QByteArrayList &prefixes, const QByteArray &key);

// The calls below borrow `store` until they end. They read only Namespace objects.

/// Identifies a Kubernetes cluster, also in a snapshot, by the uid of the Namespace kube-system, or else of
/// default. Empty if neither has a readable uid. Each read times out after three seconds.
[[nodiscard]] Call<QByteArray> readClusterUid(KeyStore &store, const ObjectSource &source);

struct NamespacePhases
{
    QSet<QByteArray> active = {};
    QSet<QByteArray> terminating = {};
};

[[nodiscard]] Call<NamespacePhases> readNamespacePhases(KeyStore &store, const ObjectSource &source);

/// The revisions that a store can read, both included.
struct RevisionRange
{
    qint64 oldest = 0;
    qint64 newest = 0;
};

/// The namespaces that are gone at the newest revision, each with a revision at which it existed. It samples
/// the oldest revision, and 1, 2, 4 and so on revisions later. So it may miss a short-lived namespace.
[[nodiscard]] Call<QMap<QByteArray, Position>>
findDeletedNamespaces(KeyStore &store, const QByteArrayList &prefixes, RevisionRange history);

/// The last revision before the deletion of the namespace `name` began. The namespace must exist at
/// `source.at`, or at `history.oldest` if that is later. Otherwise the call fails with Compacted.
[[nodiscard]] Call<Position> findRevisionBeforeDeletion(KeyStore &store, const ObjectSource &source,
                                                        const QByteArray &name, RevisionRange history);

} // namespace etcdscope
