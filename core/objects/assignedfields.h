// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/objects/manifest.h"
#include "core/values/datum.h"

#include <QByteArrayList>

namespace etcdscope {

/// Removes from an object what the cluster has assigned to it, and returns the names for Manifest::dropped.
[[nodiscard]] QByteArrayList dropAssignedFields(Datum &object, BoundVolume volume, const Datum *definition);

} // namespace etcdscope
