// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/objects/namespaceplan.h"
#include "core/store/entry.h"
#include "core/values/datum.h"
#include "core/values/kubernetesobject.h"

#include <QByteArray>

#include <optional>
#include <vector>

namespace etcdscope {

/// An object that has been read for a plan, and still waits for its advice. All of this is for workers.
struct PlanEntry
{
    PlannedObject object = {};
    Datum datum = {}; ///< as it is stored; Null until it is decoded
    QByteArray uid = {};
    std::optional<OwnerReference> controller = {};
    QByteArray definition = {};      ///< of a custom resource: "widgets.example.com"
    QByteArray invalidQuantity = {}; ///< the field that has one

    [[nodiscard]] bool isImpossible() const { return object.advice == PlannedObject::Advice::Impossible; }
    [[nodiscard]] QByteArray kind() const; ///< see qualifiedKind()
};

/// `entry` lies in a folder below one of the prefixes. Pods, ReplicaSets and Events are only examined if they
/// may turn out not to be needed, because decoding them would take most of the time.
[[nodiscard]] PlanEntry readPlanEntry(Entry entry, const ObjectSource &source);

/// Returns the ApiObject's datum. If there is none, `object` becomes Impossible and says why.
[[nodiscard]] Datum decodePlannedObject(PlannedObject &object, const EncryptionKeys *keys);

/// Gives each entry its advice and its manifest, and sorts them into an order that applies. The
/// PersistentVolumes among them are only asked about their claims.
[[nodiscard]] std::vector<PlannedObject> advisedObjects(std::vector<PlanEntry> entries,
                                                        const EncryptionKeys *keys);

} // namespace etcdscope
