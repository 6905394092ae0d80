// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

namespace etcdscope {

/// An API server may store an object in a version that it does not serve. This converts such an object to the
/// stable version, if the conversion is certain. Any other object stays as it is.
void convertToServedVersion(Datum &object);

/// Converts a custom resource to a version that its CRD serves. Does nothing if the CRD uses a webhook.
void convertToServedVersion(Datum &resource, const Datum &definition);

/// Whether the version of a custom resource has a status subresource, by the manifest of its definition.
[[nodiscard]] bool hasStatusSubresource(const Datum &resource, const Datum &definition);

} // namespace etcdscope
