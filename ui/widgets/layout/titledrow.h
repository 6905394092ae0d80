// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QLabel>

namespace etcdscope {

/// A head row with a bold title, then `note` in gray, and `tools` at its end. It takes these widgets.
[[nodiscard]] inline FrameRow *titledRow(const QString &title, QLabel *note, const QWidgetList &tools = {})
{
    auto *const row = new FrameRow(FrameRow::Kind::Head);
    QLabel *const label = plainLabel(title, row);
    makeBold(label);
    note->setForegroundRole(QPalette::PlaceholderText);
    row->parts().setSpacing(8);
    row->parts().addWidget(label);
    row->parts().addWidget(note, 1);
    for (QWidget *const tool : tools)
        row->parts().addWidget(tool);
    return row;
}

} // namespace etcdscope
