// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotopening.h"
#include "core/models/keytreemodel.h"
#include "tests/support/dragposition.h"
#include "tests/support/window/transferfixture.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/page/clipboard/keymimedata.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/window/frame/sessiontabs.h"

#include <QClipboard>
#include <QDropEvent>
#include <QRegularExpression>
#include <QSignalSpy>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Copy, cut, paste and drag of keys, on real clusters. etcdctl checks the results.
class TestPasteWindow : public QObject, TransferFixture
{
    Q_OBJECT

    static constexpr const char *initial = "/a/1 one /a/2 two /a/sub/3 three /b/0 zero";

    KeySpaceView &view() const { return *w->view->findChild<KeySpaceView *>(); }
    QByteArray there() const { return other->etcdctl({"get", "--prefix", "/"}).simplified(); }

    void openSource()
    {
        openTransfer();
        m_source = w->view;
        ETCDSCOPE_SOON(keys().feed().isComplete() && view().tree().isVisible());
    }

    QPoint positionOf(const QByteArray &name) const
    {
        KeyTreeView &tree = view().tree();
        const QModelIndex row =
            name.endsWith('/') ? tree.keys().indexOfDirectory(name) : tree.keys().indexOf(name);
        return tree.visualRect(row).center();
    }

    void select(const QByteArrayList &names) const
    {
        KeyTreeView &tree = view().tree();
        for (const QByteArray &name : names)
            ETCDSCOPE_SOON(tree.reveal(name, true));
        for (const QByteArray &name : names)
            QTest::mouseClick(tree.viewport(), Qt::LeftButton,
                              name == names.first() ? Qt::NoModifier : Qt::ControlModifier, positionOf(name));
        tree.setFocus();
    }

    void press(Qt::Key key, const QByteArrayList &names) const
    {
        select(names);
        QTest::keyClick(&view().tree(), key, Qt::ControlModifier);
    }

    static void drag(QWidget *widget, const QMimeData &data, QPoint position)
    {
        QDragEnterEvent enter(DragPosition{position}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton,
                              {});
        QApplication::sendEvent(widget, &enter);
        QDragMoveEvent move(DragPosition{position}, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton,
                            {});
        QApplication::sendEvent(widget, &move);
    }

    bool drop(const QMimeData &data, QPoint inTree, Qt::KeyboardModifiers modifiers = {}) const
    {
        QWidget *const lists = view().browser().lists();
        const QPoint position = view().tree().viewport()->mapTo(lists, inTree);
        drag(lists, data, position);
        QDropEvent event(position, Qt::CopyAction | Qt::MoveAction, &data, Qt::LeftButton, modifiers);
        QApplication::sendEvent(lists, &event);
        return event.isAccepted();
    }

    bool pasteIsRefused(const QString &reason) const
    {
        const QSignalSpy messages(&view(), &KeySpaceView::messageRequested);
        return w->trigger("keys.paste") && messages.size() == 1 &&
               messages[0][0].toString().contains(reason) && view().isVisible() && !w->part("renameSheet");
    }

    void pasteCutFolderInOther()
    {
        openSource();
        press(Qt::Key_X, {"/a/"});
        openOther();
        QVERIFY(w->trigger("keys.paste") && w->says("copyEffect", "delete the copied keys from source"));
    }

    /// The texts in view that report a write. Change History is a list, and has none of them.
    QStringList reports() const
    {
        static const QRegularExpression outcome(
            uR"(^(Applied \d|(Deleted|Renamed|Imported|Copied|Created|Changed|Undid) ))"
            uR"(|(deleted|renamed)\.$)"_s);
        QStringList texts;
        for (const QWidget *const part : w->window.findChildren<QWidget *>()) {
            if (const QString text = part->property("text").toString();
                part->isVisible() && text.contains(outcome))
                texts += text;
        }
        return texts;
    }

