// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/writerun.h"
#include "core/transfer/copiedkeys.h"
#include "core/transfer/copyjob.h"
#include "core/transfer/pairing.h"

#include <QElapsedTimer>
#include <QHash>
#include <QPointer>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class FileClaim;

/// Writes a copy, a part of the source at a time. Each key is read in the destination just before, and is
/// written under a comparison with that. All writes are one run of the journal, so they are undone as one.
///
/// While all its writes may still fit into one transaction, the run holds them back. If they do fit, it
/// writes all of them or none: it stops at an obstacle(), and resume() then writes the other keys.
///
/// Where the destination keeps its work on disk, the job lies beside that until it is finished or discarded.
/// So a copy goes on after the program was killed. Writes that the journal has lost are then added to it
/// again, with their values at the revision of the preview.
///
/// A resumed copy trusts no saved count. It reads all its keys again, counts those that have its value, and
/// writes again what was undone. It does not overwrite what others have changed since it came by. After a
/// restart of the program, it first needs evidence that the destination has the history of the preview.
class CopyRun final : public Job
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(CopyRun)

public:
    /// `to` is borrowed. resume() starts the copy. The consent is not stored, so a copy that is left over is
    /// reviewed again.
    CopyRun(CopyJob job, KeySpace &to, Consent consent = {});
    ~CopyRun() override;

    /// Returns the copy that an earlier session has left unfinished; null if there is none, or if another tab
    /// or program has it. Blocks for a few file operations.
    [[nodiscard]] static std::unique_ptr<CopyRun> leftOver(KeySpace &to);

    /// `from` is the key space of the job's source, or null for a file. It may be closed at any time.
    void readFrom(KeySpace *from);
    /// For a move: collects copied(). Call it before the first resume(). The list is not stored on disk.
    void recordCopied() { m_copied = std::make_shared<CopiedKeys>(); }
    /// Null without recordCopied().
    [[nodiscard]] const std::shared_ptr<CopiedKeys> &copied() const { return m_copied; }
    void resume() override;
    /// Takes at most a second.
    void stop() override;
    /// False if the preview is out of date for good.
    [[nodiscard]] bool canResume() const override;
    /// Deletes the job from the disk, and adds the unknown() keys to the journal. Precondition: the run is
    /// not active.
    void discard();

    [[nodiscard]] qint64 progress() const override
    {
        return m_held.empty() ? m_job.passed : m_afterPart.passed;
    }
    [[nodiscard]] qint64 total() const override { return m_job.total; }
    [[nodiscard]] const QObject *source() const override;
    [[nodiscard]] bool needsSession() const override
    {
        return isActive() || (state() != State::Finished && !m_isOnDisk);
    }
    [[nodiscard]] const TransferFailure &failure() const { return m_failure; }
    [[nodiscard]] const CopyJob &job() const { return m_job; }
    [[nodiscard]] bool isOnDisk() const { return m_isOnDisk; }
    [[nodiscard]] qint64 written() const; ///< certainly, so far
    /// False while an earlier run of the program may have written more than the job says.
    [[nodiscard]] bool knowsAllWrites() const { return !m_mayFindOwnWrites || state() == State::Finished; }
    /// False if an undo or a restored backup may have taken back some of written().
    [[nodiscard]] bool isCountValid() const;
    /// Keys that were sent without an answer. resume() finds out what became of them.
    [[nodiscard]] qint64 unknown() const;
    /// The first key that the destination has refused in this session, with its error.
    [[nodiscard]] const std::optional<WriteRun::Exception> &firstRefusal() const { return m_refusal; }
    /// The first key that has kept a copy of one transaction from writing anything. It has no key if the
    /// server has found the transaction too large.
    [[nodiscard]] const std::optional<WriteRun::Exception> &obstacle() const { return m_obstacle; }

private:
    struct NewLease
    {
        qint64 id = 0;
        qint64 halfOver = 0; ///< as steadyNow()
    };
    using LeaseName = std::pair<qint64, qint64>; // the lease in the source, and its seconds

    [[nodiscard]] bool claimFile();
    void removeJob();
    void keepJob();
    void readNext();
    void startRecount(const JournalRun &run);
    void take(std::vector<KeyPair> &pairs);
    [[nodiscard]] bool holdsBack(std::vector<KeyPair> &pairs);
    void leaveAlone(const KeyPair &pair);
    [[nodiscard]] bool takesOrCounts(const KeyPair &pair);
    void countAsWritten(const KeyPair &pair);
    [[nodiscard]] bool confirmsHistory() const;
    void dropEntriesOf(const std::vector<KeyPair> &pairs);
    void prepareWrites(const std::shared_ptr<std::vector<KeyPair>> &taken);
    [[nodiscard]] Call<void> recoverJournal(const std::vector<KeyPair> &pairs);
    [[nodiscard]] Call<void> leaveOutDeleted(const std::shared_ptr<std::vector<KeyPair>> &pairs);
    [[nodiscard]] Call<void> grantLeases(const std::vector<KeyPair> &pairs);
    [[nodiscard]] WriteReview reviewOf(const std::vector<KeyPair> &pairs) const;
    void write(WriteReview review, const std::vector<KeyPair> &pairs);
    void takeOutcomes();
    void repeatPart();
    void forgetHistory();
    void finish();
    void rest(State state, TransferFailure failure = {});

    CopyJob m_job;
    CopyJob m_afterPart; // the job once the part in hand is written, without that part's outcomes
    KeySpace &m_to;
    const Consent m_consent;
    QPointer<KeySpace> m_from;
    const QString m_path; // empty = nothing is kept on disk
    std::unique_ptr<FileClaim> m_claim;
    std::unique_ptr<Pairing> m_pairing;
    std::unique_ptr<WriteRun> m_writes;
    std::shared_ptr<UploadWindow> m_window; // of all parts, on a remote link
    std::shared_ptr<CopiedKeys> m_copied;
    std::vector<std::pair<QByteArray, CopiedKeys::Version>> m_originals; // of m_writes, if m_copied is set
    std::map<LeaseName, NewLease> m_leases;
    std::optional<WriteRun::Exception> m_refusal;
    std::optional<WriteRun::Exception> m_obstacle;
    std::vector<KeyPair> m_held; // of earlier parts
    QByteArray m_firstLeftAlone;
    TransferFailure m_failure;
    QElapsedTimer m_kept;
    Call<void> m_step;
    QHash<QByteArray, JournalEntry> m_journalled; // when m_pairing began
    const bool m_isLeftOver;
    bool m_isConfirmed;      // the destination has the history of the preview
    bool m_mayFindOwnWrites; // an earlier attempt has written keys that the job does not count
    bool m_isAllOrNothing;
    bool m_isOfAnotherHistory = false;
    bool m_hasRested = false; // m_writes has, so its leases may have ended
    bool m_isKeeping = false;
    bool m_isOnDisk = false;
};

} // namespace etcdscope
