// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/plansheet.h"

#include "core/analysis/usage/sessionusage.h"
#include "core/edit/writes/keyspace.h"
#include "ui/cluster/page/maintenance/gaintext.h"
#include "ui/cluster/page/maintenance/plantext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/format.h"
#include "ui/text/usage/usagesentences.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/noteline.h"
#include "ui/widgets/plaintext.h"
#include "ui/workspace/clocktext.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>
#include <map>
#include <utility>

namespace etcdscope {

namespace {

/// 0 = no member answers.
qint64 newestRevision(const ClusterState &state)
{
    qint64 newest = 0;
    for (const MemberState &one : state.members)
        newest = std::max(newest, one.answers() ? one.status->position.value : 0);
    return newest;
}

} // namespace

PlanSheet::PlanSheet(WriteTarget &target, const ClusterMonitor &monitor, SessionUsage &usage, Purpose purpose,
                     quint64 member)
    : EffectSheet(target, QStringLiteral("plan"), Kind::Question)
    , m_monitor(monitor)
    , m_state(monitor.state())
    , m_usage(usage)
    , m_keys(target.keys())
    , m_purpose(purpose)
    , m_member(member)
    , m_steps(PlanText::newList(
          m_plan, m_state, purpose == Purpose::Compact ? PlanText::Columns::Step : PlanText::Columns::Space,
          this))
{
    if (purpose == Purpose::Compact) {
        setWords(tr("Compact the history of %1?").arg(target.text()), tr("Compact"), true);
        m_meaning = addChoice(tr("Kee&p"), "planMeaning",
                              {tr("History since a revision or time"), tr("Last N revisions")});
        constexpr qint64 usualCount = 1'000;
        const qint64 newest = newestRevision(m_state);
        const qint64 count = std::clamp<qint64>(newest, 1, usualCount);
        m_revision = addLine(tr("&Revision or time"), "planNumber",
                             QString::number(std::max<qint64>(newest - count + 1, 1)));
        m_revision->setToolTip(plainToolTip(revisionFieldHint()));
        // A field of its own, so that a typed revision never turns into a count.
        m_count = addLine(tr("&Revisions to keep"), "planCount", QString::number(count));
        setShown(m_count, false);
        connect(m_meaning, &QComboBox::currentIndexChanged, this, [this](int index) {
            setShown(m_revision, index == 0);
            setShown(m_count, index == 1);
        });
        m_physical = addSwitch(tr("&Wait for physical compaction"), "planPhysical", true);
    } else if (purpose == Purpose::Recover) {
        setWords(tr("Free space in %1 and clear the NOSPACE alarm?").arg(target.text()), tr("Free Space"),
                 true);
        m_culprit = new NoteLine(Glyph::Usage, QStringLiteral("planCulprit"), this);
        add(m_culprit);
        connect(m_culprit, &NoteLine::linkClicked, this, [this] { Workspace::lead(this, ToUsage()); });
        connect(&usage, &SessionUsage::liveStatisticsUpdated, this, &PlanSheet::recountAfterDeletions);
        m_count = addLine(tr("&Revisions to keep"), "planNumber", QStringLiteral("1"));
    } else {
        setWords(
            member == 0
                ? tr("Defragment %1?").arg(target.text())
                : tr("Defragment the member %1 of %2?").arg(MemberText::name(m_state, member), target.text()),
            tr("Defragment"));
    }
    connect(addSideButton(tr("Copy as Commands"), QStringLiteral("planCopy")), &QPushButton::clicked, this,
            &PlanSheet::copyRequested);
    showEffect([this] { return makePlan(); });
    add(betweenLines(m_steps));
    connect(&monitor, &ClusterMonitor::changed, this, &PlanSheet::follow);
    connect(&usage, &SessionUsage::surveyChanged, this, &PlanSheet::follow);
    connect(&usage, &SessionUsage::reportChanged, this, &PlanSheet::follow);
    if (!m_count)
        return;
    connect(&usage, &SessionUsage::historySpanRead, this, [this](qint64 oldest) {
        if (std::exchange(m_historyStart, oldest) == oldest)
            return;
        // A proposal before the start of the history would mean nothing.
        if (m_revision && !m_revision->isModified() && m_revision->text().toLongLong() < oldest)
            m_revision->setText(QString::number(oldest));
        follow();
    });
    usage.checkCompaction();
}

void PlanSheet::keepSince(qint64 revision)
{
    if (!m_meaning)
        return;
    m_meaning->setCurrentIndex(0);
    m_revision->setText(QString::number(revision));
}

void PlanSheet::showEvent(QShowEvent *event)
{
    EffectSheet::showEvent(event);
    if (m_purpose != Purpose::Recover)
        return;
    recountAfterDeletions();
    m_usage.refreshIfStale();
    follow();
}

/// Deleting keys changes no size, so only the revision shows that an estimate is out of date. An exact
/// measurement costs too much to drop for that. Without the alarm, writes would keep the count running.
void PlanSheet::recountAfterDeletions()
{
    const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    const bool isFull = std::ranges::count(m_state.alarms, QByteArray("NOSPACE"), &Alarm::kind) > 0;
    if (!isVisible() || !isFull || m_usage.isSurveying() || !report || report->isExact)
        return;
    const qint64 newest = newestRevision(m_state);
    if (report->at.value < newest && std::exchange(m_recountedAt, newest) != newest)
        m_usage.refreshIfQuick();
}

void PlanSheet::showCulprit()
{
    const std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    const UsageSurvey *const survey = m_usage.survey();
    QString text = tr("Database usage is unknown.");
    if (m_usage.isSurveying())
        text = tr("Analyzing database usage…");
    else if (report)
        text = culpritSentence(*report, m_usage.largestSpaceConsumer(), GainText::quotaOf(m_state)).text();
    else if (survey && survey->state() == Job::State::Failed)
        text += u' ' + surveyFailureSentence(*survey);
    m_culprit->setText(text, tr("Show Usage"));
}

void PlanSheet::sayGain(Effect &effect, Position position) const
{
    std::shared_ptr<const UsageReport> report = m_usage.unfilteredReport();
    if (report && (m_usage.isCompactedSince() || (m_culprit && m_usage.isSurveying())))
        report.reset(); // it no longer fits
    GainText gain;
    if (m_purpose == Purpose::Recover)
        gain = GainText::describeQuotaRecovery(m_state, report.get(), position.value);
    else if (report)
        gain.text = compactionSentence(*report, position.value);
    else
        return;
    if (report && report->at.value < position.value)
        gain.text += u' ' + tr("Counted at revision %1.").arg(formatNumber(report->at.value));
    if (gain.isTooLittle)
        effect.warning.prepend(gain.text + u'\n');
    else
        effect.text += gain.text + u'\n';
}

QList<QUrl> PlanSheet::strangers() const
{
    QList<QUrl> addresses;
    for (const MemberState *one : m_state.runningVoters()) {
        if (!m_monitor.isTrusted(one->directEndpoint()) && (!m_physical || m_physical->isChecked()))
            addresses += one->directEndpoint();
    }
    return addresses;
}

EffectSheet::Effect PlanSheet::makePlan()
{
    Effect effect;
    if (m_purpose == Purpose::Recover)
        showCulprit();
    const Position position = m_count ? choosePosition(effect) : Position();
    if (m_count && effect.problem.isEmpty())
        sayGain(effect, position);
    if (!effect.problem.isEmpty()) {
        m_plan = {};
    } else if (m_purpose == Purpose::Compact) {
        m_plan = MaintenancePlan::compaction(m_state, position, m_physical->isChecked());
        effect.text += tr("Only defragmenting makes the files smaller.");
        QStringList unseen;
        for (const MemberState &one : m_state.members) {
            if (!one.isKnownToRun() && !one.member.isLearner && m_physical->isChecked())
                unseen += MemberText::name(m_state, one.member.id);
        }
        if (!unseen.isEmpty())
            effect.text += u'\n' + tr("Not waiting for unreachable members: %1.").arg(unseen.join(tr(", ")));
    } else {
        m_plan = m_count ? MaintenancePlan::recovery(m_state, position)
                         : MaintenancePlan::defragmentation(m_state, m_member);
        judgeMembers(effect);
    }
    if (!strangers().isEmpty())
        effect.text += u'\n' + tr("Requests also go to %1, with this tab's credentials, if any.")
                                   .arg(QUrl::toStringList(strangers()).join(tr(", ")));
    if (m_state.leaderId == 0)
        effect.problem = tr("The cluster has no leader.");
    m_steps->setNumberedRows(m_plan.steps.size());
    m_steps->fitToRows();
    m_steps->parentWidget()->setVisible(!m_plan.steps.empty()); // with its lines
    return effect;
}

Position PlanSheet::choosePosition(Effect &effect) const
{
    const qint64 newest = newestRevision(m_state);
    const bool isCount = !m_meaning || m_meaning->currentIndex() == 1;
    const TypedRevision typed = m_reader.read((isCount ? m_count : m_revision)->text(), m_keys);
    const qint64 number = typed.revision;
    if (typed.isRefusedTime()) {
        effect.problem = typed.note;
        return {};
    }
    if (number < 1 || number > newest) {
        effect.problem =
            tr("The cluster is at revision %1. Enter a number from 1 to %1.").arg(formatNumber(newest));
        return {};
    }
    // A time is never a count, whatever is chosen above it.
    const qint64 oldest = isCount && !typed.isTime ? newest - number + 1 : number;
    if (typed.isTime)
        effect.text += typed.note + u'\n';
    effect.text +=
        tr("The cluster is at revision %1. Every key keeps its current value.").arg(formatNumber(newest)) +
        u'\n';
    // Keeping the last N revisions may be repeated without new writes. The run then says so.
    const bool hasNoEffect = isCount ? oldest < m_historyStart : oldest <= m_historyStart;
    if (hasNoEffect && m_purpose == Purpose::Compact) {
        effect.problem =
            (isCount
                 ? tr("Nothing to compact: the history already starts at revision %1. Keep fewer revisions.")
                 : tr("Nothing to compact: the history already starts at revision %1. Enter a later "
                      "revision."))
                .arg(formatNumber(m_historyStart));
        return {};
    }
    if (oldest <= m_historyStart) {
        effect.text += tr("History already starts at revision %1, so compacting to %2 removes nothing.")
                           .arg(formatNumber(m_historyStart), formatNumber(oldest)) +
                       u'\n';
        return {oldest};
    }
    const QString loss =
        m_purpose == Purpose::Recover
            ? tr("If defragmenting is not enough, the history before revision %1 is permanently lost. "
                 "Clients that watch from there must then reload their keys.")
            : tr("The history before revision %1 is permanently lost. Clients that watch from there must "
                 "reload their keys.");
    effect.warning = loss.arg(withRevisionTime(formatNumber(oldest), &m_keys.feed().clock(), oldest));
    return {oldest};
}

/// A member serves nothing while it is defragmented, so for that time it counts as stopped.
void PlanSheet::addStallWarning(Effect &effect) const
{
    if (m_state.voterCount() < 3) // the sheet has said so already
        return;
    const ClusterGraph graph = m_state.graph();
    std::map<Prediction, std::vector<quint64>> members;
    for (const MaintenanceStep &step : m_plan.steps) {
        if (step.kind == MaintenanceStep::Kind::Defragment && !step.isOnlyIfFull)
            members[predictWrites(graph, {Scenario::Kind::Stop, step.memberId})].push_back(step.memberId);
    }
    if (members.contains(Prediction::No)) {
        const QString stall =
            tr("Quorum depends on %1, so the whole cluster can stall during their defragmentation.")
                .arg(QuorumText::names(m_state, members[Prediction::No]));
        // A cluster with a NOSPACE alarm refuses writes anyway.
        QString &line = m_purpose == Purpose::Recover ? effect.text : effect.danger;
        line = QString(line + u'\n' + stall).trimmed();
    } else if (members.contains(Prediction::Unknown)) {
        effect.text += u'\n' + tr("Whether the cluster keeps its quorum meanwhile is unknown. %1")
                                   .arg(QuorumText::whyPredictionIsUnknown(m_state));
    }
}

void PlanSheet::judgeMembers(Effect &effect) const
{
    effect.text += m_state.voterCount() < 3
                       ? tr("Defragmentation blocks a member. With fewer than three voting members, expect "
                            "it to block the whole cluster.")
                       : tr("Defragmentation blocks a member, so it runs on one at a time, the leader last. "
                            "Each must be healthy again before the next starts.");
    QStringList hidden;
    QStringList unhealthy;
    bool areAllConnected = true;
    for (const MemberState &one : m_state.members) {
        const QString name = MemberText::name(m_state, one.member.id);
        if (one.member.isLearner) {
            effect.text += u'\n' + tr("%1 is skipped, because a learner cannot be defragmented.").arg(name);
        } else if (std::ranges::count(m_plan.hiddenVoters, one.member.id) > 0) {
            hidden += name;
            areAllConnected &= one.reach == MemberState::Reach::Hidden;
        } else if (!one.isKnownToRun() && one.reach != MemberState::Reach::Hidden &&
                   !m_plan.skips(one.member.id)) {
            unhealthy += name;
        }
    }
    const QString onNode = u' ' + tr("Copy as Commands includes all members. Run those on a node.");
    if (!hidden.isEmpty() && areAllConnected && m_purpose == Purpose::Defragment)
        effect.danger = tr("Skipped (unreachable from here): %1.").arg(hidden.join(tr(", "))) + onNode;
    else if (!hidden.isEmpty())
        effect.problem = tr("Unreachable from here: %1.").arg(hidden.join(tr(", "))) + onNode;
    if (!unhealthy.isEmpty())
        effect.problem =
            tr("Unreachable: %1. All voting members must be healthy first.").arg(unhealthy.join(tr(", ")));
    addStallWarning(effect);
    if (!m_plan.skippedVoters.empty()) {
        effect.warning = QString(effect.warning + u'\n' + PlanText::skippedVoters(m_plan, m_state)).trimmed();
    }
    if (m_purpose == Purpose::Recover) {
        for (const quint64 learner : MaintenancePlan::fullLearners(m_state))
            effect.problem = MemberText::fullLearner(m_state, learner);
    }
    if (m_plan.steps.empty() && effect.problem.isEmpty())
        effect.problem = tr("There is no member to defragment.");
}

} // namespace etcdscope
