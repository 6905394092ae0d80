// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/coding.h"

#include <functional>

// What the decoders of TOML, XML, INI, properties and .env share.

namespace etcdscope {

/// Infers the type of a value in an untyped format: a number or boolean if JSON reads it so, else a string.
[[nodiscard]] Datum inferredScalar(QByteArrayView text);

/// Sets the error of `coding` at `offset`, with its line and column. Returns a Null Datum.
Datum failInText(Coding &coding, DecodingProblem problem, qsizetype offset, const QString &detail = {});

/// Returns the text that replaces the token `former` when its value changes to `wanted`.
using TokenWriter = std::function<QByteArray(const Datum &wanted, QByteArrayView former)>;

/// Edits `coding.source` in place, so that comments and layout stay. Only scalar values may differ between
/// `former` and `wanted`. Also fails if `decode` does not read the wanted values back from the result.
[[nodiscard]] QByteArray replaceScalars(Coding &coding, const Datum &wanted, const Datum *former,
                                        Datum (*decode)(Coding &), const TokenWriter &write);

} // namespace etcdscope
