// SPDX-License-Identifier: Apache-2.0
// Saves one key many times, and imports 10,000 keys, in a live session over one transport.
#include "core/connections/session/session.h"
#include "core/transfer/copyrun.h"
#include "core/transfer/survey.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTimer>

#include <algorithm>
#include <cstdio>
#include <ctime>
#include <functional>

using namespace etcdscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int saveCount = 500;
constexpr int importedKeys = 10'000;

void waitUntil(const std::function<bool()> &condition)
{
    const QDeadlineTimer patience(300'000);
    while (!condition()) {
        if (patience.hasExpired())
            qFatal("the benchmark has waited in vain");
        QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }
}

/// Prints the time, the CPU time and the requests of `work`, each divided by `repeats`.
void measure(Session &session, const QString &name, int repeats, const std::function<void()> &work)
{
    int requests = 0;
    const QObject context;
    QObject::connect(&session.network(), &NetworkAccess::operationStarted, &context, [&] { ++requests; });
    QElapsedTimer clock;
    clock.start();
    const std::clock_t before = std::clock();
    for (int i = 0; i < repeats; ++i)
        work();
    const QJsonObject figures{{u"bench"_s, name},
                              {u"ms"_s, double(clock.nsecsElapsed()) / 1e6 / repeats},
                              {u"cpu_ms"_s, 1e3 * double(std::clock() - before) / CLOCKS_PER_SEC / repeats},
                              {u"requests"_s, double(requests) / repeats}};
    std::puts(QJsonDocument(figures).toJson(QJsonDocument::Compact).constData());
}

void save(KeySpace &keys, Entry &seen)
{
    const QByteArray value = QByteArray::number(seen.modRevision).leftJustified(1'024, 'v');
    const Write write = seen.modRevision == 0 ? Write::create(seen.key, value) : Write::save(seen, value);
    Call<WriteOutcome> call = keys.writer().outcomeOf(keys.writer().start(write));
    call.then(&keys, [&](const Result<WriteOutcome> &outcome) {
        if (outcome->kind != WriteOutcome::Kind::Done)
            qFatal("the save failed");
        seen.value = value;
        seen.modRevision = outcome->position.value;
    });
    waitUntil([&call] { return !call.isActive(); });
}

void importFile(KeySpace &keys, const QString &path)
{
    const Survey survey({.file = path}, nullptr, keys, {}, Survey::Extent::Source);
    waitUntil([&survey] { return !survey.isActive(); });
    CopyRun run({.source = survey.choice(), .previewedAt = survey.startedAt(), .total = survey.keysRead()},
                keys);
    run.resume();
    waitUntil([&run] { return !run.isActive(); });
    if (run.written() != importedKeys)
        qFatal("the import failed");
}

} // namespace

/// Takes `ENDPOINT grpc`, `ENDPOINT gateway` or `ENDPOINT v2`. The cluster must have no keys in that API.
int main(int argc, char **argv)
{
    const QCoreApplication application(argc, argv);
    const QString transport = QCoreApplication::arguments().value(2);
    const Result<EndpointSet> endpoints = EndpointSet::parse({QCoreApplication::arguments().value(1)});
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"keys.jsonl"_s));
    if (!endpoints || !file.open(QIODevice::WriteOnly))
        return 2;
    for (int i = 0; i < importedKeys; ++i) {
        file.write(R"({"key":"/import/)" + QByteArray::number(100'000 + i) + R"(","value":")" +
                   QByteArray(100, 'v') + "\"}\n");
    }
    file.close();

    SessionSettings settings;
    settings.endpoints = *endpoints;
    settings.api = transport == u"v2" ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
    settings.transport = transport == u"gateway" ? Transport::Gateway : Transport::Grpc;
    Session session(settings);
    session.open();
    waitUntil([&session] {
        return session.firstLink() && session.firstLink()->keys().feed().state() == LiveFeed::State::Live;
    });
    KeySpace &keys = session.firstLink()->keys();
    // The first save comes after the requests of opening, and before the second status poll.
    bool hasPaused = false;
    QTimer::singleShot(1'000, &session, [&hasPaused] { hasPaused = true; });
    waitUntil([&hasPaused] { return hasPaused; });
    Entry seen{.key = "/saved"};
    measure(session, "first_save_"_L1 + transport, 1, [&] { save(keys, seen); });
    measure(session, "save_"_L1 + transport, saveCount, [&] { save(keys, seen); });
    measure(session, "import_"_L1 + transport, 1, [&] { importFile(keys, file.fileName()); });
}
