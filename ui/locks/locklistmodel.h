// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/locks/locktext.h"
#include "ui/locks/mergedrowsmodel.h"

namespace etcdscope {

/// The locks of a board together with those that this program waits for: one row for each, by name.
class LockListModel final : public MergedRowsModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(LockListModel)

public:
    enum Column { Name, Holder, Waiting, Left, ColumnCount };

    /// The board is borrowed.
    LockListModel(const LockBoard &board, LockKind kind, QObject *parent = nullptr);

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

    /// Call this when the board has changed.
    void update();
    /// Call this every second.
    void tick() { columnChanged(Left); }

private:
    [[nodiscard]] QString text(const QByteArray &name, int column) const;
    [[nodiscard]] bool isOwn(const QByteArray &name) const;

    const LockBoard &m_board;
    const LockKind m_kind;
};

} // namespace etcdscope
