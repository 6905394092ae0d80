// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/keytrail.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/analysis/datadir/requestwrites.h"
#include "core/analysis/datadir/storedfiles.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/madelog.h"
#include "tests/support/realmember.h"
#include "tests/support/seeds.h"
#include "tests/support/serverfiles.h"
#include "tests/support/stoppedtoken.h"
#include "tests/unit/analysis/datadir/tracingclient.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTest>

#include <set>

using namespace etcdscope;
using namespace etcdscope::testing;

namespace {

/// A data directory with its outcomes, and its rows that can write keys.
struct MatchedMember
{
    explicit MatchedMember(const QString &path, RecoveryChoice choice = {})
    {
        SnapshotProgress progress;
        choice.salvages = true;
        files = readStoredFiles(path, choice, progress).member;
        if (!files)
            return;
        outcomes = RequestOutcomes::match(*files, progress.stop);
        RaftLog::Reader reader(*files->log);
        for (qsizetype row = 0; row < files->log->size(); ++row) {
            const RequestWrites one(*files->log, reader, row);
            if (!one.entry.isOverwritten && (one.isRevoke() || !one.writes.empty()))
                rows.push_back(row);
        }
    }

    [[nodiscard]] RowKeys keysOf(size_t request) const
    {
        return *keysOfRow(*files, *outcomes, rows.at(request), StopToken());
    }
    [[nodiscard]] KeyTrail trail(const QByteArray &key) const
    {
        return *trailOf(*files, *outcomes, key, StopToken());
    }

    std::shared_ptr<const MemberFiles> files;
    std::shared_ptr<const RequestOutcomes> outcomes;
    std::vector<qsizetype> rows;
};

struct MatchedShare
{
    int writes = 0;
    int revisions = 0; ///< that are known
    int formerValues = 0;
    int certainValues = 0;
};

void checkTouch(const KeyTouch &touch, const TracingClient::Truth &truth)
{
    using Branch = RequestOutcome::Branch;
    const bool isTaken =
        touch.branch == Branch::Unknown || (touch.branch == Branch::Success) == truth.hasSucceeded;
    const bool hasHappened =
        isTaken && truth.changes(touch.key) && touch.isDelete != truth.after.contains(touch.key);
    QVERIFY2(touch.fate != KeyTouch::Fate::Done || hasHappened, touch.key.constData());
    QVERIFY2(touch.mayHaveTakenEffect() || !hasHappened, touch.key.constData());
}

void checkRequest(const MatchedMember &member, size_t request, const TracingClient::Truth &truth,
                  MatchedShare &share)
{
    using Effect = RequestOutcome::Effect;
    using Source = FormerValue::Source;
    const RequestOutcome outcome = member.outcomes->at(member.rows[request]);
    const RevisionBounds bounds = member.outcomes->boundsBefore(member.rows[request]);
    QVERIFY(bounds.low <= truth.revisionBefore && truth.revisionBefore <= bounds.high);
    if (outcome.revision != 0)
        QCOMPARE(outcome.revision, truth.revision);
    if (outcome.effect != Effect::Unknown)
        QCOMPARE(outcome.effect == Effect::Changed, truth.revision != 0);
    QVERIFY(outcome.effect != Effect::Refused || truth.isRefused);
    if (outcome.branch != RequestOutcome::Branch::Unknown && outcome.effect != Effect::Refused) {
        QVERIFY(!truth.isRefused);
        QCOMPARE(outcome.branch == RequestOutcome::Branch::Success, truth.hasSucceeded);
    }
    share.writes += truth.revision != 0;
    share.revisions += outcome.revision != 0;

    const RowKeys keys = member.keysOf(request);
    std::set<QByteArray> listed;
    for (const auto &[touch, former] : keys.keys) {
        listed.insert(touch.key);
        checkTouch(touch, truth);
        ++share.formerValues;
        if (former.doubt != FormerValue::Doubt::None || former.source == Source::OlderThanLog)
            continue;
        ++share.certainValues;
        QVERIFY2((former.source != Source::Absent) == truth.before.contains(touch.key),
                 touch.key.constData());
        if (former.source != Source::Absent) {
            QCOMPARE(former.value.value_or("none"), truth.before.at(touch.key).value);
            QCOMPARE(former.lease, truth.before.at(touch.key).lease);
        }
    }
    for (const auto *state : {&truth.before, &truth.after}) {
        for (const auto &[key, stored] : *state)
            QVERIFY2(!truth.changes(key) || listed.contains(key) || keys.mayLackKeys, key.constData());
    }
}

/// Holds all that is said against what the client saw.
MatchedShare checkedShare(const MatchedMember &member, const TracingClient &client)
{
    MatchedShare share;
    [&] {
        QVERIFY(member.files);
        QCOMPARE(member.rows.size(), client.truths.size());
        for (size_t request = 0; request < member.rows.size(); ++request) {
            checkRequest(member, request, client.truths[request], share);
            QVERIFY2(
                !QTest::currentTestFailed(),
                QByteArray(QByteArray::number(request) + ' ' + client.truths[request].request).constData());
        }
        for (const QByteArray &key :
             {QByteArray("/app/k0"), QByteArray("/app/k1"), QByteArray("/other/k2")}) {
            std::set<size_t> seen;
            for (const TrailStep &step : member.trail(key).steps) {
                const auto request = size_t(std::ranges::find(member.rows, step.row) - member.rows.begin());
                checkTouch(step.touch, client.truths.at(request));
                seen.insert(request);
            }
            for (size_t request = 0;
                 request < member.rows.size() && member.outcomes->storeWasEmptyAtWalStart(); ++request)
                QVERIFY(!client.truths[request].changes(key) || seen.contains(request));
        }
    }();
    qInfo("revisions known: %d of %d; former values certain: %d of %d", share.revisions, share.writes,
          share.certainValues, share.formerValues);
    return share;
}

/// Few keys and values, so that many requests are alike. Many of them change nothing.
void sendMixedRequests(TracingClient &client, QRandomGenerator &random, int count)
{
    const auto anyKey = [&random] {
        return QByteArray((random.bounded(4) == 0 ? "/other/k" : "/app/k") +
                          QByteArray::number(random.bounded(6)));
    };
    for (int i = 0; i < count; ++i) {
        const QByteArray key = anyKey();
        const QByteArray value =
            QByteArray::number(random.bounded(2) == 0 ? random.bounded(2) : random.bounded(1 << 30));
        const qint64 lease = 1 + random.bounded(3);
        const qint64 modified = client.modRevisionOf(key) + (random.bounded(3) == 0);
        if (!client.tokens.isEmpty())
            client.token = client.tokens[random.bounded(int(client.tokens.size()))];
        for (int times = random.bounded(5) == 0 ? 2 : 1, kind = random.bounded(16); times > 0; --times) {
            if (kind < 5)
                client.put(key, value);
            else if (kind == 5)
                client.put("/app/once/" + value, value + QByteArray(300, 'x'));
            else if (kind < 8)
                client.put(key, value, lease);
            else if (kind == 8)
                client.remove(key);
            else if (kind == 9)
                client.remove(key, key + "~");
            else if (kind == 10)
                client.grant(lease);
            else if (kind == 11)
                client.revoke(lease);
            else if (kind == 12)
                client.swap(key, modified,
                            {TracingClient::putStep(key, value), TracingClient::putStep(key + "+", value)},
                            {TracingClient::deleteStep(anyKey())});
            else if (kind == 13)
                client.write("kv/put", {{u"key"_s, TracingClient::bytes(key)}, {u"ignore_value"_s, true}});
            else
                client.swap(key, modified, {TracingClient::putStep(key, value)});
        }
    }
}

} // namespace

