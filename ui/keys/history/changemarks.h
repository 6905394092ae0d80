// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/history/revisions/pastchange.h"
#include "ui/widgets/noteline.h"

namespace etcdscope {

class KeyTreeView;
class LiveFeed;

/// Marks changed keys in a tree, and shows their number at each folder. The widget is a note that explains
/// the marks and can clear them. They are also cleared when the cluster is restored or replaced.
class ChangeMarks final : public NoteLine
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(ChangeMarks)

public:
    ChangeMarks(KeyTreeView &tree, const LiveFeed &feed, QWidget *parent);

    void setChanges(const QList<PastChange> &changes, const QString &meaning);

private:
    KeyTreeView &m_tree;
};

} // namespace etcdscope
