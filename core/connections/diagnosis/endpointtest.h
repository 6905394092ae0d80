// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/client/net/hostconnector.h"
#include "core/client/net/tls/tlsidentity.h"
#include "core/client/rpc/channelprobe.h"
#include "core/client/rpc/clusterchannel.h"
#include "core/client/v3/v3keystore.h"
#include "core/connections/diagnosis/connectiontest.h"
#include "core/connections/diagnosis/endpointroute.h"
#include "core/connections/diagnosis/portinspection.h"
#include "core/connections/session/v2finder.h"
#include "core/store/accessrights.h"

#include <QElapsedTimer>
#include <QSslSocket>
#include <QTimer>

#include <functional>
#include <memory>

namespace etcdscope {

/// Runs the stages of a ConnectionTest for one endpoint. When TLS or HTTP has failed, a PortInspection finds
/// the cause. Owned by the ConnectionTest; destroying it stops the test. changed() is emitted from the event
/// loop.
class EndpointTest final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EndpointTest)

public:
    using Stage = ConnectionTest::Stage;
    using State = ConnectionTest::State;
    using Cause = ConnectionTest::Cause;

    EndpointTest(const SessionSettings &settings, const TlsIdentity &identity,
                 const ConnectionTest::EndpointResult &blank);
    ~EndpointTest() override;

    void start() { lookUp(); }
    [[nodiscard]] const ConnectionTest::EndpointResult &result() const { return m_result; }

signals:
    void changed();

private:
    void lookUp();
    void connectTcp();
    void shakeHands();
    void handshakeFailed();
    void lookForCertificateRequest(const Error &refusal);
    void speak();
    void speakV2(const std::optional<Error> &errorOfV3);
    void lookForV2(const std::function<void(const std::optional<Error> &)> &next);
    void speechFailed(const Error &error);
    [[nodiscard]] PortInspection &inspectPort();
    void askVersion();
    void authenticate();
    void authenticated();
    void authenticateByV2();
    void readOneByV2();
    void findLeaderByV2();
    void readOne();
    void listOne();
    void readFailed(const Error &error);
    void readDenied(const Error &error);
    void watchOne();

    [[nodiscard]] ConnectionTest::StageResult &at(Stage stage) { return m_result.stages[size_t(stage)]; }
    void begin(Stage stage);
    void pass(Stage stage, Cause cause = Cause::None);
    void skip(Stage stage);
    void fail(Stage stage, Cause cause, const Error &error);
    void finish(Stage stage, State state, Cause cause);
    void limit(Stage stage);
    void dropSocket();
    [[nodiscard]] Profile::ApiChoice wantedApi() const
    {
        return m_result.isOlder ? Profile::ApiChoice::V2 : m_settings.api;
    }

    const SessionSettings &m_settings;
    const TlsIdentity &m_identity;
    ConnectionTest::EndpointResult m_result;
    EndpointRoute m_route;
    std::unique_ptr<PortInspection> m_inspection;
    std::unique_ptr<HostConnector> m_connector;
    std::shared_ptr<QSslSocket> m_socket; // may be released in its own slots
    std::shared_ptr<Channel> m_channel;
    std::shared_ptr<ClusterChannel> m_cluster;
    std::unique_ptr<KeyStore> m_store;
    std::unique_ptr<Listing> m_listing;
    std::unique_ptr<ChangeStream> m_changes;
    std::unique_ptr<V2Finder> m_v2; // null unless v2 is wanted
    Call<v2::Response> m_v2Call;
    Call<void> m_proxyLookup;
    Call<AccessRights> m_rights;
    bool m_speaksV2 = false; // and not v3
    Call<std::shared_ptr<Channel>> m_probe;
    QTimer m_limit;
    QTimer m_tell;
    QElapsedTimer m_clock;
    int m_lookup = -1;
};

} // namespace etcdscope
