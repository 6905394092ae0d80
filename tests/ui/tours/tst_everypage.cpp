// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testclass.h"
#include "tests/ui/tours/programtour.h"

#include <QContextMenuEvent>
#include <QMenuBar>
#include <QToolButton>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// What holds on every page of the whole program, and the ways between pages and connections.
class TestEveryPage final : public QObject, private ProgramTour
{
    Q_OBJECT

    void examine(QWidget &window, const QString &view) override { savePicture(window, view); }

    void turnTo(const QByteArray &id)
    {
        QVERIFY2(trigger(id), id.constData());
        waitUntilIdle();
        look(id);
    }

    void checkMenu(QMenu &menu, const QString &place)
    {
        emit menu.aboutToShow();
        ++m_menus;
        QStringList entries;
        QList<QKeySequence> shortcuts;
        for (const QAction *const entry : menu.actions()) {
            if (entry->isSeparator() || !entry->isVisible())
                continue;
            entries += entry->text();
            if (shortcuts.contains(entry->shortcut()) && !entry->shortcut().isEmpty())
                m_faults.insert(entry->shortcut().toString() + u" is there twice"_s, place);
            shortcuts += entry->shortcut();
            if (entry->menu())
                checkMenu(*entry->menu(), place + u' ' + entry->text());
        }
        if (entries.size() > 15)
            m_faults.insert(u"%1 entries: %2"_s.arg(entries.size()).arg(entries.join(u", "_s)), place);
    }

    /// The menu bar, the context menus of lists and their heads, and the menus of buttons.
    void checkMenusOnScreen()
    {
        for (const QAction *const title : m_run->window->menuBar()->actions())
            checkMenu(*title->menu(), title->text());
        const QWidgetList all = m_run->window->findChildren<QWidget *>();
        for (const QPointer<QWidget> &widget : QList<QPointer<QWidget>>(all.begin(), all.end())) {
            if (!widget || !widget->isVisible())
                continue;
            const auto *const list = qobject_cast<QAbstractItemView *>(widget);
            auto *const button = qobject_cast<QToolButton *>(widget);
            if (button && button->menu()) {
                checkMenu(*button->menu(), button->objectName());
            } else if (button && button->objectName().endsWith(u"more", Qt::CaseInsensitive)) {
                button->click();
            } else if (list || widget->inherits("QTabBar")) {
                const QPoint place(30, 10);
                QContextMenuEvent event(QContextMenuEvent::Mouse, place, widget->mapToGlobal(place));
                // A list with Qt::ActionsContextMenu would wait for its menu to close.
                QMenu ofActions;
                ofActions.addActions(widget->actions());
                if (widget->contextMenuPolicy() == Qt::ActionsContextMenu)
                    checkMenu(ofActions, widget->objectName());
                else
                    QApplication::sendEvent(list ? list->viewport() : widget.data(), &event);
            }
            if (auto *const menu = qobject_cast<QMenu *>(QApplication::activePopupWidget())) {
                checkMenu(*menu, widget->objectName());
                menu->close();
            }
        }
    }

