// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

#include <QByteArray>
#include <QByteArrayList>

namespace etcdscope {

/// An object as `kubectl apply` takes it.
struct Manifest
{
    Datum datum = {};
    QByteArrayList dropped = {}; ///< the fields that were removed: "uid", "status", "spec.clusterIP"
    bool isSecret = false;
    /// The fields whose data is lost for good: unknown protobuf fields ("spec.43") are dropped, and invalid
    /// UTF-8 in strings is replaced.
    QByteArrayList lost = {};
    /// A plain `kubectl apply` copies the object into an annotation, and this one is too large for that.
    bool needsServerSide = false;
    bool isFromHelm = false; ///< installed by Helm; Helm 4 can upgrade it only if the field manager is "helm"
};

/// Whether a PersistentVolumeClaim keeps the `volumeName` that Kubernetes has assigned. A name that the user
/// has set is always kept.
enum class BoundVolume { Dropped, Kept };

/// Makes a manifest from an ApiObject's datum: removes the fields that the cluster assigns, and converts it
/// to a served API version. `definition` is the manifest of a custom resource's CRD; null = not known. This
/// function and those below run on any thread.
[[nodiscard]] Manifest manifestOf(Datum object, BoundVolume volume = BoundVolume::Dropped,
                                  const Datum *definition = nullptr);

/// One YAML document, without "---". It is never truncated, and its only control characters are line feeds
/// and tabs.
[[nodiscard]] QByteArray manifestText(const Manifest &manifest);
/// Like manifestText(), but each value of a Secret is masked. It is only for display.
[[nodiscard]] QByteArray coveredManifestText(const Manifest &manifest);

} // namespace etcdscope
