// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/storage/workcleanup.h"
#include "app/storage/workmessages.h"

#include <QHash>
#include <QObject>
#include <QSet>

namespace etcdscope {

class HistoryKeeper;
class KeychainNotice;
class KeySpace;
class Link;
class SessionView;
class WorkKeeper;
class WorkKeySource;
class WorkOffer;

/// Chooses the work file for each link of a session, and starts the keeper that saves the unsaved edits and
/// the journal in it, as soon as it is known which cluster answers. There is one file for each combination of
/// profile (or address), cluster, user and API; a WorkOffer finds the others of the same cluster and user. A
/// tab stays with the file of its first user. If work must not be saved on disk, WorkCleanup handles the
/// existing files. With SessionSettings::keepHistory, such a session still saves its journal, but only once
/// the keychain has provided a key. Owned by the view.
class WorkShelf final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkShelf)

public:
    /// `view` becomes the parent. `workKeys` is borrowed; null = as without a keychain.
    WorkShelf(SessionView &view, const QString &folder, WorkKeySource *workKeys = nullptr);

private:
    struct Place
    {
        QString path;
        WorkOffer *offer = nullptr;
        HistoryKeeper *history = nullptr;
    };

    void look();
    void followSettings();
    void keepHistories();
    void keepHistory(KeySpace &space, Place &place);
    void startKeeper(KeySpace &space, WorkKeeper &keeper);
    void keepPreferences(Link &link);
    [[nodiscard]] QString pathFor(Link &link) const;

    SessionView &m_view;
    const QString m_folder;
    WorkKeySource *const m_workKeys;
    KeychainNotice *const m_notice;
    WorkMessages m_messages;
    WorkCleanup m_cleanup;
    QSet<const Link *> m_followed; // their preferences are kept
    QHash<Link *, Place> m_places; // of the links whose cluster and user are known
};

} // namespace etcdscope
