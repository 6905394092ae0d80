// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/chained.h"
#include "core/base/async/foreachcall.h"
#include "core/history/revisions/keyhistory.h"
#include "core/history/revisions/pastcomparison.h"
#include "core/history/revisions/paststore.h"
#include "tests/bench/benchkeys.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/history/historylist.h"
#include "ui/keys/page/keysworkspace.h"
#include "ui/watch/eventmodel.h"
#include "ui/watch/watchworkspace.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QByteArrayList>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QStringList>
#include <QTimer>

#include <functional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

Call<void> put(KeyStore &store, const QByteArrayList &keys, const QByteArray &value)
{
    Transaction transaction;
    for (const QByteArray &key : keys)
        transaction.success.emplace_back(PutStep{key, value, LeaseChoice::detach()});
    return withoutValue(store.commit(transaction));
}

/// Makes one revision for each number. Returns the last one.
Position write(WorkspaceBench &bench, size_t count, const std::function<QByteArray(size_t)> &key)
{
    KeySpace &keys = bench.link().keys();
    const Position last{keys.feed().position().value + qint64(count)};
    const QByteArray value = QByteArray::number(last.value);
    const auto call =
        forEachCall(count, 32, qApp, [&](size_t i) { return put(keys.store(), {key(i)}, value); });
    bench.waitFor([&] { return keys.feed().position() >= last; });
    return last;
}

