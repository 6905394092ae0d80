// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/framerow.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QLabel>

namespace etcdscope {

/// The head row of a side of TrafficView: a bold title, and then `detail` in gray.
[[nodiscard]] inline FrameRow *newTrafficHeading(const QString &title, QLabel *detail, QWidget *parent)
{
    auto *const row = new FrameRow(FrameRow::Kind::Head, parent);
    QLabel *const label = plainLabel(title, row);
    makeBold(label);
    detail->setForegroundRole(QPalette::PlaceholderText);
    row->parts().addWidget(label);
    row->parts().addWidget(detail, 1);
    return row;
}

} // namespace etcdscope
