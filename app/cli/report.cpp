// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"
#include "app/cli/reportsaving.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/terminaltext.h"
#include "app/cli/verbs.h"
#include "app/cli/verbsource.h"
#include "core/analysis/logs/logdigest.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/base/async/call.h"
#include "core/base/async/foreachcall.h"
#include "core/base/async/onworker.h"
#include "core/base/error.h"
#include "core/base/files/filepaths.h"
#include "core/base/printable.h"
#include "core/base/result.h"
#include "core/base/steadytime.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/health.h"
#include "core/cluster/health/members/peerview.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/session.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/kinetext.h"
#include "ui/text/report/reportfacts.h"
#include "ui/text/report/reportfindings.h"
#include "ui/text/report/reportmarkdown.h"
#include "ui/text/report/reportoutput.h"
#include "ui/text/textfaultsentence.h"
#include "ui/text/timeline/eventtext.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QFileInfo>
#include <QObject>
#include <QProcessEnvironment>

#include <algorithm>
#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

class ReportRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(ReportVerb)
    Q_DISABLE_COPY_MOVE(ReportRun)

public:
    struct Choice
    {
        QStringList logs = {};
        std::optional<SourceRequest> source = {}; ///< empty = report only on the logs
        QStringList snapshots = {};               ///< still to be read; each gets its own report
        QList<QUrl> metricsUrls = {};
        int keyLevels = KeyLevel().levels;
        bool withUsage = false;
        bool isJson = false;
        bool comparesHashes = false;
    };

    ReportRun(Choice choice, Console &console)
        : m_choice(std::move(choice))
        , m_console(console)
    {
        m_facts.isOfVerb = true;
        m_facts.keyLevel.levels = m_choice.keyLevels;
        m_choice.logs.isEmpty() ? openNextSource() : readLogs();
    }

