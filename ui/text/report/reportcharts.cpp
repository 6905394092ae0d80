// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportcharts.h"

#include "core/analysis/timeline/timeline.h"
#include "core/analysis/timeline/timelineexcerpt.h"
#include "ui/text/cluster/chartscale.h"
#include "ui/text/keytext.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QPointF>
#include <QRectF>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Builds the drawing of a report's charts, from top to bottom: legend, charts, event marks, time axis.
class ChartLayout final
{
    Q_DECLARE_TR_FUNCTIONS(ReportCharts)

public:
    explicit ChartLayout(const ReportFacts &facts)
        : m_facts(facts)
        , m_timeline(facts.timeline)
    {
        m_drawing.title = tr("Charts");
        m_drawing.inWords.columns = {
            {tr("Figure")}, {tr("Member")}, {tr("Highest"), true}, {tr("First reached")}, {tr("Last"), true}};
        findTicks();
        placeEventMarks();
        addLegend();
        for (const TimelineChart &chart : m_timeline.charts)
            addChart(chart);
        addMarks();
        addAxis();
        m_drawing.size = {int(width), int(m_y)};
    }

    [[nodiscard]] const ReportDocument::Drawing &drawing() const { return m_drawing; }

private:
    using Ink = ReportDocument::Ink;
    using Kind = ReportDocument::Shape::Kind;

    /// A mark on the time axis for the events number `first` to `last`, from 1. Close events share one mark.
    struct Mark
    {
        double x = 0;
        size_t first = 0;
        size_t last = 0;
        Ink ink = Ink::Muted;
    };

    static constexpr double width = 1'000;
    static constexpr double left = 72;
    static constexpr double right = width - 32;
    static constexpr double plotHeight = 64;
    static constexpr qint64 day = 86'400;

    void addBox(Kind kind, Ink ink, const QRectF &box, const QString &text = {})
    {
        add(kind, ink, {box.topLeft(), box.topRight(), box.bottomRight(), box.bottomLeft(), box.topLeft()},
            text);
    }

    void add(Kind kind, Ink ink, const QList<QPointF> &points, const QString &text = {})
    {
        m_drawing.shapes.push_back({kind, ink, points, text});
    }
    void addText(Kind kind, Ink ink, QPointF at, const QString &text) { add(kind, ink, QList{at}, text); }
    void addLine(Kind kind, Ink ink, QPointF from, QPointF to) { add(kind, ink, QList{from, to}); }

    [[nodiscard]] double xOf(qint64 time) const
    {
        const auto [begin, end] = m_timeline.span;
        return left + (right - left) * std::clamp(double(time - begin) / double(end - begin), 0.0, 1.0);
    }

    [[nodiscard]] Ink lineInk(const QString &member) const
    {
        constexpr qsizetype inks = 5;
        return member.isEmpty() ? Ink::Text : Ink(int(Ink::Line1) + m_members.indexOf(member) % inks);
    }

