// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/connectadvice.h"

#include "core/client/net/tls/tlscause.h"
#include "core/client/net/transporterror.h"
#include "core/client/tunnel/tunnel.h"
#include "core/connections/diagnosis/connectioncause.h"
#include "ui/connections/diagnosis/testtext.h"
#include "ui/connections/tlstext.h"
#include "ui/connections/tokentext.h"
#include "ui/text/connections/tunneltext.h"
#include "ui/text/errortext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace etcdscope {

namespace {

struct AdviceText
{
    Q_DECLARE_TR_FUNCTIONS(ConnectAdvice)
};

std::function<void(Profile &)> withTls(bool isSecure)
{
    return [isSecure](Profile &profile) {
        static const QRegularExpression scheme(QStringLiteral("^(http|unix)s?:"));
        for (QString &address : profile.endpoints) {
            if (!address.contains(scheme))
                address.prepend(u"http://");
            address.replace(scheme, isSecure ? QStringLiteral("\\1s:") : QStringLiteral("\\1:"));
        }
    };
}

void adviseOnTrust(ConnectAdvice &advice, const ConnectionTest::EndpointResult &result,
                   const TlsSettings &tls)
{
    advice.parts = {ConnectForm::Part::Certificates};
    if (result.chain.isEmpty())
        return;
    if (result.stage(ConnectionTest::Stage::Tls).tlsCause() == TlsCause::SelfSigned) {
        advice.remedy = AdviceText::tr(
            "Choose its file as the CA certificate, or check and accept it with Show Certificate.");
    } else {
        advice.cause = AdviceText::tr("This server's certificate was issued by “%1”.")
                           .arg(issuerText(result.chain.first()));
        advice.remedy = tls.authorityFile.isEmpty()
                            ? AdviceText::tr("Choose that CA's file.")
                            : AdviceText::tr("The file below does not have that CA. Choose that CA's file.");
    }
    if (result.asksForCertificate)
        advice.remedy += u' ' + AdviceText::tr("The server also asks for a client certificate.");
}

void adviseOnTls(ConnectAdvice &advice, TlsCause cause, const ConnectionTest::EndpointResult &result,
                 const TlsSettings &tls)
{
    using enum ConnectForm::Part;
    switch (cause) {
    case TlsCause::UnknownAuthority:
    case TlsCause::SelfSigned:
        adviseOnTrust(advice, result, tls);
        break;
    case TlsCause::WrongName:
        advice.parts = {ServerName, Address};
        if (const QString names = validNames(result.chain.value(0));
            !names.isEmpty() && !result.chain.first().subjectAlternativeNames().isEmpty())
            advice.remedy =
                AdviceText::tr("Use one of its names as the address, or as the server name: %1.").arg(names);
        break;
    case TlsCause::Expired:
    case TlsCause::NotYetValid:
    case TlsCause::Revoked:
    case TlsCause::NotAccepted:
    case TlsCause::WrongUsage:
        break; // no field helps: the server's certificate must change
    default:
        advice.parts = {cause == TlsCause::NotTls ? Address : Certificates};
    }
}

void offerProxy(ConnectAdvice &advice, const QUrl &url)
{
    const std::optional<ProxySettings> proxy = proxySettingsOf(url);
    if (!proxy)
        return;
    advice.remedy = QString(advice.remedy + u' ' + unusedProxySentence(url)).trimmed();
    advice.fixText = AdviceText::tr("Use Proxy %1").arg(url.adjusted(QUrl::RemoveUserInfo).authority());
    advice.fix = [chosen = *proxy](Profile &profile) { profile.proxy = chosen; };
    advice.isFixRisky = true;
}

} // namespace

