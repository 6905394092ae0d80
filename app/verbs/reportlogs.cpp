// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/reportlogs.h"

#include "app/verbs/reportdocument.h"
#include "core/base/printable.h"
#include "core/logs/logdigest.h"
#include "ui/widgets/format.h"
#include "ui/workspace/keytext.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QRegularExpression>
#include <QStringList>
#include <QTimeZone>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <functional>
#include <map>
#include <tuple>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

std::vector<SlowRequestGroup> groupsDownTo(const std::vector<SlowRequestGroup> &groups, int keyLevels)
{
    std::vector<SlowRequestGroup> merged;
    std::map<std::tuple<QByteArray, QByteArray, QByteArray>, size_t> places;
    for (const SlowRequestGroup &group : groups) {
        const QByteArray folder = keyDownTo(group.folder, keyLevels);
        const auto [place, isNew] = places.try_emplace({group.client, group.call, folder}, merged.size());
        if (isNew)
            merged.push_back({.client = group.client, .call = group.call, .folder = folder});
        SlowRequestGroup &sum = merged[place->second];
        sum.count += group.count;
        sum.seconds += group.seconds;
        sum.slowestSeconds = std::max(sum.slowestSeconds, group.slowestSeconds);
        sum.bytes += group.bytes;
    }
    std::ranges::stable_sort(merged, std::greater(), &SlowRequestGroup::seconds);
    return merged;
}

struct ReportLogText
{
    Q_DECLARE_TR_FUNCTIONS(ReportLogText)

public:
    static QString unknown() { return tr("unknown"); }
    static QString time(qint64 moment) { return moment == 0 ? unknown() : reportTimeText(moment); }
    static QString name(const QByteArray &bytes) { return bytes.isEmpty() ? unknown() : shortName(bytes); }