class TestRequestOutcomes : public QObject
{
    Q_OBJECT

private slots:
    void isNeverWrong_data()
    {
        QTest::addColumn<QString>("story");
        QTest::addColumn<int>("minPercent");
        QTest::newRow("whole") << u""_s << 100;
        QTest::newRow("compacted") << u"compact"_s << 100;
        QTest::newRow("users and an alarm") << u"compact auth alarm"_s << 100;
        QTest::newRow("restored") << u"restore compact"_s << 50;
        QTest::newRow("restored, users and an alarm") << u"restore auth alarm"_s << 10;
        QTest::newRow("database behind") << u"lag compact"_s << 100;
        QTest::newRow("damaged") << u"damage"_s << 0;
    }

    void isNeverWrong()
    {
        ETCDSCOPE_NEEDS_ETCD();
        QFETCH(QString, story);
        QFETCH(int, minPercent);
        QRandomGenerator random(testSeed(story.size()));
        EtcdServer server(story.contains(u"lag") ? laggingMember() : quickMember());
        QVERIFY(server.start());
        TracingClient client(server);
        if (story.contains(u"restore")) {
            QRandomGenerator same = random; // the log begins with what was sent before
            sendMixedRequests(client, same, 10);
            QVERIFY(server.saveBackup() && server.restoreBackup());
            client.truths.clear();
        }
        if (story.contains(u"auth")) {
            QVERIFY(enableAuthentication(server));
            client.signIn();
        }
        sendMixedRequests(client, random, 70);
        if (story.contains(u"alarm")) {
            client.setAlarm(true);
            sendMixedRequests(client, random, 15);
            client.setAlarm(false);
        }
        if (story.contains(u"compact"))
            client.compact();
        sendMixedRequests(client, random, 90);
        story.contains(u"lag") ? server.kill() : server.stop();

        const MatchedShare share = checkedShare(MatchedMember(dataDirectoryOf(server)), client);
        QVERIFY(share.writes > 40);
        QVERIFY(100 * share.revisions >= minPercent * share.writes);
        if (story.contains(u"lag")) {
            const MatchedMember applied(dataDirectoryOf(server), {.apply = RecoveryChoice::Apply::All});
            QVERIFY(applied.files->facts().appliedRequests > 0);
            QCOMPARE(checkedShare(applied, client).revisions, share.revisions);
        }
        if (!story.contains(u"damage"))
            return;
        QFile database(server.databasePath());
        QVERIFY(database.open(QIODevice::ReadWrite | QIODevice::Unbuffered));
        const QByteArray whole = database.readAll();
        const qint64 revision = client.truths[client.truths.size() / 2].revisionBefore;
        const QByteArray mark =
            QByteArray::fromHex(QByteArray::number(revision, 16).rightJustified(16, '0')) + '_';
        for (qsizetype at = whole.indexOf(mark); at >= 0; at = whole.indexOf(mark, at + 1)) {
            if (const qsizetype page = at / 4096 * 4096; whole[page + 8] == 2) // a leaf
                QVERIFY(database.seek(page) && database.write(QByteArray(4096, '\0')) == 4096);
        }
        for (const auto keys : {RecoveryChoice::Keys::Certain, RecoveryChoice::Keys::Uncertain}) {
            const MatchedMember damaged(dataDirectoryOf(server), {.keys = keys});
            QVERIFY(damaged.files && damaged.files->facts().loss);
            QVERIFY(checkedShare(damaged, client).revisions > 0);
            QVERIFY(damaged.files->canBeRebuilt);
        }
        const MatchedMember rebuilt(dataDirectoryOf(server), {.ignoresDatabase = true});
        QVERIFY(!rebuilt.files->facts().loss && rebuilt.files->has(MemberFault::Kind::DatabaseDamaged));
        QCOMPARE(checkedShare(rebuilt, client).revisions, share.writes);
        QCOMPARE(rebuilt.files->replay->resultOfApplying(RecoveryChoice::Apply::Agreed).keys,
                 qint64(client.truths.back().after.size()));
    }

