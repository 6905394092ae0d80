// SPDX-License-Identifier: Apache-2.0
//
// What a SessionView says of its session as a whole, above its workspaces.
#include "core/base/refusingalarm.h"
#include "core/net/clusteridentity.h"
#include "core/net/unixendpoint.h"
#include "core/session/session.h"
#include "core/tunnel/tunnel.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/tlstext.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/window/connectingpage.h"
#include "ui/window/messagestack.h"
#include "ui/window/recoverybars.h"
#include "ui/window/sessionview.h"
#include "ui/window/statusline.h"
#include "ui/window/workspacerail.h"
#include "ui/workspace/alertingworkspace.h"

#include <QDir>
#include <QStackedWidget>

#include <utility>

namespace etcdscope {

// Messages about different topics wait for each other.
namespace topic {
constexpr char problem[] = "problem";
constexpr char information[] = "information";
constexpr char login[] = "login";
constexpr char tls[] = "TLS";
constexpr char tunnel[] = "tunnel";
constexpr char member[] = "member";
constexpr char settings[] = "settings";
constexpr char history[] = "history";
constexpr char size[] = "size";
constexpr char cache[] = "cache";
constexpr char checksum[] = "checksum";
constexpr char alarm[] = "alarm";
constexpr char identity[] = "identity";
constexpr char blocked[] = "blocked";
} // namespace topic

void SessionView::showProblem(const QString &text, const QString &details)
{
    m_messages->show(topic::problem, {.severity = Severity::Critical, .text = text, .details = details});
}

void SessionView::followLockout()
{
    m_messages->dismiss(topic::login);
    const QWidget *const before = m_stack->currentWidget();
    const bool hadFocus = before->isAncestorOf(window()->focusWidget());
    setCurrent(m_current);
    if (hadFocus && m_stack->currentWidget() != before)
        focusFirst();
}

void SessionView::showRefusedLogin(const Error &error)
{
    scheduleUpdate();
    if (m_connecting->attempt().takeRefusal(error))
        return;
    const ConnectAdvice advice = adviceFor(resultOfError(*m_session, error), m_session->settings());
    m_messages->show(topic::login, {.severity = m_session->settings().login.isSet() ? Severity::Critical
                                                                                    : Severity::Warning,
                                    .text = advice.cause,
                                    .details = error.toString(),
                                    .buttons = {{.text = tr("Sign In…"),
                                                 .objectName = QStringLiteral("session.enterPassword"),
                                                 .clicked = [this] { emit loginRequested(); }}}});
}

void SessionView::setLogin(const Login &login)
{
    m_messages->dismiss(topic::login);
    m_session->setLogin(login);
    m_connecting->attempt().letIn(false);
    scheduleUpdate();
}

/// An open session that lost its cluster tries again by itself, which never mends a certificate.
void SessionView::sayTlsTrouble()
{
    const Error *trouble = nullptr;
    for (Link *link : m_session->links()) {
        const LiveFeed &feed = link->keys().feed();
        const bool isLost = feed.state() != LiveFeed::State::Live && feed.state() != LiveFeed::State::Idle;
        if (isLost && feed.lastError() && feed.lastError()->kind == ErrorKind::Tls &&
            lostQuorumHint(*feed.lastError()).isEmpty())
            trouble = &*feed.lastError();
    }
    const QString words = trouble ? trouble->toString() : QString();
    if (std::exchange(m_tlsTrouble, words) == words)
        return;
    if (!trouble) {
        m_messages->dismiss(topic::tls);
        return;
    }
    const TlsSettings &tls = m_session->settings().tls;
    const QString file = tls.certificateFile.isEmpty() ? tls.keyFile : tls.certificateFile;
    const FileFacts own = tlsFacts(tls, m_session->settings().keyPassphrase).certificate;
    const QString text = own.isProblem
                             ? tr("The client certificate %1 can no longer be used. %2 Replace the file. "
                                  "Etcdscope then reconnects.",
                                  "a file, what is wrong with it")
                                   .arg(QDir::toNativeSeparators(file), own.text)
                             : errorText(*trouble);
    m_messages->show(topic::tls, {.severity = Severity::Critical, .text = text, .details = words});
}

/// Asks only when no endpoint of the session's own cluster is left.
void SessionView::askAboutOtherCluster()
{
    const ClusterIdentity &identity = m_session->identity();
    const bool isStranded =
        !identity.foreign().isEmpty() && identity.needsVerifying(m_session->endpointInUse()) &&
        (m_session->lastError() || identity.foreign().contains(m_session->endpointInUse()));
    const QUrl endpoint = isStranded ? identity.foreign().begin().key() : QUrl();
    if (std::exchange(m_foreignEndpoint, endpoint) == endpoint && isStranded)
        return;
    if (!isStranded)
        return m_messages->dismiss(topic::identity);
    const quint64 other = identity.foreign().value(endpoint);
    m_messages->show(
        topic::identity,
        {.severity = identity.isExpected(other) ? Severity::Note : Severity::Critical,
         .text = (identity.isExpected(other)
                      ? tr("The cluster of your restore plan answers at %1. Switch to use it.")
                      : tr("A different cluster answers at %1. This tab neither reads nor writes there "
                           "unless you "
                           "switch."))
                     .arg(endpointText(endpoint)),
         .details = other == identity.id()
                        ? tr("It has the same cluster ID, but other members or data.")
                        : tr("Its cluster ID is %1. This tab was opened on %2.")
                              .arg(QString::number(other, 16), QString::number(identity.id(), 16)),
         .buttons = {{.text = tr("Switch as Read-Only"),
                      .objectName = QStringLiteral("session.switchCluster"),
                      .clicked = [this, other] { m_session->switchToCluster(other); }}}});
}

/// Before the session is open, the connecting page tells of the tunnel.
void SessionView::sayTunnelTrouble()
{
    const TunnelFailure *const failure = tunnelFailure(*m_session);
    const bool isDown = failure && m_session->state() == Session::State::Open &&
                        m_session->tunnel()->state() != Tunnel::State::Up;
    QString text;
    if (isDown)
        text = (failure->mayPass() ? tr("The tunnel is down and is being restarted. %1", "why")
                                   : tr("The tunnel is down. %1", "why"))
                   .arg(tunnelText(*failure));
    if (std::exchange(m_tunnelTrouble, text) == text)
        return;
    if (!isDown)
        return m_messages->dismiss(topic::tunnel);
    m_messages->show(
        topic::tunnel,
        {.severity = failure->mayPass() ? Severity::Warning : Severity::Critical,
         .text = text,
         .buttons = {
             {.text = tr("Retry"), .objectName = QStringLiteral("session.restartTunnel"), .clicked = [this] {
                  m_tunnelTrouble.reset(); // the same failure is news then
                  m_session->refresh();
              }}}});
}

void SessionView::showRefusingMember(const QUrl &endpoint, const Error &error)
{
    m_messages->show(topic::member,
                     {.severity = Severity::Warning,
                      .text = tr("The member at %1 rejects every sign-in, so this session uses the other "
                                 "members. Compare its clock and --auth-token with theirs.")
                                  .arg(QString::fromUtf8(EndpointSet::hostAndPort(endpoint))),
                      .details = error.toString()});
}

void SessionView::followAlerts(AlertingWorkspace &workspace, int index)
{
    m_alerting = &workspace;
    connect(&m_session->network(), &NetworkAccess::operationFinished, &workspace,
            [this](const Operation &operation) { showAlarmRefusal(operation); });
    connect(&workspace, &AlertingWorkspace::alertChanged, this, [this, index] {
        const Alert &alert = m_alerting->alert();
        const Alert before = m_summary.alert;
        if (before.isAlarm && !alert.isAlarm)
            m_messages->dismiss(topic::alarm);
        if (!alert.blocksSession)
            m_messages->dismiss(topic::blocked);
        else if (!before.blocksSession)
            m_messages->show(topic::blocked,
                             {.severity = Severity::Critical,
                              .text = alert.detail,
                              .buttons = {{.text = tr("Recover from Lost Quorum…"),
                                           .objectName = QStringLiteral("session.recoverQuorum"),
                                           .clicked = [this] {
                                               m_alerting->showItem(
                                                   ToCluster{ToCluster::Task::RecoverQuorum});
                                           }}}});
        const Alert &elsewhere = m_alerting->alertElsewhere();
        for (size_t i = 0; i < m_entries.size(); ++i) {
            const Alert shown = int(i) == index                               ? m_alerting->alertHere()
                                : m_entries[i].spec.id == elsewhere.workspace ? elsewhere
                                                                              : Alert();
            if (std::exchange(m_entries[i].isMarked, bool(shown)) || shown)
                m_rail->setAlert(int(i), shown);
        }
        updateNow();
    });
}

void SessionView::markDamage()
{
    if (const SnapshotInfo *const files = m_session->snapshot())
        m_filesAlert = alertOfFiles(*files);
    for (size_t i = 0; m_filesAlert && i < m_entries.size(); ++i) {
        if (m_entries[i].spec.id == "cluster")
            m_rail->setAlert(int(i), m_filesAlert);
    }
}

void SessionView::showFindings()
{
    if (m_filesAlert)
        showWorkspace("cluster");
    if (!m_alerting)
        return;
    m_messages->dismiss(topic::alarm);
    const QByteArray id = m_alerting->alert().workspace;
    if (Workspace *const other = workspace(id)) {
        reveal(other);
        return other->showItem(ToUsage());
    }
    reveal(m_alerting);
    m_alerting->showFindings();
}

/// Each panel says why its write has failed. The link to the way out is here, once for all of them.
void SessionView::showAlarmRefusal(const Operation &operation)
{
    const QByteArray alarm = operation.error ? refusingAlarm(*operation.error) : QByteArray();
    if (alarm.isEmpty() || operation.isAutomatic)
        return;
    m_messages->show(
        topic::alarm,
        {.severity = Severity::Critical,
         .text = tr("The cluster refuses writes because of the alarm %1.").arg(QLatin1String(alarm)),
         .details = operation.error->toString(),
         .buttons = {{.text = tr("How to Fix"),
                      .objectName = QStringLiteral("session.showAlarm"),
                      .clicked = [this] { showFindings(); }}}});
}

void SessionView::showChecksum()
{
    const SnapshotInfo::Checksum checksum = m_session->snapshot()->checksum();
    if (checksum == SnapshotInfo::Checksum::Fits)
        return;
    m_messages->show(topic::checksum,
                     {.severity = Severity::Warning,
                      .text = checksum == SnapshotInfo::Checksum::Differs
                                  ? tr("This snapshot is damaged (SHA-256 checksum mismatch): keys and "
                                       "values may be wrong, and etcd will refuse to restore it.")
                                  : tr("The checksum of this snapshot was not verified, because the file has "
                                       "changed or cannot be read to its end.")});
    updateNow();
}

void SessionView::showInformation(const QString &text)
{
    m_messages->show(topic::information, {.text = text});
}

void SessionView::showIgnoredCache(const QString &text, const QString &details)
{
    m_messages->show(topic::cache, {.text = text, .details = details});
}

void SessionView::offerToOpenAgain(const QString &savedAs)
{
    m_messages->show(
        topic::settings,
        {.text = savedAs.isEmpty()
                     ? tr("The connection “%1” was changed. Reopen it to use the new settings.")
                           .arg(m_session->name())
                     : tr("Saved as “%1”. This tab keeps its settings until you reopen it.").arg(savedAs),
         .buttons = {{.text = tr("Reopen"),
                      .objectName = QStringLiteral("session.openAgain"),
                      .clicked = [this] { emit openAgainRequested(); }}}});
}

void SessionView::showGap(Api api, Position from, Position to)
{
    const QString text =
        api == Api::V2 ? tr("The v2 API only keeps the last 1,000 changes, so those from index %1 to %2 were "
                            "missed. The keys were reloaded.")
                       : tr("The history from revision %1 to %2 was compacted while this session was "
                            "disconnected. The keys were reloaded, but changes in between cannot be shown.");
    // The raft term does not always give a restore away. etcd's guide bumps the revision by a billion.
    constexpr qint64 leap = 100'000'000;
    const QString cause =
        api == Api::V3 && to.value - from.value >= leap
            ? u' ' + tr("A jump of this size can come from a backup that was restored with --bump-revision.")
            : QString();
    m_messages->show(topic::history,
                     {.text = text.arg(formatNumber(from.value), formatNumber(to.value)) + cause});
}

void SessionView::proposeLoadingOnDemand(const LiveFeed &feed)
{
    constexpr qint64 hugeCluster = 2'000'000; // keys
    constexpr qint64 leastKeyBytes = 32;      // in the index, without the name
    const qint64 keys = feed.loader().total();
    if (keys < hugeCluster)
        return;
    const bool helps = feed.mode() == LoadMode::Everything && !feed.isComplete();
    if (std::exchange(m_proposesOnDemand, helps) == helps)
        return;
    if (!helps)
        return m_messages->dismiss(topic::size);
    m_messages->show(
        topic::size,
        {.text = tr("Loading all %1 keys needs more than %2 of memory and keeps the server busy.")
                     .arg(formatNumber(keys), formatSize(keys * leastKeyBytes)),
         .buttons = {{.text = tr("Load Folders on Demand"),
                      .objectName = QStringLiteral("session.loadOnDemand"),
                      .clicked = [this] { m_session->setLoadMode(LoadMode::OnDemand); }}}});
}

void SessionView::showReplacedHistory()
{
    m_messages->show(
        topic::history,
        {.severity = Severity::Warning,
         .text = tr("This endpoint now has different data, for example because the cluster was restored from "
                    "a backup. The keys were reloaded. Compare your unsaved edits before you save them.")});
}

} // namespace etcdscope
