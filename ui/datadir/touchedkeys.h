// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/datadir/requestpanetext.h"
#include "ui/workspace/recoveredkeys.h"

#include <QAbstractTableModel>

#include <memory>
#include <vector>

namespace etcdscope {

/// The keys of one request, each with a tick if its value is known. At first, a value is ticked if it is
/// certain and the request may have changed its key.
class TouchedKeys final : public QAbstractTableModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(TouchedKeys)

public:
    TouchedKeys(std::shared_ptr<const MemberFiles> files, QObject *parent);

    /// `logRow` is that of the request.
    void setKeys(qsizetype logRow, std::vector<RowKeys::Key> keys);
    /// Chooses which value of a put is meant, and sets the ticks as at first.
    void setWantsFormer(bool wantsFormer);
    /// Gives a key the former value that was left out.
    void setFormer(int row, const FormerValue &former);
    void tickAll(bool isTicked);

    [[nodiscard]] const std::vector<RowKeys::Key> &keys() const { return m_keys; }
    [[nodiscard]] FoundValue valueAt(int row) const;
    /// Those that are ticked. Without `needsTick`, all that have a value.
    [[nodiscard]] QList<RecoveredKey> recovered(bool needsTick) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void resetTicks();
    void showAgain();

    const std::shared_ptr<const MemberFiles> m_files;
    qsizetype m_logRow = 0;
    std::vector<RowKeys::Key> m_keys;
    std::vector<bool> m_ticks;
    bool m_wantsFormer = false;
};

} // namespace etcdscope
