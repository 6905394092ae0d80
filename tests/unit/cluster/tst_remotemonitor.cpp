// SPDX-License-Identifier: Apache-2.0
#include "core/base/steadytime.h"
#include "core/cluster/health/health.h"
#include "core/cluster/health/polling/clustermonitor.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QSet>
#include <QTest>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>
#include <vector>

using namespace etcdscope;
using Reach = MemberState::Reach;

/// Three sound members behind a remote link. A test decides which of their answers arrive.
class RemoteCluster final : public Members, public Maintenance
{
public:
    static constexpr int unlimited = 1'000'000;

    struct Path
    {
        int answersLeft = unlimited; ///< later status requests wait for release()
        bool isMendedByReconnect = false;
        bool isBusy = false;
        int reconnects = 0;
        std::vector<Promise<MemberStatus>> waiting = {};
    };

    std::array<Path, 3> paths;
    bool isLinkBusy = false;
    bool doReadsWait = false;

    [[nodiscard]] ClusterSources sources()
    {
        const auto endpoints = [] { return QList{addressOf(0), addressOf(1), addressOf(2)}; };
        return {.members = *this,
                .maintenance = *this,
                .endpoints = endpoints,
                .addressOf = [](const QString &url) { return QUrl(url); },
                .fetchMetrics = [](const QUrl &) { return answered<Metrics>(Error()); },
                .fetchAlarms = [](const QUrl &) { return answered<std::vector<Alarm>>(Error()); },
                .configured = endpoints(),
                .clusterId = [] { return quint64(7); },
                .splitOff = m_splitOff,
                .reconnect =
                    [this](const QUrl &address) {
                        Path &path = paths[indexOf(address)];
                        ++path.reconnects;
                        if (path.isMendedByReconnect)
                            path.answersLeft = unlimited;
                    },
                .isBusy = [this](const QUrl &address) { return paths[indexOf(address)].isBusy; },
                .link = [this] { return LinkSpeed{.roundTrip = 20, .isRemote = true, .isBusy = isLinkBusy}; },
                .hasLogin = [] { return false; },
                .endpointText = [] { return addressOf(0).toString(); },
                .showsCertificate = [] { return false; },
                .isAuthenticationRequired = [] { return answered<bool>(true); },
                .handshake = [](const QUrl &) { return answered<Handshake>(Error()); },
                .foreignId = [](const QUrl &) { return quint64(0); },
                .isExpected = [](quint64) { return false; },
                .isTunnelDown = [] { return false; }};
    }

    void release(size_t member)
    {
        paths[member].answersLeft = unlimited;
        for (const Promise<MemberStatus> &promise : std::exchange(paths[member].waiting, {}))
            promise.finish(statusOf(member));
    }

    Call<std::vector<Member>> list(const QUrl &) override
    {
        std::vector<Member> members;
        members.reserve(paths.size());
        for (size_t i = 0; i < paths.size(); ++i)
            members.push_back({i + 1, QStringLiteral("m%1").arg(i + 1), {}, {addressOf(i).toString()}});
        return answered<std::vector<Member>>(members);
    }
    Call<MemberStatus> probe(const QUrl &address) override
    {
        Path &path = paths[indexOf(address)];
        if (path.answersLeft-- > 0)
            return answered<MemberStatus>(statusOf(indexOf(address)));
        return path.waiting.emplace_back().call();
    }
    Call<void> probeRead(const QUrl &) override
    {
        return doReadsWait ? Promise<void>().call() : answered<void>({});
    }
    Call<void> change(const MemberChange &, const QUrl &) override { return answered<void>(Error()); }
    Call<MemberStatus> status(const QUrl &) override { return answered<MemberStatus>(Error()); }
    Call<Position> compact(Position, bool) override { return answered<Position>(Error()); }

private:
    static QUrl addressOf(size_t member)
    {
        return QUrl(QStringLiteral("http://127.0.0.1:%1").arg(member + 1));
    }
    static size_t indexOf(const QUrl &address) { return size_t(address.port() - 1); }
    static MemberStatus statusOf(size_t member)
    {
        MemberStatus status;
        status.clusterId = 7;
        status.memberId = member + 1;
        status.leaderId = 1;
        return status;
    }

    QSet<QUrl> m_splitOff;
};

