// SPDX-License-Identifier: Apache-2.0
#include "core/edit/keyspace.h"
#include "core/models/searchresults.h"
#include "core/models/valuematches.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/memorykeystore.h"
#include "ui/keylist/results/resultmodel.h"
#include "ui/keylist/search/conditionsearch.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QTest>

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
        m_model->start({.pattern = {text}}, {});
        QTRY_COMPARE(m_search->state(), QuerySearch::State::Complete);
        QTRY_COMPARE(m_model->rowCount(), std::min<qint64>(m_search->rowCount(), ValueMatches::maxRows));
    }

    std::optional<KeySpace> m_keys;
    MemoryKeyStore *m_store = nullptr;
    std::optional<QuerySearch> m_search;
    std::optional<ValueMatches> m_model;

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
        m_search.emplace(m_keys->store(), m_keys->index(), m_keys->feed(), nullptr);
        m_model.emplace(*m_search);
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
        m_model->start({.pattern = {u"value"_s}}, {});
        QCOMPARE(m_model->rowCount(), 0);
        QTRY_COMPARE(m_search->rowCount(), 1'501);
        QTRY_COMPARE(m_model->rowCount(), ValueMatches::maxRows);
    }

    void theExcerptIsOneLineAroundTheMatch()
    {
        const QByteArray value = "first\n" + QByteArray("\u00fc").repeated(3'000) + "\tneedle=1\nlast";
        m_store->put("/one", value);
        QTRY_VERIFY(m_keys->index().find("/one"));
        find(u"needle=1"_s);
        m_search->showRows(0, 0);
        const QModelIndex cell = m_model->index(0, ValueMatches::ValueColumn);
        QTRY_VERIFY(cell.data().isValid());
        const QString text = cell.data().toString();
        const auto marks = cell.data(SearchResults::MarksRole).value<QList<TextRange>>();
        QCOMPARE(marks.size(), 1);
        QCOMPARE(text.mid(marks[0].begin - 2, marks[0].end - marks[0].begin + 2), u"\u00fc needle=1"_s);
        QVERIFY(text.size() < 300 && !text.contains(u'\n'));
        QCOMPARE(m_model->index(0, ValueMatches::SizeColumn).data().toLongLong(), value.size());
    }

    void aConditionOnNamesReadsNothingAndItsGroupsFold()
    {
        ConditionSearch search(*m_keys, nullptr);
        ResultModel model(search, m_store->features(), '/', nullptr);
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
