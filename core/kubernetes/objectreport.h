// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/values/content/encryption/encryption.h"
#include "core/values/content/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QList>

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

namespace etcdscope {

/// The ways in which an object breaks or blocks an API server, the worst first. The faults up to
/// NotDecryptable make every list request for the resource fail, and RemovedVersion can too. Only an object's
/// worst fault is reported, except that a Stuck object also counts for NamespaceGone.
enum class ObjectFault {
    Undecodable,     ///< the value is damaged, or is no object although its folder holds objects
    WrongKind,       ///< its folder is for another kind or API group
    InvalidQuantity, ///< a field has an invalid Kubernetes quantity, such as "2GB"
    NotDecryptable,  ///< the chosen EncryptionConfiguration cannot decrypt it
    RemovedVersion,  ///< its API version was removed from its CRD or from a newer Kubernetes
    Misnamed,        ///< it has another name or namespace than its key
    Stuck,           ///< its deletion is overdue
    NamespaceGone,   ///< the Namespace is missing; one finding covers all objects in it
};
inline constexpr size_t objectFaultCount = size_t(ObjectFault::NamespaceGone) + 1;

/// Counts all added items, but stores only the first maxListed.
template<class T> struct CappedList
{
    static constexpr qsizetype maxListed = 500;

    qint64 count = 0;
    QList<T> listed = {};

    /// `make` returns the item. It is called only if there is room.
    template<class Make> void add(const Make &make)
    {
        if (++count <= maxListed)
            listed.append(make());
    }
    void append(const CappedList &later)
    {
        count += later.count;
        listed += later.listed.mid(0, maxListed - listed.size());
    }
};

struct ObjectFinding
{
    ObjectFault fault = ObjectFault::Undecodable;
    QByteArray key = {}; ///< for NamespaceGone, the key of the missing Namespace
    Position modified = {};
    bool hasOlderVersions = false; ///< the key's version is above 1; older ones may have been compacted

    // Parsed from the key.
    QByteArray folder = {}; ///< such as "/registry/pods/"
    /// As kubectl takes it: "pods", "deployments.apps". Empty for an API server's own records.
    QByteArray resource = {};
    QByteArray nameSpace = {};
    QByteArray name = {};

    /// Parsed from the value, with the defect and finalizers but no owners. Long strings are truncated.
    ObjectHead head = {};
    bool isNoObject = false; ///< for Undecodable: the value does not even begin like an object
    std::optional<EncryptedBy> encryptedBy = {};
    /// For NotDecryptable: MissingKey or Rejected. MissingKey without `encryptedBy` means that the object is
    /// unencrypted, and that the EncryptionConfiguration lacks the provider "identity" for its resource.
    std::optional<DecryptionProblem> problem = {};
    bool isKeyMisplaced = false; ///< for Rejected: the right encryption key is listed for another resource
    bool isKeyProven = false; ///< for Rejected: the same encryption key decrypts other objects in the folder
    /// For a Namespace that is Stuck or gone: the keys of the objects that are still in it.
    CappedList<QByteArray> contents = {};
};

/// The objects of one resource that are stored with the same provider and key.
struct EncryptionUse
{
    enum class Status {
        Unknown,  ///< there is no EncryptionConfiguration to compare with
        Current,  ///< an API server with that configuration would write them the same way
        Outdated, ///< it can read them, but would write them with another provider or key
        Missing,  ///< it cannot read them
    };

    QByteArray folder = {};
    QByteArray resource = {};           ///< empty = the API server's own records, which kubectl cannot reach
    std::optional<EncryptedBy> by = {}; ///< std::nullopt = not encrypted
    CappedList<QByteArray> keys = {};
    Position newest = {}; ///< the highest mod revision of these objects
    Status status = Status::Unknown;
    std::optional<EncryptedBy> writtenWith = {}; ///< how new objects are encrypted; std::nullopt = not at all
};

struct ObjectReport
{
    /// Counts of the objects that could not be checked, by reason.
    struct NotChecked
    {
        qint64 withoutKeys = 0; ///< encrypted, and there is no EncryptionConfiguration for them
        qint64 kms = 0;
        qint64 tooLarge = 0; ///< too large or too deeply nested for our decoder

        [[nodiscard]] qint64 count() const { return withoutKeys + kms + tooLarge; }
    };

    QByteArrayList prefixes = {};
    Position at = {};
    /// All keys below the prefixes were read. Otherwise every count is a lower bound.
    bool isComplete = false;
    KeyRanges unread = {}; ///< ranges that were skipped: access is denied, or the session excludes them
    qint64 checked = 0;    ///< objects, with or without a fault
    NotChecked notChecked = {};
    /// Objects whose deletion is not overdue yet. Their `fault` means nothing.
    CappedList<ObjectFinding> deleting = {};
    /// Some objects have a namespace, but no Namespace objects could be read, as in an etcd only for Events.
    bool lacksNamespaces = false;
    std::array<CappedList<ObjectFinding>, objectFaultCount> faults = {};

    /// How objects are encrypted. Lists only Secrets, and resources that are or should be encrypted.
    std::vector<EncryptionUse> encryption = {};
    /// Configured encryption keys that neither stored objects nor new writes use. Empty unless isComplete.
    QList<EncryptedBy> unusedKeys = {};
    std::optional<EncryptionFileFlaw> fileFlaw = {}; ///< an error in the configuration; counts as a finding

    [[nodiscard]] const CappedList<ObjectFinding> &findings(ObjectFault fault) const
    {
        return faults.at(size_t(fault));
    }
    [[nodiscard]] qint64 findingCount() const
    {
        qint64 sum = fileFlaw ? 1 : 0;
        for (const CappedList<ObjectFinding> &list : faults)
            sum += list.count;
        return sum;
    }
};

} // namespace etcdscope
