// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/resourcepath.h"
#include "core/objects/objectreport.h"
#include "core/values/coding.h"
#include "core/values/encryption.h"
#include "core/values/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QByteArrayView>
#include <QHash>

#include <memory>
#include <optional>

namespace etcdscope {

/// What the workers of one ObjectCheck share.
struct CheckContext
{
    QByteArrayList prefixes = {};
    std::shared_ptr<const EncryptionKeys> encryptionKeys = {};
    qint64 stuckBefore = 0; ///< a deletionTimestamp, in seconds since 1970
    DecodingLimits limits = {};
    /// The keys of all Namespaces and CustomResourceDefinitions, each with whether it is stuck.
    QHash<QByteArray, bool> containers = {};
    /// Those namespacesOf() that could be read completely, and are not empty.
    QByteArrayList knownNamespaces = {};
    /// The definedApiVersions() of each CustomResourceDefinition, by its key.
    QHash<QByteArray, QByteArrayList> definedVersions = {};
};

/// What is the same for all keys of one folder.
struct ObjectFolder
{
    ObjectFolder() = default;
    ObjectFolder(const ResourcePath &path, const CheckContext &context);

    QByteArray key = {};      ///< "/registry/pods/"
    QByteArray resource = {}; ///< see ObjectFinding; empty for an API server's own records
    bool isServed = false;    ///< it is built in or has a definition, so an API server reads all its keys
    /// The EncryptionConfiguration is taken to say how this resource is stored.
    bool isConfigured = false;
    /// The file may be that of another API server, so a key that it lacks is no fault.
    bool isForeign = false;
    QByteArrayList definedVersions = {}; ///< by its CustomResourceDefinition; empty = not known
};

struct Judgement
{
    enum class Outcome { Well, Deleting, Faulty, WithoutKeys, Kms, TooLarge };

    Outcome outcome = Outcome::Well;
    ObjectFault fault = ObjectFault::Undecodable; ///< if it is Faulty
    ObjectHead head = {};
    bool isNoObject = false;
    std::optional<EncryptedBy> encryptedBy = {};
    std::optional<DecryptionProblem> problem = {};
    bool isKeyMisplaced = false;
    QByteArrayList definedVersions = {}; ///< of a CustomResourceDefinition
};

/// Judges one object by itself, whatever became of its namespace. `path` is that of `key`. Runs on any
/// thread.
[[nodiscard]] Judgement judgeObject(QByteArrayView key, const QByteArray &value, const ResourcePath &path,
                                    const ObjectFolder &folder, const CheckContext &context);

} // namespace etcdscope
