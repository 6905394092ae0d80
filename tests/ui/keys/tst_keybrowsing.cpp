// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/environment.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/shortcutconflicts.h"
#include "tests/support/testclass.h"
#include "tests/ui/keys/keysfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/commands/keycommandactions.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/tree/keytreedelegate.h"
#include "ui/text/keytext.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/hex/hexview.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QElapsedTimer>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>
#include <QTreeView>

using namespace etcdscope;

/// The list on the left: what it shows, what it holds still, and how the keyboard gets everywhere.
class TestKeyBrowsing : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();

    void oddKeysAreShownUnmistakablyAndCopiedExactly_data();
    void oddKeysAreShownUnmistakablyAndCopiedExactly();
    void commandsCopiedAreByteExact();
    void revisionsAreCopiedWithoutSeparators();
    void severalRowsAreCopiedInEveryForm();
    void severalRowsShowTheirNumber();
    void shortcutsThatCannotActSayWhy();
    void theTopRowStaysWhileKeysComeAbove();
    void expansionAndSelectionSurviveChanges();
    void changedRowsLightUpAndDeletedOnesAreSeenToGo();
    void typingFindsARow();
    void theFilterListsMatchesAndRevealsOne();
    void theFilterSaysWhatItLookedAt();
    void theFilterFollowsNewKeys();
    void theContextMenuOpensByKeyboard();
    void everyFocusableControlHasAName();
    void noTwoActionsShareAShortcut();
    void everyButtonHasExactlyOneCommand();
    void tabLeavesEveryControl();
    void aStoppedLoadSaysSoAndGoesOn();
    void escapeStopsALoad();
    void anEmptyClusterOffersANewKey();
    void aListThatComesLateGetsTheKeyboard();
    void aClusterThatCannotBeReachedSaysWhy();
    void expandingAllBelowIsBounded();
    void theModelKnowsWhatIsOnScreen();
    void columnsKeepTheirHeadsWhileAProxyHoldsChangesBack();

private:
    [[nodiscard]] QAbstractItemView *results() const { return f->find<QAbstractItemView>("searchResults"); }
    void filter(const QString &text);
    [[nodiscard]] QStringList nameless() const;

    std::unique_ptr<KeysFixture> f;
};

void TestKeyBrowsing::init()
{
    f = std::make_unique<KeysFixture>();
    for (int i = 0; i < 200; ++i)
        f->store->put("/app/many/" + QByteArray::number(1000 + i), "x");
    f->store->put("/app/alpha", "1");
    f->store->put("/app/beta", "2");
    f->store->put("/app/bravo", "3");
    if (QByteArray(QTest::currentTestFunction()).startsWith("a")) // those which show it themselves
        return;
    f->show();
}

void TestKeyBrowsing::cleanup()
{
    f.reset();
}

void TestKeyBrowsing::filter(const QString &text)
{
    f->press(Qt::Key_F, Qt::ControlModifier);
    QCOMPARE(QApplication::focusWidget(), f->find<QLineEdit>("keyFilter"));
    f->type(text);
    QTRY_VERIFY(results()->isVisible() || f->isShown("browserEmpty"));
}

void TestKeyBrowsing::oddKeysAreShownUnmistakablyAndCopiedExactly_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QString>("shown");
    QTest::addColumn<QString>("copied");
    QTest::newRow("no slash") << QByteArray("plain") << QStringLiteral("plain") << QStringLiteral("plain");
    QTest::newRow("empty segment") << QByteArray("/odd//x") << QStringLiteral("x")
                                   << QStringLiteral("/odd//x");
    QTest::newRow("carriage return") << QByteArray("/odd/cr\r") << QStringLiteral("cr\\x0d")
                                     << QStringLiteral("/odd/cr\\x0d");
    QTest::newRow("space at the end")
        << QByteArray("/odd/sp ") << QStringLiteral("sp\\x20") << QStringLiteral("/odd/sp\\x20");
    QTest::newRow("byte order mark") << QByteArray("\ufeffbom") << QStringLiteral("\\xef\\xbb\\xbfbom")
                                     << QStringLiteral("\\xef\\xbb\\xbfbom");
    QTest::newRow("backslash") << QByteArray("/odd/a\\n") << QStringLiteral("a\\n")
                               << QStringLiteral("/odd/a\\n");
    QTest::newRow("not UTF-8") << QByteArray("/odd/\xff\xfe") << QStringLiteral("\\xff\\xfe")
                               << QStringLiteral("/odd/\\xff\\xfe");
    QTest::newRow("NUL") << QByteArray("/odd/n\0l", 8) << QStringLiteral("n\\x00l")
                         << QStringLiteral("/odd/n\\x00l");
    QTest::newRow("key beside directory")
        << QByteArray("/app") << QStringLiteral("/app") << QStringLiteral("/app");
    QTest::newRow("4 KiB") << QByteArray("/odd/") + QByteArray(4096, 'k') << QString(4096, QLatin1Char('k'))
                           << QStringLiteral("/odd/") + QString(4096, QLatin1Char('k'));
}

