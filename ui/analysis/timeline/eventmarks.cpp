// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/eventmarks.h"

#include "ui/analysis/timeline/eventlook.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QPainter>
#include <QWidget>

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

namespace etcdscope {

EventMarks::EventMarks(std::shared_ptr<const TimelineExcerpt> excerpt, const TimeAxis &axis,
                       const QRect &area, int markWidth)
    : m_excerpt(std::move(excerpt))
    , m_area(area)
    , m_markWidth(markWidth)
{
    // Cache the severity per kind of event, because EventText::of() is too slow for thousands of events.
    std::map<std::tuple<TimelineEvent::Kind, TimelineEvent::Source, bool>, Severity> severities;
    const std::vector<TimelineEvent> &events = m_excerpt->events;
    for (size_t i = 0; i < events.size(); ++i) {
        const TimelineEvent &event = events[i];
        if (event.latest == 0)
            continue;
        const auto [known, isNew] = severities.try_emplace({event.kind, event.source, event.isOngoing});
        if (isNew)
            known->second = EventText::of(event).severity;
        const double x = axis.xOf(event.time());
        // Nearby events share a mark. Start a new one if there is room; a mark with a count needs more room.
        if (m_marks.empty() ||
            x - m_marks.back().x >= markWidth * (m_marks.back().last > m_marks.back().first ? 1.6 : 1.2))
            m_marks.push_back({x, i, i, known->second});
        m_marks.back().last = i;
        m_marks.back().severity = std::min(m_marks.back().severity, known->second);
    }
}

const EventMarks::Mark *EventMarks::markAt(const QPointF &place) const
{
    if (m_marks.empty() || place.y() < m_area.top() || place.y() > m_area.bottom())
        return nullptr;
    const auto distance = [&place](const Mark &mark) { return std::abs(mark.x - place.x()); };
    const Mark &nearest = *std::ranges::min_element(m_marks, {}, distance);
    return distance(nearest) <= m_markWidth * 0.7 ? &nearest : nullptr;
}

std::optional<quint64> EventMarks::eventAt(const QPointF &place, quint64 selected) const
{
    const Mark *const mark = markAt(place);
    if (!mark)
        return std::nullopt;
    size_t next = mark->first;
    for (size_t i = mark->first; i < mark->last; ++i)
        next = m_excerpt->events[i].id == selected ? i + 1 : next;
    return m_excerpt->events[next].id;
}

QStringList EventMarks::toolTipAt(const QPointF &place) const
{
    constexpr size_t maxLines = 8;
    QStringList lines;
    if (const Mark *const mark = markAt(place)) {
        for (size_t i = mark->first; i <= mark->last && i < mark->first + maxLines; ++i)
            lines += tr("%1: %2").arg(shortEventBeginText(m_excerpt->events[i]),
                                      EventText::of(m_excerpt->events[i]).title);
        if (mark->last >= mark->first + maxLines)
            lines += tr("%1 more").arg(mark->last + 1 - mark->first - maxLines);
    }
    return lines;
}

void EventMarks::paint(QPainter &painter, const QWidget &widget, const TimelineEvent *selected) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(chartLabelFont(widget.font()));
    for (const Mark &mark : m_marks) {
        const TimelineEvent &first = m_excerpt->events[mark.first];
        const Severity severity = mark.first == mark.last ? EventText::of(first).severity : mark.severity;
        const bool isSelected = selected && selected >= &first && selected <= &m_excerpt->events[mark.last];
        const QColor colour = isSelected
                                  ? widget.palette().color(QPalette::Link)
                                  : toneText(widget.palette(), eventTone(severity).value_or(Tone::Muted));
        QRectF place(0, 0, m_markWidth, m_markWidth);
        place.moveCenter({mark.x, m_area.center().y() + 0.5});
        if (mark.first == mark.last) {
            paintGlyph(painter, place, eventGlyph(first, severity), colour);
            continue;
        }
        constexpr size_t maxCount = 99;
        const size_t count = mark.last - mark.first + 1;
        const QString text = count > maxCount ? QStringLiteral("99+") : QString::number(count);
        const double more =
            std::max(painter.fontMetrics().horizontalAdvance(text) + 3 - place.width(), 0.0) / 2;
        place.adjust(-more, 0, more, 0);
        painter.setPen(colour);
        painter.setBrush(widget.palette().base());
        painter.drawRoundedRect(place, 4, 4);
        painter.drawText(place, Qt::AlignCenter, text);
    }
    painter.restore();
}

} // namespace etcdscope
