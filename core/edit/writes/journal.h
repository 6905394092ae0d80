// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/edit/writes/write.h"

#include <QByteArrayList>
#include <QList>
#include <QObject>

#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace etcdscope {

class WriteAheadLog;

/// One write of this program, with the key as it was before.
struct JournalEntry
{
    enum class Outcome {
        Done,
        Unknown,
        Unfinished, ///< the program ended before the outcome was saved; see JournalRecovery
    };

    QByteArray key = {};
    std::optional<Entry> before = {};     ///< empty = the key did not exist
    std::optional<QByteArray> after = {}; ///< empty = the key was deleted
    qint64 lease = 0;                     ///< afterwards, as KeyLease::stored()
    TimeToLive timeToLive = {};           ///< as it was written
    QByteArray partner = {};              ///< as Write::partner
    Position position = {};               ///< of the write; invalid = unknown
    Outcome outcome = Outcome::Done;
    bool isDirectory = false;
    /// The values were not stored, so those of `before` and `after` are empty. Undo reads etcd's history.
    bool lacksValues = false;

    /// Empty for a write that leaves nothing to undo: a comparison, or a quiet renewal.
    [[nodiscard]] static std::optional<JournalEntry> of(const Write &write);
    /// How much of the journal's size limit the entry takes.
    [[nodiscard]] qsizetype bytes() const;
    /// Whether the entry is of the key `name`, or of its rename. An empty name stands for all keys.
    [[nodiscard]] bool concerns(const QByteArray &name) const
    {
        return name.isEmpty() || key == name || partner == name;
    }
};

/// Names the run to which a write belongs.
struct RunTag
{
    enum class Kind { Write, Staged, Undo, Transaction, Revocation, BrokenLock };

    quint64 id = 0; ///< ascending, also from one start of the program to the next
    Kind kind = Kind::Write;
    quint64 undoes = 0; ///< for Undo: the id of the run that is taken back
};

/// What one act of the person wrote. The new name of a renamed key follows its old name. A copy shares the
/// entries, so that a worker thread can own it cheaply.
class JournalRun
{
public:
    /// Follows from the entries. Each entry is counted once, and so is each renaming.
    struct Summary
    {
        qint64 created = 0, changed = 0, deleted = 0, renamed = 0;
        QByteArray prefix;    ///< what all keys begin with, apart from the new names of renamed keys
        QByteArray newPrefix; ///< what these new names begin with
        Position position;    ///< of the last write
        bool hasUnknown = false;
        bool hasUnfinished = false;
        bool hasUnknownLease = false;
        bool lacksValues = false; ///< some entries do
        qsizetype bytes = 0;      ///< without unfinished entries, which must not displace anything

        [[nodiscard]] qint64 keys() const { return created + changed + deleted + renamed; }
    };

    RunTag tag;
    qint64 time = 0;      ///< of the last write, in milliseconds since 1970
    qint64 missing = 0;   ///< keys that were written without keeping their former values
    qint64 takenBack = 0; ///< how many of the entries were undone
    Position takenBackAt;
    qint64 displaced = 0;      ///< older runs that the journal forgot to make room for this one
    bool isIncomplete = false; ///< it is not known how many keys were written besides the entries
    QByteArrayList withheld;   ///< those of the missing keys that had secrets; see SecretFilter

    void append(JournalEntry entry);
    void removeEntries()
    {
        m_blocks.clear();
        m_size = 0;
        m_summary = {};
    }
    [[nodiscard]] JournalRun withoutEntries() const;
    [[nodiscard]] qsizetype size() const { return m_size; }
    [[nodiscard]] const JournalEntry &at(qsizetype i) const { return m_blocks[i / blockSize][i % blockSize]; }
    [[nodiscard]] const Summary &summary() const { return m_summary; }
    [[nodiscard]] bool isTakenBack() const { return takenBack > 0 && takenBack >= m_size; }

private:
    static constexpr qsizetype blockSize = 1'024;

    QList<QList<JournalEntry>> m_blocks;
    qsizetype m_size = 0;
    Summary m_summary;
};

