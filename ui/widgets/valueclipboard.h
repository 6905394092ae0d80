// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

class QMimeData;

namespace etcdscope {

/// Returns data for the clipboard with a text that has values of keys in it. Any value may be a secret, so
/// Windows is asked to keep it out of the clipboard's history and its cloud. The caller owns the data.
[[nodiscard]] QMimeData *newValueMimeData(const QString &text);
/// Puts such a text on the clipboard: what is on the screen as it is, or one field. Whole values go through
/// copyValues().
void copyShownText(const QString &text);

} // namespace etcdscope
