// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"

#include <QMenu>

#include <functional>

namespace etcdscope {

/// Fills a menu with all character sets. `choose` gets `used` in the set that is clicked, with the format
/// left to detection.
void fillCharsetMenu(QMenu &menu, const Encoding &used, const std::function<void(const Encoding &)> &choose);

/// Fills a menu with all formats, wrappers and character sets. `used` is checked. `choose` gets the encoding
/// that a click leads to.
void fillFormatMenu(QMenu &menu, const Encoding &used, bool isDetected,
                    const std::function<void(const Encoding &)> &choose);

} // namespace etcdscope
