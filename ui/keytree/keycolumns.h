// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QString>

class QAbstractItemModel;
class QAbstractItemView;
class QAction;
class QHeaderView;

namespace etcdscope {

class KeyTreeView;
struct StoreFeatures;

/// Sets the heads of the columns of KeyTreeModel, in the words of this API. `label` is that of the
/// environment.
void nameColumns(QAbstractItemModel &model, const StoreFeatures &features, const QString &label);

/// Sets the widths of the columns for a list that shows no values.
void sizeColumns(const QAbstractItemView &view, QHeaderView *header, const StoreFeatures &features);

/// Decides which columns the tree of keys has. Owned by the tree.
/// - Value and size are shown while the action is checked and the window is wide enough.
/// - The value has all the width that the names do not need. Dragging the edge of the names ends that.
/// - The time that is left is shown while a key on screen has one.
/// - The user chooses version, revision and lease in the menu of the head.
class KeyColumns final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeyColumns)

public:
    /// Precondition: the model of the tree has details(). The actions are borrowed. Without
    /// `fitNames`, the columns have such an action of their own.
    KeyColumns(KeyTreeView &tree, const StoreFeatures &features, QAction &values,
               QAction *fitNames = nullptr);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void update();
    void measure();
    void shareWidth(bool showsValues);
    void showMenu(const QPoint &place);
    [[nodiscard]] bool hasRoom() const;

    KeyTreeView &m_tree;
    QHeaderView &m_header;
    QAction &m_values;
    QAction &m_fitNames;
    const bool m_hasVersions;
    const bool m_hasLeases;
    const bool m_hasTimes; // a snapshot does not know when keys expire
    int m_widestName = 0;  // of those that were on screen, in pixels
    int m_chosenWidth = 0; // of the names
    int m_givenWidth = 0;  // less than that in a narrow tree
};

} // namespace etcdscope
