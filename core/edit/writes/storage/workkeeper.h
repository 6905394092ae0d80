// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/storage/secretfilter.h"
#include "core/edit/writes/storage/workorigin.h"

#include <QByteArrayList>
#include <QObject>
#include <QSet>
#include <QTimer>

#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class Journal;
class PendingChanges;
class TemplateStore;
class WorkConflicts;
class WorkFile;
class WorkKeySource;
class WorkKeyWait;
class WriteAheadLog;
struct SavedWork;
struct WorkReading;

/// Saves drafts, journal, stage and templates of one key space in a file, and restores them at the next
/// start. Only this user can read the file (0600). It is written a short time after each change and when this
/// object is destroyed. If there is nothing to save, there is no file. The former values of a write do not
/// wait for that: the keeper gives the journal a WriteAheadLog. The journal has a second file, with the
/// suffix ".history", which is written only when the journal changes. What is said of the file holds for
/// both.
///
/// This class decides what is saved and when. A WorkFile reads and writes on worker threads, and a
/// WorkKeyWait waits for the keychain.
///
/// The program does not end before an open write has ended. A file that cannot be read is never overwritten:
/// it is renamed with the suffix ".unreadable". If the renaming fails, nothing is saved.
///
/// With useKeys(), all files are encrypted. The key is first asked for when there is something to store or
/// an encrypted file to read. A file whose key is missing is left as it is, and nothing is saved.
///
/// What the SecretFilter withholds stays out of all files. The secrets that the files have already stay
/// there until removeStoredSecrets(). Without a key or keepSecrets(), the destructor also takes the journal's
/// other values off the disk, but for those of SavedWork::lastingRuns.
///
/// A file has one keeper at a time, among all running programs. If another keeper has the file, this one
/// waits and saves nothing until then. The file's work is then merged with the work that was done meanwhile;
/// see conflicts().
class WorkKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeeper)

public:
    /// All are borrowed and must outlive this object. `journal` is the one that `pending` was given. Missing
    /// folders of `path` are created (0700).
    WorkKeeper(PendingChanges &pending, Journal &journal, TemplateStore &templates, const QString &path,
               QObject *parent = nullptr);
    ~WorkKeeper() override;

    /// Restores the contents of the file. Call it once.
    void start();
    /// Saves nothing from now on, and deletes the file and its log. The work stays in memory. A file that was
    /// not restored here is left alone.
    void stop();
    /// Writes the file now. An error if it cannot, or if this keeper does not have the file.
    [[nodiscard]] Call<void> save();
    /// Sets the edit that the text in an open table cell would make. It is no pending change yet, so only the
    /// file has it. After a crash, it comes back as an unsaved edit of its key.
    void setCellBackup(std::optional<Draft> draft);
    [[nodiscard]] const std::optional<Draft> &cellBackup() const { return m_cellBackup; }
    /// Adds to the origin in the file. A connection that is not empty replaces the former one.
    void addOrigin(const WorkOrigin &origin);
    [[nodiscard]] const WorkOrigin &origin() const { return m_origin; }
    /// Known from restored() on. While there are any, the drafts do not count as kept.
    [[nodiscard]] WorkConflicts &conflicts() const { return *m_conflicts; }
    /// The work that the restored file lacks, because it had secrets. Tell the user when restored() is
    /// emitted, because the next save removes this record from the file.
    [[nodiscard]] const WithheldWork &lostWork() const { return m_lostWork; }

    /// Call it before start(). `source` is borrowed, and may be null.
    void useKeys(WorkKeySource *source);
    /// After keyMissing(), asks for the key again.
    void retry();

    /// Call it before start().
    void keepSecrets() { m_secrets.keepsAll = true; }
    /// Null stands for the built-in rules. What is on disk stays there, also if a new rule matches it.
    void setSecretRules(const std::shared_ptr<const SecretRules> &rules);
    [[nodiscard]] const SecretFilter &secrets() const { return m_secrets; }
    /// Whether the last save left out staged changes, because they have secrets.
    [[nodiscard]] bool withholdsSecrets() const { return !m_withheld.isEmpty(); }
    [[nodiscard]] bool withholdsChange(const QByteArray &key) const { return m_withheld.contains(key); }
    /// How many staged changes the file lacks once all is saved. Scans their values if a save is still due.
    [[nodiscard]] qsizetype withheldChangeCount() const;
    /// Lets the secrets and lasting runs of a file that was read stay on disk. Call it when this keeper takes
    /// over that work.
    void addStoredSecrets(const SavedWork &work);
    /// Takes them out of the file. The work on them stays in memory.
    void removeStoredSecrets();

    /// Returns the paths of the files in `folder` whose names match `pattern`, which ends with ".work". Of
    /// some there may only be a write-ahead log or a history. Blocks.
    [[nodiscard]] static QStringList filesIn(const QString &folder, const QString &pattern);
    /// Returns the work in a file, or nothing if the file has a keeper. A file that cannot be read has no
    /// work; see WorkKeys::missing(). `rules` are for SavedWork::findSecrets(). Blocks.
    [[nodiscard]] static std::optional<SavedWork> peek(const QString &path, WorkKeys *keys = nullptr,
                                                       const std::shared_ptr<const SecretRules> &rules = {});
    /// Encrypts a file and its log, unless they are encrypted already. An error if
    /// the file has a keeper or cannot be read. Blocks.
    [[nodiscard]] static Result<void> encrypt(const QString &path, const WorkKey &key);
    /// Removes the file. Returns false, and removes nothing, if the file has a keeper. Blocks.
    [[nodiscard]] static bool remove(const QString &path);
    /// Removes a file that has only a journal, when the user no longer wants work to be saved. A file with
    /// drafts or staged changes stays as it is, and so does a file that cannot be read. Returns the work in
    /// the file, or nothing if the file has a keeper. Blocks.
    [[nodiscard]] static std::optional<SavedWork> removeJournal(const QString &path,
                                                                WorkKeys *keys = nullptr);
    /// Sets the time from a change until the file is written.
    void setPause(int milliseconds) { m_pause.setInterval(milliseconds); }
    /// Sets the first pause before this keeper tries again to get a file that has another keeper. The pause
    /// doubles up to five times. After the third attempt, waiting() is emitted.
    void setWait(int milliseconds) { m_firstWait = milliseconds; }
    /// Sets how long writes and saves wait for the keychain. After that they go on as without one.
    void setKeyWait(int milliseconds);
    [[nodiscard]] QString path() const { return m_path; }

