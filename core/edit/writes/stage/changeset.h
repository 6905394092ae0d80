// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/stage/stageapply.h"

#include <QObject>

namespace etcdscope {

/// The changes of one review, such as a revert or a new TTL for several keys. They are checked and written
/// as staged changes are, but the user's stage is not touched, and they are not stored on disk.
///
/// A panel creates it with `new`. It deletes itself when its key space closes, or after release().
class ChangeSet final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeSet)

public:
    /// `keys` is borrowed. The job of apply() is in its list of jobs.
    explicit ChangeSet(KeySpace &keys);

    /// The changes that are not written yet, with their conflicts. It follows the cluster.
    [[nodiscard]] Stage &stage() { return m_stage; }
    [[nodiscard]] StageApply &apply() { return m_apply; }
    /// Adds writes of different keys, in any order.
    void add(const std::vector<Write> &writes);
    /// Says that nobody will call apply().start() again. The set lives on while it is being written, and
    /// while the outcome of that is unknown. Call it once.
    void release();

signals:
    /// apply().report() has news: an attempt has ended, or its unknown outcome was settled.
    void reported();

private:
    void deleteIfIdle();

    Stage m_stage;
    StageApply m_apply;
};

} // namespace etcdscope
