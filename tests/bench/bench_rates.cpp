// SPDX-License-Identifier: Apache-2.0
// What it costs to count the writes of a live index, while bench_churn makes them. The time inside the
// counting is measured, because the difference between two runs would be smaller than their noise.
#include "core/analysis/usage/usagenotes.h"
#include "core/analysis/usage/writerates.h"
#include "core/base/async/heartbeat.h"
#include "core/base/steadytime.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/feed/watchedchanges.h"
#include "core/keys/index/keyindex.h"
#include "tests/bench/benchsupport.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QObject>
#include <QProcess>
#include <QStringList>
#include <QTimer>

#include <algorithm>
#include <ctime>
#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

qint64 processorNanoseconds(clockid_t clock)
{
    timespec time{};
    clock_gettime(clock, &time);
    return qint64(time.tv_sec) * 1'000'000'000 + time.tv_nsec;
}

struct RatesBench
{
    KeyIndex index;
    std::unique_ptr<LiveFeed> feed;
    WriteRates rates{'/'};
    Heartbeat heartbeat;
    QElapsedTimer clock;
    QTimer second;
    QProcess writer;
    qint64 counting = 0; // nanoseconds
    qint64 longestCall = 0;
    qint64 processBefore = 0;
    size_t notes = 0;

    template<class Work> void timed(const Work &work)
    {
        const qint64 before = processorNanoseconds(CLOCK_THREAD_CPUTIME_ID);
        work();
        const qint64 took = processorNanoseconds(CLOCK_THREAD_CPUTIME_ID) - before;
        counting += took;
        longestCall = std::max(longestCall, took);
    }

    void start(KeyStore &store, const QStringList &arguments)
    {
        feed = std::make_unique<LiveFeed>(store, index);
        QObject::connect(
            feed.get(), &LiveFeed::changesTaken, feed.get(),
            [this](const WatchedChanges &changes) { timed([&] { rates.add(changes, steadyNow()); }); });
        QObject::connect(&second, &QTimer::timeout, feed.get(), [this] {
            timed([this] { notes = usageNotes({.rates = &rates, .now = steadyNow()}).size(); });
        });
        QObject::connect(feed.get(), &LiveFeed::stateChanged, feed.get(), [this, arguments] {
            if (feed->state() != LiveFeed::State::Live || clock.isValid())
                return;
            writer.start(QCoreApplication::applicationDirPath() + u"/bench_churn"_s, arguments);
            rates.setWatching(true, steadyNow());
            processBefore = processorNanoseconds(CLOCK_PROCESS_CPUTIME_ID);
            second.start(1'000);
            heartbeat.start();
            clock.start();
        });
        QObject::connect(&writer, &QProcess::errorOccurred, feed.get(), [] { QCoreApplication::exit(1); });
        QObject::connect(&writer, &QProcess::finished, feed.get(), [this](int code) { finish(code); });
        feed->start(KeyRange::all());
    }

    void finish(int code)
    {
        const double changes = double(std::max<qint64>(feed->changesSeen(), 1));
        const qint64 process = processorNanoseconds(CLOCK_PROCESS_CPUTIME_ID) - processBefore;
        const WriteRate total = rates.total(steadyNow());
        report({{u"bench"_s, u"rates"_s},
                {u"changes_per_second"_s, changes * 1'000 / double(clock.elapsed())},
                {u"counted_per_second"_s, total.now.writes + total.now.deletes},
                {u"ns_per_change"_s, double(counting) / changes},
                {u"percent_of_a_core_at_10000"_s, double(counting) / changes / 1'000},
                {u"percent_of_the_feed"_s, 100 * double(counting) / double(process - counting)},
                {u"memory_bytes"_s, qint64(rates.memoryUsage())},
                {u"notes"_s, qint64(notes)},
                {u"longest_call_us"_s, longestCall / 1'000},
                {u"longest_gap_us"_s, heartbeat.longestGap()}});
        QCoreApplication::exit(code);
    }
};

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, u"Counts the writes of a live index."_s);
    bench.parser().addOption(
        {u"keys"_s, u"Over how many keys the writes are spread."_s, u"N"_s, u"100000"_s});
    bench.parser().addOption({u"seconds"_s, u"For how long."_s, u"N"_s, u"10"_s});
    RatesBench counter;
    const int code = bench.run([&](KeyStore &store) {
        QStringList arguments{u"--rate=10000"_s};
        for (const QString &option : {u"endpoint"_s, u"keys"_s, u"seconds"_s})
            arguments << u"--"_s + option << bench.parser().value(option);
        counter.start(store, arguments);
    });
    counter.feed.reset();
    return code;
}
