// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/kubernetes/manifest.h"
#include "core/store/completeness.h"
#include "core/store/keystore.h"
#include "core/values/content/encryption/encryption.h"

#include <QBitArray>
#include <QByteArrayList>
#include <QList>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Groups the prefixes of findApiServerPrefixes() by cluster, and keeps their order. OpenShift has
/// "/kubernetes.io/" beside "/openshift.io/". Any other prefix is a cluster of its own, such as a tenant's.
[[nodiscard]] QList<QByteArrayList> clustersOf(const QByteArrayList &prefixes);

/// Selects the cluster, the revision and the encryption keys for reading objects.
struct ObjectSource
{
    QByteArrayList prefixes = {}; ///< the API server prefixes of one cluster; see clustersOf()
    Position at = {};             ///< the revision to read at; invalid = the newest
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
};

/// An object of a namespace, or a cluster-scoped object that the namespace needs.
struct PlannedObject
{
    enum class Advice {
        Restore,
        NotNeeded,  ///< it is left out unless the user asks for it
        Impossible, ///< it has no manifest
    };
    enum class Remark {
        None,
        MadeByKubernetes, ///< such as the ServiceAccount "default"
        Event,
        Owned,          ///< its restored controller recreates it; `detail` is the controller's kind
        OwnerGone,      ///< restored, since its controller is missing; `detail` is the controller's kind
        FromService,    ///< Endpoints, which are made again from their Service
        NewAddress,     ///< a Service gets another cluster IP
        ClaimOnly,      ///< a PersistentVolumeClaim comes back without its data; `detail` is its volume
        Definition,     ///< a CRD that objects in the namespace need
        CustomResource, ///< needs its CRD; `detail` is the CRD's name
        RunsAgain,      ///< a finished Job or Pod, which will run again when it is restored
        UnknownFields,  ///< some fields are lost, see Manifest::lost; `detail` lists them
        Undecodable,
        Encrypted,       ///< it cannot be decrypted; `problem` says why
        VolumeRetained,  ///< a claim is bound to its retained volume again; `detail` is the volume
        NewToken,        ///< the Secret of a ServiceAccount gets another token
        WasTerminating,  ///< the Namespace was being deleted, so objects may be missing already
        NamespaceGone,   ///< the Namespace is not stored, so this is a substitute; `value` is empty
        InvalidQuantity, ///< kubectl refuses it until the field `detail` is corrected
        UnknownKind,     ///< protobuf of a kind whose schema is not known
        Misplaced,       ///< the name inside, `detail`, differs from the key; it would replace that object
        NewNodePorts,    ///< a Service loses the assigned node ports that `detail` lists
        Paused,          ///< a paused Deployment starts no Pods
        PartialRollout,  ///< some Pods ran an older template, but all come back with the current one
    };

    QByteArray key = {};
    QByteArray value = {}; ///< as it is stored
    Position modified = {};
    QByteArray group = {}; ///< empty = the core group
    QByteArray kind = {};
    QByteArray name = {};
    bool isNamespaced = true;
    std::optional<EncryptedBy> encryptedBy = {};
    std::optional<DecryptionProblem> problem = {};
    Advice advice = Advice::Restore;
    Remark remark = Remark::None;
    QByteArray detail = {};
    /// Empty if the advice is Impossible. To save time, also empty for a Pod, ReplicaSet or Event that is
    /// NotNeeded. plannedManifest() builds those on demand.
    Manifest manifest = {};

    [[nodiscard]] bool isDefinition() const { return !isNamespaced && kind == "CustomResourceDefinition"; }
};

/// The objects that restore a namespace when they are applied, with advice on each.
struct NamespacePlan
{
    QByteArray name = {};
    Position at = {};
    /// In the order in which to apply them: grouped by kind, then sorted by name. Empty = no such namespace.
    std::vector<PlannedObject> objects = {};
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
    Completeness completeness = Completeness::Complete; ///< not Complete if the database is damaged

    /// The objects that are restored by default, unless the cluster still has them. An older CRD can remove
    /// fields in every namespace, so set `withDefinitions` only if it is known which CRDs the cluster has.
    [[nodiscard]] QBitArray preselectedObjects(bool withDefinitions) const;
};

using SharedPlan = std::shared_ptr<const NamespacePlan>;

/// The YAML comment that warns that the manifests come from a damaged database; empty if they do not.
[[nodiscard]] QByteArray salvageComment(Completeness completeness);

/// The manifest of any object of the plan. It may decode that object. Empty if the advice is Impossible.
[[nodiscard]] Manifest plannedManifest(const NamespacePlan &plan, qsizetype index);

// The calls below borrow `store` until they end. If a read fails, they fail rather than omit objects.

/// The namespaces that exist or have objects, in byte order.
[[nodiscard]] Call<QByteArrayList> listNamespaces(KeyStore &store, const ObjectSource &source);
/// Reads only the keys of that namespace, at one revision. Increments `objectsRead`, for a progress bar.
[[nodiscard]] Call<SharedPlan> planNamespace(KeyStore &store, const ObjectSource &source,
                                             const QByteArray &name,
                                             std::shared_ptr<std::atomic<qint64>> objectsRead = {});
/// A bit for each object of `plan`, set if its key exists in `store` now. If the namespace `isTerminating`
/// there, its objects are about to be deleted, and do not count as existing.
[[nodiscard]] Call<QBitArray> findExisting(KeyStore &store, const SharedPlan &plan,
                                           bool isTerminating = false);

/// The file for `kubectl apply -f`.
struct ManifestFile
{
    QByteArray text = {};
    std::vector<qsizetype> firstLines =
        {}; ///< where each planned object begins in `text`, from line 0; -1 = left out
    std::vector<qsizetype> lineCounts = {};
    qsizetype objects = 0;
    qsizetype secrets = 0;
    /// Has CRDs, so kubectl must run twice: it learns new kinds in the first run.
    bool hasDefinitions = false;
    bool needsServerSide = false; ///< for `kubectl apply --server-side`, see Manifest::needsServerSide
    bool hasHelmObjects = false;  ///< see Manifest::isFromHelm
};

enum class SecretValues { Shown, Covered };

/// Builds the file from the `chosen` objects; call it on a worker. With Covered, the values of Secrets are
/// masked, except in the object at the index `uncovered`.
[[nodiscard]] ManifestFile manifestFile(const NamespacePlan &plan, const QBitArray &chosen,
                                        SecretValues values, qsizetype uncovered = -1);

} // namespace etcdscope
