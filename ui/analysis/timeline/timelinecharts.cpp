// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/timelinecharts.h"

#include "ui/analysis/timeline/eventlook.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/menubutton.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"
#include "ui/workspace/clocktext.h"

#include <QApplication>
#include <QFontMetrics>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace etcdscope {

namespace {

constexpr int timelineMargin = 16;

struct ChartKindFacts
{
    TimelineChart::Kind kind;
    const char *name; ///< identifies the chart in the saved page state
};

/// The default order of the charts, until the user chooses another.
constexpr std::array chartKindFacts{ChartKindFacts{TimelineChart::Kind::DatabaseSize, "database"},
                                    ChartKindFacts{TimelineChart::Kind::WrittenBytes, "written"},
                                    ChartKindFacts{TimelineChart::Kind::SlowestRequest, "slowest"},
                                    ChartKindFacts{TimelineChart::Kind::Memory, "memory"},
                                    ChartKindFacts{TimelineChart::Kind::LogSync, "logSync"},
                                    ChartKindFacts{TimelineChart::Kind::Writes, "writes"},
                                    ChartKindFacts{TimelineChart::Kind::RoundTrip, "roundTrip"},
                                    ChartKindFacts{TimelineChart::Kind::Commit, "commit"},
                                    ChartKindFacts{TimelineChart::Kind::Calls, "calls"}};

const ChartKindFacts &factsOfChart(TimelineChart::Kind kind)
{
    return *std::ranges::find(chartKindFacts, kind, &ChartKindFacts::kind);
}

} // namespace

