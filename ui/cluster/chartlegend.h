// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <QPalette>
#include <QPen>
#include <QWidget>

class QPaintEvent;

namespace etcdscope {

/// Returns the pen of a member's line, one pixel wide. The selected member is blue. Each other one has a
/// colour by its place in the list, and from the fifth on a pattern too.
[[nodiscard]] QPen memberPen(const QPalette &palette, const ClusterState &state, quint64 member,
                             quint64 selected);

/// Shows each member's name beside a sample of its chart line. If space is short, the names are elided, and
/// the tooltip has them in full.
class ChartLegend final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChartLegend)

public:
    /// `state` is borrowed.
    ChartLegend(const ClusterState &state, QWidget *parent);

    /// Call this whenever the members or the selection may have changed.
    void showMembers(quint64 selected);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    const ClusterState &m_state;
    quint64 m_selected = 0;
};

} // namespace etcdscope
