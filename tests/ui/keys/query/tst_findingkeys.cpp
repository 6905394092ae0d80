// SPDX-License-Identifier: Apache-2.0
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/timing.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/lists/emptyview.h"

#include <QAbstractButton>
#include <QApplication>
#include <QElapsedTimer>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

using namespace etcdscope;

/// The one field above the tree, on a real etcd.
class TestFindingKeys : public QObject
{
    Q_OBJECT

private slots:
    void initTestCase();
    void init();
    void cleanup();

    void theHeadsHaveOneHeightAcrossTheSplitter();
    void enterOpensTheFirstMatch();
    void enterOpensTheTypedKeyBeforeMatches();
    void controlEnterReadsOneKeyThatIsNotLoaded();
    void aFolderOpensByItsName_data();
    void aFolderOpensByItsName();
    void escapeBringsBackTheTreeAsItWas();
    void theAddressIsTheCurrentKey();
    void theFirstKeyDoesNotTakeTheFocusFromTheAddress();
    void f3WalksThroughTheMatches();
    void manyMatchesDoNotMakeTheWindowHigher();
    void valuesAreFoundOnRequest();
    void matchesInValuesFollowChanges();
    void aNarrowFieldKeepsRoomForItsText();
    void furtherColumnsLeaveTheKeysTheirRoom();
    void manyMatchesLeaveTheWindowItsSize();
    void aStoppedSearchInValuesSaysHowFarItCameAndGoesOn();
    void theArrowsLeadFromNamesToValues();
    void aSearchInValuesLeavesTheWindowTime();

private:
    void openWindow(LoadMode mode, const QByteArrayList &prefixes = {});
    [[nodiscard]] QLineEdit *field() const { return f->find<QLineEdit>("keyFilter"); }
    [[nodiscard]] QString note() const { return f->find<QLabel>("filterNote")->text(); }
    [[nodiscard]] QStringList found() const;
    [[nodiscard]] const OpenKey &open() const { return f->workspace->current(); }
    void search(const QString &text);

    EtcdServer m_server;
    std::unique_ptr<KeysFixture> f;
};

void TestFindingKeys::initTestCase()
{
    QVERIFY(m_server.start());
    QByteArray commands;
    const auto put = [&](const QByteArray &key, const QByteArray &value) {
        commands += "put " + key + " \"" + value + "\"\n";
    };
    const auto send = [&] { m_server.etcdctl({"txn"}, "\n" + std::exchange(commands, {}) + "\n\n"); };
    put("/config/payments/limits.json", "12000");
    put("/config/payments/owners", "team limits and more");
    put("/config/shop/banner", "only a limited number");
    put("/config/shop/rate-limit", "300");
    put("/other", "nothing");
    send();
    for (int i = 0; i < 3'000; ++i) {
        put("/many/key" + QByteArray::number(10'000 + i), "value " + QByteArray::number(i));
        if (i % 100 == 99)
            send();
    }
}

void TestFindingKeys::init()
{
    openWindow(LoadMode::Everything);
}

void TestFindingKeys::openWindow(LoadMode mode, const QByteArrayList &prefixes)
{
    SessionSettings settings;
    settings.prefixes = prefixes;
    settings.loadMode = mode;
    settings.name = QStringLiteral("playground");
    settings.endpoints = *EndpointSet::parse({QString::fromLatin1(m_server.endpoint())});
    settings.transport = Transport::Grpc;
    auto session = std::make_unique<Session>(std::move(settings));
    session->open();
    QTRY_VERIFY(session->firstLink());
    f = std::make_unique<KeysFixture>(std::move(session));
    f->open();
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
    f->workspace->focusFirst();
}

void TestFindingKeys::cleanup()
{
    f.reset();
}

QStringList TestFindingKeys::found() const
{
    QStringList keys;
    const auto *const model = f->find<QAbstractItemView>("searchResults")->model();
    for (int row = 0; row < model->rowCount(); ++row)
        keys += model->index(row, 0).data().toString();
    return keys;
}

void TestFindingKeys::search(const QString &text)
{
    f->press(Qt::Key_F, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), field());
    f->type(text);
}

void TestFindingKeys::theHeadsHaveOneHeightAcrossTheSplitter()
{
    f->select("/other");
    const auto bottomOf = [this](const char *part) {
        const QWidget *const row = f->find<QWidget>(part)->parentWidget();
        return row->mapTo(&f->window(), QPoint(0, row->height())).y();
    };
    QCOMPARE(bottomOf("searchBar"), bottomOf("keyTabs"));
}

void TestFindingKeys::enterOpensTheFirstMatch()
{
    search(QStringLiteral("imit"));
    f->press(Qt::Key_Return); // maybe before anything was found
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/limits.json"));
    QTRY_COMPARE(QApplication::focusWidget(), f->text());
    QVERIFY(f->isShown("searchResults"));
    QCOMPARE(field()->text(), QStringLiteral("imit"));
}

void TestFindingKeys::enterOpensTheTypedKeyBeforeMatches()
{
    search(QStringLiteral("/other"));
    QTRY_COMPARE(found().size(), 1);
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("nothing"));
    f->workspace->focusFirst(); // in the value Ctrl+F searches that
    search(QStringLiteral("/config/shop/rate-limit-2"));
    f->press(Qt::Key_Return); // nothing is like it
    QTRY_COMPARE(open().key(), QByteArray("/config/shop/rate-limit-2"));
    QTRY_COMPARE(open().state(), OpenKey::State::Absent);
}

