// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/objectjudge.h"
#include "core/kubernetes/objectreport.h"
#include "core/store/entry.h"

#include <QByteArray>
#include <QHash>

#include <map>
#include <utility>

namespace etcdscope {

/// Accumulates the results of checking objects. A worker fills one tally per batch of keys, and the tallies
/// are then appended in order. Healthy objects are only counted.
class ObjectTally final
{
public:
    /// Checks all keys of the batch. Stops early if `context.limits.stop` is set.
    void add(const EntryBatch &batch, const CheckContext &context);
    void append(const ObjectTally &later);

    [[nodiscard]] const QHash<QByteArray, bool> &namespaceAndCrdKeys() const { return m_containers; }
    [[nodiscard]] const QHash<QByteArray, QByteArrayList> &definedVersions() const
    {
        return m_definedVersions;
    }
    [[nodiscard]] ObjectReport report(const CheckContext &context, bool isComplete) const;

private:
    struct Use
    {
        CappedList<QByteArray> keys = {};
        Position newest = {};
        qint64 decrypted = 0;
        qint64 refused = 0; ///< objects whose encryption key is missing or fails to decrypt them
    };
    struct Folder
    {
        ObjectFolder facts = {};
        std::map<std::pair<QByteArray, QByteArray>, Use> uses = {}; ///< by provider and key name
        /// Values that are not objects. They are faults only if `facts.isServed` or the folder has objects.
        CappedList<ObjectFinding> strangers = {};
    };

    void countCheckedObject(QByteArrayView key, const EntryBatch::Item &item, const ResourcePath &path,
                            Folder &folder, const Judgement &judged);
    void countInNamespace(QByteArrayView key, const ResourcePath &path, const ObjectFolder &folder,
                          const Judgement &judged, const CheckContext &context);
    void reportNamespaces(ObjectReport &report, const CheckContext &context) const;
    void reportEncryption(ObjectReport &report, const CheckContext &context) const;

    ObjectReport m_sums; // the counts, and the faults of single objects
    std::map<QByteArray, Folder> m_folders;
    std::map<QByteArray, CappedList<QByteArray>> m_contents; // objects per stuck or missing Namespace
    QHash<QByteArray, bool> m_containers;
    QHash<QByteArray, QByteArrayList> m_definedVersions;
};

} // namespace etcdscope
