// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/analysis/timeline/eventmarks.h"
#include "ui/analysis/timeline/timeaxis.h"
#include "ui/analysis/timeline/timelinechartrow.h"

#include <QStringList>
#include <QWidget>

#include <memory>
#include <optional>
#include <vector>

class QMenu;
class QPainter;

namespace etcdscope {

class MenuButton;

/// Draws a few charts and the marks of events on one time axis, with one cursor. The cursor follows the
/// mouse, and otherwise stays at the chosen time or the selected event. The owner sets both with
/// setSelection().
///
/// Left, Right, Home and End choose a time, and with Shift a span, which Enter confirms. Page Up and Page
/// Down go from event to event.
class TimelineCharts final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TimelineCharts)

public:
    explicit TimelineCharts(QWidget *parent);

    /// `isLive` is true if the excerpt's time range ends at the present.
    void setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt, bool isLive);
    /// `event` is the selected event's ID, and `time` is the cursor's position; 0 = none.
    void setSelection(quint64 event, qint64 time);
    /// Shows at most `count` charts, and never more than four.
    void setMaxCharts(int count);
    /// The names of all chart kinds, by priority. The first charts in this order that have data are shown.
    [[nodiscard]] QStringList order() const;
    void setOrder(const QStringList &names);
    /// How many points per line the current width can usefully show.
    [[nodiscard]] int maxPointsPerLine() const;
    [[nodiscard]] TimeAxis axis() const;

signals:
    void eventChosen(quint64 id);
    void timeChosen(qint64 time);
    void spanChosen(etcdscope::TimeSpan span);
    /// Enter was pressed while no time range was being selected.
    void enterPressed();

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void rebuild();
    void fillChartMenu(QMenu &menu, size_t row);
    void updateDescription();
    void stepToEvent(bool isForward);
    void moveCursor(qint64 time, bool extends);
    [[nodiscard]] qint64 cursorTime() const;
    [[nodiscard]] const TimelineEvent *selectedEvent() const;
    [[nodiscard]] TimelineChartRow::Cursor chartCursor() const;
    [[nodiscard]] QString tipAt(const QPoint &place) const;

    [[nodiscard]] int rowHeight() const;
    [[nodiscard]] int chartNameColumnWidth() const;
    [[nodiscard]] int eventMarkWidth() const;
    [[nodiscard]] QRect eventMarksArea() const;
    void paintTimeRangeBackgrounds(QPainter &painter) const;
    void paintEventMarks(QPainter &painter) const;
    void paintAxis(QPainter &painter) const;

    std::shared_ptr<const TimelineExcerpt> m_excerpt = std::make_shared<TimelineExcerpt>();
    std::vector<TimelineChart::Kind> m_order;
    std::vector<TimelineChartRow> m_rows; // the rows hold pointers into m_excerpt
    EventMarks m_marks;
    std::vector<MenuButton *> m_names;
    size_t m_maxCharts = 4;
    bool m_isLive = false;
    quint64 m_selected = 0;
    qint64 m_chosenTime = 0;
    qint64 m_hoverTime = 0;
    std::optional<double> m_pressX;
    std::optional<TimeSpan> m_drag; // `begin` is where the drag started, so it may exceed `end`
};

} // namespace etcdscope