private:
    // Milliseconds that the report waits at least for a silent member or a missing leader. It lies between
    // the ClusterMonitor's checks for silent members, at 1.6 s and 2.6 s after its start.
    static constexpr qint64 patience = 2'300;

    void readLogs()
    {
        const LogOptions options{.bytesRead = std::make_shared<std::atomic<qint64>>(0)};
        m_console.showProgress(
            [read = options.bytesRead] { return tr("Logs read: %1").arg(formatSize(read->load())); });
        std::vector<LogSource> sources;
        for (const QString &path : std::as_const(m_choice.logs))
            sources.push_back(
                {.path = path, .isStream = path == TextOptions::standardInput || !QFileInfo(path).isFile()});
        m_reading = onWorker(
            this, [sources, options] { return digestOfSources(sources, options); },
            [this](LogDigest logs) { addLogFacts(std::move(logs)); });
    }

    void addLogFacts(LogDigest logs)
    {
        m_console.showProgress({});
        m_facts.logCopies = m_choice.logs;
        for (const LogFileFacts &file : logs.files) {
            m_facts.logCopies.removeOne(file.path);
            if (!file.fault && file.notUnderstood == file.lines && file.cutLines > 0)
                return m_console.fail(
                    EventText::damagedLinesOf(printable(file.path.toUtf8()), file.cutLines, 0));
            if (file.hasStartScript && file.notUnderstood == file.lines)
                return m_console.fail(EventText::failedStartScript(printable(file.path.toUtf8())));
            if (file.fault || file.notUnderstood == file.lines)
                return m_console.fail(
                    printable(file.path.toUtf8()) + u": "_s +
                    (file.fault ? textFaultSentence(*file.fault) : tr("The file has no etcd log lines.")));
        }
        m_facts.logs = std::make_shared<const LogDigest>(std::move(logs));
        m_choice.source ? openNextSource() : print();
    }

    void openNextSource()
    {
        m_usage.reset();
        m_source.reset();
        SourceRequest request = *m_choice.source;
        if (!m_choice.snapshots.isEmpty())
            request.snapshot = pathOfArgument(m_choice.snapshots.takeFirst());
        request.onUnreadable = [this](const QString &reason) {
            m_console.printNote(reason);
            finishReport(ExitStatus::Error);
        };
        request.onDefragmenting = std::bind_front(&ReportRun::reportDefragmentation, this);
        m_source = std::make_unique<VerbSource>(std::move(request), m_console);
        connect(m_source.get(), &VerbSource::opened, this,
                m_source->isSnapshot() ? &ReportRun::addSnapshotFacts : &ReportRun::startMonitor);
    }

    void reportDefragmentation(const QUrl &endpoint, quint64 memberId)
    {
        ClusterState &state = m_facts.cluster.emplace();
        state.listError = Error{.kind = ErrorKind::Timeout};
        MemberState &member = state.members.emplace_back();
        member.member.id = memberId;
        member.reach = MemberState::Reach::Busy;
        member.endpoint = m_facts.endpointUrl = endpoint;
        m_facts.endpoint = endpointText(endpoint);
        m_facts.time = QDateTime::currentDateTimeUtc();
        print();
    }

    void addSnapshotFacts()
    {
        const SnapshotInfo *const files = m_source->session().snapshot();
        if (files->checksum() == SnapshotInfo::Checksum::Checking) {
            connect(files, &SnapshotInfo::checked, this, &ReportRun::addSnapshotFacts);
            return;
        }
        m_facts.captureSession(m_source->session());
        m_choice.withUsage ? startUsageSurvey() : print();
    }

    void startMonitor()
    {
        if (showsKine(m_source->session()))
            return requestKineStatus();
        m_monitor = m_source->session().monitor();
        if (!m_monitor)
            return m_console.fail(m_source->failureText({.kind = ErrorKind::Unsupported}));
        m_console.showProgress([this] {
            return isConfirmingSlowDisk()       ? tr("Timing a slow disk for up to a minute…")
                   : shouldKeepPollingMembers() ? tr("Watching an unsteady member for up to 40 s…")
                                                : tr("Asking the members…");
        });
        // The monitor emits changed() at least once a second, so the time limits need no timer here.
        connect(m_monitor, &ClusterMonitor::changed, this, [this] {
            if (canStopMonitoring())
                m_choice.comparesHashes ? compareHashes() : addClusterFacts();
        });
        m_asking.start();
        m_monitor->setMetricsAddresses(m_choice.metricsUrls);
        m_monitor->setActive(true);
        m_monitor->setWatched(true);
    }

    void requestKineStatus()
    {
        if (m_choice.comparesHashes)
            return m_console.fail(kineLacksText());
        m_reading = withoutValue(m_source->link().maintenance()->status());
        m_reading.then(this, [this](const Result<void> &read) {
            if (!read)
                return m_console.fail(m_source->failureText(read.error()));
            m_facts.captureSession(m_source->session());
            print();
        });
    }

    /// Whether the report must wait, because a member's fsyncs look slow but that is not confirmed yet. While
    /// a voting member is missing, a single slow sample does not delay the report.
    [[nodiscard]] bool isConfirmingSlowDisk() const
    {
        constexpr qint64 slack = 2 * ClusterMonitor::readingInterval + 1'000;
        const ClusterState &state = m_monitor->state();
        const auto isBeingTimed = [&state](const MemberState &one) {
            const bool isSlowNow =
                one.disk.isLatestSlow && !one.disk.isSinceStart && steadyNow() - one.disk.slowUntil < slack;
            return isSlowNow && !one.disk.isConfirmed() &&
                   (one.disk.isSuspected() || state.missingVoters().empty());
        };
        return m_asking.elapsed() < DiskTrend::slowDiskWindowMilliseconds() + slack &&
               std::ranges::any_of(state.members, isBeingTimed);
    }

    /// Whether the call timeout has passed, and it is still unclear if a link between two members is broken.
    [[nodiscard]] bool isPeerLinkStillInDoubt() const
    {
        return m_asking.elapsed() >= m_source->session().settings().callTimeout &&
               m_monitor->state().needsMoreMetrics();
    }

    [[nodiscard]] bool shouldKeepPollingMembers() const
    {
        constexpr qint64 longest = 40'000; // ms to watch at most; the members probe each other every 30 s
        const ClusterState &state = m_monitor->state();
        return m_asking.elapsed() < longest && (needsLongerPolling(state) || isPeerLinkStillInDoubt()) &&
               !Health::of(state).isAlarming();
    }

    void compareHashes()
    {
        m_monitor->disconnect(this);
        if (m_monitor->state().isV2)
            return m_console.fail(tr("--compare-hashes needs the v3 API."));
        m_console.showProgress([] { return tr("Comparing hashes…"); });
        m_monitor->setActive(false);
        connect(m_monitor, &ClusterMonitor::hashesCompared, this, &ReportRun::addClusterFacts);
        m_monitor->compareHashes(true);
    }

    [[nodiscard]] bool canStopMonitoring() const
    {
        const ClusterState &state = m_monitor->state();
        if (isConfirmingSlowDisk() || shouldKeepPollingMembers())
            return false;
        const bool isWaiting = !m_monitor->isSettled();
        const bool isFullyKnown =
            !isWaiting && state.isListed && state.authentication != AuthenticationState::Asking;
        if (m_asking.elapsed() < patience)
            return isFullyKnown && state.leaderId != 0 &&
                   std::ranges::all_of(state.members, &MemberState::answers);
        // Do not wait for the member list if there is no leader: signing in fails then, so it never comes.
        const bool isListSettled = state.isListed || state.listError || state.isProxy || state.isLeaderless();
        // If the cluster is far away, wait longer: a member may seem silent only because of a slow network.
        const qint64 allowance = state.link.isRemote ? 5'000 + 20 * qint64(state.link.roundTrip) : 0;
        // An endpoint that hangs is only detected when its request times out, so allow a second timeout.
        const qint64 timeouts = state.isCheckingEndpoints && hasAnswer(state) ? 2 : 1;
        return (!isWaiting && isListSettled && hasAnswer(state)) ||
               m_asking.elapsed() >= timeouts * m_source->session().settings().callTimeout + allowance;
    }

    [[nodiscard]] static bool hasAnswer(const ClusterState &state)
    {
        return state.isProxy || state.isEndpointRefusing ||
               std::ranges::count(state.members, MemberState::Reach::Busy, &MemberState::reach) > 0 ||
               std::ranges::any_of(state.members, &MemberState::isKnownToRun);
    }

    void addClusterFacts()
    {
        m_monitor->disconnect(this);
        m_monitor->setActive(false);
        Session &session = m_source->session();
        m_facts.captureSession(session);
        if (const ClusterState &state = m_monitor->state(); !hasAnswer(state))
            return m_console.fail(m_source->failureText(
                session.lastError().value_or(state.listError.value_or(Error{.kind = ErrorKind::Timeout}))));
        HashCheck &hashes = m_facts.cluster->hashes;
        hashes.isRequired = m_choice.comparesHashes;
        if (hashes.error && hashes.error->kind == ErrorKind::Unsupported)
            m_console.markIncomplete(tr("Comparing hashes needs etcd 3.3 or later."));
        else if (hashes.error)
            m_console.markIncomplete(
                tr("Not all hashes could be read. That needs the root role, and each member in "
                   "--endpoints. %1")
                    .arg(errorSentence(*hashes.error)));
        (m_choice.withUsage && m_facts.isV3) ? startUsageSurvey() : print();
    }

    void startUsageSurvey()
    {
        m_usage = std::make_unique<SessionUsage>(m_source->session());
        m_usage->refresh();
        m_console.showProgress([this] {
            return tr("Keys read: %1")
                .arg(formatNumber(m_usage->survey() ? m_usage->survey()->progress() : 0));
        });
        connect(m_usage.get(), &SessionUsage::surveyChanged, this, [this] {
            if (m_usage->isSurveying())
                return;
            m_usage->disconnect(this);
            m_facts.captureUsage(*m_usage);
            m_console.markIncomplete(m_facts.usageFailure);
            print();
        });
    }

    void print()
    {
        if (m_facts.logs) // done last, because the timeline uses the member names from the cluster
            m_facts.captureTimeline({.logs = m_facts.logs.get()}, {});
        if (m_facts.cluster && reportHealth(m_facts).verdict < Health::Verdict::Healthy)
            m_console.markIncomplete(
                tr("Not all members could be checked. Give the address of each member with --endpoints."));
        const std::vector<ReportFinding> findings = reportFindings(m_facts);
        const ExitStatus status = seriousCount(findings) > 0 ? ExitStatus::Warning : ExitStatus::Success;
        const QByteArray text = m_choice.isJson ? withEscapedControls(reportAsJson(m_facts, findings))
                                                : markdownOf(reportAsDocument(m_facts, findings)).toUtf8();
        m_console.write(m_choice.snapshots.isEmpty() ? text : text + '\n',
                        [this, status](Console::Reader) { finishReport(status); });
    }

    void finishReport(ExitStatus status)
    {
        m_worstStatus = std::max(m_worstStatus, status);
        if (m_choice.snapshots.isEmpty())
            return m_console.finish(m_worstStatus);
        m_facts.usage.reset();
        m_facts.usageFailure.clear();
        m_facts.usageNotes.clear();
        QMetaObject::invokeMethod(
            this, [this] { openNextSource(); }, Qt::QueuedConnection);
    }

    Choice m_choice;
    ExitStatus m_worstStatus = ExitStatus::Success;
    Console &m_console;
    ReportFacts m_facts;
    std::unique_ptr<VerbSource> m_source;
    std::unique_ptr<SessionUsage> m_usage; // declared after m_source, so it is destroyed first
    ClusterMonitor *m_monitor = nullptr;   // owned by the session of m_source
    QElapsedTimer m_asking;
    Call<void> m_reading;
};