void TestFindingKeys::controlEnterReadsOneKeyThatIsNotLoaded()
{
    f.reset();
    openWindow(LoadMode::OnDemand);
    QVERIFY(!f->keys->index().find("/many/key12990"));
    int reads = 0;
    connect(&f->session->network(), &NetworkAccess::operationStarted, f->workspace,
            [&reads](const Operation &operation) { reads += operation.key == "/many/key12990"; });
    search(QStringLiteral("/many/key12990"));
    QTRY_VERIFY(f->isShown("exactKey"));
    f->press(Qt::Key_Return, Qt::ControlModifier);
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("value 2990"));
    QCOMPARE(reads, 1);
}

void TestFindingKeys::aFolderOpensByItsName_data()
{
    QTest::addColumn<QString>("typed");
    QTest::newRow("with the slash") << QStringLiteral("/config/payments/");
    QTest::newRow("without it") << QStringLiteral("/config/payments");
}

void TestFindingKeys::aFolderOpensByItsName()
{
    QFETCH(const QString, typed);
    f->select("/other");
    search(typed);
    f->press(Qt::Key_Return);
    QTRY_VERIFY(f->tree()->isVisible());
    QCOMPARE(f->currentKey(), QByteArray("/config/payments/"));
    QVERIFY(f->tree()->isExpanded(f->tree()->currentIndex()));
    QCOMPARE(QApplication::focusWidget(), f->tree());
}

void TestFindingKeys::escapeBringsBackTheTreeAsItWas()
{
    f->select("/many/key11500");
    const int scrolled = f->tree()->verticalScrollBar()->value();
    QVERIFY(scrolled > 0);
    search(QStringLiteral("limit"));
    QTRY_COMPARE(found().size(), 2);
    f->press(Qt::Key_Escape);
    QVERIFY(f->tree()->isVisible());
    QCOMPARE(QApplication::focusWidget(), f->tree());
    QCOMPARE(f->currentKey(), QByteArray("/many/key11500"));
    QCOMPARE(f->tree()->verticalScrollBar()->value(), scrolled);
    QVERIFY(!f->tree()->isExpanded(f->tree()->keys().indexOfDirectory("/config/")));
    QTRY_COMPARE(open().key(), QByteArray("/many/key11500"));

    // A match that the user has opened stays open.
    search(QStringLiteral("limit"));
    QTRY_COMPARE(found().size(), 2);
    f->press(Qt::Key_Down);
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/limits.json"));
    f->press(Qt::Key_Escape);
    QCOMPARE(QApplication::focusWidget(), f->tree());
    QCOMPARE(f->currentKey(), QByteArray("/config/payments/limits.json"));
    QCOMPARE(open().key(), QByteArray("/config/payments/limits.json"));
}

