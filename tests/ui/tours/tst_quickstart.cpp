// SPDX-License-Identifier: Apache-2.0
#include "app/tour/tourstop.h"
#include "core/connections/session/session.h"
#include "core/models/operationlogmodel.h"
#include "tests/support/etcdserver.h"
#include "tests/support/window/programrun.h"
#include "tests/support/window/visiblepart.h"
#include "tests/support/window/windowsupport.h"
#include "ui/keys/browser/search/conditionsearch.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/workspace.h"

#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTest>

#include <algorithm>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Performs the manual's quick start and the tour as their texts say, with keys and clicks.
class TestQuickStart : public QObject
{
    Q_OBJECT

    static constexpr int patience = 30'000;

private slots:
    void init()
    {
        m_state = std::make_unique<QTemporaryDir>();
        m_run = std::make_unique<ProgramRun>(*m_state);
        m_run->window->resize(1'366, 768);
        QVERIFY(activateWindow());
    }
    void cleanup() { m_run.reset(); }

    void theQuickStartIsTrue()
    {
        QVERIFY(click("start.playground") && opens());
        QCOMPARE(m_run->said(), QString());
        QCOMPARE(view().workspace("changes")->badge(), 0);
        QTRY_VERIFY(view().log().rowCount() > 0);
        for (int row = 0; row < view().log().rowCount(); ++row) {
            const Operation &request = view().log().operation(row);
            QVERIFY2(!request.error || request.cancelled || OperationLogModel::isBackground(request),
                     request.method.constData());
        }
        QCOMPARE(ticks(), "");

        press(Qt::Key_L, Qt::ControlModifier);
        type(u"/config/payments/limits.json\r"_s);
        QVERIFY(changesRefundDays() && savesAndUndoes());

        press(Qt::Key_K, Qt::ControlModifier);
        QTRY_VERIFY(part("palette.field"));
        press(Qt::Key_Escape);
        QTRY_VERIFY(!part("palette.field") && activateWindow());

        press(Qt::Key_Escape);
        press(Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(m_run->window->focusWidget(), part("keyFilter"));
        type(u"refundDays > 10\r"_s);
        QTRY_VERIFY_WITH_TIMEOUT(search().rowOf(limitsKey) >= 0, patience);
        QTRY_COMPARE_WITH_TIMEOUT(ticks(), "edit undo search", patience); // also without Show Me

        press(Qt::Key_F1);
        QTRY_VERIFY(part("manual"));
        part("manual")->close();
        QVERIFY(activateWindow() && part("playground.trouble"));
        press(Qt::Key_O, Qt::ControlModifier);
        QTRY_VERIFY(part("start.endpoint") && part("start.endpoint")->hasFocus());
    }

    void theTourStaysOnEveryPageUntilItIsClosed()
    {
        help().trigger(); // it starts the playground
        QVERIFY(opens());
        QVERIFY(!part("tour")->isAncestorOf(m_run->window->focusWidget()));
        QCOMPARE(namelessWidgets(*part("tour")), QString());
        const auto placeOf = [this](const char *name) {
            return QRect(part(name)->mapTo(&view(), QPoint()), part(name)->size());
        };
        QTRY_VERIFY(placeOf("tour").bottom() < placeOf("keyTree").top());
        const QRect place = placeOf("tour");
        QVERIFY(place.height() < 3 * view().fontMetrics().height());

        for (const char *const page :
             {"watch", "leases", "locks", "changes", "cluster", "usage", "access", "transfer", "keys"}) {
            QVERIFY(view().showWorkspace(page));
            QTRY_COMPARE(placeOf("tour"), place);
        }
        QVERIFY(click("tour.showMe"));
        QVERIFY(part<QLabel>("tour.hint")->text().contains(u"refundDays"));
        QCOMPARE(placeOf("tour"), place);

        QVERIFY(click("tour.close") && !part("tour"));
        QVERIFY(view().showWorkspace("watch") && selectsAnEvent());
        QVERIFY(!part("tour"));
        help().trigger();
        QTRY_VERIFY(part("tour") && ticks().contains("watch"));
    }

    void showMeLeadsThroughTheTour_data()
    {
        QTest::addColumn<QByteArray>("order");
        QTest::newRow("as listed") << "edit undo search watch lock leader"_ba;
        QTest::newRow("backwards") << "leader lock watch search undo"_ba; // an undo needs an edit
    }
    void showMeLeadsThroughTheTour()
    {
        QFETCH(const QByteArray, order);
        QVERIFY(click("start.playground") && opens());
        for (const QByteArray &step : order.split(' ')) {
            QVERIFY(!ticks().contains(step));
            for (int skipped = 0; part<QLabel>("tour.title")->text() != titleOf(step); ++skipped)
                QVERIFY(skipped < 6 && click("tour.next"));
            QVERIFY(click("tour.showMe"));
            QVERIFY2(step == "lock" || !ticks().contains(step),
                     step.constData()); // a lock only has to be seen
            QVERIFY2(performs(step), step.constData());
            QTRY_VERIFY2_WITH_TIMEOUT(ticks().contains(step), step.constData(), patience);
        }
        QCOMPARE(part<QLabel>("tour.count")->text(), u"6 of 6"_s);
    }

private:
    [[nodiscard]] bool performs(const QByteArray &step)
    {
        if (step == "edit")
            return changesRefundDays();
        if (step == "undo")
            return (ticks().contains("edit") || changesRefundDays()) && savesAndUndoes();
        if (step == "watch")
            return selectsAnEvent();
        if (step == "lock")
            return selectsALock();
        if (step == "search") {
            press(Qt::Key_Return);
            return soon([this] { return search().rowOf("/services/catalog/catalog-1") >= 0; });
        }
        QWidget *const menu = QApplication::activePopupWidget();
        if (menu)
            QTest::keyClick(menu, Qt::Key_Return);
        return menu && activateWindow();
    }

    [[nodiscard]] bool opens()
    {
        return soon([this] {
            return m_run->window->currentSession() && view().workspaces().size() == 9 && part("tour") &&
                   shows(u"\"refundDays\": 30"_s);
        });
    }

    /// The cursor must be in the value already.
    [[nodiscard]] bool changesRefundDays()
    {
        if (!soon([this] { return shows(u"\"refundDays\": 30"_s) && editor()->hasFocus(); }))
            return false;
        editor()->moveCursor(QTextCursor::Start);
        if (!editor()->find(u"30"_s))
            return false;
        type(u"60"_s);
        return soon([this] { return keys().drafts().contains(limitsKey); });
    }

    [[nodiscard]] bool savesAndUndoes()
    {
        press(Qt::Key_S, Qt::ControlModifier);
        if (!soon([this] { return part("saveConfirm") && part("saveConfirm")->isEnabled(); }))
            return false;
        press(Qt::Key_Return);
        return soon([this] { return part("status.offer") && shows(u"\"refundDays\": 60"_s); }) &&
               !ticks().contains("undo") && click("status.offer") &&
               soon([this] { return shows(u"\"refundDays\": 30"_s); });
    }

    /// The first lock is selected by itself only if the list has it when the page opens.
    [[nodiscard]] bool selectsALock()
    {
        return soon([this] {
            if (QWidget *const list = part("locksList"); list && !part("lockPage"))
                QTest::keyClick(list, Qt::Key_Down);
            return part("lockPage");
        });
    }

    [[nodiscard]] bool selectsAnEvent()
    {
        if (!soon([this] { return part("eventTable"); }) || ticks().contains("watch"))
            return false;
        QTest::mouseClick(part<QAbstractItemView>("eventTable")->viewport(), Qt::LeftButton, {}, {20, 8});
        return true;
    }

    [[nodiscard]] static QString titleOf(const QByteArray &step)
    {
        const QHash<QByteArray, QString> titles{
            {"edit", u"Change a value"_s},         {"undo", u"Save and undo"_s},
            {"search", u"Search inside values"_s}, {"watch", u"Watch keys change"_s},
            {"lock", u"See who holds a lock"_s},   {"leader", u"Stop the leader"_s}};
        return titles.value(step);
    }

    /// The steps that a screen reader calls done.
    [[nodiscard]] QByteArray ticks() const
    {
        QByteArrayList done;
        for (const QByteArray step : {"edit", "undo", "search", "watch", "lock", "leader"}) {
            if (part("tour") && part("tour")->accessibleDescription().contains(titleOf(step) + u" (done)"_s))
                done += step;
        }
        return done.join(' ');
    }

    template<class T = QWidget> [[nodiscard]] T *part(const char *name) const
    {
        return visiblePart<T>(*m_run->window, name);
    }
    [[nodiscard]] bool click(const char *name) const
    {
        if (!soon([&] { return part(name) && part(name)->isEnabled(); }))
            return false;
        QTest::mouseClick(part(name), Qt::LeftButton);
        return true;
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(QApplication::focusWidget(), key, modifiers);
    }
    void type(const QString &text) const { QTest::keyClicks(QApplication::focusWidget(), text); }
    [[nodiscard]] bool activateWindow() const
    {
        m_run->window->activateWindow();
        return QTest::qWaitForWindowActive(m_run->window);
    }

    [[nodiscard]] QAction &help() const { return *m_run->window->findChild<QAction *>(u"help.tour"_s); }
    [[nodiscard]] SessionView &view() const { return *m_run->window->currentSession(); }
    [[nodiscard]] KeySpace &keys() const { return view().session().firstLink()->keys(); }
    [[nodiscard]] QuerySearch &search() const
    {
        return view().findChild<KeysWorkspace *>()->openView().findChild<ConditionSearch *>()->search();
    }
    [[nodiscard]] QPlainTextEdit *editor() const { return part<QPlainTextEdit>("valueText"); }
    [[nodiscard]] bool shows(const QString &text) const
    {
        return editor() && editor()->toPlainText().contains(text);
    }

    std::unique_ptr<QTemporaryDir> m_state;
    std::unique_ptr<ProgramRun> m_run;
};

ETCDSCOPE_ETCD_TEST_MAIN(TestQuickStart, QApplication)
#include "tst_quickstart.moc"
