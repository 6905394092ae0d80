// SPDX-License-Identifier: Apache-2.0
//
// How a ChartGrid is laid out and drawn.
#include "ui/cluster/page/charts/chartgrid.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/storetext.h"
#include "ui/widgets/chartline.h"
#include "ui/widgets/style/palette.h"

#include <QColor>
#include <QFont>
#include <QFontMetrics>
#include <QLineF>
#include <QPaintEvent>
#include <QPainter>
#include <QPalette>
#include <QPen>
#include <QPoint>
#include <QPointF>
#include <QPolygonF>
#include <QRect>
#include <QRectF>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <utility>

namespace etcdscope {

namespace {

constexpr int chartMargin = 8;

} // namespace

QPen ChartGrid::penOf(quint64 member) const
{
    constexpr std::array colours{Syntax::Name, Syntax::String, Syntax::Literal, Syntax::Number,
                                 Syntax::Punctuation};
    const auto place = size_t(std::ranges::find(m_penOwners, member) - m_penOwners.begin());
    return {syntaxText(palette(), colours.at(place % colours.size())), 0,
            place < colours.size() ? Qt::SolidLine : Qt::DashDotLine};
}

QRect ChartGrid::areaOf(int chart) const
{
    const int column = chart % columns();
    const int row = chart / columns();
    const int bottom = height() - fontMetrics().height() - 2; // above the labels of the time axis
    return {QPoint(column * width() / columns(), row * bottom / rows()),
            QPoint((column + 1) * width() / columns() - 1, (row + 1) * bottom / rows() - 1)};
}

/// All y axes get the same label width, so that the time axes of the charts in a column line up.
QRectF ChartGrid::plotIn(const QRect &area) const
{
    const int line = fontMetrics().height();
    const int labels =
        QFontMetrics(chartLabelFont(font())).horizontalAdvance(MemberText::figure(Figure::Sent, 800 << 20));
    return area.adjusted(labels + chartMargin + 2, 2 * line + 12, -chartMargin, -line / 2 - 3);
}

QString ChartGrid::limitText(const Chart &chart, const ChartScale &scale) const
{
    return (chart.limit > 0 ? tr("limit %1") : tr("quota %1"))
        .arg(MemberText::figure(chart.figure, scale.limit));
}

void ChartGrid::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setLayoutDirection(Qt::LeftToRight); // the time axis always runs left to right
    painter.fillRect(rect(), palette().base());
    for (size_t i = 0; i < m_scales.size(); ++i) {
        const QRect area = areaOf(int(i));
        painter.fillRect(area.left(), area.bottom(), area.width(), 1, palette().midlight());
        painter.fillRect(area.right(), area.top(), 1, area.height(), palette().midlight());
        paintTitle(painter, area, charts()[i], m_scales[i]);
        paintScale(painter, area, charts()[i], m_scales[i]);
        if (m_scales[i].hasData)
            paintLines(painter, plotIn(area), charts()[i], m_scales[i]);
    }
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    for (int column = 0; column < columns() && m_end != 0; ++column) {
        QRectF axis = plotIn(areaOf(column));
        axis.setTop(height() - fontMetrics().height() - 2);
        axis.setBottom(height());
        painter.drawText(axis, Qt::AlignVCenter | Qt::AlignLeft, timeOfDayText(m_begin));
        if (m_end > m_begin)
            painter.drawText(axis, Qt::AlignVCenter | Qt::AlignRight, timeOfDayText(m_end));
    }
    if (hasFocus()) {
        painter.setPen(palette().color(QPalette::Highlight));
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
}

void ChartGrid::paintTitle(QPainter &painter, const QRect &area, const Chart &chart,
                           const ChartScale &scale) const
{
    const Reading reading = shownReading() ? *shownReading() : Reading();
    const QRect first = area.adjusted(chartMargin, 4, -chartMargin, 0);
    const QRect second = first.adjusted(0, fontMetrics().height() + 1, 0, 0);
    const QColor red = toneText(palette(), Tone::Error);
    const QColor muted = toneText(palette(), Tone::Muted);

    const QString value = MemberText::figure(chart.figure, reading[chart.figure]);
    painter.setFont(boldFont(font()));
    painter.setPen(m_isAlarming && scale.limit > 0 && reading[chart.figure] > scale.limit
                       ? red
                       : palette().color(QPalette::Text));
    painter.drawText(first, Qt::AlignRight, value);
    const int room = first.width() - painter.fontMetrics().horizontalAdvance(value) - 4;
    painter.setFont(font());
    painter.setPen(muted);
    painter.drawText(first, Qt::AlignLeft,
                     fontMetrics().elidedText(MemberText::title(chart.figure), Qt::ElideRight, room));

    painter.setFont(chartLabelFont(font()));
    if (chart.second)
        painter.drawText(second, Qt::AlignRight,
                         tr("··· %1: %2", "a dotted line")
                             .arg(MemberText::title(*chart.second),
                                  MemberText::figure(*chart.second, reading[*chart.second])));
    painter.setPen(m_isAlarming && scale.showsLimit() ? red : muted);
    if (scale.limit > 0)
        painter.drawText(second, Qt::AlignLeft, limitText(chart, scale));
}

void ChartGrid::paintScale(QPainter &painter, const QRect &area, const Chart &chart,
                           const ChartScale &scale) const
{
    const QRectF plot = plotIn(area);
    painter.setFont(chartLabelFont(font()));
    painter.setPen(toneText(palette(), Tone::Muted));
    if (!scale.hasData)
        return painter.drawText(QRectF(area.left(), plot.top(), area.width(), plot.height()), Qt::AlignCenter,
                                m_end == 0 ? tr("Waiting for data…") : tr("No data"));
    for (const auto &[y, label] : {std::pair{plot.top(), MemberText::figure(chart.figure, scale.top)},
                                   {plot.bottom(), QStringLiteral("0")}}) {
        painter.fillRect(QRectF(plot.left(), y, plot.width(), 1), palette().midlight());
        painter.drawText(QRectF(QPointF(area.left(), y - 20), QPointF(plot.left() - 5, y + 20)),
                         Qt::AlignRight | Qt::AlignVCenter, label);
    }
    if (scale.showsLimit()) {
        const double y = scale.yOf(scale.limit, plot);
        painter.setPen(QPen(toneText(palette(), Tone::Error), 0, Qt::DashLine));
        painter.drawLine(QLineF(plot.left(), y, plot.right(), y));
    }
}

void ChartGrid::paintLines(QPainter &painter, const QRectF &plot, const Chart &chart,
                           const ChartScale &scale) const
{
    const auto pointOf = [&](qint64 time, double value) {
        return QPointF(plot.left() + plot.width() * double(std::max(time, m_begin) - m_begin) /
                                         double(std::max<qint64>(m_end - m_begin, 1)),
                       scale.yOf(value, plot));
    };
    const auto draw = [&](const Series &series, Figure figure, int strokes) {
        QPolygonF line;
        for (const Reading &peak : series.peaks) {
            if (std::isnan(peak[figure]))
                drawChartLine(painter, std::exchange(line, {}), strokes);
            else
                line += pointOf(peak.time, peak[figure]);
        }
        drawChartLine(painter, line, strokes);
    };
    if (m_cursor != 0)
        painter.fillRect(QRectF(pointOf(shownTime(), 0).x(), plot.top(), 1, plot.height()), palette().mid());
    painter.setRenderHint(QPainter::Antialiasing);
    for (const Series &series : m_series) {
        const bool isSelected = series.member == m_selected;
        QPen pen = penOf(series.member);
        painter.setPen(pen);
        draw(series, chart.figure, isSelected ? qRound(2 * devicePixelRatioF()) : 1);
        if (!isSelected || !chart.second)
            continue;
        pen.setStyle(Qt::DotLine);
        painter.setPen(pen);
        draw(series, *chart.second, 1);
    }
    if (const Reading *shown = shownReading(); shown && !std::isnan((*shown)[chart.figure])) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(penOf(m_selected).color());
        painter.drawEllipse(pointOf(shown->time, (*shown)[chart.figure]), 2.5, 2.5);
        painter.setBrush(Qt::NoBrush);
    }
    painter.setRenderHint(QPainter::Antialiasing, false);
}

} // namespace etcdscope
