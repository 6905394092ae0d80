// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/analysis/usage/usagenode.h"

#include <QByteArray>
#include <QSet>
#include <QTreeView>

class QMenu;

namespace etcdscope {

class UsageModel;

/// The tree table of the Usage page, with optional columns. Expanded rows stay expanded in the next report,
/// and the rows keep their order while the mouse pointer is over them.
class UsageTable final : public QTreeView
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageTable)

public:
    UsageTable(UsageModel &model, QWidget *parent);

    void updateVisibleWriteRates();
    void showRow(const UsageNode &node);
    /// Adds the Sort By and Columns submenus. Sort By also lists the columns that are hidden.
    void addMenus(QMenu &menu);
    /// The columns that the user has added, by the names under which they are stored.
    [[nodiscard]] QStringList addedColumns() const { return m_added; }
    void setAddedColumns(const QStringList &names);

signals:
    /// The user pressed Enter, or double-clicked a row that has no children.
    void openRequested();
    /// The user has clicked the header of the name column. `globalPlace` is just below the header.
    void menuRequested(const QPoint &globalPlace);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void restoreExpandedRows(UsageNode &parent);
    [[nodiscard]] bool hasFigures(UsageColumn column) const;
    void chooseColumns();

    UsageModel &m_model;
    QSet<QByteArray> m_open; // the UsageNode::id() of each expanded row
    int m_scrolledTo = 0;
    QStringList m_added;
};

} // namespace etcdscope
