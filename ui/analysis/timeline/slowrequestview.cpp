// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/timeline/slowrequestview.h"

#include "core/analysis/timeline/logset.h"
#include "core/base/async/onworker.h"
#include "ui/analysis/timeline/loglinesdialog.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/timeline/eventtext.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Log lines within this many milliseconds of an event are shown too, because they often explain it.
constexpr qint64 timeAroundLogEvent = 2'000;

QString requestTimeText(double seconds)
{
    return EventText::chartValueText(TimelineChart::Kind::SlowestRequest, seconds);
}

QString requestText(const SlowRequestGroup &group)
{
    const QString call = group.call.isEmpty() ? SlowRequestView::tr("Unknown method") : shortName(group.call);
    return group.folder.isEmpty() ? call : call + u' ' + shortName(group.folder);
}

/// Whether both filters' time ranges contain the same slow requests.
bool hasSameRequests(const LogDigest &digest, const LogFilter &one, const LogFilter &other)
{
    const auto [earliestBegin, latestBegin] = std::minmax(one.begin, other.begin);
    const auto [earliestEnd, latestEnd] = std::minmax(one.end, other.end);
    const auto hasRequests = [&digest](qint64 begin, qint64 end) {
        return begin != end && std::ranges::any_of(digest.slowest, [=](const SlowRequestSeries &series) {
                   const auto next =
                       std::ranges::lower_bound(series.points, begin, {}, &SlowRequestPoint::end);
                   return next != series.points.end() && next->begin <= end;
               });
    };
    return one.covers(0) == other.covers(0) && !hasRequests(earliestBegin, latestBegin) &&
           !hasRequests(earliestEnd, latestEnd);
}

} // namespace

SlowRequestView::SlowRequestView(LogSet &logs, QWidget *parent)
    : QWidget(parent)
    , m_logs(logs)
    , m_summary(makeSentences(u"slowSummary"_s, this))
    , m_incomplete(new NoteLine(Glyph::Warning, u"slowIncomplete"_s, this))
    , m_list(new GroupedList(
          {{.title = tr("Client, method and folder")},
           {.title = tr("Requests"), .digits = 10, .isNumber = true},
           {.title = tr("Total", "the time of some requests"), .digits = 9, .isNumber = true},
           {.title = tr("Slowest"), .digits = 9, .isNumber = true}},
          GroupedList::Lines::Two, [this](const QByteArray &id, int column) { return cellOf(id, column); },
          this))
    , m_note(makeSentences(u"slowNote"_s, this))
    , m_lines(newLinkButton(u"slowLines"_s, tr("Show Log Lines"), this))
{
    setObjectName(u"slowRequests"_s);
    m_summary->setContentsMargins(16, 8, 16, 8);
    m_incomplete->setContentsMargins(16, 0, 16, 4);
    m_list->setObjectName(u"slowList"_s);
    m_list->setAccessibleName(tr("Slow requests"));
    m_note->setText(tr("By default, etcd logs the client only for requests over 300 ms.")
                        .replace(u" ms"_s, u"\u00a0ms"_s));
    m_note->setForegroundRole(QPalette::PlaceholderText);

    auto *const foot = new QHBoxLayout;
    foot->setContentsMargins(16, 6, 12, 6);
    foot->addWidget(m_note, 1);
    foot->addWidget(m_lines, 0, Qt::AlignLeft);
    QVBoxLayout *const layout = newColumn(this);
    layout->addWidget(m_summary);
    layout->addWidget(m_incomplete);
    layout->addWidget(m_list, 1);
    layout->addLayout(foot);
    layout->addStretch();

    connect(m_lines, &QPushButton::clicked, this, [this] {
        (new LogLinesDialog(m_logs, m_filter.value_or(LogFilter()), m_isOfRequests, this))->open();
    });
    connect(m_incomplete, &NoteLine::linkClicked, this,
            [this] { m_isRereading ? startRanking() : rereadAndRank(); });
    connect(&logs, &LogSet::changed, this, [this] {
        if (m_logs.digest() != m_digest)
            startRanking();
    });
    startRanking();
}

SlowRequestView::~SlowRequestView()
{
    cancelRanking();
}

void SlowRequestView::setEvent(const TimelineEvent &event)
{
    LogFilter filter{.begin = event.earliest, .end = std::max(event.latest, event.end)};
    const bool isOfRequests = event.kind == TimelineEvent::Kind::SlowRequests;
    if (isOfRequests) {
        // The event may have the member's name while the log has only its ID. Filter by what the log has.
        filter.member = event.member;
        const std::shared_ptr<const LogDigest> digest = m_logs.digest();
        if (digest && !digest->kept.members.contains(event.member)) {
            const auto logged = std::ranges::find_if(digest->events, [&event](const LogEvent &one) {
                return one.kind == LogEvent::Kind::SlowRequests && one.begin == event.earliest &&
                       one.file == event.file;
            });
            filter.member = logged == digest->events.end() ? event.member : logged->member;
        }
    } else if (filter.end != 0) {
        filter.begin -= timeAroundLogEvent;
        filter.end += timeAroundLogEvent;
    }
    setFilter(filter, isOfRequests);
}

void SlowRequestView::setSpan(TimeSpan span)
{
    setFilter({.begin = span.begin, .end = span.end}, true);
}