Result<ReportRun::Choice> readReportChoice(const QCommandLineParser &parser)
{
    QStringList logs = parser.values(u"log"_s);
    for (QString &log : logs)
        log = log == u"-" ? TextOptions::standardInput.toString() : pathOfArgument(log);
    ReportRun::Choice choice{.logs = logs,
                             .withUsage = parser.isSet(u"usage"_s),
                             .isJson = parser.isSet(u"json"_s),
                             .comparesHashes = parser.isSet(u"compare-hashes"_s)};
    choice.logs.removeDuplicates();
    if (parser.positionalArguments().size() > 1) // do not echo the argument: it may be a password
        return Error::local(ReportRun::tr("report takes only options. Give each log with --log."));
    if (parser.isSet(u"prefix"_s) || parser.isSet(u"rev"_s))
        return Error::local(
            ReportRun::tr("--prefix and --rev do not apply: a report is about the whole cluster, now."));
    if (choice.logs.contains(TextOptions::standardInput) && parser.values(u"snapshot"_s).contains(u"-"))
        return Error::local(ReportRun::tr("--log and --snapshot cannot both read standard input."));
    if (choice.logs.contains(QString()))
        return Error::local(ReportRun::tr("--log needs the name of a file."));
    const std::optional<QList<QUrl>> metricsUrls =
        parseMetricsUrls(parser.values(u"metrics-url"_s).join(u','));
    if (!metricsUrls)
        return Error::local(ReportRun::tr(
            "--metrics-url needs a URL such as http://10.0.0.3:2381, without a user or query."));
    choice.metricsUrls = *metricsUrls;
    if (parser.isSet(u"key-levels"_s)) {
        bool isNumber = false;
        choice.keyLevels = parser.value(u"key-levels"_s).toInt(&isNumber);
        if (!isNumber || choice.keyLevels < 0)
            return Error::local(ReportRun::tr("--key-levels needs a number of 0 or more."));
    }
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    if (choice.logs.isEmpty() || choice.withUsage || choice.comparesHashes ||
        isSourceGiven(parser, environment)) {
        Result<SourceRequest> request = readSourceOptions(parser, environment, true);
        if (!request)
            return request.error();
        if (choice.comparesHashes && !request->snapshot.isEmpty())
            return Error::local(ReportRun::tr("--compare-hashes needs a running cluster."));
        choice.snapshots = parser.values(u"snapshot"_s);
        request->readsKeys = choice.withUsage;
        request->choice.salvages = true; // damage is reported as a finding, not as an error
        choice.source = std::move(*request);
    }
    return choice;
}

