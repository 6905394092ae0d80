// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QObject>
#include <QString>

#include <optional>
#include <vector>

namespace etcdscope {

class Session;
struct Operation;

/// Tracks the user's last change that cannot be undone, so that Undo does not skip it and revert an older
/// one.
///
/// It looks at the requests that leave the session, so a new feature needs no code for this. A request counts
/// if it changes the cluster, is not automatic, and is not part of a write that the journal records. It
/// counts from the moment it is sent, unless it turns out to have changed nothing.
class UndoBarrier final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(UndoBarrier)

public:
    /// `session` is borrowed and must outlive this object.
    UndoBarrier(Session &session, QObject *parent);

    /// Call this after each staging step.
    void noteStaging();

    // These return a sentence such as "A compaction cannot be undone." if such a change came after the last
    // staging step, or after the journal's run `id`. Otherwise they return an empty string.
    [[nodiscard]] QString reasonAfterStaging() const;
    [[nodiscard]] QString reasonAfterRun(quint64 id) const;

signals:
    /// A request has begun or ceased to count.
    void changed();

private:
    struct Request
    {
        quint64 operation = 0;
        QByteArray method;
        quint64 newestRun = 0; ///< when the request was sent
        bool isAfterStaging = true;
    };

    void onStarted(const Operation &operation);
    void onFinished(const Operation &operation);
    [[nodiscard]] quint64 newestRun() const;
    [[nodiscard]] bool isWriting() const;
    [[nodiscard]] QString reason() const;

    Session &m_session;
    std::vector<Request> m_requests;     // the last one that has finished, then those under way
    std::optional<quint64> m_runAtGrant; // newestRun() when a write or a job last granted itself a lease
};

} // namespace etcdscope
