// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/kubernetes/storedobject.h"

#include <QByteArrayList>
#include <QString>

#include <functional>
#include <map>

namespace etcdscope {

/// How a write directly to etcd affects a Kubernetes API server. The most harmful effect comes first.
enum class ApiServerEffect {
    Unreadable,     ///< the new value is not a readable object, but an API server expects one there
    BoundToKey,     ///< the new value is encrypted, and decrypts only under its original etcd key
    Misnamed,       ///< the name inside the object differs from its key
    Encrypted,      ///< the new value is encrypted, so its name cannot be compared with the key
    Unencrypted,    ///< an unencrypted object replaces an encrypted one
    MisnamedGone,   ///< deleting a misnamed copy makes the API server report the original as deleted
    EncryptedGone,  ///< an encrypted object is deleted; if it is a copy, this may act like MisnamedGone
    Deleted,        ///< the object is deleted without finalizers and without a grace period
    RejectedGone,   ///< an encrypted object is deleted, and the loaded encryption key fails to decrypt it
    Expires,        ///< the object gets a lease or a TTL
    Changed,        ///< the object is changed without the API server's validation
    Created,        ///< the object is created without the API server's validation
    NoLongerExpires ///< the object loses its lease or its TTL
};

/// What decrypting and decoding have found in a stored object.
struct ObjectReading
{
    QByteArray value = {}; ///< the value, decrypted if it was encrypted and the key is loaded
    QString defect = {};   ///< why an API server cannot read it, in words for the user; empty = none is known
    bool isRejected = false; ///< the encryption key that the value names is loaded, but fails to decrypt it
};
/// Decrypts and decodes a value. The caller supplies it, because this module knows no formats or ciphers.
using ObjectReader = std::function<ObjectReading(const QByteArray &key, const QByteArray &value)>;

/// Collects the effects that a set of writes will have on a Kubernetes API server.
class WriteEffects final
{
public:
    /// How a write changes the lease or the time to live of its key.
    enum class Expiry { Same, Set, Removed };

    /// Counts the keys with one effect. `key` and `object` are an example: the first key below an API
    /// server's prefix, or else the first key.
    struct Finding
    {
        QByteArray key;
        StoredObject object;
        qint64 count = 0;
        bool isInUsualPlace = false; ///< `key` is below an API server's prefix, so that server sees it
        QString defect = {};         ///< only for Unreadable, see ObjectReading::defect
    };

    /// Records that `key` gets the value `after`. `before` is empty if the key is new. Returns whether either
    /// value is a stored object. Without `read`, the new value is not decrypted or fully decoded.
    bool addPut(const QByteArray &key, const QByteArray &before, const QByteArray &after, Expiry expiry,
                const ObjectReader &read = {});
    void addExpiry(const QByteArray &key, const QByteArray &value, Expiry expiry);
    /// Deleting a damaged object is not recorded as an effect, because that is how a cluster is repaired.
    void addDeletion(const QByteArray &key, const QByteArray &value, const ObjectReader &read = {});
    /// Records a write of an undo; `after` is empty if it deletes the key. Only two cases count: writing a
    /// misnamed object, and deleting a possible copy of an object, unless that deletion is part of a rename.
    void addUndo(const QByteArray &key, const QByteArray &before, const std::optional<QByteArray> &after,
                 bool isRenaming);
    /// Records that `count` keys in a folder of objects get values that are not objects. `key` is the first.
    void addNonObjectValues(const QByteArray &key, qint64 count);

    [[nodiscard]] const std::map<ApiServerEffect, Finding> &findings() const { return m_findings; }
    [[nodiscard]] bool isEmpty() const { return m_findings.empty(); }
    /// Ranks the worst finding: higher is worse, 0 = none. Findings with isInUsualPlace rank highest.
    [[nodiscard]] int harmRank() const;
    [[nodiscard]] bool onlySkipsValidation() const;
    [[nodiscard]] bool onlyDeletes() const;

    /// Custom API server prefixes, which count like "/registry/". Set them before adding any write.
    QByteArrayList foundPrefixes;
    bool revokesLease = false; ///< the keys are deleted by revoking their lease
    bool isPartial = false;    ///< not all keys were looked at, so the counts may be too low

private:
    void add(ApiServerEffect effect, const QByteArray &key, const StoredObject &object, qint64 count = 1,
             const QString &defect = {});
    void addExpiry(const QByteArray &key, const StoredObject &object, Expiry expiry);

    std::map<ApiServerEffect, Finding> m_findings;
};

} // namespace etcdscope
