// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/lists/rowtable.h"

#include <optional>

namespace etcdscope {

class DifferenceModel;

/// Shows a DifferenceModel. Space toggles the checks of the selected rows, and the box in the header those of
/// all rows. The current key stays current when the rows are filtered or sorted.
class DifferenceTable final : public RowTable
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(DifferenceTable)

public:
    /// Its object name is `name` + "Rows", and that of the box in the header `name` + "All".
    DifferenceTable(const QString &name, DifferenceModel &model, QWidget *parent);

signals:
    /// The user has clicked this row's link, or pressed Enter on a row that has one.
    void linkActivated(int row);

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;

private:
    [[nodiscard]] bool hasLinkAt(const QPoint &position) const;
    void restoreCurrentRow();

    DifferenceModel &m_model;
    std::optional<size_t> m_currentItem; // saved across a model reset
    quint64 m_generation = 0;            // of m_currentItem
};

} // namespace etcdscope
