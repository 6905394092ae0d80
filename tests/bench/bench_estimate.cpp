// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/usage/sessionusage.h"
#include "tests/bench/workspacebench.h"

#include <QApplication>
#include <QString>

#include <memory>

using namespace etcdscope;
using namespace Qt::StringLiterals;

/// Takes an endpoint, and makes the first estimate of a live session.
int main(int argc, char **argv)
{
    const QApplication application(argc, argv);
    WorkspaceBench bench({QApplication::arguments().value(1)});
    const std::unique_ptr<SessionUsage> usage = std::make_unique<SessionUsage>(bench.session);
    bench.begin();
    usage->refresh();
    const double time = bench.waitFor([&usage] { return !usage->survey() || !usage->survey()->isActive(); });
    if (!usage->unfilteredReport())
        qFatal("there is no estimate");
    WorkspaceBench::report({{u"bench"_s, u"estimate"_s},
                            {u"ms"_s, time},
                            {u"keys"_s, usage->unfilteredReport()->total.keys},
                            {u"longest_gap_ms"_s, bench.longestGap()}});
}
