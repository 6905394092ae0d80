// SPDX-License-Identifier: Apache-2.0
//
// Times everyday tasks on the cluster that the part slowlink of tests/bench/run has filled.
#include "core/cluster/access/accountbook.h"
#include "core/coordination/leaseboard.h"
#include "core/edit/writes/bulk/bulktargets.h"
#include "core/edit/writes/openkey.h"
#include "core/history/revisions/keyhistory.h"
#include "core/keys/feed/rowdetails.h"
#include "core/keys/query/query.h"
#include "core/keys/query/querysearch.h"
#include "core/models/keytreemodel.h"
#include "tests/bench/benchkeys.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/page/keyspaceview.h"
#include "ui/keys/tree/keytreeview.h"

#include <QApplication>
#include <QJsonObject>
#include <QStringList>

#include <algorithm>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

void require(bool holds, const char *complaint)
{
    if (!holds)
        qFatal("%s", complaint);
}

void measureBrowsing(WorkspaceBench &bench, QJsonObject &figures)
{
    KeySpaceView view(bench.tab, bench.link());
    view.resize(1'280, 800);
    view.show();
    bench.live(1'000);
    const KeyTreeModel &model = view.tree().keys();
    const QByteArray folder = "/app/svc000/inst000/";
    const auto hasValues = [&, directory = view.keys().index().findDirectory(folder)] {
        for (const RowSpan &rows : model.visibleRows().value_or(std::vector<RowSpan>())) {
            if (rows.directory == directory)
                return model.details()->value(benchKey("/app/", rows.last)) != nullptr;
        }
        return false;
    };
    bench.begin();
    view.openDirectory(folder, false);
    figures[u"screen_ms"] = bench.waitFor(hasValues) - RowDetails::restTime;

    for (const qint64 row : {1, 2}) { // the first click also builds the editor
        const QByteArray key = benchKey("/app/", row);
        bench.live(1'000);
        bench.begin();
        view.tree().reveal(key);
        figures[u"listed_key_ms"] =
            bench.waitFor([&] { return view.current().key() == key && view.current().hasValue(); });
    }
}

void measureLookUps(WorkspaceBench &bench, QJsonObject &figures)
{
    KeyHistory history(bench.link().keys().store(), "/history");
    bench.begin();
    history.start();
    figures[u"versions_ms"] = bench.waitFor([&] { return !history.isActive(); });
    require(history.versions().size() == 200, "versions are missing");

    AccountBook book(*bench.link().access(), [] { return QByteArray(); });
    bench.begin();
    book.reload();
    figures[u"access_ms"] = bench.waitFor([&] { return book.readAt() != 0 || book.error(); });
    require(!book.accounts().users.empty(), "the users are missing");
}

void measureRename(WorkspaceBench &bench, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    const auto mapping = BulkMapping::renamed("/old/", "/new/");
    const auto preview =
        keys.bulk().preview(BulkScope({BulkPart::directory("/old/", '/')}), BulkKind::Rename);
    bench.begin();
    preview->start();
    const double previewed = bench.waitFor([&] { return preview->state() != BulkPreview::State::Reading; });
    require(preview->state() == BulkPreview::State::Ready, "the preview has failed");

    BulkTargets targets(keys.store(), preview->plan(), mapping);
    bool isChecked = false;
    QObject::connect(&targets, &BulkTargets::finished, &targets, [&isChecked] { isChecked = true; });
    targets.start();
    figures[u"targets_ms"] = bench.waitFor([&] { return isChecked; }) - previewed;
    require(!targets.error(), "the new names were not checked");

    const BulkRun *const run = keys.bulk().copy(preview->plan(), mapping, BulkKind::Rename, {}, false);
    figures[u"rename_ms"] = bench.waitFor([run] { return !run->isActive(); });
    require(run->count(BulkRun::Outcome::Done) == run->total(), "keys were not renamed");
}

/// Opens up to eight keys while all values are being searched.
void measureClicks(WorkspaceBench &bench, QJsonObject &figures)
{
    KeySpace &keys = bench.link().keys();
    QuerySearch search(keys.store(), keys.index(), keys.feed(), nullptr);
    search.start(Query({.pattern = {u"needle"_s}, .inValues = true}), {});
    OpenKey key(keys);
    double slowest = 0;
    bench.live(2'000);
    for (int click = 1; click <= 8 && search.state() == QuerySearch::State::Reading; ++click) {
        bench.begin();
        key.open(benchKey("/app/", qint64(click) * 10'000));
        slowest = std::max(slowest, bench.waitFor([&] { return key.state() != OpenKey::State::Reading; }));
        require(key.hasValue(), "a key was not read");
        bench.live(700);
    }
    require(slowest > 0 && !search.error(), "the search has ended early");
    figures[u"click_ms"] = slowest;
}

void measureLeases(WorkspaceBench &bench, QJsonObject &figures)
{
    LeaseBoard &board = *bench.link().leaseBoard();
    const auto hasTime = [](const auto &lease) { return lease.second.clock.granted() > 0; };
    bench.begin();
    board.setListing(true);
    figures[u"leases_ms"] =
        bench.waitFor([&] { return std::ranges::count_if(board.all(), hasTime) == 1'000; });
}

} // namespace

/// Takes the name of the line, the endpoint, and "tasks", "leases", or "ssh" with a host.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QStringList words = QApplication::arguments();
    const QString part = words.value(3);
    WorkspaceBench bench({words.value(2)},
                         {.kind = part == u"ssh" ? TunnelSettings::Kind::Ssh : TunnelSettings::Kind::None,
                          .host = words.value(4)});
    QJsonObject figures{{u"bench"_s, words.value(1)}, {u"first_rows_ms"_s, bench.firstRowsTime}};
    if (part == u"leases") {
        measureLeases(bench, figures);
    } else if (part == u"ssh") {
        measureClicks(bench, figures);
    } else {
        measureBrowsing(bench, figures);
        measureLookUps(bench, figures);
        measureClicks(bench, figures);
        bench.live(2'000); // the rest of the search is still arriving
        measureRename(bench, figures);
    }
    WorkspaceBench::report(figures);
}
