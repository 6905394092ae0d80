// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/valuedecoder.h"

#include <QByteArrayList>
#include <QList>

namespace etcdscope {

/// The names that lead to a field of a value, such as {"metadata", "name"}. Empty = the whole value.
using FieldPath = QByteArrayList;

/// Null if the value has no such field. A tag around a map is looked through, such as a pickled object around
/// its state.
[[nodiscard]] const Datum *findField(const Datum &value, const FieldPath &path);
/// The fields of the first two levels, in their order; no more than some hundreds.
[[nodiscard]] QList<FieldPath> fieldsOf(const Datum &value);

/// A text as it is, anything else in the notation. After `most` bytes it ends with "…".
[[nodiscard]] QByteArray fieldText(const Datum &field, qsizetype most = 64 * 1024 * 1024);
/// What a well-known tag stands for: a time, a UUID, a decimal. Empty for anything else.
[[nodiscard]] QString meaningOf(const Datum &field);

/// Returns the value with `typed` in a field; see fieldText(). A text stays a text, a float a float, and a
/// boolean a boolean. Only quotation marks or `null` change the type of a number or a boolean. A
/// field that is missing is added: as a text with `addsText`, or if `typed` is no notation.
[[nodiscard]] EncodedValue withField(const DecodedValue &value, const FieldPath &path,
                                     const QByteArray &typed, bool addsText);

} // namespace etcdscope
