// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/valueexit.h"

#include <QString>

namespace etcdscope {

/// Says how many values have left the program with secrets, or with masks. Empty if none have.
[[nodiscard]] QString exitText(const ValueExit &exit);

/// Puts a text with the values that have passed `exit` on the clipboard. Returns `note` with the exitText(),
/// which the caller must show. `bytes` are offered too, unless they are null.
[[nodiscard]] QString copyValues(const QString &text, const ValueExit &exit, const QString &note,
                                 const QByteArray &bytes = {});

} // namespace etcdscope
