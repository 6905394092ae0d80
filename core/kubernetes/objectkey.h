// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/storedobject.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

/// The kind, namespace and name that a key like "/registry/configmaps/shop/web" tells. std::nullopt for any
/// other key, also for a custom resource: its key has only the plural of its kind, in lower case.
[[nodiscard]] std::optional<StoredObject> objectNamedBy(const QByteArray &key);

} // namespace etcdscope