ConnectAdvice adviceFor(const ConnectionTest::EndpointResult &result, const SessionSettings &tried)
{
    using enum ConnectForm::Part;
    using Cause = ConnectionTest::Cause;
    const ConnectionTest::StageResult &stage =
        result.stage(result.failedStage().value_or(ConnectionTest::Stage::Tcp));
    const Error error = stage.error.value_or(Error());
    ConnectAdvice advice{.cause = causeText(stage), .remedy = remedyText(stage)};
    switch (stage.cause) {
    case Cause::TunnelFailed:
        advice.parts = {Tunnel, Address};
        break;
    case Cause::ProxyFailed:
        if (isOfProxyLogin(error) && !tried.proxy.user.isEmpty()) {
            advice.parts = {ProxyPassword};
        } else if (stage.proxy) {
            advice.parts = {Address};
            advice.fixText = AdviceText::tr("Connect &Without Proxy");
            advice.fix = [](Profile &profile) { profile.proxy.kind = ProxySettings::Kind::None; };
        }
        break;
    case Cause::BadTlsFile:
        // For local files, the fields already show the problem, so no remedy is needed.
        advice.remedy = tried.tls.isOnSshHost ? errorSentence(error) : QString();
        advice.parts = {Certificates};
        break;
    case Cause::TlsFailed:
        adviseOnTls(advice, stage.tlsCause(), result, tried.tls);
        break;
    case Cause::TlsServer:
        advice.remedy = AdviceText::tr("If the cluster has a CA of its own, choose its files first.");
        advice.parts = {Certificates};
        advice.fixText = AdviceText::tr("Use &https");
        advice.fix = withTls(true);
        break;
    case Cause::PlainServer:
        advice.remedy = AdviceText::tr("With http, keys and passwords are sent unencrypted.");
        advice.parts = {Address};
        advice.fixText = AdviceText::tr("Use &http");
        advice.fix = withTls(false);
        break;
    case Cause::NotEtcd:
    case Cause::Redirected:
        advice.parts = {BasePath, Address};
        break;
    case Cause::NoGrpc:
    case Cause::NoGateway:
    case Cause::NoV2:
    case Cause::GrpcPort:
        advice.remedy.clear();
        advice.parts = {Address};
        advice.fixText = AdviceText::tr("&Detect the API");
        advice.fix = [](Profile &profile) {
            profile.api = Profile::ApiChoice::Auto;
            profile.transport = Transport::Auto;
        };
        break;
    case Cause::LoginRequired:
        return {.cause = AdviceText::tr("The cluster requires a user name and password."),
                .remedy = {},
                .parts = {Login}};
    case Cause::TokenRefused:
        return {.cause =
                    error.v2Code != 0
                        ? AdviceText::tr(
                              "The v2 API does not accept tokens. Sign in with a user name and password.")
                        : refusedTokenText(tried.login.token),
                .remedy = {},
                .parts = {Login}};
    case Cause::CertificateIsNoUser:
        advice.parts = {Login, Certificates};
        break;
    case Cause::WrongPassword:
    case Cause::CommonNameThroughGateway:
    case Cause::RefusedByV2:
    case Cause::PermissionDenied:
        advice.parts = {Login};
        break;
    default:
        advice.parts = {Address};
        advice.mayNeedTunnel = result.failedStage() <= ConnectionTest::Stage::Tcp;
        if (const QString hint = lostQuorumHint(error); !hint.isEmpty())
            advice.remedy = hint;
        if (advice.mayNeedTunnel)
            offerProxy(advice, unusedProxyOf(tried, result.endpoint));
    }
    return advice;
}

ConnectionTest::EndpointResult resultOfError(const Session &session, const Error &error)
{
    using Cause = ConnectionTest::Cause;
    using Step = ConnectionTest::Stage;
    ConnectionTest::StageResult failure{
        .state = ConnectionTest::State::Failed, .cause = causeOfError(error), .error = error, .tunnel = {}};
    Step failed = error.kind == ErrorKind::Tls ? Step::Tls : Step::Tcp;
    const Login &login = session.settings().login;
    if (const TunnelFailure *const tunnel = tunnelFailure(session)) {
        failed = Step::Tunnel;
        failure.cause = Cause::TunnelFailed;
        failure.tunnel = *tunnel;
    } else if (session.firstLink()) {
        failed = Step::Authentication;
        failure.cause = error.kind != ErrorKind::Unauthenticated ? Cause::CertificateIsNoUser
                        : !login.token.isEmpty()                 ? Cause::TokenRefused
                        : login.user.isEmpty()                   ? Cause::LoginRequired
                        : error.v2Code != 0                      ? Cause::RefusedByV2
                                                                 : Cause::WrongPassword;
        if (failure.cause == Cause::CertificateIsNoUser)
            failure.error->detail = QString::fromUtf8(session.user());
    } else if (error.kind == ErrorKind::Local && error.tlsCause != TlsCause::None) {
        failed = Step::Tls;
        failure.cause = Cause::BadTlsFile;
    } else if (const auto proxy = proxyRouteOf(session.settings(), session.endpointInUse());
               isOfProxyLogin(error) ||
               (proxy && error.kind == ErrorKind::Network && error.fate == RequestFate::NotSent)) {
        failure.cause = Cause::ProxyFailed;
        failure.proxy = proxy;
    } else if (failure.cause == Cause::ConnectionClosed) {
        failure.cause = Cause::Other; // ConnectionClosed may be wrong: the error can also mean "refused"
    }

    ConnectionTest::EndpointResult result;
    result.endpoint = session.endpointInUse();
    result.stages.resize(ConnectionTest::stageCount);
    for (size_t i = 0; i < size_t(failed) && failure.cause != Cause::BadTlsFile; ++i)
        result.stages[i].state = ConnectionTest::State::Passed;
    result.stages[size_t(failed)] = failure;
    return result;
}

const ConnectionTest::EndpointResult *furthestOf(const ConnectionTest &test)
{
    const std::vector<const ConnectionTest::EndpointResult *> all = test.deciding();
    const auto furthest = std::ranges::max_element(all, {}, [](const ConnectionTest::EndpointResult *result) {
        if (const auto failed = result->failedStage())
            return int(*failed);
        return int(std::ranges::find(result->stages, ConnectionTest::State::Waiting,
                                     &ConnectionTest::StageResult::state) -
                   result->stages.begin());
    });
    return furthest == all.end() ? nullptr : *furthest;
}

} // namespace etcdscope
