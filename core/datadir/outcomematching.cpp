// SPDX-License-Identifier: Apache-2.0
#include "core/datadir/outcomematching.h"

#include "core/base/onworker.h"
#include "core/datadir/memberfiles.h"
#include "core/datadir/requestoutcomes.h"

#include <utility>

namespace etcdscope {

OutcomeMatching::OutcomeMatching(std::shared_ptr<const MemberFiles> files)
{
    m_matching = onWorker(
        this,
        [files = std::move(files), isCancelled = m_isCancelled] {
            return RequestOutcomes::match(*files, *isCancelled);
        },
        [this](std::shared_ptr<const RequestOutcomes> outcomes) {
            m_outcomes = std::move(outcomes);
            emit finished();
        });
}

OutcomeMatching::~OutcomeMatching()
{
    *m_isCancelled = true;
}

} // namespace etcdscope
