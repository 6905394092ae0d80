// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/edit/writes/draft.h"
#include "core/edit/writes/journal.h"
#include "core/edit/writes/stage/stage.h"
#include "core/edit/writes/storage/secretfilter.h"
#include "core/edit/writes/storage/templatestore.h"
#include "core/edit/writes/storage/workorigin.h"
#include "core/edit/writes/storage/writeaheadfile.h"
#include "core/values/content/secrets/keptmasks.h"

#include <QList>
#include <QSet>

#include <vector>

namespace etcdscope {

/// What the start page shows of a work file. An encrypted file has it in the clear, so it needs no key.
struct WorkSummary
{
    QString connection; ///< see WorkOrigin
    qint64 staged = 0;  ///< a renaming counts once
    qint64 edited = 0;

    /// Takes the contents of a work file, encrypted or not. Errors are those of SavedWork::fromBytes().
    [[nodiscard]] static Result<WorkSummary> ofFile(const QByteArray &bytes);
};

/// The person's work on a key space, as it is saved in a file. This is plain data, so that a worker thread
/// can own it. A WorkKeeper saves it as two files of this format; see takeHistory().
struct SavedWork
{
    static constexpr qsizetype mostDraftBytes = 64 * 1024 * 1024;

    QList<Draft> drafts;
    NewKeyDraft newKey;
    std::vector<JournalRun> runs; ///< oldest first
    /// The ids of the runs whose values outlive the tab also without encryption: those that were stored with
    /// consent, or before the format had this list.
    QList<quint64> lastingRuns;
    StagedChanges staged;   ///< their conflicts are not saved, but found again
    KeptMasks::Masks masks; ///< of `drafts`, `newKey` and `staged`
    TemplateStore::Texts templates;
    WorkOrigin origin;
    /// `runs` has the outcomes of all intents of the write-ahead log up to this number, but for
    /// `openIntents`.
    quint64 lastIntent = 0;
    QList<quint64> openIntents;
    bool isOfOlderFormat = false;      ///< the file was written before files had an origin
    qsizetype draftsLeftOut = 0;       ///< drafts that did not fit; this number is not saved
    WithheldWork withheld;             ///< what withhold() has left out
    QSet<QByteArray> secrets;          ///< after findSecrets(), for SecretFilter::stored
    bool hasKubernetesSecrets = false; ///< among `secrets`
    std::optional<WorkKey> key = {};   ///< of the file that was read, if that is encrypted

    [[nodiscard]] qsizetype editCount() const { return drafts.size() + (newKey.isEmpty() ? 0 : 1); }
    /// Whether there is work that the cluster does not have.
    [[nodiscard]] bool hasUnwritten() const { return editCount() > 0 || !staged.isEmpty(); }
    [[nodiscard]] bool isEmpty() const { return !hasUnwritten() && runs.empty() && templates.isEmpty(); }
    /// Adds the writes of the log that `runs` may lack, as unfinished entries.
    void recover(const std::vector<WriteAheadFile::Record> &records);
    /// Moves the runs, and what belongs to them, into the result.
    [[nodiscard]] SavedWork takeHistory();
    /// The reverse. Runs that only this work has stay, because older formats have them in the work file.
    void addHistory(const SavedWork &history);
    /// Null stands for the built-in rules. In work that has a `key`, only Kubernetes Secrets count.
    void findSecrets(const std::shared_ptr<const SecretRules> &rules = {});
    [[nodiscard]] WorkSummary summary() const;
    /// Takes out what the filter withholds. Returns whether the stage had any of it.
    bool withhold(const SecretFilter &filter);
    void dropUnusedMasks();
    /// Returns the contents of the file, with a version and a checksum.
    [[nodiscard]] QByteArray toBytes() const;
    /// Returns an error of kind Local if the bytes are damaged, of a later version, or of another file.
    [[nodiscard]] static Result<SavedWork> fromBytes(const QByteArray &bytes);
    /// Returns the contents of the encrypted file. `plain` is this work in the format of any version.
    [[nodiscard]] QByteArray encrypted(const QByteArray &plain, const WorkKey &with) const;
    /// Reads only the start of the file. Blocks.
    [[nodiscard]] static bool isEncryptedFile(const QString &path);
    /// As fromBytes(), but also reads an encrypted file. See WorkKeys::missing().
    [[nodiscard]] static Result<SavedWork> fromFile(const QByteArray &bytes, WorkKeys &keys);
    /// Replaces a file with the encrypted `plain`, but only once that was read back and decrypted. Blocks.
    [[nodiscard]] Result<void> migrate(const QString &path, const QByteArray &plain,
                                       const WorkKey &with) const;
};

/// Whether Draft::unencodedText is the clear text of an encrypted value. That text never reaches the disk.
[[nodiscard]] bool hasDecryptedText(const Draft &draft);

/// Collects the work without copying keys or values. Takes about 1 ms at most.
[[nodiscard]] SavedWork workOf(const DraftStore &drafts, const Journal &journal, const Stage &stage,
                               const TemplateStore &templates);

} // namespace etcdscope
