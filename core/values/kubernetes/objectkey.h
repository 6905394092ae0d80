// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/kubernetes/resourcepath.h"
#include "core/values/kubernetes/storedobject.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// The kind, namespace and name in a key like "/registry/configmaps/shop/web", below any prefix. See
/// ResourcePath::guessed(). The kind of a custom resource stays empty.
[[nodiscard]] std::optional<StoredObject> objectNamedBy(QByteArrayView key);

/// Like storedObject(), but an encrypted or damaged object gets its kind, namespace and name from `key`.
[[nodiscard]] std::optional<StoredObject> identifiedObject(QByteArrayView key, const QByteArray &value);

/// Splits `key` into prefix and path, if `value` is an object that an API server would store at this key. An
/// encrypted or damaged object cannot be compared with its key, so it gets ResourcePath::guessed().
[[nodiscard]] std::optional<ResourcePath> pathOfObject(QByteArrayView key, const QByteArray &value);

} // namespace etcdscope
