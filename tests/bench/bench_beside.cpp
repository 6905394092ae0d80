// SPDX-License-Identifier: Apache-2.0
#include "core/base/async/call.h"
#include "core/store/change.h"
#include "core/store/keystore.h"
#include "tests/bench/benchsupport.h"

#include <QByteArray>
#include <QCoreApplication>
#include <QElapsedTimer>
#include <QObject>
#include <QProcess>
#include <QStringList>
#include <QTimer>

#include <algorithm>
#include <deque>
#include <vector>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Writes 200 times a second while a command runs, and reports how long the writes took. A write does not
/// wait for the one before it, so a stall counts for every write that it holds up.
int main(int argc, char **argv)
{
    QCoreApplication application(argc, argv);
    StoreBench bench(application, u"Another client's writes beside a command."_s);
    bench.parser().addPositionalArgument(u"name"_s, u"Of the line, followed by the command."_s);
    QProcess command;
    QTimer tick;
    QElapsedTimer clock;
    std::deque<Call<TransactionResult>> calls;
    std::vector<qint64> times;
    const auto reportAtTheEnd = [&] {
        if (command.state() != QProcess::NotRunning || times.size() < calls.size())
            return;
        const bool hasRun =
            command.error() == QProcess::UnknownError && command.exitCode() == 0 && !times.empty();
        std::ranges::sort(times);
        if (hasRun) {
            report({{u"bench"_s, bench.parser().positionalArguments().value(0)},
                    {u"puts"_s, qint64(times.size())},
                    {u"p99_us"_s, times[times.size() * 99 / 100]}});
        }
        tick.stop();
        QCoreApplication::exit(hasRun ? 0 : 1);
    };
    return bench.run([&](KeyStore &store) {
        QObject::connect(&tick, &QTimer::timeout, &tick, [&, keys = &store] {
            if (command.state() == QProcess::NotRunning) {
                reportAtTheEnd();
                return;
            }
            const Transaction put{
                .conditions = {},
                .success = {PutStep{"bench/beside", QByteArray(90, 'w'), LeaseChoice::detach()}},
                .failure = {}};
            calls.push_back(keys->commit(put).then(
                &tick, [&, sent = clock.nsecsElapsed()](const Result<TransactionResult> &written) {
                    times.push_back((clock.nsecsElapsed() - sent) / 1'000);
                    if (!written)
                        qFatal("%s", qPrintable(written.error().toString()));
                }));
        });
        const QStringList words = bench.parser().positionalArguments();
        command.setStandardOutputFile(QProcess::nullDevice());
        command.setProcessChannelMode(QProcess::ForwardedErrorChannel);
        command.start(words.value(1), words.mid(2));
        clock.start();
        tick.setTimerType(Qt::PreciseTimer);
        tick.start(5);
    });
}
