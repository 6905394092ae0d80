// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/usage/usagenode.h"

#include <QByteArray>
#include <QSet>
#include <QTreeView>

class QMenu;

namespace etcdscope {

class UsageModel;

/// The tree table of Usage. It shows the columns that say something and have room. What was open stays open
/// in the next report, and the rows keep their order while the pointer is over them.
class UsageTable final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageTable)

public:
    /// `model` is borrowed.
    UsageTable(UsageModel &model, QWidget *parent);

    /// Shows the rates of this moment.
    void tick();
    /// Opens the tree down to the row, and selects it.
    void showRow(const UsageNode &node);
    /// A narrow table has neither Keys nor Writes/s, unless it is sorted by them.
    void setNarrow(bool isNarrow);
    /// Adds a submenu that sorts without a mouse, also by a column that has no room.
    void addSortMenu(QMenu &menu);

signals:
    /// The user pressed Enter, or double-clicked a row that has no children.
    void openRequested();

protected:
    bool viewportEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void reopen(UsageNode &parent);
    [[nodiscard]] bool saysSomething(UsageColumn column) const;
    [[nodiscard]] int widthOf(UsageColumn column) const;
    void fitColumns();

    UsageModel &m_model;
    QSet<QByteArray> m_open; // ids
    int m_scrolledTo = 0;
    bool m_isNarrow = false;
};

} // namespace etcdscope
