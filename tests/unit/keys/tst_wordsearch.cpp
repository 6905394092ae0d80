// SPDX-License-Identifier: Apache-2.0
#include "core/keys/index/keyindex.h"
#include "core/keys/search/wordsearch.h"
#include "tests/support/testclass.h"

#include <QTest>

#include <algorithm>

using namespace etcdscope;

class TestWordSearch : public QObject
{
    Q_OBJECT

    static QByteArray bestOf(QByteArrayList keys, const QString &text)
    {
        std::sort(keys.begin(), keys.end());
        EntryBatch batch;
        for (const QByteArray &key : keys)
            batch.append(key, {}, {.modRevision = 1, .version = 1});
        KeyIndex index;
        index.insertListing(batch, 0, batch.size());
        WordSearch search(index, 3);
        search.start({.text = QStringLiteral("/")}); // replaced by the next
        search.start({.text = text});
        if (!QTest::qWaitFor([&] { return !search.isActive(); }, 60'000))
            return "timeout";
        QByteArrayList found;
        for (const KeyHit &hit : search.hits())
            found += hit.key;
        return found.join(',');
    }

private slots:
    void theBestComeFirst_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("expected");
        QTest::newRow("segments") << "svc07 db"
                                  << "/app/services/svc07/db,/svc070/db,/svc07/db/host";
        QTest::newRow("order and case") << " DB  svc07"
                                        << "/app/svc07/db,/svc07/db-old,/svc07/mongodb";
        QTest::newRow("one word") << "limits"
                                  << "/config/limits,/limits-eu,/limits/1";
        QTest::newRow("space in a name") << "my key"
                                         << "/some/my key,/my/key";
        QTest::newRow("beyond ASCII") << "ÜBER x"
                                      << "/über/x";
        QTest::newRow("escape") << "\\x01 x"
                                << "/\x01/x";
        QTest::newRow("no words") << " "
                                  << "";
    }

    void theBestComeFirst()
    {
        QFETCH(QString, text);
        QFETCH(QString, expected);
        QByteArrayList keys = expected.toUtf8().split(',') << "/svc07/cache"
                                                           << "/svc08/db";
        keys.removeAll(QByteArray());
        QCOMPARE(bestOf(keys, text), expected.toUtf8());
    }

    void theBestIsFoundBehindManyOthers()
    {
        QByteArrayList keys{"/z/db"};
        for (int i = 0; i < 20'000; ++i)
            keys += "/a/mongodb/" + QByteArray::number(i);
        QCOMPARE(bestOf(keys, QStringLiteral("db")), "/z/db,/a/mongodb/0,/a/mongodb/1");
    }
};

ETCDSCOPE_TEST_MAIN(TestWordSearch, QCoreApplication)
#include "tst_wordsearch.moc"