void TestKeyBrowsing::oddKeysAreShownUnmistakablyAndCopiedExactly()
{
    QFETCH(const QByteArray, key);
    QFETCH(const QString, shown);
    QFETCH(const QString, copied);
    f->store->put(key, "odd value");
    QTRY_VERIFY(f->keys->index().find(key).has_value());
    f->select(key);
    QCOMPARE(f->tree()->currentIndex().siblingAtColumn(0).data().toString(), shown);
    QCOMPARE(f->text()->toPlainText(), QStringLiteral("odd value"));
    f->press(Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), copied);
    const QByteArray raw =
        QApplication::clipboard()->mimeData()->data(QStringLiteral("application/octet-stream"));
    QVERIFY(raw.isEmpty() || raw == key);
    QVERIFY(!raw.isEmpty() || copied.toUtf8() == key);

    // What is copied can be gone to.
    f->store->put("/elsewhere", "else");
    QTRY_VERIFY(f->keys->index().find("/elsewhere").has_value());
    f->select("/elsewhere");
    f->press(Qt::Key_L, Qt::ControlModifier);
    f->press(Qt::Key_V, Qt::ControlModifier);
    f->press(Qt::Key_Return);
    QTRY_COMPARE(f->workspace->current().key(), key);
}

void TestKeyBrowsing::commandsCopiedAreByteExact()
{
    f->store->put("/it's", "a\nb");
    QTRY_VERIFY(f->keys->index().find("/it's").has_value());
    f->select("/it's");
    f->action("keys.copyGet")->trigger();
    QTRY_VERIFY(QApplication::clipboard()->text().endsWith(QLatin1String("get '/it'\\''s'")));
    f->action("keys.copyPut")->trigger();
    QTRY_VERIFY(QApplication::clipboard()->text().endsWith(QLatin1String("put '/it'\\''s'")));
    QVERIFY(QApplication::clipboard()->text().startsWith(QLatin1String("printf 'a\\012b' | ")));
    f->action("keys.copyDelete")->trigger();
    QTRY_VERIFY(QApplication::clipboard()->text().endsWith(QLatin1String("del '/it'\\''s'")));
    f->action("keys.copyValue")->trigger();
    QTRY_COMPARE(QApplication::clipboard()->text(), QStringLiteral("a\nb"));

    f->store->put(QByteArray("/n\0", 3), "v");
    QTRY_VERIFY(f->keys->index().find(QByteArray("/n\0", 3)).has_value());
    f->select(QByteArray("/n\0", 3));
    QVERIFY(!f->action("keys.copyGet")->isEnabled());
    QVERIFY(ActionRegistry::reasonOf(f->action("keys.copyGet")).contains(QLatin1String("NUL")));
}

