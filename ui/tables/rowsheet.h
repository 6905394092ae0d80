// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/tables/tablelayout.h"
#include "ui/workspace/sheet.h"

#include <QList>

class QLineEdit;

namespace etcdscope {

class ValueEditor;

/// Asks for a new row: its key in the type of the table, and its value in the table's format.
class RowSheet final : public Sheet
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RowSheet)

public:
    /// The value begins as a copy of `example`, which may be null.
    RowSheet(WriteTarget &target, const StoreFeatures &features, const TableLayout &layout,
             const Entry *example);

signals:
    void accepted(const etcdscope::Entry &row);

protected:
    void confirm() override;
    [[nodiscard]] QString objection() const override;
    [[nodiscard]] QString typed() const override;

private:
    [[nodiscard]] QByteArray key() const;

    const StoreFeatures m_features;
    const TableLayout m_layout;
    QList<QLineEdit *> m_parts;
    ValueEditor *m_value;
    bool m_isEdited = false;
};

} // namespace etcdscope
