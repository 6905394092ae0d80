// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QObject>
#include <QString>

namespace etcdscope {

class KeyNavigator;

/// The tree stays in byte order. So a click on one of its headers leads to the table of the current folder,
/// sorted by that column. The palette has the same for the keyboard. The navigator owns this object.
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
