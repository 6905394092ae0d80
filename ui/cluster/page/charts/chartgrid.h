// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/clusterstate.h"
#include "ui/text/cluster/chartscale.h"

#include <QPainter>
#include <QRect>
#include <QRectF>
#include <QWidget>

#include <optional>
#include <vector>

class QEvent;
class QKeyEvent;
class QMouseEvent;
class QPaintEvent;
class QResizeEvent;

namespace etcdscope {

/// The charts of a cluster, with one time axis and one cursor for all. The axis begins at the first reading,
/// until there are more than the span holds. Each member has a line, see penOf(). The mouse, Left and
/// Right move the cursor, and Space pauses.
class ChartGrid final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChartGrid)

public:
    /// `state` is borrowed.
    ChartGrid(const ClusterState &state, QWidget *parent);

    /// Call this when the history has grown.
    void advance();
    /// Call this whenever the members may have changed. A single member has no chart of its peers.
    void updateMembers();
    /// The pen of a member's line, one pixel wide. A member keeps it for as long as it is in the cluster.
    [[nodiscard]] QPen penOf(quint64 member) const;
    void setSelected(quint64 member);
    void setSpan(qint64 milliseconds);
    /// While paused, the picture stands still. Recording goes on.
    void setPaused(bool isPaused);
    /// Without metrics there are only the charts that the status gives.
    void setHasMetrics(bool hasMetrics);
    /// Shows only the four most important charts.
    void setOverview(bool isOverview);
    /// A figure above its limit is red only while the verdict is bad: one slow call does not fail a check.
    void setAlarming(bool isAlarming);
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
        double limit = 0;                  ///< 0 = none
        std::optional<Figure> second = {}; ///< drawn for the selected member only
    };
    struct Series
    {
        quint64 member = 0;
        std::vector<Reading> peaks; ///< a reading without figures stands for a gap
    };

    [[nodiscard]] std::vector<Chart> charts() const;
    [[nodiscard]] int columns() const;
    [[nodiscard]] int rows() const;
    [[nodiscard]] const Reading *shownReading() const;
    [[nodiscard]] std::vector<Reading> peaksOf(const MemberState &member, qint64 step) const;
    [[nodiscard]] ChartScale scaleOf(const Chart &chart) const;
    void rebuild();

    [[nodiscard]] QRect areaOf(int chart) const;
    [[nodiscard]] QRectF plotIn(const QRect &area) const;
    [[nodiscard]] QString limitText(const Chart &chart, const ChartScale &scale) const;
    void paintTitle(QPainter &painter, const QRect &area, const Chart &chart, const ChartScale &scale) const;
    void paintScale(QPainter &painter, const QRect &area, const Chart &chart, const ChartScale &scale) const;
    void paintLines(QPainter &painter, const QRectF &plot, const Chart &chart, const ChartScale &scale) const;
    void setCursorTime(qint64 time);
    void fitHeight();

    const ClusterState &m_state;
    std::vector<Series> m_series;     // the selected member is last
    std::vector<ChartScale> m_scales; // as charts()
    std::vector<quint64> m_penOwners; // the member that has each pen; 0 = it is free
    quint64 m_selected = 0;
    qint64 m_span = 5 * 60'000;
    qint64 m_begin = 0;  // the left edge
    qint64 m_end = 0;    // the right edge, as steadyNow()
    qint64 m_cursor = 0; // 0 = none
    bool m_isPaused = false;
    bool m_isAlarming = false;
    bool m_hasMetrics = true;
    bool m_hasPeers = true;
    bool m_isOverview = false;
};

} // namespace etcdscope
