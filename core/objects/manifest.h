// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/datum.h"

#include <QByteArray>
#include <QByteArrayList>

namespace etcdscope {

/// An object as `kubectl apply` takes it.
struct Manifest
{
    Datum datum = {};
    QByteArrayList dropped = {}; ///< the fields that it has lost: "uid", "status", "spec.clusterIP"
    bool isSecret = false;
    /// What no cluster sets again: fields that are known only by number ("spec.43"), which are dropped, and
    /// texts that are not UTF-8, whose invalid bytes are replaced.
    QByteArrayList lost = {};
    /// A plain `kubectl apply` copies the object into an annotation, and this one is too large for that.
    bool needsServerSide = false;
    bool isFromHelm = false; ///< Helm 4 can upgrade it only if its field manager is "helm"
};

/// What becomes of the volume to which Kubernetes has bound a claim. One that the user has named always
/// stays.
enum class BoundVolume { Dropped, Kept };

/// Takes from an ApiObject's datum what the cluster assigns, and gives it a version that is served. The
/// managedFields tell whether the user has chosen a value, such as a node port. Runs on any thread, as do the
/// functions below. `definition` is the manifest of a custom resource's CRD; null = not known.
[[nodiscard]] Manifest manifestOf(Datum object, BoundVolume volume = BoundVolume::Dropped,
                                  const Datum *definition = nullptr);

/// One document of YAML, without "---". It is whole at any size, and has no control characters but line ends
/// and tabs.
[[nodiscard]] QByteArray manifestText(const Manifest &manifest);
/// The same with a mask for each value of a Secret. It is only for the screen.
[[nodiscard]] QByteArray coveredManifestText(const Manifest &manifest);

} // namespace etcdscope
