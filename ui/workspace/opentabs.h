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

/// The tabs of a window, as the parts of one tab may know them. The window owns it.
class OpenTabs final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(OpenTabs)

public:
    using QObject::QObject;

    /// In the order of the tabs, also those that are not connected yet. A session outlives the changed() that
    /// drops it by one turn of the event loop at most, so keep it in a QPointer.
    [[nodiscard]] const QList<Session *> &sessions() const { return m_sessions; }
    /// For the window.
    void setSessions(const QList<Session *> &sessions);

    /// Brings the tab of `session` to the front, and leads to `destination` in it.
    void lead(Session &session, const Destination &destination) { emit leadRequested(session, destination); }

    /// Reads the files of the tab that contains `part` again, with `choice`. Begin with
    /// SnapshotFacts::choice, and change what is meant. The result takes the tab's place later, with the same
    /// workspace and key, and `part` is then destroyed. The other kind of keys gets a tab of its own, or the
    /// tab that has them already. Keys::Best and Keys::Both mean the kind that the tab has. The tab shows
    /// progress and errors.
    void reopenFiles(QWidget &part, const RecoveryChoice &choice) { emit reopenRequested(part, choice); }

    /// Opens a snapshot, a data directory or an archive in a new tab, which comes to the front.
    void openAsTab(const QString &path) { emit pathRequested(path); }

signals:
    /// sessions() has changed.
    void changed();

    // For the window and the application.
    void leadRequested(etcdscope::Session &session, const etcdscope::Destination &destination);
    void reopenRequested(QWidget &part, const etcdscope::RecoveryChoice &choice);
    void pathRequested(const QString &path);
    void problemFound(const QString &text); ///< for the tab in front
    void warningFound(const QString &text); ///< likewise

private:
    QList<Session *> m_sessions;
};

} // namespace etcdscope
