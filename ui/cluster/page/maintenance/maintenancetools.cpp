// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/maintenance/maintenancetools.h"

#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/cluster/health/divergence/divergence.h"
#include "core/commands/restorecommands.h"
#include "core/connections/session/session.h"
#include "ui/cluster/page/maintenance/alarmspage.h"
#include "ui/cluster/page/maintenance/downgradepage.h"
#include "ui/cluster/page/maintenance/plantext.h"
#include "ui/cluster/page/maintenance/runpage.h"
#include "ui/cluster/page/maintenance/snapshotpage.h"
#include "ui/text/cluster/divergencetext.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/errortext.h"
#include "ui/text/keytext.h"
#include "ui/widgets/messagebar.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/savepath.h"
#include "ui/workspace/sheets/question.h"
#include "ui/workspace/sheets/sheetstack.h"
#include "ui/workspace/workspace.h"
#include "ui/workspace/writetarget.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDateTime>
#include <QPointer>
#include <QUrl>
#include <QVersionNumber>

#include <algorithm>
#include <optional>

namespace etcdscope {

MaintenanceTools::MaintenanceTools(OpenTabs &openTabs, Session &session, ClusterMonitor &monitor,
                                   SessionUsage *usage, WriteTarget &target, SheetStack &sheets,
                                   ClusterActions &actions, ActionRegistry &registry, QWidget &workspace)
    : QObject(&sheets)
    , m_openTabs(openTabs)
    , m_session(session)
    , m_monitor(monitor)
    , m_state(monitor.state())
    , m_usage(usage)
    , m_target(target)
    , m_sheets(sheets)
    , m_actions(actions)
{
    using enum ActionRegistry::Effect;
    using enum PlanSheet::Purpose;
    const auto add = [&](const QByteArray &verb, const QString &text, ActionRegistry::Effect effect,
                         const std::function<void()> &act) {
        QAction *const action = registry.add(
            &workspace,
            {.id = "maintenance." + verb, .text = text, .group = tr("Maintenance"), .effect = effect});
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    actions.snapshot = add("snapshot", tr("Save &Snapshot…"), Reads, [this] { askForSnapshot(); });
    actions.compact = add("compact", tr("&Compact…"), Writes, [this] { askToRun(Compact); });
    actions.defragment = add("defragment", tr("&Defragment…"), Writes, [this] { askToRun(Defragment); });
    actions.defragmentMember = add("defragmentMember", tr("De&fragment Member…"), Writes,
                                   [this] { askToRun(Defragment, m_selected); });
    actions.space = add("space", tr("Sho&w Usage"), Reads, [this] { Workspace::lead(&m_sheets, ToUsage()); });
    actions.alarms = add("alarms", tr("&Alarms"), Reads, [this] { showAlarms(); });
    actions.recover = add("recover", tr("Clear &NOSPACE Alarm…"), Writes, [this] { askToRun(Recover); });
    actions.raiseAlarm = add("raiseAlarm", tr("&Raise Alarm…"), Writes, [this] { askToRaise(); });
    actions.disarm = add("disarm", tr("D&isarm…"), Writes, [this] { askToDisarm(); });
    actions.downgrade = add("downgrade", tr("Down&grade"), Reads, [this] { showDowngrade(); });
    actions.enableDowngrade = add("enableDowngrade", tr("&Enable Downgrade…"), Writes,
                                  [this] { askToDowngrade(DowngradeAction::Enable); });
    actions.cancelDowngrade = add("cancelDowngrade", tr("Disab&le Downgrade…"), Writes,
                                  [this] { askToDowngrade(DowngradeAction::Cancel); });
    actions.showWork = add("showWork", tr("Show &Progress"), Local, [this] {
        m_isUnseen = false;
        emit pageRequested(workPage());
    });
    ActionRegistry::offerOnAllPages({actions.snapshot, actions.compact, actions.defragment, actions.space,
                                     actions.alarms, actions.recover, actions.raiseAlarm, actions.downgrade,
                                     actions.enableDowngrade, actions.cancelDowngrade, actions.showWork});
    actions.snapshot->setIcon(glyphIcon(Glyph::Download));
    actions.alarms->setIcon(glyphIcon(Glyph::Bell));
    actions.space->setIcon(glyphIcon(Glyph::Usage));
    actions.compact->setIcon(glyphIcon(Glyph::Compact));
    actions.defragment->setIcon(glyphIcon(Glyph::Defragment));
}

void MaintenanceTools::updateActions(quint64 selected)
{
    m_selected = selected;
    const auto offer = &ActionRegistry::setUnavailableIf;
    const std::pair v2{m_session.firstLink()->api() != Api::V3, tr("The v2 API cannot do this.")};
    const std::pair proxy{m_state.isProxy, tr("A gRPC proxy hides the members. Connect to a member.")};
    const std::pair busy{isRunning(), tr("Other maintenance is still running.")};
    const std::pair unasked{!m_downgrade, tr("Open the Downgrade page first.")};
    const QVersionNumber version = m_state.newestVersion();
    const std::pair unknown{version.isNull(), tr("No member has reported its version.")};
    offer(m_actions.snapshot, {v2, {isSaving(), tr("A snapshot is being saved.")}});
    offer(m_actions.compact, {v2, proxy, busy});
    offer(m_actions.defragment, {v2, proxy, busy});
    offer(m_actions.defragmentMember,
          {v2, busy, {selected == 0, tr("Select a member on the Cluster page first.")}});
    offer(m_actions.space, {v2});
    offer(m_actions.alarms, {v2});
    // Older servers would let this user discard the history, and then refuse the rest.
    const auto &rights = m_session.firstLink()->rights().rights();
    offer(m_actions.recover, {v2,
                              unknown,
                              busy,
                              {std::ranges::count(m_state.alarms, QByteArray("NOSPACE"), &Alarm::kind) == 0,
                               tr("There is no NOSPACE alarm.")},
                              {rights && !rights->everything,
                               tr("This requires the root role. Sign in as a user who has it.")}});
    offer(m_actions.raiseAlarm, {v2, unknown});
    offer(m_actions.disarm,
          {v2, {!m_alarms || m_state.alarms.empty(), tr("Select an alarm on the Alarms page first.")}});
    offer(m_actions.downgrade,
          {v2, unknown, {version < QVersionNumber(3, 5), tr("A downgrade needs etcd 3.5 or newer.")}});
    offer(m_actions.enableDowngrade,
          {unasked,
           {m_downgrade && !m_downgrade->isPossible(), tr("The cluster does not accept a downgrade now.")}});
    offer(m_actions.cancelDowngrade,
          {unasked, {m_downgrade && m_downgrade->isKnownToBeOff(), tr("No downgrade is enabled.")}});
    offer(m_actions.showWork, {{!workPage(), tr("No maintenance has run in this tab.")}});
}

Maintenance &MaintenanceTools::maintenance() const
{
    return *m_session.firstLink()->maintenance();
}

// --- long work ---

bool MaintenanceTools::isRunning() const
{
    return m_session.jobs().isRunning(Job::Type::Maintenance);
}

bool MaintenanceTools::isSaving() const
{
    return m_session.jobs().isRunning(Job::Type::Snapshot);
}

QWidget *MaintenanceTools::pageOf(const Job &job) const
{
    return job.type() == Job::Type::Snapshot ? static_cast<QWidget *>(m_snapshot) : m_run;
}

QWidget *MaintenanceTools::workPage() const
{
    return isSaving() ? m_snapshot : isRunning() ? m_run : m_lastEnded;
}

QString MaintenanceTools::headline() const
{
    return !isRunning() && !isSaving() && !m_isUnseen ? QString()
           : workPage() == m_run                      ? m_run->headline()
                                                      : m_snapshot->headline();
}

void MaintenanceTools::askToRun(PlanSheet::Purpose purpose, quint64 member)
{
    auto *const sheet = new PlanSheet(m_target, m_monitor, *m_usage, purpose, member);
    connect(sheet, &PlanSheet::confirmed, this, [this, sheet] { run(*sheet); });
    connect(sheet, &PlanSheet::copyRequested, this, [this, sheet] {
        emit copyRequested(
            PlanText::commands(sheet->plan(), m_state, etcdctlAccess(m_session, chosenShell())));
    });
    m_sheets.present(sheet);
}

void MaintenanceTools::run(const PlanSheet &sheet)
{
    for (const QUrl &address : sheet.strangers())
        m_monitor.trust(address);
    if (m_run) {
        m_run->deleteLater();
        m_run->run().deleteLater();
    }
    MaintenanceRun *const job = m_session.jobs().addOwned(std::make_unique<MaintenanceRun>(
        sheet.plan(), m_state, maintenance(), *m_session.firstLink()->leases()));
    m_run = new RunPage(*job, m_state, m_actions);
    connect(job, &Job::finished, this, [this] {
        m_lastEnded = m_run;
        m_isUnseen = !m_run->isVisible();
        m_monitor.refresh();
        m_monitor.recordSoon(); // or the charts would contradict the new DB size in the table
        emit messageRequested(m_run->headline());
        emit changed();
    });
    emit pageRequested(m_run);
}

/// Asks for the member too if it matters, because their data differs.
void MaintenanceTools::askForSnapshot()
{
    if (Divergence::of(m_state).members.empty())
        return askForSnapshotFile(0);
    Question question{.name = "snapshotSource", .title = tr("Save a snapshot of which member?")};
    QStringList lines{tr("The members' data differs, so save one of each."), DivergenceText::figures(m_state),
                      QString()};
    for (const MemberState &one : m_state.members) {
        const QString name = MemberText::name(m_state, one.member.id);
        if (!one.hasDirectEndpoint() || one.member.isLearner) {
            lines += tr("%1 cannot be asked from here. Stop it, and copy its data directory.").arg(name);
            continue;
        }
        lines += one.hasSnapshot() ? tr("%1 is saved.").arg(name)
                                   : tr("%1 is asked at %2, with this tab's credentials, if any.")
                                         .arg(name, endpointText(one.directEndpoint()));
        question.answers += Answer{.label = QString(name).replace(u'&', QStringLiteral("&&")),
                                   .name = "snapshotOfMember",
                                   .chosen = [this, id = one.member.id] { askForSnapshotFile(id); },
                                   .role = ButtonRole::Ordinary};
    }
    question.text = lines.join(u'\n');
    ask(m_sheets, question);
}

/// `memberId` is 0 for the member in use.
void MaintenanceTools::askForSnapshotFile(quint64 memberId)
{
    const QString time = QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmm");
    askForFile(m_openTabs, &m_sheets,
               tr("Save a Snapshot of %1")
                   .arg(memberId != 0 ? MemberText::name(m_state, memberId) : m_target.name()),
               memberId != 0 ? QStringLiteral("snapshot-%1-%2.db").arg(time).arg(memberId, 0, 16)
                             : QStringLiteral("snapshot-%1.db").arg(time),
               std::bind_front(&MaintenanceTools::saveSnapshot, this, memberId));
}

void MaintenanceTools::saveSnapshot(quint64 memberId, const QString &path)
{
    Link &link = *m_session.firstLink();
    const MemberState *const member = m_state.find(memberId);
    if (memberId != 0 && (!member || !member->hasDirectEndpoint()))
        return m_sheets.message().showMessage(
            Severity::Critical, tr("%1 is unreachable.").arg(MemberText::name(m_state, memberId)));
    if (member)
        m_monitor.trust(member->directEndpoint()); // the user has confirmed this address
    QString source = link.isLeaderless()
                         ? tr("Source: %1. That member has no leader, so it may lack the latest writes.")
                         : tr("Source: %1.");
    if (std::ranges::count(m_state.alarms, QByteArray("CORRUPT"), &Alarm::kind) > 0)
        source += u'\n' + tr("A CORRUPT alarm is active, so its data may be wrong even if the checksum "
                             "matches. Compare the hashes, and save a snapshot of each member that differs.");
    if (member)
        source += u'\n' + tr("The members' data differs. Save a snapshot of each before you restore one.");
    if (!m_state.alarms.empty())
        source += u'\n' + tr("The alarms are in the snapshot too. Disarm them after a restore.");
    RestoreTask task{.version = link.pulse().status().value_or(MemberStatus()).version,
                     .snapshotPath = pathOnMember(path),
                     .alarms = m_state.alarms};
    for (size_t i = 0; m_state.isListed && i < m_state.members.size(); ++i)
        task.members.push_back(m_state.members[i].member);
    if (m_snapshot) {
        m_snapshot->deleteLater();
        m_snapshot->save().deleteLater();
    }
    m_snapshot = new SnapshotPage(
        m_openTabs,
        *m_session.jobs().addOwned(std::make_unique<SnapshotSave>(
            member ? m_monitor.openSnapshot(*member) : maintenance().snapshot(), path)),
        source.arg(member ? MemberText::name(m_state, memberId) : m_target.fullText()), task, m_actions);
    if (Link *const v2 = m_session.linkOf(Api::V2))
        m_snapshot->tellOfV2(v2->keys());
    connect(m_snapshot, &SnapshotPage::openRequested, this, &MaintenanceTools::snapshotRequested);
    connect(&m_snapshot->save(), &SnapshotSave::finished, this, [this, memberId] {
        if (m_snapshot->save().state() == Job::State::Finished)
            m_monitor.markSnapshotSaved(memberId);
        m_lastEnded = m_snapshot;
        m_isUnseen = !m_snapshot->isVisible();
        emit messageRequested(m_snapshot->headline());
        emit changed();
    });
    emit pageRequested(m_snapshot);
}

// --- single calls ---

void MaintenanceTools::present(EffectSheet *sheet, const QString &done,
                               const std::function<Call<void>()> &send)
{
    const auto conclude = [this, done, open = QPointer(sheet)](const Result<void> &result) {
        m_monitor.refresh();
        if (open)
            open->setSending(false);
        if (result) {
            if (open && open == m_sheets.sheet())
                m_sheets.closeSheet();
            return emit messageRequested(done);
        }
        const QString text = result.error().mayHaveHappened()
                                 ? tr("Outcome unknown: the cluster did not respond. %1")
                                 : tr("Nothing was changed. %1");
        m_sheets.message().showMessage(Severity::Critical, text.arg(changeFailureText(result.error())),
                                       result.error().toString());
    };
    connect(sheet, &EffectSheet::confirmed, this, [this, sheet, send, conclude] {
        sheet->setSending(true);
        letFinish(send(), this, conclude);
    });
    m_sheets.present(sheet);
}

void MaintenanceTools::showAlarms()
{
    if (!m_alarms)
        m_alarms = new AlarmsPage(m_monitor, m_actions);
    m_monitor.listAlarms();
    emit pageRequested(m_alarms);
}

void MaintenanceTools::askToRaise()
{
    auto *const sheet = new EffectSheet(m_target, QStringLiteral("alarm"), Sheet::Kind::Question);
    sheet->setWords(tr("Raise an alarm in %1?").arg(m_target.text()), tr("Raise"), true);
    const QComboBox *const kind =
        sheet->addChoice(tr("&Alarm"), "alarmKind", {QStringLiteral("NOSPACE"), QStringLiteral("CORRUPT")});
    QComboBox *const member = sheet->addChoice(tr("&Member"), "alarmMember", {});
    for (const MemberState &one : m_state.members)
        member->addItem(MemberText::name(m_state, one.member.id), one.member.id);
    sheet->showEffect([kind] {
        return EffectSheet::Effect{
            .text = tr("The alarm stays active until disarmed."),
            .danger = tr("Effect: %1").arg(AlarmsPage::effectOf(kind->currentText().toLatin1()))};
    });
    present(sheet, tr("Alarm raised"), [this, kind, member] {
        return m_monitor.setAlarm({member->currentData().toULongLong(), kind->currentText().toLatin1()},
                                  true);
    });
}

void MaintenanceTools::askToDisarm()
{
    const std::optional<Alarm> alarm = m_alarms->selected();
    if (!alarm)
        return;
    auto *const sheet = new EffectSheet(m_target, QStringLiteral("alarm"), Sheet::Kind::Question);
    sheet->setWords(
        tr("Disarm the %1 alarm of %2 in %3?")
            .arg(shortName(alarm->kind), MemberText::name(m_state, alarm->memberId), m_target.text()),
        tr("Disarm"));
    std::vector<Alarm> ofKind = m_state.alarms;
    std::erase_if(ofKind, [&alarm](const Alarm &one) { return one.kind != alarm->kind; });
    QCheckBox *const all =
        sheet->addSwitch(tr("Disarm &all %1 alarms of this kind").arg(ofKind.size()), "alarmAll", false);
    sheet->setShown(all, ofKind.size() > 1);
    sheet->showEffect([alarm, all]() -> EffectSheet::Effect {
        const QString others =
            all->isChecked() ? tr("Alarms of other kinds stay.") : tr("Other alarms stay.");
        if (alarm->kind == "NOSPACE")
            return {others + u' ' +
                    tr("If a database is still full, the next write raises its alarm again.")};
        return {.text = others, .danger = tr("A member that was not replaced will serve wrong data.")};
    });
    present(sheet, tr("Alarm disarmed"), [this, alarm, ofKind, all] {
        const std::vector<Alarm> chosen = all->isChecked() ? ofKind : std::vector{*alarm};
        return forEachCall(chosen.size(), 1, this,
                           [this, chosen](size_t index) { return m_monitor.setAlarm(chosen[index], false); });
    });
}

void MaintenanceTools::showDowngrade()
{
    if (!m_downgrade) {
        m_downgrade = new DowngradePage(m_monitor, maintenance(), m_actions);
        connect(m_downgrade, &DowngradePage::validated, this, &MaintenanceTools::changed);
    }
    m_downgrade->validate();
    emit pageRequested(m_downgrade);
}

void MaintenanceTools::askToDowngrade(DowngradeAction action)
{
    const bool enables = action == DowngradeAction::Enable;
    const QByteArray version = m_downgrade->targetVersion();
    auto *const sheet = new EffectSheet(m_target, QStringLiteral("downgrading"), Sheet::Kind::Question);
    sheet->setWords(enables
                        ? tr("Enable the downgrade of %1 to %2?").arg(m_target.text(), QLatin1String(version))
                        : tr("Disable the downgrade of %1?").arg(m_target.text()),
                    enables ? tr("Enable Downgrade") : tr("Disable Downgrade"), enables);
    sheet->showEffect([enables, warning = m_downgrade->warning()]() -> EffectSheet::Effect {
        if (!enables)
            return {tr("Members that already run the older version must be upgraded again.")};
        return {
            .text = tr(
                "The cluster then accepts members of the older version. You replace the binaries yourself."),
            .danger = tr("Newer features stop working, and members may convert their data. Save a snapshot "
                         "first.") +
                      warning};
    });
    present(sheet, enables ? tr("Downgrade enabled") : tr("Downgrade disabled"),
            [this, action, version] { return maintenance().downgrade(action, version); });
}

} // namespace etcdscope