void TestKeyBrowsing::revisionsAreCopiedWithoutSeparators()
{
    while (f->store->revision() < 1'234)
        f->store->put("/often", "written");
    QTRY_COMPARE(f->keys->feed().position().value, 1'234);
    f->select("/often");
    f->action("keys.copyRevision")->trigger();
    QTRY_COMPARE(QApplication::clipboard()->text(), QStringLiteral("1234"));
}

void TestKeyBrowsing::severalRowsAreCopiedInEveryForm()
{
    f->store->put("/copy/a", "{\"n\": 9007199254740993}");
    f->store->put("/copy/b", "two \"words\"");
    f->store->put("/copy/c", QByteArray("\xff\x00", 2));
    QTRY_VERIFY(f->keys->index().find("/copy/c").has_value());
    const auto copied = [this](const char *id) {
        const qsizetype before = f->messages.size();
        f->action(id)->trigger();
        return QTest::qWaitFor([&] { return f->messages.size() > before; })
                   ? QApplication::clipboard()->text()
                   : QStringLiteral("nothing");
    };
    f->select("/copy/a");
    QCOMPARE(copied("keys.copyHex"), QStringLiteral("7b 22 6e 22 3a 20 39 30 30 37 31 39 39 32 35 34 37 34 "
                                                    "30 39 39 33 7d"));
    f->press(Qt::Key_Down, Qt::ShiftModifier);
    f->press(Qt::Key_Down, Qt::ShiftModifier);
    f->press(Qt::Key_C, Qt::ControlModifier);
    QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("/copy/a\n/copy/b\n/copy/c"));
    QCOMPARE(copied("keys.copyKeyAs"), QStringLiteral("/copy/a\n/copy/b\n/copy/c"));
    QCOMPARE(copied("keys.copyValue"), QStringLiteral("{\"n\": 9007199254740993}\ntwo \"words\"\nff 00"));
    QCOMPARE(copied("keys.copyBase64"),
             QStringLiteral("eyJuIjogOTAwNzE5OTI1NDc0MDk5M30=\ndHdvICJ3b3JkcyI=\n/wA="));
    QCOMPARE(copied("keys.copyJson"), QStringLiteral("{\n  \"/copy/a\": {\"n\": 9007199254740993},\n"
                                                     "  \"/copy/b\": \"two \\\"words\\\"\",\n"
                                                     "  \"/copy/c\": {\"base64\": \"/wA=\"}\n}"));
    QCOMPARE(copied("keys.copyGet").count(QLatin1Char('\n')), 2);
    QVERIFY(copied("keys.copyPut").contains(QLatin1String("put /copy/b 'two \"words\"'")));
}

void TestKeyBrowsing::severalRowsShowTheirNumber()
{
    f->select("/app/alpha");
    f->press(Qt::Key_Down, Qt::ShiftModifier);
    f->press(Qt::Key_Down, Qt::ShiftModifier);
    auto *const panel = f->find<EmptyView>("panelEmpty");
    QTRY_VERIFY(panel->isVisible());
    QCOMPARE(panel->title(), QStringLiteral("3 rows selected"));
    f->press(Qt::Key_Up);
    QTRY_VERIFY(!panel->isVisible());
    QTRY_COMPARE(f->text()->toPlainText(), QStringLiteral("2"));
}

void TestKeyBrowsing::shortcutsThatCannotActSayWhy()
{
    f->select("/app/alpha");
    f->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f->isShown("listReason"));
    QCOMPARE(f->find<MessageBar>("listReason")->text(), QStringLiteral("Nothing was changed."));
    f->text()->setFocus();
    f->press(Qt::Key_S, Qt::ControlModifier);
    QVERIFY(f->isShown("keyReason")); // where the keyboard is now
    f->type(QStringLiteral("x"));
    QTRY_VERIFY(!f->isShown("keyReason"));
}

void TestKeyBrowsing::theTopRowStaysWhileKeysComeAbove()
{
    f->select("/app/many/1150");
    f->tree()->verticalScrollBar()->setValue(f->tree()->verticalScrollBar()->value() + 7); // amid a row
    const auto topRow = [this] { return f->tree()->indexAt(QPoint(5, 0)); };
    const QByteArray key = topRow().data(KeyTreeModel::KeyBytesRole).toByteArray();
    const int offset = f->tree()->visualRect(topRow()).top();
    QVERIFY(f->tree()->verticalScrollBar()->value() > 0);
    for (int i = 0; i < 20; ++i)
        f->store->put("/app/many/0" + QByteArray::number(i), "above");
    QTRY_COMPARE(f->keys->index().keyCount(), 223);
    QTRY_COMPARE(topRow().data(KeyTreeModel::KeyBytesRole).toByteArray(), key);
    QCOMPARE(f->tree()->visualRect(topRow()).top(), offset);
    for (int i = 0; i < 20; ++i)
        f->store->remove("/app/many/0" + QByteArray::number(i));
    QTRY_COMPARE(f->keys->index().rowCount(*f->keys->index().findDirectory("/app/many/")), 200);
    QTRY_COMPARE(topRow().data(KeyTreeModel::KeyBytesRole).toByteArray(), key);
    QCOMPARE(f->tree()->visualRect(topRow()).top(), offset);
}

