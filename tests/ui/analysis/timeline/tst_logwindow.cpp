// SPDX-License-Identifier: Apache-2.0
#include "app/files/logtab.h"
#include "core/analysis/timeline/logset.h"
#include "core/analysis/timeline/sessionobservers.h"
#include "core/analysis/timeline/timelinerecorder.h"
#include "core/connections/session/session.h"
#include "tests/support/dragposition.h"
#include "tests/support/etcdserver.h"
#include "tests/support/testclass.h"
#include "tests/support/window/programrun.h"
#include "ui/analysis/timeline/logbar.h"
#include "ui/analysis/timeline/slowrequestview.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/window/frame/sessionview.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QComboBox>
#include <QDateTime>
#include <QDirIterator>
#include <QDropEvent>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QProcess>
#include <QTest>
#include <QThreadPool>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr qint64 logWindowEpoch = 1'767'225'600'000;

/// A start, and then one slow read a second from each of `clients`.
QByteArray logOfMember(const QByteArray &name, const QByteArrayList &clients)
{
    const auto line = [](int second, const QByteArray &rest) {
        return QByteArray("{'level':'warn','ts':" + QByteArray::number(logWindowEpoch / 1000 + second) +
                          ",'caller':'etcdserver/a.go:1','msg':" + rest + "}\n")
            .replace('\'', '"');
    };
    QByteArray log = line(0, "'starting an etcd server','etcd-version':'3.6.6','name':'" + name + "'");
    for (int i = 0; i < clients.size(); ++i)
        log += line(10 + i, "'request stats','time spent':'2s','remote':'" + clients[i] +
                                ":1','response type':'/etcdserverpb.KV/Range','response size':1024,"
                                "'request content':'key:\\'/pods/a\\' value:\\'hunter2\\''");
    return log;
}

} // namespace

class TestLogWindow final : public QObject
{
    Q_OBJECT

