// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/snapshotreader.h"
#include "tests/support/serverfiles.h"
#include "tests/support/testclass.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Databases that etcd 3.6 and 3.7 wrote, against what etcdctl listed from the running server.
class TestNewerSnapshots : public QObject
{
    Q_OBJECT

    static Result<std::vector<Entry>> entriesAt(const SnapshotContents &contents, Position position)
    {
        SnapshotReader reader(contents);
        ListQuery query;
        query.range = KeyRange::all();
        query.at = position;
        const Result<SnapshotReader::Selection> selection = reader.select(query);
        if (!selection)
            return selection.error();
        EntryBatch batch;
        while (size_t(batch.size()) < selection->numbers.size()) {
            if (const auto filled =
                    reader.fill(batch, std::span(selection->numbers).subspan(size_t(batch.size())), false);
                !filled)
                return filled.error();
        }
        std::vector<Entry> entries;
        entries.reserve(size_t(batch.size()));
        for (qsizetype i = 0; i < batch.size(); ++i)
            entries.push_back(batch.entry(i));
        return entries;
    }

private slots:
    void bothFilesHaveWhatTheServerHad_data() { testing::newerServers(); }
    void bothFilesHaveWhatTheServerHad()
    {
        QFETCH(const QString, version);
        const testing::ServerFiles files(version);
        QVERIFY(files.isAvailable());
        const QJsonObject listed = QJsonDocument::fromJson(files.read(u"keys.json"_s)).object();
        const QJsonArray keys = listed[u"kvs"].toArray();
        std::vector<Entry> expected;
        for (const auto &one : keys)
            expected.push_back({.key = QByteArray::fromBase64(one[u"key"].toString().toLatin1()),
                                .value = QByteArray::fromBase64(one[u"value"].toString().toLatin1()),
                                .createRevision = one[u"create_revision"].toInteger(),
                                .modRevision = one[u"mod_revision"].toInteger(),
                                .version = one[u"version"].toInteger(),
                                .lease = one[u"lease"].toInteger()});
        QCOMPARE(expected.size(), 8U);

        for (const QString &name : {u"snapshot.db"_s, u"data/member/snap/db"_s}) {
            SnapshotContents contents;
            SnapshotProgress progress;
            QVERIFY2(!contents.read(files.path(name), progress), qPrintable(name));
            QCOMPARE(contents.facts.position.value, listed[u"header"][u"revision"].toInteger());
            QCOMPARE(contents.facts.compacted.value, 6);
            QCOMPARE(contents.facts.clusterVersion, version.first(3).toLatin1() + ".0");
            const auto now = entriesAt(contents, {});
            QVERIFY2(now && *now == expected, qPrintable(name));
            const auto then = entriesAt(contents, {6});
            QVERIFY(then && then->size() == 2 && then->back().value == "shop2");
            QVERIFY(!entriesAt(contents, {5}));

            QCOMPARE(contents.leases.size(), 1U);
            QVERIFY(expected[1].lease == contents.leases.begin()->first);
            QCOMPARE(contents.leases.begin()->second.granted, 3'600);
            QVERIFY(contents.accounts.isEnabled && contents.accounts.users.contains("alice"));
            QVERIFY(contents.members.size() == 1 && !contents.members[0].isLearner);
        }
    }
};

ETCDSCOPE_TEST_MAIN(TestNewerSnapshots, QCoreApplication)
#include "tst_newersnapshots.moc"
