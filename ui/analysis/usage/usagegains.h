// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/fields/typedrevision.h"

#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QLineEdit;

namespace etcdscope {

class SessionUsage;
class WriteTarget;
struct UsageReport;

/// The footer of Details: how much space a compaction to a chosen revision and a defragmentation would free.
/// It also owns the actions Compact… and Defragment…, whose tooltips repeat these figures.
class UsageGains final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageGains)

public:
    /// `parent` must be inside a Workspace.
    UsageGains(const SessionUsage &usage, const WriteTarget &target, QWidget *parent);

    void refresh();
    [[nodiscard]] QList<QAction *> maintenanceActions() const { return {m_compact, m_defragment}; }

private:
    /// The typed revision, or by default the newest; std::nullopt if it is outside the report's history.
    [[nodiscard]] std::optional<qint64> chosenRevision(const UsageReport &report) const;
    [[nodiscard]] QString refillWarning(const UsageReport &report, qint64 revision) const;

    const SessionUsage &m_usage;
    const WriteTarget &m_target;
    RevisionReader m_reader;
    QAction *m_compact;
    QLineEdit *m_revision;
    QLabel *m_compactGain;
    QAction *m_defragment;
    QLabel *m_defragmentGain;
};

} // namespace etcdscope
