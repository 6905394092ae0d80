// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/namespaceplan.h"
#include "core/store/entry.h"
#include "core/values/content/datum.h"
#include "core/values/content/kubernetesobject.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

/// An object that has been read for a NamespacePlan, but has no advice yet. Use this header only on workers.
struct PlanEntry
{
    PlannedObject object = {};
    Datum datum = {}; ///< as it is stored; Null until it is decoded
    QByteArray uid = {};
    std::optional<OwnerReference> controller = {};
    QByteArray definition = {};      ///< the CRD's name, for a custom resource: "widgets.example.com"
    QByteArray invalidQuantity = {}; ///< the path of a field with an invalid quantity, if any

    [[nodiscard]] bool isImpossibleToRestore() const
    {
        return object.advice == PlannedObject::Advice::Impossible;
    }
    [[nodiscard]] QByteArray kind() const; ///< see qualifiedKind()
};

/// `entry` must be in a folder below one of the prefixes. Events, and Pods and ReplicaSets with a controller,
/// get no `datum` yet: they are rarely needed, and decoding them would take most of the time.
[[nodiscard]] PlanEntry readPlanEntry(Entry entry, const ObjectSource &source);

/// Decrypts and decodes `object.value`. On failure, returns Null and sets the object's advice and remark.
[[nodiscard]] Datum decodePlannedObject(PlannedObject &object, const EncryptionKeys *keys);

/// Gives each entry its advice and manifest, and sorts them in the order in which to apply them.
/// PersistentVolumes only supply their reclaim policy, and are not in the result.
[[nodiscard]] std::vector<PlannedObject> advisedObjects(std::vector<PlanEntry> entries,
                                                        const EncryptionKeys *keys);

} // namespace etcdscope