void TestKeyBrowsing::expansionAndSelectionSurviveChanges()
{
    f->select("/app/many/1003");
    f->store->setOnline(false);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Reconnecting);
    f->store->put("/app/aaa/new", "x");
    f->store->remove("/app/many/1000");
    f->store->put("/zzz", "x");
    f->store->compact(f->store->revision());
    f->store->setOnline(true);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live); // by listing again
    QTRY_VERIFY(f->keys->index().find("/zzz").has_value());
    QTRY_VERIFY(f->find<QLabel>("loadText")->text().endsWith(QLatin1String("reloaded after compaction")));
    QCOMPARE(f->currentKey(), QByteArray("/app/many/1003"));
    QVERIFY(f->tree()->isExpanded(f->indexOf("/app/many/")));
    QVERIFY(!f->tree()->isExpanded(f->indexOf("/app/aaa/")));
}

void TestKeyBrowsing::changedRowsLightUpAndDeletedOnesAreSeenToGo()
{
    f->store->put("/app/alpha", "changed");
    QTRY_VERIFY(f->indexOf("/app/alpha").data(KeyTreeModel::RecentRole).toBool());
    QVERIFY(KeyTreeDelegate::stateText(f->indexOf("/app/alpha")).contains(QLatin1String("just changed")));
    QTRY_VERIFY(!f->indexOf("/app/alpha").data(KeyTreeModel::RecentRole).toBool());
    f->store->remove("/app/beta");
    QTRY_VERIFY(f->indexOf("/app/beta").data(KeyTreeModel::GoingRole).toBool());
    QVERIFY(KeyTreeDelegate::stateText(f->indexOf("/app/beta")).contains(QLatin1String("deleted")));
    QTRY_VERIFY(!f->indexOf("/app/beta").isValid());
}

void TestKeyBrowsing::typingFindsARow()
{
    f->select("/app/alpha");
    f->type(QStringLiteral("b"));
    QCOMPARE(f->currentKey(), QByteArray("/app/beta"));
    f->type(QStringLiteral("r"));
    QCOMPARE(f->currentKey(), QByteArray("/app/bravo"));
    QElapsedTimer since;
    since.start();
    QTRY_VERIFY(since.hasExpired(QApplication::keyboardInputInterval() + 50)); // a new word begins
    f->type(QStringLiteral("bb"));
    QCOMPARE(f->currentKey(), QByteArray("/app/bravo")); // round, and on by one
}

void TestKeyBrowsing::theFilterListsMatchesAndRevealsOne()
{
    filter(QStringLiteral("MANY/115"));
    QTRY_COMPARE(results()->model()->rowCount(), 10);
    f->press(Qt::Key_Down);
    QCOMPARE(QApplication::focusWidget(), results());
    f->press(Qt::Key_Down);
    f->press(Qt::Key_Down);
    QTRY_COMPARE(f->workspace->current().key(), QByteArray("/app/many/1152"));
    f->press(Qt::Key_Return);
    QVERIFY(results()->isVisible());
    QTest::keyClick(results(), Qt::Key_Escape);
    QVERIFY(f->tree()->isVisible());
    QCOMPARE(QApplication::focusWidget(), f->tree());
    QCOMPARE(f->currentKey(), QByteArray("/app/many/1152"));
    QVERIFY(f->tree()->viewport()->rect().intersects(f->tree()->visualRect(f->tree()->currentIndex())));
    QVERIFY(f->find<QLineEdit>("keyFilter")->text().isEmpty());
    QCOMPARE(f->workspace->current().key(), QByteArray("/app/many/1152"));
}

