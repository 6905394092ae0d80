// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/rowstager.h"
#include "core/apps/tables/tabletext.h"

#include <QWidget>

#include <vector>

namespace etcdscope {

class MessageBar;
class NoteLine;
class QueryField;
class RowModel;
class TableView;

/// What the table of keys and the table of an app share: the rows, their filter, and the editing of cells.
/// Edits are staged, never written. All other commands on a row are those of its key.
class RowPanel : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowPanel)

public:
    ~RowPanel() override;

    [[nodiscard]] TableView &view() const { return *m_view; }
    [[nodiscard]] QueryField &filter() const { return *m_filter; }
    /// The number of cell edits that are not staged yet.
    [[nodiscard]] int unstagedEditCount() const;
    /// Opens the editor of the current cell, or says why it cannot.
    void editCell();
    /// Reverses the order if the rows are sorted by this column already.
    virtual void sortByColumn(int column) = 0;
    /// Copies the selected rows, or all rows if none is selected.
    virtual void copyRows(TableFormat format) = 0;
    [[nodiscard]] static QString refusalText(const RowStager::Refusal &refusal, const TableLayout &layout);

signals:
    void keyRequested(const QByteArray &key);
    void folderRequested(const QByteArray &prefix);
    void statusMessageRequested(const QString &text);

protected:
    /// Takes `model`. The object names of the parts begin with `name`. The subclass lays them out.
    RowPanel(KeySpace &keys, RowModel *model, const QString &name, QWidget *parent);

    virtual void openCell(const QModelIndex &cell) = 0;
    /// Empty if the cell can be edited.
    [[nodiscard]] virtual QString whyNotEditable(const QModelIndex &cell) const;
    /// The edit has only the row of `cell`.
    [[nodiscard]] virtual RowStager::Edit editOfCell(const QModelIndex &cell, const QString &text) const = 0;
    /// Adds the rows at `places` to an edit of `cell`. Returns why it cannot, or an empty text.
    [[nodiscard]] virtual QString addRows(RowStager::Edit &edit, const QModelIndex &cell,
                                          const std::vector<int> &places) const = 0;
    /// Stages the edit for all selected rows, or says why it cannot.
    void stageForSelection(RowStager::Edit edit, const QModelIndex &cell);
    [[nodiscard]] std::vector<int> placesToCopy() const;
    void focusRows();
    void warn(const QString &text);

    KeySpace &m_keys;
    RowStager m_stager;
    TableView *m_view;
    QueryField *m_filter;
    MessageBar *m_message;
    NoteLine *m_staged;

private:
    void connectEdits(const RowModel &model);
    void refuse(const RowStager::Edit &edit, const QString &reason);
};

} // namespace etcdscope
