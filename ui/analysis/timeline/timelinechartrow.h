// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/analysis/timeline/timeaxis.h"
#include "ui/text/cluster/chartscale.h"

#include <QCoreApplication>
#include <QRect>
#include <QStringList>

class QPainter;
class QWidget;

namespace etcdscope {

/// One chart of TimelineCharts: its scale, its lines, and the value that is shown beside it. It points into a
/// TimelineChart, so it must be made again when the excerpt changes.
class TimelineChartRow final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::TimelineChartRow)

public:
    /// What the user is looking at, which decides the value that is shown.
    struct Cursor
    {
        TimeSpan span;       ///< the visible time range
        bool isLive = false; ///< that range ends at the present
        int maxPointsPerLine = 1;
        qint64 time = 0;                      ///< 0 = no time is chosen
        const TimelineEvent *event = nullptr; ///< the selected event, if any
    };
    /// The value and the caption that are shown to the left of a chart.
    struct Readout
    {
        const TimelineChart::Line *line = nullptr;
        const TimelineChart::Point *point = nullptr; ///< null = no sample at that time
        QString value = {};
        QString note = {};
    };

    explicit TimelineChartRow(const TimelineChart &chart);

    /// Whether any line has a point. A row without one can be neither read nor painted.
    [[nodiscard]] bool hasPoints() const { return m_highest != nullptr; }
    [[nodiscard]] TimelineChart::Kind kind() const { return m_chart->kind; }
    /// Whether the quota is drawn, with its label.
    [[nodiscard]] bool showsLimit() const { return m_scale.showsLimit(); }
    /// The value at the cursor's time. Without a time, it is the newest value of a live line chart, and
    /// otherwise the peak. It comes from the selected event's member, or else from the line with the highest
    /// peak. If that line has no sample there, and in a bar chart, it is the highest value of any line.
    [[nodiscard]] Readout readoutAt(const Cursor &cursor) const;
    /// One line of text for each member's value at `time`. Empty if the chart has only one line.
    [[nodiscard]] QStringList toolTipAt(qint64 time) const;
    /// Paints the row with the font and palette of `widget`. `heading` has the row's top and height, and the
    /// left edge and width of the readout. The plot spans `axis`.
    void paint(QPainter &painter, const QWidget &widget, const QRect &heading, const TimeAxis &axis,
               const Cursor &cursor) const;

private:
    void paintScale(QPainter &painter, const QWidget &widget, const QRectF &plot, int rowHeight) const;

    const TimelineChart *m_chart;
    const TimelineChart::Line *m_highest = nullptr;
    ChartScale m_scale = {};
};

} // namespace etcdscope