TimelineCharts::TimelineCharts(QWidget *parent)
    : QWidget(parent)
{
    setAccessibleRole(*this, QAccessible::Chart);
    setObjectName(QStringLiteral("timelineCharts"));
    setAccessibleName(tr("Charts and events over time"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    for (size_t row = 0; row < m_maxCharts; ++row) {
        m_names.push_back(new MenuButton(
            QStringLiteral("timelineChart%1").arg(row + 1),
            [this, row](QMenu &menu) { fillChartMenu(menu, row); }, this));
        m_names.back()->setAccessibleName(tr("Select chart"));
        m_names.back()->setToolTip(tr("Select chart"));
    }
    setOrder({});
}

void TimelineCharts::setExcerpt(std::shared_ptr<const TimelineExcerpt> excerpt, bool isLive)
{
    m_rows.clear();
    m_excerpt = std::move(excerpt);
    m_isLive = isLive;
    rebuild();
}

void TimelineCharts::setSelection(quint64 event, qint64 time)
{
    if (m_selected != event || m_chosenTime != time)
        m_hoverTime = 0;
    m_selected = event;
    m_chosenTime = time;
    updateDescription();
}

void TimelineCharts::setMaxCharts(int count)
{
    const size_t most = std::min(size_t(count), m_names.size());
    if (std::exchange(m_maxCharts, most) != most)
        rebuild();
}

QStringList TimelineCharts::order() const
{
    QStringList names;
    for (const TimelineChart::Kind kind : m_order)
        names += QLatin1String(factsOfChart(kind).name);
    return names;
}

void TimelineCharts::setOrder(const QStringList &names)
{
    m_order.clear();
    for (const ChartKindFacts &facts : chartKindFacts)
        m_order.push_back(facts.kind);
    std::ranges::stable_sort(m_order, {}, [&names](TimelineChart::Kind kind) {
        const qsizetype place = names.indexOf(QLatin1String(factsOfChart(kind).name));
        return place < 0 ? names.size() : place;
    });
    rebuild();
}

int TimelineCharts::maxPointsPerLine() const
{
    constexpr int pixelsInStep = 4;
    return std::max(int(axis().right - axis().left) / pixelsInStep, 50);
}

void TimelineCharts::rebuild()
{
    m_rows.clear();
    for (const TimelineChart::Kind kind : m_order) {
        const auto chart = std::ranges::find(m_excerpt->charts, kind, &TimelineChart::kind);
        if (chart == m_excerpt->charts.end() || m_rows.size() == m_maxCharts)
            continue;
        if (const TimelineChartRow row(*chart); row.hasPoints())
            m_rows.push_back(row);
    }
    for (size_t row = 0; row < m_rows.size();
         ++row) // set all titles first: chartNameColumnWidth() reads them
        m_names[row]->setWords(EventText::titleOf(m_rows[row].kind()));
    for (size_t row = 0; row < m_names.size(); ++row) {
        MenuButton &name = *m_names[row];
        if (row >= m_rows.size()) {
            name.hide();
            continue;
        }
        name.setGeometry(10, int(row) * rowHeight() + 4,
                         std::min(name.sizeHint().width(), chartNameColumnWidth() - 10),
                         fontMetrics().height() + 6);
        name.show();
    }
    setFixedHeight(eventMarksArea().bottom() + fontMetrics().height() + 11);
    m_marks = EventMarks(m_excerpt, axis(), eventMarksArea(), eventMarkWidth());
    updateDescription();
}

void TimelineCharts::fillChartMenu(QMenu &menu, size_t row)
{
    if (row >= m_rows.size())
        return;
    const TimelineChart::Kind shown = m_rows[row].kind();
    for (const TimelineChart &chart : m_excerpt->charts) {
        addChoice(menu, EventText::titleOf(chart.kind), chart.kind == shown,
                  [this, shown, kind = chart.kind] {
                      std::iter_swap(std::ranges::find(m_order, shown), std::ranges::find(m_order, kind));
                      rebuild();
                  });
    }
}

void TimelineCharts::resizeEvent(QResizeEvent *)
{
    rebuild();
}

qint64 TimelineCharts::cursorTime() const
{
    const qint64 time = m_drag ? m_drag->end : m_hoverTime != 0 ? m_hoverTime : m_chosenTime;
    return time >= m_excerpt->span.begin && time <= m_excerpt->span.end ? time : 0;
}

const TimelineEvent *TimelineCharts::selectedEvent() const
{
    if (m_selected == 0)
        return nullptr;
    const auto found = std::ranges::find(m_excerpt->events, m_selected, &TimelineEvent::id);
    return found == m_excerpt->events.end() ? nullptr : &*found;
}

TimelineChartRow::Cursor TimelineCharts::chartCursor() const
{
    return {.span = m_excerpt->span,
            .isLive = m_isLive,
            .maxPointsPerLine = maxPointsPerLine(),
            .time = cursorTime(),
            .event = selectedEvent()};
}

void TimelineCharts::updateDescription()
{
    const TimeSpan span =
        m_drag ? TimeSpan{std::min(m_drag->begin, m_drag->end), std::max(m_drag->begin, m_drag->end)}
               : m_excerpt->span;
    const QString range = tr("From %1 to %2").arg(momentText(span.begin), spanEndText(span));
    QStringList lines;
    if (cursorTime() != 0 && !m_drag)
        lines += momentText(cursorTime());
    else if (span.end != 0)
        lines += range;
    for (const TimelineChartRow &row : m_rows) {
        const TimelineChartRow::Readout readout = row.readoutAt(chartCursor());
        lines += tr("%1: %2 %3").arg(EventText::titleOf(row.kind()), readout.value, readout.note).trimmed();
    }
    const auto addSpans = [&](const std::vector<TimeSpan> &spans, const QString &form) {
        constexpr qsizetype maxLines = 10;
        for (const TimeSpan &one : spans) {
            const bool isMeant = cursorTime() == 0 || (one.begin <= cursorTime() && cursorTime() <= one.end);
            if (isMeant && lines.size() < maxLines)
                lines += form.arg(momentText(one.begin), spanEndText(one));
        }
    };
    addSpans(m_excerpt->unseen, tr("Not recorded from %1 to %2"));
    addSpans(m_excerpt->onlyLogged, tr("Logs only from %1 to %2"));
    setAccessibleDescription(lines.join(u'\n'));
    update();
}

QString TimelineCharts::tipAt(const QPoint &place) const
{
    QStringList lines = m_marks.toolTipAt(place);
    const auto row = size_t(place.y() / rowHeight());
    if (lines.isEmpty() && row < m_rows.size() && place.x() >= axis().left)
        lines = m_rows[row].toolTipAt(axis().timeAt(place.x()));
    return lines.join(u'\n');
}

bool TimelineCharts::event(QEvent *event)
{
    if (event->type() == QEvent::FontChange)
        rebuild();
    if (event->type() == QEvent::FocusOut && m_drag && !m_pressX) {
        m_drag.reset();
        updateDescription();
    }
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *const help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), plainToolTip(tipAt(help->pos())), this);
    return true;
}

