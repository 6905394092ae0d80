// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QWidget>

namespace etcdscope {

/// Makes Tab go through the parts of `root` in the order of its layouts. Qt's own order is that in which the
/// parts were made.
void orderTabsByLayout(QWidget &root);

/// When `page` is given the focus, `first` gets it. A focus proxy would do that too, but Tab would then stop
/// at the page and skip the parts before `first`. The last call counts.
void setFirstFocus(QWidget &page, QWidget *first);

} // namespace etcdscope
