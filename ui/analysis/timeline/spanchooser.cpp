// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/spanchooser.h"

#include "ui/widgets/menubutton.h"
#include "ui/workspace/clocktext.h"

#include <QDateTime>
#include <QMenu>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr std::array spanMinutes{15, 90, 6 * 60, 24 * 60, 7 * 24 * 60, 0};
constexpr qint64 spanMinute = 60'000;

/// Widens the span by 1 % (at least 1 s) at each end, so that the first and last event icons are not cut off.
TimeSpan withSpanMargins(TimeSpan span)
{
    const qint64 margin = std::max<qint64>((span.end - span.begin) / 100, 1'000);
    return span.end == 0 ? span : TimeSpan{span.begin - margin, span.end + margin};
}

} // namespace

SpanChooser::SpanChooser(bool isLive, QWidget *parent)
    : QObject(parent)
    , m_isLive(isLive)
    , m_button(new MenuButton(
          QStringLiteral("timelineSpan"), [this](QMenu &menu) { fillMenu(menu); }, parent))
    , m_minutes(isLive ? spanMinutes[1] : 0)
{
    m_button->setToolTip(tr("Time range. Drag in the charts to zoom in."));
    updateButtonText();
}

QWidget *SpanChooser::button() const
{
    return m_button;
}

bool SpanChooser::endsNow() const
{
    return m_isLive && !m_showsLogs && !isZoomedIn();
}

TimeSpan SpanChooser::spanOf(const TimelineSources &sources) const
{
    if (isZoomedIn())
        return m_dragged.back();
    if (m_showsLogs)
        return withSpanMargins(m_logs);
    const TimeSpan whole = wholeSpanOf(sources);
    if (!m_isLive)
        return withSpanMargins(whole);
    // End at the last status poll if it is recent, or the seconds since then would be drawn as a gap.
    constexpr qint64 betweenAnswers = 15'000;
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const bool isCurrent = whole.end > now - betweenAnswers && (whole.end <= now || m_minutes == 0);
    const qint64 end = isCurrent ? whole.end : now;
    const qint64 first = whole.end == 0 ? end : whole.begin;
    return {
        std::min(m_minutes == 0 ? first : std::max(first, end - m_minutes * spanMinute), end - spanMinute),
        end};
}

void SpanChooser::zoomTo(TimeSpan span)
{
    constexpr qint64 shortest = 2'000;
    const qint64 more = std::max<qint64>(shortest - (span.end - span.begin), 0) / 2;
    m_dragged.push_back({span.begin - more, span.end + more});
    updateButtonText();
    emit timeSpanChanged();
}

void SpanChooser::zoomOut()
{
    if (isZoomedIn())
        m_dragged.pop_back();
    updateButtonText();
    emit timeSpanChanged();
}

void SpanChooser::extendSpanBackTo(qint64 time)
{
    const auto reaches = [age = QDateTime::currentMSecsSinceEpoch() - time](int minutes) {
        return minutes == 0 || minutes * spanMinute > age;
    };
    setMinutes(reaches(m_minutes) ? m_minutes : *std::ranges::find_if(spanMinutes, reaches));
}

void SpanChooser::adjustToLogs(const TimelineSources &sources)
{
    m_logs = wholeSpanOf({.logs = sources.logs});
    m_showsLogs = false;
    if (m_logs.end != 0 || !m_isLive)
        m_dragged.clear();
    if (const TimeSpan shown = spanOf(sources); m_isLive && m_logs.end != 0) {
        m_showsLogs = m_logs.end < shown.begin || m_logs.begin > shown.end;
        if (!m_showsLogs && (m_logs.begin < shown.begin || m_logs.end > shown.end + spanMinute))
            m_minutes = 0;
    }
    updateButtonText();
}

void SpanChooser::setMinutes(int minutes)
{
    if (std::ranges::count(spanMinutes, minutes) == 0 || (!m_isLive && minutes != 0))
        return;
    m_minutes = minutes;
    m_showsLogs = false;
    m_dragged.clear();
    updateButtonText();
    emit timeSpanChanged();
}

/// "Up to", because the charts leave out the time before the recording began.
QString SpanChooser::durationLabel(int minutes)
{
    constexpr int day = 24 * 60;
    return minutes == 0     ? tr("All time")
           : minutes < 120  ? tr("Up to %1 minutes").arg(minutes)
           : minutes <= day ? tr("Up to %1 hours").arg(minutes / 60)
                            : tr("Up to %1 days").arg(minutes / day);
}

void SpanChooser::fillMenu(QMenu &menu)
{
    for (const int minutes : spanMinutes) {
        if (m_isLive || minutes == 0)
            addChoice(menu, durationLabel(minutes), minutes == m_minutes && !m_showsLogs && !isZoomedIn(),
                      [this, minutes] { setMinutes(minutes); });
    }
    if (!m_isLive || m_logs.end == 0)
        return;
    addChoice(menu, tr("Log time range"), m_showsLogs && !isZoomedIn(), [this] {
        m_dragged.clear();
        m_showsLogs = true;
        updateButtonText();
        emit timeSpanChanged();
    });
}

void SpanChooser::updateButtonText()
{
    m_button->setWords(isZoomedIn()  ? shortTimesText({m_dragged.back().begin, m_dragged.back().end})
                       : m_showsLogs ? tr("Log time range")
                                     : durationLabel(m_minutes));
}

} // namespace etcdscope
