// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>

namespace etcdscope {

class Link;
class ProfileStore;
class SessionView;
class WorkKeySource;
class WorkMessages;
struct SavedWork;

/// Whether the tab's session may save its change history on disk, but not its edits.
[[nodiscard]] bool keepsOnlyHistory(SessionView &view);
/// Whether the keychain has provided an encryption key for work files. `source` may be null.
[[nodiscard]] bool hasWorkKey(const WorkKeySource *source);
/// Calls removeValuesLeftByCrash() for the work files in `folder`, except those of connections that may store
/// every value. Blocks.
void cleanUpAfterCrashes(const QString &folder, const ProfileStore &profiles);

/// Cleans up the work files of a connection that may no longer save its edits on disk. The change history in
/// a file is deleted once no other tab uses the file. Edits are never deleted unasked: when their cluster
/// answers, a message offers to restore or discard them. Owned by the WorkShelf.
class WorkCleanup final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkCleanup)

public:
    WorkCleanup(SessionView &view, const QString &folder, WorkKeySource *workKeys, WorkMessages &messages);

    /// Call this once the link's cluster and user are known. Edits are only offered to such a link.
    void addLink(const Link &link) { m_links.insert(&link); }
    /// Cleans up each work file of the connection. If keepsOnlyHistory(), an encrypted journal stays.
    void cleanUpWorkFiles();
    /// Offers the edits `left` from the file at `path`, once, if they belong to this cluster and user. Calls
    /// `remove` when the user discards them or has restored all of them.
    void proposeRestoringEdits(const SavedWork &left, const QString &path,
                               const std::function<void()> &remove);

private:
    SessionView &m_view;
    const QString m_folder;
    WorkKeySource *const m_workKeys;
    WorkMessages &m_messages;
    QSet<const Link *> m_links;
    QSet<QString> m_offered; // files whose edits were offered
    QSet<QString> m_locked;  // files that could not be decrypted
    QTimer m_retry;
};

} // namespace etcdscope
