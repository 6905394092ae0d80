// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/framerow.h"

class QPushButton;

namespace etcdscope {

class CutLabel;
class UsageTreemap;

/// The row above the treemap: the folder that it shows, the way back, and what its colours mean.
class UsageMapCaption final : public FrameRow
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageMapCaption)

public:
    /// `map` is borrowed.
    UsageMapCaption(UsageTreemap &map, QWidget *parent);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();

    UsageTreemap &m_map;
    QPushButton *m_back;
    CutLabel *m_title;
    QList<std::pair<QWidget *, QWidget *>> m_legend; // the colour and its word, by UsagePart
};

} // namespace etcdscope
