// SPDX-License-Identifier: Apache-2.0
//
// What the v2 API says and does beside keys, on a real etcd alone: members, statistics, users, roles.
#include "core/client/v2/serverapi.h"
#include "core/client/v2/v2access.h"
#include "core/client/v2/v2maintenance.h"
#include "core/client/v2/v2members.h"
#include "tests/support/etcdserver.h"
#include "tests/unit/client/v2/v2testing.h"

#include <QCoreApplication>

#include <map>

using namespace etcdscope;

namespace {

const QString rootPassword = QStringLiteral("r\u00f6ot:pw;&");

} // namespace

class TestV2Admin : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void serverVersion();
    void membersOfOne();
    void refusedMembers();
    void statistics();
    void usersBeforeThereIsOne();
    void usersAndRoles();
    void authenticationOn();
    void apiSwitchedOff();

private:
    [[nodiscard]] Result<void> apply(const AccountChange &change)
    {
        return V2ClientFixture::wait(m_access->change(change));
    }
    [[nodiscard]] Result<Accounts> accounts() { return V2ClientFixture::wait(m_access->read({})); }

    EtcdServer m_server{v2Options()};
    std::unique_ptr<V2ClientFixture> m_fixture;
    std::unique_ptr<V2Access> m_access;
};

void TestV2Admin::initTestCase()
{
    if (!m_server.start())
        QSKIP("this etcd has no v2 API");
}

void TestV2Admin::init()
{
    m_fixture = std::make_unique<V2ClientFixture>(m_server.url());
    m_access = std::make_unique<V2Access>(m_fixture->client);
}

void TestV2Admin::serverVersion()
{
    const auto version = V2ClientFixture::wait(v2::askVersion(*m_fixture->client));
    V2_VERIFY_OK(version);
    QVERIFY(version->isAtLeast(3, 0));
    QVERIFY(!version->isAtLeast(99, 0));
    QVERIFY(!version->cluster.isEmpty());
}

void TestV2Admin::membersOfOne()
{
    V2Members api(m_fixture->client);
    const auto members = V2ClientFixture::wait(api.list());
    V2_VERIFY_OK(members);
    QCOMPARE(members->size(), size_t(1));
    const Member &member = members->front();
    QVERIFY(member.id != 0);
    QCOMPARE(member.name, QStringLiteral("test"));
    QCOMPARE(member.clientUrls, QStringList(m_server.url().toString()));
    QCOMPARE(member.peerUrls, QStringList(QStringLiteral("http://127.0.0.1:%1").arg(m_server.peerPort())));
    V2Maintenance maintenance(m_fixture->client);
    const auto status = V2ClientFixture::wait(maintenance.status());
    V2_VERIFY_OK(status);
    QCOMPARE(status->memberId, member.id);
    QCOMPARE(status->leaderId, member.id);
    // To the same place as before.
    V2_VERIFY_OK(
        V2ClientFixture::wait(api.change({MemberChange::Kind::Update, member.id, member.peerUrls}, {})));
}

void TestV2Admin::refusedMembers()
{
    V2Members api(m_fixture->client);
    const auto members = V2ClientFixture::wait(api.list());
    using enum MemberChange::Kind;
    const auto send = [&api](const MemberChange &change) {
        return V2ClientFixture::wait(api.change(change, {}));
    };
    const auto exists = send({AddVoter, 0, members->front().peerUrls});
    QVERIFY(!exists.ok());
    QCOMPARE(exists.error().kind, ErrorKind::AlreadyExists);
    QVERIFY(!exists.error().serverMessage.isEmpty());
    QCOMPARE(send({AddVoter, 0, {QStringLiteral("nonsense")}}).error().kind, ErrorKind::Local);
    QCOMPARE(send({AddVoter}).error().kind, ErrorKind::Local);
    QCOMPARE(send({Remove, 0x123}).error().kind, ErrorKind::NotFound);
    QCOMPARE(send({Update, 0x123, {QStringLiteral("http://127.0.0.1:1")}}).error().kind, ErrorKind::NotFound);
    QCOMPARE(V2ClientFixture::wait(api.list())->size(), size_t(1));
}

