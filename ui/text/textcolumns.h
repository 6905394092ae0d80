// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// How many columns of a terminal the text takes.
[[nodiscard]] qsizetype columnsOf(const QString &text);

} // namespace etcdscope
