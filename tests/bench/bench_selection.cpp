// SPDX-License-Identifier: Apache-2.0
//
// Ctrl+A in the Keys workspace, a Ctrl+click that takes one row out, and Delete until its sheet has counted
// the keys. Then Back to a search, a key and the folder, each until it is painted. Takes the endpoint of a
// cluster whose keys are all directly in /flat/. Deletes nothing.
#include "core/models/keytreemodel.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/text/format.h"
#include "ui/workspace/tablocation.h"

#include <QAction>
#include <QPushButton>
#include <QTest>
#include <QTimer>

#include <algorithm>
#include <ctime>
#include <utility>

using namespace etcdscope;

namespace {

/// Of this thread, whatever else the machine does.
double processorMilliseconds()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return double(time.tv_sec) * 1e3 + double(time.tv_nsec) / 1e6;
}

} // namespace

int main(int argc, char *argv[])
{
    const QApplication application(argc, argv);
    WorkspaceBench bench({QApplication::arguments().last()});
    KeysWorkspace page(bench.tab);
    page.resize(1'280, 800);
    page.show();
    bench.location.setPage("keys", &page);
    KeySpaceView &view = page.openView();
    KeyTreeView &tree = view.tree();
    const qint64 keys = bench.link().keys().index().keyCount();
    tree.expand(tree.keys().indexOfDirectory(QByteArrayView("/flat/")));
    const QModelIndex middle = tree.indexOnLine(tree.lineCount() / 2);
    tree.setCurrentIndex(middle.siblingAtRow(middle.row() - 1));
    tree.scrollTo(middle, QAbstractItemView::PositionAtCenter);
    bench.begin();
    bench.live(1'000);

    // The processor time between two turns of the event loop is the stall that a quiet machine would have.
    double lastTurn = 0;
    double longestTurn = 0;
    QTimer turns;
    QObject::connect(&turns, &QTimer::timeout, &turns, [&] {
        const double now = processorMilliseconds();
        longestTurn = std::max(longestTurn, now - std::exchange(lastTurn, now));
    });
    turns.start(1);

    QJsonObject figures{{QStringLiteral("bench"), QStringLiteral("selection")},
                        {QStringLiteral("keys"), keys}};
    double longestGap = 0;
    const auto measure = [&](const QString &name, const std::function<void()> &act) {
        bench.begin();
        longestTurn = 0;
        lastTurn = processorMilliseconds();
        act();
        bench.live(300);
        longestGap = std::max(longestGap, bench.longestGap());
        figures.insert(name + QStringLiteral("_gap_ms"), bench.longestGap());
        figures.insert(name + QStringLiteral("_cpu_gap_ms"), longestTurn);
    };
    measure(QStringLiteral("select_all"), [&] { QTest::keyClick(&tree, Qt::Key_A, Qt::ControlModifier); });
    measure(QStringLiteral("row_out"), [&] {
        QTest::mouseClick(tree.viewport(), Qt::LeftButton, Qt::ControlModifier,
                          tree.visualRect(middle).center());
    });
    measure(QStringLiteral("count"), [&] {
        view.findChild<QAction *>(QStringLiteral("keys.delete"))->trigger();
        const auto *const reading = view.findChild<QWidget *>(QStringLiteral("bulkDeleteReading"));
        figures.insert(QStringLiteral("count_ms"), bench.waitFor([reading] { return reading->isHidden(); }));
    });
    if (!view.findChild<QPushButton *>(QStringLiteral("bulkDeleteConfirm"))
             ->text()
             .contains(formatNumber(keys - 1)))
        qFatal("Delete has not counted all keys but one");
    figures.insert(QStringLiteral("longest_gap_ms"), longestGap);

    const auto keyOnLine = [&tree](int line) { return tree.targetAt(tree.indexOnLine(line)).bytes; };
    const QByteArray first = keyOnLine(1);
    const QByteArray last = keyOnLine(tree.lineCount() - 1);
    view.goToKey(keyOnLine(2));
    bench.live(500);
    measure(QStringLiteral("click"), [&] {
        QTest::mouseClick(tree.viewport(), Qt::LeftButton, {}, tree.visualRect(tree.indexOnLine(3)).center());
    });
    view.navigator().goToFolder("/flat/");
    bench.live(500);
    view.goToKey(first);
    view.showQuery({.pattern = {QStringLiteral("77")}});
    bench.live(500);
    view.goToKey(last);
    bench.live(500);
    double slowestBack = 0;
    for (const char *const place : {"search", "key", "folder"}) {
        bench.begin();
        const double processorTime = processorMilliseconds();
        view.navigator().tab().backAction()->trigger();
        const double time = bench.waitFor([] { return true; });
        slowestBack = std::max(slowestBack, time);
        figures.insert(QStringLiteral("back_to_%1_ms").arg(QLatin1String(place)), time);
        figures.insert(QStringLiteral("back_to_%1_cpu_ms").arg(QLatin1String(place)),
                       processorMilliseconds() - processorTime);
        bench.live(500);
    }
    if (view.currentTarget().bytes != "/flat/")
        qFatal("Back has not led to the folder");
    figures.insert(QStringLiteral("slowest_back_ms"), slowestBack);
    WorkspaceBench::report(figures);
    return 0;
}
