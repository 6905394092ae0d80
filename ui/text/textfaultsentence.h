// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/textinput.h"

#include <QString>

namespace etcdscope {

/// Explains why a file cannot be read as text, in whole sentences that do not name the file.
[[nodiscard]] QString textFaultSentence(const TextFault &fault);

/// Ends every "too large" message: "It has 70 MiB; the limit is 64 MiB." `size` is -1 if it is unknown.
[[nodiscard]] QString beyondLimitSentence(qint64 size, qint64 limit);

} // namespace etcdscope
