// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/survivorlist.h"
#include "core/store/maintenance.h"
#include "tests/unit/analysis/datadir/pastedcommands.h"

#include <QSignalSpy>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// m1 has fallen behind. m2 and m3 have agreed on three more revisions. Then their leader has logged a put
/// alone.
class TestSurvivors : public QObject
{
    Q_OBJECT

    static SurvivorComparison compared(const QStringList &paths)
    {
        SurvivorList list;
        for (const QString &path : paths)
            list.queueDataDirectoryRead(path);
        const bool isDone = QTest::qWaitFor([&] { return !list.isBusy(); }, 60'000);
        return isDone && list.comparison().survivors.size() == size_t(paths.size()) ? list.comparison()
                                                                                    : SurvivorComparison();
    }

    /// A line for each loss. "+" is a put, "-" a deletion, "?" only a request, and "…" that keys may be
    /// missing.
    static QString lossesOf(const SurvivorComparison &comparison, size_t chosen)
    {
        QStringList lines;
        for (const SurvivorLoss &loss :
             chosen < comparison.losses.size() ? comparison.losses[chosen] : std::vector<SurvivorLoss>(1)) {
            QString line =
                u"%1 %2%3 requests=%4 revisions=%5"_s.arg(loss.source)
                    .arg(loss.isAgreed ? u"agreed"_s : u"open"_s, loss.isSplit ? u" split"_s : QString())
                    .arg(loss.requests.value_or(-1))
                    .arg(loss.revisions.value_or(-1));
            for (const LostKey &key : loss.keys)
                line += QString::fromUtf8((key.isDelete ? " -" : " +") + key.key +
                                          (key.isOnlyRequested ? "?" : ""));
            lines += loss.mayLackKeys ? line + u" …"_s : line;
        }
        return lines.join(u'\n');
    }

    static Survivor answering(quint64 id, quint64 term, qint64 index, qint64 revision)
    {
        MemberStatus status;
        status.term = term;
        status.raftIndex = status.appliedIndex = index;
        status.position = {revision};
        return Survivor::of({id, u"m%1"_s.arg(id), {}, {}}, status);
    }

    std::unique_ptr<EtcdCluster> m_cluster;
    std::unique_ptr<CopiedMember> m_behind;
    std::unique_ptr<CopiedMember> m_follower;
    std::unique_ptr<CopiedMember> m_leader;
    const StopToken m_never = {};

private slots:
    void initTestCase()
    {
        // With a long election, the leader takes a request after it has lost its followers.
        m_cluster = std::make_unique<EtcdCluster>(EtcdOptions{.arguments = {u"--election-timeout=1500"_s}});
        QVERIFY(m_cluster->start() && letFirstMemberFallBehind(*m_cluster));
        const int leader = m_cluster->leader();
        QVERIFY(leader > 0);
        m_cluster->killMember(3 - leader);
        m_cluster->at(leader).etcdctl({"--command-timeout=700ms", "put", "/open", "x"});
        m_cluster->killMember(leader);
        m_behind = std::make_unique<CopiedMember>(m_cluster->at(0));
        m_follower = std::make_unique<CopiedMember>(m_cluster->at(3 - leader));
        m_leader = std::make_unique<CopiedMember>(m_cluster->at(leader));
    }

    void theNewerFolderIsRecommendedAndTheOtherLosesItsKeys()
    {
        const QByteArray before = checksumOfFolder(m_follower->path());
        const SurvivorComparison two = compared({m_behind->path(), m_follower->path()});
        QCOMPARE(lossesOf(two, 0), u"1 agreed requests=3 revisions=3 +/changed -/gone +/new"_s);
        QCOMPARE(lossesOf(two, 1), QString());
        QVERIFY(two.newest == 1U && two.recommended == 1U && !two.isSplit && two.isMajority);
        QCOMPARE(two.survivors[0].name, u"m1"_s);
        QCOMPARE(two.survivors[1].revision, 7);
        QCOMPARE(two.missing.size(), 1U);
        QCOMPARE(checksumOfFolder(m_follower->path()), before);

        const SurvivorComparison one = compared({m_behind->path()});
        QVERIFY(one.missing.size() == 2 && !one.isMajority);
    }

    void theEndOfALogIsLostWhoeverGoesOn()
    {
        const SurvivorComparison all = compared({m_behind->path(), m_follower->path(), m_leader->path()});
        const QString open = u"2 open requests=1 revisions=-1 +/open?"_s;
        QCOMPARE(lossesOf(all, 2), open);
        QCOMPARE(lossesOf(all, 1), open);
        QCOMPARE(lossesOf(all, 0), u"2 agreed requests=3 revisions=3 +/changed -/gone +/new\n"_s + open);
        QVERIFY(all.newest == 2U && all.recommended == 2U && all.missing.empty());
    }

    void theNewestLogNeedNotKeepTheMost()
    {
        std::vector<Survivor> survivors = compared({m_leader->path(), m_follower->path()}).survivors;
        QCOMPARE(survivors.size(), 2U);
        --survivors[0].keptIndex;
        --survivors[0].revision;
        const SurvivorComparison two = SurvivorComparison::of(survivors, m_never);
        QVERIFY(two.newest == 0U && two.recommended == 1U);
        QVERIFY(lossesOf(two, 0).startsWith(u"1 agreed requests=1 revisions=1 -/gone\n"));
    }

    void theTermOfTheLastEntryCountsBeforeItsIndex()
    {
        const SurvivorComparison two =
            SurvivorComparison::of({{.path = u"a"_s, .term = 2, .lastIndex = 20, .keptIndex = 10},
                                    {.path = u"b"_s, .term = 3, .lastIndex = 11, .keptIndex = 10}},
                                   m_never);
        QVERIFY(two.newest == 1U && two.recommended == 1U);
    }

    void theTermOfARunningMemberDoesNotCount()
    {
        const SurvivorComparison two =
            SurvivorComparison::of({answering(1, 90, 10, 4), answering(2, 3, 15, 7)}, m_never);
        QVERIFY(two.newest == 1U && two.recommended == 1U && two.members.empty());
        QCOMPARE(lossesOf(two, 0), u"1 agreed requests=-1 revisions=3 …"_s);
    }

    void withoutAHistoryTheLogNamesTheKeys()
    {
        std::vector<Survivor> survivors = compared({m_behind->path(), m_follower->path()}).survivors;
        QCOMPARE(survivors.size(), 2U);
        survivors[1].changes = std::make_shared<std::vector<LostKey>>();
        survivors[1].changesSince = 7;
        QCOMPARE(lossesOf(SurvivorComparison::of(survivors, m_never), 0),
                 u"1 agreed requests=3 revisions=3 +/changed? -/gone? +/new?"_s);
    }

    void anotherFolderNamesTheKeysOfARunningMember()
    {
        std::vector<Survivor> survivors = compared({m_behind->path(), m_follower->path()}).survivors;
        QCOMPARE(survivors.size(), 2U);
        survivors[1].lastIndex = survivors[1].keptIndex;
        survivors.insert(survivors.begin() + 1, answering(9, 3, survivors[1].keptIndex, 7));
        const auto lost = [&] { return lossesOf(SurvivorComparison::of(survivors, m_never), 0); };
        QCOMPARE(lost(), u"1 agreed requests=3 revisions=3 +/changed -/gone +/new"_s);
        survivors[2].changes.reset();
        QCOMPARE(lost(), u"1 agreed requests=3 revisions=3 +/changed? -/gone? +/new?"_s);
        QVERIFY(SurvivorComparison::of(survivors, m_never).losses[0][0].keys[0].foundOn == 2U);
        // The end of that log may have been overwritten on the running member.
        survivors[2].commit = --survivors[2].keptIndex;
        QCOMPARE(lost(), u"1 agreed requests=-1 revisions=3 +/changed? -/gone? +/new? …"_s);
    }

    void aFolderOfMembersAddsAllAndTheirArchiveIsRefused()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        const QTemporaryDir folder;
        QCOMPARE(
            QProcess::execute(
                u"sh"_s,
                {u"-c"_s,
                 uR"(cd "$0" && cp -r "$1" a && cp -r "$2" b && tar cf all.tar a/member/snap b/member/snap)"_s,
                 folder.path(), m_behind->path(), m_follower->path()}),
            0);
        SurvivorList list;
        const QSignalSpy refused(&list, &SurvivorList::dataDirectoryRejected);
        list.queueDataDirectoryRead(folder.path());
        list.queueDataDirectoryRead(folder.filePath(u"all.tar"_s));
        QTRY_VERIFY_WITH_TIMEOUT(!list.isBusy(), 30'000);
        QCOMPARE(list.comparison().survivors.size(), 2U);
        QCOMPARE(list.comparison().survivors[1].path, folder.filePath(u"b"_s));
        QCOMPARE(refused.size(), 1);
        QCOMPARE(refused[0][1].value<SurvivorList::Refusal>(), SurvivorList::Refusal::SeveralInArchive);
    }

    void aDamagedMemberIsNotRecommended()
    {
        const CopiedMember damaged(m_follower->path());
        QVERIFY(QFile::resize(damaged.databasePath(), 3 * 4'096));
        const SurvivorComparison two = compared({m_behind->path(), damaged.path()});
        QVERIFY(two.newest == 1U && two.recommended == 0U && !two.isMajority);
        QCOMPARE(two.survivors[1].flaw, Survivor::Flaw::Damaged);
        QVERIFY2(lossesOf(two, 0).contains(u"+/new?"), qPrintable(lossesOf(two, 0)));
        QVERIFY(!compared({damaged.path()}).recommended);
    }

    void nothingBehindDamageInTheLogIsKept()
    {
        const CopiedMember damaged(m_follower->path());
        QVERIFY(QFile::remove(damaged.databasePath())); // so that it has nothing but its log
        QFile segment(damaged.segments().constLast());
        QVERIFY(segment.open(QIODevice::ReadWrite));
        const qsizetype at = segment.read(1 << 20).indexOf("/new");
        QVERIFY(at > 0 && segment.seek(at) && segment.putChar('x') && segment.flush());
        const SurvivorComparison two = compared({m_follower->path(), damaged.path()});
        QCOMPARE(two.survivors[1].flaw, Survivor::Flaw::Damaged);
        QVERIFY(two.survivors[1].keptIndex < two.survivors[0].keptIndex);
        QVERIFY2(lossesOf(two, 1).contains(u"+/new"), qPrintable(lossesOf(two, 1)));
        QVERIFY2(!lossesOf(two, 1).contains(u"open"), qPrintable(lossesOf(two, 1)));
        QCOMPARE(lossesOf(two, 0), QString());

        // The commit behind the damage is proof enough, whoever goes on.
        const SurvivorComparison behind = compared({m_behind->path(), damaged.path()});
        for (const size_t chosen : {0U, 1U}) {
            QVERIFY2(lossesOf(behind, chosen).contains(u"1 agreed requests=-1 revisions=-1 +/changed?"),
                     qPrintable(lossesOf(behind, chosen)));
            QVERIFY(std::ranges::any_of(behind.losses[chosen], &SurvivorLoss::isBehindDamage));
        }
    }

    void aMemberOfAnotherClusterIsNotCompared()
    {
        EtcdServer stranger(quickMember());
        QVERIFY(stranger.start());
        stranger.kill();
        std::vector<Survivor> survivors = compared({m_behind->path(), dataDirectoryOf(stranger)}).survivors;
        QCOMPARE(survivors.size(), 2U);
        QCOMPARE(survivors[1].flaw, Survivor::Flaw::OtherCluster);
        survivors[1].keptIndex = survivors[1].lastIndex = survivors[1].term = 1'000;
        const SurvivorComparison two = SurvivorComparison::of(survivors, m_never);
        QVERIFY(two.newest == 0U && two.recommended == 0U && two.losses[0].empty());
    }

    void afterASplitEachSideHasKeysOfItsOwn()
    {
        ETCDSCOPE_SKIP_ON_WINDOWS(noShell);
        EtcdServer &alone = m_cluster->at(0);
        MemberShell shell(alone);
        shell.start(u"etcd --name=m1 --data-dir=\"$DATA_DIR\" --force-new-cluster --listen-client-urls=%1 "
                    "--advertise-client-urls=%1 --listen-peer-urls=http://127.0.0.1:%2"_s.arg(
                        alone.url().toString(), QString::number(alone.peerPort())));
        QVERIFY(QTest::qWaitFor([&] { return !alone.etcdctl({"put", "/alone", "x"}).isEmpty(); }, 30'000));
        shell.interrupt();
        const SurvivorComparison two = compared({m_follower->path(), dataDirectoryOf(alone)});
        QVERIFY(two.isSplit && !two.recommended);
        QCOMPARE(lossesOf(two, 0), u"1 agreed split requests=1 revisions=-1 +/alone?"_s);
        QCOMPARE(lossesOf(two, 1), u"0 agreed split requests=3 revisions=-1 +/changed? -/gone? +/new?"_s);
    }

    void otherFoldersAreRefusedAndReadingStops()
    {
        const QTemporaryDir empty;
        SurvivorList list;
        QSignalSpy refused(&list, &SurvivorList::dataDirectoryRejected);
        list.queueDataDirectoryRead(m_leader->path());
        list.stopReading();
        QVERIFY(!list.isBusy());
        list.queueDataDirectoryRead(empty.path());
        list.queueDataDirectoryRead(m_behind->path());
        QTRY_VERIFY_WITH_TIMEOUT(!list.isBusy(), 30'000);
        QCOMPARE(refused.size(), 1);
        QCOMPARE(refused[0][1].value<SurvivorList::Refusal>(), SurvivorList::Refusal::NoMember);
        QCOMPARE(list.comparison().survivors.size(), 1U);
        list.remove(list.comparison().survivors[0]);
        QTRY_VERIFY(list.comparison().survivors.empty());
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestSurvivors, QCoreApplication)
#include "tst_survivors.moc"
