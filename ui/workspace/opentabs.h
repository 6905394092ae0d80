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

/// Lets the widgets of one tab see the window's other sessions and make requests to it. Owned by the window.
class OpenTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OpenTabs)

public:
    using QObject::QObject;

    /// All sessions in tab order, including those that are not connected yet. A closed session is destroyed
    /// at most one event loop turn after changed(), so keep it in a QPointer.
    [[nodiscard]] const QList<Session *> &sessions() const { return m_sessions; }
    /// Only the window calls this.
    void setSessions(const QList<Session *> &sessions);

    void navigateTo(Session &session, const Destination &destination)
    {
        emit navigationRequested(session, destination);
    }

    /// Reads the files of the tab that contains `part` again. Build `choice` from SnapshotFacts::choice. The
    /// new session later replaces the tab, on the same page and key, and `part` is then destroyed. If
    /// `choice` switches between certain and uncertain keys, those open in another tab, which is reused if it
    /// exists. Keys::Best and Keys::Both keep the tab's kind of keys. The tab shows progress and errors.
    void reopenFiles(QWidget &part, const RecoveryChoice &choice) { emit reopenRequested(part, choice); }

    /// Opens a snapshot, a data directory or an archive in a new tab, which comes to the front.
    void openAsTab(const QString &path) { emit pathRequested(path); }

signals:
    void changed();

    // Only the window and the application connect to these.
    void navigationRequested(etcdscope::Session &session, const etcdscope::Destination &destination);
    void reopenRequested(QWidget &part, const etcdscope::RecoveryChoice &choice);
    void pathRequested(const QString &path);
    void problemFound(const QString &text); ///< shown in the current tab
    void warningFound(const QString &text); ///< shown in the current tab

private:
    QList<Session *> m_sessions;
};

} // namespace etcdscope
