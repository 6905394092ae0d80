// SPDX-License-Identifier: Apache-2.0
//
// Ten seconds of typing with 64 MiB of change history, and with none. Needs no cluster. Given the path of a
// work file, it only stores that history there, so that a start with `--measure` can be compared too.
#include "tests/bench/keptwork.h"

#include <QEventLoop>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTimer>

#include <ctime>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

struct Cost
{
    double bytes = 0;
    double cpuMs = 0;
};

Cost costSoFar()
{
    QFile io(u"/proc/self/io"_s);
    if (!io.open(QIODevice::ReadOnly))
        qFatal("this system does not count written bytes");
    return {.bytes = io.readAll().simplified().split(' ').value(3).toDouble(), // wchar
            .cpuMs = 1'000.0 * double(std::clock()) / CLOCKS_PER_SEC};
}

void runFor(int milliseconds)
{
    QEventLoop loop;
    QTimer::singleShot(milliseconds, &loop, &QEventLoop::quit);
    loop.exec();
}

void saveNow(WorkKeeper &keeper)
{
    QEventLoop loop;
    const auto saving = keeper.save().then(&loop, [&loop](const Result<void> &saved) {
        if (!saved)
            qFatal("%s", qPrintable(saved.error().detail));
        loop.quit();
    });
    loop.exec();
}

void waitUntilKept(const PendingChanges &pending)
{
    while (!pending.drafts().isKept())
        runFor(10);
}

void fill(Journal &journal)
{
    const RunTag tag = journal.newRun();
    for (int i = 0; !journal.find(tag.id) || journal.find(tag.id)->missing == 0; ++i) {
        const Entry former{.key = "/old/" + QByteArray::number(i),
                           .value = QByteArray("a line\n").repeated(600),
                           .modRevision = 2};
        journal.add({Write::remove(former)}, tag, {3});
    }
}

Cost typingCost(bool hasHistory, MemoryWorkKeys::State keychain)
{
    KeptWork work;
    work.keys.state = keychain;
    waitUntilKept(work.pending);
    if (hasHistory)
        fill(work.journal);
    Draft draft{.key = "/typed", .base = {}, .isNew = true, .value = QByteArray("a line\n").repeated(600)};
    work.pending.updateEdit(draft);
    saveNow(*work.keeper);
    const Cost before = costSoFar();
    for (int stroke = 0; stroke < 100; ++stroke) {
        draft.value += 'x';
        work.pending.updateEdit(draft);
        runFor(100);
    }
    saveNow(*work.keeper);
    const Cost after = costSoFar();
    return {.bytes = after.bytes - before.bytes, .cpuMs = after.cpuMs - before.cpuMs};
}

void storeHistory(const QString &path)
{
    Journal journal;
    Preferences preferences;
    PendingChanges pending(journal, preferences);
    TemplateStore templates;
    WorkKeeper keeper(pending, journal, templates, path);
    keeper.keepSecrets();
    keeper.start();
    waitUntilKept(pending);
    fill(journal);
    saveNow(keeper);
}

} // namespace

int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    if (argc > 1) {
        storeHistory(QCoreApplication::arguments().last());
        return 0;
    }
    for (const auto keychain : {MemoryWorkKeys::State::Open, MemoryWorkKeys::State::Absent}) {
        const Cost none = typingCost(false, keychain);
        const Cost full = typingCost(true, keychain);
        const QJsonObject figures{{u"bench"_s, u"typing_with_history"_s},
                                  {u"keychain"_s, keychain == MemoryWorkKeys::State::Open},
                                  {u"bytes"_s, full.bytes},
                                  {u"bytes_ratio"_s, full.bytes / none.bytes},
                                  {u"cpu_ms"_s, full.cpuMs},
                                  {u"cpu_ratio"_s, full.cpuMs / none.cpuMs}};
        std::puts(QJsonDocument(figures).toJson(QJsonDocument::Compact).constData());
    }
    return 0;
}
