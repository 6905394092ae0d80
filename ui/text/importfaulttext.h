// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ImportFault;
struct TransferFailure;

/// Why a file or folder gives no keys, with the line, and what to do. The sentences do not name the file.
[[nodiscard]] QString importFaultText(const ImportFault &fault);
/// The same for a SortedFileSource, where the file could also have been a snapshot.
[[nodiscard]] QString keyFileFailureText(const TransferFailure &failure);
/// "Comma", for a separator of CSV.
[[nodiscard]] QString separatorName(char separator);

} // namespace etcdscope
