// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/rowtextview.h"
#include "ui/widgets/spacedtextedit.h"

#include <QList>

#include <algorithm>

namespace etcdscope {

/// Shows some keys in the card of a question. The view is as high as its rows; more than eight scroll.
inline void showKeySample(RowTextView &view, const QList<TextRow> &rows)
{
    view.setRows(rows);
    const int lineHeight = textLineHeight(view.fontMetrics());
    view.setFixedHeight((std::clamp(int(rows.size()), 1, 8) + 1) * lineHeight); // one more for a scroll bar
}

} // namespace etcdscope
