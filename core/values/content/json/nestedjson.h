// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// A quick test. Returns false if no string in this JSON begins with "{" or "[".
[[nodiscard]] bool mayHaveNestedJson(QByteArrayView json);

/// Replaces each string that holds a JSON object or array with `json(…)` and the indented content, up to four
/// levels deep. `indented` must come from rewriteJson(). The result is only for the screen.
[[nodiscard]] QByteArray withNestedJsonExpanded(const QByteArray &indented);

} // namespace etcdscope