/// What this program wrote, so that it can be undone. Beyond its limits, the journal forgets the oldest runs.
///
/// Whoever writes calls beginWrites(), waits for its answer, sends the request, calls add(), and at last
/// endWrites(). Then the former values survive the end of the program at any moment.
class Journal final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(Journal)

public:
    static constexpr size_t mostRuns = 5'000;

    explicit Journal(qsizetype byteLimit = 64 * 1024 * 1024, QObject *parent = nullptr);

    /// Returns the tag for a new run. The run appears with its first write.
    [[nodiscard]] RunTag newRun(RunTag::Kind kind = RunTag::Kind::Write, quint64 undoes = 0);
    /// Where former values go before a request leaves. `log` is borrowed; null = nothing is kept on disk.
    void setLog(WriteAheadLog *log) { m_log = log; }
    [[nodiscard]] WriteAheadLog *log() const { return m_log; }
    /// Puts the former values of `writes` on the disk, if there is a log(). A worker thread reads `writes`.
    /// After an error the writes may be sent all the same; the log has reported it. A second call for the
    /// same run takes the place of the first.
    [[nodiscard]] Call<void> beginWrites(const RunTag &tag, std::shared_ptr<const Writes> writes);
    /// Says that add() has got all that the run may have written since beginWrites().
    void endWrites(quint64 run);
    /// Adds writes that happened at `position`, or that may have happened. Leaves out quiet renewals. A write
    /// counts as missing if the user may not read its key, or if its run alone exceeds the size limit.
    void add(const std::vector<Write> &writes, const RunTag &tag, Position position,
             JournalEntry::Outcome outcome = JournalEntry::Outcome::Done);
    /// Notes writes that cannot be undone.
    void addMissing(const RunTag &tag, qint64 keys);
    /// Notes that some entries of a run were undone.
    void noteTakenBack(quint64 id, qint64 entries, Position position);
    /// Adds the runs of an earlier start of the program.
    void restore(const std::vector<JournalRun> &older);
    /// Replaces a run with what reading its keys has shown. A run that has written nothing is removed.
    void settle(const JournalRun &run);
    void clear();

    /// By id: the newest is the last.
    [[nodiscard]] const std::map<quint64, JournalRun> &runs() const { return m_runs; }
    /// Null if the run has written nothing, or is forgotten. Valid until changed().
    [[nodiscard]] const JournalRun *find(quint64 id) const;
    /// The newest entry of `key` that was written after `revision`, or null. Valid until changed().
    [[nodiscard]] const JournalEntry *lastWriteOf(const QByteArray &key, qint64 revision) const;
    [[nodiscard]] qsizetype byteSize() const { return m_bytes; }
    [[nodiscard]] qsizetype byteLimit() const { return m_limit; }
    /// Returns how many runs would be forgotten to make room for a new one of this size.
    [[nodiscard]] qint64 runsDisplacedBy(qsizetype bytes) const;
    /// Returns how much of the size limit an entry takes. The arguments are the sizes of the key and of the
    /// values before and after the write.
    [[nodiscard]] static qsizetype bytesFor(qsizetype key, qsizetype before, qsizetype after);

signals:
    /// A run has written something. A large run emits this very often.
    void added(quint64 id);
    /// A run has renamed a key, also if the journal does not keep that. The position may be invalid.
    void renamed(const QByteArray &from, const QByteArray &to, etcdscope::Position position);
    void changed();
    /// After noteTakenBack().
    void takenBack();
    /// After restore().
    void restored();
    /// After settle() has removed the last unfinished entry of a run. The run may be gone.
    void settled(quint64 id);

private:
    [[nodiscard]] JournalRun &runOf(const RunTag &tag);
    void trim(quint64 spared);

    std::map<quint64, JournalRun> m_runs;
    std::map<quint64, qint64> m_forgotten; // keys by run, in case a run goes on
    const qsizetype m_limit;
    qsizetype m_bytes = 0;
    quint64 m_lastId = 0;
    WriteAheadLog *m_log = nullptr;
};

} // namespace etcdscope
