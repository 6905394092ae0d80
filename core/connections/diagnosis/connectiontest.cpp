// SPDX-License-Identifier: Apache-2.0
#include "core/connections/diagnosis/connectiontest.h"

#include "core/client/net/tls/tlsidentity.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/diagnosis/endpointtest.h"

#include <QPointer>

#include <algorithm>

namespace etcdscope {

bool ConnectionTest::EndpointResult::works() const
{
    const State read = stage(Stage::Read).state;
    return !failedStage() && (read == State::Passed || read == State::Warned);
}

std::optional<ConnectionTest::Stage> ConnectionTest::EndpointResult::failedStage() const
{
    for (int i = 0; i < stageCount; ++i) {
        if (stages[size_t(i)].state == State::Failed)
            return Stage(i);
    }
    return std::nullopt;
}

bool ConnectionTest::EndpointResult::isDone() const
{
    return std::none_of(stages.begin(), stages.end(), [](const StageResult &stage) {
        return stage.state == State::Waiting || stage.state == State::Running;
    });
}

ConnectionTest::ConnectionTest(SessionSettings settings, QObject *parent)
    : QObject(parent)
    , m_settings(std::move(settings))
{
    const auto add = [this](const QList<QUrl> &urls, bool older) {
        for (const QUrl &url : urls) {
            m_results.emplace_back();
            m_results.back().endpoint = url;
            m_results.back().isOlder = older;
            m_results.back().stages.resize(stageCount);
            if (!m_settings.tunnel.isSet())
                m_results.back().stages[size_t(Stage::Tunnel)].state = State::Skipped;
        }
    };
    add(m_settings.endpoints.urls(), false);
    if (m_settings.api != Profile::ApiChoice::V3)
        add(m_settings.olderEndpoints, true);
    m_report.setSingleShot(true);
    connect(&m_report, &QTimer::timeout, this, &ConnectionTest::report);
}

ConnectionTest::~ConnectionTest()
{
    m_tests.clear();
    wipe(m_settings.login);
    wipe(m_settings.keyPassphrase);
    wipe(m_settings.proxyPassword);
}

void ConnectionTest::start()
{
    Q_ASSERT(!m_running && m_tests.empty());
    m_running = true;
    m_identity = std::make_unique<TlsIdentity>();
    const bool needsTunnel = m_settings.tunnel.isSet() && !m_borrowedTunnel;
    const bool waitsForFiles = m_settings.tls.isOnSshHost && needsTunnel;
    if (!waitsForFiles && !loadIdentity(m_borrowedTunnel ? m_borrowedTunnel->files() : RemoteFileContents()))
        return cancel();
    if (needsTunnel)
        startTunnel();
    else
        startTests(false);
    m_report.start(0);
}

bool ConnectionTest::loadIdentity(const RemoteFileContents &remote)
{
    if (m_settings.endpoints.current().scheme() != QLatin1String("https"))
        return true;
    Result<TlsIdentity> identity = loadTlsIdentity(m_settings.tls, m_settings.keyPassphrase, remote);
    if (!identity) {
        m_settingsError = identity.error();
        return false;
    }
    *m_identity = std::move(*identity);
    return true;
}

void ConnectionTest::useTunnel(const Tunnel &running)
{
    m_borrowedTunnel = &running;
    goThrough(running);
    for (EndpointResult &result : m_results)
        result.stages[size_t(Stage::Tunnel)].state = State::Passed;
}

void ConnectionTest::goThrough(const Tunnel &tunnel)
{
    const QNetworkProxy gate = tunnel.proxy();
    m_settings.proxy = {.kind = ProxySettings::Kind::Socks5,
                        .host = gate.hostName(),
                        .port = gate.port(),
                        .user = gate.user()};
    m_settings.proxyPassword = gate.password();
}

void ConnectionTest::startTunnel()
{
    m_tunnel = makeTunnel(m_settings);
    goThrough(*m_tunnel);
    for (EndpointResult &result : m_results)
        result.stages[size_t(Stage::Tunnel)].state = State::Running;
    connect(m_tunnel.get(), &Tunnel::stateChanged, this, &ConnectionTest::followTunnel);
    connect(m_tunnel.get(), &Tunnel::failureChanged, this, &ConnectionTest::followTunnel);
    m_tunnelClock.start();
    m_tunnel->setAnswerer(m_answerer);
    m_tunnel->start();
}

void ConnectionTest::followTunnel()
{
    if (m_tunnel->failure())
        m_tunnelFailure = m_tunnel->failure();
    const bool isUp = m_tunnel->state() == Tunnel::State::Up;
    if (!isUp)
        m_tunnel->stop(); // a test does not try again
    m_report.start(0);
    if (!m_tests.empty())
        return;
    for (EndpointResult &result : m_results) {
        StageResult &stage = result.stages[size_t(Stage::Tunnel)];
        stage.state = State::Passed;
        stage.microseconds = m_tunnelClock.nsecsElapsed() / 1000;
        if (!isUp)
            blameTunnel(result);
    }
    if (!isUp)
        return;
    if (!m_settings.tls.isOnSshHost || loadIdentity(m_tunnel->files()))
        return startTests(false);
    m_tunnel->stop();
    m_tunnel.release()->deleteLater(); // its signal is still running
    cancel();
}

/// A tunnel starts before it knows where it shall lead. So some of its failures show only in a later stage,
/// as a connection that is refused or closed.
void ConnectionTest::blameTunnel(EndpointResult &result) const
{
    std::optional<TunnelFailure> failure = m_borrowedTunnel ? m_borrowedTunnel->failure() : m_tunnelFailure;
    const bool isKubectl = m_settings.tunnel.kind == TunnelSettings::Kind::Kubectl;
    if (!failure && isKubectl && &result != m_results.data())
        failure = {.kind = m_settings.tunnel.kind, .cause = TunnelFailure::Cause::NotForwarded};
    if (!failure)
        return;
    for (StageResult &stage : result.stages) {
        if (&stage != result.stages.data())
            stage = {.state = State::Skipped, .error = {}, .tunnel = {}};
    }
    StageResult &stage = result.stages[size_t(Stage::Tunnel)];
    stage.state = State::Failed;
    stage.cause = Cause::TunnelFailed;
    stage.error = failure->toError();
    stage.tunnel = failure;
}

void ConnectionTest::startTests(bool older)
{
    const size_t before = m_tests.size();
    for (const EndpointResult &blank : m_results) {
        if (blank.isOlder != older)
            continue;
        m_tests.push_back(std::make_unique<EndpointTest>(m_settings, *m_identity, blank));
        connect(m_tests.back().get(), &EndpointTest::changed, this, [this] { m_report.start(0); });
    }
    for (size_t i = before; i < m_tests.size(); ++i)
        m_tests[i]->start();
}

/// No password goes to a port that nobody named where a named one is that of the cluster, and nobody waits
/// for a port that a firewall swallows.
void ConnectionTest::goOnWithOlder()
{
    const bool speaks = std::ranges::any_of(m_results, [](const EndpointResult &result) {
        const State http = result.stage(Stage::Http).state;
        return http == State::Passed || http == State::Warned;
    });
    if (!speaks) {
        startTests(true);
        return;
    }
    for (EndpointResult &result : m_results) {
        if (result.isOlder) {
            for (StageResult &stage : result.stages)
                stage.state = State::Skipped;
        }
    }
}

void ConnectionTest::cancel()
{
    if (!m_running)
        return;
    takeResults();
    m_tests.clear();
    m_tunnel.reset();
    for (EndpointResult &result : m_results) {
        for (StageResult &stage : result.stages) {
            if (stage.state == State::Waiting || stage.state == State::Running)
                stage.state = State::Skipped;
        }
    }
    m_report.start(0);
}

int ConnectionTest::firstFailing() const
{
    for (const EndpointResult *result : deciding()) {
        if (result->failedStage())
            return int(result - m_results.data());
    }
    return -1;
}

std::vector<const ConnectionTest::EndpointResult *> ConnectionTest::deciding() const
{
    const bool olderDecide = std::ranges::none_of(
        m_results, [](const EndpointResult &result) { return !result.isOlder && result.works(); });
    std::vector<const EndpointResult *> asked;
    std::vector<const EndpointResult *> older;
    for (const EndpointResult &result : m_results) {
        if (!result.isOlder)
            asked.push_back(&result);
        else if (olderDecide && result.works())
            older.push_back(&result);
    }
    return older.empty() ? asked : older;
}

void ConnectionTest::takeResults()
{
    for (size_t i = 0; i < m_tests.size(); ++i) {
        m_results[i] = m_tests[i]->result();
        if (const auto failed = m_results[i].failedStage(); failed && *failed <= Stage::Http)
            blameTunnel(m_results[i]);
    }
}

void ConnectionTest::report()
{
    takeResults();
    const auto areDone = [this](size_t count) {
        return std::all_of(m_results.begin(), m_results.begin() + std::ptrdiff_t(count),
                           [](const EndpointResult &result) { return result.isDone(); });
    };
    if (!m_tests.empty() && m_tests.size() < m_results.size() && areDone(m_tests.size()))
        goOnWithOlder();
    const bool isDone = areDone(m_results.size());
    if (isDone) {
        m_running = false;
        m_tests.clear();
        m_tunnel.reset();
    }
    const QPointer<ConnectionTest> alive(this);
    emit changed();
    if (alive && isDone)
        emit finished();
}

} // namespace etcdscope
