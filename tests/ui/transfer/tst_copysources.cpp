// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/copyrun.h"
#include "core/transfer/survey.h"
#include "tests/support/window/transferfixture.h"

#include <QApplication>

using namespace etcdscope;

/// A preview promises only what the copy will do: no key twice, and no key that the source does not list.
class TestCopySources : public QObject, TransferFixture
{
    Q_OBJECT

    void writeExport(const QByteArrayList &names) const
    {
        QFile file(path("keys"));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("{\"format\":\"etcdscope-export\",\"version\":1}\n");
        for (const QByteArray &name : names)
            file.write(name.isEmpty() ? "\n"
                                      : QByteArray("{\"key\":\"" + name + "\",\"value\":\"" +
                                                   QByteArray::number(file.pos()) + "\"}\n"));
    }

    void writeFile(const QByteArray &bytes) const
    {
        QFile file(path("keys"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

private slots:
    void cleanup() { end(); }

    void aKeyTwiceIsRefusedWithBothLines()
    {
        begin();
        files.emplace();
        openTransfer();
        QByteArrayList many; // more than a part of the source
        for (int i = 0; i < 2'500; ++i)
            many += "/k" + QByteArray::number(1'000 + i);
        for (const auto &[names, said] :
             {std::pair<QByteArrayList, QByteArray>{{"/a", "/a"},
                                                    "/a appears twice in the file, in lines 2 and 3"},
              {{"/b", "", "/a", "/c", "\\u002fa"}, "/a appears twice in the file, in lines 4 and 6"},
              {many + QByteArrayList{"/k1005"}, "/k1005 appears twice in the file, in lines 7 and 2"}}) {
            writeExport(names);
            QVERIFY2(previewImport("keys") && w->says("copyMessage", said), said.constData());
            QVERIFY(!w->has("copyStart"));
        }
        QCOMPARE(all(), "");

        writeExport({"/b", "/a", "/c"});
        QVERIFY(previewImport("keys") && copy());
        QCOMPARE(contentsOf(*server).size(), 3U);
    }

    void aFileWithoutARevisionClaimsNoConflictCount()
    {
        begin();
        files.emplace();
        openTransfer();
        put({{"/a", "changed since"}});
        writeExport({"/a"});
        QVERIFY(previewImport("keys") && w->says("copyStatus", "never deletes") &&
                !w->says("copyEffect", "conflict"));
    }

    void aDumpOfEtcdctlComesBackExactly()
    {
        beginBoth();
        openTransfer();
        putOddOnes();
        writeFile(server->etcdctl({"get", "--prefix", "", "-w", "json"}));
        openOther();
        QVERIFY(previewImport("keys") && startCopy() && w->click("writeConfirm") &&
                w->says("copyMessage", "Imported"));
        QVERIFY(contentsOf(*other) == contentsOf(*server));
    }

    void aDumpWithoutValuesEmptiesNoKeyUnasked()
    {
        begin();
        files.emplace();
        openTransfer();
        put({{"/a", "1"}, {"/b", "2"}});
        writeFile(server->etcdctl({"get", "--prefix", "/", "--keys-only", "-w", "json"}));
        server->etcdctl({"del", "/b"});
        for (const bool empties : {false, true}) {
            const Survey survey({.file = path("keys"), .import = {.emptiesKeys = empties}}, nullptr, keys(),
                                {}, Survey::Extent::Source);
            ETCDSCOPE_SOON(survey.state() == Job::State::Finished);
            QCOMPARE(survey.counts().keptValues(), empties ? 0 : 1);
            QCOMPARE(survey.rows().size(), 1);
            const SharedChange staged = changeOfComparison(*survey.rows().first(), false, ValueOrigin::File);
            QVERIFY(staged && staged->write.key == (empties ? "/a" : "/b"));

            CopyRun run({.source = survey.choice(),
                         .mapping = survey.mapping(),
                         .choices = {CopyChoices::Existing::Overwrite},
                         .previewedAt = survey.startedAt(),
                         .total = survey.progress()},
                        keys());
            run.resume();
            QVERIFY(!empties || w->click("writeConfirm")); // no sheet has shown that /a loses its number
            ETCDSCOPE_SOON(run.state() == Job::State::Finished);
            QVERIFY(contentsOf(*server) == (Contents{{"/a", empties ? "" : "1"}, {"/b", ""}}));
        }
    }

    void aCopyFromV2WarnsOfHiddenKeys()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        settings.api = Profile::ApiChoice::V2;
        openTransfer();
        QVERIFY(awaited(keys().writer().outcomeOf(keys().writer().start(Write::create("/app/a", "1")))));
        QVERIFY(w->trigger("view.transfer") && w->says("exportNote", "begin with “_”"));
        openOther();
        QVERIFY(preview("source", "/app/", "/app/"));
        QVERIFY(w->says("copyWarning", "begin with “_”"));
        QVERIFY(w->click("copyStart") && w->says("messageText", "begin with “_”"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestCopySources, QApplication)
#include "tst_copysources.moc"
