// SPDX-License-Identifier: Apache-2.0
#include "core/keys/feed/valuepreviews.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/testclass.h"
#include "tests/unit/keys/keyindextesting.h"

#include <QSignalSpy>
#include <QTest>

using namespace etcdscope;
using namespace etcdscope::testing;

namespace {

QByteArray numbered(int number)
{
    return "/list/" + QByteArray::number(number).rightJustified(5, '0');
}

} // namespace

class ValuePreviewsTest : public QObject
{
    Q_OBJECT

private slots:
    void init()
    {
        index = std::make_unique<KeyIndex>();
        store = std::make_unique<ScriptedKeyStore>();
        previews = std::make_unique<ValuePreviews>(*store, *index);
    }

    void cleanup()
    {
        previews.reset();
        store.reset();
        index.reset();
    }

    void neighboursAreReadTogether()
    {
        Batch().put("/a/1", 5).put("/a/2", 5).put("/a/2/x", 5).put("/a/3", 5).put("/a/4", 5).list(*index);
        previews->read({rows("/a/")}); // 1, 2, the closed directory 2/, 3, 4
        QCOMPARE(asked(), KeyRange::span("/a/1", successorOf("/a/2")));
        QCOMPARE(store->listing()->query.limit, 2);
        QVERIFY(!store->listing()->query.keysOnly);
        answer({"/a/1", "/a/2"});
        QCOMPARE(asked(), KeyRange::span("/a/3", successorOf("/a/4")));
        answer({"/a/3", "/a/4"});
        QVERIFY(!previews->isReading());
        QCOMPARE(store->listings.size(), size_t(2));
        QCOMPARE(previews->find("/a/4")->begin, QByteArray("v"));
        QVERIFY(!previews->find("/a/2/x"));
    }