/// The Keys page, which belongs to `bench`.
Workspace &showKeysPage(WorkspaceBench &bench)
{
    Workspace *const page = keysWorkspace().make(bench.tab, &bench.tabWidget);
    bench.location.setPage("keys", page);
    bench.tabWidget.resize(1'220, 720);
    page->resize(bench.tabWidget.size());
    bench.tabWidget.show();
    return *page;
}

/// The Summary in its page: 1,000 changes, then the same from too far back for a watch, then with
/// deletions.
void measureSince(WorkspaceBench &bench, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    Workspace &page = showKeysPage(bench);
    page.showItem(ToFolderHistory{.view = ToFolderHistory::View::Summary});
    auto *const field = page.findChild<QLineEdit *>(u"sinceRevision"_s);
    const QWidget *const table = page.findChild<QWidget *>(u"restoreRows"_s);
    field->setText(QString::number(keys.feed().position().value));
    const auto measure = [&](const QString &name) {
        bench.live(300);
        bench.begin();
        emit field->returnPressed();
        figures[QString(name + u"_ms"_s)] = bench.waitFor([table] { return table->isVisible(); });
        bench.live(300);
        figures[u"since_gap_ms"] = std::max(figures[u"since_gap_ms"].toDouble(), bench.longestGap());
    };
    const auto keyOf = [](size_t i) { return benchKey("/app/", qint64(i % 1'000) * 997); };
    write(bench, 1'000, keyOf);
    measure(u"since_near"_s);
    write(bench, 3'000, keyOf);
    measure(u"since_far"_s);
    const Position deleted{keys.feed().position().value + 100};
    const auto call = forEachCall(100, 32, qApp, [&](size_t i) {
        return withoutValue(keys.store().commit({{}, {RemoveStep{KeyRange::single(keyOf(i * 10))}}, {}}));
    });
    bench.waitFor([&] { return keys.feed().position() >= deleted; });
    measure(u"since_deleted"_s);
}

QJsonObject measurePast(WorkspaceBench &bench)
{
    KeySpace &keys = bench.link().keys();
    QJsonObject figures;
    const QByteArray key = "/history/" + QByteArray::number(keys.feed().position().value);
    const Position then = write(
        bench, 10'000, [&](size_t i) { return i * 7'919 % 10'000 < 1'000 ? key : QByteArray("/other"); });
    KeyHistory history(keys.store(), key);
    bench.begin();
    history.start();
    figures[u"history_ms"] = bench.waitFor([&] { return !history.isActive(); });
    figures[u"versions"] = qint64(history.versions().size());

    const Position now = write(bench, 1'000, [](size_t i) { return benchKey("/app/", qint64(i) * 97); });
    KeySpace past(std::make_unique<PastStore>(keys.store(), then), '/');
    bench.begin();
    const PastComparison comparison(keys, past, KeyRange::all(), then, now);
    QObject::connect(&comparison, &PastComparison::finished, qApp, [&](const Result<PastChanges> &changes) {
        figures[u"differences"] = changes ? changes->keys.size() : -1;
    });
    figures[u"differences_ms"] = bench.waitFor([&] { return figures.contains(u"differences"); });

    KeyIndex index('/');
    LiveFeed present(keys.store(), index);
    for (LiveFeed *const feed : {&past.feed(), &present}) {
        bench.begin();
        feed->start(KeyRange::all());
        figures[feed == &present ? u"now_ms" : u"then_ms"] =
            bench.waitFor([feed] { return feed->state() == LiveFeed::State::Live; });
        feed->stop();
    }
    measureSince(bench, figures);
    return figures;
}

/// The time until the first row of a History says what has changed.
double timeOfFirstRows(WorkspaceBench &bench, const QWidget &page)
{
    const auto *const table = page.findChild<QAbstractItemView *>(u"historyTable"_s);
    return bench.waitFor([table] { return table->model()->index(0, 4).data().toString().size() > 1; });
}

/// Writes `count` transactions of `size` keys, 100 a second.
void writeSteadily(WorkspaceBench &bench, int size, int count)
{
    int answered = 0;
    QTimer tick;
    QObject::connect(&tick, &QTimer::timeout, qApp, [&, sent = 0]() mutable {
        if (sent == count || sent > answered + 8)
            return;
        QByteArrayList keys;
        while (keys.size() < size)
            keys += benchKey("/events/", keys.size());
        letFinish(put(bench.link().keys().store(), keys, QByteArray::number(++sent)), &tick,
                  [&answered](const Result<void> &) { ++answered; });
    });
    tick.start(10);
    bench.waitFor([&] { return answered == count; });
}

void finish(Call<void> call)
{
    call.then(qApp, [](const Result<void> &) {});
    while (call.isActive())
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
}

/// Returns the longest time that a write of `other` takes within a second.
double longestWrite(WorkspaceBench &other)
{
    double longest = 0;
    for (const QDeadlineTimer end(1'000); !end.hasExpired();) {
        QElapsedTimer clock;
        clock.start();
        finish(put(other.link().keys().store(), {"/probe"}, "1"));
        longest = std::max(longest, double(clock.nsecsElapsed()) / 1e6);
    }
    return longest;
}

/// Selects 10,000 changes of as many JSON values, of which a tenth have changed again, and waits for the
/// review.
void measureRevert(WorkspaceBench &bench, Workspace &page, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    const auto writeAll = [&keys](size_t hundreds, const QByteArray &value) {
        finish(forEachCall(hundreds, 4, qApp, [&](size_t i) {
            QByteArrayList names;
            while (names.size() < 100)
                names += benchKey("/deploy/", qint64(i) * 100 + names.size());
            return put(keys.store(), names, value);
        }));
    };
    page.showItem(ToFolderHistory{.folder = "/deploy/"});
    writeAll(100, R"({"image":"shop:1.4","replicas":2,"log":"info"})");
    writeAll(100, R"({"image":"shop:1.5","replicas":2,"log":"info"})");
    writeAll(10, R"({"image":"shop:1.5","replicas":4,"log":"info"})");
    HistoryList &list = *page.findChild<HistoryList *>();
    constexpr int rowsOfTransaction = 101;
    bench.waitFor([&list] { return list.model().rowCount() == 210 * rowsOfTransaction; });
    bench.live(300);
    bench.begin();
    list.selectRows(10 * rowsOfTransaction, 110 * rowsOfTransaction - 1);
    QCoreApplication::processEvents();
    page.findChild<QAbstractButton *>(u"historyRevert"_s)->click();
    const QWidget *const confirm = page.findChild<QWidget *>(u"restoreConfirm"_s);
    figures[u"revert_ms"] = bench.waitFor([confirm] { return confirm->isEnabled(); });
    bench.live(500);
    figures[u"revert_gap_ms"] = bench.longestGap();
    page.findChild<QAbstractButton *>(u"restoreCancel"_s)->click();
}

/// History in its pages. It needs an empty cluster.
QJsonObject measureHistory(WorkspaceBench &bench, const QString &endpoint)
{
    KeySpace &keys = bench.link().keys();
    QJsonObject figures;
    write(bench, 2'000,
          [](size_t i) { return i % 2 == 0 ? QByteArray("/f/key") : benchKey("/f/", qint64(i)); });
    Workspace &page = showKeysPage(bench);
    bench.live(300);
    bench.begin();
    page.showItem(ToKey{.key = "/f/key", .show = ToKey::Show::History});
    figures[u"key_rows_ms"] = timeOfFirstRows(bench, page);
    page.showItem(ToKey{.key = "/f/key"});
    {
        WorkspaceBench fresh({endpoint}); // it has seen no change
        Workspace &freshPage = showKeysPage(fresh);
        fresh.live(300);
        fresh.begin();
        freshPage.showItem(ToFolderHistory{.folder = "/f/"});
        figures[u"folder_rows_ms"] = timeOfFirstRows(fresh, freshPage);
    }
    measureRevert(bench, page, figures);

    const auto writeLarge = [&keys, large = QByteArray(10'000, 'x')](size_t count) {
        finish(forEachCall(count, 32, qApp, [&](size_t i) {
            return put(keys.store(), {benchKey("/large/", qint64(i % 100))}, large);
        }));
    };
    writeLarge(10'000);
    bench.waitFor([&] { return bench.link().pulse().status()->databaseInUse > 100'000'000; });
    figures[u"quiet_write_ms"] = longestWrite(bench);
    writeLarge(3'000);
    bench.live(1'000);
    page.showItem(ToFolderHistory{.folder = "/large/"});
    figures[u"held_write_ms"] = longestWrite(bench);

    page.showItem(ToFolderHistory{.folder = "/events/"});
    bench.begin();
    writeSteadily(bench, 100, 1'080);
    writeSteadily(bench, 10, 500); // the oldest rows are dropped meanwhile
    figures[u"rows_gap_ms"] = bench.longestGap();
    bench.live(500);
    bench.begin();
    page.findChild<QLineEdit *>(u"sinceFilter"_s)->setText(u"1"_s); // it matches most changes
    const QWidget *const progress = page.findChild<QWidget *>(u"historySearch"_s);
    bench.waitFor([progress] { return progress->isVisible(); });
    figures[u"search_ms"] = bench.waitFor([progress] { return !progress->isVisible(); });
    figures[u"search_gap_ms"] = bench.longestGap();
    figures[u"rows"] = page.findChild<QAbstractItemView *>(u"historyTable"_s)->model()->rowCount();
    return figures;
}

/// Writes 10,000 changes a second, in transactions of 100, into an open list that is being recorded.
QJsonObject measureWatch(WorkspaceBench &bench, qint64 events, const QString &path)
{
    WatchWorkspace workspace(bench.openTabs, bench.session, bench.actions);
    workspace.resize(1'220, 720);
    workspace.show();
    const Watcher &watcher = workspace.watch(bench.link(), {});
    workspace.record(path);
    bench.live(500);

    QJsonObject figures;
    qint64 sent = 0;
    qint64 answered = 0;
    QElapsedTimer clock;
    QTimer tick;
    QObject::connect(&tick, &QTimer::timeout, qApp, [&] {
        while (sent < std::min({events, clock.elapsed() * 10, answered + 1'600})) {
            QByteArrayList keys;
            while (keys.size() < 100)
                keys += benchKey("/app/", sent++ % 10'000);
            letFinish(
                put(bench.link().keys().store(), keys, QByteArray::number(sent).rightJustified(90, '.')),
                &tick, [&](const Result<void> &) { answered += 100; });
        }
    });
    clock.start();
    tick.start(5);
    bench.begin();
    double written = 0;
    for (int quarter = 1; quarter <= 4; ++quarter) {
        written = bench.waitFor([&] { return answered >= events * quarter / 4; });
        figures[u"mib_%1"_s.arg(quarter)] = WorkspaceBench::peakMebibytes();
    }
    const auto *const model = workspace.findChild<EventModel *>();
    figures[u"behind_ms"] = bench.waitFor([&, end = QDeadlineTimer(10'000)] {
        return model->numberAt(model->rowCount() - 1) + 1 >= events || end.hasExpired();
    }) - written;
    figures[u"events_per_second"] = double(events) * 1'000 / written;
    figures[u"missing"] = events - watcher.count();
    figures[u"longest_gap_ms"] = bench.longestGap();

    tick.stop();
    bench.begin();
    workspace.findChild<QLineEdit *>(u"eventFilter"_s)->setText(u"@value ~ .1000 or status = down"_s);
    figures[u"filter_ms"] = bench.waitFor([&] { return !model->isSearching(); });
    figures[u"filter_gap_ms"] = bench.longestGap();
    return figures;
}

} // namespace

/// Takes an endpoint, then "past", "history", or a name, a number of events and the file to record them in.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList words = QApplication::arguments();
    WorkspaceBench bench({words.value(1)});
    QJsonObject figures = words.value(2) == u"past" ? measurePast(bench)
                          : words.value(2) == u"history"
                              ? measureHistory(bench, words.value(1))
                              : measureWatch(bench, words.value(3).toLongLong(), words.value(4));
    figures[u"bench"] = words.value(2);
    WorkspaceBench::report(figures);
}
