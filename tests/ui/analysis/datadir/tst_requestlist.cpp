// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/heartbeat.h"
#include "tests/support/madelog.h"
#include "tests/support/otherclient.h"
#include "tests/support/testclass.h"
#include "tests/ui/analysis/datadir/filespagefixture.h"
#include "ui/analysis/datadir/requestmodel.h"
#include "ui/analysis/datadir/statuspanel.h"

#include <QApplication>
#include <QDir>
#include <QLineEdit>
#include <QScrollBar>
#include <QTableView>

using namespace etcdscope;
using namespace etcdscope::testing;
using namespace Qt::StringLiterals;

/// The list of requests and its pane, with logs that a real member will not write on demand.
class TestRequestList : public QObject
{
    Q_OBJECT

    static bool writeMember(const made::Log &log, const QTemporaryDir &folder)
    {
        return QDir(folder.path()).mkpath(u"member/wal"_s) && QDir(folder.path()).mkpath(u"member/snap"_s) &&
               log.writeTo(folder.filePath(u"member/wal"_s));
    }

    static bool hasBanner(const FilesPageRun &run, Tone tone, const QString &title)
    {
        const auto *const banner = run.part<StatusPanel>("requestBanner");
        return banner && banner->content().tone == tone && banner->content().title == title;
    }

private slots:
    void callsNothingCertainThatTheLogAloneCannotProve()
    {
        made::Log log;
        log.snapshot(100, 2);
        log.entry(101, 2, made::deletion("/old"));
        log.entry(102, 2, made::put("/a", "<b>first"));
        log.entry(103, 2, made::put("/lost", "1"));
        log.entry(103, 3, made::deletion("/a"));
        log.state(3, 103);
        log.entry(104, 3, made::put("/maybe", "1"));
        const QTemporaryDir folder;
        QVERIFY(writeMember(log, folder));
        const FilesPageRun run(folder.path());
        ETCDSCOPE_SOON(run.rowWith("102|2|unknown||Put|/a|") >= 0 &&
                       run.shows("no users without authentication"));
        QVERIFY(run.part<QTableView>("requestTable")->isColumnHidden(RequestModel::User));
        QCOMPARE(run.rowWith("Only in the WAL") + 1, run.rowWith("/old"));
        QCOMPARE(run.rowWith("Possibly uncommitted") + 1, run.rowWith("/maybe"));

        QVERIFY(run.select("/maybe"));
        ETCDSCOPE_SOON(hasBanner(run, Tone::Warning, u"It is uncertain whether this value was written."_s));
        QVERIFY(run.shows("It is not known whether this request was committed."));
        QVERIFY(run.select("103|2|overwritten||Put|/lost|"));
        ETCDSCOPE_SOON(hasBanner(run, Tone::Warning, u"This value was not written."_s));
        QVERIFY(run.select("Delete|/a|"));
        ETCDSCOPE_SOON(hasBanner(run, Tone::Warning, u"Its previous value is uncertain."_s) &&
                       run.shows("<b>first"));
        QVERIFY(run.select("/old"));
        ETCDSCOPE_SOON(hasBanner(run, Tone::Muted, u"Its previous value is older than this WAL."_s));
        QVERIFY(!run.part("requestSave")->isEnabled());
    }

