// SPDX-License-Identifier: Apache-2.0
#include "app/files/recentfiles.h"
#include "app/tour/tourstop.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/analysis/usage/sessionusage.h"
#include "core/apps/tables/slots.h"
#include "core/base/steadytime.h"
#include "core/connections/session/session.h"
#include "core/keys/query/querymatcher.h"
#include "core/values/preferences/preferences.h"
#include "tests/support/etcdserver.h"
#include "tests/support/timing.h"
#include "tests/support/window/programrun.h"
#include "ui/watch/watchworkspace.h"
#include "ui/window/frame/sessionview.h"
#include "ui/workspace/finder.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QDir>
#include <QDirIterator>
#include <QElapsedTimer>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMenuBar>
#include <QPointer>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <memory>
#include <optional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// All functions use the same playground, because three members take their time.
class TestTour : public QObject
{
    Q_OBJECT

    static constexpr int patience = 60'000;

private slots:
    void initTestCase()
    {
        QVERIFY(QDir(m_temporary.path()).mkdir(u"etcdscope-playground-0-killed"_s));
        qputenv("TMPDIR", QFile::encodeName(m_temporary.path()));
        m_run = std::make_unique<ProgramRun>(m_state);
    }

    void startRemovesWhatAKilledProgramLeft() { QTRY_COMPARE(playgroundFolders(), QStringList()); }

    void opensWithAllPages()
    {
        QVERIFY(!m_run->window->findChild<QObject *>(u"playground.trouble"_s));
        QElapsedTimer clock;
        clock.start();
        emit m_run->window->playgroundRequested();
        QTRY_VERIFY_WITH_TIMEOUT(m_run->window->currentSession(), patience);
        m_view = m_run->window->currentSession();
        connect(&m_view->session().network(), &NetworkAccess::operationStarted, this,
                [this](const Operation &operation) { m_loggedWrites += operation.mutates ? 1 : 0; });
        QTRY_VERIFY_WITH_TIMEOUT(m_view->session().firstLink() && keys().index().find(welcomeKey), patience);
        reportTime("open the playground", clock.elapsed(), 3'000);

        QTRY_COMPARE_WITH_TIMEOUT(m_view->workspaces().size(), 9, patience);
        for (const TourStop &stop : tourStops({}))
            QVERIFY(m_view->workspace(stop.workspace));
        QVERIFY(read(welcomeKey).value.count('\n') <= 4);
        QCOMPARE(answerOf(link().members()->list())->size(), size_t(3));
    }

    void theMenuBarCanBeScanned()
    {
        int commands = 0;
        const std::function<void(const QMenu &, int)> count = [&](const QMenu &menu, int depth) {
            QList<QAction *> entries = menu.actions();
            entries.removeIf([](const QAction *entry) { return entry->isSeparator(); });
            QVERIFY2(entries.size() <= 20 && depth <= 1, qPrintable(menu.title()));
            for (const QAction *const entry : std::as_const(entries)) {
                if (entry->menu())
                    count(*entry->menu(), depth + 1);
                else
                    ++commands;
            }
        };
        const QList<QAction *> menus = m_run->window->menuBar()->actions();
        for (const QAction *const menu : menus) {
            emit menu->menu()->aboutToShow();
            count(*menu->menu(), 0);
        }
        qInfo() << commands << "commands in the menu bar";
        QVERIFY(commands > 50 && commands <= 135);
    }

    void watchRunsAndTheWriterIsNotLogged()
    {
        const auto *watch = qobject_cast<WatchWorkspace *>(m_view->workspace("watch"));
        QTRY_VERIFY_WITH_TIMEOUT(watch->log().end() > 5, patience);
        QCOMPARE(m_loggedWrites, 0);
    }

    void hasWhatTheDocsName()
    {
        const Entry limits = read("/config/payments/limits.json");
        QVERIFY(limits.version >= 3 && limits.value.contains("\"refundDays\": 30"));
        QCOMPARE(keysBelow("/locks/nightly-report/"), 3);
        QCOMPARE(keysBelow("/elections/checkout/"), 2);
        QCOMPARE(answerOf(link().access()->read({}))->rolesOf("alice"), QByteArrayList{"payments"});
        QVERIFY(slotsOf(keys().index()).isEmpty());
        action("playground.addTable")->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(slotsOf(keys().index()).size(), 2, patience);
        const auto indexes = answerOf(findIndexes(keys()));
        QVERIFY(indexes->size() == 1 && indexes->first().field);
        if (EtcdServer::hasV2())
            QTRY_VERIFY(m_view->session().links().back()->keys().index().find("/old-shop/motto"));
    }

    void theTimelineHasSomethingToShow()
    {
        const auto recorder = m_view->observers().recorder();
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::count(recorder->timeline().events(),
                                                    QByteArray("/price-cache/"), &TimelineEvent::key) == 1,
                                 patience);
    }

