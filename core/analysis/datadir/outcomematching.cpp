// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/outcomematching.h"

#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/requestoutcomes.h"
#include "core/base/async/onworker.h"

#include <QTimer>

#include <chrono>
#include <utility>

namespace etcdscope {

OutcomeMatching::OutcomeMatching(std::shared_ptr<const MemberFiles> files)
{
    const bool isLong = files->log->size() > 100'000;
    const auto start = [this, files = std::move(files)] {
        m_matching = onWorker(
            this, [files](const StopToken &stop) { return RequestOutcomes::match(*files, stop); },
            [this](std::shared_ptr<const RequestOutcomes> outcomes) {
                m_outcomes = std::move(outcomes);
                emit requestOutcomesMatched();
            });
    };
    // For a long WAL, delay the start, because two other long tasks are running: building the tab and listing
    // the requests. On two cores, a third would stall the window.
    isLong ? QTimer::singleShot(std::chrono::milliseconds(200), this, start) : start();
}

} // namespace etcdscope
