// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"

#include "core/analysis/logs/logevents.h"
#include "core/analysis/logs/logfile.h"
#include "core/analysis/logs/logwriters.h"
#include "core/analysis/logs/slowrequests.h"

#include <QByteArrayList>

#include <algorithm>
#include <array>
#include <functional>
#include <future>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

constexpr size_t maxIdsOfFile = 64;
constexpr size_t maxWarningGroups = 1'000; // for each log level
constexpr qsizetype maxClients = 5;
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
        m_followsCut = false;
        // add() costs as much as parsing, so another thread adds one batch while the next is parsed.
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
        const std::optional<TextFault> fault = readLogFile(
            source, m_options,
            [&](std::optional<QByteArrayView> line) {
                parsed.push_back(line ? reader.read(*line) : LogLine());
                bytes += line ? line->size() : 0;
                if (parsed.size() >= linesInBatch || bytes >= bytesInBatch)
                    handOn();
            },
            [&] {
                handOn();
                summing.get();
                addPanicFromTruncatedLine(facts);
                m_requests.endFile();
            });
        handOn();
        summing.get();
        addPanicFromTruncatedLine(facts);
        facts.fault = fault;
        facts.isZoneAssumed = facts.isZoneAssumed && !source.utcOffset;
        m_requests.endFile();
        return facts;
    }

    void finish(LogDigest &digest)
    {
        m_writers.resolveMembers();
        m_requests.finish(m_writers, digest);
        m_events.finish(m_writers, digest);
        for (auto &groups : m_warnings) {
            for (auto &[key, counted] : groups) {
                counted.group.member = m_writers.nameOf(counted.writer);
                digest.warnings.push_back(std::move(counted.group));
            }
        }
        std::ranges::stable_sort(digest.warnings, std::greater(), [](const LogWarningGroup &group) {
            return std::pair(group.warning.level, group.count);
        });
        digest.otherWarnings = m_otherWarnings;
        for (size_t file = 0; file < digest.files.size(); ++file)
            digest.files[file].members = m_writers.membersIn(int(file));
        for (const auto &[later, earlier] : m_writers.overlappingFiles())
            digest.files[later].overlaps = digest.files[earlier].path;
    }

private:
    struct CountedWarning
    {
        LogWarningGroup group = {};
        int writer = 0;
    };

    void addWarning(const LogLine &line, qint64 time, int writer)
    {
        const LogWarning &warning = *line.warning;
        if (!warning.problem.isEmpty()) {
            m_events.add({.kind = LogEvent::Kind::Problem,
                          .writer = writer,
                          .begin = time,
                          .end = time,
                          .slowestSeconds = line.peerId != 0 ? line.seconds : 0,
                          .words = warning.problem,
                          .cause = line.peerId == 0 || warning.problem == "peer-certificate" ? warning.cause
                                                                                             : QByteArray(),
                          .peerId = line.peerId});
            if (warning.level == LogLevel::Other || !LogEvents::isRoutineIfBrief(warning.problem))
                return;
        }
        // A line without a warning level counts only if it has a known cause. Go's own panic line never
        // counts here, because it often repeats a panic that etcd has logged.
        if (warning.level == LogLevel::Other &&
            (warning.cause.isEmpty() || line.kind == LogLine::Kind::Panic))
            return;
        auto &groups = m_warnings[size_t(warning.level)];
        const std::pair key(warning.message, warning.cause);
        if (groups.size() >= maxWarningGroups && !groups.contains(key)) {
            ++m_otherWarnings;
            return;
        }
        CountedWarning &counted = groups[key];
        if (counted.group.count++ == 0)
            counted.group.warning = warning;
        if (QStringList &clients = counted.group.clients; !line.client.isEmpty() &&
                                                          clients.size() < maxClients &&
                                                          !clients.contains(QLatin1String(line.client)))
            clients += QLatin1String(line.client);
        counted.writer = time >= counted.group.last ? writer : counted.writer;
        counted.group.last = std::max(counted.group.last, time);
    }

    void add(const LogLine &line, LogFileFacts &facts)
    {
        if (line.kind == LogLine::Kind::Blank)
            return;
        facts.lines += 1 - line.joinedLines;
        facts.notUnderstood -= line.joinedLines;
        const int wrapped = line.joinedLines > 0 && m_followsCut ? 1 : 0;
        facts.wrappedLines += wrapped;
        facts.hasStartScript = facts.hasStartScript || line.isOfStartScript;
        facts.cutLines += (line.isCut ? 1 : 0) - wrapped;
        m_followsCut = line.isCut || (m_followsCut && line.kind == LogLine::Kind::NotUnderstood);
        if (line.joinedLines > 0)
            m_cutPanic.reset();
        if (line.isCut || line.kind != LogLine::Kind::NotUnderstood)
            addPanicFromTruncatedLine(facts);
        if (line.cutPanic)
            m_cutPanic = line.cutPanic;
        if (line.kind == LogLine::Kind::NotUnderstood)
            ++facts.notUnderstood;
        else
            addRecord(line, facts);
    }

    void addPanicFromTruncatedLine(LogFileFacts &facts)
    {
        if (m_cutPanic)
            addRecord(*std::exchange(m_cutPanic, nullptr), facts);
    }

    void addRecord(const LogLine &line, LogFileFacts &facts)
    {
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
        const int writer = m_writers.assignWriter(line);
        if (line.warning)
            addWarning(line, time, writer);
        if (line.endedProblem)
            m_events.addEnd(writer, line.endedProblem, line.peerId, time);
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
                          .hasFraction = line.hasFraction,
                          .cause = line.warning && line.warning->problem.isEmpty() ? line.warning->cause
                                                                                   : QByteArray()});
        }
    }

    const LogOptions &m_options;
    LogWriters m_writers;
    LogEvents m_events;
    SlowRequests m_requests;
    // One map per LogLevel; a key is a message and its cause.
    std::array<std::map<std::pair<QByteArray, QByteArray>, CountedWarning>, 4> m_warnings;
    qint64 m_otherWarnings = 0;
    bool m_followsCut = false;
    // A panic from a cut-off line. It becomes an event unless the following lines complete that line.
    std::shared_ptr<const LogLine> m_cutPanic;
};

} // namespace

LogDigest digestOfSources(const std::vector<LogSource> &sources, const LogOptions &options)
{
    LogDigest digest;
    LogDigester digester(options);
    QByteArrayList heads; // the start of each log; saves opening every pair of logs to find duplicates
    for (const LogSource &source : sources)
        heads.append(sources.size() > 1 && !source.isStream && !options.stop.isStopped()
                         ? headOfLog(source, 1'024)
                         : QByteArray());
    const auto isInAnother = [&](size_t one) {
        for (size_t other = 0; other < sources.size() && !options.stop.isStopped(); ++other) {
            if (other == one || sources[one].isStream || sources[other].isStream ||
                !heads[qsizetype(other)].startsWith(heads[qsizetype(one)]))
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
