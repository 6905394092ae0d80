// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/sessionmessages.h"

#include "core/base/printable.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/session/session.h"
#include "ui/connections/connectadvice.h"
#include "ui/connections/connectattempt.h"
#include "ui/connections/tlstext.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/window/frame/connectingpage.h"
#include "ui/window/frame/messagestack.h"
#include "ui/window/frame/sessionview.h"

#include <QClipboard>
#include <QDir>
#include <QGuiApplication>

#include <utility>

namespace etcdscope {

// Messages about different topics wait for each other.
namespace topic {
constexpr char tls[] = "TLS";
constexpr char tunnel[] = "tunnel";
constexpr char member[] = "member";
constexpr char history[] = "history";
constexpr char size[] = "size";
constexpr char identity[] = "identity";
constexpr char strayWrites[] = "stray writes";
} // namespace topic

SessionMessages::SessionMessages(SessionView &view)
    : m_view(view)
    , m_session(view.session())
    , m_messages(view.messages())
{
    connect(&m_session, &Session::refreshed, this, [this] { m_foreignEndpoint.clear(); }); // asks again
    connect(&m_session, &Session::loginRefused, this, &SessionMessages::showRefusedLogin);
    connect(&m_session, &Session::refusingEndpointLeft, this, &SessionMessages::showRefusingMember);
    connect(&m_session.identity(), &ClusterIdentity::writesInterrupted, this,
            &SessionMessages::showInterruptedWrites, Qt::QueuedConnection);
    connect(&m_session, &Session::readOnlyChanged, this, [this] {
        // A list of keys stays until the user closes it, because it is the only one.
        if (!m_session.isReadOnly() && std::exchange(m_strayKeys, std::nullopt) == std::set<QByteArray>())
            m_messages.dismiss(topic::strayWrites);
    });
}

void SessionMessages::addKeySpace(KeySpace &space)
{
    LiveFeed &feed = space.feed();
    connect(
        &feed, &LiveFeed::gapBridged, this,
        [this, api = space.store().api()](Position from, Position to) { showMissedChanges(api, from, to); });
    connect(&feed, &LiveFeed::historyReplaced, this, &SessionMessages::showReplacedHistory);
    for (const auto signal : {&LiveFeed::progressed, &LiveFeed::stateChanged})
        connect(&feed, signal, this, [this, &feed] { proposeLoadingOnDemand(feed); });
}

void SessionMessages::update()
{
    updateTlsMessage();
    updateOtherClusterMessage();
    updateTunnelMessage();
}

void SessionMessages::showRefusedLogin(const Error &error)
{
    if (m_view.connecting().attempt().lockOutIfNoKeys(error))
        return;
    const ConnectAdvice advice = adviceFor(resultOfError(m_session, error), m_session.settings());
    m_messages.show(loginTopic,
                    {.severity = m_session.settings().login.isSet() ? Severity::Critical : Severity::Warning,
                     .text = advice.cause,
                     .details = error.toString(),
                     .buttons = {{.text = tr("Sign In…"),
                                  .objectName = QStringLiteral("session.enterPassword"),
                                  .clicked = [this] { emit m_view.loginRequested(); }}}});
}

/// An open session that lost its cluster tries again by itself, which never mends a certificate.
void SessionMessages::updateTlsMessage()
{
    const Error *trouble = nullptr;
    for (Link *link : m_session.links()) {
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
        m_messages.dismiss(topic::tls);
        return;
    }
    const TlsSettings &tls = m_session.settings().tls;
    const QString file = tls.certificateFile.isEmpty() ? tls.keyFile : tls.certificateFile;
    const FileFacts own = tlsFacts(tls, m_session.settings().keyPassphrase).certificate;
    const QString text = own.isProblem
                             ? tr("The client certificate %1 can no longer be used. %2 Replace the file. "
                                  "Etcdscope then reconnects.",
                                  "a file, what is wrong with it")
                                   .arg(QDir::toNativeSeparators(file), own.text)
                             : errorText(*trouble);
    m_messages.show(topic::tls, {.severity = Severity::Critical, .text = text, .details = words});
}

/// Asks only when no endpoint of the session's own cluster is left.
void SessionMessages::updateOtherClusterMessage()
{
    const ClusterIdentity &identity = m_session.identity();
    const bool isStranded =
        !identity.endpointsOfOtherClusters().isEmpty() &&
        identity.needsVerifying(m_session.endpointInUse()) &&
        (m_session.lastError() || identity.endpointsOfOtherClusters().contains(m_session.endpointInUse()));
    const QUrl endpoint = isStranded ? identity.endpointsOfOtherClusters().begin().key() : QUrl();
    if (std::exchange(m_foreignEndpoint, endpoint) == endpoint && isStranded)
        return;
    if (!isStranded)
        return m_messages.dismiss(topic::identity);
    const quint64 other = identity.endpointsOfOtherClusters().value(endpoint);
    m_messages.show(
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
                      .clicked = [this, other] { m_session.switchToCluster(other); }}}});
}

