// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connectattempt.h"

#include "core/client/tunnel/tunnel.h"
#include "core/connections/profiles/secretkeeper.h"
#include "core/connections/session/profilesettings.h"
#include "ui/connections/connectadvice.h"
#include "ui/connections/diagnosis/testreport.h"
#include "ui/text/connections/tunneltext.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr std::chrono::milliseconds verdictPatience(700);

/// Whether the test's result is good enough to open the cluster. Overloaded or leaderless clusters count.
bool isReached(const ConnectionTest::EndpointResult &result)
{
    const auto failed = result.failedStage();
    if (!failed || *failed < ConnectionTest::Stage::Authentication)
        return result.works();
    const ConnectionTest::Cause cause = result.stage(*failed).cause;
    return cause == ConnectionTest::Cause::NoLeader || cause == ConnectionTest::Cause::Overloaded;
}

/// Whether retrying is useless until the user changes a TLS setting. etcd logs a warning for each attempt.
bool needsOtherTlsSettings(const ConnectionTest::EndpointResult *result)
{
    using enum TlsCause;
    const auto failed = result->failedStage();
    if (!failed)
        return false;
    const ConnectionTest::StageResult &stage = result->stage(*failed);
    const QList causes{UnknownAuthority,
                       SelfSigned,
                       BadSignature,
                       WrongName,
                       TooWeak,
                       NotAccepted,
                       ClientCertificateRequired,
                       ClientCertificateRefused,
                       ClientCertificateForServers};
    return stage.cause == ConnectionTest::Cause::TlsServer ||
           stage.cause == ConnectionTest::Cause::PlainServer || causes.contains(stage.tlsCause());
}

ConnectionTest::EndpointResult blankResult(const QUrl &endpoint)
{
    ConnectionTest::EndpointResult result;
    result.endpoint = endpoint;
    result.stages.resize(ConnectionTest::stageCount);
    return result;
}

/// Whether a test of `wanted` can reuse the tunnel of a session with `running`, which saves a second login.
bool sharesTunnel(const SessionSettings &running, const SessionSettings &wanted)
{
    const auto firstOf = [](const SessionSettings &settings) {
        return EndpointSet::hostAndPort(settings.endpoints.urls().value(0));
    };
    const bool hasNeededFiles = !wanted.tls.isOnSshHost || running.tls == wanted.tls;
    return running.tunnel == wanted.tunnel && hasNeededFiles &&
           (wanted.tunnel.kind == TunnelSettings::Kind::Ssh || firstOf(running) == firstOf(wanted));
}

} // namespace

ConnectAttempt::ConnectAttempt(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_tried(session.settings())
    , m_result(blankResult(session.endpointInUse()))
    , m_admission(session.firstLink() ? Admission::Granted : Admission::Pending)
{
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        if (m_session.lastError() && !m_session.firstLink())
            reportFailure(resultOfError(m_session, *m_session.lastError()));
    });
    connect(&session, &Session::stateChanged, this, &ConnectAttempt::updateFromSession);
    connect(&session, &Session::rightsChanged, this, &ConnectAttempt::updateAdmission);
    connect(&session, &Session::opened, this, [this] {
        const LiveFeed &feed = m_session.firstLink()->keys().feed();
        connect(&feed, &LiveFeed::stateChanged, this, &ConnectAttempt::updateAdmission);
        connect(&feed, &LiveFeed::firstRows, this, &ConnectAttempt::updateAdmission);
        if (!isForEnteredSettings())
            m_test.reset();
    });
}

ConnectAttempt::~ConnectAttempt()
{
    wipe(m_tried.login);
    wipe(m_tried.keyPassphrase);
    wipe(m_tried.proxyPassword);
}

void ConnectAttempt::setTestsAutomatically(bool isAutomatic)
{
    if (std::exchange(m_isAutomatic, isAutomatic) != isAutomatic && isAutomatic)
        updateFromSession();
}

