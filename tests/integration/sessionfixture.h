// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/session/session.h"
#include "tests/support/etcdserver.h"

#include <QMap>
#include <QMetaEnum>
#include <QSignalSpy>
#include <QTest>

#include <memory>

namespace etcdscope {

[[nodiscard]] inline SessionSettings settingsFor(const QList<QUrl> &urls)
{
    QStringList texts;
    for (const QUrl &url : urls)
        texts << url.toString();
    SessionSettings settings;
    settings.endpoints = std::move(EndpointSet::parse(texts)).value();
    settings.transport = Transport::Grpc;
    return settings;
}

/// Runs to its end.
[[nodiscard]] inline std::unique_ptr<ConnectionTest> tested(const SessionSettings &settings)
{
    auto test = std::make_unique<ConnectionTest>(settings);
    QSignalSpy finished(test.get(), &ConnectionTest::finished);
    test->start();
    if (!QTest::qWaitFor([&] { return !finished.isEmpty(); }, 60'000))
        qWarning("the connection test did not end");
    return test;
}

/// Null for a cause that says no more than Cause::TlsFailed.
[[nodiscard]] inline const char *tlsCauseName(TlsCause cause)
{
    const QMap<TlsCause, const char *> names{
        {TlsCause::Expired, "CertificateExpired"},
        {TlsCause::NotYetValid, "CertificateNotYetValid"},
        {TlsCause::WrongName, "WrongName"},
        {TlsCause::UnknownAuthority, "UnknownAuthority"},
        {TlsCause::SelfSigned, "SelfSigned"},
        {TlsCause::Revoked, "CertificateRevoked"},
        {TlsCause::BadSignature, "BadSignature"},
        {TlsCause::WrongUsage, "WrongUsage"},
        {TlsCause::TooWeak, "TooWeak"},
        {TlsCause::NotAccepted, "CertificateNotAccepted"},
        {TlsCause::ClientCertificateRequired, "ClientCertificateRequired"},
        {TlsCause::ClientCertificateRefused, "ClientCertificateRefused"},
        {TlsCause::ClientCertificateForServers, "ClientCertificateForServers"},
        {TlsCause::NotTls, "NotTls"}};
    return names.value(cause);
}

/// "Tls WrongName", or "works" with what was warned of.
[[nodiscard]] inline QString outcome(const ConnectionTest::EndpointResult &result)
{
    const auto word = [](auto value) {
        return QString::fromLatin1(QMetaEnum::fromType<decltype(value)>().valueToKey(int(value)));
    };
    if (const auto failed = result.failedStage()) {
        const ConnectionTest::StageResult &stage = result.stage(*failed);
        const char *const ofTls = tlsCauseName(stage.tlsCause());
        return word(*failed) + QLatin1Char(' ') + (ofTls ? QString::fromLatin1(ofTls) : word(stage.cause));
    }
    QString text = result.works() ? QStringLiteral("works") : QStringLiteral("undecided");
    for (const ConnectionTest::StageResult &stage : result.stages) {
        if (stage.state == ConnectionTest::State::Warned)
            text += QLatin1Char(' ') + word(stage.cause);
    }
    return text;
}

[[nodiscard]] inline QString outcome(const SessionSettings &settings)
{
    return outcome(tested(settings)->results().front());
}

[[nodiscard]] inline bool isLive(Session &session)
{
    return session.firstLink() && session.firstLink()->keys().feed().state() == LiveFeed::State::Live;
}

/// Users, roles and authentication of a server; every command after enable() needs root's password.
class EtcdAccounts
{
public:
    explicit EtcdAccounts(EtcdServer &server)
        : m_server(server)
    {
    }
    [[nodiscard]] bool add(const QByteArray &user, const QByteArray &password, const QByteArray &role)
    {
        return run({"user", "add", user + ':' + password}) && run({"user", "grant-role", user, role});
    }
    [[nodiscard]] bool addWithoutPassword(const QByteArray &user, const QByteArray &role)
    {
        return run({"user", "add", user, "--no-password"}) && run({"user", "grant-role", user, role});
    }
    [[nodiscard]] bool addRole(const QByteArray &role, const QByteArray &prefix)
    {
        return run({"role", "add", role}) &&
               run({"role", "grant-permission", role, "--prefix=true", "readwrite", prefix});
    }
    /// With a user root, whose password is "rootpw".
    [[nodiscard]] bool enable()
    {
        return run({"user", "add", "root:rootpw"}) && run({"user", "grant-role", "root", "root"}) &&
               run({"auth", "enable"});
    }
    bool run(QByteArrayList arguments, bool asRoot = false)
    {
        if (asRoot)
            arguments.prepend("--user=root:rootpw");
        bool ok = false;
        (void)m_server.etcdctl(arguments, {}, &ok);
        return ok;
    }

private:
    EtcdServer &m_server;
};

} // namespace etcdscope
