// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayList>
#include <QByteArrayView>

namespace etcdscope {

struct Datum;

// An API server reads a stored object as long as it knows the version, even if it no longer serves it.

/// The API versions of a stored CustomResourceDefinition, such as "example.com/v1". Empty = not known.
[[nodiscard]] QByteArrayList definedApiVersions(const Datum &definition);

/// The first Kubernetes release that cannot read a built-in kind in this version, such as "1.34". Empty if
/// none is known.
[[nodiscard]] QByteArrayView releaseThatRemoved(QByteArrayView apiVersion, QByteArrayView kind);

} // namespace etcdscope
