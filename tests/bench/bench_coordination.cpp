// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/chained.h"
#include "core/coordination/lockobserver.h"
#include "tests/bench/workspacebench.h"
#include "ui/coordination/leases/leasesworkspace.h"
#include "ui/coordination/locks/locksworkspace.h"

#include <QAbstractItemModel>
#include <QApplication>
#include <QByteArrayList>
#include <QElapsedTimer>
#include <QScrollBar>
#include <QStringList>
#include <QTimer>
#include <QVariant>

#include <algorithm>
#include <functional>
#include <map>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Grants the leases 1 to `count` that do not exist yet, and writes their keys.
void fill(WorkspaceBench &bench, int count, const std::function<QByteArrayList(int lease)> &keysOf)
{
    int open = 0;
    for (int id = 1; id <= count; ++id) {
        ++open;
        letFinish(bench.link().leases()->grant(3'600, id), &bench.session,
                  [&, id](const Result<LeaseState> &lease) {
                      Transaction puts;
                      for (const QByteArray &key : lease ? keysOf(id) : QByteArrayList())
                          puts.success.push_back(PutStep{.key = key, .lease = LeaseChoice::attach(id)});
                      letFinish(bench.link().keys().store().commit(puts), &bench.session,
                                [&open](const auto &) { --open; });
                  });
        bench.waitFor([&] { return open < (id < count ? 32 : 1); });
    }
    bench.live(3'000);
}

void measureLeases(WorkspaceBench &bench, int count)
{
    LeasesWorkspace workspace(bench.session, bench.actions);
    workspace.resize(1'220, 720);
    auto *const list = workspace.findChild<GroupedList *>();
    const LeaseBoard &board = *bench.link().leaseBoard();
    std::map<qint64, int> calls; // in each second
    QElapsedTimer clock;
    clock.start();
    QObject::connect(&bench.session.network(), &NetworkAccess::operationStarted, &workspace,
                     [&] { ++calls[clock.elapsed() / 1'000]; });

    bench.begin();
    QTimer::singleShot(0, &workspace, &QWidget::show);
    const double first = bench.waitFor([&] {
        const auto rows = list->onScreen();
        return !rows.empty() && board.find(rows.front().toLongLong())->clock.granted() > 0;
    });
    const double all = bench.waitFor([&] { return board.isListed() && list->model()->rowCount() > count; });
    const double timed = bench.waitFor([&] {
        return std::ranges::all_of(board.all(),
                                   [](const auto &one) { return one.second.clock.granted() > 0; });
    });
    calls.clear(); // only the first reading of each lease is exempt from the limits
    clock.restart();
    list->select("100");
    for (int step = 1; step <= 40; ++step) { // new rows all the time are the worst case
        list->verticalScrollBar()->setValue(step * 20);
        bench.live(500);
    }
    int total = 0;
    int most = 0;
    for (const auto &[second, number] : calls) {
        total += number;
        most = std::max(most, number);
    }
    WorkspaceBench::report({{u"bench"_s, u"leases_%1"_s.arg(count)},
                            {u"first_rows_ms"_s, first},
                            {u"all_ms"_s, all},
                            {u"timed_ms"_s, timed},
                            {u"longest_gap_ms"_s, bench.longestGap()},
                            {u"calls_a_second"_s, total * 1'000.0 / double(clock.elapsed())},
                            {u"most_calls_in_a_second"_s, most}});
}

void measureLocks(WorkspaceBench &bench, int count)
{
    LocksWorkspace workspace(bench.session, bench.actions);
    workspace.resize(1'220, 720);
    const QAbstractItemModel &rows = *workspace.findChild<GroupedList *>()->model();
    bench.begin();
    QTimer::singleShot(0, &workspace, &QWidget::show);
    const double found = bench.waitFor([&] { return rows.rowCount() > count; });
    bench.live(1'000);
    const double gap = bench.longestGap();

    // This counts from before the release is sent, so the event is younger.
    const auto &locks = bench.link().lockObserver()->locks();
    const ObservedLock &first =
        std::ranges::find_if(locks, [](const auto &one) { return one.second.queue.size() > 1; })->second;
    const QVariant holder = rows.index(1, 1).data();
    bench.begin();
    letFinish(bench.link().leases()->revoke(first.queue.front().contender.lease), &workspace);
    const double next = bench.waitFor([&] { return rows.index(1, 1).data() != holder; });
    WorkspaceBench::report({{u"bench"_s, u"locks"_s},
                            {u"keys"_s, bench.link().keys().index().keyCount()},
                            {u"found_ms"_s, found},
                            {u"longest_gap_ms"_s, std::max(gap, bench.longestGap())},
                            {u"next_holder_ms"_s, next}});
}

} // namespace

/// Measures the Leases and Locks workspaces, or fills a cluster for that.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList words = QApplication::arguments();
    if (words.size() != 4)
        qFatal("usage: bench_coordination ENDPOINT fill-leases|fill-services|leases|fill-locks|locks COUNT");
    WorkspaceBench bench({words[1]});
    const int count = words[3].toInt();
    if (words[2] == u"leases") {
        measureLeases(bench, count);
    } else if (words[2] == u"locks") {
        measureLocks(bench, count);
    } else if (words[2] == u"fill-locks") {
        fill(bench, 3 * count, [count](int lease) {
            return QByteArrayList{etcdLockKey("/jobs/" + QByteArray::number(lease % count), lease)};
        });
    } else if (words[2] == u"fill-services") { // ten keys on each lease
        fill(bench, count, [](int lease) {
            QByteArrayList keys;
            for (int i = 0; i < 10; ++i)
                keys += "/services/" + QByteArray::number(lease) + "/key" + QByteArray::number(i);
            return keys;
        });
    } else {
        fill(bench, count, [](int lease) {
            QByteArrayList keys;
            for (int i = 0; i <= (lease - 1) % 100; ++i)
                keys += "/services/" + QByteArray::number(lease * 7'919 % 100'003) + "/key" +
                        QByteArray::number(i);
            return keys;
        });
    }
}
