// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/analysis/datadir/requestpanetext.h"
#include "ui/workspace/recoveredkeys.h"

#include <QAbstractTableModel>

#include <memory>
#include <vector>

namespace etcdscope {

/// The keys of one request as a table. A key whose value is known has a checkbox. It is checked by default if
/// the value is certain and the request may have changed the key.
class TouchedKeys final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TouchedKeys)

public:
    TouchedKeys(std::shared_ptr<const MemberFiles> files, QObject *parent);

    void setKeys(qsizetype logRow, std::vector<RowKeys::Key> keys);
    /// Switches between the written and the previous values, and resets the checkboxes to their defaults.
    void setShowsPreviousValues(bool wantsFormer);
    /// Sets a previous value that keysOfRow() had skipped and that was loaded on demand.
    void setPreviousValue(int row, const FormerValue &former);
    void tickAll(bool isTicked);

    [[nodiscard]] const std::vector<RowKeys::Key> &keys() const { return m_keys; }
    [[nodiscard]] FoundValue valueAt(int row) const;
    /// The checked keys with their values. If `needsTick` is false, all keys that have a value.
    [[nodiscard]] QList<RecoveredKey> recoveredKeys(bool needsTick) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void resetTicks();
    void emitAllDataChanged();

    const std::shared_ptr<const MemberFiles> m_files;
    qsizetype m_logRow = 0;
    std::vector<RowKeys::Key> m_keys;
    std::vector<bool> m_ticks;
    bool m_wantsFormer = false;
};

} // namespace etcdscope