    void findTicks()
    {
        constexpr qint64 maxTicks = 9;
        const qint64 seconds = (m_timeline.span.end - m_timeline.span.begin) / 1'000;
        m_step = (seconds / maxTicks / day + 1) * day;
        for (const int step : {43'200, 21'600, 10'800, 3'600, 1'800, 900, 600, 300, 120, 60, 30, 15, 5, 1}) {
            if (seconds < step * maxTicks)
                m_step = step;
        }
        const qint64 first =
            ((m_timeline.span.begin + 999) / 1'000 + m_facts.utcOffset + m_step - 1) / m_step;
        for (qint64 time = (first * m_step - m_facts.utcOffset) * 1'000; time <= m_timeline.span.end;
             time += m_step * 1'000)
            m_ticks.push_back(time);
    }

    void placeEventMarks()
    {
        const double room = 16 + 14 * double(QString::number(m_timeline.events.size()).size());
        for (size_t i = 0; i < m_timeline.events.size(); ++i) {
            const TimelineEvent &event = m_timeline.events[i];
            if (event.latest == 0)
                continue;
            if (m_marks.empty() || xOf(event.time()) - m_marks.back().x >= room)
                m_marks.push_back({.x = xOf(event.time()), .first = i + 1});
            m_marks.back().last = i + 1;
            m_marks.back().ink = std::max(m_marks.back().ink, inkOf(event));
        }
    }

    void addLegend()
    {
        constexpr qsizetype columns = 5;
        constexpr qsizetype maxName = 20;
        for (const TimelineChart &chart : m_timeline.charts) {
            for (const TimelineChart::Line &line : chart.lines)
                m_members += line.member;
        }
        m_members.removeAll(QString());
        m_members.removeDuplicates();
        m_members.sort();
        const qsizetype entries =
            m_members.size() + (m_timeline.unseen.empty() && m_timeline.onlyLogged.empty() ? 0 : 1);
        for (qsizetype i = 0; i < entries; ++i) {
            m_y += i % columns == 0 ? 18 : 0;
            const double x = left + (right - left) * double(i % columns) / columns;
            QString name = i < m_members.size() ? shortName(m_members[i].toUtf8()) : tr("not observed");
            if (i < m_members.size())
                addBox(Kind::Area, lineInk(m_members[i]), QRectF(x, m_y - 6, 18, 4), name);
            else
                addBox(Kind::Hatching, Ink::Grid, QRectF(x, m_y - 11, 18, 13));
            if (name.size() > maxName)
                name = name.left(maxName / 2) + u'…' + name.right(maxName / 2 - 1);
            addText(Kind::Text, Ink::Text, {x + 24, m_y}, name);
        }
    }

    void addBackground(double top, double bottom, bool isFromLogs = false)
    {
        std::vector<TimeSpan> hatched = m_timeline.unseen;
        if (!isFromLogs)
            hatched.insert(hatched.end(), m_timeline.onlyLogged.begin(), m_timeline.onlyLogged.end());
        for (const TimeSpan &span : hatched)
            addBox(Kind::Hatching, Ink::Grid,
                   QRectF(QPointF(xOf(span.begin), top), QPointF(xOf(span.end), bottom)));
        for (const qint64 tick : m_ticks)
            addLine(Kind::Line, Ink::Grid, {xOf(tick), top}, {xOf(tick), bottom});
        addLine(Kind::Line, Ink::Grid, {left, top}, {right, top});
        addLine(Kind::Line, Ink::Grid, {left, bottom}, {right, bottom});
    }

    void addChart(const TimelineChart &chart)
    {
        const auto figure = [&chart](double value) { return EventText::chartValueText(chart.kind, value); };
        double highest = 0;
        for (const TimelineChart::Line &line : chart.lines) {
            const auto peak = std::ranges::max_element(line.points, {}, &TimelineChart::Point::value);
            if (peak == line.points.end())
                continue;
            highest = std::fmax(highest, peak->value);
            m_drawing.inWords.rows +=
                {EventText::titleOf(chart.kind),
                 line.member.isEmpty() ? u"–"_s : shortName(line.member.toUtf8()), figure(peak->value),
                 m_facts.timesText(peak->span.begin, peak->span.end), figure(line.points.back().value)};
        }
        const ChartScale scale = ChartScale::fitToData(chart, highest);
        const double top = m_y + 32;
        m_y = top + plotHeight;
        addText(Kind::BoldText, Ink::Text, {left, top - 7}, EventText::titleOf(chart.kind));
        addText(Kind::RightText, Ink::Muted, {right, top - 7},
                scale.limit > 0 ? tr("highest: %1, quota: %2").arg(figure(highest), figure(scale.limit))
                                : tr("highest: %1").arg(figure(highest)));
        addText(Kind::RightText, Ink::Muted, {left - 6, top + 8}, figure(scale.top));
        addText(Kind::RightText, Ink::Muted, {left - 6, m_y}, u"0"_s);
        addBackground(top, m_y, chart.kind == TimelineChart::Kind::SlowestRequest);
        for (const Mark &mark : m_marks) {
            if (mark.ink != Ink::Muted)
                addLine(Kind::DashedLine, mark.ink, {mark.x, top}, {mark.x, m_y});
        }
        if (const double y = yOf(scale.limit, scale); scale.showsLimit())
            addLine(Kind::DashedLine, Ink::Critical, {left, y}, {right, y});
        for (const TimelineChart::Line &line : chart.lines)
            chart.kind == TimelineChart::Kind::SlowestRequest ? addBars(line, scale) : addSteps(line, scale);
    }

    [[nodiscard]] double yOf(double value, const ChartScale &scale) const
    {
        return m_y - plotHeight * std::fmin(std::fmax(value / scale.top, 0), 1);
    }

    void addBars(const TimelineChart::Line &line, const ChartScale &scale)
    {
        for (const auto &[span, value] : line.points)
            addBox(Kind::Area, lineInk(line.member),
                   QRectF(QPointF(xOf(span.begin) - 1, yOf(value, scale)), QPointF(xOf(span.end) + 1, m_y)));
    }

    void addSteps(const TimelineChart::Line &line, const ChartScale &scale)
    {
        const TimelineChart::Point *former = nullptr;
        for (const TimelineChart::Point &point : line.points) {
            const double y = yOf(point.value, scale);
            // Start a new line after a gap. It begins 2 px early, so that even a single sample is visible.
            if (!former || point.span.begin > former->span.end + 1)
                add(Kind::Line, lineInk(line.member), QList{QPointF(xOf(point.span.begin) - 2, y)});
            m_drawing.shapes.back().points << QPointF(xOf(point.span.begin), y)
                                           << QPointF(xOf(point.span.end), y);
            former = &point;
        }
    }

    void addMarks()
    {
        const double top = m_y + 32;
        m_y = top + 40;
        addText(Kind::BoldText, Ink::Text, {left, top - 7}, tr("Events, by their numbers"));
        addBackground(top, m_y);
        for (const Mark &mark : m_marks) {
            // Each severity also has its own shape, for black-and-white printing.
            QList<QPointF> shape =
                mark.ink == Ink::Critical  ? QList<QPointF>{{-6, -6}, {6, -6}, {6, 6}, {-6, 6}, {-6, -6}}
                : mark.ink == Ink::Warning ? QList<QPointF>{{0, -7}, {7, 6}, {-7, 6}}
                                           : QList<QPointF>{{0, -5}, {5, 0}, {0, 5}, {-5, 0}};
            for (QPointF &point : shape)
                point += QPointF(mark.x, top + 13);
            const bool isOne = mark.first == mark.last;
            add(Kind::Area, mark.ink, shape,
                isOne ? EventText::of(m_facts.redactedEvent(m_timeline.events[mark.first - 1])).title
                      : QString());
            addText(Kind::CentredText, Ink::Text, {mark.x, top + 34},
                    isOne ? QString::number(mark.first) : u"%1–%2"_s.arg(mark.first).arg(mark.last));
        }
    }

    void addAxis()
    {
        QString formerDate;
        for (const qint64 tick : m_ticks) {
            const QString text = m_facts.timeText(tick);
            const QString date = text.section(u' ', 0, 0);
            addText(Kind::CentredText, Ink::Muted, {xOf(tick), m_y + 16},
                    text.section(u' ', 1).left(m_step < 60 ? 8 : 5));
            if (date != std::exchange(formerDate, date))
                addText(Kind::CentredText, Ink::Muted, {std::min(xOf(tick), width - 40), m_y + 31}, date);
        }
        m_y += 36;
    }

    const ReportFacts &m_facts;
    const TimelineExcerpt &m_timeline;
    ReportDocument::Drawing m_drawing;
    QStringList m_members;
    std::vector<qint64> m_ticks;
    std::vector<Mark> m_marks;
    qint64 m_step = 1; // seconds between ticks
    double m_y = 0;    // the bottom of what is drawn
};

} // namespace

ReportDocument::Ink inkOf(const TimelineEvent &event)
{
    using enum ReportDocument::Ink;
    const Severity severity = EventText::of(event).severity;
    return severity == Severity::Critical ? Critical : severity == Severity::Warning ? Warning : Text;
}

ReportDocument::Drawing chartsOf(const ReportFacts &facts)
{
    return ChartLayout(facts).drawing();
}

} // namespace etcdscope
