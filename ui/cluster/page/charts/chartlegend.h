// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"

#include <QWidget>

class QPaintEvent;

namespace etcdscope {

class ChartGrid;

/// Shows each member's name beside a sample of its chart line. If space is short, the names are elided, and
/// the tooltip has them in full.
class ChartLegend final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChartLegend)

public:
    /// `state` and `charts` are borrowed.
    ChartLegend(const ClusterState &state, const ChartGrid &charts, QWidget *parent);

    /// Call this whenever the members or the selection may have changed.
    void showMembers(quint64 selected);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const ClusterState &m_state;
    const ChartGrid &m_charts;
    quint64 m_selected = 0;
};

} // namespace etcdscope
