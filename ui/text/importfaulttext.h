// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ImportFault;

/// Why a file or folder gives no keys, with the line, and what to do. The sentences do not name the file.
[[nodiscard]] QString importFaultText(const ImportFault &fault);
/// "Comma", for a separator of CSV.
[[nodiscard]] QString separatorName(char separator);

} // namespace etcdscope
