// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/manifest.h"
#include "core/values/content/datum.h"

#include <QByteArrayList>

namespace etcdscope {

/// Removes the fields that the cluster has assigned to an object. Returns their names, for Manifest::dropped.
[[nodiscard]] QByteArrayList dropAssignedFields(Datum &object, BoundVolume volume, const Datum *definition);

} // namespace etcdscope
