// SPDX-License-Identifier: Apache-2.0
//
// bench_wal FOLDER BYTES: gives a stopped member five full segments of puts with values of that size, which
// its database claims to have applied.
// bench_wal FOLDER: the program opens that data directory, shows its requests, and filters them.
#include "app/window/application.h"
#include "core/base/async/heartbeat.h"
#include "tests/bench/benchsupport.h"
#include "tests/support/madelog.h"
#include "ui/window/frame/mainwindow.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QLineEdit>
#include <QSettings>
#include <QTimer>

#include <chrono>
#include <functional>
#include <sys/resource.h>

using namespace etcdscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

bool inventLog(const QString &folder, qsizetype valueBytes)
{
    constexpr qsizetype segmentBytes = 64'000'000;
    QDir wal(folder + u"/member/wal"_s);
    const auto real = testing::made::Log::readFiles({wal.filePath(wal.entryList({u"*.wal"_s}).value(0))});
    testing::made::Log log(real->facts().memberId, real->facts().clusterId);
    const qint64 term = real->facts().term;
    const QByteArray value(valueBytes, 'v');
    qint64 index = 1'000;
    log.segments.last().clear(); // the first segment was purged
    log.cut();
    while (log.segments.size() < 6 || log.segments.last().size() < segmentBytes) {
        if (log.segments.last().size() >= segmentBytes)
            log.cut();
        ++index;
        log.entry(index, term,
                  testing::made::put("/app/key" + QByteArray::number(index % 100'000), value, "ann"));
        if (index % 8 == 0)
            log.state(term, index);
    }
    log.state(term, index);
    log.names.removeFirst();
    log.segments.removeFirst();

    QFile database(folder + u"/member/snap/db"_s);
    if (!database.open(QIODevice::ReadWrite))
        return false;
    QByteArray bytes = database.readAll();
    const QByteArray name = "consistent_index";
    for (qsizetype at = bytes.indexOf(name); at >= 0; at = bytes.indexOf(name, at + 1))
        qToBigEndian(index, bytes.data() + at + name.size());
    return database.seek(0) && database.write(bytes) == bytes.size() && wal.removeRecursively() &&
           QDir().mkpath(wal.path()) && log.writeTo(wal.path());
}

bool waitUntil(const std::function<bool()> &holds, std::chrono::milliseconds limit = 60s)
{
    QEventLoop loop;
    QTimer poll;
    QObject::connect(&poll, &QTimer::timeout, &loop, [&] {
        if (holds())
            loop.exit(0);
    });
    QTimer::singleShot(limit, &loop, [&loop] { loop.exit(1); });
    poll.start(5ms);
    return loop.exec() == 0;
}

/// Starts the heartbeat when the first paint of a window begins.
class FirstPaint final : public QObject
{
public:
    bool eventFilter(QObject *window, QEvent *event) override
    {
        if (event->type() == QEvent::Paint) {
            window->removeEventFilter(this);
            heartbeat.start();
        }
        return false;
    }

    Heartbeat heartbeat;
};

} // namespace

int main(int argc, char **argv)
{
    if (argc != 2)
        return argc == 3 && inventLog(QString::fromLocal8Bit(argv[1]), QByteArray(argv[2]).toInt()) ? 0 : 2;
    const QApplication application(argc, argv);
    const QTemporaryDir scratch;
    QSettings settings(scratch.filePath(u"window.ini"_s), QSettings::IniFormat);
    CommandLine commandLine;
    commandLine.snapshot = QApplication::arguments().at(1);
    commandLine.workspace = "cluster";
    commandLine.size = {1280, 800};
    commandLine.measure = scratch.filePath(u"unused"_s); // so that nothing of the user's is read
    Application program(commandLine, settings);

    FirstPaint firstPaint;
    program.window().installEventFilter(&firstPaint);
    const Heartbeat &heartbeat = firstPaint.heartbeat;
    QElapsedTimer clock;
    clock.start();
    program.start();
    const auto rows = [&program] {
        const auto *const table = program.window().findChild<QAbstractItemView *>(u"requestTable"_s);
        return table != nullptr && table->isVisible() ? table->model()->rowCount() : 0;
    };
    bool isDone = waitUntil([&] { return rows() > 1'000 && heartbeat.longestGap() > 0; });
    const qint64 firstRows = clock.elapsed();
    const qint64 openingGap = heartbeat.longestGap();
    const int all = rows();
    qint64 filtered = 0;
    if (isDone) {
        waitUntil([] { return false; }, 3s); // the revisions are worked out meanwhile
        clock.start();
        program.window().findChild<QLineEdit *>(u"requestFilter"_s)->setText(u"/app/key123"_s);
        isDone = waitUntil([&] { return rows() > 0 && rows() < all; });
        filtered = clock.elapsed();
    }
    rusage usage = {};
    getrusage(RUSAGE_SELF, &usage);
    if (isDone)
        report({{u"bench"_s, u"wal_window"_s},
                {u"rows"_s, all},
                {u"ms"_s, firstRows},
                {u"filter_ms"_s, filtered},
                {u"peak_kib"_s, qint64(usage.ru_maxrss)},
                {u"opening_gap_us"_s, openingGap},
                {u"longest_gap_us"_s, heartbeat.longestGap()}});
    else
        report({{u"bench"_s, u"wal_window"_s}, {u"error"_s, u"the requests were not shown"_s}});
    return isDone ? 0 : 1;
}
