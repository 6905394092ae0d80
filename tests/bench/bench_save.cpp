// SPDX-License-Identifier: Apache-2.0
// What the write-ahead log adds to one save: saves with a journal on disk, in turn with saves with one in
// memory.
#include "core/base/chained.h"
#include "core/edit/guard/writeguard.h"
#include "core/edit/keywriter.h"
#include "tests/bench/benchsupport.h"
#include "tests/bench/keptwork.h"

#include <algorithm>
#include <array>
#include <vector>

using namespace etcdscope;

namespace {

struct Saves
{
    static constexpr size_t count = 100; // of each kind

    KeptWork work;
    Journal inMemory;
    WriteGuard guard;
    std::array<std::unique_ptr<KeyWriter>, 2> writers; // on disk, in memory
    std::array<std::vector<double>, 2> times;          // milliseconds
    Entry seen{.key = "bench/save-" + QByteArray::number(QCoreApplication::applicationPid())};
    QElapsedTimer clock;

    void start(KeyStore &store)
    {
        writers = {std::make_unique<KeyWriter>(store, work.journal, guard),
                   std::make_unique<KeyWriter>(store, inMemory, guard)};
        save(1);
    }

    void save(size_t kind)
    {
        const QByteArray value = QByteArray::number(seen.modRevision).leftJustified(1'024, 'v');
        KeyWriter &writer = *writers[kind];
        clock.start();
        letFinish(writer.outcomeOf(writer.start(Write::save(seen, value))), &writer,
                  [this, kind, value](const Result<WriteOutcome> &outcome) {
                      times[kind].push_back(double(clock.nsecsElapsed()) / 1e6);
                      if (outcome->kind != WriteOutcome::Kind::Done)
                          return QCoreApplication::exit(1);
                      seen.value = value;
                      seen.modRevision = outcome->position.value;
                      if (times[0].size() == count)
                          return end();
                      // A person saves so seldom that the log has been removed, and has to be created again.
                      letFinish(work.keeper->save(), work.keeper.get(),
                                [this, kind](const Result<void> &) { save(1 - kind); });
                  });
    }

    void end()
    {
        for (std::vector<double> &some : times)
            std::ranges::sort(some);
        report({{QStringLiteral("bench"), QStringLiteral("safe_save")},
                {QStringLiteral("on_disk_ms"), times[0][count / 2]},
                {QStringLiteral("on_disk_longest_ms"), times[0].back()},
                {QStringLiteral("in_memory_ms"), times[1][count / 2]},
                {QStringLiteral("added_ms"), times[0][count / 2] - times[1][count / 2]}});
        QCoreApplication::exit(0);
    }
};

} // namespace

int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, QStringLiteral("Saves one key, with and without a journal on disk."));
    Saves saves;
    return bench.run([&](KeyStore &store) { saves.start(store); });
}
