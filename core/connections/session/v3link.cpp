// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/v3link.h"

#include "core/client/net/token.h"
#include "core/client/rpc/clusterchannel.h"

#include <QDateTime>

#include <algorithm>

namespace etcdscope {

V3Link::V3Link(std::shared_ptr<ClusterChannel> channel, Services services, const Scope &scope,
               QObject *parent)
    : Link(std::move(services), scope, parent)
    , m_channel(std::move(channel))
{
    m_channel->setIdentity(scope.identity);
    connect(&m_channel->authenticator(), &Authenticator::refused, this, &Link::loginRefused);
    connect(m_channel.get(), &ClusterChannel::endpointChanged, this, &Link::endpointChanged,
            Qt::QueuedConnection);
    connect(m_channel.get(), &ClusterChannel::refusingEndpointLeft, this, &Link::refusingEndpointLeft,
            Qt::QueuedConnection);
    connect(&pulse(), &StorePulse::changed, this, [this] {
        tryExpiredToken();
        if (pulse().status())
            m_channel->authenticator().noteCluster(pulse().status()->clusterId);
        if (pulse().error())
            m_wasInterrupted = true;
        else if (pulse().status())
            compareWithLog(MemberStatus(*pulse().status()));
    });
    const LiveFeed &feed = keys().feed();
    connect(&feed, &LiveFeed::stateChanged, this, [this] { m_wasInterrupted = true; });
    connect(&feed, &LiveFeed::historyReplaced, this, [this] { m_marked.reset(); });
    connect(&feed, &LiveFeed::gapBridged, &pulse(), &StorePulse::beat);
}

V3Link::~V3Link() = default;

/// To the feed, a backup that was restored with --bump-revision looks like a compaction.
void V3Link::compareWithLog(const MemberStatus &status)
{
    LiveFeed &feed = keys().feed();
    if (!LogMark::canBeMadeFrom(status) || feed.state() == LiveFeed::State::Idle ||
        feed.state() == LiveFeed::State::Failed)
        return;
    if (m_wasInterrupted && m_marked && m_mark.isContradictedBy(status)) {
        m_marked.reset();
        feed.replaceHistory();
    }
    const bool isSameMember = m_marked && m_marked->memberId == status.memberId;
    m_mark = {.revision = status.position.value,
              .leastIndex = isSameMember ? std::min(m_marked->appliedIndex, status.appliedIndex)
                                         : status.appliedIndex - LogMark::margin};
    m_marked = status;
    m_wasInterrupted = feed.state() != LiveFeed::State::Live;
}

/// Older servers tell their status whatever the token is, and an open watch outlives it. The clocks may
/// differ, so a read has to show whether the token has expired.
void V3Link::tryExpiredToken()
{
    const Authenticator &authenticator = m_channel->authenticator();
    if (!authenticator.hasGivenToken() || authenticator.isRefused())
        return;
    const QDateTime expiry = TokenClaims::of(QString::fromLatin1(authenticator.credentials().token())).expiry;
    if (expiry.isValid() && expiry <= QDateTime::currentDateTimeUtc())
        keys().feed().check();
}

bool V3Link::isLoginRefused() const
{
    return m_channel->authenticator().isRefused();
}

QString V3Link::transportName() const
{
    return m_channel->isIncremental() ? QStringLiteral("gRPC") : QStringLiteral("JSON gateway");
}

void V3Link::setLogin(const Login &login)
{
    m_channel->forgive();
    m_channel->authenticator().setLogin(login);
}

void V3Link::forgive()
{
    m_channel->forgive();
    m_channel->authenticator().retry();
}

bool V3Link::watchesNoticeSilence() const
{
    return m_channel->isIncremental();
}

const EndpointSet *V3Link::endpoints() const
{
    return &m_channel->endpoints();
}

bool V3Link::addEndpoint(const QUrl &endpoint)
{
    return m_channel->addEndpoint(endpoint);
}

} // namespace etcdscope
