// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/store/api.h"

#include <QHash>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <functional>

namespace etcdscope {

class HistoryKeeper;
class Journal;
class KeychainNotice;
class KeySpace;
class Link;
class SessionView;
class WorkKeeper;
class WorkKeySource;
class WorkOffer;
struct SavedWork;
struct SessionSettings;
struct WithheldWork;

/// Saves the unsaved edits and the journal of a session on disk, as soon as it is known which cluster
/// answers. There is one file for each combination of profile (or address), cluster, user and API; a
/// WorkOffer finds the others of the same cluster and user. A tab stays with the file of its first user. If
/// work must not be saved on disk, an existing journal is deleted as soon as no other tab uses its file.
/// Existing edits are not deleted: when their cluster answers, a message offers to restore or delete
/// them. With SessionSettings::keepHistory, such a session still saves its journal, but only once the
/// keychain has provided a key. Owned by the view.
class WorkShelf final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkShelf)

public:
    /// `view` becomes the parent. `workKeys` is borrowed; null = as without a keychain.
    WorkShelf(SessionView &view, const QString &folder, WorkKeySource *workKeys = nullptr);

    /// Says that a work file cannot be decrypted, and what the user can do.
    [[nodiscard]] static QString missingKeyText();
    /// Names the edits that the file at `path` lacked, if there are any. Opens no prompt and takes no focus.
    static void reportLostWork(SessionView &view, const QString &path, const WithheldWork &lost);

private:
    struct Place
    {
        QString path;
        WorkOffer *offer = nullptr;
        HistoryKeeper *history = nullptr;
    };

    void look();
    void keep(KeySpace &space, const QString &path);
    [[nodiscard]] bool keepsOnlyHistory() const;
    void followSettings();
    void keepHistories();
    void keepHistory(KeySpace &space, Place &place);
    void reportHistoryNotKept();
    void followJournal(KeySpace &space, WorkKeeper &keeper);
    void followKey(WorkKeeper &keeper);
    void reportMissingKey(const QString &path, const QString &effect, const std::function<void()> &retry);
    void followConflicts(KeySpace &space, WorkKeeper &keeper);
    void followSecrets(WorkKeeper &keeper);
    void tellOfSettled(const Journal &journal, quint64 run);
    void keepPreferences(Link &link);
    void clear();
    void askAbout(const SavedWork &left, const QString &path, const std::function<void()> &remove);
    [[nodiscard]] QString pathFor(Link &link) const;

    SessionView &m_view;
    const QString m_folder;
    WorkKeySource *const m_workKeys;
    KeychainNotice *const m_notice;
    QSet<const Link *> m_followed; // their preferences are kept
    QHash<Link *, Place> m_places; // of the links whose cluster and user are known
    QSet<QString> m_asked;         // files about whose edits the user was asked
    QSet<QString> m_locked;        // files that clear() could not decrypt
    QTimer m_clearing;
    bool m_hasReportedHistory = false;
};

} // namespace etcdscope
