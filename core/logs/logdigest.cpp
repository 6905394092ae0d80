// SPDX-License-Identifier: Apache-2.0
#include "core/logs/logdigest.h"

#include "core/logs/logevents.h"
#include "core/logs/logfile.h"
#include "core/logs/logwriters.h"
#include "core/logs/slowrequests.h"

#include <QByteArrayList>

#include <algorithm>
#include <future>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t maxIdsOfFile = 64;
constexpr size_t linesInBatch = 4'096;
constexpr qsizetype bytesInBatch = 2 * 1024 * 1024;

std::optional<LogEvent::Kind> eventKindOf(LogLine::Kind kind)
{
    switch (kind) {
    case LogLine::Kind::Started:
        return LogEvent::Kind::Started;
    case LogLine::Kind::Stopping:
        return LogEvent::Kind::Stopping;
    case LogLine::Kind::Election:
        return LogEvent::Kind::Election;
    case LogLine::Kind::LeaderElected:
        return LogEvent::Kind::LeaderElected;
    case LogLine::Kind::LeaderLost:
        return LogEvent::Kind::LeaderLost;
    case LogLine::Kind::SlowSync:
        return LogEvent::Kind::SlowSyncs;
    case LogLine::Kind::Panic:
        return LogEvent::Kind::Panic;
    case LogLine::Kind::AlarmRaised:
        return LogEvent::Kind::AlarmRaised;
    case LogLine::Kind::AlarmCleared:
        return LogEvent::Kind::AlarmCleared;
    case LogLine::Kind::Compacted:
        return LogEvent::Kind::Compacted;
    case LogLine::Kind::Defragmented:
        return LogEvent::Kind::Defragmented;
    default:
        return std::nullopt;
    }
}

class LogDigester final
{
public:
    explicit LogDigester(const LogOptions &options)
        : m_options(options)
        , m_requests(m_events, options.requestTimes)
    {
    }

    LogFileFacts read(const LogSource &source)
    {
        LogFileFacts facts{.path = source.path};
        LogLineReader reader(source.utcOffset.value_or(m_options.utcOffset), source.year);
        m_writers.beginFile(source.path, source.member);
        // Summing up costs as much as parsing, so one batch is summed up while the next is parsed.
        std::vector<LogLine> parsed;
        std::vector<LogLine> summed;
        std::future<void> summing;
        qsizetype bytes = 0;
        const auto handOn = [&] {
            if (summing.valid())
                summing.get();
            std::swap(parsed, summed);
            parsed.clear();
            bytes = 0;
            summing = std::async(std::launch::async, [this, &summed, &facts] {
                for (const LogLine &line : summed)
                    add(line, facts);
            });
        };
        const std::optional<TextFault> fault =
            readLogFile(source, m_options, [&](std::optional<QByteArrayView> line) {
                parsed.push_back(line ? reader.read(*line) : LogLine());
                bytes += line ? line->size() : 0;
                if (parsed.size() >= linesInBatch || bytes >= bytesInBatch)
                    handOn();
            });
        handOn();
        summing.get();
        facts.fault = fault;
        facts.isZoneAssumed = facts.isZoneAssumed && !source.utcOffset;
        m_requests.endFile();
        return facts;
    }

    void finish(LogDigest &digest)
    {
        m_writers.resolve();
        m_requests.finish(m_writers, digest);
        m_events.finish(m_writers, digest);
        for (size_t file = 0; file < digest.files.size(); ++file)
            digest.files[file].members = m_writers.membersIn(int(file));
        for (const auto &[later, earlier] : m_writers.overlappingFiles())
            digest.files[later].overlaps = digest.files[earlier].path;
    }

private:
    void add(const LogLine &line, LogFileFacts &facts)
    {
        if (line.kind == LogLine::Kind::Blank)
            return;
        ++facts.lines;
        if (line.kind == LogLine::Kind::NotUnderstood) {
            ++facts.notUnderstood;
            return;
        }
        const qint64 time = line.time.value_or(0);
        if (time != 0) {
            facts.begin = facts.begin == 0 ? time : std::min(facts.begin, time);
            facts.end = facts.end == 0 ? time : std::max(facts.end, time);
            facts.isZoneAssumed = facts.isZoneAssumed || line.isZoneAssumed;
        }
        facts.lacksYear = facts.lacksYear || line.lacksYear;
        for (const quint64 id : {line.memberId, line.leaderId}) {
            if (id != 0 && facts.memberIds.size() < maxIdsOfFile &&
                std::ranges::find(facts.memberIds, id) == facts.memberIds.end())
                facts.memberIds.push_back(id);
        }
        const int writer = m_writers.writerOf(line);
        if (line.kind == LogLine::Kind::SlowApply || line.kind == LogLine::Kind::SlowRequest) {
            m_requests.add(line, writer);
        } else if (const std::optional<LogEvent::Kind> kind = eventKindOf(line.kind)) {
            m_events.add({.kind = *kind,
                          .writer = writer,
                          .begin = time,
                          .end = time,
                          .leaderId = line.leaderId,
                          .alarmedId = line.alarmedId,
                          .term = line.term,
                          .slowestSeconds = line.seconds,
                          .words = (kind == LogEvent::Kind::Started ? line.version : line.words).left(200),
                          .revision = line.revision,
                          .bytes = line.bytes,
                          .hasFraction = line.hasFraction});
        }
    }

    const LogOptions &m_options;
    LogWriters m_writers;
    LogEvents m_events;
    SlowRequests m_requests;
};

} // namespace

LogDigest digestOfLogs(const QStringList &paths, const LogOptions &options)
{
    std::vector<LogSource> sources;
    sources.reserve(size_t(paths.size()));
    for (const QString &path : paths)
        sources.push_back({.path = path});
    return digestOfSources(sources, options);
}

LogDigest digestOfSources(const std::vector<LogSource> &sources, const LogOptions &options)
{
    LogDigest digest;
    LogDigester digester(options);
    QByteArrayList heads; // they spare opening each log again for each other one
    const auto isCancelled = [&options] { return options.isCancelled && *options.isCancelled; };
    for (const LogSource &source : sources)
        heads.append(sources.size() > 1 && !isCancelled() ? headOfLog(source, 1'024) : QByteArray());
    const auto isInAnother = [&](size_t one) {
        for (size_t other = 0; other < sources.size() && !isCancelled(); ++other) {
            if (other == one || !heads[qsizetype(other)].startsWith(heads[qsizetype(one)]))
                continue;
            const LogLikeness likeness = likenessOfLogs(sources[one], sources[other], options);
            if (likeness == LogLikeness::Start || (likeness == LogLikeness::Same && other < one))
                return true;
        }
        return false;
    };
    for (size_t i = 0; i < sources.size(); ++i) {
        if (!isInAnother(i)) {
            digest.files.push_back(digester.read(sources[i]));
            digest.files.back().source = i;
        } else if (options.bytesRead) {
            *options.bytesRead += sizeOfLog(sources[i]);
        }
    }
    digester.finish(digest);
    return digest;
}

} // namespace etcdscope
