// SPDX-License-Identifier: Apache-2.0
//
// How a ClusterWorkspace asks about a change of the members, and sends it.
#include "core/base/async/chained.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/cluster/page/members/membersheet.h"
#include "ui/cluster/page/members/replacememberpage.h"
#include "ui/text/cluster/quorumtext.h"
#include "ui/text/errortext.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/sheets/sheetstack.h"

#include <QPointer>

namespace etcdscope {

void ClusterWorkspace::ask(MemberChange::Kind kind)
{
    MemberChange change{.kind = kind};
    if (!change.adds() && selected()) {
        change.id = selected()->member.id;
        change.peerUrls = selected()->member.peerUrls;
    }
    auto *const sheet = new MemberSheet(*m_target, m_monitor, change);
    connect(sheet, &MemberSheet::confirmed, this, [this, sheet] { send(*sheet); });
    m_sheets->present(sheet);
}

void ClusterWorkspace::replaceMember()
{
    const auto askForStep = [this](const MemberChange &change, const QString &name) {
        auto *const sheet = new MemberSheet(*m_target, m_monitor, change);
        if (change.adds())
            sheet->presetSuccessor(name);
        connect(sheet, &MemberSheet::confirmed, this, [this, sheet] {
            if (sheet->change().adds())
                m_replacement->setSuccessor(sheet->name(), sheet->change().peerUrls);
            send(*sheet);
        });
        m_sheets->present(sheet);
    };
    if (!m_replacement) {
        m_replacement = new ReplaceMemberPage(m_monitor, m_actions);
        connect(m_replacement, &ReplaceMemberPage::changeRequested, this, askForStep);
        connect(m_replacement, &ReplaceMemberPage::copyRequested, this, &ClusterWorkspace::copy);
    }
    if (!m_replacement->isUnfinished() && selected()) {
        m_monitor.compareHashes(true); // members can have different keys at the same revision
        m_replacement->start(selected()->member);
    }
    showPage(m_replacement);
}

/// Sends the sheet's change. The sheet closes only on success, so its input survives an error.
void ClusterWorkspace::send(MemberSheet &sheet)
{
    const MemberChange change = sheet.change();
    for (const QString &url : change.adds() ? change.peerUrls : QStringList())
        m_unlisted[url] = {sheet.name(), sheet.clientUrl()};
    if (const QUrl leader = m_monitor.endpointFor(change); !leader.isEmpty())
        m_monitor.trust(leader); // allow our login there: the user has confirmed this address
    m_sheets->message().dismiss();
    sheet.setSending(true);

    letFinish(m_monitor.apply(change), this,
              [this, change, open = QPointer(&sheet)](const Result<void> &result) {
                  if (result) {
                      const bool isGuided = m_replacement && m_front == m_replacement;
                      m_awaitedPeer = change.adds() && !isGuided ? change.peerUrls.first() : QString();
                      if (open && open == m_sheets->sheet())
                          m_sheets->closeSheet();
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
                  m_sheets->message().showMessage(Severity::Critical, text.arg(why), error.toString());
              });
}

} // namespace etcdscope
