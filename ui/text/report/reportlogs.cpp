// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/logs/logdigest.h"
#include "core/base/printable.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportsections.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timeline/eventtext.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonObject>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <functional>
#include <map>
#include <tuple>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

std::vector<SlowRequestGroup> mergeGroupsByKeyLevel(const std::vector<SlowRequestGroup> &groups,
                                                    KeyLevel level)
{
    std::vector<SlowRequestGroup> merged;
    std::map<std::tuple<QByteArray, QByteArray, QByteArray>, size_t> places;
    for (const SlowRequestGroup &group : groups) {
        const QByteArray folder = level.cut(group.folder);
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

/// Returns four texts for a logged warning: its level, message, cause and member.
std::array<QString, 4> textsOfWarning(const LogWarningGroup &group, const ReportFacts &facts)
{
    constexpr std::array levels{"", "warn", "error", "fatal"};
    return {QString::fromLatin1(levels[size_t(group.warning.level)]),
            facts.keyLevel.elidedMessage(QString::fromUtf8(group.warning.message)),
            QString::fromUtf8(group.warning.cause), withoutLogins(facts.memberName(group.member))};
}

struct ReportLogText
{
    Q_DECLARE_TR_FUNCTIONS(ReportLogText)

public:
    static QString unknown() { return tr("unknown"); }
    static QString name(const QByteArray &bytes) { return bytes.isEmpty() ? unknown() : shortName(bytes); }

    static QString duration(double seconds)
    {
        constexpr double maxSeconds = 1e12; // caps the duration: a corrupt log can have any number
        const double bounded = std::fmax(std::fmin(seconds, maxSeconds), 0);
        const qint64 milliseconds = qRound64(bounded * 1'000);
        if (milliseconds == 0)
            return tr("under 1 ms");
        return milliseconds < 1'000 ? formatDuration(std::chrono::milliseconds(milliseconds))
                                    : tr("%1 s").arg(QLocale().toString(bounded, 'f', 1));
    }

    static void addFiles(ReportDocument &document, const ReportFacts &facts)
    {
        ReportDocument::Table table{{{tr("File")},
                                     {tr("Members")},
                                     {tr("Lines"), true},
                                     {tr("Not understood"), true},
                                     {tr("From")},
                                     {tr("To")}}};
        QStringList remarks;
        // A report from the GUI has only file names, because a full path would reveal the user's home folder.
        const auto shown = [&facts](const QString &path) {
            return printable((facts.isOfVerb ? path : QFileInfo(path).fileName()).toUtf8());
        };
        for (const LogFileFacts &file : facts.logs->files) {
            const QString path = shown(file.path);
            table.rows += {path,
                           name(withoutLogins(membersOf(facts, file).join(u", ")).toUtf8()),
                           formatNumber(file.lines),
                           formatNumber(file.notUnderstood),
                           facts.timeText(file.begin),
                           facts.timeText(file.end)};
            if (facts.timeline.foreignLogs.contains(file.path))
                remarks += tr("%1 contains no member ID of this cluster. It may be from another cluster, a "
                              "removed member, or before a restore.")
                               .arg(path);
            if (!file.overlaps.isEmpty())
                remarks += tr("%1 and %2 overlap in time and seem to be from the same member, so events may "
                              "count twice.")
                               .arg(shown(file.overlaps), path);
            if (file.cutLines > 0 || file.wrappedLines > 0)
                remarks += EventText::damagedLinesOf(path, file.cutLines, file.wrappedLines);
            if (file.fault)
                remarks +=
                    tr("%1 was not read to its end.").arg(path) + u' ' + textFaultSentence(*file.fault);
            if (file.isZoneAssumed && facts.isOfVerb)
                remarks += tr("Times in %1 have no time zone. UTC was assumed.").arg(path);
            else if (file.isZoneAssumed)
                remarks += tr("Times in %1 have no time zone. %2 was assumed.")
                               .arg(path, zoneText(facts.logZones.value(file.path)));
            if (file.lacksYear)
                remarks += tr("Times in %1 are unknown where its lines name no year. Export the log with "
                              "journalctl -o short-iso.")
                               .arg(path);
        }
        for (const QString &copy : facts.logCopies)
            remarks += tr("%1 was skipped, because another log contains all of it.").arg(shown(copy));
        document.addTable(table);
        for (const QString &remark : remarks)
            document.addParagraph(remark);
        document.addParagraph(tr("etcd 3.6 and later log an alarm only in some cases, and never its end. A "
                                 "log does not tell whether an alarm is on now."));
    }

    /// Names the members that wrote a log. A log that lacks the startup lines may have only their IDs.
    static QStringList membersOf(const ReportFacts &facts, const LogFileFacts &file)
    {
        QStringList members = file.members;
        for (QString &member : members)
            member = facts.memberName(member);
        members.removeDuplicates();
        return members;
    }

    static void addWarnings(ReportDocument &document, const ReportFacts &facts)
    {
        constexpr qsizetype maxRows = 50;
        ReportDocument::Table table{{{tr("Level")},
                                     {.title = tr("Message"), .isProse = true},
                                     {tr("Cause")},
                                     {tr("Count"), true},
                                     {tr("Last logged")},
                                     {tr("Member")},
                                     {tr("Client")}}};
        qint64 rest = facts.logs->otherWarnings;
        for (const LogWarningGroup &group : facts.logs->warnings) {
            if (table.rows.size() == maxRows) {
                rest += group.count;
                continue;
            }
            const auto [level, message, cause, member] = textsOfWarning(group, facts);
            table.rows += {level,
                           message,
                           cause,
                           formatNumber(group.count),
                           facts.timeText(group.last),
                           name(member.toUtf8()),
                           printable(group.clients.join(u", ").toUtf8())};
        }
        if (table.rows.isEmpty())
            return;
        document.addHeading(3, tr("Other warnings and errors"));
        document.addParagraph(tr("These are counted over the whole logs. Details are masked, except for "
                                 "well-known causes. A healthy member also logs some warnings."));
        document.addTable(table);
        if (rest > 0)
            document.addParagraph(tr("Lines with other messages: %1.").arg(formatNumber(rest)));
    }

    /// Ranks the slow requests. Uses the logs' exact totals unless the report covers only part of their time.
    static SlowRequestRanking slowRequestRanking(const ReportFacts &facts)
    {
        const LogDigest &logs = *facts.logs;
        const TimeSpan span = facts.timeline.span;
        const bool isWhole =
            facts.isOfVerb || std::ranges::all_of(logs.files, [span](const LogFileFacts &file) {
                return file.end == 0 || (file.begin >= span.begin && file.end <= span.end);
            });
        if (isWhole)
            return {.groups = logs.slowRequests, .others = logs.otherRequests};
        return rankSlowRequests(logs, {.begin = span.begin, .end = span.end});
    }

    static void addSlowRequests(ReportDocument &document, const ReportFacts &facts)
    {
        constexpr qsizetype maxGroups = 10;
        const SlowRequestRanking ranked = slowRequestRanking(facts);
        const int keyLevels = facts.keyLevel.levels;
        document.addHeading(3, tr("Slow requests"));
        ReportDocument::Table table{{{tr("Client")},
                                     {tr("Call")},
                                     {tr("Count"), true},
                                     {tr("Total time"), true},
                                     {tr("Slowest"), true},
                                     {tr("Size"), true}}};
        if (keyLevels > 0)
            table.columns.insert(table.columns.begin() + 2, {tr("Folder")});
        SlowRequestGroup rest = ranked.others;
        bool listsUnknownClient = false;
        for (const SlowRequestGroup &group : mergeGroupsByKeyLevel(ranked.groups, facts.keyLevel)) {
            if (table.rows.size() == maxGroups) {
                rest.count += group.count;
                rest.seconds += group.seconds;
                continue;
            }
            listsUnknownClient = listsUnknownClient || group.client.isEmpty();
            table.rows += {name(group.client),
                           name(group.call),
                           formatNumber(group.count),
                           duration(group.seconds),
                           duration(group.slowestSeconds),
                           formatSize(group.bytes)};
            if (keyLevels > 0)
                table.rows.last().insert(2, group.folder.isEmpty() ? u"–"_s : shortName(group.folder));
        }
        if (ranked.cutoffSeconds)
            document.addParagraph(tr("The logs have too many slow requests to keep them all. Those of at "
                                     "most %1 are not counted here.")
                                      .arg(duration(*ranked.cutoffSeconds)));
        if (table.rows.isEmpty()) {
            if (!ranked.cutoffSeconds)
                document.addParagraph(tr("The parsed lines contain no slow request in this time range."));
            return;
        }
        document.addTable(table);
        if (listsUnknownClient)
            document.addParagraph(
                tr("Where the client is unknown, one write can count once on each member."));
        if (rest.count > 0)
            document.addParagraph(tr("Other slow requests: %1, which took %2 together.")
                                      .arg(formatNumber(rest.count), duration(rest.seconds)));
        if (keyLevels > 0 && keyLevels != KeyLevel::all)
            document.addParagraph(
                tr("Folders are named down to level %1, where they include all below them.").arg(keyLevels));
    }
};

} // namespace

void addLogSection(ReportDocument &document, const ReportFacts &facts)
{
    if (!facts.logs && !facts.isReadingLogs)
        return;
    document.addHeading(2, ReportLogText::tr("Logs"));
    if (facts.isReadingLogs)
        document.addParagraph(ReportLogText::tr("Logs that were still being read are left out."));
    if (facts.logs) {
        ReportLogText::addFiles(document, facts);
        ReportLogText::addWarnings(document, facts);
        ReportLogText::addSlowRequests(document, facts);
    }
}

QJsonArray logWarningsAsJson(const ReportFacts &facts)
{
    QJsonArray list;
    for (const LogWarningGroup &group : facts.logs->warnings) {
        const auto [level, message, cause, member] = textsOfWarning(group, facts);
        list += QJsonObject{{u"level"_s, level},   {u"message"_s, message},
                            {u"cause"_s, cause},   {u"count"_s, group.count},
                            {u"member"_s, member}, {u"clients"_s, QJsonArray::fromStringList(group.clients)}};
    }
    return list;
}

} // namespace etcdscope