void TestV2Admin::statistics()
{
    V2Maintenance maintenance(m_fixture->client);
    const auto before = V2ClientFixture::wait(maintenance.statistics({}));
    V2_VERIFY_OK(before);
    V2_VERIFY_OK(V2ClientFixture::wait(m_fixture->keys->set("/s", {.value = "v"})));
    V2_VERIFY_OK(V2ClientFixture::wait(m_fixture->keys->set("/s", {.value = "v", .previousValue = "v"})));
    QVERIFY(!V2ClientFixture::wait(m_fixture->keys->get("/none")).ok());
    const auto poll = m_fixture->keys->poll("/s", {});
    bool isOpen = false;
    connect(poll.get(), &v2::Poll::opened, this, [&] { isOpen = true; });
    QTRY_VERIFY(isOpen);
    const auto after = V2ClientFixture::wait(maintenance.statistics(m_server.url()));
    V2_VERIFY_OK(after);
    const std::map<QString, QString> was(before->begin(), before->end());
    const std::map<QString, QString> now(after->begin(), after->end());
    const auto growth = [&](const QString &name) { return now.at(name).toInt() - was.at(name).toInt(); };
    QCOMPARE(growth(QStringLiteral("store.setsSuccess")), 1);
    QCOMPARE(growth(QStringLiteral("store.compareAndSwapSuccess")), 1);
    QVERIFY(growth(QStringLiteral("store.getsFail")) > 0);
    QCOMPARE(growth(QStringLiteral("store.watchers")), 1);

    const QDateTime start = QDateTime::fromString(now.at(QStringLiteral("self.startTime")), Qt::ISODate);
    QVERIFY(start.isValid() && start <= QDateTime::currentDateTimeUtc().addSecs(60));
    QVERIFY(!now.at(QStringLiteral("self.leaderInfo.uptime")).isEmpty());
    QCOMPARE(after->back().first, QStringLiteral("store.watchers")); // no followers
}

void TestV2Admin::usersBeforeThereIsOne()
{
    using enum AccountChange::Kind;
    QCOMPARE(*V2ClientFixture::wait(m_access->isRequired()), false);
    const auto none = accounts(); // the users are null on the wire
    V2_VERIFY_OK(none);
    QVERIFY(none->users.empty());
    QVERIFY(none->roles.contains(rootName));
    const auto noRoot = apply({.kind = Enable});
    QCOMPARE(noRoot.error().kind, ErrorKind::Conflict);
    QVERIFY(noRoot.error().serverMessage.contains(QLatin1String("root")));
    QCOMPARE(apply({.kind = Disable}).error().kind, ErrorKind::Conflict);
    QCOMPARE(apply({.kind = SetPermission, .role = "none", .permission = {KeyRange::all()}}).error().kind,
             ErrorKind::NotFound);
}

void TestV2Admin::usersAndRoles()
{
    using enum AccountChange::Kind;
    const QByteArray name = QStringLiteral("j\u00fcrgen a;b").toUtf8();
    const QByteArray role = "app role";
    V2_VERIFY_OK(apply({.kind = AddRole, .role = role}));
    QCOMPARE(apply({.kind = AddRole, .role = role}).error().kind, ErrorKind::AlreadyExists);
    const Permission app{.range = KeyRange::prefix("/app/"), .reads = true};
    const Permission own{.range = KeyRange::single("/app/own"), .writes = true};
    const Permission more{.range = KeyRange::single("/app/more"), .writes = true};
    for (const Permission &permission : {app, own, more, Permission{.range = own.range}})
        V2_VERIFY_OK(apply({.kind = SetPermission, .role = role, .permission = permission}));
    const auto read = accounts();
    V2_VERIFY_OK(read);
    QVERIFY(read->permissionsOf(role) == PermissionList({app, more}));

    V2_VERIFY_OK(apply({.kind = AddUser, .user = name, .password = QStringLiteral("pw")}));
    QCOMPARE(apply({.kind = AddUser, .user = name, .password = QStringLiteral("stolen")}).error().kind,
             ErrorKind::AlreadyExists);
    const AccountChange grant{.kind = GrantRole, .user = name, .role = role};
    const AccountChange revoke{.kind = RevokeRole, .user = name, .role = role};
    V2_VERIFY_OK(apply(grant));
    QCOMPARE(apply(grant).error().kind, ErrorKind::Conflict);
    V2_VERIFY_OK(apply(revoke));
    QCOMPARE(apply(revoke).error().kind, ErrorKind::Conflict);
    V2_VERIFY_OK(apply(grant));
    const auto granted = accounts();
    QCOMPARE(granted->users.size(), size_t(1));
    QCOMPARE(granted->rolesOf(name), QByteArrayList{role});
    V2_VERIFY_OK(apply({.kind = DeleteUser, .user = name}));
    QCOMPARE(apply({.kind = DeleteUser, .user = name}).error().kind, ErrorKind::NotFound);
    V2_VERIFY_OK(apply({.kind = DeleteRole, .role = role}));
}

