// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cluster/health.h"

#include <QStringList>
#include <QWidget>

#include <optional>
#include <vector>

class QLabel;
class QPushButton;
class QToolButton;

namespace etcdscope {

class GroupedList;

/// The health checks in a row, followed by the link to the notes. A click on a check shows its evidence for
/// each member below the row.
class CheckStrip final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CheckStrip)

public:
    /// `state` is borrowed.
    CheckStrip(const ClusterState &state, QWidget *parent);

    void showHealth(const Health &health, int noteCount);

signals:
    void notesToggled(bool areShown);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    void showEvidence(const Health &health);

    const ClusterState &m_state;
    QWidget *m_row;
    std::vector<QToolButton *> m_buttons; // in the order of Health::Kind
    QPushButton *m_notes = nullptr;
    QLabel *m_purpose = nullptr;
    GroupedList *m_evidence = nullptr;
    std::vector<QStringList> m_cells;
    std::optional<size_t> m_opened;
};

} // namespace etcdscope
