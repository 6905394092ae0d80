// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/typedrevision.h"

#include <QWidget>

#include <optional>

class QAction;
class QLabel;
class QLineEdit;

namespace etcdscope {

class SessionUsage;
class WriteTarget;
struct UsageReport;

/// What a compaction to a chosen revision and a defragmentation would free. It is the footer of
/// the details. Its two actions lead to the sheets that start them, and tell the same in their tooltips.
class UsageGains final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageGains)

public:
    /// Everything is borrowed. `parent` is in a Workspace.
    UsageGains(const SessionUsage &usage, const WriteTarget &target, QWidget *parent);

    void refresh();
    [[nodiscard]] QList<QAction *> tasks() const { return {m_compact, m_defragment}; }

private:
    /// std::nullopt = the field names no revision that the report has.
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
