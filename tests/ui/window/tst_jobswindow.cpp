// SPDX-License-Identifier: Apache-2.0
#include "tests/support/askedquestion.h"
#include "tests/support/putonstage.h"
#include "tests/support/testclass.h"
#include "tests/support/window/transferfixture.h"
#include "ui/cluster/access/accessworkspace.h"
#include "ui/cluster/page/clusterworkspace.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/watch/watchworkspace.h"
#include "ui/window/frame/closing.h"
#include "ui/window/frame/readonlyswitch.h"

#include <QApplication>
#include <QProgressBar>
#include <QSignalSpy>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Real jobs in a production session: what the idle lock, the status line and closing make of them.
class TestJobsWindow : public QObject, TransferFixture
{
    Q_OBJECT

private slots:
    void init()
    {
        beginBoth();
        fill(3);
        settings.environment.kind = Environment::Kind::Production;
        open({transferWorkspace(), watchWorkspace(), clusterWorkspace(), leasesWorkspace(),
              accessWorkspace()});
        ETCDSCOPE_SOON(keys().feed().isComplete() && keys().feed().state() == LiveFeed::State::Live);
    }
    void cleanup() { end(); }

    void onlyJobsThatWriteHoldOffTheIdleLock_data()
    {
        QTest::addColumn<QByteArray>("job");
        QTest::addColumn<QByteArray>("page");    // a part of the page that shows the job
        QTest::addColumn<QByteArray>("command"); // for etcdctl; empty = the job only reads
        QTest::addColumn<QByteArray>("outcome"); // the end of its output, without line breaks
        const auto row = [](const char *job, const char *page, const char *command, const char *outcome) {
            QTest::newRow(job) << QByteArray(job) << QByteArray(page) << QByteArray(command)
                               << QByteArray(outcome);
        };
        row("Deleting keys", "bulkRunView", "get --prefix /many/ -w fields", "\"Count\" : 0");
        row("Applying changes", "applyText", "get /many/1000", "new");
        row("Copying keys", "copyStatus", "get --prefix /copy/ -w fields", "\"Count\" : 3");
        row("Running maintenance", "runTitle", "get /many/1000 --keys-only", "/many/1000");
        row("Changing users and roles", "accountName", "role list", "reader");
        row("Exporting keys", "exportStatus", "", "");
        row("Saving a snapshot", "snapshotTitle", "", "");
        row("Recording events", "watchRecording", "", "");
    }
    void onlyJobsThatWriteHoldOffTheIdleLock()
    {
        QFETCH(const QByteArray, job);
        QFETCH(const QByteArray, page);
        QFETCH(const QByteArray, command);
        QFETCH(const QByteArray, outcome);
        QVERIFY(start(job));
        QVERIFY(w->trigger("view.leases") && w->says("status.job", job) && !w->part(page.constData()));
        QCOMPARE(namelessWidgets(*w->view) + misnamedButtons(*w->view), QString());
        QTest::keyClick(w->part("status.job"), Qt::Key_Return);
        QVERIFY(w->part(page.constData()));
        QVERIFY(closingQuestion().contains(job + " in PROD source"));

        const QSignalSpy looks(&relock(), &Relock::counted);
        relock().setIdleTime(std::chrono::milliseconds(50));
        ETCDSCOPE_SOON(looks.size() > 30 || session().isReadOnly());
        QCOMPARE(session().isReadOnly(), command.isEmpty());
        QCOMPARE(ClosingLoss::of({w->view}).jobs.size(), 1);
        QCOMPARE(ClosingLoss::of({w->view}).stopsWriting, !command.isEmpty());

        const QList<Job *> jobs = session().jobs().all();
        const Job *const running = *std::ranges::find_if(jobs, &Job::isActive);
        std::optional<Job::State> ending;
        const QObject context;
        connect(running, &Job::finished, &context, [&] { ending = running->state(); });
        relay->setPaused(false);
        relay->setListening(true);
        QVERIFY(job != "Recording events" || w->trigger("watch.record"));
        ETCDSCOPE_SOON(session().isReadOnly() && !w->part("status.job"));
        QCOMPARE(ending.value_or(Job::State::Ready), Job::State::Finished);
        QVERIFY(command.isEmpty() ? QFile::exists(path("out")) : ctl(command).simplified().endsWith(outcome));
        QVERIFY(ClosingLoss::of({w->view}).isNothing());
    }

    void aRenewalDoesNotHoldOffTheIdleLock()
    {
        QVERIFY(w->trigger("view.leases") && w->trigger("leases.grant") && w->type("grantId", "abc") &&
                w->type("timeToLiveText", "4 s") && w->click("grantKeep") && w->click("grantConfirm"));
        ETCDSCOPE_SOON(w->lists("leasesList", "0000000000000abc", "this window"));
        relock().setIdleTime(std::chrono::seconds(5)); // only a renewed lease lives that long
        ETCDSCOPE_SOON(session().isReadOnly());
        QVERIFY(ctl("lease timetolive abc").contains("granted with TTL(4s)"));
        QVERIFY(!w->has("status.job"));
    }

