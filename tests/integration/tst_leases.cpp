// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/foreachcall.h"
#include "core/base/steadytime.h"
#include "core/coordination/leasecontents.h"
#include "core/edit/writes/stage/changeset.h"
#include "tests/integration/sessionfixture.h"
#include "tests/support/journalentries.h"
#include "tests/support/otherclient.h"
#include "tests/support/tcprelay.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QSignalSpy>
#include <QTest>

#include <memory>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The leases of a session, with etcdctl as the judge.
class TestLeases : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<bool>("throughGateway");
        QTest::newRow("gRPC") << false;
        QTest::newRow("gateway") << true;
    }
    void initTestCase() { QVERIFY(m_server.start()); }
    void init()
    {
        m_server.etcdctl({"del", "--prefix", ""});
        open(settingsFor({m_server.url()}));
    }
    void cleanup() { m_session.reset(); }

    void etcdctlAgreesOnTimeAndKeys()
    {
        const qint64 id = leaseWithKeys(m_server, 600, {"/b", "/a", "/c"});
        const qint64 bare = leaseWithKeys(m_server, 600, {});
        board().follow(*this, {id});
        ETCDSCOPE_SOON(lease(id).clock.granted() == 600'000 && board().find(bare));
        QCOMPARE(lease(id).keyCount, 3);
        QCOMPARE(lease(id).firstKey, "/a");
        const qint64 before = lease(id).clock.left(steadyNow()) / 1'000;
        const qint64 theirs = leaseReport(m_server, id).split('(').value(2).split('s').value(0).toLongLong();
        QVERIFY(theirs <= before + 2 && theirs >= lease(id).clock.left(steadyNow()) / 1'000);
        m_server.etcdctl({"put", "/a", "no lease"});
        ETCDSCOPE_SOON(lease(id).keyCount == 2 && lease(id).firstKey == "/b");
    }

    void allListedLeasesGetTheirTimeWithoutBeingOnScreen()
    {
        constexpr int count = 1'000; // in turn, these would take minutes
        const auto idOf = [](size_t i) { return 0x7000 + qint64(i); };
        board().setListing(false);
        QVERIFY(awaited(forEachCall(
            count, 32, this, [&](size_t i) { return withoutValue(board().leases().grant(777, idOf(i))); })));
        board().setListing(true);
        const auto isTimed = [](const auto &one) { return one.second.clock.granted() == 777'000; };
        ETCDSCOPE_SOON(std::ranges::count_if(board().all(), isTimed) == count);
        QVERIFY(awaited(forEachCall(
            count, 32, this, [&](size_t i) { return withoutValue(board().leases().revoke(idOf(i))); })));
    }

    void anIdCanBeChosenOnce()
    {
        Leases &leases = board().leases();
        QCOMPARE(awaited(leases.grant(90, 0xff))->granted, 90);
        QVERIFY(leaseReport(m_server, 0xff).contains("TTL(90s)"));
        QCOMPARE(awaited(leases.grant(90, 0xff)).error().kind, ErrorKind::AlreadyExists);
        QCOMPARE(awaited(leases.renew(0xff))->left, 90);
        QVERIFY(awaited(leases.revoke(0xff)));
        QCOMPARE(awaited(leases.renew(0xff)).error().kind, ErrorKind::NotFound);
    }

    void onlyKeysThatStayedOnALeaseEndWithIt()
    {
        const qint64 id = leaseWithKeys(m_server, 4, {"/gone", "/moved"});
        const qint64 other = leaseWithKeys(m_server, 600, {"/moved"});
        board().follow(*this, {id});
        ETCDSCOPE_SOON(lease(id).hasEnded() && !link().keys().index().find("/gone"));
        QCOMPARE(lease(id).end, KnownLease::End::Expired);
        QVERIFY(link().keys().index().find("/moved"));
        QCOMPARE(lease(other).firstKey, "/moved");
        ETCDSCOPE_SOON(lease(id).lastEntries && !lease(id).lastEntries->empty());
        QVERIFY(awaited(link().maintenance()->compact(link().keys().feed().position(), true)));
        const auto last = awaited(readLastContents(lease(id), link().keys().store()));
        QCOMPARE(last->keys, std::vector<QByteArray>{"/gone"});
        QCOMPARE(last->entries.at(0).value, "of /gone");
    }

    void renewalsAreSeenAndMade()
    {
        const qint64 theirs = leaseWithKeys(m_server, 6, {});
        OtherClient keeper(m_server, "lease keep-alive " + QByteArray::number(theirs, 16));
        const qint64 ours = leaseWithKeys(m_server, 3, {"/ours"});
        board().setHeld(ours, true);
        m_session->setReadOnly(true);
        board().follow(*this, {theirs});
        QSignalSpy renewals(&board().leases(), &Leases::renewed);
        ETCDSCOPE_SOON(renewals.size() > 4 &&
                       lease(theirs).clock.renewer() == LeaseClock::Renewer::AnotherClient);
        QCOMPARE(fieldOfKey(m_server, "/ours", "Lease"), ours);

        QSignalSpy ended(&board(), &LeaseBoard::holdEnded);
        m_server.etcdctl({"lease", "revoke", QByteArray::number(ours, 16)});
        ETCDSCOPE_SOON(ended.size() == 1);
        QVERIFY(board().heldCount() == 0 && !board().leases().isKeptAlive(ours));
    }

    void aKeyThatWasNotSeenStopsARevocation()
    {
        const qint64 id = leaseWithKeys(m_server, 600, {"/a"});
        const auto read = [&] { return *awaited(readContents(board().leases(), link().keys().store(), id)); };
        const LeaseContents seen = read();
        m_server.etcdctl({"put", "--lease=" + QByteArray::number(id, 16), "/late", "x"});
        QCOMPARE(awaited(revokeAsSeen(board(), link().keys(), seen)).error().kind, ErrorKind::Conflict);
        QCOMPARE(fieldOfKey(m_server, "/a", "Lease"), id);
        QCOMPARE(*awaited(revokeAsSeen(board(), link().keys(), read())), 2);
        QCOMPARE(fieldOfKey(m_server, "/late", "Lease"), -1);
        QCOMPARE(entriesOf(link().keys().journal()).front().before->value, "of /a");
    }

    void aRevocationWaitsForThePreviousValues()
    {
        QFETCH_GLOBAL(const bool, throughGateway);
        const QByteArray key = "/not-readable";
        const qint64 id = leaseWithKeys(m_server, 600, {key});
        TcpRelay relay(m_server.port());
        open(settingsFor({QUrl(u"http://127.0.0.1:%1"_s.arg(relay.port()))}));
        const LeaseContents seen = *awaited(readContents(board().leases(), link().keys().store(), id));
        relay.loseAnswersTo(throughGateway ? key.toBase64() : key);
        const Result<qint64> revoked = awaited(revokeAsSeen(board(), link().keys(), seen));
        QCOMPARE(fieldOfKey(m_server, key, "Lease"), id);
        QVERIFY(!revoked);
        QCOMPARE(revoked.error().fate, RequestFate::NotSent);
    }

    void aRevocationKeepsAllPreviousValues()
    {
        const qint64 id = leaseWithManyKeys();
        const LeaseContents seen = *awaited(readContents(board().leases(), link().keys().store(), id));
        QCOMPARE(*awaited(revokeAsSeen(board(), link().keys(), seen)), manyKeys);
        const JournalRun &run = link().keys().journal().runs().rbegin()->second;
        QCOMPARE(run.tag.kind, RunTag::Kind::Revocation);
        QCOMPARE(run.missing, 0);
    }

    void allKeysOfAnEndedLeaseCanBeRecreated()
    {
        const qint64 id = leaseWithManyKeys();
        board().follow(*this, {id});
        m_server.etcdctl({"lease", "revoke", QByteArray::number(id, 16)});
        ETCDSCOPE_SOON(lease(id).hasEnded() && link().keys().index().keyCount() == 0);
        const auto last = awaited(readLastContents(lease(id), link().keys().store()));
        QCOMPARE(std::ssize(restorable(*last).entries), manyKeys);
    }

    void aTimeToLiveMakesOneLeaseForAllKeys()
    {
        KeyWriter &writer = link().keys().writer();
        m_server.etcdctl({"put", "/k/7", "theirs"});
        ETCDSCOPE_SOON(link().keys().index().find("/k/7"));
        std::vector<Write> writes;
        for (int i = 0; i < 300; ++i)
            writes.push_back(Write::create("/k/" + QByteArray::number(i), "v", LeaseChoice::detach(),
                                           TimeToLive::of(600)));
        ChangeSet changes(link().keys());
        changes.add(writes);
        QCOMPARE(applied(changes).kind, StageApply::Report::Kind::Blocked);
        changes.stage().dropIf(&StagedChange::isOvertaken);
        QCOMPARE(applied(changes).written, 299);
        QCOMPARE(fieldOfKey(m_server, "/k/7", "Lease"), 0);
        QCOMPARE(leaseReport(m_server, fieldOfKey(m_server, "/k/0", "Lease")).count("/k/"), 299);

        // A write that fails leaves no lease behind.
        const size_t before = awaited(board().leases().list())->size();
        QCOMPARE(awaited(writer.outcomeOf(writer.start(writes[7])))->kind, WriteOutcome::Kind::Conflict);
        ETCDSCOPE_SOON(awaited(board().leases().list())->size() <= before);
    }

private:
    static constexpr int manyKeys = 10'100;

    [[nodiscard]] static StageApply::Report applied(ChangeSet &changes)
    {
        changes.apply().start(StageApply::Manner::InParts);
        const bool hasEnded = QTest::qWaitFor([&changes] { return !changes.apply().isActive(); }, 60'000);
        return hasEnded ? changes.apply().report()
                        : StageApply::Report{.kind = StageApply::Report::Kind::Stopped};
    }
    [[nodiscard]] qint64 leaseWithManyKeys()
    {
        const qint64 id = leaseWithKeys(m_server, 600, {});
        std::vector<Write> writes;
        writes.reserve(manyKeys);
        for (int i = 0; i < manyKeys; ++i)
            writes.push_back(Write::create("/k/" + QByteArray::number(i), "v", LeaseChoice::of(id)));
        ChangeSet changes(link().keys());
        changes.add(writes);
        const bool isWritten = applied(changes).written == manyKeys;
        const auto isIndexed = [this] { return link().keys().index().keyCount() == manyKeys; };
        return isWritten && QTest::qWaitFor(isIndexed, 60'000) ? id : 0;
    }
    void open(SessionSettings settings)
    {
        QFETCH_GLOBAL(const bool, throughGateway);
        settings.transport = throughGateway ? Transport::Gateway : Transport::Grpc;
        m_session = std::make_unique<Session>(settings);
        m_session->open();
        ETCDSCOPE_SOON(isLive(*m_session));
        board().setListing(true);
    }
    [[nodiscard]] Link &link() const { return *m_session->firstLink(); }
    [[nodiscard]] LeaseBoard &board() const { return *link().leaseBoard(); }
    [[nodiscard]] const KnownLease &lease(qint64 id) const { return board().all().at(id); }

    EtcdServer m_server;
    std::unique_ptr<Session> m_session;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLeases, QCoreApplication)
#include "tst_leases.moc"
