// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/edit/draft.h"
#include "core/edit/journal.h"
#include "core/edit/secretfilter.h"
#include "core/edit/stage/stage.h"
#include "core/edit/templatestore.h"
#include "core/edit/workorigin.h"
#include "core/edit/writeaheadfile.h"

#include <QList>
#include <QSet>

#include <vector>

namespace etcdscope {

/// The person's work on a key space, as it is saved in a file. This is plain data, so that a worker thread
/// can own it.
struct SavedWork
{
    static constexpr qsizetype mostDraftBytes = 64 * 1024 * 1024;

    QList<Draft> drafts;
    NewKeyDraft newKey;
    std::vector<JournalRun> runs; ///< oldest first
    StagedChanges staged;         ///< their conflicts are not saved, but found again
    TemplateStore::Texts templates;
    WorkOrigin origin;
    /// `runs` has the outcomes of all intents of the write-ahead log up to this number, but for
    /// `openIntents`.
    quint64 lastIntent = 0;
    QList<quint64> openIntents;
    bool isOfOlderFormat = false; ///< the file was written before files had an origin
    qsizetype draftsLeftOut = 0;  ///< drafts that did not fit; this number is not saved
    QSet<QByteArray> secrets;     ///< after findSecrets(), for SecretFilter::stored

    [[nodiscard]] qsizetype editCount() const { return drafts.size() + (newKey.isEmpty() ? 0 : 1); }
    /// Whether there is work that the cluster does not have.
    [[nodiscard]] bool hasUnwritten() const { return editCount() > 0 || !staged.isEmpty(); }
    [[nodiscard]] bool isEmpty() const { return !hasUnwritten() && runs.empty() && templates.isEmpty(); }
    /// Adds the writes of the log that `runs` may lack, as unfinished entries.
    void recover(const std::vector<WriteAheadFile::Record> &records);
    void findSecrets();
    /// Takes out what the filter withholds. Returns whether the stage or the journal had any of it.
    bool withhold(const SecretFilter &filter);
    /// Returns the contents of the file, with a version and a checksum.
    [[nodiscard]] QByteArray toBytes() const;
    /// Returns an error of kind Local if the bytes are damaged, of a later version, or of another file.
    [[nodiscard]] static Result<SavedWork> fromBytes(const QByteArray &bytes);
};

/// Whether Draft::unencodedText is the clear text of an encrypted value. That text never reaches the disk.
[[nodiscard]] bool hasDecryptedText(const Draft &draft);

/// Collects the work without copying keys or values. Takes about 1 ms at most.
[[nodiscard]] SavedWork workOf(const DraftStore &drafts, const Journal &journal, const Stage &stage,
                               const TemplateStore &templates);

/// Adds the work to the stores. What they have already stays. Returns whether all of the work was taken.
bool restoreWork(const SavedWork &work, DraftStore &drafts, Journal &journal, Stage &stage,
                 TemplateStore &templates);

} // namespace etcdscope
