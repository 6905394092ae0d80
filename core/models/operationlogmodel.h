// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/operation.h"

#include <QAbstractTableModel>
#include <QHash>
#include <QTimer>

#include <deque>

namespace etcdscope {

/// The operations that a session has sent, oldest first. When there are more than `capacity`, the oldest are
/// dropped. Rows are added, changed and removed in batches, at most ten times a second. The model gives raw
/// data and technical text; the view provides headings and wording.
class OperationLogModel final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OperationLogModel)

public:
    enum Column { Time, Call, Key, Revision, Duration, Result, ColumnCount };

    explicit OperationLogModel(int capacity = 10'000, QObject *parent = nullptr);

    /// Adds an operation that began, or updates one. An operation with an unknown id is added if it is newer
    /// than all others. Otherwise it was dropped earlier, and is ignored.
    void add(const Operation &operation);

    /// Removes all operations that have finished.
    void clear();

    /// Precondition: 0 <= row < rowCount().
    [[nodiscard]] const Operation &operation(int row) const;

    /// Whether the program sends this regularly by itself, to check the cluster or to look for changes.
    [[nodiscard]] static bool isBackground(const Operation &operation);

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role = Qt::DisplayRole) const override;

private:
    void flush();
    void showArrived();
    void showUpdates();
    [[nodiscard]] int rowOf(quint64 id) const;

    const int m_capacity;
    std::deque<Operation> m_operations;  // ascending by id
    std::deque<Operation> m_arrived;     // not shown yet; ascending by id
    QHash<quint64, Operation> m_updates; // new states of operations that are shown
    quint64 m_newest = 0;
    QTimer m_flush;
};

} // namespace etcdscope
