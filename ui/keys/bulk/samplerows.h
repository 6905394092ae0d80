// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/editor/rowtextview.h"
#include "ui/widgets/editor/spacedtextedit.h"
#include "ui/widgets/lists/namefit.h"

#include <QList>

#include <algorithm>
#include <utility>

namespace etcdscope {

/// Shows sample keys in a confirmation. The view is as high as its rows, and scrolls beyond eight.
inline void showKeySample(RowTextView &view, QList<TextRow> rows)
{
    QStringList texts;
    for (const TextRow &row : std::as_const(rows))
        texts += row.text;
    for (TextRow &row : rows)
        row.text = cutApart(row.text, texts);
    view.setRows(rows);
    const int lineHeight = textLineHeight(view.fontMetrics());
    view.setFixedHeight((std::clamp(int(rows.size()), 1, 8) + 1) * lineHeight); // one more for a scroll bar
}

} // namespace etcdscope
