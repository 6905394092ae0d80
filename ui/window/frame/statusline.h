// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/widgets/statusdot.h"
#include "ui/window/frame/sessionsummary.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

#include <memory>
#include <vector>

class QLabel;
class QPushButton;

namespace etcdscope {

class AlertButton;
class Job;
class JobList;

/// The status line of a session: the worst finding, its state, endpoint, number of loaded keys and response
/// time, its running jobs, and short notes.
class StatusLine final : public QWidget
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(StatusLine)

public:
    explicit StatusLine(QWidget *parent = nullptr);

    void showSummary(const SessionSummary &summary);
    /// Shows each active job with its name and progress.
    void showJobs(const JobList &jobs);

    /// Shows a note that disappears after some seconds.
    void showNote(const QString &text);
    /// Shows `action` beside the note, for a longer time. `text` becomes the note, unless one has just come.
    /// Null ends the offer, and so does the next note.
    void showOffer(const QString &text, QAction *action);

    /// Says how many edits are unsaved.
    [[nodiscard]] QPushButton &unsavedButton() const { return *m_unsaved; }

    [[nodiscard]] QSize minimumSizeHint() const override;

    /// Adds a button at the end, which is always shown.
    [[nodiscard]] QPushButton &addLink(const QString &text, const char *name);

signals:
    void alertClicked();
    void stateClicked();
    void jobClicked(const etcdscope::Job &job);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void addJob(const Job &job);
    void makeRoom();
    void announceTrouble(const SessionSummary &summary);

    AlertButton *m_alert;
    StatusDot *m_state;
    QLabel *m_endpoint;
    QLabel *m_keys;
    QLabel *m_reads;
    QLabel *m_files;
    QPushButton *m_unsaved;
    QLabel *m_roundTrip;
    QLabel *m_user;
    QLabel *m_note;
    QPushButton *m_offer;
    std::vector<std::pair<QPointer<const Job>, std::unique_ptr<QWidget>>> m_jobs;
    QTimer m_noteTimer;
    bool m_hasTrouble = false;
};

} // namespace etcdscope