signals:
    /// Emitted at most once, before restored(): another keeper has had the file for some time now.
    void waiting();
    /// Emitted once, when the file was read or does not exist. `keys` are the keys of the restored drafts.
    void restored(const QByteArrayList &keys);
    /// Something could not be saved or restored. `detail` is technical and untranslated.
    void failed(const QString &detail);
    /// A write goes on although its former values are not on the disk.
    void undoNotKept(const QString &detail);
    /// withholdsSecrets() has become true.
    void secretsWithheld();
    /// The files have secrets that the filter would withhold.
    void storedSecretsFound();
    /// The files are encrypted from now on. Not emitted if the key was known when they were read.
    void encrypted();
    /// The file is encrypted, and the keychain has not answered for some time. Nothing is saved meanwhile.
    void waitingForKey();
    /// The file is encrypted, and the keychain is locked or lacks the key. Nothing is saved; see retry().
    void keyMissing();
    /// The files stay unencrypted until the keychain is unlocked; see WorkKeySource::unlockKeychain().
    void keyLocked();

private:
    enum class State {
        Opening, ///< the file is not read yet; it may have another keeper, or its key may be missing
        Open,    ///< the file was read or set aside; only now may it be written
        Blocked, ///< the file can neither be read nor be set aside
        Stopped, ///< by stop(), for good
    };

    void read();
    void wait();
    void suspendLog();
    void requestKey();
    void startEncrypting();
    void resumeSaving();
    void reportStoredSecrets();
    [[nodiscard]] bool hasWork() const;
    [[nodiscard]] bool hasPassingValues() const;
    void take(const WorkReading &reading);
    void changed();

    PendingChanges &m_pending;
    Journal &m_journal;
    TemplateStore &m_templates;
    const QString m_path;
    QTimer m_pause;
    QTimer m_turn;
    int m_firstWait;
    int m_waits = 0; // how often the file had another keeper
    State m_state = State::Opening;
    bool m_dirty = false;
    int m_savesUnderWay = 0;
    bool m_hasStoredKubernetesSecrets = false;
    std::unique_ptr<WorkKeyWait> m_keyWait;
    Call<void> m_changingRules;
    std::vector<Promise<void>> m_deferredSaves; // until the wait for a key to encrypt with has ended
    QSet<QByteArray> m_withheld;                // the keys of staged changes
    QSet<quint64> m_lastingRuns;
    // See WorkFile::HistoryState for these three.
    quint64 m_journalChanges = 0;
    quint64 m_filterChanges = 0;
    bool m_dropsValues = false;
    WithheldWork m_lostWork;
    SecretFilter m_secrets;
    std::shared_ptr<WorkFile> m_file; // shared with the workers
    std::unique_ptr<WriteAheadLog> m_log;
    std::unique_ptr<WorkConflicts> m_conflicts;
    WorkOrigin m_origin;
    std::optional<Draft> m_cellBackup;
};

} // namespace etcdscope
