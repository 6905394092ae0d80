// SPDX-License-Identifier: Apache-2.0
#include "tests/fuzz/mutations.h"
#include "tests/support/madelog.h"
#include "tests/support/testclass.h"
#include "tests/unit/analysis/datadir/madereplay.h"
#include "tests/unit/analysis/datadir/replayedtext.h"

#include <QTest>

namespace etcdscope::testing::replayed {

/// The mutated requests get right checksums, so that they reach the replay.
class TestMutatedReplay : public QObject
{
    Q_OBJECT

    static constexpr char separator = '\xfd';

    static bool replaysToTheEnd(const QByteArray &entries)
    {
        const Replay run = Replay().run(logOf(entries.split(separator), 1, 1));
        [&run] {
            const QByteArrayList keys = keyLines(*run.contents);
            QCOMPARE(run.all().keys, keys.size());
            QCOMPARE(run.all().revision, run.contents->facts.position.value);
            QCOMPARE(run.all().lastIndex, run.contents->facts.appliedIndex);
            QVERIFY(!keys.join().contains("(unreadable)"));
        }();
        return !run.all().isCutShort;
    }

private slots:
    void keysAndLeases()
    {
        const QByteArray nested = ifValue("a", "1") + then(1, bytes(1, "a") + number(4, 2)) +
                                  then(2, bytes(1, "a") + number(5, 1) + number(6, 1));
        const QByteArrayList entries{
            grant(7),
            bytes(4, putBody("a", "1", 7)),
            bytes(6, then(2, putBody("b", "2")) + then(4, nested) + otherwise(3, bytes(1, "a"))),
            bytes(11, bytes(1, number(1, 7) + number(2, 5))),
            bytes(7, number(1, 2)),
            alarm(1, true),
            bytes(5, bytes(1, "b") + bytes(2, "c")),
            bytes(9, number(1, 7))};
        parseMutations(entries.join(separator), replaysToTheEnd);
    }

    void accountsAndMembers()
    {
        const QByteArrayList entries =
            QByteArrayList{memberChange(0, self), memberChange(3, 2), version("3.7.0")} + accounts() +
            QByteArrayList{from("alice", 7, 6, ifValue("a", "") + otherwise(2, putBody("a", "1"))),
                           from("root", 7, 1204, bytes(1, "app") + bytes(2, "a") + bytes(3, "b")),
                           from("root", 8, 1201, bytes(1, "app"))};
        parseMutations(entries.join(separator), replaysToTheEnd);
    }
};

} // namespace etcdscope::testing::replayed

using etcdscope::testing::replayed::TestMutatedReplay;
ETCDSCOPE_TEST_MAIN(TestMutatedReplay, QCoreApplication)
#include "tst_mutatedreplay.moc"
