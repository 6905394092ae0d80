// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "core/connections/session/session.h"
#include "core/edit/writes/keyspace.h"
#include "core/edit/writes/openkey.h"
#include "core/models/keytreemodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/otherclient.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/editor/keytabbar.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/page/parts/keypanel.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/editor/editormasks.h"
#include "ui/widgets/keylabel.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/actionregistry.h"

#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Going back, forward and up, and closing and reopening, in the whole program on a real etcd.
class TestLocations : public QObject
{
    Q_OBJECT

    [[nodiscard]] MainWindow &window() const { return *m_run->window; }
    [[nodiscard]] KeySpaceView &view() const
    {
        return window().currentSession()->findChild<KeysWorkspace *>()->openView();
    }
    [[nodiscard]] bool isLoaded() const
    {
        const SessionView *const session = window().currentSession();
        return session && session->workspace("cluster") && view().keys().feed().isComplete();
    }
    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(window(), name);
    }
    /// The key or folder in the panel, if commands act on it too.
    [[nodiscard]] QByteArray shown() const
    {
        const auto *const title =
            part("keyTitle") ? part<KeyLabel>("keyTitle") : part<KeyLabel>("folderTitle");
        const QByteArray name = title ? title->key() : QByteArray();
        const QByteArray target = view().currentTarget().bytes;
        return name == target ? name : QByteArray(name + ", but commands act on " + target);
    }
    [[nodiscard]] QByteArray tabs() const { return view().panel().tabBar().keys().join(' '); }
    [[nodiscard]] static QString entriesOf(const QMenu &menu)
    {
        QStringList entries;
        for (const QAction *const entry : menu.actions())
            entries += entry->isSeparator() ? u"-"_s : ActionRegistry::plainTextOf(entry);
        return entries.join(u'|');
    }

    void press(const char *keys) const
    {
        const QKeyCombination key = QKeySequence(QString::fromLatin1(keys))[0];
        QTest::keyClick(window().focusWidget(), key.key(), key.keyboardModifiers());
        QCoreApplication::processEvents();
    }
    void type(const char *text) const { QTest::keyClicks(window().focusWidget(), QString::fromLatin1(text)); }
    void goTo(const char *name) const
    {
        press("Ctrl+L");
        type(name);
        press("Return");
    }
    void click(const QByteArray &key, Qt::MouseButton button = Qt::LeftButton) const
    {
        KeyTreeView &tree = view().tree();
        view().openDirectory(key.first(key.lastIndexOf('/') + 1), false);
        tree.doItemsLayout();
        for (int line = 0; line < tree.lineCount(); ++line) {
            const QModelIndex row = tree.indexOnLine(line);
            if (tree.targetAt(row).bytes == key)
                QTest::mouseClick(tree.viewport(), button, {}, tree.visualRect(row).center());
        }
        QCoreApplication::processEvents();
    }
    /// Clicks the character of the key's path that has this index.
    void clickPath(int index) const
    {
        auto *const title = part<KeyLabel>("keyTitle");
        const int x = title->fontMetrics().horizontalAdvance(title->text(), index) + 7;
        QTest::mouseClick(title, Qt::LeftButton, {}, QPoint(x, title->height() / 2));
    }

    /// Searches for the text, and returns the list once it has this many rows.
    [[nodiscard]] QAbstractItemView *search(const char *text, int rows) const
    {
        press("Ctrl+F");
        type(text);
        const auto list = [this] { return part<QAbstractItemView>("searchResults"); };
        return QTest::qWaitFor([&] { return list() && list()->model()->rowCount() == rows; }, 30'000)
                   ? list()
                   : nullptr;
    }
    static void clickRow(QAbstractItemView &list, int row, Qt::KeyboardModifiers modifiers = {})
    {
        QTest::mouseClick(list.viewport(), Qt::LeftButton, modifiers,
                          list.visualRect(list.model()->index(row, 0)).center());
        QCoreApplication::processEvents();
    }
    [[nodiscard]] static QByteArray highlighted(const QAbstractItemView &list)
    {
        QByteArrayList keys;
        for (const QModelIndex &row : list.selectionModel()->selectedRows())
            keys += row.data(KeyTreeModel::KeyBytesRole).toByteArray();
        return keys.join(' ');
    }
    void clickHeader(int column) const
    {
        const QHeaderView *const header = view().tree().header();
        QTest::mouseClick(header->viewport(), Qt::LeftButton, {},
                          {header->sectionViewportPosition(column) + header->sectionSize(column) / 2, 5});
    }
    [[nodiscard]] QString tableNames() const
    {
        QStringList names;
        const auto *const table = part<QAbstractItemView>("tableRows");
        for (int row = 0; table && row < table->model()->rowCount(); ++row)
            names += table->model()->index(row, 0).data().toString();
        return names.join(u' ');
    }
    [[nodiscard]] bool halveWindow() const
    {
        window().resize(683, 768);
        return QTest::qWaitFor([this] { return !part("keyPanel"); }, 30'000) && window().width() == 683;
    }

    EtcdServer m_server;
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void initTestCase()
    {
        QVERIFY(m_server.start());
        for (const char *const key :
             {"/app/a", "/app/b", "/app/c", "/app/d", "/app/web/e", "/other/f", "/z/g"})
            m_server.etcdctl({"put", key, "one"});
        m_server.etcdctl({"put", "/other/login", R"({"password":"hunter2"})"});
        m_server.etcdctl({"put", "/sorted/a", R"({"n":2,"pad":"xxx"})"});
        m_server.etcdctl({"put", "/sorted/b", R"({"n":3,"pad":"x"})"});
        m_server.etcdctl({"put", "/sorted/c", R"({"n":1,"pad":"xx"})"});
    }

    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const QStringList arguments{u"etcdscope"_s, u"--endpoint"_s,
                                    QString::fromLatin1(m_server.endpoint())};
        m_run = std::make_unique<ProgramRun>(*m_folder, parseCommandLine(arguments, {}).commandLine);
        window().resize(1'280, 800);
        window().activateWindow();
        ETCDSCOPE_SOON(isLoaded() && window().isActiveWindow());
    }

    void cleanup() { m_run.reset(); }

    void backAndForwardWorkByKeyboardMouseAndArrows()
    {
        for (const char *const key : {"/app/a", "/other/f", "/z/g"})
            click(key);
        press("Alt+Left");
        QCOMPARE(shown(), "/other/f");
        QVERIFY(view().tree().hasFocus());
        QTest::mouseClick(view().tree().viewport(), Qt::BackButton);
        QCOMPARE(shown(), "/app/a");
        QTest::mouseClick(part("keyTitle"), Qt::ForwardButton);
        QCOMPARE(shown(), "/other/f");
        press("Alt+Right");
        QCOMPARE(shown(), "/z/g");
        QVERIFY(!part("go.forwardButton")->isEnabled());
        QTest::mouseClick(part("go.backButton"), Qt::LeftButton);
        view().findChild<QAction *>(u"keys.copyKey"_s)->trigger();
        ETCDSCOPE_SOON(QApplication::clipboard()->text() == u"/other/f");
        click("/app/b");
        QVERIFY(!part("go.forwardButton")->isEnabled());
    }

    void steppingThroughRowsMakesOneEntry()
    {
        click("/app/a");
        for (int i = 0; i < 3; ++i)
            press("Down");
        QCOMPARE(shown(), "/app/d");
        press("Alt+Left");
        QCOMPARE(shown(), "/app/a");
        press("Alt+Right");
        QCOMPARE(shown(), "/app/d");
    }

    void aTypedSearchMakesOneEntryAndAnAddressNone()
    {
        click("/app/a");
        goTo("/z/g");
        ETCDSCOPE_SOON(part("valueText") && part("valueText")->hasFocus());
        press("Alt+Left");
        QCOMPARE(shown(), "/app/a");

        click("/app/b");
        press("Ctrl+F");
        type("other");
        const QueryText query = view().browser().search().query().text();
        press("Escape");
        click("/z/g");
        press("Alt+Left");
        QCOMPARE(shown(), "/app/b");
        press("Alt+Left");
        QVERIFY(view().browser().search().query().text() == query && !part("keyTree"));
        press("Alt+Left");
        QCOMPARE(shown(), "/app/b");
        QVERIFY(part("keyTree"));
        press("Alt+Right");
        QVERIFY(view().browser().search().query().text() == query && !part("keyTree"));
    }

    void backFromAResultPassesEachScreenOnce()
    {
        click("/z/g");
        QAbstractItemView *const results = search("sorted", 3);
        QVERIFY(results);
        clickRow(*results, 0);
        clickRow(*results, 2);
        press("Return");
        QVERIFY(results->isVisible());
        QCOMPARE(shown(), "/sorted/c");
        press("Alt+Left");
        QCOMPARE(shown(), "/sorted/a");
        QCOMPARE(highlighted(*results), "/sorted/a");
        press("Alt+Left");
        QCOMPARE(shown(), "/z/g");
        QVERIFY(results->isVisible() && highlighted(*results).isEmpty());
        press("Alt+Left");
        QVERIFY(shown() == "/z/g" && part("keyTree"));
        for (int i = 0; i < 3; ++i)
            press("Alt+Right");
        QVERIFY(shown() == "/sorted/c" && !part("keyTree") && !part("go.forwardButton")->isEnabled());
    }

    void aTabBesideResultsTakesTheCommandsAndTheHighlight()
    {
        click("/z/g", Qt::MiddleButton);
        click("/app/a");
        QAbstractItemView *const results = search("sorted", 3);
        QVERIFY(results);
        clickRow(*results, 1);
        press("Ctrl+PgUp");
        QCOMPARE(shown(), "/z/g");
        QVERIFY(results->isVisible() && highlighted(*results).isEmpty());
        clickRow(*results, 1);
        QCOMPARE(shown(), "/sorted/b");
    }

    void aDeletedKeyKeepsItsHistoryAfterItsRowIsGone()
    {
        m_server.etcdctl({"put", "/z/brief", "one"});
        ETCDSCOPE_SOON(view().keys().index().find("/z/brief"));
        click("/z/brief");
        ETCDSCOPE_SOON(part("valueText"));
        m_server.etcdctl({"del", "/z/brief"});
        ETCDSCOPE_SOON(!view().tree().keys().indexOf("/z/brief").isValid());
        QCOMPARE(shown(), "/z/brief");
        ETCDSCOPE_SOON(!view().findChild<QAction *>(u"keys.delete"_s)->isEnabled());
        QVERIFY(view().findChild<QAction *>(u"keys.history"_s)->isEnabled());
    }

    void halfAScreenShowsTheValueOfAClickedKey()
    {
        click("/app/a");
        QVERIFY(halveWindow());
        KeyTreeView &tree = view().tree();
        QVERIFY(!tree.header()->isSectionHidden(KeyTreeModel::ValueColumn));
        press("Down");
        QVERIFY(tree.isVisible());
        for (const QByteArray &way : {"Escape"_ba, "Alt+Left"_ba, "button"_ba}) {
            click("/app/c");
            ETCDSCOPE_SOON(part("valueText") && !tree.isVisible());
            QCOMPARE(shown(), "/app/c");
            way == "button" ? part<QAbstractButton>("resultBack")->click() : press(way.constData());
            QVERIFY2(tree.isVisible() && tree.hasFocus(), way.constData());
            QCOMPARE(tree.currentTarget().bytes, "/app/c");
        }
        click("/app/web/");
        QVERIFY(tree.isVisible());
        click("/other/login");
        ETCDSCOPE_SOON(part("valueText") && part<CodeEditor>("valueText")->masks().hasMasks());
    }

    void halfAScreenGoesBackFromAResultToTheResults()
    {
        click("/z/g");
        QVERIFY(halveWindow());
        QAbstractItemView *const results = search("sorted", 3);
        QVERIFY(results);
        QVERIFY(view().currentTarget().bytes.isEmpty()); // the key that was open is out of sight
        for (const auto &[row, key] : {std::pair(0, "/sorted/a"), {2, "/sorted/c"}}) {
            clickRow(*results, row);
            QCOMPARE(shown(), key);
            press("Alt+Left");
            QVERIFY(results->isVisible());
            QCOMPARE(highlighted(*results), key);
        }
        press("Alt+Left");
        QVERIFY(part("keyTree"));
        QCOMPARE(view().currentTarget().bytes, "/z/g");
    }

    void longNamesGetTheRoomOfSizeAndValue()
    {
        const QByteArray key = "/z/long/" + QByteArray(48, 'n');
        m_server.etcdctl({"put", key, "one"});
        ETCDSCOPE_SOON(view().keys().index().find(key));
        click("/app/a");
        QVERIFY(halveWindow());
        KeyTreeView &tree = view().tree();
        QVERIFY(tree.reveal(key));
        const int name = tree.fontMetrics().horizontalAdvance(QString(48, u'n'));
        ETCDSCOPE_SOON(tree.visualRect(tree.currentIndex()).width() > name);
        QVERIFY(tree.header()->isSectionHidden(KeyTreeModel::SizeColumn));
        QVERIFY(!tree.header()->isSectionHidden(KeyTreeModel::ValueColumn));
        QVERIFY(tree.header()->length() <= tree.viewport()->width());
    }

    void aHeaderOfTheTreeLeadsToTheSortedTable()
    {
        view().findChild<QAction *>(u"keys.widen"_s)->trigger();
        click("/sorted/b");
        ETCDSCOPE_SOON(
            view().tree().header()->isVisible()); // the line about the loading has its place at first
        clickHeader(KeyTreeModel::ValueColumn);
        ETCDSCOPE_SOON(tableNames() == u"c a b");
        QCOMPARE(view().currentTarget().bytes, "/sorted/b");
        clickHeader(KeyTreeModel::SizeColumn);
        ETCDSCOPE_SOON(tableNames() == u"b c a");
        clickHeader(KeyTreeModel::SizeColumn);
        ETCDSCOPE_SOON(tableNames() == u"a c b");
        view().findChild<QAction *>(u"table.sortByKey"_s)->trigger();
        ETCDSCOPE_SOON(tableNames() == u"a b c");

        press("Down");
        press("Return");
        QVERIFY(shown().startsWith("/sorted/") && part("keyPage"));
        ETCDSCOPE_SOON(part("valueText") && part("valueText")->hasFocus());
        press("Escape");
        QVERIFY(part("tableRows") && part("tableRows")->hasFocus());
        press("Alt+Left");
        QCOMPARE(shown(), "/sorted/b");
    }

    void shiftF10OpensTheMenuAtTheCurrentRow()
    {
        click("/app/c");
        press("Shift+F10");
        QWidget *const menu = QApplication::activePopupWidget();
        QVERIFY(menu && menu->objectName() == u"keyMenu");
        const KeyTreeView &tree = view().tree();
        QCOMPARE(menu->x(), tree.viewport()->mapToGlobal(tree.visualRect(tree.currentIndex()).topLeft()).x());
        menu->close();
    }

    void aFolderTypedWithoutItsSeparatorIsOneEntry()
    {
        click("/z/g");
        goTo("/app/web");
        QCOMPARE(shown(), "/app/web/");
        press("Alt+Left");
        QCOMPARE(shown(), "/z/g");
    }

    void thePathAndTheKeysLeadUp()
    {
        click("/app/web/e");
        press("Alt+Up");
        QCOMPARE(shown(), "/app/web/");
        press("Backspace");
        QCOMPARE(shown(), "/app/");
        press("Backspace");
        QCOMPARE(shown(), "/app/");
        for (const auto &[index, folder] : {std::pair(2, "/app/"), {6, "/app/web/"}, {9, "/app/web/e"}}) {
            click("/app/web/e");
            clickPath(index);
            QCOMPARE(shown(), folder);
        }
    }

    void anElidedPathLeadsToTheFolderUnderThePointer()
    {
        KeyLabel label;
        label.setSeparator('/');
        label.linkFolders();
        label.setKey("/first/b/c/d/e/f/g/h/i/j/k/l/m/last/key");
        label.resize(label.fontMetrics().horizontalAdvance(u'x') * 24, 20);
        const QSignalSpy clicks(&label, &KeyLabel::folderClicked);
        for (int x = 0; x < label.width(); ++x)
            QTest::mouseClick(&label, Qt::LeftButton, {}, QPoint(x, 10));
        QVERIFY(!clicks.isEmpty());
        QCOMPARE(clicks.first().first().toByteArray(), "/first/");
        QCOMPARE(clicks.last().first().toByteArray(), label.key().chopped(3));
    }

    void resolveConflictsKeepsItsShortcuts()
    {
        m_server.etcdctl({"put", "/z/conflict", "one"});
        click("/app/a");
        goTo("/z/conflict");
        ETCDSCOPE_SOON(part("valueText") && part("valueText")->hasFocus());
        type("mine");
        view().panel().flush();
        m_server.etcdctl({"put", "/z/conflict", "theirs"});
        auto *const resolve = view().findChild<QAction *>(u"keys.resolve"_s);
        ETCDSCOPE_SOON(resolve->isEnabled());
        resolve->trigger();
        ETCDSCOPE_SOON(part("resolveMine") && part("resolveMine")->isEnabled());
        const QSignalSpy accepted(part<QAbstractButton>("resolveMine"), &QAbstractButton::clicked);
        press("Alt+Left");
        QCOMPARE(accepted.size(), 1);
        QCOMPARE(view().current().key(), "/z/conflict");
    }

    void ctrlWClosesKeysFirstAndEverythingReopensInOrder()
    {
        const QByteArray stored = m_server.etcdctl({"get", "--prefix", "/", "-w", "fields"});
        click("/other/f", Qt::MiddleButton);
        click("/app/a");
        QCOMPARE(tabs(), "/other/f /app/a");
        press("Ctrl+W");
        QCOMPARE(tabs(), "/other/f");
        press("Ctrl+2"); // another page
        press("Ctrl+W");
        QVERIFY(window().currentSession() && !view().isVisible() && tabs() == "/other/f");
        press("Ctrl+1");
        press("Ctrl+W");
        QVERIFY(window().currentSession() && tabs().isEmpty());
        press("Ctrl+W");
        QVERIFY(window().sessions().isEmpty());

        press("Ctrl+Shift+T");
        ETCDSCOPE_SOON(isLoaded() && view().tree().openDirectories(9).join(' ') == "/app/ /other/");
        QCOMPARE(window().tabs().size(), 1);
        press("Ctrl+Shift+T");
        QCOMPARE(shown(), "/other/f");
        press("Ctrl+Shift+T");
        QCOMPARE(tabs(), "/other/f /app/a");
        press("Ctrl+Shift+T");
        QCOMPARE(m_run->said(), u"There is nothing to reopen."_s);
        QCOMPARE(m_server.etcdctl({"get", "--prefix", "/", "-w", "fields"}), stored);
    }

    void ctrlTabStepsThroughTheKeysOfASingleConnection()
    {
        click("/other/f", Qt::MiddleButton);
        click("/app/web/e", Qt::MiddleButton);
        click("/app/a");
        QCOMPARE(tabs(), "/other/f /app/web/e /app/a");
        press("Ctrl+Tab");
        QCOMPARE(shown(), "/other/f");
        QTest::keyClick(window().focusWidget(), Qt::Key_Backtab, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(shown(), "/app/a");
    }

    void ctrlTOpensTheStartPage()
    {
        QCOMPARE(window().tabs().size(), 1);
        press("Ctrl+T");
        QCOMPARE(window().tabs().size(), 2);
        QVERIFY(window().startPage() && !window().currentSession());
    }

    void aConnectionReopensWithItsTabsAndStaysReadOnly()
    {
        click("/other/f", Qt::MiddleButton);
        click("/app/web/e");
        window().currentSession()->session().setReadOnly(true);
        press("Ctrl+Shift+W");
        QVERIFY(window().sessions().isEmpty());
        press("Ctrl+Shift+T");
        ETCDSCOPE_SOON(isLoaded() && shown() == "/app/web/e");
        QCOMPARE(tabs(), "/other/f /app/web/e");
        QVERIFY(window().currentSession()->session().isReadOnly() && !QApplication::activeModalWidget());
    }

    void keysByNameShareThePreviewTabAndKeepTheirMasks()
    {
        for (const char *const key : {"/app/a", "/app/b", "/app/c", "/app/d", "/other/login"})
            goTo(key);
        QCOMPARE(tabs(), "/other/login");
        ETCDSCOPE_SOON(part("valueText") && part("valueText")->hasFocus());
        QVERIFY(part<CodeEditor>("valueText")->masks().hasMasks());
    }

    void theTreeHasTheFocusAfterARename()
    {
        for (const char *const key : {"/z/rename/1", "/z/rename/3"})
            m_server.etcdctl({"put", key, "one"});
        ETCDSCOPE_SOON(view().keys().index().find("/z/rename/3"));
        click("/z/rename/1");
        press("F2");
        press("Ctrl+A");
        type("/z/rename/2");
        ETCDSCOPE_SOON(part("renameConfirm") && part("renameConfirm")->isEnabled());
        press("Return");
        ETCDSCOPE_SOON(shown() == "/z/rename/2" && view().tree().hasFocus());
        press("Down");
        QCOMPARE(shown(), "/z/rename/3");
    }

    void theMenusHaveTheirCommands()
    {
        const QList<QAction *> menus = window().menuBar()->actions();
        QVERIFY(entriesOf(*menus[0]->menu()).contains(u"|-|Close Key|Close Connection|Reopen Closed|-|"));
        QCOMPARE(
            entriesOf(*menus[3]->menu()),
            u"Back|Forward|Parent Folder|-|Go to Key…|Favorites and Recent Keys…|Next Key|Previous Key|-|"
            u"Go to Line…|Go to Next Problem|Go to Bracket|-|"
            u"Page"_s);

        click("/app/a");
        QWidget *const rows = view().tree().viewport();
        const QPoint empty(20, rows->height() - 5);
        QContextMenuEvent event(QContextMenuEvent::Mouse, empty, rows->mapToGlobal(empty));
        QApplication::sendEvent(rows, &event);
        auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget());
        QVERIFY(menu);
        QCOMPARE(entriesOf(*menu), u"New Key…|-|Paste"_s);
        menu->close();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestLocations, QApplication)
#include "tst_locations.moc"