void TestKeyBrowsing::theFilterSaysWhatItLookedAt()
{
    filter(QStringLiteral("many"));
    QTRY_COMPARE(f->find<QLabel>("filterNote")->text(), QStringLiteral("200 of 203 loaded keys match"));
    f->type(QStringLiteral("nothing like it"));
    QTRY_VERIFY(f->isShown("browserEmpty"));
    auto *empty = f->find<EmptyView>("browserEmpty");
    QCOMPARE(empty->title(), QStringLiteral("No matching keys"));
    QVERIFY(empty->explanation().contains(QLatin1String("203")));
    f->press(Qt::Key_Escape);
    QVERIFY(f->tree()->isVisible());
}

void TestKeyBrowsing::theFilterFollowsNewKeys()
{
    filter(QStringLiteral("alpha"));
    QTRY_COMPARE(results()->model()->rowCount(), 1);
    f->store->put("/app/Alphabet", "x");
    f->store->put("/aa/alpha", "x");
    QTRY_COMPARE(results()->model()->rowCount(), 3);
    QCOMPARE(results()->model()->index(0, 0).data().toString(), QStringLiteral("/aa/alpha"));
    f->store->remove("/app/alpha");
    QTRY_COMPARE(results()->model()->rowCount(), 2);
    QCOMPARE(results()->model()->index(1, 0).data().toString(), QStringLiteral("/app/Alphabet"));
}

void TestKeyBrowsing::theContextMenuOpensByKeyboard()
{
    f->select("/app/alpha");
    // What a platform sends for the Menu key and Shift+F10.
    QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
    QApplication::sendEvent(f->tree(), &event);
    auto *const menu = f->find<QMenu>("keyMenu");
    QTRY_VERIFY(menu && menu->isVisible());
    QVERIFY(menu->actions().contains(f->action("keys.copyKey")));
    QVERIFY(f->window().rect().contains(f->window().mapFromGlobal(menu->pos())));
    QTest::keyClick(menu, Qt::Key_C);
    QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("/app/alpha"));
}

/// What can be focused now and has no name, as text for the failure.
QStringList TestKeyBrowsing::nameless() const
{
    QStringList found;
    const auto widgets = f->window().findChildren<QWidget *>();
    for (QWidget *widget : widgets) {
        const bool isPart = qobject_cast<QScrollBar *>(widget) || qobject_cast<QHeaderView *>(widget) ||
                            qobject_cast<QAbstractScrollArea *>(widget->parent());
        if (!widget->isVisible() || widget->focusPolicy() == Qt::NoFocus || isPart)
            continue;
        QAccessibleInterface *const accessible = QAccessible::queryAccessibleInterface(widget);
        if (!accessible || accessible->text(QAccessible::Name).isEmpty() || widget->objectName().isEmpty())
            found +=
                QLatin1String(widget->metaObject()->className()) + QLatin1Char(' ') + widget->objectName();
    }
    return found;
}

void TestKeyBrowsing::everyFocusableControlHasAName()
{
    f->select("/app/alpha");
    QCOMPARE(nameless(), QStringList());
    for (const char *view : {"keys.viewDecoded", "keys.viewHex", "keys.viewText"}) {
        f->action(view)->trigger();
        QCOMPARE(nameless(), QStringList());
    }
    f->replaceText(QStringLiteral("mine"));
    f->press(Qt::Key_S, Qt::ControlModifier);
    QTRY_VERIFY(f->find<QPushButton>("saveConfirm")->isEnabled());
    QCOMPARE(nameless(), QStringList());
    f->press(Qt::Key_Escape);
    f->store->put("/app/alpha", "theirs");
    QTRY_VERIFY(f->isShown("resolveButton"));
    QCOMPARE(nameless(), QStringList());
    f->click("resolveButton");
    QTRY_VERIFY(f->isShown("resolveMine"));
    QCOMPARE(nameless(), QStringList());
    f->press(Qt::Key_N, Qt::ControlModifier);
    QCOMPARE(nameless().join(u' '), QString());
    f->select("/app/");
    filter(QStringLiteral("alpha"));
    QCOMPARE(nameless(), QStringList());
}

