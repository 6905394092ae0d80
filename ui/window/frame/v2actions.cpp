// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/v2actions.h"

#include "core/connections/session/memberversions.h"
#include "core/connections/session/session.h"
#include "ui/text/errortext.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/sheets/question.h"

#include <QAction>
#include <QLocale>

namespace etcdscope {

V2Actions::V2Actions(Session &session, QWidget &view, ActionRegistry &actions)
    : QObject(&view)
    , m_session(session)
    , m_view(view)
    , m_quorumReads(actions.add(&view, {.id = "session.quorumReads",
                                        .text = tr("Use v2 &Quorum Reads"),
                                        .group = tr("Session"),
                                        .section = MenuSection::V2}))
    , m_allowWrites(actions.add(&view, {.id = "session.allowV2Writes",
                                        .text = tr("Allow &v2 Writes…"),
                                        .group = tr("Session"),
                                        .section = MenuSection::V2}))
{
    m_quorumReads->setCheckable(true);
    connect(m_quorumReads, &QAction::triggered, this, &V2Actions::chooseQuorumReads);
    connect(m_allowWrites, &QAction::triggered, this, &V2Actions::confirmAllowingWrites);
    for (const auto signal : {&Session::stateChanged, &Session::statusChanged, &Session::v2HazardChanged})
        connect(&session, signal, this, &V2Actions::update);
    update();
}

void V2Actions::chooseQuorumReads(bool isChosen)
{
    const auto choose = [this, isChosen] {
        m_session.setQuorumReads(isChosen);
        m_session.linkOf(Api::V2)->keys().feed().refresh();
    };
    if (!isChosen)
        return choose();
    m_quorumReads->setChecked(false); // stays unchecked until the user has confirmed
    showConfirmation(
        tr("Read v2 keys through the quorum in this tab?"),
        tr("Such reads are never stale, but each one adds an entry to the raft log of every member. etcd 3.6 "
           "panics on these entries, so they can stop a later upgrade."),
        tr("Use Quorum Reads"), choose);
}

void V2Actions::confirmAllowingWrites()
{
    if (m_session.v2Hazard() != V2Hazard::UnknownVersion)
        return;
    const QStringList names = m_session.memberVersions()->unknownMembers();
    const QString cause =
        names.isEmpty()
            ? tr("The members cannot be listed.")
            : tr("The version of these members is unknown: %1.").arg(QLocale().createSeparatedList(names));
    showConfirmation(
        tr("Do all members run etcd 3.5?"),
        cause + u' ' +
            tr("A v2 write or quorum read crashes every member that runs etcd 3.6, or is upgraded to it "
               "next, and can cost the quorum."),
        tr("Allow v2 Writes"), [this] { m_session.memberVersions()->acceptUnknown(); });
}

void V2Actions::showConfirmation(const QString &question, const QString &cost, const QString &button,
                                 const std::function<void()> &confirm)
{
    etcdscope::ask(m_view, {.name = "v2Question",
                            .title = question,
                            .text = cost,
                            .answers = {{button, "v2Confirm", confirm}},
                            .cancel = {.name = "v2Cancel"}});
}

void V2Actions::update()
{
    const bool isChosen = m_session.settings().quorumReads;
    const V2Hazard hazard = m_session.v2Hazard();
    const std::pair noV2{m_session.memberVersions() == nullptr, tr("This session does not use the v2 API.")};
    for (QAction *const action : {m_quorumReads, m_allowWrites})
        ActionRegistry::setApplicable(action, !noV2.first);
    m_quorumReads->setChecked(isChosen);
    ActionRegistry::setUnavailableIf(
        m_quorumReads, {noV2, {!isChosen && hazard == V2Hazard::NewerMember, v2HazardText(hazard)}});
    ActionRegistry::setUnavailableIf(
        m_allowWrites, {noV2,
                        {hazard == V2Hazard::NewerMember, v2HazardText(hazard)},
                        {hazard == V2Hazard::None, tr("No member's version blocks v2 writes.")}});
}

} // namespace etcdscope
