// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/leasetimes.h"
#include "core/tables/foldertable.h"

#include <QAbstractTableModel>
#include <QList>
#include <QModelIndex>
#include <QObject>
#include <QVariant>

#include <memory>
#include <optional>

namespace etcdscope {

/// The rows of a FolderTable. Selection and current row stay on their keys when rows come, go or move.
class TableModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableModel)

public:
    static constexpr int typeRole = Qt::UserRole;       ///< of a column's head: "text", "number"
    static constexpr int remarkRole = Qt::UserRole + 1; ///< true for a cell that is no data

    /// `keys` is borrowed.
    TableModel(KeySpace &keys, QObject *parent);

    void setContents(const SharedContents &contents);
    [[nodiscard]] const SharedContents &contents() const { return m_contents; }
    [[nodiscard]] const QList<TableColumn> &columns() const { return m_columns; }
    /// Null for an invalid index.
    [[nodiscard]] const TableRow *rowAt(const QModelIndex &index) const;
    /// What the first rows have in a field.
    [[nodiscard]] std::optional<Datum::Kind> kindOf(int column) const;
    /// Asks when the leases of these rows end.
    void followLeases(int first, int last);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : m_rows;
    }
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_columns.size());
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    /// Only emits typed().
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

signals:
    void rowsAboutToMove(); ///< before the signals of Qt
    void typed(const QModelIndex &cell, const QString &text);

private:
    void moveRowsTo(const SharedContents &contents);
    [[nodiscard]] const TableCell *cellAt(const QModelIndex &index) const;
    [[nodiscard]] QString text(const TableRow &row, const QModelIndex &index) const;
    [[nodiscard]] QString remark(const TableRow &row) const;
    [[nodiscard]] QString timeLeft(const Entry &entry) const;
    [[nodiscard]] Qt::Alignment alignmentOf(int column) const;

    KeySpace &m_keys;
    std::unique_ptr<LeaseTimes> m_leases; // null where the API has none
    SharedContents m_contents = std::make_shared<TableContents>();
    QList<TableColumn> m_columns;
    int m_rows = 0;
};

} // namespace etcdscope
