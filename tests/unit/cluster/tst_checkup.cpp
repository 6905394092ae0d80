// SPDX-License-Identifier: Apache-2.0
#include "core/cluster/health/checkup.h"
#include "core/cluster/health/clusterstate.h"
#include "core/cluster/health/findings.h"
#include "core/cluster/health/releases.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QStringList>
#include <QTest>

#include <algorithm>
#include <optional>
#include <tuple>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The check-up of states that are made up. Nothing is dialled.
class TestCheckUp : public QObject
{
    Q_OBJECT

    using enum ClusterFinding::Kind;
    using Fault = ReleaseFault::Kind;
    using Faults = std::vector<Fault>;

private slots:
    void init()
    {
        m_now = Releases::builtInCatalog().date.startOfDay();
        m_state = {};
        m_state.isListed = true;
        m_state.leaderId = 1;
        m_state.endpoint = u"http://127.0.0.1:2379"_s;
        for (quint64 id = 1; id <= 3; ++id) {
            MemberState &one = m_state.members.emplace_back();
            one.member.id = id;
            one.reach = MemberState::Reach::Answers;
        }
        run(Releases::builtInCatalog().lines.back().newest.toString().toUtf8());
        QVERIFY(findingsOf(m_state, m_now).empty());
    }

    void theDataIsWhole()
    {
        const Releases &releases = Releases::builtInCatalog();
        for (const ReleaseLine &line : releases.lines) {
            const bool isLast = &line == &releases.lines.back();
            QCOMPARE(releases.lineAfter(line.newest), isLast ? nullptr : &line + 1);
            QCOMPARE(line.guide.startsWith(u"https://"), !isLast);
            QVERIFY(line.neededForNext <= line.newest);
            QVERIFY(line.supportEnd.isNull() || (line.supportEnd > releases.date) == line.isSupported);
            QCOMPARE(line.supportSource.startsWith(u"https://"),
                     line.isSupported || line.supportEnd.isValid());
        }
        for (const ReleaseFault &fault : releases.faults) {
            QVERIFY(fault.source.startsWith(u"https://") && !fault.spans.empty());
            for (const ReleaseFault::Span &span : fault.spans)
                QVERIFY(span.first < span.fixed &&
                        releases.parseKnownVersion(span.fixed.toString()) == span.fixed);
        }
    }

    void whatTheDataDoesNotKnowIsOnlyUnknown()
    {
        for (const char *version : {"3.4.999", "3.6.999", "3.99.0", "4.0.0", "3.5.0-rc.1", "3.5.0-alpha.0",
                                    "3.5", "3.5.1.2", "3.5.1\n", "<b>", "3.5.99999999999"}) {
            run(version);
            const std::vector<ClusterFinding> all = findingsOf(m_state, m_now);
            QVERIFY2(all.size() == 1 && all[0].kind == UnknownRelease && all[0].severity == Severity::Note,
                     version);
        }
        QCOMPARE(Releases::builtInCatalog().parseKnownVersion(u"3.5.13-k3s1"_s), QVersionNumber(3, 5, 13));
    }

    void aFaultIsToldForExactlyItsReleases()
    {
        for (const char *version : {"3.5.0", "3.5.1", "3.5.2"}) {
            run(version);
            QCOMPARE(faults(KnownFault), Faults{Fault::CrashUnderLoad});
            QCOMPARE(findingsOf(m_state, m_now).front().severity, Severity::Warning);
        }
        for (const char *version : {"3.4.23", "3.4.45", "3.5.3", "3.6.0"}) {
            run(version);
            QCOMPARE(findingsOf(m_state, m_now).front().severity, Severity::Note);
        }
        run("3.6.4");
        QCOMPARE(faults(RareFault),
                 (Faults{Fault::SnapshotInDefragmentation, Fault::OldRevisionInTransaction}));
        run("3.6.5");
        QCOMPARE(faults(RareFault), Faults{Fault::OldRevisionInTransaction});
        m_state.members[2].status->version = "3.5.2"; // one member is enough
        QCOMPARE(words(KnownFault), u"3.5.2"_s);
    }

