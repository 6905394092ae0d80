// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health/polling/storepulse.h"
#include "core/connections/session/sessionrights.h"
#include "core/edit/writes/keyspace.h"
#include "core/store/services.h"

#include <QObject>
#include <QUrl>

#include <functional>
#include <memory>
#include <optional>

namespace etcdscope {

class ClockProbe;
class ClusterIdentity;
class EndpointSet;
class LeaseBoard;
class LockObserver;
struct Login;

/// One API of a cluster as a session uses it: the connection to the API and all of its services. V3Link and
/// V2Link are the links to etcd. A plain Link is for a store that is no server and has no endpoint.
class Link : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Link)

public:
    struct Scope
    {
        QByteArrayList prefixes =
            {}; ///< only keys that start with one of these; empty = all that the user may read
        char separator = '/';
        std::function<QByteArray()> user = {}; ///< the user that the cluster sees; empty = nobody
        ClusterIdentity *identity = nullptr;   ///< borrowed; null = any cluster may answer
        std::function<bool()> hasLogin = {};   ///< by password or token; otherwise `user` is of a certificate
    };

    Link(Services services, const Scope &scope, QObject *parent = nullptr);
    ~Link() override;

    [[nodiscard]] Api api() const { return m_api; }
    [[nodiscard]] KeySpace &keys() { return m_keys; }
    [[nodiscard]] StorePulse &pulse() { return m_pulse; }
    /// What the user may do with keys, as far as the cluster says.
    [[nodiscard]] SessionRights &rights() { return m_rights; }
    /// Asks the cluster what the user may do. That adds raft entries, so it is part of a login, and is never
    /// polled. The name in a certificate counts as a login only where the cluster checks it: if `wasRefused`,
    /// or if a test read is refused. Inactive when there is nobody to ask about.
    [[nodiscard]] Call<AccessRights> askRights(bool wasRefused = false);
    // Owned by the link. Null when the API does not have this service.
    [[nodiscard]] Maintenance *maintenance() const { return m_services.maintenance.get(); }
    [[nodiscard]] Members *members() const { return m_services.members.get(); }
    [[nodiscard]] Access *access() const { return m_services.access.get(); }
    [[nodiscard]] Leases *leases() const { return m_services.leases.get(); }
    [[nodiscard]] Locks *locks() const { return m_services.locks.get(); }
    [[nodiscard]] SnapshotInfo *snapshot() const { return m_services.snapshot.get(); }
    [[nodiscard]] LeaseBoard *leaseBoard() const { return m_leaseBoard.get(); }
    [[nodiscard]] LockObserver *lockObserver() const { return m_lockObserver.get(); }

    /// The endpoint in use; empty when the store is no server.
    [[nodiscard]] QUrl endpoint() const;
    /// Null when the store is no server.
    [[nodiscard]] virtual const EndpointSet *endpoints() const { return nullptr; }
    /// Adds an endpoint for failover. Returns false when the endpoint is known already.
    virtual bool addEndpoint(const QUrl &) { return false; }
    /// "gRPC", "JSON gateway" or "HTTP"; empty when the store is no server.
    [[nodiscard]] virtual QString transportName() const { return {}; }
    virtual void setLogin(const Login &) {}
    /// Tries again what was given up: members that refused every token, and a login that was refused.
    virtual void forgive() {}
    /// Asks the cluster for the addresses of its members, and uses them for failover from now on. Returns the
    /// new addresses. Addresses that only work on another computer are left out.
    [[nodiscard]] Call<QList<QUrl>> learnEndpoints();

    /// Starts to read the keys, to check the status regularly, and to ask for the user's rights.
    void start(LoadMode mode);
    void stop();
    /// How long ago the keys were last known to be up to date, in milliseconds. They are known to be when a
    /// change arrives, and at the moment a question was sent that the store has answered.
    [[nodiscard]] qint64 silence() const;
    /// Call this when connections may be broken. Everything that waits for news (feed, locks) connects again.
    void reconnect();
    /// Call this when calls go to another member. The watches are renewed as needed.
    void followEndpoint();
    /// Call this when the pulse has changed. If the cluster seems silent, the feed connects again.
    void followPulse();

    /// Keys are read from the member in use alone if the user wants that, and while that member has no
    /// leader. See KeyStore::readsLocally().
    void setWantsLocalReads(bool wants);
    [[nodiscard]] bool isLeaderless() const { return m_isLeaderless; }
    /// The name of a member, or its id in hexadecimal while the name is unknown.
    [[nodiscard]] QString memberName(quint64 id) const
    {
        return m_memberNames.value(id, QString::number(id, 16));
    }

signals:
    void memberNamesChanged();
    /// New calls go to another endpoint.
    void endpointChanged();
    /// See the signals of Session.
    void loginRefused(const etcdscope::Error &error);
    void refusingEndpointLeft(const QUrl &endpoint, const etcdscope::Error &error);

protected:
    /// Whether a watch that is being opened notices by itself when its server is silent.
    [[nodiscard]] virtual bool watchesNoticeSilence() const { return false; }

private:
    void chooseConsistency();
    void learnNames();

    Services m_services; // without the keys, which m_keys owns
    const Scope m_scope;
    KeySpace m_keys;
    const Api m_api;
    StorePulse m_pulse;
    SessionRights m_rights;
    std::unique_ptr<ClockProbe> m_clockProbe;
    std::unique_ptr<LeaseBoard> m_leaseBoard;
    std::unique_ptr<LockObserver> m_lockObserver;
    QHash<quint64, QString> m_memberNames;
    Call<std::vector<Member>> m_naming;
    bool m_wantsLocalReads = false;
    bool m_isLeaderless = false;
};

} // namespace etcdscope
