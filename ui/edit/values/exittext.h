// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/secrets/valueexit.h"

#include <QString>

namespace etcdscope {

/// Says how many copied or exported values have clear secrets, or else masked ones. Empty if there are none.
[[nodiscard]] QString exitText(const ValueExit &exit);

/// Puts `text` on the clipboard, and `bytes` too unless it is null. `exit` must have masked or counted the
/// secrets in `text`. Returns `note` plus a sentence on those secrets, which the caller must show.
[[nodiscard]] QString copyValues(const QString &text, const ValueExit &exit, const QString &note,
                                 const QByteArray &bytes = {});
/// Marks the clipboard like a copied value if a label or a field of Qt has put a secret on it.
void markCopiedSecret();

} // namespace etcdscope