Result<void> ConnectAttempt::start(const Profile &profile, const ProfileSecrets &typed)
{
    Result<SessionSettings> made = sessionSettings(profile);
    if (!made)
        return made.error();
    const SessionSettings &own = m_session.settings();
    const Profile before = profileOf(own);
    SessionSettings settings = own;
    if (profile.endpoints != before.endpoints) {
        settings.endpoints = made->endpoints;
        settings.olderEndpoints = made->olderEndpoints;
    }
    settings.api = made->api;
    settings.transport = made->transport;
    settings.basePath = made->basePath;
    settings.tls = made->tls;
    settings.tunnel = made->tunnel;
    settings.proxy = made->proxy;
    settings.keyPassphrase = typed.passphrase.value_or(own.keyPassphrase);
    settings.proxyPassword = typed.proxyPassword.value_or(own.proxyPassword);
    const Login known = SecretKeeper::isForOthers(profile, before) ? Login() : own.login;
    settings.login = {};
    if (profile.usesToken)
        settings.login.token = typed.token.value_or(known.token);
    else if (!profile.user.isEmpty() && (typed.password || known.user == profile.user))
        settings.login = {.user = profile.user, .password = typed.password.value_or(known.password)};

    const bool hasOtherSecrets =
        settings.login.password != own.login.password || settings.login.token != own.login.token ||
        settings.keyPassphrase != own.keyPassphrase || settings.proxyPassword != own.proxyPassword;
    const bool needsTest = m_session.firstLink() || profileOf(settings) != before || hasOtherSecrets;
    m_tried = std::move(settings);
    m_phase = needsTest ? Phase::TestingInput : Phase::Retrying;
    m_patience.stop();
    if (needsTest) {
        startTest();
    } else {
        m_test.reset();
        m_explained.clear();
        m_session.refresh();
    }
    emit changed();
    return {};
}

void ConnectAttempt::stop()
{
    m_test.reset();
    m_patience.stop();
    endPhase();
    for (ConnectionTest::StageResult &stage : m_result.stages) {
        if (stage.state == ConnectionTest::State::Running)
            stage.state = ConnectionTest::State::Waiting;
    }
    if (!m_session.firstLink())
        m_session.close();
    emit changed();
}

void ConnectAttempt::endLockout(bool isForGood)
{
    if (isForGood || isLockedOut())
        setAdmission(isForGood ? Admission::Granted : Admission::Pending);
}

bool ConnectAttempt::lockOutIfNoKeys(const Error &error)
{
    // Without a login, the refusal may concern only the second API (v2 or v3). Ignore it if the first works.
    Link *const link = m_session.firstLink();
    if (m_admission == Admission::Granted || !link ||
        (!m_session.settings().login.isSet() && link->keys().feed().state() != LiveFeed::State::Failed))
        return false;
    if (m_admission == Admission::Pending) {
        m_test.reset();
        m_tried = m_session.settings();
        setAdmission(Admission::LockedOut);
        // Report it without a ConnectionTest, because a server may ban a client that repeats a refused login.
        reportFailure(resultOfError(m_session, error));
    }
    return true;
}

QString ConnectAttempt::details() const
{
    if (m_test)
        return testReport(*m_test);
    const auto failed = m_result.failedStage();
    return failed ? m_result.stage(*failed).error.value_or(Error()).toString() : QString();
}

void ConnectAttempt::updateFromSession()
{
    if (m_session.firstLink())
        return;
    if (m_session.state() == Session::State::Retrying && !isForEnteredSettings() &&
        (m_isAutomatic || awaitsResult())) {
        diagnoseError(m_session.lastError().value_or(Error()));
    } else if (m_session.state() == Session::State::Connecting && m_explained.isEmpty() &&
               !isForEnteredSettings()) {
        const bool awaitsTunnel = m_session.tunnel() && m_session.tunnel()->state() != Tunnel::State::Up;
        m_result = blankResult(m_session.endpointInUse());
        m_result.stages[size_t(ConnectionTest::Stage::Tunnel)].state = ConnectionTest::State::Passed;
        m_result.stages[size_t(awaitsTunnel ? ConnectionTest::Stage::Tunnel : ConnectionTest::Stage::Tcp)]
            .state = ConnectionTest::State::Running;
    }
    emit changed();
}

void ConnectAttempt::updateAdmission()
{
    Link *const link = m_session.firstLink();
    if (m_admission == Admission::Granted || !link)
        return;
    const LiveFeed &feed = link->keys().feed();
    if (feed.state() == LiveFeed::State::Live || (feed.loadedKeys() > 0 && !feed.isFromCache())) {
        setAdmission(Admission::Granted);
        if (m_phase == Phase::Retrying) {
            endPhase();
            emit settingsWorked();
        }
    } else if (feed.state() == LiveFeed::State::Failed) {
        const Error error = feed.lastError().value_or(Error());
        const bool usesCertificate = !m_session.settings().login.isSet() && !m_session.user().isEmpty();
        // If reading its own permissions gives NotFound, the client certificate's name is not an etcd user.
        const bool isNoUser = error.kind == ErrorKind::PermissionDenied && usesCertificate &&
                              link->rights().error() && link->rights().error()->kind == ErrorKind::NotFound;
        if (error.kind == ErrorKind::Unauthenticated || isNoUser)
            (void)lockOutIfNoKeys(error);
    }
}

