// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"
#include "ui/text/alert.h"
#include "ui/widgets/messagebar.h"

#include <QWidget>

#include <optional>

class QProgressBar;

namespace etcdscope {

class OpenTabs;
class SnapshotInfo;
struct MemberFiles;
struct SnapshotFacts;

/// What is wrong with the files of a tab, for its mark, the rail and the status line. None if nothing is.
[[nodiscard]] Alert alertOfFiles(const SnapshotInfo &files);

/// The bars above all workspaces of a tab that shows files: which keys were salvaged, which requests were
/// applied, that a member is running, that a checksum is cut, and that a log lies beside a database. The
/// first two cannot be closed, because they say what the keys are.
class RecoveryBars final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecoveryBars)

public:
    RecoveryBars(OpenTabs &openTabs, const SnapshotInfo &files, QWidget *parent);

    /// How much of the files is read again, from 0 to 1. Empty = they are not being read.
    void setProgress(std::optional<double> progress);

signals:
    void cancelRequested();

private:
    void addLoss(const SnapshotFacts &facts, const MemberFiles *member);
    void lookForLog(const QString &database);
    void addRequests(const SnapshotFacts &facts, const MemberFiles &member);
    void addProgress();
    MessageBar &addBar(const char *name, Severity severity, const QString &text, const QString &details = {});
    void offer(MessageBar &bar, const QString &text, const char *name, const RecoveryChoice &choice);

    OpenTabs &m_openTabs;
    QWidget *m_reading;
    QProgressBar *m_progress;
};

} // namespace etcdscope
