// SPDX-License-Identifier: Apache-2.0
#include "core/connections/session/session.h"
#include "tests/support/askedquestion.h"
#include "tests/support/scriptedkeystore.h"
#include "tests/support/shortcutconflicts.h"
#include "tests/support/testclass.h"
#include "tests/support/window/windowsupport.h"
#include "tests/ui/coordination/fakelocks.h"
#include "ui/coordination/locks/locksworkspace.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/emptyview.h"
#include "ui/widgets/messagebar.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/environmentbadge.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QStackedWidget>
#include <QSysInfo>
#include <QTest>
#include <QTreeView>

using namespace etcdscope;
using State = LockClaim::State;

/// The workspace over locks in memory, driven as a person would.
class TestLocksWorkspace : public QObject
{
    Q_OBJECT

private slots:
    void init();
    void cleanup();
    void nothingThereSaysSo();
    void whatCannotBeReadSaysWhy();
    void theListFollowsTheStore();
    void theQueueIsShownInOrder();
    void timeLeftTicks();
    void acquiringAsksForWhatWasTyped();
    void timesAreTypedWithAnyUnit();
    void namesThatCannotBeAreRefused();
    void escapeKeepsTheTypedName();
    void ownClaimsAreMarked();
    void renewAndReleaseActOnTheOwnClaim();
    void aLostLockSaysSo();
    void anUnknownOutcomeIsCalledUnknown();
    void givingUpSaysSo();
    void breakingNamesHolderAndCluster();
    void breakingSomethingRenewedBreaksNothing();
    void breakingOnProductionWantsItsName();
    void aReadOnlySessionChangesNothing();
    void electionsAreInTheSameList();
    void theKeyboardReachesEverything();
    void modelsHoldTheirContract();

private:
    void confirmBreaking();
    void open(Environment::Kind kind = Environment::Kind::Unspecified, bool readOnly = false);
    template<class T> [[nodiscard]] T *part(const char *name) const
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete); // sheets that were left
        return m_window->findChild<T *>(QString::fromLatin1(name));
    }
    [[nodiscard]] QAction *action(const char *id) const
    {
        return m_window->findChild<QAction *>(QString::fromLatin1(id));
    }
    /// Rows with '|' between the cells, without the time for which a lock is held.
    [[nodiscard]] static QStringList rows(const QTreeView *view);
    [[nodiscard]] bool choose(const char *name);
    [[nodiscard]] bool isShown(const char *name) const
    {
        const auto *widget = part<QWidget>(name);
        return widget && widget->isVisible();
    }
    /// Acquires a lock and makes it ours at the end of its queue.
    FakeClaim *hold(const char *name, State state = State::Held);

    std::unique_ptr<FakeLocks> m_unopened; // until the session takes them
    FakeLocks *m_locks = nullptr;
    FakeLocks *m_elections = nullptr;
    std::unique_ptr<ActionRegistry> m_actions;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<LocksWorkspace> m_window;
};

void TestLocksWorkspace::init()
{
    m_unopened = std::make_unique<FakeLocks>();
    m_locks = m_unopened.get();
    m_elections = &m_locks->addElections();
    m_actions = std::make_unique<ActionRegistry>();
}

void TestLocksWorkspace::cleanup()
{
    m_window.reset();
    m_session.reset();
}

