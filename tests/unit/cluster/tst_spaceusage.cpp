// SPDX-License-Identifier: Apache-2.0
#include "core/maintenance/spaceusage.h"
#include "tests/support/testclass.h"

#include <QCoreApplication>
#include <QTest>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The sums by folder.
class TestSpaceUsage : public QObject
{
    Q_OBJECT

private slots:
    void amongManyFoldersTheLargeOnesStayExact()
    {
        SpaceUsage usage('/');
        for (int first = 99'900; first >= 0;
             first -= 999) { // batches cut through folders, and come backwards
            EntryBatch batch;
            for (int i = first; i < first + 999; ++i)
                batch.append("/u/" + QByteArray::number(100'000 + i / 2) + '/' + char('a' + i % 2),
                             QByteArray(i == 500 ? 9'000 : 0, 'x'), {.version = i});
            usage.add(batch);
        }
        QCOMPARE(usage.folder("/u/").bytes, 100'899 * 11 + 9'000);
        const auto folders = usage.foldersIn("/u/", 100'000);
        QVERIFY(folders.size() < 12'000);
        QCOMPARE(folders[0].name, "/u/100250/");
        QCOMPARE(std::ranges::count(folders, 1, &SpaceUsage::Item::keys), 1); // the very last key is alone
        QCOMPARE(usage.largest()[0].name, "/u/100250/a");
        QCOMPARE(usage.mostWritten().back().writes, 100'799);
    }

    void oddNamesHaveTheFoldersOfTheTree()
    {
        SpaceUsage usage('/');
        EntryBatch batch;
        for (const char *key : {"/", "//x", "/a", "a/", "a//b"})
            batch.append(key, "", {});
        usage.add(batch);
        QCOMPARE(usage.foldersIn({}, 9).size(), 2);
        QCOMPARE(usage.folder("//").keys, 1);
        QCOMPARE(usage.folder("a/").keys, 2);
        QCOMPARE(usage.folder("a//").keys, 1);
    }
};

ETCDSCOPE_TEST_MAIN(TestSpaceUsage, QCoreApplication)
#include "tst_spaceusage.moc"
