// SPDX-License-Identifier: Apache-2.0
#include "app/cli/language.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/keysaccess.h"
#include "tests/support/testclass.h"
#include "tests/support/window/changesfixture.h"
#include "tests/support/window/programrun.h"
#include "ui/analysis/usage/usageworkspace.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/editor/editoroptions.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/plaintext.h"

#include <QClipboard>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QTabBar>

#include <algorithm>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// The menu bar, the one Undo, the menus of a key and of a connection, and keys that depend on the focus.
class TestMenus : public QObject, ChangesFixture
{
    Q_OBJECT

    /// Starts the whole program on the key /a.
    void startProgram()
    {
        CommandLine line;
        line.endpoints = *EndpointSet::parse({server->url().toString()});
        line.api = Profile::ApiChoice::V3;
        line.key = "/a";
        m_run = std::make_unique<ProgramRun>(m_folder.emplace(), line);
        window().activateWindow();
        ETCDSCOPE_SOON(window().isActiveWindow() && window().currentSession() &&
                       window().currentSession()->workspace("transfer"));
        ETCDSCOPE_SOON(action("keys.find")->isEnabled());
    }
    [[nodiscard]] MainWindow &window() const { return m_run ? *m_run->window : w->window; }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return window().findChild<QAction *>(QLatin1String(id));
    }

    /// The menu as it is when the user opens it.
    [[nodiscard]] QMenu &menuOfBar(MainMenu id) const
    {
        QMenu &menu = *window().menuBar()->actions().at(int(id))->menu();
        emit menu.aboutToShow();
        return menu;
    }
    /// "Open · Copy As ▸ | Delete…"; with `isDeep`, a submenu is followed by its entries.
    [[nodiscard]] static QString entriesOf(const QMenu &menu, bool isDeep = false)
    {
        QStringList entries;
        for (const QAction *const entry : menu.actions()) {
            entries += entry->isSeparator() ? u"|"_s : withoutMnemonic(entry->text());
            if (entry->menu())
                entries.last() += isDeep ? u" (%1)"_s.arg(entriesOf(*entry->menu())) : u" ▸"_s;
        }
        return entries.join(u" · "_s).replace(u" · | · "_s, u" | "_s);
    }
    [[nodiscard]] static QMenu *popup() { return qobject_cast<QMenu *>(QApplication::activePopupWidget()); }
    void press(const char *keys) const
    {
        const QKeyCombination key = QKeySequence(QLatin1String(keys))[0];
        QTest::keyClick(window().focusWidget(), key.key(), key.keyboardModifiers());
    }
    void openContextMenu(QWidget *part) const
    {
        QVERIFY(part && QTest::qWaitForWindowActive(&window()));
        part->setFocus();
#ifdef Q_OS_WIN // there, the system turns Shift+F10 into this event
        QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, {});
        QApplication::sendEvent(part, &event);
#else
        press("Shift+F10");