void TestFindingKeys::theAddressIsTheCurrentKey()
{
    f->select("/other");
    f->press(Qt::Key_L, Qt::ControlModifier);
    QCOMPARE(field()->text(), QStringLiteral("/other"));
    QCOMPARE(field()->selectedText(), QStringLiteral("/other"));
    QVERIFY(f->tree()->isVisible()); // nothing is searched for yet
    f->press(Qt::Key_Escape);
    QCOMPARE(QApplication::focusWidget(), f->tree());
    QVERIFY(field()->text().isEmpty());
    f->press(Qt::Key_L, Qt::ControlModifier);
    f->press(Qt::Key_F, Qt::ControlModifier);
    QVERIFY(field()->text().isEmpty());
    f->press(Qt::Key_L, Qt::ControlModifier);
    f->type(QStringLiteral("/config/shop/banner"));
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("only a limited number"));
    QTRY_COMPARE(QApplication::focusWidget(), f->text());
}

void TestFindingKeys::theFirstKeyDoesNotTakeTheFocusFromTheAddress()
{
    f.reset();
    openWindow(LoadMode::Everything, {"/empty/"});
    f->press(Qt::Key_L, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), field());
    const auto cleanUp = qScopeGuard([this] { m_server.etcdctl({"del", "/empty/first"}); });
    m_server.etcdctl({"put", "/empty/first", "1"});
    QTRY_VERIFY(f->tree()->isVisible());
    QCOMPARE(QApplication::focusWidget(), field());
}

void TestFindingKeys::f3WalksThroughTheMatches()
{
    search(QStringLiteral("limit"));
    QTRY_COMPARE(found().size(), 2);
    f->press(Qt::Key_F3);
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/limits.json"));
    f->press(Qt::Key_F3);
    QTRY_COMPARE(open().key(), QByteArray("/config/shop/rate-limit"));
    QCOMPARE(QApplication::focusWidget(), field());
    f->press(Qt::Key_F3, Qt::ShiftModifier);
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/limits.json"));
    f->press(Qt::Key_Return);
    QTest::keyClick(f->find<QWidget>("searchResults"), Qt::Key_Escape);
    QTRY_COMPARE(QApplication::focusWidget(), f->tree());
    f->press(Qt::Key_F3); // goes on behind the match that was opened
    QTRY_COMPARE(open().key(), QByteArray("/config/shop/rate-limit"));
}

void TestFindingKeys::manyMatchesDoNotMakeTheWindowHigher()
{
    const auto leastHeight = [this] { return f->window().layout()->totalMinimumSize().height(); };
    search(QStringLiteral("/many/"));
    QTRY_VERIFY(f->find<QAbstractItemView>("searchResults")->model()->rowCount() > 100);
    QTRY_VERIFY(f->find<QAbstractItemView>("searchResults")->isVisible());
    QVERIFY2(leastHeight() < f->window().height() * 2 / 3, qPrintable(QString::number(leastHeight())));
}

void TestFindingKeys::valuesAreFoundOnRequest()
{
    search(QStringLiteral("LIMIT"));
    QTRY_COMPARE(found().size(), 2);
    f->find<QAbstractButton>("searchValues")->click();
    QTRY_COMPARE(found().join(u' '), QStringLiteral("/config/payments/limits.json /config/payments/owners "
                                                    "/config/shop/banner /config/shop/rate-limit"));
    QTRY_COMPARE(note(), QStringLiteral("2 name(s) and 2 value(s) match"));
    const auto *const rows = f->find<QAbstractItemView>("searchResults")->model();
    QTRY_COMPARE(rows->index(2, 1).data().toString(), QStringLiteral("only a limited number"));
    QTRY_COMPARE(rows->index(3, 1).data().toString(), QStringLiteral("300"));
    f->find<QToolButton>("searchMatchCase")->click();
    QTRY_VERIFY(f->isShown("browserEmpty"));
    QTRY_VERIFY(
        f->find<EmptyView>("browserEmpty")->explanation().contains(QLatin1String("Values searched: 3,005")));
}

void TestFindingKeys::matchesInValuesFollowChanges()
{
    search(QStringLiteral("a limited number"));
    QTRY_VERIFY(f->isShown("browserEmpty"));
    emit f->find<EmptyView>("browserEmpty")->activated(); // Search in Values
    QTRY_VERIFY2(note().endsWith(QLatin1String("1 value(s) match")), qPrintable(note()));
    m_server.etcdctl({"put", "/later", "a limited number too"});
    const auto clearUp = qScopeGuard([this] { m_server.etcdctl({"del", "/later"}); });
    QTRY_COMPARE(found().size(), 2);
    QTRY_VERIFY2(note().contains(QLatin1String(" 2 value(s)")), qPrintable(note()));
}

