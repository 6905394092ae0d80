// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>
#include <QTimer>

class QAbstractItemModel;
class QAbstractItemView;
class QAction;
class QHeaderView;

namespace etcdscope {

class ColumnPolicy;
class KeyTreeView;
struct StoreFeatures;

/// Sets the heads of the columns of KeyTreeModel, in the words of this API. `label` is that of the
/// environment.
void nameColumns(QAbstractItemModel &model, const StoreFeatures &features, const QString &label);

/// Gives the list its ColumnPolicy, at first without values.
void sizeColumns(QAbstractItemView &view, QHeaderView *header, const StoreFeatures &features);

/// Decides which columns the tree of keys has. Owned by the tree.
/// - Value and size are shown while the action is checked and the tree is wide enough. The size leaves first.
///   A compact tree has short values behind the names instead.
/// - The names have a fixed share of the width, and the value has the rest. Dragging their edge ends that.
/// - Longer names that the user brings on screen get the room of the size and most of that of the value.
/// - The time that is left is shown while a key on screen has one.
/// - The user chooses version, revision and lease in the menu of the head.
class KeyColumns final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyColumns)

public:
    /// Precondition: the model of the tree has details(), and sizeColumns() was called. The actions are
    /// borrowed. Without `fitNames`, the columns have such an action of their own.
    KeyColumns(KeyTreeView &tree, const StoreFeatures &features, QAction &values,
               QAction *fitNames = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void update();
    void showMenu(const QPoint &place);
    void measureNames();
    [[nodiscard]] int room() const;

    KeyTreeView &m_tree;
    QHeaderView &m_header;
    ColumnPolicy &m_policy;
    QAction &m_values;
    QAction &m_fitNames;
    QTimer m_measure;
    int m_longestName = 0; // in digits; it grows until a folder is collapsed
    const bool m_hasVersions;
    const bool m_hasLeases;
    const bool m_hasTimes; // a snapshot does not know when keys expire
};

} // namespace etcdscope
