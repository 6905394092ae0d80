// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/workspace/typedrevision.h"

#include <QWidget>

#include <optional>

class QBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace etcdscope {

class SessionUsage;
class WriteTarget;
struct UsageReport;

/// What a compaction to a chosen revision and a defragmentation would free. For a cluster, buttons lead to
/// the sheets that start them.
class UsageGains final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UsageGains)

public:
    /// Everything is borrowed. `parent` is in a Workspace.
    UsageGains(const SessionUsage &usage, const WriteTarget &target, QWidget *parent);

    void refresh();
    /// Puts the two parts below each other.
    void setNarrow(bool isNarrow);

private:
    /// std::nullopt = the field names no revision that the report has.
    [[nodiscard]] std::optional<qint64> chosenRevision(const UsageReport &report) const;
    [[nodiscard]] QString refillWarning(const UsageReport &report, qint64 revision) const;

    const SessionUsage &m_usage;
    const WriteTarget &m_target;
    RevisionReader m_reader;
    QBoxLayout *m_layout;
    QPushButton *m_compact;
    QLineEdit *m_revision;
    QLabel *m_compactGain;
    QPushButton *m_defragment;
    QLabel *m_defragmentGain;
};

} // namespace etcdscope
