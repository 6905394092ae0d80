// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"

#include <QObject>

#include <atomic>
#include <memory>

namespace etcdscope {

class RequestOutcomes;
class SnapshotInfo;
struct MemberFiles;

/// Runs RequestOutcomes::match() on a worker, once for all views of a data directory. It ends with its
/// parent, and cancels the work then.
class OutcomeMatching final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OutcomeMatching)

public:
    /// That of a store, which owns it. The first call starts it. Null unless the store is a data directory.
    [[nodiscard]] static OutcomeMatching *of(const SnapshotInfo *snapshot);

    OutcomeMatching(std::shared_ptr<const MemberFiles> files, QObject *parent);
    ~OutcomeMatching() override;

    /// Null before finished().
    [[nodiscard]] std::shared_ptr<const RequestOutcomes> outcomes() const { return m_outcomes; }

signals:
    /// Emitted once, from the event loop.
    void finished();

private:
    std::shared_ptr<std::atomic<bool>> m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    std::shared_ptr<const RequestOutcomes> m_outcomes;
    Call<void> m_matching;
};

} // namespace etcdscope
