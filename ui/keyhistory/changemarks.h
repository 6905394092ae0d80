// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/pastchange.h"
#include "ui/widgets/noteline.h"

namespace etcdscope {

class KeyTreeView;
class LiveFeed;

/// Marks changed keys in a tree, and their number at each folder. As long as there are marks, the line says
/// what they mean and offers to clear them. They go when the cluster has another history.
class ChangeMarks final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeMarks)

public:
    /// `tree` is borrowed.
    ChangeMarks(KeyTreeView &tree, const LiveFeed &feed, QWidget *parent);

    /// `meaning` is a sentence.
    void setChanges(const QList<PastChange> &changes, const QString &meaning);

private:
    KeyTreeView &m_tree;
};

} // namespace etcdscope
