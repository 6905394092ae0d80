// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <QByteArrayView>

#include <optional>
#include <vector>

namespace etcdscope {

// These check a Kubernetes object, as kubectl shows it, against our table of built-in types. An error's
// offset is the Datum::begin of the wrong part.

/// Returns why an API server cannot read this object, stored as JSON or CBOR. The error names the field.
[[nodiscard]] std::optional<DecodingError> storedDocumentProblem(Datum object);

/// Checks only the parts in which `wanted` differs from `former`, so that a broken object can be fixed step
/// by step. Converts those parts to their fields' types: `cpu: 1` becomes the string "1". `former` must be a
/// result of asJson(). `yaml` is the text that `wanted` was parsed from, if any.
[[nodiscard]] std::optional<DecodingError> conformEditedObject(Datum &wanted, const Datum &former,
                                                               QByteArrayView yaml = {});

/// Returns for each item of `wanted` its earlier version in `former`, or null. Unlike in counterparts(), map
/// members only match by name, and a moved list item is found by its contents or its `name` field.
[[nodiscard]] std::vector<const Datum *> formerItemsOf(const Datum &wanted, const Datum *former);

} // namespace etcdscope
