// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// False if no string of this JSON begins like an object or an array. It is quick.
[[nodiscard]] bool mayHaveNestedJson(QByteArrayView json);

/// Takes JSON as JsonRewriter indents it. Each string that holds an object or an array is replaced by
/// `json(…)` with that content laid out, up to four strings deep. The result is only for the screen.
[[nodiscard]] QByteArray withNestedJsonExpanded(const QByteArray &indented);

} // namespace etcdscope