    void aWholeLogTellsWhichOfTwoAlikeRequestsWrote()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        TracingClient client(server);
        client.grant(8);
        client.put("/app/k0", "first");
        client.put("/app/k0", "v", 7); // refused: there is no such lease
        client.grant(7);
        client.put("/app/k0", "v", 7);
        client.put("/app/k1", "w", 7);
        client.revoke(7);
        client.revoke(8); // etcd 3.4 stores that the lease is gone, but not its index
        server.stop();

        const MatchedMember member(dataDirectoryOf(server));
        checkedShare(member, client);
        QList<qint64> revisions;
        for (const qsizetype row : member.rows)
            revisions += member.outcomes->at(row).revision;
        QCOMPARE(revisions, (QList<qint64>{2, 0, 3, 4, 5, 0}));
        const RequestOutcome refused = member.outcomes->at(member.rows[1]);
        QCOMPARE(refused.effect, RequestOutcome::Effect::Refused);
        QCOMPARE(refused.revisionBefore, 2);
        QCOMPARE(refused.revisionAfter, 3);

        const RowKeys revoked = member.keysOf(4);
        QCOMPARE(revoked.keys.size(), 2U);
        QVERIFY(!revoked.mayLackKeys);
        QCOMPARE(revoked.keys[0].former.source, FormerValue::Source::Database);
        QCOMPARE(revoked.keys[0].former.row.value_or(0), member.rows[2]);
        QCOMPARE(revoked.keys[1].former.row.value_or(0), member.rows[3]);
        const KeyTrail trail = member.trail("/app/k0");
        QCOMPARE(trail.steps.size(), 4U);
        QCOMPARE(trail.steps[1].touch.fate, KeyTouch::Fate::Refused);
        QCOMPARE(trail.steps[3].request, LoggedRequest::Kind::RevokeLease);
        QCOMPARE(trail.steps[3].touch.fate, KeyTouch::Fate::Done);