    void severalJobsAreShownAndNamed()
    {
        const QByteArrayList jobs{"Recording events", "Running maintenance", "Exporting keys",
                                  "Saving a snapshot"};
        for (const QByteArray &job : jobs)
            QVERIFY(start(job));
        ETCDSCOPE_SOON(w->view->findChildren<QAbstractButton *>(u"status.job"_s).size() == jobs.size());
        QVERIFY(w->part<QProgressBar>("status.jobProgress"));
        const QByteArray question = closingQuestion();
        for (const QByteArray &job : jobs)
            QVERIFY2(question.contains(job), question.constData());

        const QPointer<SessionView> view = w->view;
        w->window.findChild<QAction *>(u"file.closeTab"_s)->trigger();
        QVERIFY(w->click("unsaved.discard"));
        ETCDSCOPE_SOON(!view);
    }

    void closingNamesACopyThatReadsFromTheTab()
    {
        SessionView *const source = w->view;
        openOther();
        QVERIFY(preview("source", "/many/", "/copy/"));
        otherRelay->setPaused(true);
        QVERIFY(startCopy() && w->says("status.job", "Copying keys"));
        QCOMPARE(ClosingLoss::of({source, w->view}).jobs, QStringList{u"Copying keys in destination"_s});

        w->window.findChild<QTabWidget *>(u"window.tabs"_s)->setCurrentWidget(source);
        const QByteArray question = closingQuestion();
        QVERIFY2(question.contains("Copying keys from PROD source") && question.endsWith("to destination"),
                 question.constData());
        relock(source).setIdleTime(std::chrono::milliseconds(50));
        ETCDSCOPE_SOON(source->session().isReadOnly());

        otherRelay->setPaused(false);
        ETCDSCOPE_SOON(ClosingLoss::of({source}, {w->view}).isNothing());
        QVERIFY(contentsOf(*other, "/copy/") == contentsOf(*server, "/many/"));
    }

private:
    [[nodiscard]] Session &session() const { return w->view->session(); }
    [[nodiscard]] Relock &relock(SessionView *view = nullptr) const
    {
        return (view ? view : w->view)->readOnly().relock();
    }

    /// Tries to close the tab in front, and keeps it open. Returns what the question listed.
    [[nodiscard]] QByteArray closingQuestion() const
    {
        w->window.findChild<QAction *>(u"file.closeTab"_s)->trigger();
        const QuestionSheet *const box = askedQuestion(w->window, "unsaved");
        const QByteArray text = box ? box->text().section(u"\n\n"_s, 0, 0).toUtf8() : QByteArray();
        return box && w->click("unsaved.keep") ? text : QByteArray();
    }

    /// Fills in the sheet, and waits until it can be confirmed.
    [[nodiscard]] bool prepare(const QByteArray &sheet) const
    {
        const QByteArray field = sheet + "Typed";
        const QByteArray button = sheet + "Confirm";
        return QTest::qWaitFor(
            [&] {
                return (!w->part(field.constData()) || w->type(field.constData(), "source")) &&
                       w->part(button.constData()) && w->part(button.constData())->isEnabled();
            },
            30'000);
    }

    [[nodiscard]] bool confirmAndStall(const QByteArray &sheet)
    {
        const bool isReady = prepare(sheet);
        relay->setPaused(true);
        return isReady && w->click(QByteArray(sheet + "Confirm").constData());
    }

    /// Starts a job that cannot end until the relay works again. No write is waiting for its answer then,
    /// because that alone would hold off the lock.
    [[nodiscard]] bool start(const QByteArray &job)
    {
        if (job == "Deleting keys") { // the only one that does not begin by reading
            const bool isReady = goTo("/many/") && w->trigger("keys.delete") && prepare("bulkDelete");
            relay->setListening(false);
            relay->dropConnections();
            return isReady && w->click("bulkDeleteConfirm") && w->says("bulkRunMessage", "Waiting for");
        }
        if (job == "Applying changes") {
            putOnStage(keys(), {Write::save(entry("/many/1000"), "new")});
            return w->trigger("view.changes") && w->trigger("changes.apply") && confirmAndStall("apply") &&
                   w->says("applyText", "Checking");
        }
        if (job == "Copying keys")
            return preview("source", "/many/", "/copy/") && w->click("copyStart") &&
                   confirmAndStall("copying");
        if (job == "Running maintenance")
            return w->trigger("view.cluster") && w->trigger("maintenance.defragment") &&
                   confirmAndStall("plan");
        if (job == "Changing users and roles")
            return w->trigger("view.access") && w->trigger("access.newRole") &&
                   w->type("accountName", "reader") && confirmAndStall("account");
        if (job == "Recording events") {
            w->view->findChild<WatchWorkspace *>()->record(path("out"));
            return true;
        }
        relay->setPaused(true);
        if (job == "Exporting keys")
            return w->trigger("view.transfer") && startExport("out");
        if (!w->trigger("view.cluster") || !w->trigger("maintenance.snapshot"))
            return false;
        emit w->part<QFileDialog>("fileDialog")->fileSelected(path("out"));
        return w->part("fileDialog")->close();
    }
};

ETCDSCOPE_ETCD_TEST_MAIN(TestJobsWindow, QApplication)
#include "tst_jobswindow.moc"