void TestFindingKeys::aNarrowFieldKeepsRoomForItsText()
{
    f->window().resize(850, 450);
    search(QStringLiteral("limit"));
    QTRY_VERIFY(f->isShown("searchOptions"));
    QTRY_VERIFY(f->find<QLineEdit>("keyFilter")->width() > 140);
    f->click("searchValues");
    QTRY_COMPARE(found().size(), 4);
}

void TestFindingKeys::furtherColumnsLeaveTheKeysTheirRoom()
{
    f->window().resize(1'280, 700);
    QHeaderView *const head = f->tree()->header();
    QTRY_VERIFY(!head->isSectionHidden(1)); // the values
    emit head->customContextMenuRequested({5, 5});
    for (QAction *const column : QApplication::activePopupWidget()->actions().last(3))
        column->trigger();
    QApplication::activePopupWidget()->close();
    QTRY_VERIFY(head->isSectionHidden(1) && head->sectionSize(0) >= 220);
}

void TestFindingKeys::manyMatchesLeaveTheWindowItsSize()
{
    const int smallest = f->window().minimumSizeHint().height();
    f->find<QAbstractButton>("searchValues")->click();
    search(QStringLiteral("a"));
    QTRY_VERIFY(found().size() > 3'000);
    QTRY_VERIFY(f->find<QAbstractItemView>("searchResults")->height() > 100);
    QVERIFY2(f->window().minimumSizeHint().height() < smallest + 100,
             qPrintable(QString::number(f->window().minimumSizeHint().height())));
}

void TestFindingKeys::aStoppedSearchInValuesSaysHowFarItCameAndGoesOn()
{
    f->find<QAbstractButton>("searchValues")->click();
    search(QStringLiteral("value 2999"));
    // The values are searched after the names. QTRY_VERIFY looks too rarely, and could miss the whole search.
    QVERIFY(QTest::qWaitFor([this] { return f->isShown("searchStop"); }, 30'000));
    f->click("searchStop");
    QTRY_VERIFY(f->isShown("browserEmpty"));
    auto *const empty = f->find<EmptyView>("browserEmpty");
    QVERIFY2(empty->title().startsWith(QLatin1String("No match in ")), qPrintable(empty->title()));
    QVERIFY2(empty->title().endsWith(QLatin1String(" of 3,005 keys")), qPrintable(empty->title()));
    auto *const goOn = empty->findChild<QPushButton *>();
    QCOMPARE(goOn->text(), QStringLiteral("Continue"));
    QTest::mouseClick(goOn, Qt::LeftButton);
    QTRY_COMPARE(found(), QStringList{QStringLiteral("/many/key12999")});
    QTRY_VERIFY2(note().endsWith(QLatin1String("1 value(s) match")), qPrintable(note()));
    QVERIFY(!f->isShown("searchStop"));
}

void TestFindingKeys::theArrowsLeadFromNamesToValues()
{
    f->find<QAbstractButton>("searchValues")->click();
    search(QStringLiteral("limit"));
    QTRY_COMPARE(found().size(), 4);
    f->press(Qt::Key_Down);
    f->press(Qt::Key_Down);
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/owners"));
    f->press(Qt::Key_Up);
    QTRY_COMPARE(open().key(), QByteArray("/config/payments/limits.json"));
    f->press(Qt::Key_Up);
    QCOMPARE(QApplication::focusWidget(), field());
}

void TestFindingKeys::aSearchInValuesLeavesTheWindowTime()
{
    f->find<QAbstractButton>("searchValues")->click();
    QTimer heartbeat;
    QElapsedTimer since;
    qint64 longest = 0;
    connect(&heartbeat, &QTimer::timeout, this, [&] { longest = std::max(longest, since.restart()); });
    search(QStringLiteral("value 12"));
    since.start();
    heartbeat.start(0);
    QTRY_VERIFY(note().endsWith(QLatin1String("value(s) match")));
    reportTime("longest gap of a search in values", longest, 200);
}

ETCDSCOPE_ETCD_TEST_MAIN(TestFindingKeys, QApplication)
#include "tst_findingkeys.moc"
