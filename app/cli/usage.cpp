// SPDX-License-Identifier: Apache-2.0
#include "app/cli/console.h"
#include "app/cli/sourceoptions.h"
#include "app/cli/terminaltext.h"
#include "app/cli/usageoutput.h"
#include "app/cli/verbs.h"
#include "app/cli/verbsource.h"
#include "core/analysis/usage/estimatedusage.h"
#include "core/analysis/usage/exactusage.h"
#include "core/analysis/usage/usagereport.h"
#include "core/analysis/usage/usagesurvey.h"
#include "core/base/async/call.h"
#include "core/base/async/onworker.h"
#include "core/base/error.h"
#include "core/base/printable.h"
#include "core/base/result.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/cluster/health/polling/metrics.h"
#include "core/connections/session/clustersources.h"
#include "core/connections/session/link.h"
#include "core/connections/session/session.h"
#include "core/store/maintenance.h"
#include "core/store/members.h"
#include "core/store/snapshotinfo.h"
#include "core/values/preferences/preferences.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/format.h"
#include "ui/text/kinetext.h"
#include "ui/text/snapshotfaultsentence.h"
#include "ui/text/usage/usagesentences.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QLocale>
#include <QObject>
#include <QProcessEnvironment>

#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Runs `etcdscope usage`: reads the connected member's status, runs a UsageSurvey, and prints its report.
/// Unlike a ClusterMonitor, it contacts no other member.
class UsageRun final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(UsageVerb)
    Q_DISABLE_COPY_MOVE(UsageRun)

public:
    struct Choice
    {
        bool isExact = false;
        bool isJson = false;
        UsageOutput output = {};
    };

    UsageRun(Choice choice, SourceRequest request, Console &console)
        : m_choice(std::move(choice))
        , m_console(console)
        , m_source(std::move(request), console)
    {
        connect(&m_source, &VerbSource::opened, this, [this] {
            if (const SnapshotInfo *snapshot = m_source.link().snapshot())
                runSurvey(
                    std::make_unique<ExactUsage>(ExactUsage::contentsOf(*snapshot), exactUsageOptions()));
            else if (showsKine(m_source.session()))
                m_console.fail(kineLacksText());
            else
                requestStatus();
        });
    }

