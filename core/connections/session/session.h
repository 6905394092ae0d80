// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/backoff.h"
#include "core/base/async/call.h"
#include "core/base/async/joblist.h"
#include "core/client/net/operation.h"
#include "core/connections/session/link.h"
#include "core/connections/session/sessionnetwork.h"
#include "core/connections/session/sessionpolicy.h"
#include "core/connections/session/sessionsettings.h"
#include "core/connections/session/wakewatch.h"

#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class ClusterMonitor;
class MemberVersions;
class SshAnswerer;
class Tunnel;
class V2Finder;
class V3Finder;

/// One open cluster. A session owns the networks to the cluster, the policy that says which calls may leave,
/// and a link for each API that the cluster serves. Several sessions live side by side and share nothing.
/// A slot may close the session. To destroy it from a slot, use deleteLater().
///
/// The settings may name the API. Otherwise the session looks for both:
/// - The v3 API opens the session as soon as it answers.
/// - The v2 API joins later, also when it holds no key.
/// - Where there certainly is no v3 API, the v2 API opens the session alone.
///
/// Connecting makes no call that needs root. The server may refuse keys to the user. Then the session asks
/// for the user's own rights, which every user may do, and shows the keys that he may read.
class Session final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Session)

public:
    enum class State {
        Closed,
        Connecting, ///< finding out which APIs there are and how to reach them
        Retrying,   ///< could not connect; tries again by itself
        Open,       ///< there is a Link; its feed and its pulse say how well it works
    };
    Q_ENUM(State)

    explicit Session(SessionSettings settings, QObject *parent = nullptr);
    /// A session over a store that is no server, such as a file. Its link is there at once, and open() reads
    /// it.
    Session(SessionSettings settings, Services services, QObject *parent = nullptr);
    ~Session() override;

    /// Keeps the names of the v3 keys in this file from one session to the next, and starts to read it. Call
    /// this at most once, before the session has found its cluster.
    IndexCache &cacheKeysIn(const QString &path);
    /// Null before cacheKeysIn().
    [[nodiscard]] const IndexCache *indexCache() const { return m_cache.get(); }

    /// Turns settings().keepWork off for good. The work and the key names are no longer written to disk.
    void stopKeepingWork();
    void setKeepsHistory(bool keeps); ///< see Profile::keepHistory

    /// Lets the ssh of the tunnel ask questions, see Tunnel::setAnswerer(). Call this before open().
    void setSshAnswerer(std::shared_ptr<SshAnswerer> answerer);

    void open();
    /// While the session is open, reads all keys again, also those that were refused. Otherwise connects now.
    void refresh();
    void close();
    /// Like close(), but the tunnel stays up, so that connecting again needs no second login.
    void closeKeepingTunnel();
    /// Chooses how keys are read from now on, and reads the keys anew.
    void setLoadMode(LoadMode mode);
    /// Changes user and password, or the token. Needed after loginRefused().
    void setLogin(const Login &login);
    /// Secrets that connecting needs. A session that is Retrying connects now.
    void setKeyPassphrase(const QString &passphrase);
    void setProxyPassword(const QString &password);
    /// Asks the cluster for the addresses of its members, see Link::learnEndpoints(). Fails with
    /// ErrorKind::Local while the session is not open.
    [[nodiscard]] Call<QList<QUrl>> learnEndpoints();
    /// Drops all connections and makes new ones, for instance after the computer slept.
    void renewConnections();
    /// The session stays with the cluster that it has opened, and fails over only within it.
    [[nodiscard]] ClusterIdentity &identity() const { return *m_identity; }
    /// Continues with one of ClusterIdentity::endpointsOfOtherClusters(). The session becomes read-only, so
    /// that no waiting write reaches a cluster that it was not meant for.
    void switchToCluster(quint64 clusterId);
    /// A read-only session sends only calls that are known to change nothing. It refuses all others with
    /// ErrorKind::ReadOnly. Writes that are under way are not stopped, but streams that go on writing are
    /// ended. A lock that was acquired before is still renewed, and can still be released. A lease that is
    /// kept alive stays so.
    void setReadOnly(bool readOnly);
    [[nodiscard]] bool isReadOnly() const { return m_policy.isReadOnly(); }
    /// Chooses whether v2 keys are read through the quorum, which adds a raft entry for each read. Polls
    /// never are. The choice is not stored.
    void setQuorumReads(bool isChosen);
    /// While this is not None, v2 writes and quorum reads are refused with ErrorKind::ReadOnly.
    [[nodiscard]] V2Hazard v2Hazard() const { return m_policy.v2Hazard(); }
    /// Null unless the session has a link to the v2 API.
    [[nodiscard]] MemberVersions *memberVersions() const { return m_memberVersions; }
    /// Null unless the session shows a snapshot file. Such a session is read-only for good, whatever its
    /// settings and setReadOnly() say, and it keeps no work on disk.
    [[nodiscard]] SnapshotInfo *snapshot() const;

    /// The endpoints in here are those that the session was opened with. Endpoints from learnEndpoints() are
    /// not among them, and their current() may no longer be the one in use: see endpointInUse().
    [[nodiscard]] const SessionSettings &settings() const { return m_settings; }
    /// The name in the settings, or else the first endpoint and its tunnel. A cluster may be found only at
    /// the port that etcd used before 2.0; then settings() and this name follow once the session is Open.
    [[nodiscard]] QString name() const;
    /// The user that the cluster sees: that of the login, or else the common name of the client's
    /// certificate, which need not be a user of etcd. Empty when there is neither, and for a token
    /// that does not name its user.
    [[nodiscard]] QByteArray user() const;
    [[nodiscard]] State state() const { return m_state; }
    /// Why the session is Retrying. Once it is open, the error of the last status call of firstLink().
    [[nodiscard]] const std::optional<Error> &lastError() const;
    /// One link for each API that was found, v3 first. A link lives as long as the session.
    [[nodiscard]] std::vector<Link *> links() const;
    /// The link that opened the session: the v3 link, unless the cluster serves only v2. Null until Open.
    [[nodiscard]] Link *firstLink() const;
    /// The link that `keys` belong to; null when they belong to another session.
    [[nodiscard]] Link *linkOf(const KeySpace &keys) const;
    /// Null when the session has not found this API.
    [[nodiscard]] Link *linkOf(Api api) const;
    /// The endpoint in use, which is that of firstLink(). Before the session is open, the endpoint that it
    /// tries to connect to. Other links may use other endpoints, see Link::endpoint().
    [[nodiscard]] QUrl endpointInUse() const;
    /// The session is open, and still looks for the other API.
    [[nodiscard]] bool isLookingForMore() const;
    /// The first request for the other API has not ended yet.
    [[nodiscard]] bool awaitsOtherApi() const { return isLookingForMore() && m_v2Misses == 0; }
    /// Null unless the settings have a tunnel. It runs from open() to close(). statusChanged() tells of it.
    [[nodiscard]] const Tunnel *tunnel() const { return m_tunnel.get(); }
    /// The network of all calls but the long polls of v2. Each long poll occupies a connection, so they have
    /// a network of their own, pollNetwork().
    [[nodiscard]] NetworkAccess &network() { return m_network.calls(); }
    [[nodiscard]] TlsFileForms tlsFileForms() const { return m_network.fileForms(); }
    [[nodiscard]] NetworkAccess &pollNetwork() { return m_network.polls(); }
    [[nodiscard]] JobList &jobs() { return m_jobs; }
    /// The monitor of the first link's cluster, made at the first call. It is inactive until somebody
    /// activates it. Null until the session has opened, and for a store that is no server.
    [[nodiscard]] ClusterMonitor *monitor();