StartedVerb startReport(const QCommandLineParser &parser, Console &console)
{
    if (parser.isSet(saveSnapshotOption()))
        return startSavingSnapshot(parser, console);
    Result<ReportRun::Choice> choice = readReportChoice(parser);
    if (!choice)
        return choice.error();
    return {std::make_unique<ReportRun>(std::move(*choice), console)};
}

} // namespace

Verb reportVerb()
{
    QList<QCommandLineOption> options{
        {u"log"_s,
         ReportRun::tr(
             "Adds this etcd log, which may be compressed or a pipe; - is standard input. Can be repeated."),
         u"FILE"_s},
        {u"key-levels"_s,
         ReportRun::tr("Names keys down to this many levels. The default is 2, and 0 names none."), u"N"_s},
        {u"usage"_s, ReportRun::tr("Adds an estimate of what fills the database. That reads all keys.")},
        {u"compare-hashes"_s,
         ReportRun::tr("Compares the members' data. Each member reads its whole database.")},
        {u"metrics-url"_s,
         ReportRun::tr("Also reads metrics here, as from --listen-metrics-urls. Repeat it or use commas."),
         u"URL"_s},
        {u"json"_s, ReportRun::tr("Prints one JSON object with the health checks and the findings.")}};
    options += saveSnapshotOption();
    options += sourceOptions({u"prefix"_s, u"rev"_s});
    return {
        .name = u"report"_s,
        .arguments = {},
        .summary = ReportRun::tr("Prints the health of a cluster, and what its logs say."),
        .details = ReportRun::tr(
            "The report is Markdown, and has no values or secrets.\nThe default source is the ETCDCTL_ "
            "variables, then 127.0.0.1:2379. With --log and neither, no cluster is queried.\nExit status: 0 "
            "if nothing wrong was found, 1 for a warning or worse, 2 after an error or if the input is "
            "incomplete."),
        .options = options,
        .start = startReport};
}

} // namespace etcdscope
