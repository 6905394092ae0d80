// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

struct ImportFacts;
struct ImportFault;
struct TransferFailure;

/// Explains why a file or folder cannot be imported, with the line and a remedy, but not the file's name.
[[nodiscard]] QString importFaultText(const ImportFault &fault);
/// Like importFaultText(), for a place that accepts either a file of keys or a snapshot.
[[nodiscard]] QString keyFileFailureText(const TransferFailure &failure);
/// Names the lines of a script that gave no key; empty if there are none.
[[nodiscard]] QString skippedLinesText(const ImportFacts &facts);
/// Explains FileHead::unread.
[[nodiscard]] QString unreadKeysText();
/// Explains ImportFacts::isPartial.
[[nodiscard]] QString partialFileText(const ImportFacts &facts);
[[nodiscard]] QString separatorName(char separator);

} // namespace etcdscope