void TimelineCharts::mousePressEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (m_excerpt->span.end == 0 || x < axis().left - eventMarkWidth())
        return;
    m_drag.reset();
    if (event->button() == Qt::LeftButton)
        m_pressX = x;
    else if (event->button() == Qt::RightButton) // select the time that the context menu will act on
        emit timeChosen(axis().timeAt(x));
}

void TimelineCharts::mouseMoveEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (m_pressX && (m_drag || std::abs(x - *m_pressX) >= QApplication::startDragDistance()))
        m_drag = TimeSpan{m_drag ? m_drag->begin : axis().timeAt(*m_pressX), axis().timeAt(x)};
    m_hoverTime = x < axis().left ? 0 : axis().timeAt(x);
    updateDescription();
}

void TimelineCharts::mouseReleaseEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || !std::exchange(m_pressX, {}))
        return;
    m_hoverTime = 0;
    if (const std::optional<TimeSpan> drag = std::exchange(m_drag, {})) {
        emit spanChosen({std::min(drag->begin, drag->end), std::max(drag->begin, drag->end)});
    } else if (const std::optional<quint64> id = m_marks.eventAt(event->position(), m_selected)) {
        emit eventChosen(*id);
    } else {
        emit timeChosen(axis().timeAt(event->position().x()));
    }
}

void TimelineCharts::leaveEvent(QEvent *)
{
    m_hoverTime = 0;
    updateDescription();
}

void TimelineCharts::moveCursor(qint64 time, bool extends)
{
    time = std::clamp(time, m_excerpt->span.begin, m_excerpt->span.end);
    if (extends) {
        m_drag = TimeSpan{m_drag              ? m_drag->begin
                          : cursorTime() != 0 ? cursorTime()
                                              : m_excerpt->span.end,
                          time};
        updateDescription();
    } else {
        m_drag.reset();
        emit timeChosen(time);
    }
    announce(*this, accessibleDescription());
}

void TimelineCharts::stepToEvent(bool isForward)
{
    const std::vector<TimelineEvent> &events = m_excerpt->events;
    const qint64 time = cursorTime() != 0 ? cursorTime() : m_excerpt->span.end;
    const TimelineEvent *const selected = selectedEvent();
    const auto later =
        std::ranges::partition_point(events, [time](const TimelineEvent &one) { return one.time() <= time; });
    const qint64 next = selected ? selected - events.data() + (isForward ? 1 : -1)
                                 : later - events.begin() - (isForward ? 0 : 1);
    if (next < 0 || size_t(next) >= events.size())
        return;
    const TimelineEvent event = events[size_t(next)];
    m_drag.reset();
    emit eventChosen(event.id);
    announce(*this, tr("%1: %2").arg(shortEventBeginText(event), EventText::of(event).title));
}

