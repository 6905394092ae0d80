// SPDX-License-Identifier: Apache-2.0
// What the write-ahead log adds to one save: saves with a journal on disk, in turn with saves with one in
// memory. Then how long the review of a save takes to appear.
#include "core/base/async/chained.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/keywriter.h"
#include "core/values/content/secrets/secretrules.h"
#include "tests/bench/benchsupport.h"
#include "tests/bench/keptwork.h"
#include "tests/bench/workspacebench.h"
#include "ui/keys/editor/savesheet.h"
#include "ui/workspace/writetarget.h"

#include <QApplication>
#include <QPushButton>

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

/// From asking for the save sheet until it is painted and can be confirmed. The value is 100 KiB of JSON with
/// passwords, in which every hundredth port changes.
void measureReview(const QString &endpoint)
{
    QByteArray before = "{\n";
    for (int i = 0; before.size() < 100 * 1024; ++i) {
        before += "  \"service" + QByteArray::number(i) +
                  "\": {\n    \"port\": " + QByteArray::number(8'000 + i) +
                  ",\n    \"password\": \"hunter2\"\n  },\n";
    }
    before += "  \"last\": true\n}\n";
    const Entry entry{.key = "bench/review.json", .value = before, .modRevision = 1};
    const Write write = Write::save(entry, before.replace("00,\n", "01,\n"));
    WorkspaceBench bench({endpoint});
    WriteTarget target(bench.session);
    SaveSheet sheet(target, bench.link().keys());
    sheet.resize(640, 680);
    const auto *const confirm = sheet.findChild<QPushButton *>(QStringLiteral("saveConfirm"));
    bench.begin();
    sheet.show();
    sheet.present(write, {.key = entry.key, .secrets = std::make_shared<const SecretRules>()}, {});
    report({{QStringLiteral("bench"), QStringLiteral("save_review")},
            {QStringLiteral("ms"), bench.waitFor([confirm] { return confirm->isEnabled(); })}});
}

} // namespace

int main(int argc, char **argv)
{
    QApplication application(argc, argv);
    StoreBench bench(application, QStringLiteral("Saves one key, with and without a journal on disk."));
    Saves saves;
    const int status = bench.run([&](KeyStore &store) { saves.start(store); });
    if (status == 0)
        measureReview(bench.parser().value(QStringLiteral("endpoint")));
    return status;
}
