// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

class QMimeData;

namespace etcdscope {

inline constexpr char secretHintFormat[] = "x-kde-passwordManagerHint";

/// Creates clipboard data for a text that contains etcd values. Any part of a value may be a secret, so it is
/// marked to stay out of clipboard histories and the cloud clipboard. The caller owns the data.
[[nodiscard]] QMimeData *newValueMimeData(const QString &text);
/// Copies displayed text or a single field with newValueMimeData(). For whole values, use copyValues().
void copyShownText(const QString &text);

} // namespace etcdscope
