// SPDX-License-Identifier: Apache-2.0
#include "app/tour/troublemenu.h"

#include "app/tour/samplewriter.h"
#include "core/base/async/foreachcall.h"
#include "core/playground/playground.h"
#include "core/playground/playgroundmember.h"
#include "core/playground/sampleobjects.h"
#include "ui/text/errortext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/window/frame/mainwindow.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionstatus.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/workspace.h"

#include <QAction>
#include <QMenu>
#include <QStringList>
#include <QToolButton>

#include <algorithm>
#include <memory>
#include <utility>

namespace etcdscope {

namespace {

// Message topics. A new message in the tab replaces the earlier one with the same topic.
constexpr char leaderTopic[] = "playground.leader";
constexpr char membersTopic[] = "playground.members";
constexpr char linkTopic[] = "playground.link";
constexpr char splitTopic[] = "playground.split";
constexpr char quotaTopic[] = "playground.quota";
constexpr char runawayTopic[] = "playground.runaway";
constexpr char tableTopic[] = "playground.table";

constexpr char ballastKey[] = "/reports/ballast";
constexpr qsizetype ballastBytes = 1024 * 1024;

// The runaway writer scenario. At this rate it would fill the quota in ten minutes, but it stops after five.
constexpr char runawayKey[] = "/reports/export-progress";
constexpr qsizetype runawayBytes = 24 * 1024;
constexpr int runawayInterval = 250; // milliseconds
constexpr int runawayTurns = 1'200;

/// Imitates a job that saves its whole to-do list at every step.
QByteArray runawayValue(int turn)
{
    QByteArray value = R"({"job":"export-orders","attempt":)" + QByteArray::number(turn) + R"(,"pending":[1)";
    for (int order = 2; value.size() < runawayBytes; ++order)
        value += ',' + QByteArray::number(order);
    return value + "]}";
}

} // namespace

TroubleMenu::TroubleMenu(MainWindow &window, SessionView &view, Playground &playground, SampleWriter &writer)
    : m_view(view)
    , m_playground(playground)
    , m_writer(writer)
{
    using Effect = ActionRegistry::Effect;
    const auto add = [&](const char *id, const QString &text, Effect effect, const auto &act) {
        QAction *const action =
            window.actions().add(&view, {.id = id, .text = text, .group = tr("Scenarios"), .effect = effect});
        connect(action, &QAction::triggered, this, act);
        return action;
    };
    m_stopLeader = add("playground.stopLeader", tr("Stop &Leader"), Effect::Writes, [this] {
        findLeader(&TroubleMenu::stopLeader, tr("No member was stopped: there is no leader."));
    });
    m_startMembers = add("playground.startMembers", tr("&Start Stopped Members"), Effect::Local,
                         &TroubleMenu::startMembers);
    m_openFiles =
        add("playground.openFiles", tr("Open Stopped Member's &Data Directory"), Effect::Local, [this] {
            if (m_lastEnded)
                emit m_view.snapshotRequested(m_lastEnded->dataFolder());
        });
    m_cutLink = add("playground.cutLink", tr("&Cut Link Between Followers"), Effect::Writes, [this] {
        findLeader(&TroubleMenu::cutFollowerLink, tr("No link was cut: there is no leader."));
    });
    m_repairLink = add("playground.repairLink", tr("Repair Lin&k"), Effect::Local, &TroubleMenu::repairLink);
    m_split =
        add("playground.split", tr("Cause S&plit Brain"), Effect::Writes, [this] { setSplitBrain(true); });
    m_rejoin =
        add("playground.rejoin", tr("&Undo Split Brain"), Effect::Local, [this] { setSplitBrain(false); });
    m_fillQuota = add("playground.fillQuota", tr("Fill &Quota"), Effect::Writes, &TroubleMenu::fillQuota);
    m_startRunaway = add("playground.startRunaway", tr("Start &Runaway Writer"), Effect::Writes,
                         &TroubleMenu::startRunaway);
    m_stopRunaway = add("playground.stopRunaway", tr("Stop Runaway &Writer"), Effect::Local,
                        [this] { endRunaway(tr("The runaway writer was stopped.")); });
    m_addTable = add("playground.addTable", tr("Add Sample &Typed Table"), Effect::Writes,
                     &TroubleMenu::addTypedTable);
    m_runaway.setTimerType(Qt::PreciseTimer);
    m_runaway.setInterval(runawayInterval);
    connect(&m_runaway, &QTimer::timeout, this, &TroubleMenu::rewriteRunawayKey);
    addButton(window);
    connect(&playground, &Playground::memberEnded, this, &TroubleMenu::showStoppedMembers);
    connect(&playground, &Playground::stateChanged, this, &TroubleMenu::updateActions);
    connect(&writer, &SampleWriter::liveChangesWritten, this, [this] {
        m_view.messages().dismiss(leaderTopic);
        if (std::exchange(m_isFull, false))
            m_view.messages().dismiss(quotaTopic);
        updateActions();
    });
    updateActions();
    emit view.actionsChanged();
}

TroubleMenu::~TroubleMenu()
{
    delete m_button;
}

void TroubleMenu::addButton(MainWindow &window)
{
    m_button = new QToolButton;
    m_button->setObjectName(QStringLiteral("playground.trouble"));
    m_button->setText(tr("Scenarios"));
    m_button->setAccessibleName(m_button->text());
    m_button->setToolTip(tr("Simulate failures and practice the recovery"));
    m_button->setIcon(glyphIcon(Glyph::Playground));
    m_button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_button->setAutoRaise(true);
    m_button->setFocusPolicy(Qt::TabFocus);
    m_button->setPopupMode(QToolButton::InstantPopup);
    auto *const menu = new QMenu(m_button);
    menu->setAccessibleName(m_button->text());
    menu->setToolTipsVisible(true); // tooltips say why an action is disabled
    menu->addActions({m_stopLeader, m_startMembers, m_openFiles, m_cutLink, m_repairLink, m_split, m_rejoin,
                      m_fillQuota, m_startRunaway, m_stopRunaway});
    menu->addSeparator();
    menu->addAction(m_addTable);
    m_button->setMenu(menu);
    window.addCornerButton(*m_button, m_view);
}

void TroubleMenu::openMenuAtStopLeader()
{
    QMenu *const menu = m_button->menu();
    menu->popup(m_button->mapToGlobal(m_button->rect().bottomRight()) - QPoint(menu->sizeHint().width(), 0));
    menu->setActiveAction(m_stopLeader);
}

/// Looks for the member that reports itself as the leader, since others may still name a leader that is gone.
void TroubleMenu::findLeader(void (TroubleMenu::*act)(const PlaygroundMember &), const QString &withoutLeader)
{
    const QList<const PlaygroundMember *> members = m_playground.members();
    const auto leader = std::make_shared<QPointer<const PlaygroundMember>>();
    const auto ask = [this, members, leader](size_t index) {
        const QPointer<const PlaygroundMember> member = members[qsizetype(index)];
        if (!member->isRunning() || member->formsOwnCluster())
            return answered<void>({});
        return m_writer.link()
            .maintenance()
            ->status(member->endpoint())
            .transform([member, leader](const Result<MemberStatus> &status) {
                if (status && status->leaderId == status->memberId)
                    *leader = member;
                return Result<void>();
            });
    };
    m_findingLeader = forEachCall(size_t(members.size()), size_t(members.size()), this, ask);
    m_findingLeader.then(this, [this, leader, act, withoutLeader](const Result<void> &) {
        if (*leader)
            (this->*act)(**leader);
        else
            m_view.messages().show(leaderTopic, {.severity = Severity::Warning, .text = withoutLeader});
        updateActions();
    });
    updateActions();
}

void TroubleMenu::stopLeader(const PlaygroundMember &leader)
{
    m_playground.stopMember(leader);
    emit leaderStopped();
}

void TroubleMenu::cutFollowerLink(const PlaygroundMember &leader)
{
    QList<const PlaygroundMember *> followers = m_playground.members();
    followers.removeOne(&leader);
    if (followers.size() < 2) // the playground has stopped meanwhile
        return;
    m_playground.cutLink(*followers[0], *followers[1]);
    m_view.messages().show(
        linkTopic,
        {.severity = Severity::Warning,
         .text = tr("Cut the link between %1 and %2.").arg(followers[0]->name(), followers[1]->name()),
         .buttons = {{tr("Show Health"), QStringLiteral("playground.showLink"),
                      [view = &m_view] { view->status().showFindings(); }},
                     {tr("Repair Link"), QStringLiteral("playground.undoCut"),
                      [action = m_repairLink] { action->trigger(); }}}});
}

void TroubleMenu::repairLink()
{
    m_playground.repairLink();
    m_view.messages().dismiss(linkTopic);
    updateActions();
}

void TroubleMenu::showStoppedMembers(const PlaygroundMember &member)
{
    m_lastEnded = &member;
    QStringList stopped;
    for (const PlaygroundMember *one : m_playground.members()) {
        if (!one->isRunning())
            stopped += one->name();
    }
    updateActions();
    if (stopped.isEmpty())
        return;
    m_view.messages().show(
        membersTopic, {.severity = Severity::Warning,
                       .text = !member.wasKilled()   ? tr("%1 exited unexpectedly.").arg(member.name())
                               : stopped.size() == 1 ? tr("Stopped the leader, %1.").arg(member.name())
                                                     : tr("Stopped members: %1.").arg(stopped.join(u", ")),
                       .details = member.wasKilled() ? QString() : member.lastOutput(),
                       .buttons = {{tr("Restart Members"), QStringLiteral("playground.startAgain"),
                                    [action = m_startMembers] { action->trigger(); }},
                                   {tr("Open Data Directory"), QStringLiteral("playground.showFiles"),
                                    [action = m_openFiles] { action->trigger(); }}}});
}

void TroubleMenu::startMembers()
{
    m_playground.startMembers();
    m_view.messages().dismiss(membersTopic);
    m_view.messages().dismiss(leaderTopic);
    updateActions();
}

void TroubleMenu::setSplitBrain(bool isSplit)
{
    m_playground.setSplit(isSplit);
    updateActions();
    if (!m_playground.isSplit())
        return m_view.messages().dismiss(splitTopic);
    m_view.messages().show(splitTopic,
                           {.severity = Severity::Warning,
                            .text = tr("Restarted %1 as its own cluster, with an empty data directory.")
                                        .arg(m_playground.members().constLast()->name()),
                            .buttons = {{tr("Show Health"), QStringLiteral("playground.showHealth"),
                                         [view = &m_view] { view->status().showFindings(); }},
                                        {tr("Undo Split Brain"), QStringLiteral("playground.undoSplit"),
                                         [action = m_rejoin] { action->trigger(); }}}});
}

/// Overwrites one key many times. Only old revisions fill the database, so the user can recover by compaction
/// and defragmentation, without deleting keys.
void TroubleMenu::fillQuota()
{
    Transaction put;
    put.success.emplace_back(
        PutStep{.key = ballastKey, .value = QByteArray(ballastBytes, '\0'), .lease = LeaseChoice::detach()});
    const auto write = [this, put](size_t) {
        return m_writer.link().keys().store().commit(put).transform(
            [](const Result<TransactionResult> &written) {
                // The load may cause a leader election. So go on after a write whose outcome is unknown.
                return written || written.error().mayHaveHappened() ? Result<void>()
                                                                    : Result<void>(written.error());
            });
    };
    // Write up to twice the quota, because etcd notices the size of its database with a delay.
    m_filling = forEachCall(size_t(2 * PlaygroundMember::quota / ballastBytes), 1, this, write);
    m_filling.then(this, [this](const Result<void> &outcome) { showFillResult(outcome); });
    m_view.messages().show(quotaTopic, {.text = tr("Filling database…")});
    updateActions();
}

void TroubleMenu::showFillResult(const Result<void> &outcome)
{
    m_isFull = !outcome && outcome.error().kind == ErrorKind::NoSpace;
    if (m_isFull) {
        m_view.messages().show(
            quotaTopic,
            {.severity = Severity::Warning,
             .text = tr("Old versions of %1 have filled the quota.").arg(QLatin1String(ballastKey)),
             .buttons = {{tr("How to Fix"), QStringLiteral("playground.showFindings"),
                          [view = &m_view] { view->status().showFindings(); }}}});
    } else {
        m_view.messages().show(
            quotaTopic,
            {.severity = Severity::Critical,
             .text = outcome ? tr("The quota was not reached. Try again.")
                             : tr("The quota could not be filled. %1").arg(errorText(outcome.error())),
             .details = outcome ? QString() : outcome.error().toString()});
    }
    updateActions();
}

void TroubleMenu::startRunaway()
{
    m_runawayTurns = 0;
    m_runaway.start();
    m_view.messages().show(runawayTopic,
                           {.text = tr("A client rewrites one key four times a second, for five minutes."),
                            .buttons = {{tr("Show Usage"), QStringLiteral("playground.showUsage"),
                                         [view = &m_view] {
                                             if (view->showWorkspace("usage"))
                                                 view->workspace("usage")->showItem(ToUsage());
                                         }},
                                        {tr("Stop Writer"), QStringLiteral("playground.stopWriter"),
                                         [action = m_stopRunaway] { action->trigger(); }}}});
    updateActions();
}

/// Does one write of the runaway writer. Errors other than a full quota are ignored, as by a real client.
void TroubleMenu::rewriteRunawayKey()
{
    if (++m_runawayTurns > runawayTurns)
        return endRunaway(tr("The runaway writer stopped after five minutes."));
    if (m_runawayWrite.isActive())
        return;
    Transaction put;
    put.success.emplace_back(
        PutStep{.key = runawayKey, .value = runawayValue(m_runawayTurns), .lease = LeaseChoice::detach()});
    m_runawayWrite = m_writer.link().keys().store().commit(put);
    m_runawayWrite.then(this, [this](const Result<TransactionResult> &written) {
        if (!written && written.error().kind == ErrorKind::NoSpace && m_runaway.isActive())
            endRunaway(tr("The runaway writer stopped because the quota is full."));
    });
}

void TroubleMenu::endRunaway(const QString &reason)
{
    m_runaway.stop();
    m_view.messages().show(
        runawayTopic,
        {.text = tr("%1 Its old revisions stay until you compact and defragment.").arg(reason)});
    updateActions();
}

/// Writes a sample typed table. It is not in the initial data, as its keys would be at the top of the tree.
void TroubleMenu::addTypedTable()
{
    Transaction puts;
    for (const SampleKey &row : sampleTypedTable())
        puts.success.emplace_back(
            PutStep{.key = row.key, .value = row.value, .lease = LeaseChoice::detach()});
    m_tableWrite = m_writer.link().keys().store().commit(puts);
    m_tableWrite.then(this, [this](const Result<TransactionResult> &written) {
        m_view.messages().show(
            tableTopic, {.severity = written ? Severity::Note : Severity::Critical,
                         .text = written ? tr("Added a typed table and its index at the top of the key tree.")
                                         : errorText(written.error())});
    });
}

void TroubleMenu::updateActions()
{
    const QList<const PlaygroundMember *> members = m_playground.members();
    const auto running = std::ranges::count_if(members, &PlaygroundMember::isRunning);
    const std::pair isGone{members.isEmpty(), tr("The playground's etcd has stopped.")};
    const std::pair hasNoQuorum{2 * running <= members.size(), tr("Start the stopped members first.")};
    const std::pair isFilling{m_filling.isActive(), tr("Filling database…")};
    const std::pair isFindingLeader{m_findingLeader.isActive(), tr("Finding leader…")};
    ActionRegistry::setUnavailableIf(m_stopLeader, {isGone, hasNoQuorum, isFilling, isFindingLeader});
    ActionRegistry::setUnavailableIf(m_startMembers,
                                     {isGone, {running == members.size(), tr("All members are running.")}});
    ActionRegistry::setUnavailableIf(
        m_openFiles, {isGone, {!m_lastEnded || m_lastEnded->isRunning(), tr("Stop the leader first.")}});
    const std::pair isTooSmall{members.size() < 3, tr("This needs three members.")};
    const std::pair isSplit{m_playground.isSplit(), tr("The cluster is already split.")};
    const std::pair isAnyStopped{running < members.size(), hasNoQuorum.second};
    const std::pair isCut{m_playground.isLinkCut(), tr("A link is already cut.")};
    ActionRegistry::setUnavailableIf(m_cutLink,
                                     {isGone, isTooSmall, isCut, isSplit, isAnyStopped, isFindingLeader});
    ActionRegistry::setUnavailableIf(m_repairLink, {{!m_playground.isLinkCut(), tr("No link is cut.")}});
    ActionRegistry::setUnavailableIf(m_split, {isGone, isTooSmall, isSplit, isAnyStopped});
    ActionRegistry::setUnavailableIf(m_rejoin, {{!m_playground.isSplit(), tr("The cluster is not split.")}});
    const std::pair isFull{m_isFull, tr("The quota is already full.")};
    ActionRegistry::setUnavailableIf(m_addTable, {isGone, hasNoQuorum, isFull});
    ActionRegistry::setUnavailableIf(m_fillQuota, {isGone, hasNoQuorum, isFilling, isFull});
    ActionRegistry::setUnavailableIf(m_startRunaway,
                                     {isGone,
                                      hasNoQuorum,
                                      isFilling,
                                      isFull,
                                      {m_runaway.isActive(), tr("The runaway writer is running.")}});
    ActionRegistry::setUnavailableIf(m_stopRunaway,
                                     {{!m_runaway.isActive(), tr("No runaway writer is running.")}});
}

} // namespace etcdscope