private:
    void requestStatus()
    {
        m_status = m_source.link().maintenance()->status();
        m_status.then(this, [this](const Result<MemberStatus> &status) {
            if (status)
                m_member = *status;
            else if (status.error().kind != ErrorKind::PermissionDenied &&
                     status.error().kind != ErrorKind::Unauthenticated)
                return m_console.fail(m_source.failureText(status.error()));
            m_member.quota > 0 ? requestMemberName() : requestMetrics();
        });
    }

    /// Reads the quota from /metrics. The status lacks it before etcd 3.6, and 3.6 may show it only to root.
    void requestMetrics()
    {
        m_metrics = clusterSourcesOf(m_source.session()).fetchMetrics(m_source.link().endpoint());
        m_metrics.then(this, [this](const Result<Metrics> &page) {
            const Metrics metrics = page ? *page : Metrics();
            if (m_member.memberId == 0) {
                m_member.memberId = metrics.memberId;
                m_member.databaseSize = qint64(metrics.databaseSize);
                m_member.databaseInUse = qint64(metrics.databaseInUse);
            }
            if (metrics.memberId == m_member.memberId) // /metrics may be another member's
                m_member.quota = qint64(metrics.quota);
            requestMemberName();
        });
    }

    void requestMemberName()
    {
        m_members = m_source.link().members()->list();
        m_members.then(this, [this](const Result<std::vector<Member>> &members) {
            UsageOutput &output = m_choice.output;
            for (const Member &member : members ? *members : std::vector<Member>()) {
                if (member.id != 0 && member.id == m_member.memberId)
                    output.memberName = printable(member.name.toUtf8());
            }
            output.endpoint = endpointVia(m_source.session());
            output.quota = m_member.quota;
            if (m_source.isLimitedByRights())
                output.limitedUser = QString::fromUtf8(m_source.session().user());
            m_choice.isExact ? checkFreeSpace() : startEstimate();
        });
    }

    void startEstimate()
    {
        KeySpace &keys = m_source.link().keys();
        EstimateChoice choice{.ranges = m_source.readableRanges(), .rules = keys.preferences().rules()};
        if (m_member.memberId != 0)
            choice.member = m_member;
        choice.members = m_source.link().members();
        choice.leases = m_source.link().leases();
        choice.askMember = [this] { return m_source.link().maintenance()->status(); };
        runSurvey(estimateUsage(keys, std::move(choice)));
    }

    void checkFreeSpace()
    {
        m_looking = onWorker(
            this, [size = m_member.databaseSize] { return ExactUsage::checkDiskSpace(size); },
            [this](const ExactUsage::Room &room) { measureSnapshot(room); });
    }

    void measureSnapshot(const ExactUsage::Room &room)
    {
        const qint64 size = m_member.databaseSize;
        if (!room.isEnough)
            return m_console.fail(lackOfDiskSpaceSentence(size, room.freeBytes, room.folder));
        const QString &endpoint = m_choice.output.endpoint;
        m_console.printNote(
            size > 0
                ? tr("Reading a snapshot of %1 from %2 into a temporary file in %3.")
                      .arg(formatSize(size), endpoint, room.folder)
                : tr("Reading a snapshot from %1 into a temporary file in %2.").arg(endpoint, room.folder));
        runSurvey(
            std::make_unique<ExactUsage>(m_source.link().maintenance()->snapshot(), exactUsageOptions()));
    }

    [[nodiscard]] ExactUsage::Choice exactUsageOptions() const
    {
        KeySpace &keys = m_source.link().keys();
        return {.separator = keys.index().separator(),
                .rules = keys.preferences().rules(),
                .memberId = m_member.memberId};
    }

    void runSurvey(std::unique_ptr<UsageSurvey> survey)
    {
        m_survey = std::move(survey);
        m_console.showProgress([this] { return progressText(); });
        connect(m_survey.get(), &Job::finished, this, [this] {
            if (m_survey->report())
                print(*m_survey->report());
            else
                m_console.fail(failureText());
        });
    }

    [[nodiscard]] QString progressText() const
    {
        const qint64 done = m_survey->progress();
        if (m_survey->step() == UsageSurvey::Step::Estimating)
            return tr("Keys read: %1").arg(formatNumber(done));
        if (m_survey->step() == UsageSurvey::Step::Receiving)
            return tr("Received: %1").arg(formatSize(done));
        return tr("Measuring: %1%").arg(done / 10);
    }

    [[nodiscard]] QString failureText() const
    {
        if (const auto &fault = m_survey->fault(); fault && m_source.isSnapshot())
            return faultSentence(*fault, m_source.link().snapshot()->facts().path);
        const std::optional<Error> &error = m_survey->error();
        if (error && !(m_choice.isExact && error->kind == ErrorKind::PermissionDenied))
            return m_source.failureText(*error);
        return surveyFailureSentence(*m_survey);
    }

    void print(UsageReport report)
    {
        // After a failover, drop the name and the quota, because they belong to the member that has failed.
        if (UsageOutput &output = m_choice.output;
            !m_source.isSnapshot() && output.endpoint != endpointVia(m_source.session())) {
            output.endpoint = endpointVia(m_source.session());
            output.memberName.clear();
            output.quota = 0;
            report.memberId = 0;
        }
        const QByteArray text = m_choice.isJson ? usageAsJson(report, m_choice.output)
                                                : usageAsText(report, m_choice.output).toUtf8();
        m_console.write(m_choice.isJson && m_console.isTerminal() ? withEscapedControls(text) : text,
                        [this](Console::Reader) { m_console.finish(ExitStatus::Success); });
    }

    Choice m_choice;
    Console &m_console;
    VerbSource m_source;
    MemberStatus m_member;
    std::unique_ptr<UsageSurvey> m_survey;
    Call<MemberStatus> m_status;
    Call<Metrics> m_metrics;
    Call<std::vector<Member>> m_members;
    Call<void> m_looking;
};

