// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/entry.h"
#include "core/store/keyranges.h"
#include "core/values/encryption.h"
#include "core/values/kubernetesobject.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QList>

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

namespace etcdscope {

/// What breaks or blocks an API server, the worst first. Those up to NotDecryptable make every list of the
/// resource fail. An object gets only its worst fault, but a Stuck one may also be in a namespace that is
/// gone.
enum class ObjectFault {
    Undecodable,     ///< also a value that is no object, but stands among objects
    WrongKind,       ///< its folder is for another kind or API group
    InvalidQuantity, ///< such as "2GB"
    NotDecryptable,  ///< with the chosen EncryptionConfiguration
    RemovedVersion,  ///< its CRD or a newer Kubernetes lacks its API version, and lists fail there
    Misnamed,        ///< it has another name or namespace than its key
    Stuck,           ///< its deletion is overdue
    NamespaceGone,   ///< one finding for all objects in that namespace
};
inline constexpr size_t objectFaultCount = size_t(ObjectFault::NamespaceGone) + 1;

/// Counts any number of items, and keeps the first.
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
    QByteArray key = {}; ///< of NamespaceGone: the key that the Namespace would have
    Position modified = {};
    bool hasOlderVersions = false; ///< unless they are compacted

    // What the key says.
    QByteArray folder = {}; ///< "/registry/pods/"
    /// As kubectl takes it: "pods", "deployments.apps". Empty for an API server's own records.
    QByteArray resource = {};
    QByteArray nameSpace = {};
    QByteArray name = {};

    /// What the value says, with the defect and the finalizers. It has no owners, and very long texts are
    /// cut.
    ObjectHead head = {};
    bool isNoObject = false; ///< of Undecodable: it does not even begin like one
    std::optional<EncryptedBy> encryptedBy = {};
    /// Of NotDecryptable: MissingKey or Rejected. MissingKey without `encryptedBy` means that the object is
    /// in the clear, and that the file lacks the provider "identity" for it.
    std::optional<DecryptionProblem> problem = {};
    bool isKeyMisplaced = false; ///< of Rejected: the file has the right key, but for another resource
    bool isKeyProven = false; ///< of Rejected: the same encryption key decrypts other objects of the folder
    /// The keys in a Namespace that is Stuck or gone.
    CappedList<QByteArray> contents = {};
};

/// The objects of one resource that are stored with the same provider and key.
struct EncryptionUse
{
    enum class Status {
        Unknown,  ///< there is no EncryptionConfiguration to compare with
        Current,  ///< an API server writes the resource like this now
        Outdated, ///< it can read them, but writes the resource otherwise
        Missing,  ///< the file cannot read them
    };

    QByteArray folder = {};
    QByteArray resource = {};           ///< empty = the API server's own records, which kubectl cannot reach
    std::optional<EncryptedBy> by = {}; ///< std::nullopt = not encrypted
    CappedList<QByteArray> keys = {};
    Position newest = {}; ///< the last write of any of them
    Status status = Status::Unknown;
    std::optional<EncryptedBy> writtenWith = {}; ///< of Outdated; std::nullopt = in the clear
};

/// What an ObjectCheck has found.
struct ObjectReport
{
    /// Objects that are neither well nor broken, as far as anybody knows.
    struct NotChecked
    {
        qint64 withoutKeys = 0; ///< encrypted, and there is no EncryptionConfiguration for them
        qint64 kms = 0;
        qint64 tooLarge = 0; ///< or nested too deeply for our decoder

        [[nodiscard]] qint64 count() const { return withoutKeys + kms + tooLarge; }
    };

    QByteArrayList prefixes = {};
    Position at = {};
    /// All keys below the prefixes were read. Otherwise every count is a lower bound.
    bool isComplete = false;
    KeyRanges unread = {}; ///< below the prefixes, but not shown by the session: refused, or out of its scope
    qint64 checked = 0;    ///< objects, with or without a fault
    NotChecked notChecked = {};
    /// Objects whose deletion is not overdue yet. Their `fault` means nothing.
    CappedList<ObjectFinding> deleting = {};
    /// Some objects are in namespaces, but no Namespace could be read for them, as in an etcd for events.
    bool lacksNamespaces = false;
    std::array<CappedList<ObjectFinding>, objectFaultCount> faults = {};

    /// Has Secrets, every resource of which some objects are encrypted, and those that the file encrypts.
    std::vector<EncryptionUse> encryption = {};
    /// Keys of the file that no object needs and that nothing is written with. Empty unless isComplete.
    QList<EncryptedBy> unusedKeys = {};
    std::optional<EncryptionFileFlaw> fileFlaw = {}; ///< counts as a finding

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
