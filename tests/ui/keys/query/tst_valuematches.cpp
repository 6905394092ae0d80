// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/keyspace.h"
#include "core/models/searchresults.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/memorykeystore.h"
#include "ui/keys/browser/results/conditionmodel.h"
#include "ui/keys/browser/results/matchmodel.h"
#include "ui/keys/browser/search/conditionsearch.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QTest>

#include <algorithm>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The two models over a QuerySearch, with a store in memory.
class TestValueMatches : public QObject
{
    Q_OBJECT

    void find(const QString &text)
    {
        QVERIFY(!m_search->start({text}, {.pattern = {text}}));
        QTRY_VERIFY(m_search->listsAllMatches());
    }

    std::optional<KeySpace> m_keys;
    MemoryKeyStore *m_store = nullptr;
    std::optional<SearchResults> m_search;
    std::optional<MatchModel> m_model;

private slots:
    void init()
    {
        auto store = std::make_unique<MemoryKeyStore>();
        m_store = store.get();
        m_keys.emplace(std::move(store), '/');
        for (int i = 0; i < 1'500; ++i)
            m_store->put("/many/" + QByteArray::number(10'000 + i), "value " + QByteArray::number(i));
        m_keys->feed().start(KeyRange::all());
        QTRY_COMPARE(m_keys->feed().state(), LiveFeed::State::Live);
        m_search.emplace(*m_keys);
        m_model.emplace(*m_keys, *m_search, nullptr);
        new QAbstractItemModelTester(&*m_model, QAbstractItemModelTester::FailureReportingMode::Fatal,
                                     &*m_model);
    }

    void cleanup()
    {
        m_model.reset();
        m_search.reset();
        m_keys.reset();
    }

    void matchesAreListedInOrderAndFollowChanges()
    {
        find(u"VALUE 100"_s);
        QCOMPARE(m_model->rowCount(), 11);
        QCOMPARE(m_model->index(0, 0).data().toString(), u"/many/10100"_s);
        m_store->put("/a", "value 100 too");
        QTRY_COMPARE(m_model->index(0, 0).data().toString(), u"/a"_s);
        find(u"value"_s);
        QCOMPARE(m_model->rowCount(), 1'501);
    }

    void aKeyThatMatchesBothWaysIsListedOnce()
    {
        m_store->put("/both/needle", "a needle");
        m_store->put("/name/needle", "hay");
        m_store->put("/c", "needle");
        QTRY_VERIFY(m_keys->index().find("/c"));
        int mostRows = 0;
        const QObject listener;
        connect(&*m_model, &ResultModel::changed, &listener,
                [&] { mostRows = std::max(mostRows, m_model->rowCount()); });
        find(u"needle"_s);
        QCOMPARE(mostRows, 3);
        m_search->setVisibleRows(0, 2);
        QTRY_COMPARE(m_model->index(2, MatchModel::ValueColumn).data().toString(), u"hay"_s);
        QVERIFY(m_search->matchesByValue("/both/needle") && m_search->matchesByValue("/c"));
        QVERIFY(!m_search->matchesByValue("/name/needle"));
    }

    void sortingTakesInMatchesBeyondTheListedOnes()
    {
        EntryBatch batch;
        for (int i = 1; i <= 12'000; ++i)
            batch.append("/web-" + QByteArray::number(i), {}, {.modRevision = 1, .version = 1});
        m_keys->index().insertListing(batch, 0, batch.size());
        m_store->forgetRequests();
        QVERIFY(!m_search->start({u"web-"_s}));
        QTRY_VERIFY(!m_search->isSearching());
        QCOMPARE(m_model->keyAt(1), "/web-10");
        m_model->sortBy(MatchModel::KeyColumn);
        QTRY_COMPARE(m_model->rowCount(), 12'000);
        for (int row = 0; row < 12'000; ++row)
            QCOMPARE(m_model->keyAt(row), "/web-" + QByteArray::number(row + 1));
        m_model->sortBy(MatchModel::KeyColumn);
        QTRY_COMPARE(m_model->keyAt(0), "/web-12000");
        QCOMPARE(m_search->rowOf("/web-2"), 11'998);
        QVERIFY(m_store->lists() == 0 && m_store->gets().isEmpty());
        m_store->put("/web-99999", "x");
        QTRY_COMPARE(m_model->keyAt(0), "/web-99999");
    }

    void theExcerptIsOneLineAroundTheMatch()
    {
        const QByteArray value = "first\n" + QByteArray("\u00fc").repeated(3'000) + "\tneedle=1\nlast";
        m_store->put("/one", value);
        QTRY_VERIFY(m_keys->index().find("/one"));
        find(u"needle=1"_s);
        m_search->setVisibleRows(0, 0);
        const QModelIndex cell = m_model->index(0, MatchModel::ValueColumn);
        QTRY_VERIFY(!cell.data().toString().isEmpty());
        const QString text = cell.data().toString();
        const auto marks = cell.data(ResultModel::MarksRole).value<QList<TextRange>>();
        QCOMPARE(marks.size(), 1);
        QCOMPARE(text.mid(marks[0].begin - 2, marks[0].end - marks[0].begin + 2), u"\u00fc needle=1"_s);
        QVERIFY(text.size() < 300 && !text.contains(u'\n'));
    }

    void aConditionOnNamesReadsNothingAndItsGroupsFold()
    {
        ConditionSearch search(*m_keys, nullptr);
        ConditionModel model(*m_keys, search, nullptr);
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
        m_store->forgetRequests();
        search.setTyped(Query({.pattern = {u"@key ~ /1000"_s}}));
        QTRY_COMPARE(model.rowCount(), 10);
        QCOMPARE(m_store->lists(), 0);
        QCOMPARE(model.index(0, 0).data(ResultModel::MutedLengthRole).toInt(), 6);
        m_store->put("/many/10003", "again");
        search.groupBy(QuerySubject{QuerySubject::Kind::Version});
        QTRY_COMPARE(model.rowCount(), 12);
        QCOMPARE(model.rowOf({"/many/10003"}), 11);
        model.setFolded(0, true);
        QCOMPARE(model.rowCount(), 3);
        QCOMPARE(model.keyAt(2), "/many/10003");
        QCOMPARE(model.rowOf({"/many/10004"}), -1);
    }
};

ETCDSCOPE_TEST_MAIN(TestValueMatches, QApplication)
#include "tst_valuematches.moc"
