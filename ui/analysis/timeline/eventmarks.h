// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/analysis/timeline/timeaxis.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QRect>
#include <QStringList>

#include <memory>
#include <optional>
#include <vector>

class QPainter;
class QWidget;

namespace etcdscope {

/// The marks of an excerpt's events below the charts of TimelineCharts. Events that are close together share
/// one mark, which shows their count. The marks are placed once, so make them again when the excerpt, the
/// size or the font changes.
class EventMarks final
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::EventMarks)

public:
    EventMarks() = default;
    /// Places the marks along `axis`, inside `area`. A mark for one event is `markWidth` pixels wide.
    EventMarks(std::shared_ptr<const TimelineExcerpt> excerpt, const TimeAxis &axis, const QRect &area,
               int markWidth);

    /// The ID of the event that a click at `place` selects, if a mark is there. Repeated clicks on a mark of
    /// several events cycle through them, so the result depends on the `selected` ID.
    [[nodiscard]] std::optional<quint64> eventAt(const QPointF &place, quint64 selected) const;
    /// One line of text for each of the first events of the mark at `place`. Empty if no mark is there.
    [[nodiscard]] QStringList toolTipAt(const QPointF &place) const;
    /// Paints the marks with the font and palette of `widget`. `selected` is null or points into the excerpt.
    void paint(QPainter &painter, const QWidget &widget, const TimelineEvent *selected) const;

private:
    /// One mark for the excerpt's events `first` to `last`.
    struct Mark
    {
        double x = 0;
        size_t first = 0;
        size_t last = 0;
        Severity severity = Severity::Note;
    };

    [[nodiscard]] const Mark *markAt(const QPointF &place) const;

    std::shared_ptr<const TimelineExcerpt> m_excerpt;
    std::vector<Mark> m_marks;
    QRect m_area;
    int m_markWidth = 0;
};

} // namespace etcdscope
