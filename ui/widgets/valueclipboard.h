// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

class QMimeData;

namespace etcdscope {

/// Creates clipboard data for a text that contains etcd values. Any value may be a secret, so Windows is
/// asked to keep it out of the clipboard history and the cloud clipboard. The caller owns the data.
[[nodiscard]] QMimeData *newValueMimeData(const QString &text);
/// Copies displayed text or a single field with newValueMimeData(). For whole values, use copyValues().
void copyShownText(const QString &text);

} // namespace etcdscope