void TestKeyBrowsing::everyButtonHasExactlyOneCommand()
{
    const KeyCommandActions &commands = f->workspace->openView().commands();
    for (int place = int(CommandPlace::NewKey); place <= int(CommandPlace::FitNames); ++place)
        QCOMPARE(commands.actionsAt(CommandPlace(place)).size(), 1);
    for (const KeyCommandActions::Item &item : commands.items()) // no id is used twice
        QCOMPARE(f->workspace->findChildren<QAction *>(item.action->objectName()).size(), 1);
}

void TestKeyBrowsing::noTwoActionsShareAShortcut()
{
    f->select("/app/alpha");
    QVERIFY(shortcutcheck::conflictsIn(*f->registry).isEmpty());
    for (const QAction *action : f->registry->actions())
        QVERIFY(ActionRegistry::idOf(action).startsWith("keys.") ||
                ActionRegistry::idOf(action).startsWith("go.") ||
                ActionRegistry::idOf(action).startsWith("table."));
}

void TestKeyBrowsing::tabLeavesEveryControl()
{
    f->select("/app/alpha");
    QWidgetList seen;
    for (int i = 0; i < 40; ++i) {
        QWidget *const focused = QApplication::focusWidget();
        if (seen.contains(focused) && focused == seen.front())
            break;
        QVERIFY2(!seen.contains(focused), qPrintable(focused->objectName()));
        seen += focused;
        if (focused == f->text())
            f->press(Qt::Key_M, Qt::ControlModifier);
        f->press(Qt::Key_Tab);
    }
    QVERIFY(seen.contains(f->tree()));
    QVERIFY(seen.contains(f->text()));
    QVERIFY(seen.contains(f->find<QLineEdit>("keyFilter")));
}

void TestKeyBrowsing::aStoppedLoadSaysSoAndGoesOn()
{
    f->store->holdListings(true);
    f->open();
    f->keys->feed().start(KeyRange::all());
    QTRY_VERIFY(f->isShown("loadProgress"));
    QCOMPARE(f->find<EmptyView>("browserEmpty")->title(), QStringLiteral("Loading keys…"));
    QCOMPARE(f->find<QPushButton>("loadButton")->text(), QStringLiteral("Cancel"));
    f->click("loadButton");
    QCOMPARE(f->keys->feed().state(), LiveFeed::State::Idle);
    QCOMPARE(f->find<EmptyView>("browserEmpty")->title(), QStringLiteral("No keys loaded"));
    f->store->holdListings(false);
    f->click("loadButton");
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
    QTRY_COMPARE(f->find<QLabel>("loadText")->text(),
                 QStringLiteral("%1 at revision %2").arg(keysText(203)).arg(f->store->revision()));
    QVERIFY(!f->isShown("loadButton"));
    QVERIFY(f->tree()->isVisible());
}

void TestKeyBrowsing::escapeStopsALoad()
{
    f->store->holdListings(true);
    f->open();
    f->keys->feed().start(KeyRange::all());
    f->workspace->focusFirst(); // the field, as long as there is no row
    f->press(Qt::Key_Escape);
    QCOMPARE(f->keys->feed().state(), LiveFeed::State::Idle);

    f->store->holdListings(false);
    f->keys->feed().refresh();
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
    f->store->holdListings(true);
    f->keys->feed().refresh();
    QCOMPARE(f->keys->feed().state(), LiveFeed::State::Comparing);
    f->tree()->setFocus();
    f->press(Qt::Key_Escape);
    QTRY_COMPARE(f->keys->feed().state(), LiveFeed::State::Live);
}

void TestKeyBrowsing::anEmptyClusterOffersANewKey()
{
    f = std::make_unique<KeysFixture>();
    f->show();
    auto *const empty = f->find<EmptyView>("browserEmpty");
    QTRY_COMPARE(empty->title(), QStringLiteral("No keys"));
    QTest::mouseClick(empty->findChild<QPushButton *>(), Qt::LeftButton);
    QCOMPARE(QApplication::focusWidget(), f->find<QLineEdit>("newKeyName"));
    f->store->put("/first", "x");
    QTRY_VERIFY(f->tree()->isVisible());
}