    void theQueryOfTheHintFindsAService()
    {
        QueryMatcher matcher(Query({.pattern = {QLatin1String(sampleQuery)}}), {});
        const Entry service = read("/services/catalog/catalog-1");
        QVERIFY(matcher.match(QueriedKey::of(service)) == QueryVerdict::Yes);
    }

    void preparingLeavesTheKeyboardInKeys()
    {
        QCOMPARE(m_view->findChild<QLineEdit *>(u"exportPrefix"_s)->text(), u"/config/"_s);
        QVERIFY(m_view->workspace("keys")->isAncestorOf(m_run->window->focusWidget()));
    }

    void theSampleTableIsReadyToImport()
    {
        QVERIFY(m_view->showWorkspace("transfer") && click("transferCopy") && click("copyPreview"));
        for (const QString &name : {u"copyDifferent"_s, u"copyOnlySource"_s, u"copySame"_s})
            QTRY_VERIFY_WITH_TIMEOUT(m_view->findChild<QAbstractButton *>(name)->text().endsWith(u" 1"),
                                     patience);
        QVERIFY(m_view->showWorkspace("keys"));
    }

    void theDeletedNamespaceCanBeRestored()
    {
        QVERIFY(read("/registry/namespaces/staging").key.isEmpty());
        QVERIFY(m_view->showWorkspace("transfer") && click("transferNamespace"));
        auto *const names = m_view->findChild<QComboBox *>(u"namespaceName"_s);
        QTRY_VERIFY_WITH_TIMEOUT(names->findText(u"staging"_s) >= 0, patience);
        names->setCurrentText(u"staging"_s);
        const auto *const warning = m_view->findChild<QLabel *>(u"namespaceWarning"_s);
        QTRY_VERIFY_WITH_TIMEOUT(warning->text().contains(u"can read its 2 Secret"), patience);
        QVERIFY(m_view->showWorkspace("keys"));
    }

    void thePaletteRunsAKeptQuery()
    {
        keys().preferences().setQuery(u"Big ones"_s, QueryText{.pattern = {u"@version > 2"_s}}.toJson());
        Finder *const finder = m_view->workspace("keys")->finder();
        finder->search(u"big on"_s);
        QCOMPARE(finder->found().value(0).name, u"Big ones"_s);
        finder->found().first().open();
        finder->search({});
        auto *const field = qobject_cast<QLineEdit *>(m_run->window->focusWidget());
        QVERIFY(field);
        QTRY_COMPARE(field->text(), u"@version > 2"_s);
        field->clear();
        keys().preferences().setQuery(u"Big ones"_s, {});
    }

    void anotherServerTakesOverARevokedLease()
    {
        const QByteArray key = "/service/shop-db/leader";
        const Entry leader = read(key);
        QCOMPARE(leader.value, "db-1");
        QVERIFY(answerOf(link().leases()->revoke(leader.lease.idIfKnown())).ok());
        QTRY_COMPARE_WITH_TIMEOUT(read(key).value, "db-2", patience);
        QTRY_VERIFY_WITH_TIMEOUT(read("/service/shop-db/members/db-2").value.contains("primary"), patience);
        QTRY_VERIFY_WITH_TIMEOUT(read("/service/shop-db/members/db-1").value.contains("replica"), patience);
        const Timeline &timeline = m_view->observers().recorder()->timeline();
        QTRY_VERIFY_WITH_TIMEOUT(std::ranges::count(timeline.events(), u"db-2"_s, &TimelineEvent::member) > 0,
                                 patience);
    }