void TimelineCharts::keyPressEvent(QKeyEvent *event)
{
    const TimeSpan span = m_excerpt->span;
    const qint64 step = std::max<qint64>((span.end - span.begin) / 100, 1'000);
    const qint64 time = cursorTime() != 0 ? cursorTime() : span.end;
    const bool extends = event->modifiers() & Qt::ShiftModifier;
    switch (span.end == 0 ? 0 : event->key()) {
    case Qt::Key_Left:
        return moveCursor(time - step, extends);
    case Qt::Key_Right:
        return moveCursor(time + step, extends);
    case Qt::Key_Home:
        return moveCursor(span.begin, extends);
    case Qt::Key_End:
        return moveCursor(span.end, extends);
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        return stepToEvent(event->key() == Qt::Key_PageDown);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (const std::optional<TimeSpan> drag = std::exchange(m_drag, {}))
            emit spanChosen({std::min(drag->begin, drag->end), std::max(drag->begin, drag->end)});
        else
            emit enterPressed();
        return;
    case Qt::Key_Escape:
        m_pressX.reset();
        if (std::exchange(m_drag, {}))
            return updateDescription();
        [[fallthrough]];
    default:
        QWidget::keyPressEvent(event);
    }
}

int TimelineCharts::rowHeight() const
{
    return 3 * fontMetrics().height() + 19;
}

int TimelineCharts::chartNameColumnWidth() const
{
    int needed = std::min(23 * fontMetrics().horizontalAdvance(u'0'), width() / 4);
    for (size_t row = 0; row < m_rows.size(); ++row)
        needed = std::max(needed, fontMetrics().horizontalAdvance(m_names[row]->text()) + 16);
    return std::min(needed, width() / 3);
}

int TimelineCharts::eventMarkWidth() const
{
    return fontMetrics().height();
}

QRect TimelineCharts::eventMarksArea() const
{
    return {0, int(m_rows.size()) * rowHeight(), width(), fontMetrics().height() + 12};
}

TimeAxis TimelineCharts::axis() const
{
    const int left = chartNameColumnWidth() + 8 * fontMetrics().horizontalAdvance(u'0');
    return {m_excerpt->span, double(left), double(std::max(width() - timelineMargin, left + 1))};
}

void TimelineCharts::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // time always runs from left to right
    painter.fillRect(rect(), palette().base());
    paintTimeRangeBackgrounds(painter);
    if (cursorTime() != 0)
        painter.fillRect(QRectF(qRound(axis().xOf(cursorTime())), 0, 1, eventMarksArea().bottom() + 4),
                         toneText(palette(), Tone::Muted));
    for (size_t i = 0; i < m_rows.size(); ++i) {
        const QRect heading(timelineMargin, int(i) * rowHeight(), chartNameColumnWidth() - timelineMargin,
                            rowHeight());
        m_rows[i].paint(painter, *this, heading, axis(), chartCursor());
    }
    paintEventMarks(painter);
    paintAxis(painter);
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());
    if (hasFocus())
        painter.fillRect(0, 0, 2, height(), palette().link());
}

