// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"

#include <QMenu>

#include <functional>

namespace etcdscope {

/// Fills a menu with all formats and wrappers. `used` is checked. `choose` gets the encoding that a click
/// leads to.
void fillFormatMenu(QMenu &menu, const Encoding &used, bool isDetected,
                    const std::function<void(const Encoding &)> &choose);

} // namespace etcdscope