    void troubleIsOfferedInThisTabAlone()
    {
        QVERIFY(visible("playground.trouble"));
        m_run->window->showStartPage();
        QVERIFY(!visible("playground.trouble"));
        m_run->window->bringToFront(m_view);
        QVERIFY(visible("playground.trouble"));
    }

    void runawayWriterIsFoundAndStopped()
    {
        const QByteArray key = "/reports/export-progress";
        const auto usage = m_view->observers().usage();
        QCOMPARE(m_view->observers().usage(), usage);
        QVERIFY(usage->notes().empty());
        QVERIFY(!action("playground.stopRunaway")->isEnabled());
        action("playground.startRunaway")->trigger();
        QVERIFY(!action("playground.startRunaway")->isEnabled());
        QVERIFY(click("playground.showUsage"));
        QVERIFY(m_view->workspace("usage")->isVisible());
        const auto isTopWriter = [&usage, &key] {
            return std::ranges::count(usage->rates()->topWriters(5, steadyNow()), key, &WriteRate::name) == 1;
        };
        QTRY_VERIFY_WITH_TIMEOUT(isTopWriter(), patience);
        QTRY_VERIFY_WITH_TIMEOUT(!usage->notes().empty(), patience);
        QCOMPARE(usage->notes().front().key, key);

        QVERIFY(click("playground.stopWriter"));
        QVERIFY(m_run->said().contains(u"The runaway writer was stopped."));
        const auto twoSecondsPass = [this] {
            const qint64 beats = read("/live/heartbeat").version;
            return QTest::qWaitFor([&] { return read("/live/heartbeat").version >= beats + 2; }, patience);
        };
        QVERIFY(twoSecondsPass());
        const qint64 version = read(key).version;
        QVERIFY(twoSecondsPass());
        QCOMPARE(read(key).version, version);
        QVERIFY(action("playground.startRunaway")->isEnabled());
        QVERIFY(m_view->showWorkspace("keys"));
    }

    void clusterSplitsAndRejoins()
    {
        action("playground.split")->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(m_view->summary().alert.word, u"Split brain"_s, patience);
        QVERIFY(click("playground.undoSplit"));
        QTRY_VERIFY_WITH_TIMEOUT(m_view->summary().alert.word.isEmpty() && answering() == 3, patience);
    }

    void leaderStopsAndComesBack()
    {
        QVERIFY(!action("playground.startMembers")->isEnabled());
        QVERIFY(!action("playground.openFiles")->isEnabled());
        quint64 former = 0;
        QVERIFY(QTest::qWaitFor([&] { return (former = leader()) != 0; }, patience));
        action("playground.stopLeader")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_run->said().contains(u"Stopped the leader"), patience);
        // One answer must say both: the former leader followed by none would pass two separate reads.
        QVERIFY(QTest::qWaitFor([&] { return !QList<quint64>{0, former}.contains(leader()); }, patience));
        QCOMPARE(answering(), 2);

        QVERIFY(click("playground.showFiles"));
        QTRY_VERIFY_WITH_TIMEOUT(m_run->window->currentSession() && m_run->window->currentSession() != m_view,
                                 patience);
        const QPointer<SessionView> files = m_run->window->currentSession();
        QVERIFY(memberFilesOf(files->session().snapshot()));
        QTRY_VERIFY_WITH_TIMEOUT(files->session().firstLink() &&
                                     files->session().firstLink()->keys().index().find(welcomeKey),
                                 patience);
        QVERIFY(recentFiles(m_run->settings).isEmpty());
        m_run->window->findChild<QAction *>(u"file.closeTab"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!files, patience);
        m_run->window->bringToFront(m_view);

