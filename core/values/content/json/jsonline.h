// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/json/jsonscanner.h"

#include <QList>
#include <QStringView>

namespace etcdscope {

/// Returns the tokens of one line of a JSON text, for colouring. Offsets are in UTF-16 units. The text may be
/// incomplete, because the user is still typing: grammar is not checked, an open string ends with the line,
/// and everything else is an Invalid token. No JSON token spans lines, so the line before does not matter. A
/// string followed by a colon on the same line is a Name.
[[nodiscard]] QList<JsonToken> jsonTokensOfLine(QStringView line);

} // namespace etcdscope
