// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/rowtextview.h"
#include "ui/widgets/spacedtextedit.h"

#include <QList>

#include <algorithm>

namespace etcdscope {

/// Shows sample keys in a confirmation. The view is as high as its rows, and scrolls beyond eight.
inline void showKeySample(RowTextView &view, const QList<TextRow> &rows)
{
    view.setRows(rows);
    const int lineHeight = textLineHeight(view.fontMetrics());
    view.setFixedHeight((std::clamp(int(rows.size()), 1, 8) + 1) * lineHeight); // one more for a scroll bar
}

} // namespace etcdscope