        QVERIFY(click("playground.startAgain"));
        QVERIFY(!action("playground.openFiles")->isEnabled());
        QTRY_COMPARE_WITH_TIMEOUT(answering(), 3, patience);
        QVERIFY(!m_run->said().contains(u"Stopped the leader"));
    }

    void adviceEndsTheFullQuota()
    {
        action("playground.fillQuota")->trigger();
        QVERIFY(click("playground.showFindings"));
        QTRY_VERIFY_WITH_TIMEOUT(!answerOf(link().maintenance()->alarms())->empty(), patience);
        QTRY_VERIFY_WITH_TIMEOUT(m_view->summary().alert.isAlarm, patience);
        QTRY_VERIFY_WITH_TIMEOUT(action("maintenance.recover")->isEnabled(), patience);
        action("maintenance.recover")->trigger();
        QVERIFY(click("planConfirm"));
        QTRY_VERIFY_WITH_TIMEOUT(action("playground.fillQuota")->isEnabled(), patience);
        QVERIFY(answerOf(link().maintenance()->alarms())->empty());
        QVERIFY(!m_run->said().contains(u"filled the quota"));
    }

    void closesWithoutAQuestionAndLeavesNothing()
    {
        keys().preferences().setFavourite(welcomeKey, true);
        QCOMPARE(playgroundFolders().size(), 1);
        m_run->window->findChild<QAction *>(u"file.closeTab"_s)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!m_view, patience);
        QVERIFY(!m_run->window->findChild<QObject *>(u"playground.trouble"_s));
        QTRY_COMPARE_WITH_TIMEOUT(playgroundFolders(), QStringList(), patience);
        m_run.reset();
        for (QDirIterator files(m_state.path(), QDir::Files, QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            const QByteArray bytes = file.readAll();
            QVERIFY2(!file.fileName().contains(u"address-") && !bytes.contains("127.0.0.1") &&
                         !bytes.contains("/live/"),
                     qPrintable(file.fileName()));
        }
    }

    void cleanupTestCase() { m_run.reset(); }

private:
    template<class T> Result<T> answerOf(Call<T> call)
    {
        std::optional<Result<T>> answer;
        call.then(this, [&answer](const Result<T> &result) { answer = result; });
        if (!QTest::qWaitFor([&answer] { return answer.has_value(); }, patience))
            return Error::local(u"no answer"_s);
        return *answer;
    }

    [[nodiscard]] Link &link() const { return *m_view->session().firstLink(); }
    [[nodiscard]] KeySpace &keys() const { return link().keys(); }

    Entry read(const QByteArray &key)
    {
        const Result<ReadResult> answer = answerOf(keys().store().get(key));
        return answer ? answer->entry.value_or(Entry()) : Entry();
    }

    int keysBelow(const QByteArray &prefix)
    {
        Transaction reading;
        reading.success.emplace_back(ReadStep{.range = KeyRange::prefix(prefix)});
        const Result<TransactionResult> answer = answerOf(keys().store().commit(reading));
        return answer ? int(answer->steps.front().entries.size()) : -1;
    }

    quint64 leader()
    {
        const Result<MemberStatus> status = answerOf(link().maintenance()->status());
        return status ? status->leaderId : 0;
    }

    int answering()
    {
        return int(
            std::ranges::count_if(m_view->session().settings().endpoints.urls(), [this](const QUrl &url) {
                return answerOf(link().maintenance()->status(url)).ok();
            }));
    }

    [[nodiscard]] QAction *action(const char *id) const
    {
        return m_view->findChild<QAction *>(QLatin1String(id));
    }

    [[nodiscard]] QAbstractButton *visible(const char *name) const
    {
        const auto all = m_run->window->findChildren<QAbstractButton *>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }

    [[nodiscard]] bool click(const char *name) const
    {
        const bool isThere =
            QTest::qWaitFor([&] { return visible(name) && visible(name)->isEnabled(); }, patience);
        if (isThere)
            visible(name)->click();
        return isThere;
    }

    [[nodiscard]] QStringList playgroundFolders() const
    {
        return QDir(m_temporary.path()).entryList({u"etcdscope-playground-*"_s}, QDir::Dirs);
    }

    QTemporaryDir m_temporary;
    QTemporaryDir m_state;
    std::unique_ptr<ProgramRun> m_run;
    QPointer<SessionView> m_view;
    int m_loggedWrites = 0; // transactions of the tab that change keys
};

ETCDSCOPE_ETCD_TEST_MAIN(TestTour, QApplication)
#include "tst_tour.moc"
