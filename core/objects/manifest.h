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
};

/// Takes from an ApiObject's datum what the cluster assigns. Runs on any thread, as do the functions below.
[[nodiscard]] Manifest manifestOf(Datum object);

/// One document of YAML, without "---".
[[nodiscard]] QByteArray manifestText(const Manifest &manifest);
/// The same with a mask for each value of a Secret. It is only for the screen.
[[nodiscard]] QByteArray coveredManifestText(const Manifest &manifest);

} // namespace etcdscope
