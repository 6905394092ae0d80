// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/edit/draft.h"
#include "core/edit/secretfilter.h"
#include "core/edit/workorigin.h"

#include <QByteArrayList>
#include <QObject>
#include <QTimer>

#include <memory>
#include <optional>

namespace etcdscope {

class Journal;
class Stage;
class TemplateStore;
class WriteAheadLog;
struct SavedWork;

/// Saves drafts, journal, stage and templates of one key space in a file, and restores them at the next
/// start. Only this user can read the file (0600). It is written a short time after each change and when this
/// object is destroyed. If there is nothing to save, there is no file. The former values of a write do not
/// wait for that: the keeper gives the journal a WriteAheadLog.
///
/// Worker threads read and write the file. The program does not end before an open write has ended. A file
/// that cannot be read is never overwritten: it is renamed with the suffix ".unreadable". If the renaming
/// fails, nothing is saved.
///
/// Work with the values of a Kubernetes Secret stays out of both files, unless keepSecrets() was called. The
/// Secrets that the files have already stay there until removeStoredSecrets().
///
/// A file has one keeper at a time, among all running programs. If another keeper has the file, this one
/// waits and saves nothing until then. It also waits if the file has a draft of a key that has a different
/// draft here, because writing would lose the draft in the file.
class WorkKeeper final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(WorkKeeper)

public:
    /// All are borrowed and must outlive this object. Missing folders of `path` are
    /// created (0700).
    WorkKeeper(DraftStore &drafts, Journal &journal, Stage &stage, TemplateStore &templates,
               const QString &path, QObject *parent = nullptr);
    ~WorkKeeper() override;

    /// Restores the contents of the file. Call it once. A draft that exists already is not replaced.
    void start();
    /// Saves nothing from now on, and deletes the file and its log. The work stays in memory. A file that was
    /// not restored here is left alone.
    void stop();
    /// Writes the file now. An error if it cannot, or if this keeper does not have the file.
    [[nodiscard]] Call<void> save();
    /// Adds to the origin in the file. A connection that is not empty replaces the former one.
    void addOrigin(const WorkOrigin &origin);
    [[nodiscard]] const WorkOrigin &origin() const { return m_origin; }

    /// Call it before start().
    void keepSecrets() { m_secrets.keepsAll = true; }
    [[nodiscard]] const SecretFilter &secrets() const { return m_secrets; }
    /// Whether the file lacks staged changes or entries of the journal, because they have Secrets.
    [[nodiscard]] bool withholdsSecrets() const { return m_withholds; }
    /// Lets the Secrets of a file that was read stay on disk. Call it when this keeper takes over that work.
    void addStoredSecrets(const SavedWork &work);
    /// Takes them out of the file. The work on them stays in memory.
    void removeStoredSecrets();

    /// Returns the paths of the files in `folder` whose names match `pattern`, which ends with ".work". Of
    /// some there may only be a write-ahead log so far. Blocks.
    [[nodiscard]] static QStringList filesIn(const QString &folder, const QString &pattern);
    /// Returns the work in a file, or nothing if the file has a keeper. A file that cannot be read has no
    /// work. Blocks.
    [[nodiscard]] static std::optional<SavedWork> peek(const QString &path);
    /// Removes the file. Returns false, and removes nothing, if the file has a keeper. Blocks.
    [[nodiscard]] static bool remove(const QString &path);
    /// Removes a file that has only a journal, when the user no longer wants work to be saved. A file with
    /// drafts or staged changes stays as it is, and so does a file that cannot be read. Returns the work in
    /// the file, or nothing if the file has a keeper. Blocks.
    [[nodiscard]] static std::optional<SavedWork> removeJournal(const QString &path);
    /// Sets the time from a change until the file is written.
    void setPause(int milliseconds) { m_pause.setInterval(milliseconds); }
    /// Sets the first pause before this keeper tries again to get a file that has another keeper. The pause
    /// doubles up to five times. After the third attempt, waiting() is emitted.
    void setWait(int milliseconds) { m_firstWait = milliseconds; }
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
    /// Work that was read has Secrets, although keepSecrets() was not called.
    void storedSecretsFound();

private:
    struct File;
    struct Reading;

    [[nodiscard]] static Reading readFile(const QString &path, File &file);
    void read();
    void wait();
    void take(const Reading &reading);
    [[nodiscard]] bool wouldLose(const SavedWork &work) const;
    void changed();

    DraftStore &m_drafts;
    Journal &m_journal;
    Stage &m_stage;
    TemplateStore &m_templates;
    const QString m_path;
    QTimer m_pause;
    QTimer m_turn;
    int m_firstWait;
    int m_waits = 0;        // how often the file had another keeper
    bool m_started = false; // the file was read or set aside, and may be written
    bool m_stopped = false;
    bool m_dirty = false;
    bool m_withholds = false;
    SecretFilter m_secrets;
    std::shared_ptr<File> m_file; // shared with the workers
    std::unique_ptr<WriteAheadLog> m_log;
    WorkOrigin m_origin;
};

} // namespace etcdscope