signals:
    void stateChanged();
    /// Emitted once, when firstLink() exists.
    void opened();
    /// Another API was found after opened(). `link` is the last of links().
    void linkAdded(etcdscope::Link *link);
    /// The pulse of a link, lastError() or isLookingForMore() has changed.
    void statusChanged();
    /// The rights of a link have changed.
    void rightsChanged();
    /// endpointInUse() changed, or the calls of a link go to another endpoint from now on.
    void endpointChanged();
    /// The member at `endpoint` refuses every token of this user. It is not asked again before refresh() or
    /// setLogin(); other members are.
    void refusingEndpointLeft(const QUrl &endpoint, const etcdscope::Error &error);
    /// The cluster refuses the user and password, or asks for a login that the session does not have. This
    /// comes once. The session tries no login again before setLogin() or refresh().
    void loginRefused(const etcdscope::Error &error);
    void readOnlyChanged();
    void v2HazardChanged();
    /// Emitted at most once, by stopKeepingWork().
    void keepingWorkStopped();
    void keepsHistoryChanged();
    /// refresh() or setLogin() was called while the session was open. Whatever was read should be read again.
    void refreshed();

private:
    // While v3 is there, a v2 API that does not answer is asked this often. refresh() asks again.
    static constexpr int mostV2Misses = 3;

    void connectNow();
    void followTunnel();
    void useV2();
    void v3Found(const QUrl &endpoint);
    void v3Missed(const Error &error, const QUrl &endpoint);
    void v2Found();
    void v2Missed(const Error &error);
    void failed(const Error &error);
    [[nodiscard]] bool wants(Profile::ApiChoice api) const;
    [[nodiscard]] V2Finder &v2();
    [[nodiscard]] Link::Scope scopeOf(Api api) const;
    void addV2();
    void addLink(std::unique_ptr<Link> link);
    void enterOpen();
    void startLink(Link &link) const;
    /// Calls `act` for each link. A slot may close the session meanwhile; then the other links are skipped.
    template<class Act> void forEachOpenLink(Act act);
    void followLogin(Link &link);
    void takePulse(Link &link);
    void setState(State state);

    SessionSettings m_settings;
    SessionPolicy m_policy; // declared before the network, which uses it to the end
    std::unique_ptr<ClusterIdentity> m_identity;
    std::unique_ptr<Tunnel> m_tunnel;
    SessionNetwork m_network;
    std::unique_ptr<V3Finder> m_v3;
    std::unique_ptr<V2Finder> m_v2;      // created when it is needed
    std::unique_ptr<IndexCache> m_cache; // outlives the links, which leave their keys in it
    JobList m_jobs;
    std::vector<std::unique_ptr<Link>> m_links;
    std::unique_ptr<ClusterMonitor> m_monitor;  // borrows from the first link
    MemberVersions *m_memberVersions = nullptr; // owned by the v2 link
    Call<void> m_proxyLookup;
    QTimer m_retry;
    QTimer m_renewal;
    WakeWatch m_wakeWatch;
    State m_state = State::Closed;
    std::optional<Error> m_lastError;
    std::optional<Error> m_v3Error; // of this attempt
    Backoff m_backoff{200, 5'000};  // of m_retry
    int m_v2Misses = 0;             // since v2 was asked for
    bool m_wasOpened = false;
    bool m_loginRefused = false;   // a feed was refused, and loginRefused() has told
    bool m_endpointFailed = false; // the next attempt goes to the next one
};

} // namespace etcdscope
