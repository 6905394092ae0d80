// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/textinput.h"

#include <QString>

namespace etcdscope {

/// Why a file gives no text, as whole sentences that do not name the file.
[[nodiscard]] QString textFaultSentence(const TextFault &fault);

/// "It has 70 MiB; the limit is 64 MiB." Every refusal for size ends so. `size` -1 = only known to be larger.
[[nodiscard]] QString beyondLimitSentence(qint64 size, qint64 limit);

} // namespace etcdscope