    void recoveryIssuesEndWithTheirFixes()
    {
        const auto has = [this](const char *version, Fault fault) {
            run(version);
            return std::ranges::count(faults(RareFault), fault) == 1;
        };
        for (const auto &[fault, affected, unaffected] :
             {std::tuple{Fault::LeasesRevokedByOldLeader, "3.4.30", "3.4.31"},
              {Fault::LeasesRevokedByOldLeader, "3.5.12", "3.5.13"},
              {Fault::CrashInCompaction, "3.4.31", "3.4.32"},
              {Fault::CrashInCompaction, "3.5.13", "3.5.14"},
              {Fault::ForcedNewCluster, "3.4.45", "3.5.22"},
              {Fault::ForcedNewCluster, "3.5.21", "3.5.22"},
              {Fault::ForcedNewCluster, "3.6.0", "3.6.1"},
              {Fault::PromotionNotStored, "3.5.1", "3.5.0"},
              {Fault::PromotionNotStored, "3.5.19", "3.5.20"}})
            QVERIFY2(has(affected, fault) && !has(unaffected, fault), affected);
    }

    void aFaultIsToldOnlyWhereItCanHit()
    {
        run("3.4.20");
        QVERIFY(dependsOnAuthentication(m_state));
        QCOMPARE(faults(KnownFault), Faults());
        QCOMPARE(faults(RareFault).front(), Fault::RightsAfterSnapshot);
        m_state.authentication = AuthenticationState::On;
        QCOMPARE(faults(KnownFault), Faults{Fault::RightsAfterSnapshot});
        m_state.authentication = AuthenticationState::Off;
        QCOMPARE(faults(RareFault).front(), Fault::SnapshotInDefragmentation);
        m_state.members.resize(1);
        QCOMPARE(faults(KnownFault), Faults{Fault::SingleVoterCrash});
        QCOMPARE(faults(RareFault), Faults{Fault::CrashInCompaction});
        m_state.isListed = false; // there may be other voters
        QCOMPARE(faults(KnownFault), Faults());
    }

    void supportEndsByLineAndDay()
    {
        for (const char *version : {"2.3.8", "3.3.27", "3.4.23", "3.4.45"}) {
            run(version);
            QCOMPARE(words(SupportEnded), QString::fromUtf8(version));
        }
        run("3.5.6");
        m_now = QDate(2027, 7, 8).startOfDay();
        QVERIFY(!find(SupportEnded));
        m_now = m_now.addDays(1);
        QVERIFY(find(SupportEnded));
    }

    void anUpgradeSkipsNothing()
    {
        const Releases &releases = Releases::builtInCatalog();
        QVersionNumber version(3, 4, 23);
        for (const int minor : {4, 5, 6, 7}) {
            version = releases.nextUpgradeVersion(version);
            QCOMPARE(version, releases.lineOf({3, minor})->newest);
        }
    }

    void onlyAHealthyClusterIsToldToUpgrade()
    {
        run("3.5.1");
        QVERIFY(find(KnownFault) && find(UpgradeStep));
        const ClusterState healthy = m_state;
        m_state.members[2].reach = MemberState::Reach::Hidden;
        QVERIFY(!find(UpgradeStep));
        m_state = healthy;
        m_state.alarms = {{1, "NOSPACE"}};
        QVERIFY(!find(UpgradeStep));
        m_state = healthy;
        m_state.members[2].status->version = "3.5.33";
        QVERIFY(find(VersionsDiffer) && !find(UpgradeStep));
    }

    void anAuthorityIsToldOnceAndOnlyIfItIsUsed()
    {
        using enum CertificateDate::Role;
        for (MemberState &one : m_state.members)
            one.certificates = {{Holder, u"member"_s, m_now.addDays(31)},
                                {Intermediate, u"middle"_s, m_now.addDays(29)},
                                {Root, u"root"_s, m_now.addDays(-1)},
                                {Unused, u"former"_s, m_now.addDays(-9)}};
        m_state.members[1].certificates[0].end = m_now.addDays(6);
        m_state.clientCertificates = {{Holder, u"me"_s, m_now.addDays(8)},
                                      m_state.members[0].certificates[1]};
        QStringList told;
        for (const ClusterFinding &one : findingsOf(m_state, m_now))
            told += u"%1 %2 %3"_s.arg(one.certificate.subject).arg(one.memberId).arg(int(one.severity));
        QCOMPARE(told.join(u", "), u"root 0 0, member 2 0, me 0 1, middle 0 1"_s);
    }

