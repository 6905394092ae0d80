// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"

#include "core/base/diagnosticlog.h"
#include "core/client/net/clusteridentity.h"
#include "core/client/net/endpoints/systemproxies.h"
#include "core/client/net/token.h"
#include "core/client/tunnel/tunnel.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "core/connections/session/clustersources.h"
#include "core/connections/session/v2finder.h"
#include "core/connections/session/v2link.h"
#include "core/connections/session/v3finder.h"
#include "core/keys/feed/indexcache.h"

#include <QRandomGenerator>

#include <algorithm>
#include <utility>

namespace etcdscope {

namespace {

constexpr int longestRenewalWait = 500; // milliseconds; a random wait, so that many sessions do not reconnect
                                        // at once
// Attempts at a v3 API that is not certainly absent, before a v2 API that is there opens alone.
constexpr int mostDoubts = 3;

/// Whether the files on the SSH host may have been replaced since the tunnel has read them.
bool needsRemoteFilesAgain(const TlsSettings &tls, const std::optional<Error> &error)
{
    return tls.isOnSshHost && error && (error->kind == ErrorKind::Tls || error->tlsCause != TlsCause::None) &&
           error->tlsCause != TlsCause::KeyNeedsPassphrase && error->tlsCause != TlsCause::WrongPassphrase;
}

bool isInUse(const Session &session, const QUrl &endpoint)
{
    return std::ranges::any_of(session.links(),
                               [&](const Link *link) { return link->endpoint() == endpoint; });
}

} // namespace

Session::Session(SessionSettings settings, QObject *parent)
    : QObject(parent)
    , m_settings(std::move(settings))
    , m_identity(std::make_unique<ClusterIdentity>(
          [this](const QUrl &endpoint) { return m_jobs.isWriting() && isInUse(*this, endpoint); }))
    , m_network(m_policy)
    , m_v3(std::make_unique<V3Finder>(m_network.calls()))
{
    m_policy.setReadOnly(m_settings.readOnly);
    if (m_settings.tunnel.isSet()) {
        m_tunnel = makeTunnel(m_settings);
        m_network.confineTo(m_tunnel->proxy());
        connect(m_tunnel.get(), &Tunnel::stateChanged, this, &Session::followTunnel);
        connect(m_tunnel.get(), &Tunnel::failureChanged, this, &Session::statusChanged);
    }
    // Behind a proxy that chooses a server for each request, a good answer says nothing about the next one.
    // So the user decides when writing goes on. The policy changes at once, and the rest when that is safe.
    connect(m_identity.get(), &ClusterIdentity::writesInterrupted, this, [this] {
        if (isReadOnly())
            return;
        m_policy.setReadOnly(true);
        logState(LogCategory::Session, this, {"read-only, because another cluster has answered"});
        QTimer::singleShot(0, this, [this] {
            m_network.endWritingStreams(m_policy);
            emit readOnlyChanged();
        });
    });
    connect(m_v3.get(), &V3Finder::found, this, &Session::v3Found);
    connect(m_v3.get(), &V3Finder::missed, this, &Session::v3Missed);
    m_retry.setSingleShot(true);
    connect(&m_retry, &QTimer::timeout, this, &Session::connectNow);
    m_renewal.setSingleShot(true);
    connect(&m_renewal, &QTimer::timeout, this, &Session::renewConnections);
    connect(&m_wakeWatch, &WakeWatch::woke, this, [this] {
        // A server may ban a client that repeats a refused login.
        const bool isRefused = m_tunnel && m_tunnel->hasGivenUp();
        if (m_state != State::Closed && !m_renewal.isActive() && !isRefused)
            m_renewal.start(int(QRandomGenerator::global()->bounded(longestRenewalWait)));
    });
}

Session::Session(SessionSettings settings, Services services, QObject *parent)
    : Session(std::move(settings), parent)
{
    const Link::Scope scope = scopeOf(services.keys->api());
    addLink(std::make_unique<Link>(std::move(services), scope));
    if (snapshot()) {
        m_settings.readOnly = true;
        m_settings.keepWork = false;
        m_policy.setReadOnly(true);
    }
}

Session::~Session()
{
    m_jobs.clear(); // they use the links
    close();
    wipe(m_settings.login);
    wipe(m_settings.keyPassphrase);
    wipe(m_settings.proxyPassword);
    m_monitor.reset();
    m_links.clear(); // before the network, which the links use
}

template<class Act> void Session::forEachOpenLink(Act act)
{
    for (Link *link : links()) {
        if (m_state == State::Open)
            act(*link);
    }
}

IndexCache &Session::cacheKeysIn(const QString &path)
{
    Q_ASSERT(!m_cache && m_links.empty());
    m_cache = std::make_unique<IndexCache>(path, [this] { return user(); });
    return *m_cache;
}

void Session::stopKeepingWork()
{
    if (!std::exchange(m_settings.keepWork, false))
        return;
    if (m_cache)
        m_cache->withdrawConsent();
    for (const auto &link : m_links)
        link->keys().stopKeepingWork();
    emit keepingWorkStopped();
}

void Session::setKeepsHistory(bool keeps)
{
    if (std::exchange(m_settings.keepHistory, keeps) != keeps)
        emit keepsHistoryChanged();
}

void Session::setSshAnswerer(std::shared_ptr<SshAnswerer> answerer)
{
    if (m_tunnel)
        m_tunnel->setAnswerer(std::move(answerer));
}

void Session::open()
{
    if (m_state != State::Closed)
        return;
    m_backoff.reset();
    if (m_tunnel)
        m_tunnel->start();
    if (m_links.empty())
        connectNow();
    else
        enterOpen();
}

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

void Session::enterOpen()
{
    m_lastError.reset();
    m_backoff.reset();
    const bool isFirstTime = !std::exchange(m_wasOpened, true);
    // Set the state first: slots of the feed's signals look at it, and may change it.
    m_state = State::Open;
    logState(LogCategory::Session, this, {m_state, "with", m_links.size(), "API(s)"});
    forEachOpenLink([this](Link &link) { startLink(link); });
    if (isFirstTime)
        emit opened();
    emit stateChanged();
}

void Session::startLink(Link &link) const
{
    if (m_settings.loadsKeys)
        link.start(m_settings.loadMode);
    else
        link.pulse().start();
}

void Session::setLoadMode(LoadMode mode)
{
    if (m_settings.loadMode == mode)
        return;
    m_settings.loadMode = mode;
    forEachOpenLink([mode](Link &link) { link.rights().startFeed(mode); });
}

void Session::setReadOnly(bool readOnly)
{
    const bool isUnwritable = firstLink() && !firstLink()->keys().store().features().writes;
    if (readOnly == isReadOnly() || snapshot() || (isUnwritable && !readOnly))
        return;
    m_policy.setReadOnly(readOnly);
    logState(LogCategory::Session, this, {"read-only", readOnly});
    if (readOnly)
        m_network.endWritingStreams(m_policy);
    emit readOnlyChanged();
}

void Session::setQuorumReads(bool isChosen)
{
    m_settings.quorumReads = isChosen;
    if (m_memberVersions)
        m_v2->client()->setQuorumReads(isChosen);
    emit statusChanged();
}

SnapshotInfo *Session::snapshot() const
{
    return m_links.empty() ? nullptr : m_links.front()->snapshot();
}

ClusterMonitor *Session::monitor()
{
    Link *const link = firstLink();
    if (!m_monitor && link && !snapshot() && link->members() && link->maintenance())
        m_monitor = std::make_unique<ClusterMonitor>(clusterSourcesOf(*this));
    return m_monitor.get();
}

void Session::refresh()
{
    if (m_tunnel && m_tunnel->state() == Tunnel::State::Up && m_state != State::Connecting &&
        needsRemoteFilesAgain(m_settings.tls, lastError()))
        m_tunnel->stop();
    switch (m_state) {
    case State::Closed:
        open();
        break;
    case State::Connecting:
        break;
    case State::Retrying:
        m_backoff.reset();
        if (m_tunnel)
            m_tunnel->start();
        connectNow();
        break;
    case State::Open:
        // The program of a tunnel may hang. An error from the server shows that it does not.
        if (m_tunnel && m_tunnel->state() == Tunnel::State::Up && lastError() &&
            (lastError()->kind == ErrorKind::Network || lastError()->kind == ErrorKind::Timeout))
            m_tunnel->stop();
        if (m_tunnel)
            m_tunnel->start();
        // The user may have replaced a certificate, changed a password or enabled an API in the meantime.
        (void)m_network.prepare(m_settings);
        m_v2Misses = 0;
        m_loginRefused = false;
        QMetaObject::invokeMethod(this, &Session::refreshed, Qt::QueuedConnection);
        if (wants(Profile::ApiChoice::V2))
            v2().look();
        for (Link *link : links()) {
            link->forgive();
            link->pulse().beat();
            link->rights().askAnew();
        }
        forEachOpenLink([](Link &link) { link.keys().feed().refresh(); });
        break;
    }
}

void Session::setLogin(const Login &login)
{
    m_settings.login = login;
    m_loginRefused = false;
    if (m_v2)
        m_v2->setLogin(login);
    for (Link *link : links())
        link->setLogin(login);
    if (m_state != State::Open)
        return;
    for (Link *link : links()) {
        link->rights().askAnew(); // the new login may be another user
        if (link->pulse().error())
            link->pulse().beat();
    }
    QMetaObject::invokeMethod(this, &Session::refreshed, Qt::QueuedConnection);
    forEachOpenLink([](Link &link) { link.keys().feed().refresh(); });
}

void Session::setKeyPassphrase(const QString &passphrase)
{
    wipe(m_settings.keyPassphrase);
    m_settings.keyPassphrase = passphrase;
    if (m_state == State::Retrying)
        refresh();
}

void Session::setProxyPassword(const QString &password)
{
    wipe(m_settings.proxyPassword);
    m_settings.proxyPassword = password;
    if (m_state == State::Retrying)
        refresh();
}

void Session::renewConnections()
{
    m_renewal.stop();
    logState(LogCategory::Session, this, {"renews its connections"});
    if (m_state == State::Retrying) {
        m_backoff.reset();
        connectNow();
    } else if (m_state == State::Open) {
        // The files may have been replaced. If they cannot be read, the old contents stay in use.
        (void)m_network.prepare(m_settings);
        for (Link *link : links())
            link->pulse().forget();
        m_network.dropConnections();
        forEachOpenLink([](Link &link) { link.reconnect(); });
        forEachOpenLink([](Link &link) { link.pulse().beat(); });
    }
}

void Session::switchToCluster(quint64 clusterId)
{
    setReadOnly(true);
    m_identity->switchTo(clusterId);
    renewConnections();
}

Call<QList<QUrl>> Session::learnEndpoints()
{
    Link *const link = firstLink();
    return link ? link->learnEndpoints()
                : answered<QList<QUrl>>(Error::local(QStringLiteral("the session is not open")));
}

void Session::close()
{
    if (m_tunnel)
        m_tunnel->stop();
    closeKeepingTunnel();
}

void Session::closeKeepingTunnel()
{
    m_proxyLookup.cancel();
    m_retry.stop();
    m_renewal.stop();
    m_v3->stop();
    if (m_v2)
        m_v2->stop();
    for (Link *link : links()) {
        link->stop();
    }
    if (m_state != State::Closed)
        setState(State::Closed);
}

QString Session::name() const
{
    if (!m_settings.name.isEmpty())
        return m_settings.name;
    const QString address = QString::fromUtf8(EndpointSet::hostAndPort(m_settings.endpoints.urls().value(0)));
    return m_tunnel ? QStringLiteral("%1 (%2)").arg(address, m_settings.tunnel.farEnd()) : address;
}

QUrl Session::endpointInUse() const
{
    if (const Link *link = firstLink())
        return link->endpoint();
    return m_v2 && m_settings.api == Profile::ApiChoice::V2 ? m_v2->endpoint()
                                                            : m_settings.endpoints.current();
}

QByteArray Session::user() const
{
    if (!m_settings.login.token.isEmpty())
        return TokenClaims::of(m_settings.login.token).user.toUtf8();
    return m_settings.login.user.isEmpty() ? m_network.certificateName() : m_settings.login.user.toUtf8();
}

std::vector<Link *> Session::links() const
{
    std::vector<Link *> links;
    for (const std::unique_ptr<Link> &link : m_links)
        links.push_back(link.get());
    return links;
}

Link *Session::firstLink() const
{
    return m_links.empty() ? nullptr : m_links.front().get();
}

Link *Session::linkOf(const KeySpace &keys) const
{
    const auto found = std::ranges::find(m_links, &keys, [](const auto &link) { return &link->keys(); });
    return found == m_links.end() ? nullptr : found->get();
}

Link *Session::linkOf(Api api) const
{
    const auto found = std::ranges::find(m_links, api, [](const auto &link) { return link->api(); });
    return found == m_links.end() ? nullptr : found->get();
}

const std::optional<Error> &Session::lastError() const
{
    Link *const link = firstLink();
    return link ? link->pulse().error() : m_lastError;
}

void Session::setState(State state)
{
    m_state = state;
    logState(LogCategory::Session, this, {state, "after", m_lastError});
    emit stateChanged();
}

void Session::addLink(std::unique_ptr<Link> link)
{
    Link *const added = m_links.emplace_back(std::move(link)).get();
    added->keys().useJobs(m_jobs);
    connect(&added->rights(), &SessionRights::changed, this, &Session::rightsChanged);
    connect(&added->pulse(), &StorePulse::changed, this, [this, added] { takePulse(*added); });
    connect(&added->pulse(), &StorePulse::fellSilent, this, &Session::statusChanged);
    connect(&added->keys().feed(), &LiveFeed::stateChanged, this, [this, added] { followLogin(*added); });
    connect(added, &Link::memberNamesChanged, this, &Session::statusChanged);
    connect(added, &Link::loginRefused, this, &Session::loginRefused);
    connect(added, &Link::refusingEndpointLeft, this, &Session::refusingEndpointLeft);
    connect(added, &Link::endpointChanged, this, [this, added] {
        logState(LogCategory::Session, this, {"fails over after", added->pulse().error()});
        if (m_state == State::Open)
            added->followEndpoint();
        emit endpointChanged();
    });
}

/// A session with a user finds a wrong password by its v3 login. Without a user there is no login, and v2
/// never has one; then the first refused call of the keys shows that a login is missing or wrong. If there is
/// a v3 link, only its login decides whether to ask for another password.
void Session::followLogin(Link &link)
{
    const LiveFeed &feed = link.keys().feed();
    const bool isAskedElsewhere = linkOf(Api::V3) && m_settings.login.isSet();
    if (isAskedElsewhere || m_state != State::Open || feed.state() != LiveFeed::State::Failed ||
        feed.lastError()->kind != ErrorKind::Unauthenticated || std::exchange(m_loginRefused, true))
        return;
    emit loginRefused(Error(*feed.lastError()));
}

void Session::takePulse(Link &link)
{
    const std::optional<Error> &error = link.pulse().error();
    if (error && error->kind == ErrorKind::Tls) // a certificate may have been replaced
        (void)m_network.prepare(m_settings);
    link.followPulse();
    if (link.api() == Api::V3 && m_v2Misses > 0 && m_v2Misses < mostV2Misses && wants(Profile::ApiChoice::V2))
        v2().look();
    emit statusChanged();
}

} // namespace etcdscope
