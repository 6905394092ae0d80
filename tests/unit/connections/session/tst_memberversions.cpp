// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/networkaccess.h"
#include "core/client/v2/keysapi.h"
#include "core/client/v2/v2members.h"
#include "core/cluster/health/polling/storepulse.h"
#include "core/connections/session/memberversions.h"
#include "core/connections/session/sessionpolicy.h"
#include "tests/support/scriptedhttpserver.h"
#include "tests/support/testclass.h"

#include <QByteArrayList>
#include <QTest>

#include <array>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Three scripted members, because no supported system has two versions of etcd. The client uses the first.
struct MixedCluster
{
    explicit MixedCluster(const QByteArrayList &given)
        : versions(given)
    {
        for (size_t i = 0; i < servers.size(); ++i) {
            urls += '"' + servers[i].url().toEncoded() + '"';
            servers[i].onRequest = [this, i](int request) { answer(i, request); };
        }
        network.setCallPolicy(&policy);
        QObject::connect(&watched, &MemberVersions::v2HazardChanged, &watched,
                         [this] { policy.setV2Hazard(watched.v2Hazard()); });
    }

    void answer(size_t member, int request)
    {
        ScriptedHttpServer &server = servers[member];
        const QByteArray path = server.request(request).path;
        if (versions[qsizetype(member)].isEmpty())
            return server.close(request);
        if (path == "/version")
            return server.answerJson(request, R"({"etcdserver":")" + versions[qsizetype(member)] + "\"}");
        if (path == "/v2/members") {
            QByteArrayList listed;
            for (const QByteArray &url : std::as_const(urls)) {
                const QByteArray id = QByteArray::number(listed.size() + 1);
                listed += R"({"id":")" + id + R"(","name":"m)" + id + R"(","clientURLs":[)" + url + "]}";
            }
            return server.answerJson(request, R"({"members":[)" + listed.join(',') + "]}");
        }
        ++entries;
        server.answerJson(request, "{\"action\":\"set\"}\n");
    }

    /// Why a write is refused; None if it has arrived.
    [[nodiscard]] std::optional<V2Hazard> write()
    {
        std::optional<V2Hazard> hazard;
        const int before = entries;
        const auto call = v2::KeysApi(client)
                              .set("/a", {.value = "1"})
                              .then(&watched, [&hazard](const Result<v2::KeysAnswer> &written) {
                                  hazard = written ? V2Hazard::None : v2HazardOf(written.error());
                              });
        const bool hasEnded = QTest::qWaitFor([&hazard] { return hazard.has_value(); }, 30'000);
        return hasEnded && (entries > before) == (hazard == V2Hazard::None) ? hazard : std::nullopt;
    }

    /// Polls until the hazard is `wanted`.
    [[nodiscard]] bool reaches(V2Hazard wanted)
    {
        return QTest::qWaitFor(
            [this, wanted] {
                emit pulse.changed();
                return watched.v2Hazard() == wanted;
            },
            30'000);
    }

    QByteArrayList versions; // empty = the member is down
    QByteArrayList urls;
    int entries = 0;
    std::array<ScriptedHttpServer, 3> servers;
    SessionPolicy policy;
    NetworkAccess network;
    std::shared_ptr<v2::Client> client =
        std::make_shared<v2::Client>(network, network, *EndpointSet::parse({servers[0].url().toString()}));
    V2Members members{client};
    StorePulse pulse{nullptr};
    MemberVersions watched{*client, members, pulse};
};

} // namespace

class TestMemberVersions : public QObject
{
    Q_OBJECT

private slots:
    void theFirstWriteWaitsForTheVersions_data()
    {
        QTest::addColumn<QByteArray>("versions");
        QTest::addColumn<int>("hazard");
        const auto row = [](const char *versions, V2Hazard hazard) {
            QTest::newRow(versions) << QByteArray(versions) << int(hazard);
        };
        row("3.5.30,3.5.1,3.5.16", V2Hazard::None);
        row("3.4.23,,3.5.16", V2Hazard::None);
        row("2.3.8,,", V2Hazard::None);
        row("3.5.30,3.5.30,", V2Hazard::UnknownVersion);
        row("3.5.30,,3.6.0-rc.1", V2Hazard::NewerMember);
        row("3.5.30,3.10.1,3.5.30", V2Hazard::NewerMember);
        row("3.6.14,3.5.30,3.5.30", V2Hazard::NewerMember);
    }
    void theFirstWriteWaitsForTheVersions()
    {
        QFETCH(const QByteArray, versions);
        QFETCH(const int, hazard);
        MixedCluster cluster(versions.split(','));
        QCOMPARE(cluster.write(), V2Hazard(hazard));
    }

    void aSharedAddressTellsNothing()
    {
        MixedCluster cluster({"3.5.30", "3.5.30", "3.5.30"});
        cluster.urls[2] = cluster.urls[1];
        QCOMPARE(cluster.write(), V2Hazard::UnknownVersion);
        QCOMPARE(cluster.watched.unknownMembers(), (QStringList{u"m2"_s, u"m3"_s}));
    }

    void consentEndsWhenTheMemberReturns()
    {
        MixedCluster cluster({"3.5.30", "3.5.30", ""});
        QCOMPARE(cluster.write(), V2Hazard::UnknownVersion);
        cluster.watched.acceptUnknown();
        QCOMPARE(cluster.write(), V2Hazard::None);
        cluster.versions[2] = "3.6.14";
        QVERIFY(cluster.reaches(V2Hazard::NewerMember));
        cluster.watched.acceptUnknown();
        QCOMPARE(cluster.write(), V2Hazard::NewerMember);
        cluster.versions[2] = "3.5.30";
        QVERIFY(cluster.reaches(V2Hazard::None));
        cluster.versions[2].clear();
        QVERIFY(cluster.reaches(V2Hazard::UnknownVersion));
    }

    void aNewerMemberThatDiesStaysNewer()
    {
        MixedCluster cluster({"3.5.30", "3.5.30", "3.6.14"});
        QCOMPARE(cluster.write(), V2Hazard::NewerMember);
        cluster.versions[2].clear();
        const int asked = cluster.servers[1].requestCount();
        QTRY_VERIFY(cluster.reaches(V2Hazard::NewerMember) && cluster.servers[1].requestCount() > asked + 2);
    }
};

ETCDSCOPE_TEST_MAIN(TestMemberVersions, QCoreApplication)
#include "tst_memberversions.moc"