#endif
    }
    void closePopup() const
    {
        if (popup())
            popup()->close();
        window().activateWindow();
    }
    [[nodiscard]] QString contextMenuOf(QWidget *part) const
    {
        openContextMenu(part);
        QString entries = popup() ? entriesOf(*popup(), true) : QString();
        closePopup();
        return entries;
    }
    [[nodiscard]] bool pickForTableRow(const QByteArray &row, const char *entry) const
    {
        if (!w->select("tableRows", row))
            return false;
        openContextMenu(w->part("tableRows"));
        const bool isPicked = w->pick(entry);
        closePopup();
        return isPicked;
    }
    /// The first two entries of Edit, each with its shortcut, or with "off".
    [[nodiscard]] QString undoAndRedo() const
    {
        QStringList texts;
        for (const QAction *const entry : menuOfBar(MainMenu::Edit).actions().first(2)) {
            texts += withoutMnemonic(entry->text());
            texts.last() += !entry->isEnabled()           ? u" off"_s
                            : entry->shortcut().isEmpty() ? QString()
                                                          : u" keys"_s;
        }
        return texts.join(u", "_s);
    }
    [[nodiscard]] QStringList paletteRows(const QString &typed) const
    {
        action("help.palette")->trigger();
        auto *const field = window().findChild<QLineEdit *>(u"palette.field"_s);
        field->setText(typed);
        const QAbstractItemModel &model =
            *window().findChild<QAbstractItemView *>(u"palette.list"_s)->model();
        QStringList rows;
        for (int row = 0; row < model.rowCount(); ++row)
            rows += model.index(row, 0).data().toString();
        QTest::keyClick(field, Qt::Key_Escape);
        return rows;
    }
    /// A line for each pair of entries that have the same mnemonic, also in the submenus.
    [[nodiscard]] static QStringList clashesIn(const QWidget &menu)
    {
        static const QRegularExpression mnemonic(u"&([^&])"_s);
        QStringList clashes;
        QHash<QString, QString> owners;
        for (const QAction *const entry : menu.actions()) {
            const QString letter = mnemonic.match(entry->text()).captured(1).toLower();
            if (!letter.isEmpty() && owners.contains(letter))
                clashes += owners[letter] + u" and "_s + entry->text();
            owners.insert(letter, entry->text());
            if (entry->menu())
                clashes += clashesIn(*entry->menu());
        }
        return clashes;
    }

    std::optional<QTemporaryDir> m_folder;
    std::optional<Language> m_language;
    std::unique_ptr<ProgramRun> m_run;