void TestLocksWorkspace::open(Environment::Kind kind, bool readOnly)
{
    SessionSettings settings;
    settings.name = QStringLiteral("payments");
    settings.endpoints = *EndpointSet::parse({QStringLiteral("127.0.0.1:1")});
    settings.environment.kind = kind;
    settings.readOnly = readOnly;
    m_session =
        std::make_unique<Session>(std::move(settings), Services{.keys = std::make_unique<ScriptedKeyStore>(),
                                                                .locks = std::move(m_unopened)});
    m_window = std::make_unique<LocksWorkspace>(*m_session, *m_actions);
    m_window->resize(1'100, 600);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    QTRY_VERIFY(m_locks->watcher && m_locks->readings > 0);
}

QStringList TestLocksWorkspace::rows(const QTreeView *view)
{
    QStringList lines;
    const QAbstractItemModel *model = view->model();
    for (int row = 0; row < model->rowCount(); ++row) {
        QStringList cells;
        for (int column = 0; column < model->columnCount(); ++column) {
            if (model->headerData(column, Qt::Horizontal).toString() != u"Held for")
                cells += model->index(row, column).data().toString();
        }
        cells.removeAll(QString());
        lines += cells.join(u'|');
    }
    return lines;
}

bool TestLocksWorkspace::choose(const char *name)
{
    auto *list = part<QTreeView>("locksList");
    const QModelIndexList found = list->model()->match(
        list->model()->index(0, 0), Qt::DisplayRole, u'/' + QString::fromLatin1(name), 1, Qt::MatchEndsWith);
    if (found.isEmpty())
        return false;
    list->setCurrentIndex(found.first());
    return part<KeyLabel>("lockTitle")->text() == found.first().data().toString() && isShown("lockPage");
}

FakeClaim *TestLocksWorkspace::hold(const char *name, State state)
{
    action("locks.acquire")->trigger();
    part<QLineEdit>("acquireName")->setText(QString::fromLatin1(name));
    part<QPushButton>("acquireConfirm")->click();
    QByteArrayList tokens;
    for (const LockQueue &queue : m_locks->queues) {
        if (queue.name == name) {
            for (const Contender &contender : queue.contenders)
                tokens.append(contender.token);
        }
    }
    const int ahead = int(tokens.size());
    tokens.append("zz-ours");
    m_locks->set(name, tokens);
    m_locks->claim->become(state, m_locks->keyOf(name, "zz-ours"), state == State::Held ? 0 : ahead);
    return m_locks->claim;
}

void TestLocksWorkspace::nothingThereSaysSo()
{
    open();
    auto *nothing = part<EmptyView>("locksNothing");
    QTRY_VERIFY(nothing->isVisible());
    // It says where it looked: somebody may hold a lock of another kind.
    QTRY_COMPARE(nothing->title(), QStringLiteral("No locks found"));
    QVERIFY(nothing->explanation().contains(QStringLiteral("python-etcd")));
    QVERIFY(nothing->explanation().contains(QStringLiteral("/_locks/")));
    QVERIFY(isShown("locksUnchosen"));
    emit nothing->activated();
    QVERIFY(isShown("acquireSheet"));
    QVERIFY(part<QLineEdit>("acquireName")->hasFocus());
}

void TestLocksWorkspace::whatCannotBeReadSaysWhy()
{
    m_locks->failure = Error{.kind = ErrorKind::PermissionDenied};
    open();
    auto *nothing = part<EmptyView>("locksNothing");
    QTRY_COMPARE(nothing->title(), QStringLiteral("No locks found so far"));
    QVERIFY(part<MessageBar>("locksDoubt")->text().contains(QStringLiteral("Permission denied")));
    m_locks->failure.reset();
    m_locks->set("a", {"1"});
    action("locks.refresh")->trigger();
    QTRY_VERIFY(choose("a"));
}

void TestLocksWorkspace::theListFollowsTheStore()
{
    m_locks->set("b", {"1", "2", "3"});
    m_locks->set("a", {"9"}, 0);
    open();
    const auto *list = part<QTreeView>("locksList");
    QTRY_COMPARE(rows(list),
                 QStringLiteral("Contended;/_locks/b|1|2 waiting;Held;/_locks/a|9|nobody").split(u';'));
    QVERIFY(choose("b"));
    m_locks->set("aa", {"5"});
    m_locks->set("a", {});
    m_locks->set("b", {"2", "3"}, 0);
    QTRY_COMPARE(rows(list).mid(0, 5),
                 QStringLiteral("Contended;/_locks/b|2|1 waiting;Held;/_locks/aa|5|nobody;Recently released")
                     .split(u';'));
    QCOMPARE(list->currentIndex().row(), 1); // the choice stays
    QCOMPARE(part<KeyLabel>("lockTitle")->text(), QStringLiteral("/_locks/b"));
    m_locks->set("b", {});
    QTRY_COMPARE(list->currentIndex().row(), 4); // among those that were let go
    action("locks.clear")->trigger();
    QCOMPARE(rows(list).size(), 2);
    QVERIFY(isShown("locksUnchosen"));
}

void TestLocksWorkspace::theQueueIsShownInOrder()
{
    m_locks->set("job", {"3", "1", "2", "4"});
    open();
    QTRY_VERIFY(choose("job"));
    QCOMPARE(part<QLabel>("lockFacts")->text(), QStringLiteral("Held by 1, which blocks 3 other(s)."));
    QCOMPARE(rows(part<QTreeView>("lockQueue")),
             QStringLiteral("1|1|1 min;2|2|1 min;3|3|1 min;4|4|1 min").split(u';'));
    QCOMPARE(part<QLabel>("lockDetails")->text(),
             QStringLiteral("Key: /_locks/job/0001\nValue: 1\nCreated at index 41"));
    QVERIFY(!isShown("lockClaims"));
}

void TestLocksWorkspace::timeLeftTicks()
{
    m_locks->set("job", {"1"}, 30);
    open();
    QTRY_VERIFY(choose("job"));
    const auto *queue = part<QTreeView>("lockQueue");
    const auto left = [queue] { return queue->model()->index(0, 2).data().toString(); };
    struct Paints : QObject
    {
        bool eventFilter(QObject *, QEvent *event) override
        {
            count += event->type() == QEvent::Paint;
            return false;
        }
        int count = 0;
    } paints;
    const int readings = m_locks->readings;
    QTRY_VERIFY_WITH_TIMEOUT(left() != QStringLiteral("30 s"), 20'000);
    queue->viewport()->installEventFilter(&paints);
    QTRY_VERIFY_WITH_TIMEOUT(paints.count > 0, 20'000);
    QCOMPARE(m_locks->readings, readings); // without asking the store
}

void TestLocksWorkspace::timesAreTypedWithAnyUnit()
{
    open();
    action("locks.acquire")->trigger();
    auto *const box = part<QSpinBox>("acquireSeconds");
    for (const auto &[text, seconds] :
         {std::pair("10m", 600), {"2 hours", 7'200}, {"1 min 30 s", 90}, {"45", 45}, {"soon", 45}}) {
        box->selectAll();
        QTest::keyClicks(box, QString::fromLatin1(text));
        box->interpretText();
        QCOMPARE(box->value(), seconds);
        QCOMPARE(box->text(), QStringLiteral("%1 s").arg(seconds));
    }
}

void TestLocksWorkspace::acquiringAsksForWhatWasTyped()
{
    open();
    action("locks.acquire")->trigger();
    auto *confirm = part<QPushButton>("acquireConfirm");
    QVERIFY(!confirm->isEnabled());
    QTest::keyClicks(part<QLineEdit>("acquireName"), QStringLiteral("jobs/nightly"));
    QVERIFY(confirm->isEnabled());
    part<QSpinBox>("acquireSeconds")->setValue(90);
    part<QCheckBox>("acquireRenewing")->setChecked(false);
    part<QComboBox>("acquirePatience")->setCurrentIndex(1);
    part<QSpinBox>("acquirePatienceSeconds")->setValue(5);
    QTest::keyClick(part<QLineEdit>("acquireName"), Qt::Key_Return);
    QVERIFY(m_locks->claim);
    QCOMPARE(m_locks->claim->name(), QByteArray("jobs/nightly"));
    QCOMPARE(m_locks->claim->options.timeToLive, std::optional<qint64>(90));
    QCOMPARE(m_locks->claim->options.patience, 5'000);
    QVERIFY(!m_locks->claim->options.renewing);
    QVERIFY(m_locks->claim->options.token.isEmpty());
    QVERIFY(!isShown("acquireSheet"));
    // It is on the list before it has a place in the queue.
    QTRY_VERIFY(choose("jobs/nightly"));
    QVERIFY(part<QLabel>("lockClaims")->text().contains(QStringLiteral("Acquiring lock")));

    action("locks.join")->trigger();
    part<QComboBox>("acquireEnds")->setCurrentIndex(1);
    QVERIFY(isShown("acquireForever"));
    QVERIFY(!isShown("acquireSeconds"));
    part<QComboBox>("acquirePatience")->setCurrentIndex(2);
    part<QPushButton>("acquireConfirm")->click();
    QVERIFY(!m_locks->claim->options.timeToLive);
    QCOMPARE(m_locks->claim->options.patience, 1);
}

void TestLocksWorkspace::namesThatCannotBeAreRefused()
{
    open();
    action("locks.acquire")->trigger();
    part<QLineEdit>("acquireName")->setText(QStringLiteral("a/../b"));
    QVERIFY(!part<QPushButton>("acquireConfirm")->isEnabled());
    QVERIFY(isShown("acquireProblem"));
    QTest::keyClick(part<QLineEdit>("acquireName"), Qt::Key_Return);
    QVERIFY(!m_locks->claim);
    QTest::keyClick(part<QLineEdit>("acquireName"), Qt::Key_Escape);
    QVERIFY(!isShown("acquireSheet"));
}

void TestLocksWorkspace::escapeKeepsTheTypedName()
{
    open();
    action("locks.acquire")->trigger();
    QTest::keyClicks(part<QLineEdit>("acquireName"), QStringLiteral("nightly"));
    QTest::keyClick(part<QLineEdit>("acquireName"), Qt::Key_Escape);
    QVERIFY(!isShown("acquireSheet"));
    QVERIFY(part<MessageBar>("locksMessage")->text().contains(QStringLiteral("nightly")));
    part<QPushButton>("sheetContinue")->click();
    QVERIFY(isShown("acquireSheet"));
    QVERIFY(!isShown("locksMessage"));
    QCOMPARE(part<QLineEdit>("acquireName")->text(), QStringLiteral("nightly"));
    part<QPushButton>("acquireCancel")->click();
    QVERIFY(isShown("acquireSheet")); // asks first
    QVERIFY(answerQuestion(*m_window, "discardTyped"));
    QVERIFY(!isShown("acquireSheet"));
    QVERIFY(!m_locks->claim);
}

void TestLocksWorkspace::ownClaimsAreMarked()
{
    m_locks->set("job", {"1", "2"});
    open();
    FakeClaim *claim = hold("job", State::Waiting);
    QTRY_VERIFY(choose("job"));
    const auto *queue = part<QTreeView>("lockQueue");
    QTRY_COMPARE(queue->model()->rowCount(), 3);
    QTRY_COMPARE(queue->model()->index(2, 1).data().toString(), QStringLiteral("this window"));
    QCOMPARE(queue->model()->index(0, 1).data().toString(), QStringLiteral("1"));
    QVERIFY(part<QLabel>("lockClaims")->text().contains(QStringLiteral("is waiting")));
    m_locks->set("job", {"zz-ours"});
    claim->become(State::Held);
    QTRY_COMPARE(rows(part<QTreeView>("locksList")),
                 QStringLiteral("Held;/_locks/job|this window|nobody").split(u';'));
    QCOMPARE(part<QLabel>("lockClaims")->text(), QStringLiteral("This window holds the lock."));
    claim->become(State::Held, {}, 0, Error{.kind = ErrorKind::Network});
    const QString text = part<QLabel>("lockClaims")->text();
    QVERIFY2(text.contains(QStringLiteral("cannot be reached")), qPrintable(text));
    QVERIFY2(text.contains(QStringLiteral("expires with its TTL")), qPrintable(text));
}

void TestLocksWorkspace::renewAndReleaseActOnTheOwnClaim()
{
    m_locks->set("other", {"1"});
    open();
    QTRY_VERIFY(choose("other"));
    QVERIFY(!action("locks.renew")->isEnabled());
    QVERIFY(!ActionRegistry::reasonOf(action("locks.release")).isEmpty());
    QVERIFY(action("locks.break")->isEnabled());
    FakeClaim *claim = hold("job");
    QTRY_VERIFY(choose("job"));
    QTRY_VERIFY(action("locks.renew")->isEnabled());
    action("locks.renew")->trigger();
    QCOMPARE(claim->renewals, 1);
    action("locks.release")->trigger();
    QVERIFY(claim->isReleasing());
    QVERIFY(!action("locks.release")->isEnabled());
    QVERIFY(part<QLabel>("lockClaims")->text().contains(QStringLiteral("Releasing lock")));
    QSignalSpy notes(m_window.get(), &Workspace::messageRequested);
    m_locks->set("job", {});
    claim->become(State::Released);
    QCOMPARE(notes.size(), 1); // a success needs no click
    QVERIFY(!isShown("locksMessage"));
    QTRY_COMPARE(rows(part<QTreeView>("locksList")).filter(QStringLiteral("|this window|")).size(), 0);
}

void TestLocksWorkspace::aLostLockSaysSo()
{
    open();
    FakeClaim *claim = hold("job");
    QTRY_VERIFY(choose("job"));
    m_locks->set("job", {});
    claim->become(State::Lost);
    const auto *message = part<MessageBar>("locksMessage");
    QVERIFY(message->isVisible());
    QCOMPARE(message->severity(), Severity::Warning);
    QVERIFY2(message->text().contains(QStringLiteral("“job” was lost")), qPrintable(message->text()));
    QTRY_VERIFY(!rows(part<QTreeView>("locksList")).contains(u"Held"));
    QVERIFY(message->isVisible()); // it does not go by itself
    QVERIFY(!action("locks.release")->isEnabled());
}

void TestLocksWorkspace::anUnknownOutcomeIsCalledUnknown()
{
    open();
    action("locks.acquire")->trigger();
    part<QLineEdit>("acquireName")->setText(QStringLiteral("job"));
    part<QPushButton>("acquireConfirm")->click();
    m_locks->claim->become(State::Failed, {}, 0,
                           Error{.kind = ErrorKind::Network, .fate = RequestFate::MaybeSent});
    const auto *message = part<MessageBar>("locksMessage");
    QCOMPARE(message->severity(), Severity::Critical);
    QVERIFY2(message->text().contains(QStringLiteral("may have been requested")),
             qPrintable(message->text()));
}

void TestLocksWorkspace::givingUpSaysSo()
{
    m_locks->set("job", {"1"});
    open();
    FakeClaim *claim = hold("job", State::Waiting);
    claim->become(State::Released, {}, 0, Error{.kind = ErrorKind::Timeout});
    const auto *message = part<MessageBar>("locksMessage");
    QVERIFY(message->isVisible());
    QVERIFY2(message->text().contains(QStringLiteral("Gave up waiting for “job”")),
             qPrintable(message->text()));
}

/// The key is read for the journal before it is deleted.
void TestLocksWorkspace::confirmBreaking()
{
    part<QPushButton>("breakConfirm")->click();
    static_cast<ScriptedKeyStore &>(m_session->firstLink()->keys().store()).reads.back().finish(ReadResult());
}

void TestLocksWorkspace::breakingNamesHolderAndCluster()
{
    m_locks->set("job", {"1", "2"});
    open();
    QTRY_VERIFY(choose("job"));
    action("locks.break")->trigger();
    QVERIFY(isShown("breakSheet"));
    const QString title = part<QLabel>("breakTitle")->text();
    QVERIFY2(title.contains(QStringLiteral("“job” that 1 holds in payments")), qPrintable(title));
    QVERIFY(part<QLabel>("breakFacts")->text().contains(QStringLiteral("Next in queue: 2")));
    QVERIFY(part<QPushButton>("breakCancel")->hasFocus()); // the safe one
    QTest::keyClick(part<QPushButton>("breakCancel"), Qt::Key_Return);
    QVERIFY(!isShown("breakSheet"));
    QVERIFY(m_locks->removed.isEmpty());
    action("locks.break")->trigger();
    QTest::keyClick(part<QPushButton>("breakCancel"), Qt::Key_Escape);
    QVERIFY(m_locks->removed.isEmpty());
    // The chosen one, not always the holder.
    auto *queue = part<QTreeView>("lockQueue");
    queue->setCurrentIndex(queue->model()->index(1, 0));
    action("locks.break")->trigger();
    QVERIFY(part<QLabel>("breakTitle")->text().contains(QStringLiteral("Remove 2 from the queue")));
    confirmBreaking();
    QTRY_COMPARE(m_locks->removed, QByteArrayList{"/_locks/job/0002"});
    QVERIFY(!isShown("breakSheet"));
}

void TestLocksWorkspace::breakingSomethingRenewedBreaksNothing()
{
    m_locks->set("job", {"1"});
    m_locks->removeFailure = Error{.kind = ErrorKind::Conflict, .fate = RequestFate::Answered};
    open();
    QTRY_VERIFY(choose("job"));
    action("locks.break")->trigger();
    confirmBreaking();
    const auto *message = part<MessageBar>("locksMessage");
    QTRY_VERIFY(message->isVisible());
    QVERIFY2(message->text().contains(QStringLiteral("Nothing was deleted")), qPrintable(message->text()));
    m_locks->removeFailure = Error{.kind = ErrorKind::Network, .fate = RequestFate::MaybeSent};
    action("locks.break")->trigger();
    confirmBreaking();
    QTRY_VERIFY(message->text().contains(QStringLiteral("may have been deleted")));
}

void TestLocksWorkspace::breakingOnProductionWantsItsName()
{
    m_locks->set("job", {"1"});
    open(Environment::Kind::Production);
    QTRY_VERIFY(choose("job"));
    action("locks.break")->trigger();
    auto *confirm = part<QPushButton>("breakConfirm");
    QVERIFY(!confirm->isEnabled());
    const auto *badge = part<QWidget>("breakSheet")->findChild<EnvironmentBadge *>();
    QVERIFY(badge && badge->isVisible() && badge->text() == QStringLiteral("PROD"));
    QVERIFY(part<QLineEdit>("breakTyped")->hasFocus());
    QTest::keyClicks(part<QLineEdit>("breakTyped"), QStringLiteral("payments"));
    QVERIFY(confirm->isEnabled());
    m_session->setReadOnly(true);
    QVERIFY(!confirm->isEnabled());
    QVERIFY(m_locks->removed.isEmpty());
}

void TestLocksWorkspace::aReadOnlySessionChangesNothing()
{
    // As tst_readonlysession has it for the rest of the window.
    const QSet<QByteArray> writes{"locks.acquire", "locks.campaign", "locks.join", "locks.proclaim",
                                  "locks.break"};
    const QSet<QByteArray> reads{"locks.refresh",   "locks.renew",       "locks.release",
                                 "locks.filter",    "locks.copyCompare", "locks.showKey",
                                 "locks.showLease", "locks.prefixes",    "locks.clear"};
    m_locks->set("job", {"1"});
    open(Environment::Kind::Unspecified, true);
    QTRY_VERIFY(choose("job"));
    m_actions->refuseWrites(m_window.get(), QStringLiteral("This session is read-only."));
    QSet<QByteArray> seen;
    const auto actions = m_actions->actions();
    for (QAction *action : actions) {
        const QByteArray id = ActionRegistry::idOf(action);
        seen.insert(id);
        QVERIFY2(writes.contains(id) || reads.contains(id), id.constData());
        QCOMPARE(ActionRegistry::effectOf(action) == ActionRegistry::Effect::Writes, writes.contains(id));
        QVERIFY(!action->isEnabled() || reads.contains(id));
        action->trigger();
    }
    QCOMPARE(seen, writes + reads);
    QVERIFY(!m_locks->claim);
    QVERIFY(m_locks->removed.isEmpty());
    QVERIFY(shortcutcheck::conflictsIn(*m_actions).isEmpty());
    m_actions->refuseWrites(m_window.get(), {});
    QSignalSpy unlock(m_window.get(), &Workspace::unlockRequested);
    action("locks.acquire")->trigger();
    part<QLineEdit>("acquireName")->setText(QStringLiteral("x"));
    QVERIFY(!part<QPushButton>("acquireConfirm")->isEnabled());
    part<QWidget>("acquireSheet")->findChild<QPushButton *>(QStringLiteral("targetUnlock"))->click();
    QCOMPARE(unlock.size(), 1);
    m_session->setReadOnly(false);
    QVERIFY(part<QPushButton>("acquireConfirm")->isEnabled());
}

void TestLocksWorkspace::electionsAreInTheSameList()
{
    m_elections->set("primary", {"alpha", "beta"}, 0);
    open();
    auto *list = part<QTreeView>("locksList");
    QTRY_COMPARE(rows(list), QStringLiteral("Held;/_elections/primary|alpha|1 candidate(s)").split(u';'));
    QVERIFY(choose("primary"));
    // Whoever looks for the module of old is told.
    const QString note = part<QLabel>("lockAdvice")->text();
    QVERIFY2(note.contains(QStringLiteral("/mod/v2/leader")), qPrintable(note));
    QVERIFY2(note.contains(QStringLiteral("NotImplementedError")), qPrintable(note));
    QVERIFY(part<QLabel>("lockAdvice")->isVisible());
    QCOMPARE(part<QLabel>("lockFacts")->text(), QStringLiteral("Led by alpha, with 1 other candidate(s)."));
    action("locks.join")->trigger();
    auto *candidate = part<QLineEdit>("acquireCandidate");
    QVERIFY(candidate->isVisible());
    QCOMPARE(candidate->text(), QSysInfo::machineHostName());
    part<QPushButton>("acquireConfirm")->click();
    QVERIFY(m_elections->claim);
    QCOMPARE(m_elections->claim->name(), QByteArray("primary"));
    QCOMPARE(m_elections->claim->options.token, QSysInfo::machineHostName().toUtf8());
    QVERIFY(!m_elections->claim->options.timeToLive); // TTL 0: persistent
    QVERIFY(!m_locks->claim);
}

void TestLocksWorkspace::theKeyboardReachesEverything()
{
    m_locks->set("a", {"1", "2"});
    m_locks->set("b", {"3"});
    open();
    QTRY_VERIFY(choose("a"));
    QCOMPARE(namelessWidgets(*m_window), QString());
    m_window->focusFirst();
    auto *list = part<QTreeView>("locksList");
    QVERIFY(list->hasFocus());
    QTest::keyClick(list, Qt::Key_Down);
    QCOMPARE(part<KeyLabel>("lockTitle")->text(), QStringLiteral("/_locks/b"));
    QTest::keyClick(list, Qt::Key_Return);
    QVERIFY(part<QTreeView>("lockQueue")->hasFocus());
    QTest::keyClick(part<QTreeView>("lockQueue"), Qt::Key_Escape);
    QVERIFY(list->hasFocus());
    QTest::keyClick(list, Qt::Key_Delete);
    QVERIFY(isShown("breakSheet"));
    QCOMPARE(namelessWidgets(*m_window), QString());
    QTest::keyClick(part<QPushButton>("breakCancel"), Qt::Key_Escape);
    QVERIFY(list->hasFocus());
    QTest::keyClick(list, Qt::Key_N, Qt::ControlModifier);
    QVERIFY(isShown("acquireSheet"));
    QCOMPARE(namelessWidgets(*m_window), QString());
    QTest::keyClick(part<QLineEdit>("acquireName"), Qt::Key_Escape);
    QVERIFY(list->hasFocus());
}

void TestLocksWorkspace::modelsHoldTheirContract()
{
    open();
    m_locks->set("b", {"1"});
    QTRY_VERIFY(choose("b"));
    const auto *list = part<QTreeView>("locksList");
    const auto *queue = part<QTreeView>("lockQueue");
    QAbstractItemModelTester listTester(list->model(),
                                        QAbstractItemModelTester::FailureReportingMode::QtTest);
    QAbstractItemModelTester queueTester(queue->model(),
                                         QAbstractItemModelTester::FailureReportingMode::QtTest);
    for (const char *name : {"a", "c", "bb"})
        m_locks->set(name, {"2", "5"});
    QTRY_COMPARE(list->model()->rowCount(), 6);
    m_locks->set("b", {"0", "1", "3"});
    QTRY_COMPARE(queue->model()->rowCount(), 3);
    m_locks->set("b", {"1", "2"});
    QTRY_COMPARE(queue->model()->index(1, 1).data().toString(), QStringLiteral("2"));
    m_locks->set("a", {});
    m_locks->set("b", {});
    QTRY_VERIFY(rows(list).contains(u"Recently released"));
    action("locks.clear")->trigger();
    QCOMPARE(list->model()->rowCount(), 3);
}

ETCDSCOPE_TEST_MAIN(TestLocksWorkspace, QApplication)
#include "tst_locksworkspace.moc"