void TestV2Admin::authenticationOn()
{
    using enum AccountChange::Kind;
    const QString root = QStringLiteral("root");
    const QString reader = QStringLiteral("reader");
    V2_VERIFY_OK(V2ClientFixture::wait(m_fixture->keys->set("/app/a", {.value = "v"})));
    V2_VERIFY_OK(V2ClientFixture::wait(m_fixture->keys->set("/other", {.value = "v"})));
    V2_VERIFY_OK(apply({.kind = AddUser, .user = rootName, .password = rootPassword}));
    V2_VERIFY_OK(apply({.kind = AddRole, .role = "reader"}));
    V2_VERIFY_OK(apply({.kind = SetPermission,
                        .role = "reader",
                        .permission = {.range = KeyRange::prefix("/app/"), .reads = true}}));
    V2_VERIFY_OK(apply({.kind = AddUser, .user = "reader", .password = QStringLiteral("pw")}));
    V2_VERIFY_OK(apply({.kind = GrantRole, .user = "reader", .role = "reader"}));
    V2_VERIFY_OK(apply({.kind = Enable}));
    QCOMPARE(*V2ClientFixture::wait(m_access->isRequired()), true);

    // Nobody: as the guest, whose rights are taken away; but members and statistics are for all.
    QVERIFY(!accounts()->isComplete);
    QCOMPARE(apply({.kind = AddUser, .user = "other"}).error().kind, ErrorKind::Unauthenticated);
    QCOMPARE(apply({.kind = Disable}).error().kind, ErrorKind::Unauthenticated);
    m_fixture->client->setCredentials(root, rootPassword);
    V2_VERIFY_OK(apply({.kind = SetPermission, .role = guestRole, .permission = {KeyRange::all()}}));
    m_fixture->client->setCredentials({}, {});
    const auto guest = V2ClientFixture::wait(m_fixture->keys->get("/app/a"));
    QCOMPARE(guest.error().kind, ErrorKind::Unauthenticated);
    QCOMPARE(guest.error().v2Code, 110);
    QCOMPARE(guest.error().httpStatus, 401);
    V2Members members(m_fixture->client);
    V2_VERIFY_OK(V2ClientFixture::wait(members.list()));
    QCOMPARE(V2ClientFixture::wait(members.change({MemberChange::Kind::Remove, 1}, {})).error().kind,
             ErrorKind::Unauthenticated);

    // A wrong password.
    m_fixture->client->setCredentials(reader, QStringLiteral("wrong"));
    QCOMPARE(V2ClientFixture::wait(m_fixture->keys->get("/app/a")).error().kind, ErrorKind::Unauthenticated);

    // A user with a right to one directory, which is asked for by its slash.
    m_fixture->client->setCredentials(reader, QStringLiteral("pw"));
    QVERIFY(!V2ClientFixture::wait(m_fixture->keys->get("/app", {.recursive = true})).ok());
    const auto list = V2ClientFixture::wait(m_fixture->keys->get("/app/", {.recursive = true}));
    V2_VERIFY_OK(list);
    QCOMPARE(list->node.nodes.size(), size_t(1));
    // Let in once, what is refused is a matter of rights.
    const auto other = V2ClientFixture::wait(m_fixture->keys->get("/other"));
    QCOMPARE(other.error().kind, ErrorKind::PermissionDenied);
    QCOMPARE(V2ClientFixture::wait(m_fixture->keys->set("/app/a", {.value = "w"})).error().kind,
             ErrorKind::PermissionDenied);

    m_fixture->client->setCredentials(root, rootPassword);
    QCOMPARE(*V2ClientFixture::wait(m_fixture->keys->get("/app/a"))->node.value, QByteArray("v"));
    V2_VERIFY_OK(apply({.kind = SetPassword, .user = "reader", .password = QStringLiteral("new;pw")}));
    QCOMPARE(apply({.kind = DeleteUser, .user = rootName}).error().kind, ErrorKind::PermissionDenied);
    m_fixture->client->setCredentials(reader, QStringLiteral("new;pw"));
    V2_VERIFY_OK(V2ClientFixture::wait(m_fixture->keys->get("/app/a")));
    m_fixture->client->setCredentials(root, rootPassword);
    V2_VERIFY_OK(apply({.kind = Disable}));
    QCOMPARE(*V2ClientFixture::wait(m_access->isRequired()), false);
}

void TestV2Admin::apiSwitchedOff()
{
    EtcdServer server;
    QVERIFY(server.start());
    V2ClientFixture fixture(server.url());
    const auto answer = V2ClientFixture::wait(fixture.keys->get("/"));
    QCOMPARE(answer.error().kind, ErrorKind::Unsupported);
    QCOMPARE(answer.error().httpStatus, 404);
    V2_VERIFY_OK(V2ClientFixture::wait(v2::askVersion(*fixture.client)));
}

ETCDSCOPE_ETCD_TEST_MAIN(TestV2Admin, QCoreApplication)
#include "tst_v2admin.moc"
