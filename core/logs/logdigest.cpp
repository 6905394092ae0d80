// SPDX-License-Identifier: Apache-2.0
#include "core/logs/logdigest.h"

#include "core/logs/logevents.h"
#include "core/logs/logfile.h"
#include "core/logs/logwriters.h"
#include "core/logs/slowrequests.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace etcdscope {

namespace {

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
    default:
        return std::nullopt;
    }
}

/// Whether the two are one file, or one is a copy of the other.
bool areSameLog(const QFileInfo &one, const QFileInfo &other, const LogOptions &options)
{
    if (one.filePath() == other.filePath())
        return true;
    if (!one.isFile() || !other.isFile() || one.size() != other.size())
        return false;
    if (one.canonicalFilePath() == other.canonicalFilePath())
        return true;
    QFile first(one.filePath());
    QFile second(other.filePath());
    if (one.size() == 0 || !first.open(QIODevice::ReadOnly) || !second.open(QIODevice::ReadOnly))
        return false;
    while (!first.atEnd()) {
        const QByteArray piece = first.read(64 * 1024);
        if (piece.isEmpty() || piece != second.read(piece.size()) ||
            (options.isCancelled && *options.isCancelled))
            return false;
    }
    return true;
}

class LogDigester final
{
public:
    LogFileFacts read(const QString &path, const LogOptions &options)
    {
        LogFileFacts facts{.path = path};
        LogLineReader reader(options.utcOffset);
        m_writers.beginFile(path);
        facts.fault = readLogFile(path, options, [&](std::optional<QByteArrayView> line) {
            add(line ? reader.read(*line) : LogLine(), facts);
        });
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
        const int writer = m_writers.writerOf(line);
        if (line.kind == LogLine::Kind::SlowApply || line.kind == LogLine::Kind::SlowRequest) {
            m_requests.add(line, writer);
        } else if (const std::optional<LogEvent::Kind> kind = eventKindOf(line.kind)) {
            m_events.add({.kind = *kind,
                          .writer = writer,
                          .begin = time,
                          .end = time,
                          .leaderId = line.leaderId,
                          .term = line.term,
                          .slowestSeconds = line.seconds,
                          .words = (kind == LogEvent::Kind::Started ? line.version : line.words).left(200),
                          .hasFraction = line.hasFraction});
        }
    }

    LogWriters m_writers;
    LogEvents m_events;
    SlowRequests m_requests{m_events};
};

} // namespace

LogDigest digestOfLogs(const QStringList &paths, const LogOptions &options)
{
    LogDigest digest;
    LogDigester digester;
    QList<QFileInfo> seen;
    for (const QString &path : paths) {
        const QFileInfo file(path);
        if (std::ranges::none_of(seen,
                                 [&](const QFileInfo &other) { return areSameLog(file, other, options); })) {
            seen.append(file);
            digest.files.push_back(digester.read(path, options));
        } else if (options.bytesRead) {
            *options.bytesRead += file.size();
        }
    }
    digester.finish(digest);
    return digest;
}

} // namespace etcdscope
