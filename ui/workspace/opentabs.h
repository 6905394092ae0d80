// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/recovery.h"
#include "ui/text/destination.h"

#include <QList>
#include <QObject>
#include <QString>

class QWidget;

namespace etcdscope {

class Session;

/// Lets a tab's widgets see the other tabs' sessions, and send requests to the window, which owns this.
class OpenTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OpenTabs)

public:
    using QObject::QObject;

    /// All sessions in tab order, including those that are not connected yet. A closed session is destroyed
    /// at most one event loop turn after it has left this list, so keep it in a QPointer.
    [[nodiscard]] const QList<Session *> &sessions() const { return m_sessions; }
    void setSessions(const QList<Session *> &sessions) { m_sessions = sessions; }

    /// Brings the tab of `session` to the front, on the page that it shows.
    void showTab(const Session &session) { emit tabRequested(session); }

    void navigateTo(Session &session, const Destination &destination)
    {
        emit navigationRequested(session, destination);
    }

    /// Reloads the snapshot or data directory of the tab with these RecoveryBars. Base `choice` on
    /// SnapshotFacts::choice. A new session later replaces the tab, on the same page and key, and destroys
    /// `bars`. If `choice` switches between certain and uncertain keys, those open in a second tab, which is
    /// reused. Keys::Best and Keys::Both never switch. The tab shows progress and errors.
    void reopenFiles(QWidget &bars, const RecoveryChoice &choice) { emit reopenFilesRequested(bars, choice); }

    /// Opens a snapshot, a data directory or an archive in a new tab, which comes to the front.
    void openAsTab(const QString &path) { emit openPathInTabRequested(path); }

signals:
    // Only the window and the application connect to these.
    void tabRequested(const etcdscope::Session &session);
    void navigationRequested(etcdscope::Session &session, const etcdscope::Destination &destination);
    void reopenFilesRequested(QWidget &bars, const etcdscope::RecoveryChoice &choice);
    void openPathInTabRequested(const QString &path);
    void problemFound(const QString &text); ///< the window shows `text` in the current tab
    void warningFound(const QString &text); ///< the window shows `text` in the current tab

private:
    QList<Session *> m_sessions;
};

} // namespace etcdscope