    void press(Qt::Key key) const
    {
        m_run->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_run->window));
        QTest::keyClick(m_run->window->focusWidget(), key, Qt::ControlModifier);
    }

    void enterOnStartPage(const QString &text) const
    {
        m_run->window->showStartPage();
        part("start.endpoint")->setProperty("text", text);
        QTest::keyClick(part("start.endpoint"), Qt::Key_Return);
    }

    [[nodiscard]] SessionView *openByAddress() const
    {
        enterOnStartPage(m_server->url().toString());
        SessionView *const view = m_run->window->currentSession();
        return view && QTest::qWaitFor([view] { return view->workspace("transfer") != nullptr; }, 30'000)
                   ? view
                   : nullptr;
    }

    const QByteArrayList m_pages =
        "view.watch view.leases view.locks view.changes view.cluster cluster.showTraffic timeline.show "
        "cluster.showBoard maintenance.alarms view.usage view.access view.transfer"_ba.split(' ');
    QMap<QString, QString> m_faults; // with their place
    int m_menus = 0;

private slots:
    void init() { begin(ThemeChoice::Light); }
    void cleanup() { end(); }

    void noMenuIsLongOrHasAShortcutTwice()
    {
        for (QAction *const one : m_run->window->actions().actions()) // also those for v2 and Kubernetes
            ActionRegistry::setApplicable(one, true);
        goTo("/app/users/");
        selectRows(0);
        checkMenusOnScreen();
        QVERIFY(open("/app/users/1"));
        checkMenusOnScreen();
        QVERIFY(trigger("keys.watch") && trigger("session.pinLog"));
        QTRY_VERIFY_WITH_TIMEOUT(!ctl("put /app/users/1 2").isEmpty() && part("eventTable"), 30'000);
        for (const QByteArray &page : m_pages) {
            turnTo(page);
            selectRows(1);
            checkMenusOnScreen();
        }
        m_run->window->showStartPage();
        selectRows(0);
        checkMenusOnScreen();
        for (const auto &[fault, place] : m_faults.asKeyValueRange())
            qWarning().noquote() << place << fault;
        QCOMPARE(m_faults.size(), 0);
        QVERIFY2(m_menus > 200, QByteArray::number(m_menus).constData());
    }

    void noButtonWaitsForASelection()
    {
        QStringList waiting;
        for (const QByteArray &page : m_pages) {
            turnTo(page);
            for (const QAbstractButton *const button : m_view->findChildren<QAbstractButton *>()) {
                const QString reason =
                    button->isVisible() && !button->isEnabled() ? button->toolTip() : QString();
                if (reason.contains(u"select", Qt::CaseInsensitive) || reason.contains(u"Nothing is staged"))
                    waiting += button->objectName();
            }
        }
        QCOMPARE(waiting.join(u' '), QString());
        QVERIFY(open("/app/port") && trigger("keys.watch") && click("watch.removeButton"));
        QVERIFY(!m_view->findChild<QWidget *>(u"watch.removeButton"_s)->isVisible());
    }

    void theStatusDotLeadsToTheClusterPage()
    {
        QTest::mouseClick(part("status.endpoint"), Qt::LeftButton);
        QCOMPARE(m_view->currentWorkspace(), "keys");
        QTest::mouseClick(part("status.state"), Qt::LeftButton);
        QCOMPARE(m_view->currentWorkspace(), "cluster");
    }

    void anOpenConnectionComesToTheFront()
    {
        SessionView *const byAddress = openByAddress();
        QVERIFY(byAddress && byAddress != m_view);
        enterOnStartPage(u"payments"_s);
        QCOMPARE(m_run->window->currentSession(), m_view);
        QCOMPARE(openByAddress(), byAddress);
        m_run->window->showStartPage();
        part("start.endpoint")->setProperty("text", QString());
        const QAbstractItemModel &rows = *m_run->connections()->model();
        const auto recent = [&] {
            return rows.match(rows.index(0, 0), Qt::DisplayRole, u"127.0.0.1"_s, 1,
                              Qt::MatchContains | Qt::MatchRecursive);
        };
        QTRY_VERIFY(!recent().isEmpty());
        m_run->connections()->setCurrentIndex(recent().constFirst());
        QTest::keyClick(m_run->connections(), Qt::Key_Return);
        QCOMPARE(m_run->window->currentSession(), byAddress);
        QCOMPARE(m_run->window->sessions().size(), 2);
    }

    void controlPageDownTurnsToTheNextTab()
    {
        SessionView *const second = openByAddress();
        QVERIFY(second);
        press(Qt::Key_PageDown);
        QCOMPARE(m_run->window->currentSession(), m_view);

        QVERIFY(open("/app/port"));
        QTest::keyClicks(m_run->window->focusWidget(), u"1"_s); // an edit keeps the tab open
        QVERIFY(open("/service"));
        press(Qt::Key_PageUp);
        QCOMPARE(m_run->window->currentSession(), m_view);
        QCOMPARE(m_view->findChild<KeysWorkspace *>()->current().key(), "/app/port");

        QVERIFY(trigger("view.leases"));
        press(Qt::Key_PageUp);
        QCOMPARE(m_run->window->currentSession(), second);
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestEveryPage, QApplication)
#include "tst_everypage.moc"