void TimelineCharts::paintTimeRangeBackgrounds(QPainter &painter) const
{
    const TimeAxis line = axis();
    const auto band = [&](TimeSpan span, double leastWidth) {
        const double left = line.xOf(std::min(span.begin, span.end));
        const double width = line.xOf(std::max(span.begin, span.end)) - left;
        const double more = std::max(leastWidth - width, 0.0);
        return QRectF(left - more / 2, 0, width + more, eventMarksArea().bottom());
    };
    const auto tint = [](QColor colour, int alpha) {
        colour.setAlpha(alpha);
        return colour;
    };
    // The alarm bands are opaque: several members raise the same alarm, and translucent bands would add up.
    for (const TimelineEvent &event : m_excerpt->events) {
        if (event.kind == TimelineEvent::Kind::AlarmRaised && event.latest != 0)
            painter.fillRect(band({event.time(), extentOf(event).end}, 2),
                             toneBackground(palette(), Tone::Error));
    }
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    const auto hatch = [&](TimeSpan span, const QString &words, bool isLogged) {
        const QBrush brush(tint(palette().color(QPalette::Mid), 170), Qt::BDiagPattern);
        const QRectF place = band(span, 1);
        painter.fillRect(place.adjusted(0, eventMarksArea().top(), 0, 0), brush);
        // The label goes into the topmost hatched chart that has no quota label, or else into the Events row.
        double wordsY = eventMarksArea().center().y();
        for (size_t row = m_rows.size(); row-- > 0;) {
            if (isLogged && m_rows[row].kind() == TimelineChart::Kind::SlowestRequest)
                continue;
            const int top = int(row) * rowHeight();
            painter.fillRect(QRectF(place.left(), top, place.width(), rowHeight()), brush);
            if (!m_rows[row].showsLimit())
                wordsY = top + rowHeight() / 4.0 + 5;
        }
        QRectF label(0, 0, painter.fontMetrics().horizontalAdvance(words) + 8,
                     painter.fontMetrics().height());
        label.moveCenter({place.center().x(), wordsY});
        if (label.width() + 2 * eventMarkWidth() <= place.width()) {
            painter.fillRect(label, palette().base());
            painter.drawText(label, Qt::AlignCenter, words);
        }
    };
    for (const TimeSpan &span : m_excerpt->unseen)
        hatch(span, tr("not recorded"), false);
    for (const TimeSpan &span : m_excerpt->onlyLogged)
        hatch(span, tr("logs only"), true);
    if (const TimelineEvent *const event = selectedEvent(); event && event->latest != 0)
        painter.fillRect(band(extentOf(*event), 7), tint(palette().color(QPalette::Link), 36));
    if (m_drag)
        painter.fillRect(band(*m_drag, 1), tint(palette().color(QPalette::Link), 64));
}

void TimelineCharts::paintEventMarks(QPainter &painter) const
{
    const QRect area = eventMarksArea();
    painter.setFont(font());
    painter.setPen(toneText(palette(), Tone::Muted));
    painter.drawText(area.adjusted(timelineMargin, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter, tr("Events"));
    m_marks.paint(painter, *this, selectedEvent());
}

void TimelineCharts::paintAxis(QPainter &painter) const
{
    const TimeAxis line = axis();
    const int top = eventMarksArea().bottom();
    painter.fillRect(QRectF(line.left, top, line.right - line.left, 1), palette().mid());
    if (line.span.end == 0)
        return;
    painter.setFont(chartLabelFont(font()));
    const auto placeOf = [&](double x, const QString &text) {
        const double room = painter.fontMetrics().horizontalAdvance(text) + 12;
        return QRectF(std::min(x - room / 2, width() - room - 2), top + 4, room, fontMetrics().height() + 2);
    };
    const QString cursor = momentText(cursorTime());
    const QRectF cursorPlace = cursorTime() != 0 ? placeOf(line.xOf(cursorTime()), cursor) : QRectF();
    const QRectF nowPlace = m_isLive ? placeOf(line.right, tr("now")) : QRectF();
    painter.setPen(toneText(palette(), Tone::Muted));
    if (m_isLive && !nowPlace.intersects(cursorPlace))
        painter.drawText(nowPlace, Qt::AlignCenter, tr("now"));
    if (const QDate day = QDateTime::fromMSecsSinceEpoch(line.span.begin).date(); day != QDate::currentDate())
        painter.drawText(QRectF(timelineMargin, top + 4, chartNameColumnWidth(), fontMetrics().height() + 2),
                         Qt::AlignVCenter, day.toString(Qt::ISODate));
    for (const TimeAxis::Tick &tick : line.ticks(12 * fontMetrics().horizontalAdvance(u'0'))) {
        const QRectF place = placeOf(line.xOf(tick.time), tick.label);
        painter.fillRect(qRound(line.xOf(tick.time)), top, 1, 4, palette().mid());
        if (!place.intersects(cursorPlace) && !place.intersects(nowPlace))
            painter.drawText(place, Qt::AlignCenter, tick.label);
    }
    if (cursorTime() == 0)
        return;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette().text());
    painter.drawRoundedRect(cursorPlace, 3, 3);
    painter.setPen(palette().color(QPalette::Base));
    painter.drawText(cursorPlace, Qt::AlignCenter, cursor);
    painter.restore();
}

} // namespace etcdscope
