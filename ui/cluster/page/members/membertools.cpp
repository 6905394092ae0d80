// SPDX-License-Identifier: Apache-2.0
#include "ui/cluster/page/members/membertools.h"

#include "core/base/async/chained.h"
#include "core/connections/session/session.h"
#include "ui/cluster/page/members/membersheet.h"
#include "ui/cluster/page/members/replacememberpage.h"
#include "ui/text/cluster/membertext.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/chosenshell.h"
#include "ui/workspace/sheets/sheetstack.h"

#include <QAction>
#include <QPointer>
#include <QUrl>

#include <algorithm>

namespace etcdscope {

MemberTools::MemberTools(Session &session, WriteTarget &target, SheetStack &sheets,
                         const ClusterActions &actions, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_monitor(*session.monitor())
    , m_target(target)
    , m_sheets(sheets)
    , m_actions(actions)
{
}

void MemberTools::ask(MemberChange::Kind kind, const MemberState *selected)
{
    MemberChange change{.kind = kind};
    if (!change.adds() && selected) {
        change.id = selected->member.id;
        change.peerUrls = selected->member.peerUrls;
    }
    auto *const sheet = new MemberSheet(m_target, m_monitor, change);
    connect(sheet, &MemberSheet::confirmed, this, [this, sheet] { send(*sheet); });
    m_sheets.present(sheet);
}

void MemberTools::replaceMember(const MemberState *selected)
{
    const auto askForStep = [this](const MemberChange &change, const QString &name) {
        auto *const sheet = new MemberSheet(m_target, m_monitor, change);
        if (change.adds())
            sheet->presetSuccessor(name);
        connect(sheet, &MemberSheet::confirmed, this, [this, sheet] {
            if (sheet->change().adds())
                m_replacement->setSuccessor(sheet->name(), sheet->change().peerUrls);
            send(*sheet);
        });
        m_sheets.present(sheet);
    };
    if (!m_replacement) {
        m_replacement = new ReplaceMemberPage(m_monitor, m_actions);
        connect(m_replacement, &ReplaceMemberPage::changeRequested, this, askForStep);
        connect(m_replacement, &ReplaceMemberPage::copyRequested, this, &MemberTools::copyRequested);
    }
    if (!m_replacement->isUnfinished() && selected) {
        const Member member = selected->member; // `selected` points into the state of the monitor
        m_monitor.compareHashes(true);          // members can have different keys at the same revision
        m_replacement->start(member);
    }
    emit pageRequested(m_replacement);
}

bool MemberTools::isReplacementPage(const QWidget *page) const
{
    return m_replacement && page == m_replacement;
}

/// Sends the sheet's change. The sheet closes only on success, so its input survives an error.
void MemberTools::send(MemberSheet &sheet)
{
    const MemberChange change = sheet.change();
    for (const QString &url : change.adds() ? change.peerUrls : QStringList())
        m_unlisted[url] = {sheet.name(), sheet.clientUrl()};
    if (const QUrl leader = m_monitor.endpointFor(change); !leader.isEmpty())
        m_monitor.trust(leader); // allow our login there: the user has confirmed this address
    m_sheets.message().dismiss();
    sheet.setSending(true);

    letFinish(m_monitor.apply(change), this,
              [this, change, open = QPointer(&sheet)](const Result<void> &result) {
                  if (result) {
                      emit changeApplied(change);
                      if (open && open == m_sheets.sheet())
                          m_sheets.closeSheet();
                      return emit messageRequested(change.kind == MemberChange::Kind::MoveLeader
                                                       ? tr("Leadership transferred")
                                                       : tr("Membership updated"));
                  }
                  if (open)
                      open->setSending(false);
                  const Error &error = result.error();
                  QString why = changeFailureText(error);
                  if (error.serverMessage.contains(u"unhealthy cluster") ||
                      error.serverMessage.contains(u"not enough started members")) {
                      const QString missing = QuorumText::whyMemberChangeMayFail(state(), change.id);
                      why = missing.isEmpty() ? tr("To protect quorum, etcd requires the voting members to "
                                                   "be connected for five seconds first.")
                                              : missing;
                  }
                  const QString text = error.mayHaveHappened()
                                           ? tr("Outcome unknown: the member list does not show the change, "
                                                "but it may have been applied or may still be. %1")
                                           : tr("Nothing was changed. %1");
                  m_sheets.message().showMessage(Severity::Critical, text.arg(why), error.toString());
              });
}

void MemberTools::identifyNewMembers()
{
    for (const MemberState &one : state().members) {
        for (const QString &url : one.member.peerUrls) {
            if (m_unlisted.contains(url))
                m_newcomers[one.member.id] = m_unlisted.take(url);
        }
    }
}

QString MemberTools::startCommand(const MemberState &one) const
{
    if (one.reach != MemberState::Reach::NeverStarted)
        return {};
    const Newcomer typed = m_newcomers.value(one.member.id);
    QUrl usual(one.member.peerUrls.value(0));
    usual.setScheme(m_session.endpointInUse().scheme());
    usual.setPort(2379);
    return withMemberShellNote(MemberText::startCommand(
        state(), one.member, typed.name.isEmpty() ? QString::number(one.member.id, 16) : typed.name,
        typed.clientUrl.isEmpty() ? usual.toString() : typed.clientUrl));
}

void MemberTools::updateActions(const MemberState *selected, bool wasPageOpened)
{
    const auto offer = &ActionRegistry::setUnavailableIf;
    const bool isSilent = std::ranges::none_of(state().runningVoters(), &MemberState::answers);
    const std::pair v2{m_session.firstLink()->api() != Api::V3, tr("The v2 API cannot do this.")};
    const std::pair nobody{!selected, tr("Select a member on the Cluster page first.")};
    const std::pair unopened{!wasPageOpened, tr("Open the Cluster page first.")};
    const std::pair unlisted{!state().isListed, tr("The member list is unavailable.")};
    const auto offerChange = [&](QAction *action, const QList<std::pair<bool, QString>> &more) {
        // Add Member is in the menu bar, and needs nothing that is selected on the page.
        const bool needsPage = action != m_actions.add || !state().isListed;
        offer(action, QList{std::pair{needsPage && unopened.first, unopened.second},
                            unlisted,
                            {state().substituteId != 0, tr("All endpoints of this tab are unreachable.")},
                            {state().leaderId == 0 && !isSilent,
                             tr("Without a leader, the members cannot be changed.")}} +
                          more);
    };
    // Without a version, the sheet would offer only a voter, which is the risky way to add a member.
    const bool awaitsVersion =
        isSilent && std::ranges::count(state().members, MemberState::Reach::Asking, &MemberState::reach) > 0;
    offerChange(m_actions.add, {{awaitsVersion, tr("Waiting for the members to answer.")}});
    offerChange(m_actions.moveLeader,
                {v2, {state().voterCount() < 2, tr("There is no other voting member.")}});
    offerChange(
        m_actions.promote,
        {v2, nobody, {selected && !selected->member.isLearner, tr("Only a learner can be promoted.")}});
    offerChange(m_actions.update, {nobody});
    offerChange(m_actions.remove, {nobody});
    if (m_replacement && m_replacement->isUnfinished())
        offerChange(m_actions.replace, {});
    else
        offerChange(m_actions.replace,
                    {v2,
                     nobody,
                     {!state().hasLearners(), tr("This needs etcd 3.4 or newer.")},
                     {selected && selected->member.isLearner, tr("Remove the learner, and add a new one.")},
                     {state().voterCount() < 2, tr("There is no other voting member.")}});
}

} // namespace etcdscope
