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

/// The alert about a damaged snapshot or data directory. Empty if nothing is wrong.
[[nodiscard]] Alert alertOfFiles(const SnapshotInfo &files);

/// The message bars above all pages of a snapshot or data directory. They say which keys were salvaged, which
/// WAL requests were applied, that the member is running, that the checksum is truncated, or that the
/// database has a WAL beside it. The first two cannot be closed, because they say where the keys come from.
class RecoveryBars final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(RecoveryBars)

public:
    RecoveryBars(OpenTabs &openTabs, const SnapshotInfo &files, QWidget *parent);

    /// Shows the progress of reloading the files, from 0 to 1. std::nullopt hides the progress bar.
    void setProgress(std::optional<double> progress);

signals:
    void cancelRequested();

private:
    void addSalvageBar(const SnapshotFacts &facts, const MemberFiles *member);
    void addBarIfWalExists(const QString &database);
    void addWalBars(const SnapshotFacts &facts, const MemberFiles &member);
    void addProgress();
    MessageBar &addBar(const char *name, Severity severity, const QString &text, const QString &details = {});
    void addReopenButton(MessageBar &bar, const QString &text, const char *name,
                         const RecoveryChoice &choice);

    OpenTabs &m_openTabs;
    QWidget *m_reading;
    QProgressBar *m_progress;
};

} // namespace etcdscope
