// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/base/crc32c.h"
#include "tests/support/madelog.h"
#include "tests/support/realmember.h"
#include "tests/support/stoppedtoken.h"
#include "tests/support/testclass.h"

#include <QRandomGenerator>
#include <QTest>

#include <map>
#include <set>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestRaftLog : public QObject
{
    Q_OBJECT

    using Log = testing::made::Log;
    using Kind = RaftLogFault::Kind;

    static RaftLog::Place placeOf(const RaftLog &log, qsizetype row)
    {
        RaftLog::Reader reader(log);
        return reader.dataOf(row) ? reader.locationOfLastRead() : RaftLog::Place();
    }

    /// "index/term" for each row, then x = overwritten, ? = may be, + = after a fault.
    static QByteArray rowsOf(const RaftLog &log)
    {
        QByteArrayList rows;
        for (qsizetype row = 0; row < log.size(); ++row) {
            const RaftLog::Entry entry = log.at(row);
            rows += QByteArray::number(entry.index) + '/' + QByteArray::number(entry.term) +
                    (entry.isOverwritten ? "x" : "") + (entry.mayBeOverwritten ? "?" : "") +
                    (entry.isAfterFault ? "+" : "");
        }
        return rows.join(' ');
    }

    static QByteArray dataFor(qint64 index, qsizetype size = 2'000)
    {
        return testing::made::put("/k/" + QByteArray::number(index), QByteArray(size, 'v'));
    }

    /// As a leader writes them: each entry with the hard state that commits the one before.
    static std::map<qint64, qint64> append(Log &made, qint64 first, qint64 last, qint64 term)
    {
        std::map<qint64, qint64> offsets;
        for (qint64 index = first; index <= last; ++index) {
            offsets[index] = made.entry(index, term, dataFor(index));
            made.state(term, index - 1);
        }
        return offsets;
    }

    static void wipeSectorAfter(QByteArray &segment, qint64 offset)
    {
        segment.replace((offset + 64) / 512 * 512 + 512, 512, QByteArray(512, '\0'));
    }

    static std::optional<RaftLogFault> onlyFault(const RaftLog &log)
    {
        return log.facts().faults.size() == 1 ? std::optional(log.facts().faults.front()) : std::nullopt;
    }

private slots:
    void checksumsAreThoseOfCastagnoli()
    {
        QCOMPARE(crc32c("123456789"), 0xe3069283U);
        QCOMPARE(portableCrc32c("123456789"), 0xe3069283U);
        const QByteArray bytes = dataFor(1, 40);
        for (qsizetype cut = 0; cut <= bytes.size(); ++cut) {
            QCOMPARE(crc32c(bytes.sliced(cut), portableCrc32c(bytes.first(cut))), crc32c(bytes));
            QCOMPARE(portableCrc32c(bytes.sliced(cut), crc32c(bytes.first(cut))), crc32c(bytes));
        }
    }

    void segmentsAreOneLog()
    {
        Log made(7, 9);
        append(made, 1, 2, 1);
        made.cut();
        made.snapshot(1, 1);
        made.entry(3, 2, {});
        made.entry(4, 2, "change", true);
        made.state(2, 3);
        const qint64 bytes = made.segments[0].size() + made.segments[1].size();
        made.segments[1].append(300'000, '\0');
        std::ranges::reverse(made.names);
        std::ranges::reverse(made.segments);
        const auto log = made.read();
        const RaftLog::Facts &facts = log->facts();
        QCOMPARE(rowsOf(*log), "1/1 2/1 3/2 4/2");
        QVERIFY(facts.faults.empty());
        QCOMPARE(
            QList<qint64>({qint64(facts.memberId), qint64(facts.clusterId), facts.term, facts.commit,
                           facts.firstIndex, facts.lastIndex, facts.lastTerm, facts.segments, facts.bytes}),
            QList<qint64>({7, 9, 2, 3, 1, 4, 2, 2, bytes}));
        QCOMPARE(facts.snapshots.back().index, 1);
        QCOMPARE(log->dataOf(1), dataFor(2));
        QCOMPARE(log->dataOf(2), QByteArray());
        QVERIFY(log->at(3).isConfChange && !log->at(2).isConfChange);
        QVERIFY(!log->rowOf(0) && !log->rowOf(5));
        const RaftLog::Place place = placeOf(*log, 3);
        QCOMPARE(made.segments[0].mid(place.offset, 6), "change");
    }

    void firstByteFollowsFromTheNext()
    {
        Log made;
        std::set<char> lengths;
        for (qint64 index = 1; index <= 2'000; ++index) { // until checksums of several lengths have come
            const QByteArray segment = made.segments.last();
            QCOMPARE(firstByteOfSegment(segment.sliced(1)), segment[0]);
            lengths.insert(segment[0]);
            made.entry(index, 1, dataFor(index, 1));
            made.cut();
        }
        QVERIFY(lengths.size() >= 3);
        QByteArray next = made.segments.last().sliced(1);
        QVERIFY(!firstByteOfSegment(next.first(bytesThatTellTheFirst - 1)));
        next[6] = char(next[6] ^ 1);
        QVERIFY(!firstByteOfSegment(next));
        QVERIFY(!firstByteOfSegment(QByteArray(100, '\0')));
    }

    void laterLeaderOverwrites()
    {
        Log made;
        append(made, 1, 2, 1);
        for (const qint64 index : {3, 4, 5})
            made.entry(index, 1, {});
        made.cut();
        made.entry(4, 2, {});
        made.entry(3, 3, {});
        const auto log = made.read();
        QCOMPARE(rowsOf(*log), "1/1 2/1 3/1x 4/1x 5/1x 4/2x 3/3");
        QCOMPARE(log->rowOf(3), 6);
        QVERIFY(!log->rowOf(4));
        QCOMPARE(log->facts().lastIndex, 3);
    }

    void leadersSnapshotReplacesTheLog()
    {
        Log made;
        append(made, 1, 2, 1);
        made.entry(3, 1, {});
        made.entry(4, 1, {});
        const auto rowsAfter = [&made](qint64 index, qint64 term) {
            Log copy = made;
            copy.snapshot(index, term);
            copy.state(term, index);
            const qint64 last = copy.read()->facts().lastIndex;
            copy.entry(std::max(last, index) + 1, term, {});
            const auto log = copy.read();
            return log->facts().faults.empty()
                       ? QByteArray(rowsOf(*log) + " after " + QByteArray::number(last))
                       : QByteArray("a fault");
        };
        QCOMPARE(rowsAfter(3, 1), "1/1 2/1 3/1 4/1 5/1 after 4");
        QCOMPARE(rowsAfter(90, 1), "1/1 2/1 3/1 4/1 91/1 after 90");
        QCOMPARE(rowsAfter(90, 2), "1/1 2/1? 3/1? 4/1? 91/2 after 90");
        QCOMPARE(rowsAfter(3, 2), "1/1 2/1? 3/1x 4/1x 4/2 after 3");
    }

    void jumpWithoutSnapshotIsAFault()
    {
        Log made;
        append(made, 1, 2, 1);
        const qint64 offset = made.entry(9, 1, {});
        const auto log = made.read();
        const auto fault = onlyFault(*log);
        QVERIFY(fault && fault->kind == Kind::MissingEntries);
        QCOMPARE(fault->offset, offset);
        QCOMPARE(rowsOf(*log), "1/1 2/1 9/1+");
    }

    void lastRecordIsTornWhereverItIsCut()
    {
        Log made;
        append(made, 1, 2, 1);
        const qint64 offset = made.entry(3, 1, dataFor(3));
        const QByteArray whole = made.segments[0];
        for (qint64 end = offset + 1; end < whole.size() - 8; end += 97) {
            for (const bool isAllocated : {false, true}) {
                made.segments[0] = whole.first(isAllocated ? end / 512 * 512 : end);
                if (made.segments[0].size() <= offset)
                    continue;
                made.segments[0].append(isAllocated ? 8'192 : 0, '\0');
                const auto log = made.read();
                const auto fault = onlyFault(*log);
                QVERIFY(fault && fault->kind == Kind::TornTail);
                QCOMPARE(QList<qint64>({fault->offset, fault->lastIndex, fault->row}),
                         QList<qint64>({offset, 2, 2}));
                QCOMPARE(fault->passesFileEnd, !isAllocated && end >= offset + 8);
                QCOMPARE(rowsOf(*log), "1/1 2/1");
            }
        }
    }

    void tornBatchCommitsNothing()
    {
        Log made;
        append(made, 1, 2, 1);
        const qint64 offset = made.entry(3, 1, dataFor(3));
        made.entry(4, 1, dataFor(4));
        made.state(1, 4);
        wipeSectorAfter(made.segments[0], offset);
        const auto log = made.read();
        const auto fault = onlyFault(*log);
        QVERIFY(fault && fault->kind == Kind::TornTail);
        QCOMPARE(rowsOf(*log), "1/1 2/1 4/1+");
        QCOMPARE(log->facts().commit, 1);
    }

    void wipedSectorBeforeSyncedRecordsIsDamage()
    {
        Log made;
        auto offsets = append(made, 1, 5, 1);
        wipeSectorAfter(made.segments[0], offsets[2]);
        const auto log = made.read();
        const auto fault = onlyFault(*log);
        QVERIFY(fault && fault->kind == Kind::WrongChecksum && fault->looksTorn);
        QCOMPARE(rowsOf(*log), "1/1 3/1+ 4/1+ 5/1+");
        QCOMPARE(fault->zeros.size(), 1U);
        QCOMPARE(fault->zeros.front().bytes, 512);
        QCOMPARE(log->facts().commit, 4);
    }

    void damageMayHideAnotherLeader()
    {
        Log made;
        append(made, 1, 3, 1);
        const qint64 offset = made.entry(3, 2, testing::made::request(1012, "\x12\x07hunter2"));
        append(made, 4, 5, 2);
        made.segments[0].replace("hunter2", "hunter3");
        const auto log = made.read();
        const auto fault = onlyFault(*log);
        QVERIFY(fault && fault->kind == Kind::WrongChecksum && !fault->looksTorn);
        QCOMPARE(rowsOf(*log), "1/1 2/1 3/1? 4/2+ 5/2+");
        QCOMPARE(fault->commit, 2);
        QCOMPARE(fault->offset, offset);
    }

    void faultsBetweenSegments()
    {
        Log whole;
        append(whole, 1, 1, 1);
        whole.cut();
        auto offsets = append(whole, 2, 3, 1);
        whole.cut();
        append(whole, 4, 4, 1);
        const auto check = [](const Log &made, Kind kind, const QString &segment, const QByteArray &rows) {
            const auto log = made.read();
            const auto fault = onlyFault(*log);
            QVERIFY(fault && fault->kind == kind);
            QCOMPARE(fault->segment, segment);
            QCOMPARE(rowsOf(*log), rows);
        };
        Log made = whole;
        for (const qint64 end : {offsets[3], offsets[3] + 100}) {
            made.segments[1] = whole.segments[1].first(end);
            check(made, Kind::CutShort, whole.names[1], "1/1 2/1 4/1+");
        }
        made.segments[1].clear();
        check(made, Kind::CutShort, whole.names[1], "1/1 4/1+");
        Log other(1, 2);
        append(other, 1, 3, 5);
        made.segments[1] = other.segments[0];
        check(made, Kind::OtherMember, whole.names[1], "1/1 4/1+");
        made.segments.removeAt(1);
        made.names.removeAt(1);
        check(made, Kind::MissingSegment, whole.names[2], "1/1 4/1+");

        whole.segments.removeFirst(); // as etcd purges them
        whole.names.removeFirst();
        QVERIFY(whole.read()->facts().faults.empty());
        QVERIFY(onlyFault(*Log::readFiles({u"/absent/0-0.wal"_s})).value().kind == Kind::Unreadable);
    }

    void noDamageGivesAWrongRow()
    {
        QRandomGenerator random(testSeed(40));
        Log whole;
        std::map<qint64, QByteArray> written;
        for (qint64 index = 1; index <= 60; ++index) {
            written[index] = dataFor(index, random.bounded(4) == 0 ? 1'500 : random.bounded(30));
            whole.entry(index, 1 + index / 25, written[index]);
            whole.state(1 + index / 25, index - 1);
            if (index == 30)
                whole.cut();
        }
        for (int round = 0; round < 1'500; ++round) {
            Log made = whole;
            QByteArray &segment = made.segments[random.bounded(2)];
            const qsizetype at = random.bounded(segment.size());
            const bool isFlip = round % 3 != 0;
            if (isFlip)
                segment[at] = char(segment[at] ^ 1 << random.bounded(8));
            else
                segment.replace(at / 512 * 512, 512, QByteArray(512, '\0'));
            const auto log = made.read();
            for (qsizetype row = 0; row < log->size(); ++row) {
                const RaftLog::Entry entry = log->at(row);
                QCOMPARE(log->dataOf(row), written[entry.index]);
                QVERIFY(entry.term == 1 + entry.index / 25 && !entry.isOverwritten);
                QVERIFY(entry.isAfterFault || entry.index == row + 1);
            }
            QVERIFY(log->facts().commit < 60 && log->facts().term <= 3);
            QVERIFY(log->size() >= (isFlip ? 58 : 51));
            QVERIFY(log->size() == 60 || !log->facts().faults.empty() ||
                    (!isFlip && log->facts().lastIndex < 60));
        }
    }

    void changedFileGivesNoData()
    {
        const QTemporaryDir folder;
        Log made;
        auto offsets = append(made, 1, 2, 1);
        QVERIFY(made.writeTo(folder.path()));
        const auto log = Log::readFiles({folder.filePath(made.names[0])});
        made.segments[0][offsets[2] + 100] = 'x';
        QVERIFY(made.writeTo(folder.path()));
        QCOMPARE(log->dataOf(0), dataFor(1));
        QVERIFY(!log->dataOf(1));

        SnapshotProgress progress;
        progress.stop = stoppedToken();
        QVERIFY(!RaftLog::read({{made.names[0], placeOf(*log, 0).file}}, progress));
    }

    void realLogIsReadWithoutItsSecrets()
    {
        EtcdServer server(testing::quickMember());
        QVERIFY(server.start());
        // etcd 3.7 can serve clients for four seconds before it sets the version.
        QTRY_VERIFY_WITH_TIMEOUT(server.log().contains("initial cluster version"), 30'000);
        QVERIFY(testing::enableAuthentication(server));
        server.etcdctl({testing::asAlice, "put", "/app/a", "one"});
        server.etcdctl({testing::asAlice, "del", "/app/", "--prefix"});
        server.etcdctl({testing::asRoot, "txn"}, "mod(\"/t\") > \"3\"\n\nput /t yes\n\ndel /t\n\n");
        server.etcdctl({testing::asRoot, "lease", "grant", "600"});
        server.etcdctl({testing::asRoot, "compact", "2"});
        server.etcdctl({testing::asRoot, "user", "passwd", "alice", "--interactive=false"}, "new-secret\n");
        server.kill();

        const auto log = Log::readFiles(testing::segmentsIn(testing::dataDirectoryOf(server)));
        QVERIFY(log->facts().faults.empty() && log->facts().memberId != 0);
        QCOMPARE(log->facts().lastIndex, log->size());
        QFile segment(testing::segmentsIn(testing::dataDirectoryOf(server)).constFirst());
        QVERIFY(segment.open(QIODevice::ReadOnly));
        const QByteArray start = segment.read(1 + bytesThatTellTheFirst);
        QCOMPARE(firstByteOfSegment(start.sliced(1)), start[0]);
        QByteArray all;
        RaftLog::Reader reader(*log);
        for (qsizetype row = 0; row < log->size(); ++row) {
            const LoggedRequest request =
                decodeRequest(reader.dataOf(row).value(), log->at(row).isConfChange);
            QByteArrayList words{request.name, request.user, request.subject, request.detail};
            for (const LoggedRequest::Step *step : request.keySteps())
                words << step->key << step->rangeEnd << step->value;
            words.removeAll(QByteArray());
            all += words.join(' ') + '\n';
        }
        for (const char *line :
             {"member-add ", "new-leader\n", "member-publish ", "cluster-version 3.", "user-add alice\n",
              "role-grant-permission app /app/\n", "user-grant-role alice app\n", "auth-enable\n",
              "sign-in alice\n", "put alice /app/a one\n", "delete alice /app/ /app0\n",
              "txn root /t yes /t\n", "lease-grant root\n", "compact root\n", "user-passwd root alice\n"})
            QVERIFY2(all.contains(line), QByteArray(line + (" is not in\n" + all)).constData());
        QVERIFY2(!all.contains("unknown") && !all.contains("secret") && !all.contains("$2a$"),
                 all.constData());
    }

    void realEtcdMendsWhatIsCalledTorn_data()
    {
        QTest::addColumn<bool>("isWiped");
        QTest::newRow("wiped sector") << true;
        QTest::newRow("flipped bit") << false;
    }

    void realEtcdMendsWhatIsCalledTorn()
    {
        QFETCH(bool, isWiped);
        EtcdServer server(testing::laggingMember());
        QVERIFY(server.start());
        server.etcdctl({"put", "/big", QByteArray(4'000, 'v')});
        server.kill();
        const QStringList paths = testing::segmentsIn(testing::dataDirectoryOf(server));
        const auto whole = Log::readFiles(paths);
        QFile file(paths.last());
        QVERIFY(file.open(QIODevice::ReadWrite));
        QVERIFY(file.seek((placeOf(*whole, whole->size() - 1).offset / 512 + 2) * 512));
        QVERIFY(file.write(isWiped ? QByteArray(512, '\0') : QByteArray("w")) > 0);
        file.close();
        QVERIFY(onlyFault(*Log::readFiles(paths)).value().kind ==
                (isWiped ? Kind::TornTail : Kind::WrongChecksum));
        QCOMPARE(server.restart(), isWiped);
    }
};

ETCDSCOPE_TEST_MAIN(TestRaftLog, QCoreApplication)
#include "tst_raftlog.moc"
