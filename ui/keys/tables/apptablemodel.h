// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/apps/definitions/apptable.h"
#include "ui/keys/tables/rowmodel.h"

#include <QIcon>

namespace etcdscope {

class AppTableModel final : public RowModel
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(AppTableModel)

public:
    AppTableModel(KeySpace &keys, bool isEditable, QObject *parent);

    void setTable(const SharedAppTable &table);
    [[nodiscard]] const SharedAppTable &table() const { return m_table; }
    [[nodiscard]] const AppCell *cellAt(const QModelIndex &index) const;

    [[nodiscard]] QByteArray keyAt(int row) const override;
    [[nodiscard]] int rowOfKey(const QByteArray &key) const override
    {
        return m_table->places.value(key, -1);
    }
    [[nodiscard]] QString highlightedSearchText() const override
    {
        return m_table->source.filter.text().pattern.text;
    }
    [[nodiscard]] std::span<const CellSpan> linkAndProblemSpansAt(const QModelIndex &index) const override;

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : int(m_table->isNumeric.size());
    }
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex &index) const override;

private:
    [[nodiscard]] const Entry *entryAt(int row) const override;

    const bool m_isEditable;
    SharedAppTable m_table = std::make_shared<const AppTable>();
    QIcon m_blank; // a transparent icon, so that names without an icon line up with the others
};

} // namespace etcdscope
