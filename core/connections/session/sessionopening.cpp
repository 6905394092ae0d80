// SPDX-License-Identifier: Apache-2.0
//
// How a session finds out which APIs there are, and comes to its links.
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/session/session.h"
#include "core/connections/session/v2finder.h"
#include "core/connections/session/v2link.h"
#include "core/connections/session/v3finder.h"

#include <utility>

namespace etcdscope {

namespace {

// Attempts at a v3 API that is not certainly absent, before a v2 API that is there opens alone.
constexpr int mostDoubts = 3;

} // namespace

bool Session::wants(Profile::ApiChoice api) const
{
    return m_settings.api == Profile::ApiChoice::Auto || m_settings.api == api;
}

V2Finder &Session::v2()
{
    if (!m_v2) {
        m_v2 = std::make_unique<V2Finder>(m_network.calls(), m_network.polls(), m_settings);
        connect(m_v2.get(), &V2Finder::found, this, &Session::v2Found);
        connect(m_v2.get(), &V2Finder::missed, this, &Session::v2Missed);
        connect(m_v2.get(), &V2Finder::endpointChanged, this, [this] {
            if (m_links.empty())
                emit endpointChanged();
        });
    }
    return *m_v2;
}

bool Session::isLookingForMore() const
{
    return m_state == State::Open && m_v2 && !linkOf(Api::V2) &&
           (m_v2->isLooking() || (m_v2Misses > 0 && m_v2Misses < mostV2Misses));
}

void Session::connectNow()
{
    m_retry.stop();
    if (m_tunnel && m_tunnel->state() != Tunnel::State::Up) {
        m_tunnel->restart();
        setState(State::Connecting);
        return;
    }
    if (const QList<QUrl> urls = m_settings.endpoints.urls() + m_settings.olderEndpoints;
        !m_tunnel && m_settings.proxy.kind == ProxySettings::Kind::System && !areProxiesKnown(urls)) {
        m_proxyLookup = lookUpProxies(urls, this).then(this, [this](const Result<void> &) { connectNow(); });
        setState(State::Connecting);
        return;
    }
    m_v3Error.reset();
    m_v2Misses = 0;
    if (std::exchange(m_endpointFailed, false))
        (void)m_settings.endpoints.next();
    if (const std::optional<Error> error = m_network.prepare(m_settings)) {
        failed(*error);
        return;
    }
    if (wants(Profile::ApiChoice::V3))
        m_v3->look(m_settings);
    if (wants(Profile::ApiChoice::V2))
        v2().look();
    setState(State::Connecting);
}

/// While the tunnel is down, its own pauses take the place of those of the session.
void Session::followTunnel()
{
    const Tunnel::State state = m_tunnel->state();
    if (state == Tunnel::State::Up)
        m_network.setRemoteFiles(m_tunnel->files());
    if (m_state == State::Open) {
        if (state == Tunnel::State::Up)
            renewConnections();
        emit statusChanged();
    } else if (state == Tunnel::State::Down) {
        m_retry.stop();
        m_v3->stop();
        if (m_v2)
            m_v2->stop();
        m_lastError = m_tunnel->failure()->toError();
        setState(State::Retrying);
    } else {
        if (state == Tunnel::State::Up)
            m_lastError.reset();
        connectNow();
    }
}

void Session::v3Found(const QUrl &endpoint)
{
    m_settings.endpoints.use(endpoint);
    addLink(m_v3->makeLink(m_settings, scopeOf(Api::V3)));
    LiveFeed &feed = m_links.back()->keys().feed();
    const StoreFeatures features = m_links.back()->keys().store().features();
    if (features.raft) // each probe of a scout would be an SQL query for kine
        feed.useScout(m_v3->isLarge());
    if (m_cache && features.raft) // the cache tells clusters apart by their IDs
        feed.useCache(*m_cache);
    if (!features.writes) {
        m_policy.setReadOnly(true);
        emit readOnlyChanged(); // also if it was read-only, because now it cannot be unlocked
    }
    if (m_v2 && m_v2->isFound())
        addV2();
    enterOpen();
}

void Session::v3Missed(const Error &error, const QUrl &endpoint)
{
    m_settings.endpoints.use(endpoint);
    m_settings.endpoints.markFailed(m_settings.endpoints.current());
    m_endpointFailed = true;
    m_v3Error = error;
    const bool isAbsent = V3Finder::isAbsence(error);
    if (m_v2 && m_v2->isFound() && (isAbsent || m_backoff.pauses() + 1 >= mostDoubts))
        useV2();
    else if (!isAbsent || !m_v2 || !m_v2->isLooking())
        failed(error);
    // otherwise the result for v2 decides
}

void Session::v2Found()
{
    if (m_state == State::Open) {
        addV2();
        Link *const added = linkOf(Api::V2);
        startLink(*added);
        emit linkAdded(added);
        emit statusChanged();
    } else if (m_settings.api == Profile::ApiChoice::V2 || (m_state == State::Connecting && m_v3Error)) {
        useV2();
    } // otherwise the result for v3 decides
}

void Session::v2Missed(const Error &error)
{
    m_v2Misses += error.kind == ErrorKind::Unsupported ? mostV2Misses : 1;
    if (m_state == State::Open)
        emit statusChanged();
    else if (m_settings.api == Profile::ApiChoice::V2)
        failed(error);
    else if (m_state == State::Connecting && m_v3Error)
        failed(*m_v3Error);
}

/// Called when v2 has answered and v3 has not. Port 4001 was tried only for v2. If v2 was found there, v3 is
/// tried there too, because later versions may serve both.
void Session::useV2()
{
    const QUrl found = m_v2->endpoint();
    if (m_settings.olderEndpoints.contains(found)) {
        const QList<QUrl> older = std::exchange(m_settings.olderEndpoints, {});
        m_settings.endpoints = {};
        m_settings.endpoints.add(found);
        for (const QUrl &url : older)
            m_settings.endpoints.add(url);
        m_endpointFailed = false;
        if (wants(Profile::ApiChoice::V3)) {
            m_v3Error.reset();
            m_v3->look(m_settings);
            return;
        }
    }
    addV2();
    enterOpen();
}

Link::Scope Session::scopeOf(Api api) const
{
    const bool isV2 = api == Api::V2;
    return {.prefixes = isV2 ? V2Finder::rooted(m_settings.prefixes) : m_settings.prefixes,
            .separator = isV2 ? '/' : m_settings.separator,
            .user = [this] { return user(); },
            .identity = m_identity.get(),
            .hasLogin = [this] { return m_settings.login.isSet(); }};
}

void Session::addV2()
{
    m_v2->client()->setQuorumReads(m_settings.quorumReads);
    auto link = std::make_unique<V2Link>(m_v2->client(), scopeOf(Api::V2));
    m_memberVersions = &link->versions();
    connect(m_memberVersions, &MemberVersions::v2HazardChanged, this, [this] {
        m_policy.setV2Hazard(m_memberVersions->v2Hazard());
        emit v2HazardChanged();
    });
    addLink(std::move(link));
}

void Session::failed(const Error &error)
{
    m_lastError = error;
    m_retry.start(m_backoff.next());
    setState(State::Retrying);
}

} // namespace etcdscope
