// SPDX-License-Identifier: Apache-2.0
#include "core/apps/definitions/apps.h"
#include "core/base/async/foreachcall.h"
#include "core/base/threadclock.h"
#include "core/values/preferences/preferences.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/tables/apppanel.h"
#include "ui/keys/tables/apptablemodel.h"

#include <QApplication>
#include <QJsonObject>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

/// Writes `count` transactions, and waits until the index has the last key of the last one.
void fill(WorkspaceBench &bench, size_t count, const std::function<std::vector<PutStep>(size_t)> &putsOf)
{
    KeySpace &keys = bench.link().keys();
    const QByteArray last = putsOf(count - 1).back().key;
    const auto call = forEachCall(keys.index().find(last) ? 0 : count, 1, qApp, [&](size_t i) {
        const std::vector<PutStep> puts = putsOf(i);
        Transaction transaction;
        transaction.success.assign(puts.begin(), puts.end());
        return withoutValue(keys.store().commit(transaction));
    });
    bench.waitFor([&] { return keys.index().find(last).has_value(); });
}

/// Ten routers of five keys, each with a service of two. The first one names a missing middleware.
std::vector<PutStep> tenRouters(const QByteArray &root, size_t batch)
{
    std::vector<PutStep> puts;
    const auto put = [&](const QByteArray &key, const QByteArray &value) {
        puts.push_back({root + "http/" + key, value, LeaseChoice::detach()});
    };
    put("middlewares/limit/rateLimit/average", "100");
    for (size_t i = 10 * batch; i < 10 * batch + 10; ++i) {
        const QByteArray name = "shop-" + QByteArray::number(i);
        put("routers/" + name + "/entryPoints/0", "web");
        put("routers/" + name + "/middlewares/0", i % 10 == 0 ? "login" : "limit");
        put("routers/" + name + "/priority", "10");
        put("routers/" + name + "/rule", "Host(`" + name + ".test`) && PathPrefix(`/api`)");
        put("routers/" + name + "/service", name);
        put("services/" + name + "/loadBalancer/passHostHeader", "true");
        put("services/" + name + "/loadBalancer/servers/0/url", "http://127.0.0.1:8080");
    }
    return puts;
}

void measureTable(WorkspaceBench &bench, qint64 routers)
{
    KeySpace &keys = bench.link().keys();
    const QByteArray root = "traefik" + QByteArray::number(routers) + '/';
    fill(bench, size_t(routers / 10), [&root](size_t batch) { return tenRouters(root, batch); });
    Apps &apps = Apps::of(keys);
    QWidget window;
    window.resize(900, 700);
    window.show();
    AppPanel panel(keys, false, &window);
    panel.resize(window.size());
    const auto *const model = panel.findChild<AppTableModel *>();
    bench.waitFor([&] { return apps.at(root).has_value(); });
    bench.live(200);

    QJsonObject figures{{u"bench"_s, u"apps"_s}, {u"routers"_s, routers}};
    bench.begin();
    panel.open(root + "http/routers/");
    panel.show();
    figures[u"first_rows_ms"] = bench.waitFor([&] { return model->rowCount() > 0; });
    figures[u"problems_ms"] = bench.waitFor([&] {
        const AppTable &table = *model->table();
        return table.objects == routers && table.problems == routers / 10 && table.unchecked == 0 &&
               table.source.analysis->keys.unread.isEmpty();
    });
    bench.live(500);
    figures[u"gap_ms"] = bench.longestGap();

    const AppAnalysis &shown = *model->table()->source.analysis;
    const qint64 before = threadTime();
    const SharedAnalysis again = AppAnalysis::of(shown.installation, shown.keys, keys.preferences().rules());
    figures[u"analysis_cpu_ms"] = double(threadTime() - before) / 1e6;
    WorkspaceBench::report(figures);
}

/// The search begins when the keys are loaded, so its whole time is counted as added. More services have
/// leases than it may read values.
void measureRecognition(const QString &endpoint)
{
    QElapsedTimer clock;
    clock.start();
    WorkspaceBench bench({endpoint});
    const double opening = double(clock.nsecsElapsed()) / 1e6;
    KeySpace &keys = bench.link().keys();
    qint64 lease = 0;
    const auto granting = keys.leases()->grant(3'600).then(
        qApp, [&lease](const Result<LeaseState> &state) { lease = state.value().id; });
    bench.begin();
    bench.waitFor([&lease] { return lease != 0; });
    fill(bench, 300, [lease](size_t i) {
        return std::vector<PutStep>{
            {"rpc" + QByteArray::number(i) + "/1", "192.0.2.1:9000", LeaseChoice::attach(lease)}};
    });
    bench.live(200);
    bench.begin();
    const Apps &apps = Apps::of(keys);
    const double search = bench.waitFor([&apps] { return !apps.isSearching(); });
    WorkspaceBench::report({{u"bench"_s, u"recognition"_s},
                            {u"open_ms"_s, opening},
                            {u"search_ms"_s, search},
                            {u"added_percent"_s, 100 * search / opening},
                            {u"values"_s, apps.sampledValueCount()},
                            {u"found"_s, apps.installations().size()},
                            {u"gap_ms"_s, bench.longestGap()}});
}

} // namespace

/// Takes the endpoint of an etcd, which it adds its keys to. With `recognition` after it, it measures the
/// search among the keys that are there. Otherwise it measures tables of routers.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    const QString endpoint = QApplication::arguments().value(1);
    if (QApplication::arguments().value(2) == u"recognition") {
        measureRecognition(endpoint);
        return 0;
    }
    WorkspaceBench bench({endpoint});
    bench.begin();
    for (const qint64 routers : {1'000, 10'000})
        measureTable(bench, routers);
}
