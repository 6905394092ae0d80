// SPDX-License-Identifier: Apache-2.0
#include "core/datadir/outcomematching.h"

#include "core/base/onworker.h"
#include "core/datadir/memberfiles.h"
#include "core/datadir/requestoutcomes.h"
#include "core/store/snapshotinfo.h"

#include <utility>

namespace etcdscope {

OutcomeMatching *OutcomeMatching::of(const SnapshotInfo *snapshot)
{
    std::shared_ptr<const MemberFiles> files = memberFilesOf(snapshot);
    if (!files)
        return nullptr;
    if (auto *const started = snapshot->findChild<OutcomeMatching *>(QString(), Qt::FindDirectChildrenOnly))
        return started;
    // A child changes nothing that the snapshot says.
    return new OutcomeMatching(std::move(files), const_cast<SnapshotInfo *>(snapshot));
}

OutcomeMatching::OutcomeMatching(std::shared_ptr<const MemberFiles> files, QObject *parent)
    : QObject(parent)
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