void SlowRequestView::setFilter(const LogFilter &filter, bool isOfRequests)
{
    if (m_filter == filter && m_isOfRequests == isOfRequests)
        return;
    // A live time range moves constantly. To avoid flicker, keep the old rows until the new ranking arrives.
    const bool ranksAllMembers = isOfRequests && filter.member.isEmpty();
    const bool isMoved = ranksAllMembers && m_filter && m_isOfRequests && m_filter->member.isEmpty();
    const bool isSame = isMoved && m_digest && hasSameRequests(*m_digest, *m_filter, filter);
    m_filter = filter;
    m_isOfRequests = isOfRequests;
    if (isSame)
        return;
    if (!isMoved)
        showRanking({});
    startRanking();
}

void SlowRequestView::startRanking()
{
    cancelRanking();
    m_digest = m_logs.digest();
    const bool hasLogs = m_digest && m_filter;
    const bool hasTable = hasLogs && m_isOfRequests;
    m_summary->setVisible(hasTable);
    m_list->setVisible(hasTable);
    m_note->setVisible(hasTable);
    m_lines->setVisible(hasLogs);
    if (!hasTable)
        return showRanking({});
    if (m_count == 0)
        m_summary->clear(); // do not say "No slow requests" before the ranking is ready
    m_call = onWorker(
        this, [digest = m_digest, filter = *m_filter] { return rankSlowRequests(*digest, filter); },
        [this](SlowRequestRanking ranking) { showRanking(std::move(ranking)); });
}

void SlowRequestView::rereadAndRank()
{
    cancelRanking();
    m_isRereading = true;
    m_incomplete->setText(tr("Reading logs…"), tr("Stop"));
    m_call = onWorker(
        this,
        [sources = m_logs.sources(), former = m_digest,
         filter = m_filter](const StopToken &stop) -> std::optional<SlowRequestRanking> {
            const LogDigest digest = digestOfSources(sources, {.stop = stop, .requestTimes = filter});
            const auto isNoShorter = [](const LogFileFacts &now, const LogFileFacts &before) {
                return now.lines >= before.lines && now.begin == before.begin;
            };
            if (!std::ranges::equal(digest.files, former->files, isNoShorter))
                return std::nullopt;
            return rankSlowRequests(digest, *filter);
        },
        [this](std::optional<SlowRequestRanking> ranking) {
            m_isRereading = false;
            showRanking(ranking ? std::move(*ranking) : m_ranking);
            if (!ranking)
                m_incomplete->setText(
                    tr("This ranking is incomplete, and a log has changed since it was added."));
        });
}

void SlowRequestView::cancelRanking()
{
    m_isRereading = false;
    m_call.cancel();
}

void SlowRequestView::showRanking(SlowRequestRanking ranking)
{
    m_ranking = std::move(ranking);
    m_count = m_ranking.others.count;
    m_seconds = m_ranking.others.seconds;
    for (const SlowRequestGroup &group : m_ranking.groups) {
        m_count += group.count;
        m_seconds += group.seconds;
    }
    std::vector<ListGroup> parts(2); // "All others" has its own group, so it always sorts last
    for (size_t row = 0; row < m_ranking.groups.size(); ++row)
        parts.front().rows.push_back(QByteArray::number(row));
    if (m_ranking.others.count > 0)
        parts.back().rows.push_back(QByteArray::number(m_ranking.groups.size()));
    m_list->setGroups(std::move(parts));
    m_summary->setText(summary());
    if (m_ranking.cutoffSeconds)
        m_incomplete->setText(
            tr("The logs have very many slow requests, so those of up to %1 are missing here.")
                .arg(requestTimeText(*m_ranking.cutoffSeconds)),
            tr("Reload This Range"));
    else
        m_incomplete->setText({});
}

QString SlowRequestView::summary() const
{
    if (m_ranking.groups.empty())
        return m_ranking.cutoffSeconds ? QString() : tr("No slow requests were logged at this time.");
    const SlowRequestGroup &first = m_ranking.groups.front();
    const QString count = formatNumber(first.count);
    const QString time = requestTimeText(first.seconds);
    if (first.client.isEmpty())
        return tr("%1 took the most time: %2, in %3 of %4 slow requests. etcd did not log the client.")
            .arg(requestText(first), time, count, formatNumber(m_count));
    return tr("%1 from %2 took the most time: %3, in %4 of %5 slow requests.")
        .arg(requestText(first), shortName(first.client), time, count, formatNumber(m_count));
}

ListCell SlowRequestView::cellOf(const QByteArray &id, int column) const
{
    const auto row = size_t(id.toULongLong());
    const bool isRest = row >= m_ranking.groups.size();
    const SlowRequestGroup &group = isRest ? m_ranking.others : m_ranking.groups[row];
    if (column == 2)
        return {.text = requestTimeText(group.seconds),
                .share = m_seconds > 0 ? group.seconds / m_seconds : 0,
                .sortValue = group.seconds};
    // A blank second line aligns these numbers with the Total column, whose second line is a bar.
    if (column > 0)
        return {.text = column == 1 ? formatNumber(group.count) : requestTimeText(group.slowestSeconds),
                .second = u" "_s,
                .sortValue = column == 1 ? double(group.count) : group.slowestSeconds};
    const QString size = group.bytes > 0 ? formatSize(group.bytes) : QString();
    if (isRest)
        return {.text = tr("All others"), .second = size, .tone = Tone::Muted};
    return {.text = group.client.isEmpty() ? tr("Unknown client") : shortName(group.client),
            .second = size.isEmpty() ? requestText(group) : u"%1 · %2"_s.arg(requestText(group), size),
            .tone = group.client.isEmpty() ? std::optional(Tone::Muted) : std::nullopt};
}

} // namespace etcdscope
