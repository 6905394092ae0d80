// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/slowrequests.h"

#include "core/analysis/logs/logevents.h"
#include "core/analysis/logs/logwriters.h"
#include "core/values/kubernetes/knownkeys.h"

#include <QHash>

#include <algorithm>
#include <limits>

namespace etcdscope {

namespace {

constexpr qsizetype maxGroupName = 256;
constexpr int maxFolderLevels = 3;
constexpr size_t maxWaitingLines = 20'000;
constexpr qint64 maxLineWait = 5'000;
constexpr int maxPairingTries = 64;
constexpr size_t linesAtEdge = 64;
constexpr size_t maxLinesAtEdges = 4'096;

QByteArray requestFolderOf(const LogLine &line)
{
    // Kubernetes counts objects with a range from a key such as "/registry/pods". Treat that key as a folder.
    const bool isResource = line.hasRangeEnd && namesResourceFolder(line.key);
    const QByteArray key = isResource ? QByteArray(line.key + '/') : line.key;
    qsizetype length = key.startsWith('/') ? 1 : 0;
    for (int level = 0; level < maxFolderLevels; ++level) {
        const qsizetype slash = key.indexOf('/', length);
        if (slash < 0 || slash >= maxGroupName)
            break;
        length = slash + 1;
    }
    return {key.constData(), length};
}

} // namespace

SlowRequests::SlowRequests(LogEvents &events, std::optional<LogFilter> times)
    : m_events(events)
    , m_times(std::move(times))
{
}

void SlowRequests::add(const LogLine &line, int writer)
{
    Request request{.group = {.client = line.client.left(maxGroupName),
                              .call = line.call.left(maxGroupName),
                              .folder = requestFolderOf(line),
                              .count = 1,
                              .seconds = line.seconds,
                              .slowestSeconds = line.seconds,
                              .bytes = line.bytes},
                    .subject = qHashMulti(0, line.call, line.key),
                    .time = line.time.value_or(0),
                    .writer = writer,
                    .isApply = line.kind == LogLine::Kind::SlowApply,
                    .part = m_part};
    ++m_linesOfFile;
    const bool isPaired = removeMatchingLine(request);
    while (!m_arrivals.empty() &&
           (m_arrivals.size() >= maxWaitingLines || request.time - m_arrivals.front().first > maxLineWait))
        endOldestWait();
    if (!request.isApply)
        countRequest(request);
    if (isPaired)
        return;
    if (!request.isApply && m_linesOfFile <= linesAtEdge && m_firstRequests.size() < maxLinesAtEdges)
        m_firstRequests.push_back(request);
    // Queue the line until its partner arrives. A write's "apply" line may follow its "request stats" line,
    // if the client gave up. A read's "apply" line always comes first, so a Range stats line need not wait.
    if (request.isApply || line.call != "Range")
        addWaitingLine(std::move(request));
}

bool SlowRequests::areSameRequest(const Request &apply, const Request &request)
{
    const auto gap = double(request.time - apply.time);
    if (gap < 0)
        return -gap < apply.group.seconds * 1000;
    // The "apply" line must be logged within the request's duration. Whole-second times get 1 s of slack.
    const double slack = apply.time % 1000 == 0 && request.time % 1000 == 0 ? 1000 : 50;
    return gap <= request.group.seconds * 1000 + slack;
}

bool SlowRequests::removeMatchingLine(const Request &line)
{
    // Pair a "request stats" line with the longest "apply" line that fits into its duration. That leaves the
    // shorter applies for shorter requests.
    const double longest =
        line.isApply ? std::numeric_limits<double>::infinity() : line.group.seconds + 0.001;
    auto other = m_waiting.upper_bound({line.writer, line.subject, !line.isApply, longest, m_serial});
    for (int tries = 0; tries < maxPairingTries && other != m_waiting.begin(); ++tries) {
        const Request &waiting = (--other)->second;
        if (waiting.writer != line.writer || waiting.subject != line.subject ||
            waiting.isApply == line.isApply)
            break;
        if (line.isApply ? areSameRequest(line, waiting) : areSameRequest(waiting, line)) {
            m_waiting.erase(other);
            return true;
        }
    }
    return false;
}

void SlowRequests::addWaitingLine(Request line)
{
    const Place place(line.writer, line.subject, line.isApply, line.group.seconds, m_serial++);
    m_arrivals.emplace_back(line.time, place);
    m_waiting.emplace(place, std::move(line));
}

void SlowRequests::endOldestWait()
{
    if (const auto node = m_waiting.extract(m_arrivals.front().second); node && node.mapped().isApply)
        countRequest(node.mapped());
    m_arrivals.pop_front();
}

void SlowRequests::countRequest(const Request &request)
{
    if (m_times && !m_times->covers(request.time))
        return;
    const RequestGroupKey key(request.group);
    m_ranking.add(key, request.group);
    m_history.add(key, request.group, request.time, request.writer);
    m_events.add({.kind = LogEvent::Kind::SlowRequests,
                  .writer = request.writer,
                  .begin = request.time,
                  .end = request.time,
                  .slowestSeconds = request.group.seconds});
}

void SlowRequests::endFile()
{
    while (!m_arrivals.empty()) {
        if (m_arrivals.size() <= linesAtEdge && m_lastApplies.size() < maxLinesAtEdges) {
            if (const auto node = m_waiting.extract(m_arrivals.front().second); node && node.mapped().isApply)
                m_lastApplies.push_back(node.mapped());
        }
        endOldestWait();
    }
    m_linesOfFile = 0;
    ++m_part;
}

void SlowRequests::finish(const LogWriters &writers, LogDigest &digest)
{
    for (const Request &apply : m_lastApplies) {
        const auto same = std::ranges::find_if(m_firstRequests, [&](const Request &request) {
            const bool isInOtherPart = request.writer != apply.writer || request.part != apply.part;
            return request.subject == apply.subject && isInOtherPart &&
                   writers.memberOf(request.writer) == writers.memberOf(apply.writer) &&
                   areSameRequest(apply, request);
        });
        if (same == m_firstRequests.end())
            countRequest(apply);
        else
            m_firstRequests.erase(same);
    }
    SlowRequestRanking ranking = m_ranking.finish();
    digest.slowRequests = std::move(ranking.groups);
    digest.otherRequests = ranking.others;
    m_history.fillDigest(writers, digest);
}

} // namespace etcdscope
