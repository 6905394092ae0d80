// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/storedobject.h"

#include <QByteArrayList>
#include <QString>

#include <functional>
#include <map>

namespace etcdscope {

/// What a Kubernetes API server makes of a write that goes past it. The most harmful comes first.
enum class ApiServerEffect {
    Unreadable,     ///< the value is no stored object, but takes the place of one or stands among them
    BoundToKey,     ///< the value can be decrypted only under the key that it was stored with
    Misnamed,       ///< the object names itself otherwise than its key does
    Encrypted,      ///< the name inside cannot be checked
    Unencrypted,    ///< an object in the clear takes the place of an encrypted one
    MisnamedGone,   ///< deleting it announces the object that it names as deleted
    EncryptedGone,  ///< the same, if it is a copy that can be decrypted
    Deleted,        ///< without finalizers and without a grace period
    RejectedGone,   ///< it is deleted, and the encryption key of its name does not decrypt it
    Expires,        ///< it gets a lease or a time to live
    Changed,        ///< without validation
    Created,        ///< without validation
    NoLongerExpires ///< it loses its lease or its time to live
};

/// What decrypting and decoding have found in a stored object.
struct ObjectReading
{
    QByteArray value = {}; ///< decrypted, if it is encrypted and that is possible
    QString defect = {};   ///< why an API server cannot read it, in words for the user; empty = none is known
    bool isRejected = false; ///< the encryption key that it names is at hand, and does not decrypt it
};
/// Comes from above, since this room knows neither formats nor encryption keys.
using ObjectReader = std::function<ObjectReading(const QByteArray &key, const QByteArray &value)>;

/// Sums up what an API server will make of some writes.
class WriteEffects final
{
public:
    /// How a write changes the lease or the time to live of its key.
    enum class Expiry { Same, Set, Removed };

    /// All keys with one effect. `key` and `object` are those of the first, or of the first in a
    /// usualResourceFolder().
    struct Finding
    {
        QByteArray key;
        StoredObject object;
        qint64 count = 0;
        bool isInUsualPlace = false; ///< otherwise it is not known whether an API server sees the keys
        QString defect = {};         ///< of Unreadable, see ObjectReading
    };

    /// Notes that `key` gets the value `after`. `before` is empty if the key is new. Returns whether one of
    /// the two values is a stored object. Without `read`, only the outside of an object is judged.
    bool addPut(const QByteArray &key, const QByteArray &before, const QByteArray &after, Expiry expiry,
                const ObjectReader &read = {});
    /// Notes that `key` keeps its value.
    void addExpiry(const QByteArray &key, const QByteArray &value, Expiry expiry);
    /// Deleting a damaged object has no effect here: it is the way to mend a cluster.
    void addDeletion(const QByteArray &key, const QByteArray &value, const ObjectReader &read = {});
    /// Notes a write of an undo; `after` is empty if it deletes the key. What puts an object back under its
    /// own name has no effect here. Deleting a copy has, unless it is half of a renaming.
    void addUndo(const QByteArray &key, const QByteArray &before, const std::optional<QByteArray> &after,
                 bool isRenaming);
    /// Notes `count` keys that get other values in a folder of stored objects. `key` is the first.
    void addStrangers(const QByteArray &key, qint64 count);

    [[nodiscard]] const std::map<ApiServerEffect, Finding> &findings() const { return m_findings; }
    [[nodiscard]] bool isEmpty() const { return m_findings.empty(); }
    /// Orders effects by their worst finding; 0 = none. Any finding in a usual place is worse than all
    /// others.
    [[nodiscard]] int harm() const;
    /// Whether there is no effect but Changed and Created.
    [[nodiscard]] bool onlySkipsValidation() const;
    /// Whether every effect is that of a deletion.
    [[nodiscard]] bool onlyDeletes() const;

    QByteArrayList foundPrefixes; ///< they are usual places too; set them before the first write
    bool revokesLease = false;    ///< the keys are deleted by revoking their lease
    bool isPartial = false;       ///< not all keys were looked at, so the counts may be too low

private:
    void add(ApiServerEffect effect, const QByteArray &key, const StoredObject &object, qint64 count = 1,
             const QString &defect = {});
    void addExpiry(const QByteArray &key, const StoredObject &object, Expiry expiry);

    std::map<ApiServerEffect, Finding> m_findings;
};

} // namespace etcdscope
