// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/objects/manifest.h"
#include "core/store/keystore.h"
#include "core/values/encryption.h"

#include <QBitArray>
#include <QByteArrayList>

#include <atomic>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

/// Where objects are read.
struct ObjectSource
{
    QByteArrayList prefixes = {}; ///< see findApiServerPrefixes()
    Position at = {};             ///< invalid = now
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
};

/// An object of a namespace, or one of the whole cluster that the namespace needs.
struct PlannedObject
{
    enum class Advice {
        Restore,
        NotNeeded,  ///< it is left out unless the user asks for it
        Impossible, ///< it has no manifest
    };
    /// What the user should know about it.
    enum class Remark {
        None,
        MadeByKubernetes, ///< such as the ServiceAccount "default"
        Event,
        Owned,          ///< its controller is restored, and makes it again; `detail` is the kind of that
        OwnerGone,      ///< it is restored, because its owner is not; `detail` is the kind of that
        FromService,    ///< Endpoints, which are made again from their Service
        NewAddress,     ///< a Service gets another cluster IP
        ClaimOnly,      ///< a PersistentVolumeClaim comes back without its data; `detail` is its volume
        Definition,     ///< the CustomResourceDefinition of objects in the namespace
        CustomResource, ///< it needs its definition; `detail` is the name of that
        RunsAgain,      ///< a Job or a Pod that had finished
        UnknownFields,  ///< fields that are newer than our table are lost; `detail` lists them
        Undecodable,
        Encrypted, ///< see `problem`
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
    Manifest manifest = {}; ///< its datum is Null if the advice is Impossible
};

/// What it takes to bring a namespace back.
struct NamespacePlan
{
    QByteArray name = {};
    Position at = {};
    /// In an order that applies. Objects of one kind stand together, by name. Empty = no such namespace.
    std::vector<PlannedObject> objects = {};

    /// A bit for each object, set if the advice is Restore.
    [[nodiscard]] QBitArray advised() const;
};

using SharedPlan = std::shared_ptr<const NamespacePlan>;

// These borrow `store` until the call ends, decode on workers, and fail rather than leave anything out.

/// The namespaces that exist or have objects, in byte order.
[[nodiscard]] Call<QByteArrayList> listNamespaces(KeyStore &store, const ObjectSource &source);
/// Reads only the keys of that namespace, at one revision. `objectsRead` counts along, for a progress bar.
[[nodiscard]] Call<SharedPlan> planNamespace(KeyStore &store, const ObjectSource &source,
                                             const QByteArray &name,
                                             std::shared_ptr<std::atomic<qint64>> objectsRead = {});
/// A bit for each object of `plan`, set if its key exists in `store` now.
[[nodiscard]] Call<QBitArray> findExisting(KeyStore &store, const SharedPlan &plan);

/// The file for `kubectl apply -f`.
struct ManifestFile
{
    QByteArray text = {};
    std::vector<qsizetype> firstLines =
        {}; ///< of each object of the plan, from 0; -1 = it is not in the file
    std::vector<qsizetype> lineCounts = {};
    qsizetype objects = 0;
    qsizetype secrets = 0;
    bool hasDefinitions = false; ///< kubectl must be run twice: it finds a new kind only the second time
};

enum class SecretValues { Shown, Covered };

/// Call it on a worker. With Covered, the object `uncovered` still has its values.
[[nodiscard]] ManifestFile manifestFile(const NamespacePlan &plan, const QBitArray &chosen,
                                        SecretValues values, qsizetype uncovered = -1);

} // namespace etcdscope
