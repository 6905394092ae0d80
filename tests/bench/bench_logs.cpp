// SPDX-License-Identifier: Apache-2.0
//
// bench_logs FILE: the longest gap of the event loop while a timeline reads this log, and then shows it.
#include "core/analysis/timeline/logset.h"
#include "core/base/async/heartbeat.h"
#include "tests/bench/benchsupport.h"
#include "ui/analysis/timeline/timelinepage.h"
#include "ui/workspace/actionregistry.h"
#include "ui/workspace/opentabs.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTimer>

#include <chrono>

using namespace etcdscope;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    LogSet logs;
    ActionRegistry registry;
    OpenTabs openTabs;
    TimelinePage page(openTabs, logs, registry);
    page.resize(1280, 720);
    page.show();

    Heartbeat heartbeat;
    QElapsedTimer clock;
    QTimer::singleShot(200ms, &logs, [&] {
        heartbeat.start();
        clock.start();
        logs.addFiles(QApplication::arguments().mid(1));
    });
    QObject::connect(&logs, &LogSet::changed, &logs, [&] {
        if (logs.isReading())
            return;
        QTimer::singleShot(500ms, &logs, [&, took = clock.elapsed()] {
            const LogFileFacts file = logs.digest()->files.front();
            const bool isRead = !file.fault && file.lines > 0;
            if (isRead)
                report({{u"bench"_s, u"log_window"_s},
                        {u"ms"_s, took},
                        {u"lines"_s, file.lines},
                        {u"longest_gap_us"_s, heartbeat.longestGap()}});
            else
                report({{u"bench"_s, u"log_window"_s}, {u"error"_s, u"the log was not read"_s}});
            QApplication::exit(isRead ? 0 : 1);
        });
    });
    return argc == 2 ? QApplication::exec() : 2;
}