Result<UsageRun::Choice> readUsageChoice(const QCommandLineParser &parser)
{
    constexpr size_t defaultLimit = 10;
    UsageRun::Choice choice{.isExact = parser.isSet(u"exact"_s) || parser.isSet(u"snapshot"_s),
                            .isJson = parser.isSet(u"json"_s)};
    if (parser.positionalArguments().size() > 1) // do not echo the argument: it may be a password
        return Error::local(UsageRun::tr("usage takes only options. Give a file with --snapshot."));
    if (parser.isSet(u"rev"_s))
        return Error::local(UsageRun::tr("--rev does not apply: the file has all revisions at once. "
                                         "--compact-to says what a compaction would free."));
    if (choice.isExact && parser.isSet(u"prefix"_s))
        return Error::local(
            UsageRun::tr("--prefix only applies to an estimate. Exact figures are of the whole file."));

    const auto numberOf = [&parser](const QString &name) {
        bool isNumber = false;
        const qint64 number = QLocale(QLocale::English).toLongLong(parser.value(name), &isNumber);
        return isNumber ? number : -1;
    };
    choice.output.limit = choice.isJson ? UsageReport::mostLeaders : defaultLimit;
    if (parser.isSet(u"limit"_s)) {
        const qint64 limit = numberOf(u"limit"_s);
        if (limit < 0 || limit > qint64(UsageReport::mostLeaders))
            return Error::local(
                UsageRun::tr("--limit needs a number from 0 to %1.").arg(UsageReport::mostLeaders));
        choice.output.limit = size_t(limit);
    }
    if (parser.isSet(u"compact-to"_s)) {
        choice.output.compactTo = numberOf(u"compact-to"_s);
        if (choice.output.compactTo <= 0)
            return Error::local(UsageRun::tr("--compact-to needs a revision, such as 48213."));
    }
    return choice;
}

StartedVerb startUsage(const QCommandLineParser &parser, Console &console)
{
    Result<UsageRun::Choice> choice = readUsageChoice(parser);
    Result<SourceRequest> request = readSourceOptions(parser, QProcessEnvironment::systemEnvironment());
    if (!choice || !request)
        return choice ? request.error() : choice.error();
    request->needsV3 = true;
    request->at.value = choice->output.compactTo; // makes VerbSource check that this revision exists
    return {std::make_unique<UsageRun>(std::move(*choice), std::move(*request), console)};
}

} // namespace

Verb usageVerb()
{
    QList<QCommandLineOption> options{
        {u"exact"_s, UsageRun::tr("Measures a cluster with a snapshot of one member. Needs root, and space "
                                  "for a temporary file.")},
        {u"json"_s, UsageRun::tr("Prints one JSON object, with sizes in bytes.")},
        {u"limit"_s,
         UsageRun::tr("Lists this many folders and keys, up to 100. The default is 10, and 100 for JSON."),
         u"N"_s},
        {u"compact-to"_s,
         UsageRun::tr("Says what a compaction to this revision would free. Nothing is compacted."),
         u"REV"_s}};
    // --rev, --api and --quorum do not apply. They are only hidden, as readSourceOptions() needs them.
    options += sourceOptions({u"rev"_s, u"api"_s, u"quorum"_s});
    return {.name = u"usage"_s,
            .arguments = {},
            .summary = UsageRun::tr("Prints what fills the database file."),
            .details = UsageRun::tr("The figures of a cluster are an estimate, unless --exact is given. "
                                    "Those of a snapshot are exact.\nThe default source is the ETCDCTL_ "
                                    "variables, then 127.0.0.1:2379.\nExit status: 0, or 2 after an error or "
                                    "if the input is incomplete."),
            .options = options,
            .start = startUsage};
}

} // namespace etcdscope
