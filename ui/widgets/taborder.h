// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

/// Makes Tab go through the parts of `root` in the order of its layouts. Qt's own order is that in which the
/// parts were made.
void orderTabsByLayout(QWidget &root);

} // namespace etcdscope