        const StopToken cancelled = stoppedToken();
        QVERIFY(!RequestOutcomes::match(*member.files, cancelled));
        QVERIFY(!trailOf(*member.files, *member.outcomes, "/app/k0", cancelled));
        QVERIFY(!keysOfRow(*member.files, *member.outcomes, member.rows[4], cancelled));
    }

    /// As Kubernetes writes: nothing but transactions, in a log whose start is not known.
    void numbersTransactionsInALaterLog()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        TracingClient client(server);
        client.put("/app/k0", "old");
        client.put("/app/k1", "old");
        QVERIFY(server.saveBackup() && server.restoreBackup());
        client.truths.clear();
        client.swap("/app/k1", client.modRevisionOf("/app/k1"), {TracingClient::deleteStep("/app/k1")});
        client.compact();
        for (int i = 0; i < 100; ++i)
            client.swap("/app/k0", client.modRevisionOf("/app/k0") - (i % 10 == 9),
                        {TracingClient::putStep("/app/k0", QByteArray::number(i))});
        server.stop();

        const MatchedMember member(dataDirectoryOf(server));
        QVERIFY(checkedShare(member, client).revisions >= 90 - 15);
        QCOMPARE(member.outcomes->at(member.rows.back()).branch, RequestOutcome::Branch::Failure);
        QCOMPARE(member.keysOf(0).keys.at(0).former.source, FormerValue::Source::OlderThanLog);
    }

    /// The entries of a real member, in a log that lacks its start and a middle part, and has a second
    /// leader.
    void staysTrueInALogWithGaps()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdServer server(quickMember());
        QVERIFY(server.start());
        TracingClient client(server);
        QRandomGenerator random(testSeed(7));
        sendMixedRequests(client, random, 120);
        client.compact();
        sendMixedRequests(client, random, 60);
        server.stop();

        const CopiedMember copy(server);
        const MatchedMember whole(dataDirectoryOf(server));
        QVERIFY(whole.files && QFile::remove(copy.segments().at(0)));
        const RaftLog &real = *whole.files->log;
        const auto isKept = [&](qsizetype row) {
            return row >= whole.rows[20] && (row < whole.rows[70] || row >= whole.rows[80]);
        };
        made::Log log(real.facts().memberId, real.facts().clusterId);
        for (qsizetype row = 0; row < real.size(); ++row) {
            const RaftLog::Entry entry = real.at(row);
            if (row == whole.rows[20] || row == whole.rows[80])
                log.snapshot(entry.index - 1, entry.term);
            if (!isKept(row))
                continue;
            if (row == whole.rows[100])
                log.entry(entry.index, entry.term, made::put("/never", "v"));
            const qint64 term = entry.term + (row >= whole.rows[100]);
            log.entry(entry.index, term, *real.dataOf(row), entry.isConfChange);
            log.state(term, entry.index);
        }
        QVERIFY(log.writeTo(copy.path() + u"/member/wal"_s));
        client.truths.erase(client.truths.begin() + 70, client.truths.begin() + 80);
        client.truths.erase(client.truths.begin(), client.truths.begin() + 20);

        const MatchedMember member(copy.path());
        QVERIFY(checkedShare(member, client).revisions > 20);
        const KeyTrail trail = member.trail("/never");
        QVERIFY(trail.hasGaps);
        QCOMPARE(trail.steps.size(), 1U);
        QCOMPARE(trail.steps[0].touch.fate, KeyTouch::Fate::Overwritten);
    }

    void findsTheValueThatAliceDeleted_data() { newerServers(); }

    void findsTheValueThatAliceDeleted()
    {
        QFETCH(QString, version);
        const ServerFiles server(version, ServerFiles::Log::Unpacked);
        QVERIFY(server.isAvailable());
        const MatchedMember member(server.path(u"data"_s));
        QVERIFY(member.files);
        QCOMPARE(member.rows.size(), 30U);
        for (size_t request = 0; request < member.rows.size(); ++request)
            QCOMPARE(member.outcomes->at(member.rows[request]).revision, qint64(request) + 2);

        const KeyTrail trail = member.trail("/app/db/url");
        QCOMPARE(trail.steps.size(), 2U);
        QCOMPARE(valueOf(*member.files, trail.steps[0]).value_or(""), "postgres://db.example/shop");
        QCOMPARE(trail.steps[1].user, "alice");
        QVERIFY(trail.steps[1].touch.isDelete);
        QCOMPARE(trail.steps[1].touch.fate, KeyTouch::Fate::Done);
        const FormerValue former = member.keysOf(3).keys.at(0).former;
        QCOMPARE(former.source, FormerValue::Source::Log);
        QCOMPARE(former.doubt, FormerValue::Doubt::None);
        QCOMPARE(former.value.value_or(""), "postgres://db.example/shop");
        QCOMPARE(former.user, "root");
        QCOMPARE(former.revision, 3);
    }
};

ETCDSCOPE_TEST_MAIN(TestRequestOutcomes, QCoreApplication)

#include "tst_requestoutcomes.moc"
