// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"

#include <QDialog>
#include <QPointer>

#include <memory>

class QButtonGroup;
class QLabel;
class QPushButton;

namespace etcdscope {

class JobBar;
class JobList;
class MessageBar;
class OpenTabs;
class RestoreCommandsView;
class Session;
class SnapshotInfo;
class SnapshotSaving;
struct MemberFiles;

/// Asks which data of a data directory or a damaged database to save, writes the new snapshot, and then shows
/// the commands that restore it. While it is saving, Cancel stops the job and keeps the dialog open.
class SaveSnapshotDialog final : public QDialog
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(SaveSnapshotDialog)

public:
    /// `source` and `jobs` are borrowed and outlive `parent`.
    SaveSnapshotDialog(OpenTabs &openTabs, const SnapshotInfo &source, JobList &jobs, QWidget *parent);
    ~SaveSnapshotDialog() override;

    void reject() override;

protected:
    bool event(QEvent *event) override;

private:
    [[nodiscard]] QWidget *buildChoices();
    void addRequestChoices(QWidget &choices);
    void addKeyChoices(QWidget &choices);
    [[nodiscard]] qint64 salvagedKeyCount(RecoveryChoice::Keys keys) const;
    void showWarning();
    [[nodiscard]] RecoveryChoice choice() const;
    void chooseFile();
    void save(const QString &path);
    void showStep();
    void showOutcome();
    void showSaved();

    OpenTabs &m_openTabs;
    const SnapshotInfo &m_source;
    JobList &m_jobs;
    const std::shared_ptr<const MemberFiles> m_member; // null unless the source is a data directory
    QButtonGroup *m_requests;
    QButtonGroup *m_keys; // empty unless there are uncertain keys
    QWidget *m_choices = nullptr;
    MessageBar *m_warning;
    QLabel *m_status;
    JobBar *m_progress;
    MessageBar *m_message;
    RestoreCommandsView *m_commands;
    QPushButton *m_save = nullptr;
    QPushButton *m_close = nullptr;
    QString m_path;
    QPointer<SnapshotSaving> m_saving; // owned by m_jobs
};

/// Opens the dialog Save as Snapshot, which is not modal, or raises the one that `parent` has.
/// `session` is that of a data directory, a database or a snapshot.
void saveAsSnapshot(OpenTabs &openTabs, Session &session, QWidget *parent);

} // namespace etcdscope
