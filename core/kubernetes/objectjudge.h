// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectreport.h"
#include "core/values/content/coding.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/resourcepath.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QHash>

#include <memory>
#include <optional>

namespace etcdscope {

/// The settings and lookup tables that the workers of one ObjectCheck share.
struct CheckContext
{
    QByteArrayList prefixes = {};
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
    qint64 stuckBefore = 0; ///< an earlier deletionTimestamp means stuck; in seconds since 1970
    DecodingLimits limits = {};
    /// The keys of all Namespaces and CustomResourceDefinitions, each with whether it is stuck.
    QHash<QByteArray, bool> containers = {};
    /// The folders like "/registry/namespaces/" that were read completely and are not empty.
    QByteArrayList knownNamespaces = {};
    /// The definedApiVersions() of each CustomResourceDefinition, by its key.
    QHash<QByteArray, QByteArrayList> definedVersions = {};
};

struct ObjectFolder
{
    ObjectFolder() = default;
    ObjectFolder(const ResourcePath &path, const CheckContext &context);

    QByteArray key = {};      ///< the folder's full path, such as "/registry/pods/"
    QByteArray resource = {}; ///< such as "deployments.apps"; empty for an API server's internal records
    bool isServed = false;    ///< the resource is built in or has a CRD, so an API server reads every key
    /// Whether the chosen EncryptionConfiguration is assumed to apply to this resource.
    bool isConfigured = false;
    /// This etcd has several API server prefixes, and the chosen EncryptionConfiguration does not encrypt
    /// this resource. It may be another API server's, so a missing encryption key is not a fault.
    bool isForeign = false;
    QByteArrayList definedVersions = {}; ///< the API versions in the resource's CRD; empty = not known
};

struct Judgement
{
    enum class Outcome { Well, Deleting, Faulty, WithoutKeys, Kms, TooLarge };

    Outcome outcome = Outcome::Well;
    ObjectFault fault = ObjectFault::Undecodable; ///< valid only if `outcome` is Faulty
    ObjectHead head = {};
    bool isNoObject = false;
    std::optional<EncryptedBy> encryptedBy = {};
    std::optional<DecryptionProblem> problem = {};
    bool isKeyMisplaced = false;
    QByteArrayList definedVersions = {}; ///< set only if the object is a CRD
};

/// Checks one object, but not the state of its namespace. `path` is the parsed `key`. Runs on any thread.
[[nodiscard]] Judgement diagnoseObject(QByteArrayView key, const QByteArray &value, const ResourcePath &path,
                                       const ObjectFolder &folder, const CheckContext &context);

} // namespace etcdscope