void TestKeyBrowsing::aListThatComesLateGetsTheKeyboard()
{
    f = std::make_unique<KeysFixture>();
    f->show(); // there is nothing yet
    QCOMPARE(QApplication::focusWidget(), f->find<QLineEdit>("keyFilter"));
    f->store->put("/first", "x");
    QTRY_COMPARE(QApplication::focusWidget(), f->tree());
}

void TestKeyBrowsing::aClusterThatCannotBeReachedSaysWhy()
{
    f->store->setOnline(false);
    f->open();
    f->keys->feed().start(KeyRange::all());
    auto *const empty = f->find<EmptyView>("browserEmpty");
    QTRY_COMPARE(empty->title(), QStringLiteral("Keys not loaded yet"));
    QVERIFY(empty->explanation().contains(QLatin1String("connection refused")));
    f->store->setOnline(true);
    QTRY_VERIFY(f->tree()->isVisible()); // it is tried again by itself
}

void TestKeyBrowsing::expandingAllBelowIsBounded()
{
    for (int i = 0; i < 6'000; ++i)
        f->store->put("/app/deep/" + QByteArray::number(i) + "/x", "x");
    QTRY_COMPARE(f->keys->index().keyCount(), 6'203);
    f->select("/app/many/");
    f->action("keys.expandBelow")->trigger();
    QVERIFY(f->tree()->isExpanded(f->indexOf("/app/many/")));
    QVERIFY(f->messages.isEmpty());
    f->select("/app/");
    f->action("keys.expandBelow")->trigger();
    QCOMPARE(f->messages.size(), 1);
    f->action("keys.collapseBelow")->trigger();
    QVERIFY(!f->tree()->isExpanded(f->tree()->model()->index(0, 0)));
    QVERIFY(!f->tree()->isExpanded(f->indexOf("/app/deep/")));
}

/// The feed then reads all keys every few seconds, for as long as the session is open.
void TestKeyBrowsing::columnsKeepTheirHeadsWhileAProxyHoldsChangesBack()
{
    auto owned = std::make_unique<ScriptedKeyStore>();
    ScriptedKeyStore &store = *owned;
    store.can.watchesMayBeHeldBack = true;
    KeySpace keys(std::move(owned), '/');
    KeyBrowser browser(keys, Environment());
    browser.resize(600, 400);
    browser.show();
    const auto answerListing = [&store] {
        QTRY_VERIFY(store.listing());
        store.listing()->at = {5};
        store.listing()->give({{"/a", 5}});
        store.listing()->end(1);
    };
    keys.feed().start(KeyRange::all());
    answerListing();
    QTRY_VERIFY(store.changes());
    const size_t reads = store.reads.size();
    store.changes()->fail(ErrorKind::Timeout);
    QTRY_VERIFY(store.reads.size() > reads);
    store.reads.back().finish(ReadResult{.entry = {}, .position = {5}});
    QTRY_VERIFY(keys.feed().isPolling());
    answerListing();
    QTRY_VERIFY(browser.findChild<KeyTreeView *>()->header()->isVisible());
}

void TestKeyBrowsing::theModelKnowsWhatIsOnScreen()
{
    const auto visibleRows = [this] {
        const auto &ranges = qobject_cast<KeyTreeModel *>(f->tree()->model())->visibleRows();
        int count = 0;
        for (const auto &range : ranges.value_or(std::vector<KeyTreeModel::VisibleRange>()))
            count += range.last - range.first + 1;
        return count;
    };
    QTRY_COMPARE(visibleRows(), 5); // /app/, alpha, beta, bravo, many/
    f->tree()->expand(f->indexOf("/app/many/"));
    const int rowHeight = f->tree()->visualRect(f->tree()->model()->index(0, 0)).height();
    const int fitting = f->tree()->viewport()->height() / rowHeight;
    QTRY_VERIFY(qAbs(visibleRows() - fitting) <= 2);
    f->tree()->scrollToBottom();
    QTRY_VERIFY(qAbs(visibleRows() - fitting) <= 2);
    const auto &ranges = *qobject_cast<KeyTreeModel *>(f->tree()->model())->visibleRows();
    QCOMPARE(ranges.back().last, 199);
}

ETCDSCOPE_TEST_MAIN(TestKeyBrowsing, QApplication)
#include "tst_keybrowsing.moc"
