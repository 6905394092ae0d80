// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/ui/kubernetes/objectpagefixture.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/edit/values/valueeditor.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/transfer/transferworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/widgets/editor/codeeditor.h"
#include "ui/widgets/keyhint.h"
#include "ui/widgets/keylabel.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QLayout>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// How the Keys page is laid out, and where its shortcuts lead.
class TestKeysFrame : public QObject, ObjectPageFixture
{
    Q_OBJECT

    /// The top of a part in the window, or that of its rows; -1 if it does not appear.
    [[nodiscard]] int topOf(const char *name) const
    {
        if (!QTest::qWaitFor([&] { return w->part(name) != nullptr; }, 30'000))
            return -1;
        for (int i = 0; i < 10; ++i) // each level of layouts takes a turn
            QCoreApplication::processEvents();
        const auto *const area = w->part<QAbstractScrollArea>(name);
        return (area ? area->viewport() : w->part(name))->mapTo(&w->window, QPoint()).y();
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(w->window.focusWidget(), key, modifiers);
    }
    [[nodiscard]] bool hintsAtFind() const
    {
        return w->part("keyFilter")->findChild<KeyHint *>(QString(), Qt::FindDirectChildrenOnly)->isVisible();
    }

private slots:
    void initTestCase()
    {
        begin(EtcdServer::hasV2() ? v2Options().arguments : QStringList());
        store("/shop/limits", R"({"refundDays":20})");
        store("/shop/limits", R"({"refundDays":30})");
        store("/other/deep/limits", R"({"refundDays":5})");
        store("/other/name", "plain");
        store("traefik/http/routers/shop/rule", "Host(`shop.test`)");
        store("traefik/http/routers/shop/service", "shop");
        store("traefik/http/services/shop/loadbalancer/servers/0/url", "http://shop.test");
        if (!realObject("Pod").isEmpty())
            store(podKey, realObject("Pod"));
    }
    void init()
    {
        settings.api = Profile::ApiChoice::V3;
        open({watchWorkspace(), leasesWorkspace(), clusterWorkspace(), transferWorkspace()});
        w->window.resize(1'366, 768);
        ETCDSCOPE_SOON(keys().index().keyCount() >= 6);
    }
    void cleanup() { w.reset(); }
    void cleanupTestCase() { end(); }

    void theContentStartsNearTheTop_data()
    {
        QTest::addColumn<QByteArray>("key");
        QTest::addColumn<QByteArray>("command");
        QTest::addColumn<QByteArray>("part");
        QTest::newRow("tree") << "/shop/limits"_ba
                              << ""_ba
                              << "keyTree"_ba;
        QTest::newRow("value") << "/shop/limits"_ba
                               << ""_ba
                               << "valueText"_ba;
        QTest::newRow("Pod") << podKey << ""_ba
                             << "valueReader"_ba;
        QTest::newRow("folder") << "/shop/"_ba
                                << ""_ba
                                << "tableRows"_ba;
        QTest::newRow("app") << "traefik/http/routers/"_ba
                             << ""_ba
                             << "appTable"_ba;
        QTest::newRow("history") << "/shop/limits"_ba
                                 << "keys.history"_ba
                                 << "historyTable"_ba;
        QTest::newRow("one version") << "/other/name"_ba
                                     << "keys.history"_ba
                                     << "historyTable"_ba;
    }

    void theContentStartsNearTheTop()
    {
        QFETCH(QByteArray, key);
        QFETCH(QByteArray, command);
        QFETCH(QByteArray, part);
        if (key == podKey && realObject("Pod").isEmpty())
            QSKIP("no data set of Kubernetes objects");
        QVERIFY(goTo("/other/name") && w->trigger("keys.pinTab") && goTo(key) &&
                (command.isEmpty() || w->trigger(command.constData())));
        QVERIFY(key != podKey || w->says("objectOwner", "Owned by"));
        const int top = topOf(part.constData());
        const int rowOfFromAndTo = command == "keys.history" ? 36 : 0;
        QVERIFY2(top > 0 && top <= 170 + rowOfFromAndTo, QByteArray::number(top).constData());
        QCOMPARE(topOf("keyTabs"), w->part("searchBar")->parentWidget()->mapTo(&w->window, QPoint()).y());
        picture(QTest::currentDataTag());
    }

    void theTabsHaveARowAboveThePathAndTheViewChoice()
    {
        QVERIFY(goTo("/other/name") && w->trigger("keys.pinTab") && goTo("/shop/limits"));
        QVERIFY(topOf("keyHeader") > topOf("keyTabs"));
        QCOMPARE(w->part("keyTabs")->width(), w->part("keyPanel")->width());
        for (const char *name : {"keyTitle", "keyFacts", "valueAsHex", "keys.historyButton", "keyMore"})
            QVERIFY2(w->part("keyHeader")->isAncestorOf(w->part(name)), name);
        QVERIFY(w->part("keyFooter")->isAncestorOf(w->part("valueFormat")));
        QVERIFY(w->click("valueAsHex") && w->has("valueHex") && w->trigger("keys.previousTab"));
        ETCDSCOPE_SOON(w->part("valueText") && w->part<QAbstractButton>("valueAsText")->isChecked());
    }

    void theFactsGiveWayBeforeThePath()
    {
        QVERIFY(goTo("/other/name") && w->trigger("keys.pinTab") && goTo("/other/deep/limits"));
        w->window.resize(683, 768);
        ETCDSCOPE_SOON(w->part("keyFacts")->width() < w->part("keyFacts")->sizeHint().width());
        ETCDSCOPE_SOON(w->part("keyTitle")->width() >= w->part("keyTitle")->sizeHint().width());
        picture("narrow");
        QVERIFY(w->trigger("keys.history") && topOf("historyTable") > 0);
        picture("narrow history");
    }

    void stageAndDiscardAppearWithAnEdit()
    {
        QVERIFY(goTo("/other/name") && w->has("saveButton"));
        QVERIFY(!w->part("stageButton") && !w->part("revertButton"));
        QVERIFY(w->type("valueText", "edited") && w->has("stageButton") && w->click("revertButton"));
        ETCDSCOPE_SOON(!w->part("stageButton") && !w->part("revertButton"));
    }

    void escapeInASheetLeavesHistoryOpen()
    {
        for (const char *const command : {"keys.delete", "keys.rename"}) {
            QVERIFY(goTo("/shop/limits") && w->trigger("keys.history") &&
                    w->select("historyTable", "+ Created"));
            const QWidget *const focus = w->window.focusWidget();
            QVERIFY(w->trigger(command) && w->has("sheetLayer"));
            press(Qt::Key_Escape);
            QVERIFY(!w->part("sheetLayer") && w->part("historyTable"));
            QCOMPARE(w->window.focusWidget(), focus);
            QVERIFY(w->click("historyBack") && w->has("valueText"));
        }
    }

    void backFollowsARename_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<QByteArray>("key");
        QTest::newRow("key") << "/move/a"_ba
                             << "/move/z"_ba
                             << "/move/z"_ba;
        QTest::newRow("folder") << "/move/"_ba
                                << "/moved/"_ba
                                << "/moved/a"_ba;
    }

    void backFollowsARename()
    {
        QFETCH(QByteArray, from);
        QFETCH(QByteArray, to);
        QFETCH(QByteArray, key);
        store("/move/a", "moving");
        store("/move/b", "other");
        ETCDSCOPE_SOON(keys().index().find("/move/a"));
        QVERIFY(goTo("/move/a") && goTo("/other/name") && goTo(from) && w->trigger("keys.rename") &&
                w->type("renameName", to));
        ETCDSCOPE_SOON(w->part("renameConfirm")->isEnabled());
        QCOMPARE(w->part("renameFacts") != nullptr, from.endsWith('/')); // one key has no small print
        QVERIFY(w->click("renameConfirm"));
        ETCDSCOPE_SOON(w->part<KeyTreeView>("keyTree")->currentTarget().bytes == to &&
                       w->part(from.endsWith('/') ? "folderPage" : "keyPage"));
        QVERIFY(!keys().index().find("/move/a")); // not even as a row that is going
        QVERIFY(w->trigger("go.back"));
        ETCDSCOPE_SOON(textOf("valueText") == "plain");
        QVERIFY(w->trigger("go.back"));
        ETCDSCOPE_SOON(textOf("valueText") == "moving" && w->part<KeyLabel>("keyTitle")->key() == key);
    }

    void aDeletedKeySaysSoOnce()
    {
        store("/gone", "soon");
        QVERIFY(goTo("/gone"));
        ctl("del /gone");
        QVERIFY(w->says("keyNotice", "Key deleted"));
        QCOMPARE(std::ranges::count_if(w->part("keyPage")->findChildren<QLabel *>(),
                                       [](const QLabel *label) {
                                           return label->isVisible() &&
                                                  label->text().contains(u"deleted", Qt::CaseInsensitive);
                                       }),
                 1);
    }

    void aMissingKeyOffersItsLookalike()
    {
        store("/c\u043enfig/mode", "fast");
        ETCDSCOPE_SOON(keys().index().find("/c\u043enfig/mode"));
        w->view->findChild<KeysWorkspace *>()->goToKey("/config/mode");
        QVERIFY(w->says("keyNotice", "Key does not exist") && w->has("emptyLink"));
        QCOMPARE(w->part("emptyLink")->accessibleName(), u"/c‹\u043e U+043E›nfig/mode"_s);
        picture("lookalike");
        QVERIFY(w->click("emptyLink"));
        ETCDSCOPE_SOON(textOf("valueText") == "fast");
        w->view->findChild<KeysWorkspace *>()->goToKey("/config");
        QVERIFY(w->has("emptyLink"));
        QCOMPARE(w->part("emptyLink")->accessibleName(), u"/c‹\u043e U+043E›nfig/"_s);
        QVERIFY(w->click("emptyLink") && w->has("folderPage"));
    }

    void theEditorNamesAByteOrderMark()
    {
        store("/marked", "\xef\xbb\xbf{}");
        QVERIFY(goTo("/marked") && w->says("valueRemark", "byte order mark"));
        picture("byte order mark");
        QVERIFY(w->type("valueText", "[]"));
        ETCDSCOPE_SOON(w->part<QLabel>("valueRemark")->text().isEmpty());
    }

    void aMessageOfTheSessionMovesNoRow()
    {
        const int top = topOf("keyTree");
        w->view->showProblem(u"Something failed."_s, {});
        QVERIFY(topOf("session.messages") > top);
        QCOMPARE(topOf("keyTree"), top);
    }

    void theTabsKeepTheFocusFromPageToPage()
    {
        QVERIFY(goTo("/other/name") && w->trigger("keys.pinTab") && goTo("/shop/limits") &&
                w->trigger("keys.history"));
        w->part("keyTabs")->setFocus();
        press(Qt::Key_Left);
        ETCDSCOPE_SOON(textOf("valueText") == "plain");
        QCOMPARE(w->window.focusWidget(), w->part("keyTabs"));
    }

    void theApiChoiceIsFirstInTheSearchHeader()
    {
        if (!EtcdServer::hasV2())
            QSKIP("this etcd has no v2 API");
        settings.api = Profile::ApiChoice::Auto;
        open();
        ETCDSCOPE_SOON(w->part("keysApiV2"));
        w->part("keysApiV3")->setFocus();
        for (const auto &[key, name] : {std::pair{Qt::Key_Right, "keysApiV2"}, {Qt::Key_Left, "keysApiV3"}}) {
            QVERIFY(topOf("keysApi") > 0);
            press(key);
            QVERIFY(w->part<QAbstractButton>(name)->isChecked());
            QCOMPARE(w->window.focusWidget(), w->part(name));
            QCOMPARE(w->part("searchBar")->parentWidget()->layout()->indexOf(w->part("keysApi")), 0);
        }
    }

    void theFooterShowsTheIndentationBesideAnEdit()
    {
        QVERIFY(goTo("/shop/limits") && w->trigger("keys.viewDecoded"));
        ValueEditor &editor = *w->part<ValueEditor>("valueEditor");
        ETCDSCOPE_SOON(editor.showsFormatted() && editor.textEditor() && !editor.textEditor()->isReadOnly());
        editor.focusViewer();
        press(Qt::Key_Down);
        press(Qt::Key_End);
        press(Qt::Key_1);
        ETCDSCOPE_SOON(w->says("keyNote", "changed"));
        for (const int width : {1'920, 1'600, 1'366}) {
            w->window.resize(width, 768);
            QVERIFY(topOf("keyFooter") > 0);
            const auto *const line = w->part<QLabel>("keyTextStatus");
            QVERIFY2(line->text().contains(u"Ln ") &&
                         line->fontMetrics().horizontalAdvance(line->text()) <= line->width(),
                     qPrintable(QString::number(width)));
        }
    }

    void savingSaysThatNoKeyIsOpen()
    {
        w->part("keyTree")->setFocus();
        press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(w->says("listReason", "No key is open."));
    }

    void noNoticeMovesTheText()
    {
        store("/moving", "one");
        QVERIFY(goTo("/moving"));
        const int top = topOf("valueText");
        press(Qt::Key_S, Qt::ControlModifier);
        QVERIFY(w->says("keyReason", "Nothing was changed"));
        QCOMPARE(topOf("valueText"), top);
        QVERIFY(w->type("valueText", "staged") && w->trigger("keys.stage") &&
                w->says("keyChange", "staged value"));
        QCOMPARE(topOf("valueText"), top);
        QVERIFY(w->type("valueText", "mine"));
        store("/moving", "theirs");
        QVERIFY(topOf("keyMessage") > top);
        QCOMPARE(topOf("valueText"), top);
        picture("notices");
    }

    void theFindHintShowsOnlyWhereItIsTrue()
    {
        QVERIFY(goTo("/shop/") && topOf("tableRows") > 0);
        ETCDSCOPE_SOON(hintsAtFind());
        w->part("tableRows")->setFocus();
        ETCDSCOPE_SOON(!hintsAtFind());
        QVERIFY(goTo("/shop/limits"));
        ETCDSCOPE_SOON(w->part("valueText") && w->window.focusWidget() == w->part("valueText"));
        ETCDSCOPE_SOON(!hintsAtFind());
        press(Qt::Key_Escape); // as the quick start says
        ETCDSCOPE_SOON(hintsAtFind());
        press(Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(w->window.focusWidget(), u"refundDays > 10"_s);
        press(Qt::Key_Return);
        QVERIFY(w->select("queryResults", "/shop/limits"));
    }

    void controlLWorksOnEveryPage()
    {
        for (const char *page :
             {"view.changes", "view.watch", "view.leases", "view.cluster", "view.transfer", "view.keys"}) {
            QVERIFY(w->trigger(page));
            press(Qt::Key_L, Qt::ControlModifier);
            QVERIFY2(w->has("keyFilter") && w->window.focusWidget() == w->part("keyFilter"), page);
        }
    }

    void collapseAllClosesTheWholeTree()
    {
        QVERIFY(goTo("/other/deep/limits") && goTo("/shop/limits"));
        const KeyTreeView *const tree = w->part<KeyTreeView>("keyTree");
        QVERIFY(tree->openDirectories(10).size() >= 3 && w->trigger("keys.collapseAll"));
        QCOMPARE(tree->openDirectories(10), QByteArrayList());
        QVERIFY(textOf("valueText").contains("30"));
    }

    void replaceInKeysIsNotLimitedByTheOpenKey()
    {
        QVERIFY(goTo("/shop/limits") && w->trigger("keys.replaceInKeys") &&
                w->type("replaceText", "refundDays"));
        QVERIFY(w->says("replaceSummary", "2 match"));
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestKeysFrame, QApplication)
#include "tst_keysframe.moc"