    static QString duration(double seconds)
    {
        constexpr double maxSeconds = 1e12; // a log can claim any number
        const double bounded = std::fmax(std::fmin(seconds, maxSeconds), 0);
        const qint64 milliseconds = qRound64(bounded * 1'000);
        return milliseconds < 1'000 ? formatDuration(std::chrono::milliseconds(milliseconds))
                                    : tr("%1 s").arg(QLocale().toString(bounded, 'f', 1));
    }

    /// The message of a panic may go on to quote a request, with its key and its value.
    static QString withoutQuotedData(const QString &message)
    {
        static const QRegularExpression data(uR"(["'`{<]|(?<![\w.])/|\b(key|value)\s*[:=])"_s,
                                             QRegularExpression::CaseInsensitiveOption);
        const qsizetype begin = message.indexOf(data);
        return begin < 0 ? message : message.left(begin) + u'…';
    }

    static QString event(const LogEvent &one)
    {
        using enum LogEvent::Kind;
        const QString words = name(one.words.toUtf8());
        const QString term = one.term > 0 ? QString::number(one.term) : unknown();
        switch (one.kind) {
        case Started:
            return tr("Started. Version: %1.").arg(words);
        case Stopping:
            return tr("Was told to stop. Signal: %1.").arg(words);
        case Election:
            if (one.count == 1)
                return tr("Stood for election once. Term: %1.").arg(term);
            return tr("Stood for election %1 times. Terms: %2 to %3.")
                .arg(formatNumber(one.count), term, QString::number(one.term + (one.count - 1)));
        case LeaderElected:
            return tr("Became the leader. Term: %1.").arg(term);
        case LeaderLost:
            return tr("A member at term %1 no longer saw it as the leader.").arg(term);
        case SlowSyncs:
            return tr("Slow syncs to disk: %1. The slowest took %2.")
                .arg(formatNumber(one.count), duration(one.slowestSeconds));
        case SlowRequests:
            return tr("Slow requests: %1. The slowest took %2.")
                .arg(formatNumber(one.count), duration(one.slowestSeconds));
        case Panic:
            break;
        }
        return tr("Panic or fatal error: %1").arg(printable(withoutQuotedData(one.words).toUtf8()));
    }

    static void addFiles(ReportDocument &document, const LogDigest &logs)
    {
        document.addHeading(2, tr("Logs"));
        ReportDocument::Table table{{{tr("File")},
                                     {tr("Members")},
                                     {tr("Lines"), true},
                                     {tr("Not understood"), true},
                                     {tr("From (UTC)")},
                                     {tr("To (UTC)")}}};
        for (const LogFileFacts &file : logs.files)
            table.rows += {printable(file.path.toUtf8()),
                           name(file.members.join(u", ").toUtf8()),
                           formatNumber(file.lines),
                           formatNumber(file.notUnderstood),
                           time(file.begin),
                           time(file.end)};
        document.addTable(table);
        for (const LogFileFacts &file : logs.files) {
            if (file.isZoneAssumed)
                document.addParagraph(
                    tr("Times in %1 name no time zone. UTC was assumed.").arg(printable(file.path.toUtf8())));
            if (file.lacksYear)
                document.addParagraph(tr("Times in %1 are unknown where its lines name no year. Export the "
                                         "log with journalctl -o short-iso.")
                                          .arg(printable(file.path.toUtf8())));
        }
        document.addParagraph(
            tr("Logs are searched only for starts, stop signals, elections, changes of leader, slow syncs to "
               "disk, slow requests, panics and fatal errors. Anything else, such as alarms, timeouts and "
               "network errors, is not reported."));
    }

    static void addEvents(ReportDocument &document, const LogDigest &logs)
    {
        document.addHeading(3, tr("Events"));
        if (logs.droppedEvents > 0)
            document.addParagraph(
                tr("Older events that are left out: %1.").arg(formatNumber(logs.droppedEvents)));
        if (logs.events.empty())
            return document.addParagraph(tr("The lines that were understood tell of no event."));
        ReportDocument::Table table{{{tr("From (UTC)")}, {tr("To (UTC)")}, {tr("Member")}, {tr("Event")}}};
        for (const LogEvent &one : logs.events) {
            const bool isMoment = time(one.end) == time(one.begin) || one.end == 0;
            table.rows += {time(one.begin), isMoment ? QString() : time(one.end), name(one.member.toUtf8()),
                           event(one)};
        }
        document.addTable(table);
    }

    static void addSlowRequests(ReportDocument &document, const LogDigest &logs, int keyLevels)
    {
        constexpr qsizetype maxGroups = 10;
        document.addHeading(3, tr("Slow requests"));
        ReportDocument::Table table{{{tr("Client")},
                                     {tr("Call")},
                                     {tr("Count"), true},
                                     {tr("Total time"), true},
                                     {tr("Slowest"), true},
                                     {tr("Size"), true}}};
        if (keyLevels > 0)
            table.columns.insert(table.columns.begin() + 2, {tr("Folder")});
        SlowRequestGroup rest = logs.otherRequests;
        for (const SlowRequestGroup &group : groupsDownTo(logs.slowRequests, keyLevels)) {
            if (table.rows.size() == maxGroups) {
                rest.count += group.count;
                rest.seconds += group.seconds;
                continue;
            }
            table.rows += {name(group.client),
                           name(group.call),
                           formatNumber(group.count),
                           duration(group.seconds),
                           duration(group.slowestSeconds),
                           formatSize(group.bytes)};
            if (keyLevels > 0)
                table.rows.last().insert(2, group.folder.isEmpty() ? u"–"_s : shortName(group.folder));
        }
        if (table.rows.isEmpty())
            return document.addParagraph(tr("The lines that were understood tell of no slow request."));
        document.addTable(table);
        if (std::ranges::any_of(logs.slowRequests, &QByteArray::isEmpty, &SlowRequestGroup::client))
            document.addParagraph(
                tr("Where the client is unknown, one write can count once on each member."));
        if (rest.count > 0)
            document.addParagraph(tr("Other slow requests: %1, which took %2 together.")
                                      .arg(formatNumber(rest.count), duration(rest.seconds)));
        if (keyLevels > 0)
            document.addParagraph(
                tr("Folders are named down to level %1, where they include all below them.").arg(keyLevels));
    }
};

} // namespace

QString reportTimeText(qint64 millisecondsSinceEpoch)
{
    return QDateTime::fromMSecsSinceEpoch(millisecondsSinceEpoch, QTimeZone::utc())
        .toString(u"yyyy-MM-dd HH:mm:ss");
}

std::vector<ReportFinding> logFindings(const LogDigest &logs)
{
    using enum ClusterFinding::Severity;
    qint64 panics = 0;
    qint64 syncs = 0;
    qint64 requests = logs.otherRequests.count;
    for (const LogEvent &one : logs.events) {
        panics += one.kind == LogEvent::Kind::Panic ? 1 : 0;
        syncs += one.kind == LogEvent::Kind::SlowSyncs ? one.count : 0;
    }
    for (const SlowRequestGroup &group : logs.slowRequests)
        requests += group.count;

    std::vector<ReportFinding> findings;
    if (panics > 0)
        findings.push_back(
            {u"log-panic"_s, Warning,
             ReportLogText::tr("Panics or fatal errors in the logs: %1.").arg(formatNumber(panics))});
    if (syncs > 0)
        findings.push_back(
            {u"log-slow-syncs"_s, Note,
             ReportLogText::tr("Slow syncs to disk in the logs: %1.").arg(formatNumber(syncs))});
    if (requests > 0)
        findings.push_back({u"log-slow-requests"_s, Note,
                            ReportLogText::tr("Slow requests in the logs: %1.").arg(formatNumber(requests))});
    return findings;
}

void addLogSections(ReportDocument &document, const LogDigest &logs, int keyLevels)
{
    ReportLogText::addFiles(document, logs);
    ReportLogText::addEvents(document, logs);
    ReportLogText::addSlowRequests(document, logs, keyLevels);
}

} // namespace etcdscope
