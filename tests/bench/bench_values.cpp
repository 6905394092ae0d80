// SPDX-License-Identifier: Apache-2.0
// How long a search in all values of a cluster takes once its keys are loaded, and what it costs the event
// loop.
#include "core/base/async/heartbeat.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"
#include "core/keys/query/querysearch.h"
#include "tests/bench/benchsupport.h"

#include <QTimer>

#include <optional>

using namespace etcdscope;

namespace {

struct Search
{
    KeyIndex index;
    LiveFeed feed;
    QuerySearch search;
    Heartbeat heartbeat;
    QElapsedTimer clock;

    Search(KeyStore &store, const QString &text)
        : feed(store, index)
        , search(store, index, feed, nullptr)
    {
        QObject::connect(&search, &QuerySearch::resultsOrStateChanged, &search, [this] { report(); });
        QObject::connect(&feed, &LiveFeed::stateChanged, &search, [this, text] {
            if (feed.state() != LiveFeed::State::Live || clock.isValid())
                return;
            heartbeat.start();
            clock.start();
            search.start(Query({.pattern = {text}, .inValues = true}), {});
        });
        feed.start(KeyRange::all());
    }

    void report()
    {
        if (search.state() == QuerySearch::State::Reading)
            return;
        search.disconnect();
        etcdscope::report({{QStringLiteral("bench"), QStringLiteral("values")},
                           {QStringLiteral("searched"), search.tally().searched},
                           {QStringLiteral("matches"), search.rowCount()},
                           {QStringLiteral("ms"), clock.elapsed()},
                           {QStringLiteral("longest_gap_us"), heartbeat.longestGap()}});
        const int code = search.state() == QuerySearch::State::Complete ? 0 : 1;
        QTimer::singleShot(0, qApp, [code] { QCoreApplication::exit(code); });
    }
};

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, QStringLiteral("Searches all values of a cluster."));
    bench.parser().addOption({QStringLiteral("text"), QStringLiteral("Plain text, or a condition."),
                              QStringLiteral("TEXT"), QStringLiteral("x")});
    std::optional<Search> search;
    // It has to end before the store, and not inside its own signal.
    QObject::connect(&application, &QCoreApplication::aboutToQuit, &application,
                     [&search] { search.reset(); });
    return bench.run(
        [&](KeyStore &store) { search.emplace(store, bench.parser().value(QStringLiteral("text"))); });
}