    void aSearchLeadsToTheKeyThatWasMeant()
    {
        using made::bytes, made::number, made::request;
        const auto leased = [](const char *key) { return request(4, bytes(1, key) + number(3, 0xabc)); };
        const QByteArray putOfT = bytes(2, bytes(1, "/t"));
        const QByteArrayList requests{
            request(1100, bytes(1, "ann") + bytes(2, "hunter2")),
            request(6, bytes(1, bytes(3, "/guard")) + bytes(2, putOfT) + bytes(3, putOfT)),
            leased("/lock/a"),
            leased("/lock/b"),
            request(9, number(1, 0xabc)),
            made::put("/r/1", "1"),
            made::put("/r/2", "2"),
            made::deletion("/r/", "/r0", "kube-apiserver-etcd")};
        made::Log log;
        log.snapshot(100, 2);
        for (qsizetype i = 0; i < requests.size(); ++i)
            log.entry(101 + i, 2, requests[i]);
        log.state(2, 100 + requests.size());
        const QTemporaryDir folder;
        QVERIFY(writeMember(log, folder));
        const FilesPageRun run(folder.path());
        const auto currentKey = [&run] {
            const auto *const keys = run.part<QTableView>("requestKeys");
            return keys ? keys->currentIndex().data().toString() : QString();
        };
        ETCDSCOPE_SOON(currentKey() == u"/r/1" && run.rowWith("|Transaction|/t put may have run|") >= 0);
        QVERIFY(run.rows("requestTable").value(run.rowWith("Add user")).endsWith(u"|ann|"));
        const auto *const table = run.part<QTableView>("requestTable");
        ETCDSCOPE_SOON(table->columnWidth(RequestModel::User) >
                       table->fontMetrics().horizontalAdvance(u"kube-apiserver-etcd"_s));

        auto *const field = run.part<QLineEdit>("requestFilter");
        field->setText(u"/guard"_s);
        ETCDSCOPE_SOON(run.rowWith("|Transaction|/guard compare, and 1 more (put may have run)|") >= 0);
        field->setText(u"/r/2"_s);
        ETCDSCOPE_SOON(currentKey() == u"/r/2");
        field->setText(u"/lock/b"_s);
        ETCDSCOPE_SOON(currentKey() == u"/lock/b" && run.rowWith("Revoke lease") >= 0);
        field->setText(u"kube"_s);
        ETCDSCOPE_SOON(run.shows("a key, user or other name contains “kube”"));
        field->setText(u"/older"_s);
        ETCDSCOPE_SOON(run.shows("may also have been deleted with its lease"));
    }

    /// ETCDSCOPE_LOG_ROWS=3000000 shows the longest gap with five full segments.
    void aLongLogOpensAtItsEndAndCanBeSearched()
    {
        const int count = std::max(qEnvironmentVariableIntValue("ETCDSCOPE_LOG_ROWS"), 30'000);
        const QTemporaryDir folder;
        {
            made::Log log;
            log.snapshot(100, 2);
            const QByteArray usual = made::put("/usual", "1", "bob");
            for (int i = 1; i <= count; ++i) {
                log.entry(100 + i, 2, i == 7 || i == count ? made::put("/rare", "2", "eve") : usual);
                if (i % (count / 5) == 0 && i < count)
                    log.cut();
            }
            log.state(2, 100 + count);
            QVERIFY(writeMember(log, folder));
        }
        const FilesPageRun run(folder.path());
        QVERIFY(QTest::qWaitFor([&] { return run.part("requestTable") != nullptr; }, 120'000));
        auto *const table = run.part<QTableView>("requestTable");
        const auto has = [table](int position, const QString &key) {
            return table->model()->index(position, RequestModel::Key).data().toString() == key;
        };
        Heartbeat heartbeat;
        heartbeat.start();
        const auto report = [&heartbeat](const char *step) {
            qInfo() << step << heartbeat.longestGap() / 1'000 << "ms";
            heartbeat.reset();
        };
        ETCDSCOPE_SOON(table->model()->rowCount() > count && has(table->model()->rowCount() - 1, u"/rare"_s));
        QScrollBar *const bar = table->verticalScrollBar();
        QVERIFY(bar->maximum() > 0 && bar->value() == bar->maximum());
        report("opening");
        for (int step = 1; step < 10; ++step) {
            bar->setValue(bar->maximum() / 10 * step);
            ETCDSCOPE_SOON(has(table->rowAt(0), u"/usual"_s));
        }
        report("scrolling");
        run.part<QLineEdit>("requestFilter")->setText(u"eve"_s);
        QTest::keyClick(run.part("requestFilter"), Qt::Key_Return);
        QTest::keyClick(table, Qt::Key_Escape);
        QVERIFY(run.shows("The search was stopped") && table->model()->rowCount() > count);
        QTest::keyClick(run.part("requestFilter"), Qt::Key_Return);
        QVERIFY(QTest::qWaitFor([&] { return table->model()->rowCount() < 10; }, 120'000));
        ETCDSCOPE_SOON(run.rows("requestTable").filter(u"|eve|Put|/rare|"_s).size() == 2);
        report("searching");
        run.part<QLineEdit>("requestFilter")->clear();
        ETCDSCOPE_SOON(table->model()->rowCount() > count && has(table->currentIndex().row(), u"/rare"_s));
        report("clearing");
    }
};

ETCDSCOPE_TEST_MAIN(TestRequestList, QApplication)
#include "tst_requestlist.moc"
