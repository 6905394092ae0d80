// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"

#include <QObject>

#include <memory>

namespace etcdscope {

class RequestOutcomes;
struct MemberFiles;

/// Runs RequestOutcomes::match() on a worker, once for all views of a data directory. SessionObservers owns
/// it. Destroying it cancels the work.
class OutcomeMatching final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OutcomeMatching)

public:
    explicit OutcomeMatching(std::shared_ptr<const MemberFiles> files);

    /// Null before requestOutcomesMatched().
    [[nodiscard]] std::shared_ptr<const RequestOutcomes> outcomes() const { return m_outcomes; }

signals:
    /// Emitted once, from the event loop.
    void requestOutcomesMatched();

private:
    std::shared_ptr<const RequestOutcomes> m_outcomes;
    Call<void> m_matching;
};

} // namespace etcdscope