void SessionMessages::showInterruptedWrites(const QUrl &endpoint, const QByteArrayList &strayKeys)
{
    if (m_strayKeys && strayKeys.isEmpty())
        return;
    if (!m_strayKeys)
        m_strayKeys.emplace();
    m_strayKeys->insert(strayKeys.begin(), strayKeys.end());
    MessageStack::Message message{
        .severity = Severity::Critical,
        .text =
            tr("A different cluster answered at %1 during a write, so this tab became read-only. Check the "
               "load balancer or proxy before you allow writing again.")
                .arg(endpointText(endpoint))};
    if (!m_strayKeys->empty()) {
        constexpr qsizetype maxNames = 5;
        QStringList shown;
        for (auto key = m_strayKeys->begin(); key != m_strayKeys->end() && shown.size() < maxNames; ++key)
            shown += shortName(*key);
        if (m_strayKeys->size() > maxNames)
            shown += QStringLiteral("…");
        message.text = tr("%1 %n key(s) may have been changed in that cluster: %2", "message, count, names",
                          int(m_strayKeys->size()))
                           .arg(message.text, shown.join(QLatin1String(", ")));
        message.buttons = {{.text = tr("Copy Names"),
                            .objectName = QStringLiteral("session.copyStrayKeys"),
                            .clicked = [keys = *m_strayKeys] {
                                QString lines;
                                for (const QByteArray &key : keys)
                                    lines += printable(key) + u'\n';
                                QGuiApplication::clipboard()->setText(lines);
                            }}};
    }
    m_messages.show(topic::strayWrites, message);
}

/// Before the session is open, the connecting page tells of the tunnel.
void SessionMessages::updateTunnelMessage()
{
    const TunnelFailure *const failure = tunnelFailure(m_session);
    const bool isDown = failure && m_session.state() == Session::State::Open &&
                        m_session.tunnel()->state() != Tunnel::State::Up;
    QString text;
    if (isDown)
        text = (failure->mayPass() ? tr("The tunnel is down and is being restarted. %1", "why")
                                   : tr("The tunnel is down. %1", "why"))
                   .arg(tunnelText(*failure));
    if (std::exchange(m_tunnelTrouble, text) == text)
        return;
    if (!isDown)
        return m_messages.dismiss(topic::tunnel);
    m_messages.show(topic::tunnel, {.severity = failure->mayPass() ? Severity::Warning : Severity::Critical,
                                    .text = text,
                                    .buttons = {{.text = tr("Retry"),
                                                 .objectName = QStringLiteral("session.restartTunnel"),
                                                 .clicked = [this] {
                                                     m_tunnelTrouble.reset(); // the same failure is news then
                                                     m_session.refresh();
                                                 }}}});
}

void SessionMessages::showRefusingMember(const QUrl &endpoint, const Error &error)
{
    m_messages.show(topic::member,
                    {.severity = Severity::Warning,
                     .text = tr("The member at %1 rejects every sign-in, so this session uses the other "
                                "members. Compare its clock and --auth-token with theirs.")
                                 .arg(QString::fromUtf8(EndpointSet::hostAndPort(endpoint))),
                     .details = error.toString()});
}

void SessionMessages::showMissedChanges(Api api, Position from, Position to)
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
    m_messages.show(topic::history,
                    {.text = text.arg(formatNumber(from.value), formatNumber(to.value)) + cause});
}

void SessionMessages::proposeLoadingOnDemand(const LiveFeed &feed)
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
        return m_messages.dismiss(topic::size);
    m_messages.show(topic::size,
                    {.text = tr("Loading all %1 keys needs more than %2 of memory and keeps the server busy.")
                                 .arg(formatNumber(keys), formatSize(keys * leastKeyBytes)),
                     .buttons = {{.text = tr("Load Folders on Demand"),
                                  .objectName = QStringLiteral("session.loadOnDemand"),
                                  .clicked = [this] { m_session.setLoadMode(LoadMode::OnDemand); }}}});
}

void SessionMessages::showReplacedHistory()
{
    m_messages.show(
        topic::history,
        {.severity = Severity::Warning,
         .text = tr("This endpoint now has different data, for example because the cluster was restored from "
                    "a backup. The keys were reloaded. Compare your unsaved edits before you save them.")});
}

} // namespace etcdscope