    /// The status line reports last, so a second report gets time to appear.
    void verifyOneReport(const QString &start) const
    {
        ETCDSCOPE_SOON(reports().join(u'|').contains(start));
        QVERIFY2(!QTest::qWaitFor([this] { return reports().size() > 1; }, 1'300),
                 qPrintable(reports().join(u'|')));
        QCOMPARE(reports().size(), 1);
    }

    QPointer<SessionView> m_source;

private slots:
    void init()
    {
        beginBoth();
        server->etcdctl({"txn"}, "\nput /a/1 one\nput /a/2 two\nput /a/sub/3 three\nput /b/0 zero\n\n\n");
    }
    void cleanup() { end(); }

    void eachOutcomeIsReportedOnce()
    {
        openSource();
        QVERIFY(goTo("/a/") && w->trigger("keys.delete") && w->says("bulkDeleteFacts", "undo"));
        QVERIFY(!w->has("bulkDeleteBoundary") && w->part<QLabel>("bulkDeleteFacts")->text().count(u'.') == 2);
        QVERIFY(w->confirm("bulkDelete"));
        verifyOneReport(u"Deleted 3"_s);
        QVERIFY(w->click("bulkRunUndo") && w->says("changesMessage", "The undo is staged") && apply());
        verifyOneReport(u"Applied 3"_s);
        QVERIFY(!w->lists("journalList", "Undid the deletion of 3", "created"));
        QVERIFY(goTo("/b/0") && w->trigger("keys.rename") && w->type("renameName", "/b/1") &&
                w->confirm("rename"));
        ETCDSCOPE_SOON(w->part("status.offer"));
        verifyOneReport(u"Renamed /b/0"_s);
        QGuiApplication::clipboard()->setText(u"A=1\nB=2\n"_s);
        press(Qt::Key_V, {"/b/"});
        QVERIFY(copy());
        verifyOneReport(u"Imported 2"_s);
    }

    void pastedTextIsImportedAfterAPreview()
    {
        openSource();
        QGuiApplication::clipboard()->setText(u"# settings\r\nHOST=db\r\nPORT=1\r\nPORT=5432\r\n"_s);
        press(Qt::Key_V, {"/b/0"});
        QVERIFY(w->click("copyLastWins") && w->says("copyEffect", "Read as .env") &&
                w->select("copyRows", "PORT|"));
        QCOMPARE(all(), initial);
        QVERIFY(copy());
        QCOMPARE(ctl("get --prefix /b/").simplified(), "/b/0 zero /b/HOST db /b/PORT 5432");

        QVERIFY(w->trigger("view.keys"));
        QGuiApplication::clipboard()->setText(u"$ etcdctl put /c/1 'one two'\nOK\n"_s);
        press(Qt::Key_V, {"/b/"});
        QVERIFY(w->says("copyEffect", "Read as etcdctl put commands") && copy());
        QCOMPARE(entry("/c/1").value, "one two");

        QGuiApplication::clipboard()->setText(u"etcdctl put /c/2 2\netcdctl put /c/3 \"$(hostname)\""_s);
        ETCDSCOPE_SOON(w->part("fromPaste"));
        QTest::keyClick(w->part("fromFile"), Qt::Key_V, Qt::ControlModifier);
        QVERIFY(w->says("copyMessage", "Line 2 has $(") && w->has("fromFormat") && !w->has("copyStart"));
        QGuiApplication::clipboard()->setText(uR"({"/c/2": "2"})"_s);
        QVERIFY(w->click("fromPaste") && w->says("copyEffect", "Read as JSON") && copy());
        QCOMPARE(ctl("get --prefix /c/").simplified(), "/c/1 one two /c/2 2");
    }

    void cutAndPasteMovesOnlyTheSelectedRows()
    {
        openSource();
        press(Qt::Key_X, {"/a/2", "/a/sub/"});
        QCOMPARE(QGuiApplication::clipboard()->text(), u"/a/2\n/a/sub/"_s);
        ctl("put /a/between late");
        press(Qt::Key_V, {"/b/"});
        QVERIFY(w->says("renameConfirm", "Move 2") && w->confirm("rename"));
        ETCDSCOPE_SOON(all() == "/a/1 one /a/between late /b/0 zero /b/2 two /b/sub/3 three");
    }

    void pasteOnTheOriginalDuplicatesIt()
    {
        openSource();
        for (const char *name : {"/b/0", "/a/sub/"}) {
            press(Qt::Key_C, {name});
            QVERIFY(w->trigger("keys.paste") && w->confirm("rename"));
            ETCDSCOPE_SOON(view().currentTarget().bytes.contains("-copy"));
        }
        QCOMPARE(all(), "/a/1 one /a/2 two /a/sub-copy/3 three /a/sub/3 three /b/0 zero /b/0-copy zero");
    }

    void impossiblePastesSayWhy()
    {
        openSource();
        QGuiApplication::clipboard()->setText(u"/a/1"_s);
        QVERIFY(pasteIsRefused(u"Copy or cut"_s));
        press(Qt::Key_X, {"/a/"});
        QVERIFY(pasteIsRefused(u"already in this folder"_s));
        select({"/a/sub/"});
        QVERIFY(pasteIsRefused(u"into itself"_s));
        m_source->session().setReadOnly(true);
        openOther();
        QVERIFY(pasteIsRefused(u"read-only"_s));
        w->window.bringToFront(m_source);
        w->window.findChild<QAction *>(u"file.closeTab"_s)->trigger();
        ETCDSCOPE_SOON(!m_source);
        QVERIFY(pasteIsRefused(u"was closed"_s));
    }

    void aDragKeepsTheSelectionAndADropWritesNothing()
    {
        openSource();
        select({"/a/1", "/a/2"});
        QWidget *const viewport = view().tree().viewport();
        view().tree().disconnect(SIGNAL(dragRequested())); // the test sends the drag's events itself
        const QSignalSpy dragged(&view().tree(), &KeyTreeView::dragRequested);
        QTest::mousePress(viewport, Qt::LeftButton, {}, positionOf("/a/1"));
        QMouseEvent move(QEvent::MouseMove, positionOf("/b/"), QPointF(), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(viewport, &move);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, positionOf("/b/"));
        QCOMPARE(dragged.size(), 1);
        const auto data = KeyMimeData::fromSelection(view().navigator());
        QVERIFY(!drop(*data, positionOf("/a/")));
        QVERIFY(drop(*data, positionOf("/b/"), Qt::ControlModifier) &&
                w->says("renameConfirm", "Duplicate 2"));
        QVERIFY(drop(*data, positionOf("/b/")) && w->says("renameConfirm", "Move 2"));
        QCOMPARE(all(), initial);
        QVERIFY(w->confirm("rename"));
        ETCDSCOPE_SOON(all() == "/a/sub/3 three /b/0 zero /b/1 one /b/2 two");
    }

    void aDragOverATabLeadsToAnotherCluster()
    {
        openSource();
        select({"/a/1", "/a/sub/"});
        const auto data = KeyMimeData::fromSelection(view().navigator());
        openOther();
        QVERIFY(w->trigger("view.transfer"));
        auto *const tabs = w->window.findChild<SessionTabBar *>();
        const int destination = tabs->currentIndex();
        w->window.bringToFront(m_source);
        drag(tabs, *data, tabs->tabRect(destination).center());
        ETCDSCOPE_SOON(view().isVisible());
        QVERIFY(drop(*data, {20, 20}) && w->counts("copyOnlySource", "2"));
        QCOMPARE(there(), "");
        QVERIFY(w->click("copyStart") && w->says("copyMessage", "Copied 2") &&
                !w->has("copyDeleteOriginals"));
        QCOMPARE(there(), "/a/1 one /a/sub/3 three");
        QCOMPARE(all(), initial);
    }

    void aCutDeletesOnlyWhatWasWrittenAndIsUnchanged()
    {
        other->etcdctl({"put", "/a/1", "theirs"});
        ctl("put /a/4 four");
        pasteCutFolderInOther();
        ctl("put /a/2 changed");
        ctl("put /a/new new");
        QVERIFY(w->click("copyStart") && w->says("bulkDeleteTitle", "Delete 2"));
        w->view = m_source;
        ctl("put /a/4 late");
        QVERIFY(w->confirm("bulkDelete") && w->says("bulkRunMessage", "Nothing was written") &&
                w->click("bulkRunAction"));
        ETCDSCOPE_SOON(all() == "/a/1 one /a/2 changed /a/4 late /a/new new /b/0 zero");
        QCOMPARE(there(), "/a/1 theirs /a/2 two /a/4 four /a/sub/3 three");
        QVERIFY(w->click("bulkRunUndo"));
        ETCDSCOPE_SOON(w->says("changesMessage", "The undo is staged") || all().contains("three"));
        QVERIFY(all().contains("three") || apply());
        QVERIFY(all().contains("/a/sub/3 three"));
    }

    void theGuardsOfTheSourceApply()
    {
        settings.environment.kind = Environment::Kind::Production;
        pasteCutFolderInOther();
        QVERIFY(w->click("copyStart") && w->says("bulkDeleteTitle", "Delete 3"));
        QVERIFY(!w->part("bulkDeleteConfirm")->isEnabled());
        QVERIFY(w->type("bulkDeleteTyped", "source") && w->part("bulkDeleteConfirm")->isEnabled());
        m_source->session().setReadOnly(true);
        QVERIFY(!w->part("bulkDeleteConfirm")->isEnabled());
        QCOMPARE(all(), initial);
    }

    void theOriginalsOfAnUndoneCopyStay()
    {
        pasteCutFolderInOther();
        QVERIFY(w->click("copyStart") && w->says("bulkDeleteTitle", "Delete 3"));
        w->window.bringToFront(w->view);
        QVERIFY(w->click("copyUndo") && apply());
        w->window.bringToFront(m_source);
        w->part<QAbstractButton>("bulkDeleteConfirm")->click();
        QVERIFY(w->says("bulkDeleteMessage", "undone") && !w->part("bulkDeleteConfirm")->isEnabled());
        QCOMPARE(all(), initial);
    }

    void twoTabsOfOneClusterLoseNothing()
    {
        openSource();
        press(Qt::Key_X, {"/a/"});
        addTab(std::make_unique<Session>(settings));
        press(Qt::Key_V, {"/a/"});
        QVERIFY(w->counts("copySame", "3") && !w->has("copyStart") && w->trigger("view.keys"));
        press(Qt::Key_V, {"/a/sub/"});
        QVERIFY(w->click("copyStart") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(all() == "/a/sub/a/1 one /a/sub/a/2 two /a/sub/a/sub/3 three /b/0 zero");
    }

    void keysOfASnapshotAreCopiedButNotCut()
    {
        server->etcdctl({"snapshot", "save", QFile::encodeName(path("monday.db"))});
        ctl("del /a/1");
        openSource();
        SnapshotOpening opening(path("monday.db"));
        QVERIFY(QSignalSpy(&opening, &SnapshotOpening::finished).wait(30'000));
        addTab(std::make_unique<Session>(SessionSettings{{.name = u"monday"_s}}, opening.services()));
        press(Qt::Key_C, {"/a/1"});
        QVERIFY(!w->view->findChild<QAction *>(u"keys.cut"_s)->isEnabled());
        w->window.bringToFront(w->view = m_source);
        press(Qt::Key_V, {"/a/2"});
        QVERIFY(w->click("copyStart") && w->says("copyMessage", "Copied 1"));
        QCOMPARE(all(), initial);
    }

    void aV2DirectoryMovesAndHiddenKeysStay()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        beginBoth(v2Options().arguments);
        const QByteArray client = "import etcd as old\nv2 = old.Client('127.0.0.1', port)\n";
        QVERIFY(python(client + "for k in '/a/1 /a/sub/2 /c/3 /c/_hidden /b/0'.split(): v2.write(k, k)"));
        settings.api = Profile::ApiChoice::V2;
        openSource();
        press(Qt::Key_X, {"/a/", "/c/"});
        press(Qt::Key_V, {"/b/"});
        QVERIFY(w->click("copyStart") && w->confirm("bulkDelete"));
        ETCDSCOPE_SOON(!keys().bulk().isBusy());
        QVERIFY(python(client + "found = sorted(n.key for n in v2.read('/', recursive=True).leaves)\n"
                                "assert found == '/b/0 /b/a/1 /b/a/sub/2 /b/c/3 /c'.split(), found\n"
                                "assert v2.read('/c/_hidden').value == '/c/_hidden'"));
    }
};

ETCDSCOPE_TEST_MAIN(TestPasteWindow, QApplication)
#include "tst_pastewindow.moc"
