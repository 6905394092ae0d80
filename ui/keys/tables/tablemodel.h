// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/foldertable.h"
#include "ui/keys/tables/rowmodel.h"

#include <QList>
#include <QModelIndex>
#include <QObject>
#include <QVariant>

#include <memory>
#include <optional>

namespace etcdscope {

/// The rows of a FolderTable.
class TableModel final : public RowModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TableModel)

public:
    /// `keys` is borrowed.
    TableModel(KeySpace &keys, QObject *parent);

    void setContents(const SharedContents &contents);
    [[nodiscard]] const SharedContents &contents() const { return m_contents; }
    [[nodiscard]] const QList<TableColumn> &columns() const { return m_columns; }
    /// Null for an invalid index.
    [[nodiscard]] const TableRow *rowAt(const QModelIndex &index) const;
    /// What the first rows have in a field.
    [[nodiscard]] std::optional<Datum::Kind> kindOf(int column) const;

    [[nodiscard]] QByteArray keyAt(int row) const override
    {
        return entryAt(row) ? entryAt(row)->key : QByteArray();
    }
    [[nodiscard]] bool isFolderAt(int row) const override { return rowAt(index(row, 0))->isFolder(); }
    [[nodiscard]] int rowOfKey(const QByteArray &key) const override { return m_contents->placeOf(key); }
    [[nodiscard]] QString highlightedSearchText() const override
    {
        return m_contents->query.filter.pattern.text;
    }

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_columns.size());
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;

private:
    [[nodiscard]] const Entry *entryAt(int row) const override;
    [[nodiscard]] const TableCell *cellAt(const QModelIndex &index) const;
    [[nodiscard]] QString text(const TableRow &row, const QModelIndex &index) const;
    [[nodiscard]] QString remark(const TableRow &row) const;
    [[nodiscard]] Qt::Alignment alignmentOf(int column) const;

    SharedContents m_contents = std::make_shared<TableContents>();
    QList<TableColumn> m_columns;
};

} // namespace etcdscope
