// SPDX-License-Identifier: Apache-2.0
//
// The v2 API of a real cluster of three: who leads, members that come and go, members that die.
#include "core/client/v2/v2maintenance.h"
#include "core/client/v2/v2members.h"
#include "tests/support/etcdcluster.h"
#include "tests/unit/client/v2/v2testing.h"

#include <QCoreApplication>

#include <map>

using namespace etcdscope;

class TestV2Cluster : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void statisticsOfTheLeader();
    void membersComeAndGo();
    void deadMemberIsLeft();
    void noLeader();

private:
    // Else etcd takes no member before all have been connected for five seconds.
    EtcdCluster m_cluster{
        {.arguments = {QStringLiteral("--enable-v2"), QStringLiteral("--strict-reconfig-check=false")}}};
};

void TestV2Cluster::initTestCase()
{
    if (!m_cluster.start())
        QSKIP("this etcd has no v2 API");
}

void TestV2Cluster::statisticsOfTheLeader()
{
    V2ClientFixture fixture(m_cluster.urls());
    for (int i = 0; i < 5; ++i)
        V2_VERIFY_OK(V2ClientFixture::wait(fixture.keys->set("/k", {.value = "v"})));
    const int leader = m_cluster.leader();
    QVERIFY(leader >= 0);
    const QUrl leaderUrl = m_cluster.at(leader).url();
    V2Members members(fixture.client);
    const auto list = V2ClientFixture::wait(members.list());
    QCOMPARE(list->size(), size_t(3));
    const auto leading = std::ranges::find(*list, QStringList(leaderUrl.toString()), &Member::clientUrls);
    QVERIFY(leading != list->end());
    const QUrl followerUrl = m_cluster.at((leader + 1) % 3).url();
    V2Maintenance maintenance(fixture.client);
    QCOMPARE(V2ClientFixture::wait(maintenance.probe(leaderUrl))->memberId, leading->id);
    QCOMPARE(V2ClientFixture::wait(maintenance.probe(followerUrl))->leaderId, leading->id);

    const auto ofLeader = V2ClientFixture::wait(maintenance.statistics(leaderUrl));
    V2_VERIFY_OK(ofLeader);
    std::map<QString, QString> values(ofLeader->begin(), ofLeader->end());
    QVERIFY(values[QStringLiteral("self.sendAppendRequestCnt")].toInt() > 0);
    for (const Member &one : *list) {
        const QString prefix = QStringLiteral("leader.%1.").arg(one.id, 0, 16);
        const QString counts = values[prefix + QStringLiteral("counts")]; // "success 5, fail 0"
        const QString latency =
            values[prefix + QStringLiteral("latency")]; // "current 1, average 2, maximum 3"
        QCOMPARE(counts.section(u',', 0, 0).section(u' ', -1).toInt() > 0, one.id != leading->id);
        QCOMPARE(latency.section(u',', 1, 1).section(u' ', -1).toDouble() > 0, one.id != leading->id);
    }
    const auto ofFollower = V2ClientFixture::wait(maintenance.statistics(followerUrl));
    V2_VERIFY_OK(ofFollower);
    QCOMPARE(ofFollower->back().first, QStringLiteral("store.watchers"));
    // A follower has none; asking it alone says so.
    const auto none =
        V2ClientFixture::wait(fixture.client->send({.path = "/stats/leader", .endpoint = followerUrl}));
    QCOMPARE(none.error().kind, ErrorKind::Conflict);
}

void TestV2Cluster::membersComeAndGo()
{
    V2ClientFixture fixture(m_cluster.urls());
    V2Members members(fixture.client);
    using enum MemberChange::Kind;
    const auto send = [&members](const MemberChange &change) {
        return V2ClientFixture::wait(members.change(change, {}));
    };
    const QStringList peerUrls{QStringLiteral("http://127.0.0.1:1")};
    V2_VERIFY_OK(send({AddVoter, 0, peerUrls}));
    const auto grown = V2ClientFixture::wait(members.list());
    QCOMPARE(grown->size(), size_t(4));
    const auto added = std::ranges::find(*grown, peerUrls, &Member::peerUrls);
    QVERIFY(added != grown->end() && added->id != 0);
    QVERIFY(added->name.isEmpty() && added->clientUrls.isEmpty());
    V2_VERIFY_OK(send({Update, added->id, {QStringLiteral("http://127.0.0.1:2")}}));
    const auto list = V2ClientFixture::wait(members.list());
    const auto changed = std::ranges::find(*list, added->id, &Member::id);
    QVERIFY(changed != list->end());
    QCOMPARE(changed->peerUrls, QStringList(QStringLiteral("http://127.0.0.1:2")));
    V2_VERIFY_OK(send({Remove, added->id}));
    const auto again = send({Remove, added->id});
    QCOMPARE(again.error().kind, ErrorKind::NotFound);
    QCOMPARE(again.error().httpStatus, 410);
    QCOMPARE(V2ClientFixture::wait(members.list())->size(), size_t(3));
}

void TestV2Cluster::deadMemberIsLeft()
{
    V2ClientFixture fixture(m_cluster.urls());
    V2_VERIFY_OK(V2ClientFixture::wait(fixture.keys->set("/k", {.value = "1"})));
    const int dead = fixture.client->endpoints().urls().indexOf(fixture.client->endpoint());
    m_cluster.killMember(dead);
    // The first write may find the connection closed under it, and says so; a read finds another member.
    const auto read = V2ClientFixture::wait(fixture.keys->get("/k", {.deadline = 30'000}), 40'000);
    V2_VERIFY_OK(read);
    QCOMPARE(*read->node.value, QByteArray("1"));
    QVERIFY(fixture.client->endpoint() != m_cluster.at(dead).url());
    // The dead member may have been the leader. Only a quorum read waits for the next one.
    const v2::GetOptions viaLeader{
        .consistency = v2::Consistency::Quorum, .deadline = 30'000, .origin = CallOrigin::User};
    V2_VERIFY_OK(V2ClientFixture::wait(fixture.keys->get("/k", viaLeader), 40'000));
    V2_VERIFY_OK(V2ClientFixture::wait(fixture.keys->set("/k", {.value = "2", .deadline = 30'000}), 40'000));
    QVERIFY(m_cluster.restartMember(dead));
}

void TestV2Cluster::noLeader()
{
    m_cluster.killMember(1);
    m_cluster.killMember(2);
    V2ClientFixture fixture(m_cluster.at(0).url());
    const v2::Request whoLeads{.path = "/members/leader"};
    QTRY_VERIFY_WITH_TIMEOUT(!V2ClientFixture::wait(fixture.client->send(whoLeads)).ok(), 30'000);
    const auto leader = V2ClientFixture::wait(fixture.client->send(whoLeads));
    QCOMPARE(leader.error().kind, ErrorKind::Unavailable);
    QCOMPARE(leader.error().httpStatus, 503);
    // One member alone still answers what it has.
    V2_VERIFY_OK(V2ClientFixture::wait(fixture.keys->get("/k", {.consistency = v2::Consistency::Local})));
    const auto write =
        V2ClientFixture::wait(fixture.keys->set("/k", {.value = "3", .deadline = 30'000}), 40'000);
    QVERIFY(!write.ok());
    QCOMPARE(write.error().kind, ErrorKind::Unavailable);
    QCOMPARE(write.error().v2Code, 300);
    QCOMPARE(write.error().fate, RequestFate::MaybeSent);
}

ETCDSCOPE_ETCD_TEST_MAIN(TestV2Cluster, QCoreApplication)
#include "tst_v2cluster.moc"
