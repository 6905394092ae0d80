// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/rowstager.h"
#include "core/tables/tabletext.h"

#include <QList>
#include <QObject>

class QAction;
class QMenu;

namespace etcdscope {

class ActionRegistry;
class FolderTable;
class SheetStack;
class TableModel;
class TableView;
class WriteTarget;

/// What can be done with the rows of a table, registered under "table.*". Edits are staged, never written.
/// The view owns it.
class TableActions final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableActions)

public:
    /// All are borrowed.
    struct Parts
    {
        KeySpace &keys;
        WriteTarget &target;
        FolderTable &table;
        TableModel &model;
        TableView &view;
        SheetStack &sheets;
    };

    TableActions(const Parts &parts, ActionRegistry &registry);

    /// Makes those available that fit the selection.
    void refresh();

    /// Returns a sentence if the rows are not those of the filter, because it runs or was stopped.
    [[nodiscard]] QString whyRowsAreUnknown() const;
    /// The same, or else the mistake of the filter.
    [[nodiscard]] QString whyMatchesAreUnknown() const;

    [[nodiscard]] static QString refusalText(const RowStager::Refusal &refusal, const TableLayout &layout);
    [[nodiscard]] const QList<QAction *> &all() const { return m_all; }
    [[nodiscard]] RowStager &stager() { return m_stager; }

    // The owner connects these two.
    QAction *open;
    QAction *subfolders;
    QAction *newRow;

signals:
    /// For the status line.
    void noted(const QString &text);
    /// The context menu of the selected rows is still empty. If a receiver fills it, the table's own commands
    /// become a submenu.
    void menuOpening(QMenu &menu);

private:
    void connectEdits();
    void stage(RowStager::Edit edit);
    void startRow();
    void sortBy(int column);
    void copy(TableFormat format);
    void copyCell();
    void refuse(const RowStager::Edit &edit, const QString &reason);
    void warn(const QString &text);

    const Parts m_parts;
    RowStager m_stager;
    QList<QAction *> m_all;
    QAction *m_edit;
    QAction *m_copyCell = nullptr;
    QAction *m_remove;
    QAction *m_undo;
    QAction *m_redo;
};

} // namespace etcdscope
