// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QObject>
#include <QString>

namespace etcdscope {

class KeyNavigator;

/// Handles clicks on the tree's headers. The tree stays in byte order, so a click opens the current folder's
/// table, sorted by that column. The command palette has the same actions. The navigator owns this object.
class FolderSorter final : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(etcdscope::FolderSorter)
    Q_DISABLE_COPY_MOVE(FolderSorter)

public:
    explicit FolderSorter(KeyNavigator &navigator);

private:
    [[nodiscard]] QString titleOf(int treeColumn) const;
    void sortBy(int treeColumn);

    KeyNavigator &m_navigator;
};

} // namespace etcdscope
