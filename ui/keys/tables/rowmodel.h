// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/tables/tablecontents.h"
#include "core/keys/feed/leasetimes.h"

#include <QAbstractTableModel>

#include <span>

namespace etcdscope {

/// The model of a TableView, with one row per key or folder. The selection and the current row stay on their
/// keys when rows are added, removed or moved.
class RowModel : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowModel)

public:
    enum Role {
        remarkRole = Qt::UserRole, ///< true if the cell shows a remark instead of a value
        // The roles of a column header.
        descendingRole, ///< a bool for the sorted column, otherwise invalid
        growsRole,      ///< true if the column gets a share of the spare width
        countdownRole,  ///< true if the column shows timeLeft()
    };

    /// Empty for a row that does not exist.
    [[nodiscard]] virtual QByteArray keyAt(int row) const = 0;
    [[nodiscard]] virtual bool isFolderAt(int row) const { return keyAt(row).endsWith('/'); }
    /// -1 for a key that has no row.
    [[nodiscard]] virtual int rowOfKey(const QByteArray &key) const = 0;
    /// The text to highlight in the cells.
    [[nodiscard]] virtual QString highlightedSearchText() const = 0;
    [[nodiscard]] virtual std::span<const CellSpan> linkAndProblemSpansAt(const QModelIndex &) const
    {
        return {};
    }
    /// Requests the remaining time of the leases in these rows, instead of those from the last call.
    void requestLeaseTimes(int first, int last);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : m_rows;
    }
    /// Changes no data. It emits cellEdited() for an edited cell.
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

signals:
    void rowsAboutToMove(); ///< emitted before layoutAboutToBeChanged()
    void cellEdited(const QModelIndex &cell, const QString &text);

protected:
    RowModel(KeySpace &keys, QObject *parent);

    /// The entry whose lease the row shows; null for a row that does not exist.
    [[nodiscard]] virtual const Entry *entryAt(int row) const = 0;
    [[nodiscard]] QString timeLeft(const Entry &entry) const;
    /// Both change the model to `count` rows. They call `take` when the subclass must switch to its new data.
    void resetRows(int count, const std::function<void()> &take);
    void updateRows(int count, bool keepsPlaces, const std::function<void()> &take);

    KeySpace &m_keys;

private:
    std::unique_ptr<LeaseTimes> m_leases; // null unless the store has leases that count down
    int m_rows = 0;
};

} // namespace etcdscope
