// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/coding.h"

#include <functional>

// What the decoders of TOML, XML, INI, properties and .env share.

namespace etcdscope {

/// Returns a value of a format without types: a number or a boolean if JSON would read it so, or else a
/// string.
[[nodiscard]] Datum inferredScalar(QByteArrayView text);

/// Sets the error of `coding`, with its line and column. Returns Null.
Datum failInText(Coding &coding, DecodingProblem problem, qsizetype offset, const QString &detail = {});

/// Spells `wanted` in place of the token `former`.
using TokenWriter = std::function<QByteArray(const Datum &wanted, QByteArrayView former)>;

/// Replaces the changed scalars in the source, so that comments and layout stay. Fails for any other change,
/// and if `decode` does not read the same text back.
[[nodiscard]] QByteArray replaceScalars(Coding &coding, const Datum &wanted, const Datum *former,
                                        Datum (*decode)(Coding &), const TokenWriter &write);

} // namespace etcdscope
