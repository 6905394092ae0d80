// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/kubernetesobject.h"
#include "core/values/kubernetes/valuemarks.h"

#include <QByteArrayView>

#include <optional>

namespace etcdscope {

// These walk over an object in protobuf, which begins with kubernetesProtobufMagic. They build no tree.

/// Fills `head`, except for `defect`, as far as the bytes can be read. Returns whether apiVersion, kind and
/// metadata were read completely.
bool readWireHead(QByteArrayView value, ObjectHead &head);

enum class WireCheck {
    Structure, ///< checks the length and the wire type of each field
    Values,    ///< also checks quantities and embedded JSON
};

/// Returns the first problem, with the path of its field.
[[nodiscard]] std::optional<DecodingError> wireProblemOf(QByteArrayView value, const ObjectHead &head,
                                                         WireCheck check);

} // namespace etcdscope
