// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/joblist.h"
#include "core/edit/writes/bulk/bulkrunner.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/guard/writeguard.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/keywriter.h"
#include "core/edit/writes/pendingchanges.h"
#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/storage/templatestore.h"
#include "core/edit/writes/storage/workkeeper.h"
#include "core/keys/feed/livefeed.h"
#include "core/keys/index/keyindex.h"
#include "core/store/keystore.h"

#include <QObject>

#include <functional>
#include <memory>

namespace etcdscope {

class AppChecker;
class AppRules;
class DeletionCauses;
class JournalRecovery;
class Preferences;
class StageApply;

/// The keys of one API of a cluster, with everything that a window needs to show and change them.
class KeySpace final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(KeySpace)

public:
    /// core/apps/definitions creates each on first use: Apps::of() and AppRules::of(). They end after
    /// closing().
    struct AppServices
    {
        std::shared_ptr<AppChecker> checker; // shared pointers can delete a type that this module cannot see
        std::shared_ptr<AppRules> rules;
    };

    KeySpace(std::unique_ptr<KeyStore> store, char separator, QObject *parent = nullptr);
    ~KeySpace() override;

    [[nodiscard]] KeyStore &store() { return *m_store; }
    [[nodiscard]] KeyIndex &index() { return m_index; }
    [[nodiscard]] LiveFeed &feed() { return m_feed; }
    [[nodiscard]] const LiveFeed &feed() const { return m_feed; }
    [[nodiscard]] PendingChanges &pending() { return m_pending; }
    [[nodiscard]] const DraftStore &drafts() const { return m_pending.drafts(); }
    [[nodiscard]] Journal &journal() { return m_journal; }
    [[nodiscard]] WriteGuard &guard() { return m_guard; }
    [[nodiscard]] KeyWriter &writer() { return m_writer; }
    [[nodiscard]] BulkRunner &bulk() { return m_bulk; }
    [[nodiscard]] const Stage &stage() const { return m_pending.stage(); }
    [[nodiscard]] StageApply &apply() { return *m_apply; }
    [[nodiscard]] TemplateStore &templates() { return m_templates; }
    [[nodiscard]] Preferences &preferences() { return *m_preferences; }
    [[nodiscard]] AppServices &appServices() { return m_appServices; }
    [[nodiscard]] AppChecker *appChecker() const { return m_appServices.checker.get(); } ///< may be null

    /// `leases` is borrowed; null = the store has none. See KeyWriter::useLeases().
    void useLeases(Leases *leases);
    [[nodiscard]] Leases *leases() const { return m_leases; }
    [[nodiscard]] DeletionCauses &deletions() const { return *m_deletions; }

    /// Keeps drafts, journal, stage and templates in the file `path` from now on. Call it at most once, and
    /// then WorkKeeper::start().
    WorkKeeper &keepWork(const QString &path);
    /// See WorkKeeper::stop(). The progress of a copy is no longer saved either.
    void stopKeepingWork();
    [[nodiscard]] WorkKeeper *workKeeper() const { return m_work.get(); } ///< null before keepWork()
    [[nodiscard]] const QString &workPath() const { return m_workPath; }  ///< empty = nothing is kept
    /// Both count what would not come back after a restart: all where no work is kept, and else the secrets
    /// that the keeper withholds. They look at each value. A renaming counts as one change.
    [[nodiscard]] qsizetype draftsInMemoryOnly() const;
    [[nodiscard]] qsizetype changesInMemoryOnly() const;
    [[nodiscard]] bool keepsTemplate(const QString &text) const;

    /// Lists Apply and the bulk operations in `jobs`, which is borrowed. Without a session, a key space has a
    /// list of its own.
    void useJobs(JobList &jobs);
    [[nodiscard]] JobList &jobs() const { return *m_jobs; }
    /// Whether a job is writing to these keys.
    [[nodiscard]] bool isBeingWritten() const { return m_jobs->isWriting(this); }

    /// The key that an OpenKey was given last. Other workspaces can propose it.
    [[nodiscard]] const QByteArray &lastOpened() const { return m_lastOpened; }
    void noteOpened(const QByteArray &key) { m_lastOpened = key; }

signals:
    /// Emitted by the destructor, while the store still exists. Readers from other sessions end their calls.
    void closing();
    /// workPath() is known now, or files of other work were moved there.
    void workKept();
    /// An attempt to write the stage or a ChangeSet has ended.
    void applyFinished();

private:
    QByteArray m_lastOpened;
    QString m_workPath;
    JobList m_ownJobs;
    JobList *m_jobs = &m_ownJobs;
    std::unique_ptr<KeyStore> m_store;
    KeyIndex m_index;
    LiveFeed m_feed;
    Journal m_journal;
    WriteGuard m_guard;
    KeyWriter m_writer;
    BulkRunner m_bulk;
    TemplateStore m_templates;
    std::unique_ptr<Preferences> m_preferences;
    PendingChanges m_pending;
    AppServices m_appServices;
    Leases *m_leases = nullptr;
    std::unique_ptr<DeletionCauses> m_deletions;
    std::unique_ptr<StageApply> m_apply;
    std::unique_ptr<JournalRecovery> m_recovery;
    std::unique_ptr<WorkKeeper> m_work; // destroyed first, because its destructor saves drafts and journal
};

} // namespace etcdscope
