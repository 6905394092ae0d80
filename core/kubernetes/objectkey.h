// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/kubernetes/resourcepath.h"
#include "core/kubernetes/storedobject.h"

#include <QByteArray>
#include <QByteArrayView>

#include <optional>

namespace etcdscope {

/// The kind, namespace and name that a key like "/registry/configmaps/shop/web" tells, below any prefix. See
/// ResourcePath::guessed(). A custom resource has no kind here.
[[nodiscard]] std::optional<StoredObject> objectNamedBy(QByteArrayView key);

/// The storedObject() in `value`. If it is encrypted or damaged, its key tells what the value does not.
[[nodiscard]] std::optional<StoredObject> identifiedObject(QByteArrayView key, const QByteArray &value);

/// The path of `key` if `value` is a stored object that an API server would keep there, and so the prefix of
/// that server. An encrypted or damaged object is believed if its key is ResourcePath::guessed().
[[nodiscard]] std::optional<ResourcePath> pathOfObject(QByteArrayView key, const QByteArray &value);

} // namespace etcdscope