    void localAddressesAreKnownByTheirText()
    {
        for (const char *url : {"http://127.0.0.1:2379", "http://127.8.0.3", "http://LOCALHOST:1",
                                "http://[::1]:2", "http://[::ffff:127.0.0.1]:2", "http://a.localhost",
                                "unix:///run/etcd.sock", "unix://etcd:2379", "", "http://", "http://[bad"})
            QVERIFY2(!isNetworkAddress(QString::fromUtf8(url)), url);
        for (const char *url :
             {"http://192.0.2.1:2379", "https://etcd.example", "http://0.0.0.0:2379",
              "http://[2001:db8::1]:1", "http://127.0.0.1.example", "http://localhost.example"})
            QVERIFY2(isNetworkAddress(QString::fromUtf8(url)), url);
    }

    void aPlainAddressOnTheNetworkIsANote()
    {
        m_state.authentication = AuthenticationState::Off;
        QVERIFY(findingsOf(m_state, m_now).empty() && !dependsOnAuthentication(m_state));
        // As seen through a tunnel that ends at the member's loopback.
        m_state.members[1].member.clientUrls = QStringList{u"http://me:secret@192.0.2.1:2379"_s};
        m_state.members[1].member.peerUrls = QStringList{u"http://192.0.2.1:2380"_s};
        QCOMPARE(words(NoTls), u"http://192.0.2.1:2379"_s);
        QCOMPARE(words(NoAuthentication), u"http://192.0.2.1:2379"_s);
        QCOMPARE(words(NoPeerTls), u"http://192.0.2.1:2380"_s);
        QCOMPARE(findingsOf(m_state, m_now).front().severity, Severity::Note);
        for (const auto other :
             {AuthenticationState::Unknown, AuthenticationState::Asking, AuthenticationState::On}) {
            m_state.authentication = other;
            QVERIFY(find(NoTls) && !find(NoAuthentication));
        }
    }

    void tlsMayAuthenticateWithoutUsers()
    {
        m_state.authentication = AuthenticationState::Off;
        m_state.members[0].member.clientUrls = QStringList{u"https://192.0.2.1:2379"_s};
        QVERIFY(findingsOf(m_state, m_now).empty());
        m_state.endpoint = u"https://192.0.2.1:2379"_s;
        m_state.showsCertificate = true;
        QVERIFY(findingsOf(m_state, m_now).empty());
        m_state.showsCertificate = false;
        QVERIFY(words(NoAuthentication) == m_state.endpoint && !find(NoTls));
    }

private:
    void run(const QByteArray &version)
    {
        for (MemberState &one : m_state.members)
            one.status.emplace().version = version;
    }
    [[nodiscard]] std::optional<ClusterFinding> find(ClusterFinding::Kind kind) const
    {
        const std::vector<ClusterFinding> all = findingsOf(m_state, m_now);
        const auto found = std::ranges::find(all, kind, &ClusterFinding::kind);
        return found == all.end() ? std::nullopt : std::optional(*found);
    }
    [[nodiscard]] QString words(ClusterFinding::Kind kind) const
    {
        return find(kind).value_or(ClusterFinding()).words;
    }
    [[nodiscard]] Faults faults(ClusterFinding::Kind kind) const
    {
        Faults found;
        for (const ClusterFinding &one : findingsOf(m_state, m_now)) {
            if (one.kind == kind)
                found.push_back(Releases::builtInCatalog().faults.at(size_t(one.figure)).kind);
        }
        return found;
    }

    ClusterState m_state;
    QDateTime m_now;
};

ETCDSCOPE_TEST_MAIN(TestCheckUp, QCoreApplication)
#include "tst_checkup.moc"