    void aRemoteLinkAsksForAllRowsAtOnce()
    {
        store->link.isRemote = true;
        addList(50);
        Batch().put(numbered(29) + "/x", 5).list(*index);
        previews->read({rows("/list/")});
        QCOMPARE(store->openListings(), 2);
        QCOMPARE(store->listings.front()->query.limit, 30);

        QByteArrayList keys;
        for (int i = 0; i < 50; ++i)
            keys += numbered(i);
        answer(keys.sliced(30), QByteArray(9'000, 'x')); // the later request ends first
        QVERIFY(previews->isReading());
        for (const QByteArray &key : keys.first(30))
            store->listings.front()->giveEntry({.key = key, .value = QByteArray(999, 'x'), .modRevision = 5});
        store->listings.front()->end(30);
        QVERIFY(!previews->isReading());
        QCOMPARE(store->listings.size(), size_t(2));
        QCOMPARE(previews->find(numbered(0))->entry.value_or(Entry()).value, QByteArray(999, 'x'));
        QVERIFY(!previews->find(numbered(49))->entry);
    }

    void anOpenDirectoryIsNoGap()
    {
        Batch().put("/a", 5).put("/b/1", 5).put("/b/2", 5).put("/c", 5).list(*index);
        previews->read({rows(""), rows("/b/")});
        QCOMPARE(asked(), KeyRange::span("/a", successorOf("/c")));
        previews->read({rows("")});
        QCOMPARE(asked(), KeyRange::single("/a"));
    }

    void onlyRowsOnScreenAreRead()
    {
        addList(100);
        previews->read({rows("/list/", 40, 42)});
        QCOMPARE(asked(), KeyRange::span(numbered(40), successorOf(numbered(42))));
        answer({numbered(40), numbered(41), numbered(42)});
        QVERIFY(!previews->isReading());
    }

    void smallValuesAreReadInGrowingPortions()
    {
        addList(100);
        previews->read({rows("/list/", 0, 49)});
        QList<qint64> limits;
        for (int next = 0; previews->isReading();) {
            limits += store->listing()->query.limit;
            QByteArrayList keys;
            for (qint64 i = 0; i < limits.last(); ++i)
                keys += numbered(next++);
            answer(keys);
        }
        QCOMPARE(limits, QList<qint64>({4, 16, 30}));
    }

    void largeValuesAreReadOneByOne()
    {
        addList(10);
        previews->read({rows("/list/")});
        const QByteArray large(100'000, 'x');
        answer({numbered(0), numbered(1), numbered(2), numbered(3)}, large);
        QCOMPARE(asked(), KeyRange::single(numbered(4)));
        const ValuePreviews::Preview *const first = previews->find(numbered(0));
        QCOMPARE(first->begin, large.first(ValuePreviews::keptBytes));
        QCOMPARE(first->size, 100'000);
    }

    void keysThatOthersWroteInBetweenCostNoRow()
    {
        addList(4);
        previews->read({rows("/list/")});
        QSignalSpy arrived(previews.get(), &ValuePreviews::arrived);
        answer({numbered(0), numbered(0) + 'a', numbered(0) + 'b', numbered(1)});
        QCOMPARE(arrived.size(), 2);
        QCOMPARE(arrived[1][0].value<QByteArrayList>(), QByteArrayList{numbered(1)});
        QVERIFY(!previews->find(numbered(0) + 'a'));
        QCOMPARE(asked(), KeyRange::span(numbered(2), successorOf(numbered(3))));
    }

    void whatIsKnownIsReadAgainOnlyWhenItChanged()
    {
        addList(5);
        previews->read({rows("/list/", 0, 3)});
        answer({numbered(0), numbered(1), numbered(2), numbered(3)});
        previews->read({rows("/list/", 0, 3)});
        QVERIFY(!previews->isReading());
        Batch().put(numbered(2), 9, 2).apply(*index);
        previews->read({rows("/list/", 0, 3)});
        QCOMPARE(asked(), KeyRange::single(numbered(2)));
        QCOMPARE(previews->find(numbered(2))->begin, QByteArray("v")); // until the new one is there
    }

    void valuesOfRowsOnScreenAreTakenFromChanges()
    {
        addList(5);
        Batch changes;
        changes.put(numbered(0), 7, 2, 0, "old").put(numbered(4), 8, 2, 0, "elsewhere").gone(numbered(1), 8);
        changes.put(numbered(0), 9, 3, 0, "new").put("/list/more", 9, 1, 0, "more");
        changes.apply(*index);
        previews->take(changes.entries(), 0, changes.entries().size(), {rows("/list/", 0, 2)});
        QCOMPARE(previews->find(numbered(0))->begin, QByteArray("new"));
        QVERIFY(!previews->find(numbered(1)));
        QVERIFY(!previews->find(numbered(4)));
        QVERIFY(!previews->find("/list/more"));
        previews->read({rows("/list/", 0, 2)});
        QCOMPARE(asked(), KeyRange::span(numbered(2), successorOf(numbered(3))));
    }

    void ofCutValuesTheWholeSizeIsKnown()
    {
        addList(1);
        EntryBatch changes;
        const QByteArray value(10'000, 'x');
        changes.appendCut(numbered(0), value, {.modRevision = 9, .version = 2}, ValuePreviews::keptBytes);
        index->applyChanges(changes, 0, 1);
        previews->take(changes, 0, 1, {rows("/list/")});
        QCOMPARE(previews->find(numbered(0))->size, 10'000);
        QCOMPARE(previews->find(numbered(0))->begin.size(), ValuePreviews::keptBytes);
    }

    void aListingNeverReplacesNewerValues()
    {
        addList(1);
        previews->read({rows("/list/")});
        Batch change;
        change.put(numbered(0), 9, 2, 0, "new").apply(*index);
        previews->take(change.entries(), 0, 1, {rows("/list/")});
        answer({numbered(0)}, "old");
        QCOMPARE(previews->find(numbered(0))->begin, QByteArray("new"));
    }

    void readingElsewhereCancels()
    {
        addList(100);
        previews->read({rows("/list/", 0, 20)});
        const QPointer<ScriptedListing> former = store->listing();
        previews->read({rows("/list/", 50, 52)});
        QTRY_VERIFY(!former);
        QCOMPARE(asked().begin, numbered(50));
        previews->stop();
        QTRY_COMPARE(store->openListings(), 0);
        QVERIFY(!previews->isReading());
    }

    void anErrorEndsIt()
    {
        Batch().put("/a", 5).put("/b/x", 5).put("/c", 5).list(*index);
        previews->read({rows("")});
        store->listing()->fail(ErrorKind::PermissionDenied); // of /a alone
        QCOMPARE(asked(), KeyRange::single("/c"));
        store->listing()->fail(ErrorKind::Network);
        QVERIFY(!previews->isReading());
        previews->read({rows("")});
        QCOMPARE(asked(), KeyRange::single("/a"));
    }

    void theLeastRecentlySeenGo()
    {
        const int count = int(ValuePreviews::mostKept) + 100;
        addList(count);
        for (int first = 0; first < count; first += 50) {
            previews->read({rows("/list/", first, first + 49)});
            while (previews->isReading()) {
                const ListQuery &query = store->listing()->query;
                const int from = query.range.begin.mid(6).toInt();
                QByteArrayList keys;
                for (int i = 0; i < std::max<qint64>(query.limit, 1); ++i)
                    keys += numbered(from + i);
                answer(keys);
            }
            previews->read({rows("/list/", 0, 0)}); // looked at all the time
        }
        QVERIFY(previews->find(numbered(0)));
        QVERIFY(!previews->find(numbered(1)));
        QVERIFY(previews->find(numbered(count - 1)));
    }

    void withoutPagesADirectoryIsReadWholeOrByKey()
    {
        store->can.pages = false;
        addList(3);
        previews->read({rows("/list/")});
        QCOMPARE(asked(), KeyRange::prefix("/list/"));
        QVERIFY(store->listing()->query.oneLevel);
        previews->read({rows("/list/", 1, 2)});
        QCOMPARE(asked(), KeyRange::single(numbered(1)));
        answer({numbered(1)});
        QCOMPARE(asked(), KeyRange::single(numbered(2)));
    }

private:
    RowSpan rows(QByteArrayView prefix, int first = 0, int last = -1)
    {
        const DirectoryId directory = *index->findDirectory(prefix);
        return {directory, first, last < 0 ? index->rowCount(directory) - 1 : last};
    }
    void addList(int count)
    {
        Batch batch;
        for (int i = 0; i < count; ++i)
            batch.put(numbered(i), 5);
        batch.list(*index);
    }
    [[nodiscard]] KeyRange asked() const { return store->listing()->query.range; }
    void answer(const QByteArrayList &keys, const QByteArray &value = "v")
    {
        ScriptedListing *const listing = store->listing();
        for (const QByteArray &key : keys)
            listing->giveEntry({.key = key, .value = value, .modRevision = 5});
        listing->end(keys.size());
    }

    std::unique_ptr<KeyIndex> index;
    std::unique_ptr<ScriptedKeyStore> store;
    std::unique_ptr<ValuePreviews> previews;
};

ETCDSCOPE_TEST_MAIN(ValuePreviewsTest, QCoreApplication)
#include "tst_valuepreviews.moc"