void ConnectAttempt::diagnoseError(const Error &error)
{
    const TunnelFailure *const tunnel = tunnelFailure(m_session);
    const QString kind = tunnel ? tunnelSentence(*tunnel)
                                : QStringLiteral("%1 %2").arg(int(error.kind)).arg(int(error.tlsCause));
    if (m_explained.contains(kind) || isTesting())
        return;
    m_explained.insert(kind);
    const ConnectionTest::EndpointResult known = resultOfError(m_session, error);
    const ConnectionTest::Cause cause =
        known.stage(known.failedStage().value_or(ConnectionTest::Stage::Tcp)).cause;
    if (tunnel || cause == ConnectionTest::Cause::BadTlsFile || cause == ConnectionTest::Cause::ProxyFailed) {
        m_test.reset();
        reportFailure(known);
        return;
    }
    m_patience.start(verdictPatience);
    startTest();
}

void ConnectAttempt::startTest()
{
    m_test = std::make_unique<ConnectionTest>(m_tried);
    const Tunnel *const tunnel = m_session.tunnel();
    if (tunnel && tunnel->state() == Tunnel::State::Up && sharesTunnel(m_session.settings(), m_tried))
        m_test->useTunnel(*tunnel);
    else if (m_tried.tunnel.isSet() && awaitsResult() && m_makeAnswerer)
        m_test->setSshAnswerer(m_makeAnswerer(m_tried));
    // Queued, because the slot may delete this test or start the next one.
    connect(m_test.get(), &ConnectionTest::changed, this, &ConnectAttempt::updateFromTest,
            Qt::QueuedConnection);
    m_test->start();
}

void ConnectAttempt::updateFromTest()
{
    const ConnectionTest::EndpointResult *const furthest = m_test ? furthestOf(*m_test) : nullptr;
    if (!furthest)
        return;
    if (std::ranges::any_of(m_test->results(), isReached)) {
        m_test.reset();
        if (isForEnteredSettings()) {
            endPhase();
            emit settingsWorked();
        } else if (!m_session.firstLink()) {
            m_session.refresh(); // the test has succeeded, so let the session retry now
        }
    } else if (const std::optional<Error> &error = m_test->settingsError()) {
        ConnectionTest::EndpointResult result = blankResult(furthest->endpoint);
        result.stages[size_t(ConnectionTest::Stage::Tls)] = {.state = ConnectionTest::State::Failed,
                                                             .cause = ConnectionTest::Cause::BadTlsFile,
                                                             .error = error,
                                                             .tunnel = {}};
        reportFailure(result);
    } else if (const auto failed = furthest->failedStage();
               failed &&
               (!m_test->isRunning() || (*failed > ConnectionTest::Stage::Tcp && !isForEnteredSettings()))) {
        const bool isReported = m_result.failedStage() == failed && m_result.chain == furthest->chain &&
                                m_result.stage(*failed).cause == furthest->stage(*failed).cause &&
                                m_result.stage(*failed).tlsCause() == furthest->stage(*failed).tlsCause();
        if (!isReported || awaitsResult() || m_patience.isActive())
            reportFailure(*furthest);
    } else if (!failed && (isForEnteredSettings() || m_patience.isActive())) {
        m_result = *furthest;
    }
    const bool hasVerdict = m_test && !m_test->isRunning() && !isForEnteredSettings();
    if (hasVerdict && std::ranges::all_of(m_test->deciding(), needsOtherTlsSettings)) {
        m_explained.clear();
        m_session.closeKeepingTunnel();
    }
    emit changed();
}

void ConnectAttempt::reportFailure(const ConnectionTest::EndpointResult &result)
{
    m_patience.stop();
    m_result = result;
    const bool isAsked = awaitsResult();
    endPhase();
    emit failed(isAsked);
    emit changed();
}

void ConnectAttempt::endPhase()
{
    m_phase = isForEnteredSettings() ? Phase::InputTested : Phase::Watching;
}

void ConnectAttempt::setAdmission(Admission admission)
{
    const bool wasLockedOut = isLockedOut();
    m_admission = admission;
    if (isLockedOut() != wasLockedOut)
        emit lockoutChanged();
}

} // namespace etcdscope
