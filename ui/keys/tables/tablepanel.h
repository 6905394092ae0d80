// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/foldertable.h"
#include "core/base/async/call.h"
#include "ui/keys/tables/rowpanel.h"

#include <QList>

#include <functional>
#include <optional>

class QHideEvent;
class QLabel;
class QShowEvent;

namespace etcdscope {

class CutLabel;
class SecretButton;
class StagedProblems;
class TableModel;
class TableQueryLine;
class TableTools;
class ValueReader;

/// A folder or a slot as a table, with the value of the selected row below. It reads only while it is
/// visible.
class TablePanel final : public RowPanel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TablePanel)

public:
    /// `keys` is borrowed.
    TablePanel(KeySpace &keys, QWidget *parent);

    /// The table that is open already stays as it is.
    void open(const TableScope &scope);
    /// Sorts the table that is open. The order ends when another table is opened.
    void sortBy(const TableColumn &column, bool isDescending);
    /// Selects the rows of these keys, as soon as the first one is read.
    void selectKeys(const QByteArrayList &keys);
    void includeSubfolders(bool includes);
    void sortByColumn(int column) override;
    void copyRows(TableFormat format) override;
    /// Copies the exact text of the current cell's field.
    void copyCell();
    /// In a typed table with an index, stages the deletion of the selected rows and of their rows in the
    /// index. Returns false, and does nothing, in any other table.
    [[nodiscard]] bool stageDeletionWithIndex();
    /// The row whose value a new row begins with: the selected one, or else the last. Null if that has
    /// secrets.
    [[nodiscard]] const TableRow *exampleRow() const;
    /// Returns false if no filter runs.
    [[nodiscard]] bool stopFilter() { return m_table.stopFilter(); }
    /// Leads to the export of the rows that match the filter, or says why it cannot. Returns false and does
    /// nothing while the table is hidden or has no filter.
    [[nodiscard]] bool exportMatches();
    [[nodiscard]] const FolderTable &table() const { return m_table; }
    /// The owner places this.
    [[nodiscard]] TableTools &tools() const { return *m_tools; }

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void buildLayout();
    [[nodiscard]] QWidget *makePreview();
    void connectParts();
    void refresh();
    void sayProgress();
    void sayIndexes();
    void showCurrent();
    void showValue();
    void followIndex();
    /// Returns a sentence if the rows are not those of the filter, because it runs or was stopped.
    [[nodiscard]] QString whyRowsAreUnknown() const;
    /// The same, or else the mistake of the filter.
    [[nodiscard]] QString whyMatchesAreUnknown() const;
    void openCell(const QModelIndex &cell) override;
    [[nodiscard]] QString whyNotEditable(const QModelIndex &cell) const override;
    [[nodiscard]] RowStager::Edit editOfCell(const QModelIndex &cell, const QString &text) const override;
    [[nodiscard]] QString addRows(RowStager::Edit &edit, const QModelIndex &cell,
                                  const std::vector<int> &places) const override;

    FolderTable m_table;
    TableTools *m_tools;
    TableQueryLine *m_line;
    NoteLine *m_progress;
    NoteLine *m_indexNote;
    StagedProblems *m_problems;
    TableModel *m_model;
    QWidget *m_preview = nullptr;
    CutLabel *m_name;
    QLabel *m_format;
    SecretButton *m_secret;
    ValueReader *m_value;
    QByteArray m_previewedKey;
    Call<void> m_covering;
    std::optional<std::pair<QByteArray, Encoding>> m_previewed;
    std::function<void()> m_progressLink;
    QByteArrayList m_awaited;    // the rows to select once they are read
    bool m_opensAwaited = false; // if the table turns out not to have the first
};

} // namespace etcdscope
