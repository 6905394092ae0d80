// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/storedfiles.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "tests/support/realmember.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/datadir/membertext.h"

#include <QTest>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

class TestMemberFilesText : public QObject
{
    Q_OBJECT

    MemberFiles m_files;

private slots:
    void initTestCase()
    {
        EtcdServer server(testing::quickMember());
        QVERIFY(server.start() && server.etcdctl({"put", "a", "1"}).startsWith("OK"));
        server.stop();
        SnapshotProgress progress;
        const StoredFiles stored = readStoredFiles(testing::dataDirectoryOf(server), {}, progress);
        QVERIFY(stored.member);
        m_files = *stored.member;
    }

    void healthyMemberHasGoodCards()
    {
        QCOMPARE(MemberFilesText::verdict(m_files).headline, u"No problems found in these files."_s);
        const std::vector<MemberFilesText::Fact> identity = MemberFilesText::identity(m_files);
        QVERIFY(identity.at(0).label == u"Name" && identity.at(0).value == u"test");
        QVERIFY(identity.at(1).label == u"Member" && identity.at(1).value != u"unknown");
        const QString line = MemberFilesText::databaseCard(m_files).line;
        QVERIFY(line.startsWith(u"1 key") && line.endsWith(u" at revision 2"));
        QCOMPARE(MemberFilesText::logCard(m_files).title, u"The WAL is intact"_s);
        QCOMPARE(MemberFilesText::savedCard(m_files).revision, 2);
    }

    void uncertainKeysAreCountedApart()
    {
        SnapshotFacts &facts = std::const_pointer_cast<SnapshotContents>(m_files.contents)->facts;
        facts.loss = {.certainKeys = 7, .uncertainKeys = 3};
        const MemberFilesText::Card card = MemberFilesText::savedCard(m_files);
        facts.loss.reset();
        QVERIFY2(card.line.startsWith(u"7 certain key") && card.line.endsWith(u" at revision 2"),
                 qPrintable(card.line));
        QVERIFY2(card.note.startsWith(u"Also 3 uncertain key"), qPrintable(card.note));
    }

    void onlyACertainStopIsCalledOne()
    {
        using enum MemberFault::Kind;
        for (const auto kind : {Log, NoLog, NoDatabase, DatabaseDamaged, MissingSnapshotFile}) {
            for (const auto effect : {MemberFault::Effect::StopsStart, MemberFault::Effect::MayStopStart}) {
                const MemberFaultText text = MemberFaultText::of({.kind = kind, .effect = effect}, m_files);
                QCOMPARE(text.headline.startsWith(u"test does not start"),
                         effect == MemberFault::Effect::StopsStart);
                QVERIFY(!text.id.isEmpty() && !text.word.isEmpty() && !text.steps.isEmpty());
            }
        }
    }

    void safeWayComesFirstWhereThereAreOthers()
    {
        MemberFiles files = m_files;
        const MemberFault fault{.kind = MemberFault::Kind::DatabaseBehind};
        const QStringList alone = MemberFaultText::of(fault, files).steps;
        QVERIFY(alone.first().startsWith(u"Keep a copy") &&
                alone.last().startsWith(u"This is the only voting member."));
        files.members.push_back(files.members.front());
        ++files.members.back().id;
        const MemberFaultText text = MemberFaultText::of(fault, files);
        QVERIFY(text.steps.at(1).startsWith(u"While the other members have a quorum"));
        QCOMPARE(text.numbered, text.steps.first(2));
    }

    void lossSaysWhatIsShownAndLeftOut()
    {
        SnapshotFacts facts;
        QCOMPARE(LossText::summary(facts), QString());
        facts.loss = {.shown = RecoveryChoice::Keys::Certain,
                      .certainKeys = 1'200,
                      .uncertainKeys = 3,
                      .gaps = {{4, 9}, {20, 20}},
                      .isEndLost = true,
                      .missingBytes = 512};
        QCOMPARE(
            LossText::summary(facts),
            u"The database is truncated. Only certain keys are shown: 1,200. Uncertain ones hidden: 3."_s);
        QVERIFY(
            LossText::details(*facts.loss).contains(u"Changes may be missing at these revisions: 4–9."_s));
        facts.loss->shown = RecoveryChoice::Keys::Uncertain;
        QVERIFY(LossText::shownKeys(*facts.loss).startsWith(u"Only uncertain keys are shown: 3."));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMemberFilesText, QCoreApplication)

#include "tst_memberfilestext.moc"
