// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"
#include "core/connections/session/sessionsettings.h"

#include <QObject>

#include <memory>
#include <optional>

namespace etcdscope {

class NetworkAccess;

/// Finds out whether a cluster serves the v2 API, and how to reach it.
class V2Finder final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(V2Finder)

public:
    /// `network` is for calls and `polls` for long polls. Both are borrowed and must outlive this object.
    V2Finder(NetworkAccess &network, NetworkAccess &polls, const SessionSettings &settings,
             QObject *parent = nullptr);
    ~V2Finder() override;

    /// Starts the search; does nothing while one is running. Ends with found() or missed(). The first member
    /// that answers decides. SessionSettings::olderEndpoints are tried only if no other endpoint answers. No
    /// request needs root permissions, and credentials are sent only after the API was found.
    void look();
    void stop();
    [[nodiscard]] bool isLooking() const { return m_probe.isActive(); }
    [[nodiscard]] bool isFound() const { return m_found; }

    void setLogin(const Login &login);
    /// The client to use after found(). Before that, it has no login.
    [[nodiscard]] const std::shared_ptr<v2::Client> &client() const { return m_client; }
    [[nodiscard]] QUrl endpoint() const { return m_client->endpoint(); }

    /// Converts prefixes for v2, where every key begins with '/'.
    [[nodiscard]] static QByteArrayList rooted(const QByteArrayList &prefixes);

signals:
    void found();
    /// The search has failed. Unsupported means that the cluster answers but has no v2 API. With any other
    /// error this is still unknown.
    void missed(const etcdscope::Error &error);
    void endpointChanged();

private:
    void begin(const QList<QUrl> &urls);
    void ask(const QByteArray &path, bool isLast);
    void take(const Result<v2::Response> &answer, bool isLast);
    void settle();
    [[nodiscard]] std::shared_ptr<v2::Client> clientOf(const QList<QUrl> &urls);

    NetworkAccess &m_network;
    NetworkAccess &m_polls;
    SessionSettings m_settings;
    std::shared_ptr<v2::Client> m_client;
    Call<v2::Response> m_probe;
    std::optional<Error> m_silence; // error of the normal endpoints, while the older ones are tried
    bool m_found = false;
};

} // namespace etcdscope