/// What a ClusterMonitor blames on a member, and what on a remote link.
class TestRemoteMonitor : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        m_cluster = std::make_unique<RemoteCluster>();
        m_monitor = std::make_unique<ClusterMonitor>(m_cluster->sources());
        m_blamed.clear();
        m_wasUnreachable = false;
        connect(m_monitor.get(), &ClusterMonitor::changed, this, [this] {
            for (const ClusterFinding &finding : Health::of(m_monitor->state()).findings) {
                m_wasUnreachable |= finding.kind == ClusterFinding::Kind::NothingAnswers;
                if (finding.severity != Severity::Note && finding.memberId != 0)
                    m_blamed += finding.memberId;
            }
        });
        m_monitor->setActive(true);
        m_monitor->setWatched(true);
        QTRY_COMPARE_WITH_TIMEOUT(count(Reach::Answers), 3, patience);
    }
    void cleanup() { m_monitor.reset(); }

    void aBlackHoleAndANewNetworkBlameNoMember()
    {
        auto &paths = m_cluster->paths;
        paths[0].answersLeft = paths[1].answersLeft = 0;
        paths[2].answersLeft = 2; // it falls silent later than the others
        QTRY_VERIFY_WITH_TIMEOUT(m_wasUnreachable, patience);

        paths[0].isMendedByReconnect = paths[1].isMendedByReconnect = true;
        m_cluster->release(2);
        QTRY_COMPARE_WITH_TIMEOUT(count(Reach::Answers), 3, patience);
        QVERIFY(m_blamed.isEmpty());
    }

    void aFullLinkIsNoOutage()
    {
        m_cluster->isLinkBusy = true;
        for (RemoteCluster::Path &path : m_cluster->paths)
            path.answersLeft = 0;
        QTRY_COMPARE_WITH_TIMEOUT(count(Reach::Asking), 3, patience);
        QCOMPARE(Health::of(m_monitor->state()).verdict, Health::Verdict::Checking);
        for (size_t i = 0; i < 3; ++i) {
            m_cluster->release(i);
            QTRY_VERIFY_WITH_TIMEOUT(member(i).answers(), patience);
        }
        QVERIFY(m_blamed.isEmpty());
        QVERIFY(!m_wasUnreachable);
    }

    void aFrozenMemberIsFoundBesideADownload()
    {
        auto &paths = m_cluster->paths;
        m_cluster->isLinkBusy = paths[0].isBusy = true;
        paths[0].answersLeft = paths[2].answersLeft = 0;
        QTRY_COMPARE_WITH_TIMEOUT(member(2).reach, Reach::Down, patience);
        QVERIFY(paths[2].reconnects > 0);
        QCOMPARE(paths[0].reconnects, 0);
        QCOMPARE(m_blamed, QSet<quint64>{3});

        m_cluster->release(2);
        QTRY_VERIFY_WITH_TIMEOUT(member(2).answers(), patience);
    }

    void aLateStatusDoesNotFailTheReadThatFollowsIt()
    {
        m_cluster->isLinkBusy = m_cluster->doReadsWait = true;
        for (RemoteCluster::Path &path : m_cluster->paths)
            path.answersLeft = 0;
        QTRY_COMPARE_WITH_TIMEOUT(count(Reach::Asking), 3, patience);
        QTRY_VERIFY_WITH_TIMEOUT(steadyNow() - member(0).unansweredAt > Symptom::patience, patience);
        m_monitor->setActive(false);
        m_cluster->release(0);
        m_monitor->refresh();
        QTRY_VERIFY_WITH_TIMEOUT(member(0).answers(), patience);
        QVERIFY(member(0).evidence.failingReads.isSuspected());
    }

private:
    static constexpr int patience = 60'000;

    [[nodiscard]] const MemberState &member(size_t i) const { return m_monitor->state().members.at(i); }
    [[nodiscard]] int count(MemberState::Reach reach) const
    {
        return int(std::ranges::count(m_monitor->state().members, reach, &MemberState::reach));
    }

    std::unique_ptr<RemoteCluster> m_cluster;
    std::unique_ptr<ClusterMonitor> m_monitor;
    QSet<quint64> m_blamed;
    bool m_wasUnreachable = false;
};

ETCDSCOPE_TEST_MAIN(TestRemoteMonitor, QCoreApplication)
#include "tst_remotemonitor.moc"