    QString write(const QString &name, const QByteArray &bytes) const
    {
        QFile file(m_files.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

    static void drop(QWidget *window, const QStringList &paths)
    {
        QMimeData data;
        QList<QUrl> urls;
        for (const QString &path : paths)
            urls += QUrl::fromLocalFile(path);
        data.setUrls(urls);
        QDragEnterEvent enters(DragPosition(5, 5), Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent drops(QPointF(5, 5), Qt::CopyAction, &data, Qt::LeftButton, {});
        QCoreApplication::sendEvent(window, &enters);
        QCoreApplication::sendEvent(window, &drops);
    }

    static void click(const QWidget &within, const QString &name)
    {
        // A layout shows a new child in the next turn of the event loop.
        QCoreApplication::sendPostedEvents();
        for (QAbstractButton *const button : within.findChildren<QAbstractButton *>(name)) {
            if (button->isVisible())
                return button->click();
        }
        QFAIL(qPrintable(u"no button "_s + name));
    }

    static size_t logsIn(const ProgramRun &run)
    {
        auto *const tab = qobject_cast<LogTab *>(run.window->currentTab());
        return tab && !tab->logs().isReading() ? tab->logs().sources().size() : 0;
    }

    QTemporaryDir m_files;

private Q_SLOTS:
    void droppedLogsShareOneTab()
    {
        const QTemporaryDir state;
        const ProgramRun run(state);
        const QString one = write(u"one.log"_s, logOfMember("one", {"a"}));
        const QString two = write(u"two.log"_s, logOfMember("two", {"b"}));
        QCOMPARE(QProcess::execute(u"gzip"_s, {two}), 0);
        drop(run.window, {one, write(u"keys.json"_s, "{\"a\":\"1\"}")});
        QTRY_VERIFY(run.said().startsWith(u"Only etcd logs can be opened together."));
        drop(run.window, {one, two + u".gz"_s});
        QTRY_COMPARE(logsIn(run), 2U);
        drop(run.window, {one, write(u"copy.log"_s, logOfMember("two", {"b"}))});
        QTRY_COMPARE(run.said(), u"copy.log was skipped, because another log contains all of it."_s);
        QCOMPARE(logsIn(run), 2U);
        QCOMPARE(run.window->tabs().size(), 1);
        click(*run.window, u"logChipRemove"_s);
        QTRY_COMPARE(logsIn(run), 1U);
        click(*run.window, u"logChipRemove"_s);
        QVERIFY(!run.window->findChild<LogTab *>()->logs().digest());
    }

    void newsComeBeforeOldProblems()
    {
        const QTemporaryDir state;
        const ProgramRun run(state);
        const QString one = write(u"one.log"_s, logOfMember("one", {"a", "b"}));
        drop(run.window, {one});
        QTRY_COMPARE(logsIn(run), 1U);
        LogSet &logs = run.window->findChild<LogTab *>()->logs();
        logs.addFiles({write(u"part.log"_s, logOfMember("one", {"c"}))});
        QTRY_VERIFY(run.said().startsWith(u"one.log and part.log overlap in time"));
        for (const QString &name : {u"old.txt"_s, u"new.txt"_s}) {
            logs.addFiles({write(name, name.toUtf8())});
            QTRY_COMPARE(run.said(), name + u" contains no etcd log lines."_s);
        }
        logs.addFiles({one});
        QTRY_VERIFY(run.said().startsWith(u"one.log was already added"));
    }

    void argumentsOpenLogs()
    {
        const QTemporaryDir state;
        CommandLine line;
        line.file = write(u"one.log"_s, logOfMember("one", {"a"}));
        line.moreFiles = {write(u"empty.log"_s, {})};
        const ProgramRun run(state, line);
        QTRY_COMPARE(logsIn(run), 2U);
        QCOMPARE(run.said(), u"empty.log contains no etcd log lines."_s);
        click(*run.window, u"logMessageRemove"_s);
        QTRY_COMPARE(logsIn(run), 1U);
    }

    void pastedLogStaysInMemory()
    {
        const QTemporaryDir state;
        {
            const ProgramRun run(state);
            auto *const address = run.window->findChild<QLineEdit *>(u"start.endpoint"_s);
            QGuiApplication::clipboard()->setText(u"etcd-1:2379"_s);
            QTest::keyClick(address, Qt::Key_V, Qt::ControlModifier);
            QCOMPARE(address->text(), u"etcd-1:2379"_s);
            QGuiApplication::clipboard()->setText(QString::fromUtf8(logOfMember("one", {"a"})));
            QTest::keyClick(address, Qt::Key_V, Qt::ControlModifier);
            QTRY_COMPARE(logsIn(run), 1U);
            QGuiApplication::clipboard()->setText(QString::fromUtf8(logOfMember("two", {"a"})));
            run.window->findChild<LogBar *>()->pasteAction()->trigger();
            QTRY_COMPARE(logsIn(run), 2U);
            run.window->close();
        }
        for (QDirIterator files(state.path(), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly) && !file.readAll().contains("/pods/"));
        }
    }

    void logJoinsClusterInFront()
    {
        ETCDSCOPE_NEEDS_ETCD();
        EtcdServer server;
        QVERIFY(server.start());
        const QTemporaryDir state;
        const ProgramRun run(state);
        auto *const address = run.window->findChild<QLineEdit *>(u"start.endpoint"_s);
        address->setText(QString::fromLatin1(server.endpoint()));
        QTest::keyClick(address, Qt::Key_Return);
        QTRY_VERIFY(run.window->currentSession() && run.window->currentSession()->workspace("cluster"));
        drop(run.window, {write(u"one.log"_s, logOfMember("one", {"a"}))});
        QTRY_VERIFY(run.window->currentSession()->observers().recorder()->logs().digest());
        QCOMPARE(run.window->tabs().size(), 1);
        QTRY_VERIFY(run.window->findChild<LogBar *>() && run.window->findChild<LogBar *>()->isVisible());
    }

    void asksOnlyForWhatLogDoesNotTell()
    {
        LogSet logs;
        ActionRegistry registry;
        LogBar bar(logs, registry);
        bar.show();
        logs.addText(u"full"_s, logOfMember("one", {"a"}));
        QTRY_VERIFY(!logs.isReading());
        QVERIFY(bar.messageBar()->isHidden());
        logs.addText(u"bare"_s,
                     "2026-01-01 01:00:30.0 W | wal: sync duration of 2s, expected less than 1s\nrubbish\n");
        QTRY_COMPARE(bar.messageBar()->text(),
                     u"bare does not say which member wrote it. bare has no time zone, so UTC is assumed."_s);
        click(bar, u"logMessageSpecify"_s);
        QVERIFY(bar.findChild<QLabel *>(u"logFacts"_s)->text().contains(u"Lines: 2. Not parsed: 1."));
        QVERIFY(!bar.findChild<QWidget *>(u"logYear"_s));
        bar.findChild<QLineEdit *>(u"logMember"_s)->setText(u"two"_s);
        auto *const zone = bar.findChild<QComboBox *>(u"logZone"_s);
        zone->setCurrentIndex(zone->findData(3600));
        click(bar, u"logConfirm"_s);
        QTRY_VERIFY(!logs.isReading());
        QCOMPARE(logs.digest()->events.back().member, u"two"_s);
        QCOMPARE(logs.digest()->events.back().begin, logWindowEpoch + 30'000);
        QVERIFY(bar.messageBar()->isHidden());
    }

    void warnsOfAForeignLog()
    {
        LogSet logs;
        ActionRegistry registry;
        LogBar bar(logs, registry);
        bar.show();
        logs.addText(u"first"_s, logOfMember("one", {"a"}));
        QTRY_VERIFY(!logs.isReading());
        bar.setLogsOfOtherClusters({u"first"_s});
        QVERIFY(!bar.messageBar()->isHidden() && bar.messageBar()->text().contains(u"from another cluster"));
        bar.setLogsOfOtherClusters({});
        QVERIFY(bar.messageBar()->isHidden());
    }

    void stopKeepsFormerLogs()
    {
        LogSet logs;
        ActionRegistry registry;
        LogBar bar(logs, registry);
        bar.show();
        logs.addText(u"first"_s, logOfMember("one", {"a"}));
        QTRY_VERIFY(!logs.isReading());
        const auto former = logs.digest();
        const QString huge = write(u"sparse.log"_s, {});
        QVERIFY(QFile::resize(huge, qint64(256) << 30));
        logs.addFiles({huge});
        QTRY_VERIFY(logs.progress() > 0);
        click(bar, u"logStop"_s);
        QVERIFY(!logs.isReading() && logs.digest() == former);
        QVERIFY(QThreadPool::globalInstance()->waitForDone(5'000));
        logs.addText(u"first"_s, logOfMember("two", {"a"}));
        QTRY_VERIFY(!logs.isReading());
        QCOMPARE(logs.sources().size(), 2U);
        QCOMPARE(logs.sources().back().path, u"first 2"_s);
    }

    void ranksEventAndShowsItsLines()
    {
        LogSet logs;
        SlowRequestView view(logs);
        view.show();
        logs.addText(u"1"_s, logOfMember("one", {"10.0.0.7", "<b>x", "10.0.0.7"}));
        logs.addText(u"2"_s, logOfMember("two", {"10.0.0.9"}));
        view.setSpan({logWindowEpoch, logWindowEpoch + 60'000});
        const QAbstractItemModel *const rows = view.findChild<GroupedList *>()->model();
        QTRY_COMPARE(rows->rowCount(), 3);
        view.setEvent({.kind = TimelineEvent::Kind::SlowRequests,
                       .earliest = logWindowEpoch + 10'000,
                       .latest = logWindowEpoch + 10'000,
                       .end = logWindowEpoch + 12'000,
                       .member = u"one"_s,
                       .file = u"1"_s});
        QTRY_COMPARE(rows->rowCount(), 2);
        const QString summary = view.findChild<QLabel *>(u"slowSummary"_s)->text();
        QVERIFY2(summary.startsWith(u"Range /pods/ from 10.0.0.7 ") && summary.contains(u"2 of 3"),
                 qPrintable(summary));

        click(view, u"slowLines"_s);
        const auto *const lines = view.findChild<QPlainTextEdit *>(u"logLinesText"_s);
        QTRY_COMPARE(lines->blockCount(), 3);
        QVERIFY(lines->toPlainText().contains(u"/pods/a") && !lines->toPlainText().contains(u"hunter2"));
        click(view, u"logLinesShowValues"_s);
        QVERIFY(lines->toPlainText().contains(u"hunter2"));
    }
};

ETCDSCOPE_TEST_MAIN(TestLogWindow, QApplication)

#include "tst_logwindow.moc"
