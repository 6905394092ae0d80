// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/api.h"
#include "core/store/entry.h"

#include <QByteArrayList>
#include <QObject>
#include <QUrl>

#include <optional>
#include <set>

namespace etcdscope {

struct Error;
class KeySpace;
class LiveFeed;
class MessageStack;
class Session;
class SessionView;

/// Shows the messages about a session's connection to its cluster: a refused login, TLS and tunnel failures,
/// another cluster at the same address, missed changes, and too many keys. Owned by the SessionView.
class SessionMessages final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SessionMessages)

public:
    static constexpr char loginTopic[] = "login";

    explicit SessionMessages(SessionView &view);

    /// Shows the messages about `space` too. Call this once for each of the session's KeySpaces.
    void addKeySpace(KeySpace &space);
    /// Shows or dismisses the messages about TLS, another cluster and the tunnel. A message that the user has
    /// closed returns only when its cause changes.
    void update();

private:
    void showRefusedLogin(const Error &error);
    void showRefusingMember(const QUrl &endpoint, const Error &error);
    void updateTlsMessage();
    void updateOtherClusterMessage();
    void showInterruptedWrites(const QUrl &endpoint, const QByteArrayList &strayKeys);
    void updateTunnelMessage();
    void showMissedChanges(Api api, Position from, Position to);
    void showReplacedHistory();
    void proposeLoadingOnDemand(const LiveFeed &feed);

    SessionView &m_view;
    Session &m_session;
    MessageStack &m_messages;
    QUrl m_foreignEndpoint; // the endpoint of another cluster that the user was last asked about
    QString m_tlsTrouble;   // technical text of the last TLS problem
    std::optional<QString> m_tunnelTrouble; // the last tunnel error shown; "" = the tunnel works
    /// The keys that may have been written to another cluster; unset until writes are interrupted.
    std::optional<std::set<QByteArray>> m_strayKeys;
    bool m_proposesOnDemand = false;
};

} // namespace etcdscope
