// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/columnpolicy.h"
#include "ui/widgets/lists/rowtable.h"

#include <QByteArrayList>
#include <QItemSelection>
#include <QList>
#include <QWidget>

#include <QTimer>
#include <vector>

class QEvent;
class QFocusEvent;
class QResizeEvent;

namespace etcdscope {

class RowModel;

/// Shows a RowModel: the searched text marked, links, faulty values, and a frame around the current cell.
class TableView final : public RowTable
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableView)

public:
    /// `model` is borrowed.
    TableView(RowModel &model, QWidget *parent);

    [[nodiscard]] const RowModel &rows() const { return m_model; }
    /// In their order.
    [[nodiscard]] std::vector<int> selectedPlaces() const;
    /// The current cell if its row is selected, or else that column of the first selected row. Invalid if no
    /// row is selected.
    [[nodiscard]] QModelIndex selectedCell() const;
    /// Whether the editor of a cell is open and its text was changed.
    [[nodiscard]] bool hasEditedCell() const;
    /// Ends the editing of a cell as Enter does. Does nothing if no editor is open.
    void commitCell();
    /// Opens the editor of the last edited cell again, with `refusedText`. Does nothing if the user has left
    /// that cell, or has entered other text since.
    void reopenCell(const QString &refusedText);
    /// Shows or hides a part below the rows. A hidden part waits for clickEnded() if it could cover the row
    /// between the two clicks of a double click.
    void showFooter(QWidget &footer, bool isWanted) const;

signals:
    /// The editor of a cell was opened or closed.
    void editingChanged(bool isEditing);
    /// The text in the open editor has changed.
    void cellTextChanged(const QModelIndex &cell, const QString &text);
    void openRequested(const QModelIndex &cell); ///< by Enter
    void linkRequested();                        ///< by Ctrl+Enter
    void editRequested();                        ///< by F2, except on a name
    void clickEnded();
    void linkClicked(const QByteArray &target);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void selectionChanged(const QItemSelection &selected, const QItemSelection &deselected) override;

private:
    /// Identifies a cell while rows and columns change.
    struct CellName
    {
        QByteArray key;
        QString columnTitle;

        bool operator==(const CellName &) const = default;
    };

    [[nodiscard]] CellName nameOf(const QModelIndex &cell) const;
    void restoreCurrentCell();
    void setLargeSelectionAside();
    void restoreLargeSelection();
    void measureColumns();
    void widenForNames();
    void tick();
    [[nodiscard]] QByteArray linkAt(const QPoint &place) const;

    RowModel &m_model;
    QTimer m_click; // runs while a click near the bottom can become a double click
    bool m_isDoubleClicking = false;
    bool m_wasSelected = false; // m_cellBeforeReset
    ColumnRule m_nameRule;
    CellName m_cellBeforeReset;
    QByteArrayList m_keysSetAside; // the selected rows, while the rows move
    QByteArray m_pressed;          // the target of the link under the mouse button
    CellName m_editedCell;
    QString m_editedText;
};

} // namespace etcdscope
