// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/clusterstate.h"

#include <QPainter>
#include <QRect>
#include <QWidget>

#include <optional>
#include <vector>

class QEvent;
class QKeyEvent;
class QMouseEvent;
class QPaintEvent;
class QResizeEvent;

namespace etcdscope {

/// The charts of a cluster, with one time axis and one cursor for all. The selected member is the blue line.
/// The mouse, Left and Right move the cursor, and Space pauses.
class ChartGrid final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChartGrid)

public:
    /// `state` is borrowed.
    ChartGrid(const ClusterState &state, QWidget *parent);

    /// Call this when the history has grown.
    void advance();
    void setSelected(quint64 member);
    void setSpan(qint64 milliseconds);
    /// While paused, the picture stands still. Recording goes on.
    void setPaused(bool isPaused);
    /// Without metrics there are only the charts that the status gives.
    void setHasMetrics(bool hasMetrics);
    /// The moment whose values stand in the titles, as steadyNow(); 0 = there is no reading yet.
    [[nodiscard]] qint64 shownTime() const;

signals:
    void pauseRequested();
    void shownTimeChanged();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    struct Chart
    {
        Figure figure;
        double leastTop;                   ///< the axis goes at least this high
        double limit = 0;                  ///< 0 = none
        std::optional<Figure> second = {}; ///< drawn for the selected member only
    };
    using Peaks = std::vector<Reading>;

    [[nodiscard]] const std::vector<Chart> &charts() const;
    [[nodiscard]] int columns() const;
    [[nodiscard]] int rows() const;
    [[nodiscard]] const Reading *shownReading() const;
    [[nodiscard]] Peaks peaksOf(const MemberState &member, qint64 step) const;
    void paintChart(QPainter &painter, const QRect &area, const Chart &chart,
                    const std::vector<Peaks> &members, qint64 step) const;
    void paintTitle(QPainter &painter, const QRect &area, const Chart &chart, double limit) const;
    void setCursorTime(qint64 time);
    void fitHeight();

    const ClusterState &m_state;
    quint64 m_selected = 0;
    qint64 m_span = 5 * 60'000;
    qint64 m_end = 0;    // the right edge, as steadyNow()
    qint64 m_cursor = 0; // 0 = none
    bool m_isPaused = false;
    bool m_hasMetrics = true;
};

} // namespace etcdscope
