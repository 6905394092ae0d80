// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/decodingerror.h"

#include <QByteArrayView>

// Parsers say what they expected. These functions say what a text has in its place.

namespace etcdscope {

/// The values of DecodingError::detail that nameCauseOfError() gives.
namespace errorcause {
inline constexpr QLatin1String nonNumber("JSON has no NaN or Infinity");
inline constexpr QLatin1String noBreakSpace("a no-break space stands in place of a space");
inline constexpr QLatin1String carriageReturn("a line ends with CR alone, not with LF or CRLF");
} // namespace errorcause

/// Whether `text` begins with NaN or Infinity, as Python and JavaScript write them.
[[nodiscard]] bool startsWithNonNumber(QByteArrayView text);

/// If `text` has one of the known causes at the error's offset, changes the error to Malformed with that
/// cause.
void nameCauseOfError(DecodingError &error, QByteArrayView text);

} // namespace etcdscope
