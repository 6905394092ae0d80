// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"

#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

// These check the API form of a Kubernetes object against the table of types. The offset of an error is the
// place of the datum that it is about.

/// Returns why an API server cannot read an object that is stored as JSON or CBOR, with the path of the
/// field.
[[nodiscard]] std::optional<DecodingError> storedDocumentProblem(Datum object);

/// Checks the parts in which `wanted` differs from `former`, so that a broken object can be mended step by
/// step. Gives those parts the types of their fields: `cpu: 1` becomes the text "1". `former` is asJson().
/// `yaml` is the text that `wanted` was read from, if there is one.
[[nodiscard]] std::optional<DecodingError> conformEditedObject(Datum &wanted, const Datum &former,
                                                               QByteArrayView yaml = {});

/// Like counterparts(), but a member stems only from one of its name, and an item that has moved is found by
/// its contents or its `name`.
[[nodiscard]] std::vector<const Datum *> formerItemsOf(const Datum &wanted, const Datum *former);

} // namespace etcdscope