private slots:
    void init()
    {
        begin();
        ctl("put /a 1");
        ctl("put /app/one first");
        ctl("put /app/two second");
    }
    void cleanup()
    {
        m_run.reset();
        m_language.reset();
        end();
    }

    void theMenuBarHasItsGroups()
    {
        startProgram();
        QCOMPARE(
            entriesOf(menuOfBar(MainMenu::File)),
            u"New Connection… · Open Connection… · Save This Connection… | "
            u"Open File… · Open Data Directory… · Paste etcd Log · Open Playground | Import… · Export… | "
            u"Close Key · Close Connection · Reopen Closed | Settings… | Quit"_s);
        QCOMPARE(entriesOf(menuOfBar(MainMenu::Edit)),
                 u"Undo · Redo | Cut · Copy · Paste · Select All | Search Keys · Replace in Keys… | "
                 u"Find in Value · Replace in Value | Format JSON · Lines ▸"_s);
        QCOMPARE(entriesOf(menuOfBar(MainMenu::View)),
                 u"Reload | Show Sidebar · Show Values in List · Columns ▸ · Collapse All | "
                 u"Word Wrap · Show Whitespace · Folding ▸ | Zoom ▸ | Reveal Secrets · Secret Patterns… | "
                 u"Requests · Theme ▸"_s);
        QCOMPARE(entriesOf(menuOfBar(MainMenu::Key)),
                 u"New Key… | Save… · Stage · Stage All · Discard Edit | "
                 u"Copy Key · Copy Value · Copy As ▸ | "
                 u"Rename… · Duplicate… · Set TTL… | History · Watch · More ▸ | Delete…"_s);
        const QString cluster = u"Read-Only · Sign In As… | "
                                u"Save Snapshot… · Save Report… · Compact… · Defragment… · Alarms | "
                                u"Add Member… · Update Endpoints | Transaction…"_s;
        QCOMPARE(entriesOf(menuOfBar(MainMenu::Cluster)), cluster);
        ETCDSCOPE_SOON(action("cluster.add")->isEnabled()); // before the Cluster page was ever shown
        QVERIFY(!entriesOf(menuOfBar(MainMenu::Key), true).contains(u"Manifest"));

        const auto *const tree = window().findChild<KeyTreeView *>(u"keyTree"_s);
        const int hidden = tree->header()->hiddenSectionCount();
        action("keys.revisionColumn")->trigger();
        QVERIFY(tree->header()->hiddenSectionCount() < hidden);
    }

    void noCommandOfTheFormerMenusIsLost()
    {
        // The commands that earlier releases had in the menu bar or in a menu of a key, by their prefix.
        const QList<std::pair<QByteArray, QByteArray>> former{
            {"file", "open openFile openFolder pasteLog playground closeTab reopenClosed restoreSessions "
                     "settings quit"},
            {"connections", "create"},
            {"edit", "undo redo cut copy paste selectAll"},
            {"changes", "undoWrite redoWrite transaction"},
            {"editor", "goToLine goToError goToBracket fold unfold indent outdent toggleComment moveLinesUp "
                       "moveLinesDown duplicateLines formatJson minifyJson wordWrap showWhitespace zoomIn "
                       "zoomOut resetZoom"},
            {"view",
             "revealSecrets secretPatterns theme.automatic theme.light theme.dark theme.system keys watch "
             "leases locks changes cluster usage access transfer"},
            {"session", "refresh pinLog keep signIn readOnly learnEndpoints quorumReads allowV2Writes "
                        "decrypt endDecryption stageAll"},
            {"go", "back forward"},
            {"objects", "check"},
            {"maintenance", "snapshot"},
            {"timeline", "saveReport"},
            {"help", "manual report tour shortcuts about"},
            {"keys",
             "closeTab undoDiscard filter find replace replaceInKeys values parent goto places "
             "nextTab previousTab new newHere newDirectory save stage writeAgain revert resolve rename "
             "duplicate "
             "setTimeToLive delete openExternally favourite copyKey copyLink cut paste copyValue copyKeyAs "
             "copyGet copyPut copyDelete copyJson copyYaml copyManifest copyCurl copyGo copyPython copyHex "
             "copyBase64 copyRevision history allHistory travel changesSince folderChangesSince watch "
             "compare table "
             "loadFile saveFile export import copyTo differences restoreNamespace expandBelow "
             "collapseBelow readAgain readOnDemand showHidden"}};
        startProgram();
        QStringList rows = paletteRows({});
        rows.replaceInStrings(QRegularExpression(uR"( \((on|off|not available).*)"_s), QString());
        QByteArrayList offered;
        for (const QAction *const one : window().actions().actions()) {
            if (rows.contains(ActionRegistry::fullTextOf(one)))
                offered += ActionRegistry::idOf(one);
        }
        for (const auto &[prefix, names] : former) {
            for (const QByteArray &name : names.split(' '))
                QVERIFY2(offered.contains(prefix + '.' + name), name.constData());
        }
    }

    void theEmptyWatchPageNamesTheCommandAsTheMenuDoes()
    {
        startProgram();
        const QString name = withoutMnemonic(action("keys.watch")->text());
        action("view.watch")->trigger();
        const auto namesIt = [&name](const EmptyView *view) {
            return view->explanation().endsWith(u"choose %1."_s.arg(name));
        };
        QTRY_VERIFY(std::ranges::any_of(window().findChildren<EmptyView *>(), namesIt));
    }

    void mnemonicsAreUnique_data()
    {
        QTest::addColumn<QString>("language");
        for (const char *const language : {"en", "de", "zh_CN"})
            QTest::newRow(language) << QString::fromLatin1(language);
    }
    void mnemonicsAreUnique()
    {
        QFETCH(const QString, language);
        m_language.emplace(language);
        startProgram();
        for (QAction *const one : window().actions().actions()) // also those for v2 and Kubernetes
            ActionRegistry::setApplicable(one, true);
        emit window().currentSession()->actionsChanged();
        QStringList clashes = clashesIn(*window().menuBar());
        for (const char *const name : {"keyTree", "keyTabs", "window.tabBar"}) {
            openContextMenu(window().findChild<QWidget *>(QLatin1String(name)));
            QVERIFY2(popup(), name);
            clashes += clashesIn(*popup());
            closePopup();
        }
        window().findChild<QAbstractButton *>(u"browserMore"_s)->click();
        QVERIFY(popup());
        clashes += clashesIn(*popup());
        closePopup();
        window().showStartPage();
        clashes += clashesIn(*window().menuBar());
        clashes.removeDuplicates();
        QVERIFY2(clashes.isEmpty(), qPrintable(clashes.join(u'\n')));
    }

    void undoNamesWhatItWillDo()
    {
        open();
        QVERIFY(goTo("/a"));
        QCOMPARE(undoAndRedo(), u"Undo off, Redo off"_s);
        QVERIFY(edit("/a", "2"));
        QCOMPARE(undoAndRedo(), u"Undo Typing keys, Redo off"_s);
        QVERIFY(w->trigger("keys.revert"));
        w->part("keyTree")->setFocus();
        QCOMPARE(undoAndRedo(), u"Undo Discard, Redo off"_s);
        action("edit.undo")->trigger();
        QCOMPARE(textOf("valueText"), "2");

        QVERIFY(w->trigger("keys.stage"));
        w->part("keyTree")->setFocus();
        QCOMPARE(undoAndRedo(), u"Undo Staging keys, Redo off"_s);
        action("edit.undo")->trigger();
        QVERIFY(keys().stage().changes().isEmpty());
        QVERIFY(undoAndRedo().endsWith(u"Redo Staging keys"));

        QVERIFY(save("/a", "3"));
        w->part("keyTree")->setFocus();
        QCOMPARE(undoAndRedo(), u"Undo Save… keys, Redo off"_s);
    }

    void undoingAWriteOnlyStagesIt()
    {
        open();
        QVERIFY(goTo("/a") && w->trigger("keys.rename") && w->type("renameName", "/b") &&
                w->confirm("rename"));
        ETCDSCOPE_SOON(all().contains("/b 1") && !keys().isBeingWritten());
        QVERIFY(goTo("/app/one"));
        QCOMPARE(undoAndRedo(), u"Undo Rename…, Redo off"_s); // in the editor, Ctrl+Z does not do it
        const QByteArray renamed = all();
        action("edit.undo")->trigger();
        ETCDSCOPE_SOON(w->says("changesMessage", "The undo is staged"));
        QCOMPARE(all(), renamed);
        QVERIFY(apply());
        QVERIFY(all().startsWith("/a 1"));
        QCOMPARE(undoAndRedo(), u"Undo off, Redo Rename… keys"_s);
        w->view->session().setReadOnly(true);
        QCOMPARE(undoAndRedo(), u"Undo off, Redo Rename… off"_s);
    }

    void aKeyHasOneMenu()
    {
        open();
        QVERIFY(goTo("/app/one") && w->click("keyMore") && popup());
        QCOMPARE(entriesOf(*popup()),
                 u"Open in Tab · Open in External Editor · New Key Here… | "
                 u"Copy Key · Copy Value · Copy As ▸ · Cut · Paste | "
                 u"Rename… · Duplicate… · Set TTL… | History · Watch · More ▸ | Delete…"_s);
        const QString entries = entriesOf(*popup(), true);
        closePopup();
        QCOMPARE(contextMenuOf(w->part("keyTree")), entries);
        QVERIFY(goTo("/app/") && w->select("tableRows", "two"));
        // Two submenus also have what needs columns.
        QString ofRow = contextMenuOf(w->part("tableRows"));
        QVERIFY2(ofRow.contains(u" · Rows ▸"), qPrintable(ofRow));
        ofRow.remove(QRegularExpression(uR"( · Rows ▸|Edit Cell · Sort by This Column · )"_s));
        QCOMPARE(ofRow, entries);

        QVERIFY(w->click("folderMore") && popup());
        QCOMPARE(entriesOf(*popup()),
                 u"New Key Here… | Copy Key · Copy As ▸ · Cut · Paste | Rename… · Duplicate… | "
                 u"History · Watch · More ▸ | Delete… | Columns ▸ · Include Subfolders · Format ▸"_s);
        for (const QMenu *const submenu : popup()->findChildren<QMenu *>(Qt::FindDirectChildrenOnly))
            QVERIFY2(std::ranges::count(submenu->actions(), false, &QAction::isSeparator) <= 15,
                     qPrintable(entriesOf(*submenu)));
        closePopup();
    }

    void aResultHasTheMenuOfTheTree()
    {
        open();
        QVERIFY(goTo("/app/one"));
        const QString entries = contextMenuOf(w->part("keyTree"));
        QVERIFY(w->type("keyFilter", "two"));
        ETCDSCOPE_SOON(!w->part("keyTree"));
        ETCDSCOPE_SOON((press("Down"), qobject_cast<QAbstractItemView *>(window().focusWidget())));
        QCOMPARE(contextMenuOf(window().focusWidget()), entries);
    }

    void theMenuOfATableActsOnItsRow()
    {
        open();
        QVERIFY(goTo("/app/") && pickForTableRow("two", "&Copy Key"));
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/app/two"_s);
        QVERIFY(pickForTableRow("one", "Copy &Value"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text() == u"first");
        QVERIFY(pickForTableRow("one", "Favorite"));
        QCOMPARE(keys().preferences().favourites(), QByteArrayList{"/app/one"});
        QVERIFY(pickForTableRow("two", "History"));
        ETCDSCOPE_SOON(w->part("historyPage"));
        QCOMPARE(w->view->findChild<KeysWorkspace *>()->current().key(), "/app/two");
        QVERIFY(goTo("/app/") && pickForTableRow("one", "&Delete…") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(all() == "/a 1 /app/two second");
    }

    void theButtonCopiesTheValueWithoutMasks()
    {
        const QByteArray value = R"({"password":"hunter2"})";
        ctl("put /db " + value);
        open();
        selectKey(*w->view, "/db");
        QVERIFY(w->click("keys.copyValueButton"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text().toUtf8() == value);
        QVERIFY(edit("/a", "typed") && w->click("keys.copyValueButton"));
        ETCDSCOPE_SOON(QGuiApplication::clipboard()->text() == u"typed");
    }

    void aConnectionsTabHasAMenu()
    {
        open();
        QWidget *const tabs = w->part("window.tabBar");
        QCOMPARE(contextMenuOf(tabs), u"Save This Connection… · Read-Only · Copy Address | Close"_s);
        action("session.copyAddress")->trigger();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"http://127.0.0.1:%1"_s.arg(relay->port()));
        QVERIFY(goTo("/a"));
        QVERIFY(contextMenuOf(w->part("valueText")).contains(u"Select All"));
        QVERIFY(contextMenuOf(w->part("keyTabs")).contains(u"Close Other Keys"));
        openContextMenu(tabs);
        QVERIFY(w->pick("&Close"));
        QTRY_VERIFY(window().sessions().isEmpty());
    }

    void aMiddleClickClosesAConnectionsTab()
    {
        open();
        auto *const tabs = w->part<QTabBar>("window.tabBar");
        const auto middleClick = [tabs] {
            QTest::mouseClick(tabs, Qt::MiddleButton, {}, tabs->tabRect(tabs->currentIndex()).center());
        };
        QVERIFY(edit("/a", "unsaved"));
        middleClick();
        QTRY_VERIFY(window().findChild<QAbstractButton *>(u"unsaved.keep"_s));
        window().findChild<QAbstractButton *>(u"unsaved.keep"_s)->click();
        QCOMPARE(window().sessions().size(), 1);
        QVERIFY(w->trigger("keys.revert"));
        middleClick();
        QTRY_VERIFY(window().sessions().isEmpty());
    }

#ifndef Q_OS_MACOS // History has other keys there
    void controlHIsHistoryAlsoInAValue()
    {
        open();
        QVERIFY(goTo("/a"));
        w->part("valueText")->setFocus();
        press("Ctrl+H");
        ETCDSCOPE_SOON(w->part("historyPage"));
    }
#endif

    void controlZeroResetsOnlyAZoom()
    {
        open({usageWorkspace()});
        QVERIFY(goTo("/a"));
        const QFont normal = EditorOptions::shared().font();
        for (const char *const part : {"valueText", "keyTree"}) {
            w->part(part)->setFocus();
            press("Ctrl+=");
            QVERIFY(EditorOptions::shared().font() != normal);
            press("Ctrl+0");
            QCOMPARE(EditorOptions::shared().font(), normal);
            QCOMPARE(w->view->currentWorkspace(), "keys");
        }
        w->part("valueText")->setFocus();
        press("Ctrl+0");
        QCOMPARE(w->view->currentWorkspace(), "keys");
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestMenus, QApplication)
#include "tst_menus.moc"
