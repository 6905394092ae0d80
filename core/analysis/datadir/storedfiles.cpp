// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/storedfiles.h"

#include "core/analysis/datadir/gapfilling.h"
#include "core/analysis/datadir/logreplay.h"
#include "core/analysis/datadir/memberdiagnosis.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/memberfolder.h"
#include "core/analysis/datadir/privatecopy.h"
#include "core/analysis/datadir/raftlog.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QFileInfo>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <utility>
#include <vector>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

StoredFiles cancelledReading()
{
    return {.fault = SnapshotFault{SnapshotFault::Kind::Cancelled}};
}

/// Reads the files of one member on worker threads. Meanwhile, the calling thread adds up their progress and
/// forwards a cancellation to them.
class MemberReading final
{
public:
    using State = StoredDatabase::State;

    MemberReading(FoundMember found, SnapshotFacts facts, SnapshotProgress &progress)
        : m_found(std::move(found))
        , m_facts(std::move(facts))
        , m_progress(progress)
    {
        m_facts.isDataDirectory = true;
        // etcd applies the committed entries at its start, so the database alone is never the member's state.
        m_facts.choice.apply = std::max(m_facts.choice.apply, RecoveryChoice::Apply::Agreed);
        m_files->path = m_facts.path;
        m_database.isArchiveDamaged = m_facts.loss.has_value();
        for (Part *part : {&m_ofDatabase, &m_ofLog, &m_ofReplay})
            part->progress.stop = progress.stop;
    }

    [[nodiscard]] StoredFiles run()
    {
        std::future<StoredFiles> result = std::async(std::launch::async, [this] { return read(); });
        while (result.wait_for(std::chrono::milliseconds(20)) != std::future_status::ready)
            updateProgress();
        updateProgress();
        return m_progress.stop.isStopped() ? cancelledReading() : result.get();
    }

private:
    /// The progress of one step, in the step's own units. `bytes` is its weight in the total progress.
    struct Part
    {
        SnapshotProgress progress;
        std::atomic<qint64> bytes = 0;
        std::atomic<bool> isFinished = false;
    };

    void updateProgress()
    {
        qint64 done = 0;
        qint64 total = 0;
        for (Part *part : {&m_ofDatabase, &m_ofLog, &m_ofReplay}) {
            const auto whole = double(part->progress.total);
            const double share = part->isFinished ? 1 : whole > 0 ? double(part->progress.done) / whole : 0;
            done += qint64(std::clamp(share, 0.0, 1.0) * double(part->bytes));
            total += part->bytes;
        }
        m_progress.total = total;
        // Never move the progress backwards, although salvaging a damaged database reads parts of it again.
        m_progress.done = std::max(done, m_progress.done.load());
    }

    [[nodiscard]] StoredFiles read()
    {
        std::optional<SnapshotFault> fault = openDatabase(u"db"_s);
        if (m_files->isInUse) // list the WAL again, so that it is no older than the database copy
            m_found.folder = MemberFolder::list(m_found.path);
        std::vector<LogSegment> segments = openSegments();
        m_ofDatabase.bytes = m_contents->file.size();
        m_ofReplay.bytes = (m_ofDatabase.bytes + m_ofLog.bytes) / 10;

        std::future<std::shared_ptr<const RaftLog>> log = std::async(std::launch::async, [this, &segments] {
            std::shared_ptr<const RaftLog> whole = RaftLog::read(std::move(segments), m_ofLog.progress);
            m_ofLog.isFinished = true;
            return whole;
        });
        if (!fault)
            fault = m_contents->readOpenFile(m_ofDatabase.progress);
        m_files->log = log.get();
        if (!m_files->log)
            return cancelledReading();
        if (auto refusal = classifyDatabase(fault))
            return {.fault = std::move(refusal)};
        if (auto refusal = readDatabaseFromLeader())
            return {.fault = std::move(refusal)};
        m_ofDatabase.isFinished = true;
        return replayAndDiagnose();
    }

    [[nodiscard]] std::optional<SnapshotFault> openDatabase(const QString &name)
    {
        m_contents = SnapshotContents::create();
        m_contents->facts = m_facts;
        const auto found = m_found.folder.snap.find(name);
        if (found == m_found.folder.snap.end()) {
            const QString &refusal = m_found.folder.snapRefusal;
            return SnapshotFault{
                refusal.isEmpty() ? SnapshotFault::Kind::Missing : SnapshotFault::Kind::Unreadable, refusal};
        }
        const MemberFile &file = found->second;
        if (auto fault = file.openInto(m_contents->file, RawFile::IfLocked::Open))
            return fault;
        if (file.unpacked)
            m_contents->facts.nameInArchive = file.path;
        else
            m_contents->facts.modified = m_contents->file.modified() / 1'000'000;
        if (!m_contents->file.wasLocked())
            return std::nullopt;
        m_files->isInUse = true;
        return copyRunningDatabase(file.path, m_contents->file, m_ofDatabase.progress);
    }

    [[nodiscard]] std::vector<LogSegment> openSegments()
    {
        std::vector<LogSegment> segments;
        qint64 bytes = 0;
        QString refusal;
        for (const auto &[name, stored] : m_found.folder.wal) {
            auto file = std::make_shared<RawFile>();
            if (const std::optional<SnapshotFault> fault = stored.openInto(*file)) {
                // The running member has purged this segment since the folder was listed.
                if (m_files->isInUse && fault->kind == SnapshotFault::Kind::Missing)
                    continue;
                refusal = fault->detail;
                file.reset();
            } else if (m_files->isInUse && name == m_found.folder.wal.rbegin()->first) {
                if (auto copy = std::make_shared<RawFile>();
                    !copyRunningSegment(*file, *copy, m_ofLog.progress))
                    file = std::move(copy);
            }
            bytes += file ? file->size() : 0;
            segments.push_back({name, std::move(file)});
        }
        m_ofLog.bytes = bytes;
        m_hasSegment =
            std::ranges::any_of(segments, [](const LogSegment &one) { return one.file != nullptr; });
        if (!m_hasSegment && !refusal.isEmpty())
            m_found.folder.walRefusal = refusal;
        return segments;
    }

    /// Sets m_database from the result of reading the database. Returns the fault if the data directory
    /// cannot be opened. After any other fault, the WAL is opened with an empty database.
    [[nodiscard]] std::optional<SnapshotFault> classifyDatabase(const std::optional<SnapshotFault> &fault)
    {
        using enum SnapshotFault::Kind;
        const RawFile &file = m_contents->file;
        const bool isDamaged = fault && (fault->kind == Damaged || fault->kind == Truncated);
        if (!fault || fault->kind == NoDatabase || fault->kind == NotOfEtcd) {
            m_database.state = !fault ? State::Read : file.size() == 0 ? State::Empty : State::Unusable;
            m_database.hasMetaPage = file.size() == 0 || hasMetaPage(file);
            m_files->databaseBytes = file.size();
        } else if (fault->kind == Missing) {
            m_database.state = State::Missing;
        } else if (isDamaged || fault->kind == Cancelled || (fault->kind == Changed && !m_files->isInUse)) {
            return fault;
        } else {
            m_database.state = State::NotRead;
            m_database.refusal = fault->kind == NoSpace    ? u"no space for a copy in "_s + fault->detail
                                 : fault->kind == NotAFile ? u"not a file"_s
                                                           : fault->detail;
        }
        if (!fault) {
            m_files->databaseName = u"db"_s;
            return std::nullopt;
        }
        if (!m_hasSegment) {
            const QString &refusal = m_found.folder.walRefusal;
            return fault->kind != Missing ? *fault
                   : refusal.isEmpty()    ? SnapshotFault{NotAFile}
                                          : SnapshotFault{Unreadable, refusal};
        }
        const qint64 modified = m_contents->facts.modified;
        m_contents = SnapshotContents::create(); // closes the unusable database file, which may still change
        m_contents->facts = m_facts;
        m_contents->facts.modified = std::max(modified, m_facts.modified);
        m_contents->makeEmpty();
        return std::nullopt;
    }

    [[nodiscard]] static bool hasMetaPage(const RawFile &file)
    {
        constexpr qint64 twoLargestPages = qint64(128) * 1024;
        FileWindow window(file);
        const std::optional<QByteArrayView> head = window.bytes(0, std::min(file.size(), twoLargestPages));
        return !head || beginsLikeDatabase(*head);
    }

    /// Reads INDEX.snap.db instead of "db" if etcd would. A follower saves its leader's database under that
    /// name, writes a snapshot record to its WAL, and then renames the file. If it crashed before the rename,
    /// etcd renames the file at startup.
    [[nodiscard]] std::optional<SnapshotFault> readDatabaseFromLeader()
    {
        const std::vector<RaftLog::SnapshotMark> marks = agreedSnapshotsOf(*m_files->log);
        if (m_files->isInUse || marks.empty() || marks.front().index <= m_contents->facts.appliedIndex ||
            m_database.state == State::NotRead)
            return std::nullopt;
        const QString name = QString::asprintf("%016llx.snap.db", quint64(marks.front().index));
        if (!m_found.folder.snap.contains(name))
            return std::nullopt;
        std::optional<SnapshotFault> fault = openDatabase(name);
        if (!fault)
            fault = m_contents->readOpenFile(m_ofDatabase.progress);
        m_database.isReplaced = true;
        m_files->databaseName = name;
        m_files->databaseBytes = m_contents->file.size();
        return fault;
    }

    [[nodiscard]] bool canBeRebuilt()
    {
        if (m_files->databaseName.isEmpty() || m_database.isReplaced || m_database.isArchiveDamaged ||
            !m_files->log->rowOf(1))
            return false;
        const std::shared_ptr<SnapshotContents> empty = SnapshotContents::create();
        empty->makeEmpty();
        const std::shared_ptr<const LogReplay> replay =
            LogReplay::run(*m_files->log, *empty, RecoveryChoice::Apply::None, m_ofReplay.progress);
        if (!replay || replay->resultOfApplying(RecoveryChoice::Apply::Agreed).requests == 0)
            return false;
        const LogReplay::Reach all = replay->resultOfApplying(RecoveryChoice::Apply::All);
        const SnapshotFacts &stored = m_contents->facts;
        // A corrupted database's revision cannot be trusted, so only require that the whole WAL replays.
        return stored.loss->isGarbled ? !all.isCutShort : all.revision >= stored.position.value;
    }

    /// Discards the database, and replays the WAL into empty contents. False if it was cancelled.
    [[nodiscard]] bool rebuildFromLog()
    {
        const qint64 modified = m_contents->facts.modified;
        m_contents = SnapshotContents::create();
        SnapshotFacts &facts = m_contents->facts = m_facts;
        facts.modified = modified;
        facts.loss.reset();
        m_contents->makeEmpty();
        m_files->databaseName.clear();
        m_files->databaseIndex = 0;
        m_files->replay = LogReplay::run(*m_files->log, *m_contents, facts.choice.apply, m_ofReplay.progress);
        m_files->contents = m_contents;
        m_files->members = m_contents->members;
        return m_files->replay != nullptr;
    }

    [[nodiscard]] StoredFiles replayAndDiagnose()
    {
        SnapshotFacts &facts = m_contents->facts;
        m_files->databaseIndex = facts.appliedIndex;
        m_database.alarms = facts.alarms;
        if (const auto removed = m_contents->records.find("members_removed");
            removed != m_contents->records.end()) {
            for (const auto &[id, word] : removed->second) {
                if (const quint64 number = id.toULongLong(nullptr, 16); number != 0)
                    m_database.removedMembers.push_back(number);
            }
        }
        m_files->canBeRebuilt = facts.loss && canBeRebuilt();
        const bool rebuilds = facts.choice.ignoresDatabase && m_files->canBeRebuilt;
        facts.choice.ignoresDatabase = rebuilds;
        m_files->contents = m_contents;
        m_files->areGapsFilled = !rebuilds && fillGapsFromLog(*m_files, *m_contents, m_ofReplay.progress);
        if (m_ofReplay.progress.stop.isStopped())
            return cancelledReading();
        m_files->replay = LogReplay::run(*m_files->log, *m_contents, facts.choice.apply, m_ofReplay.progress);
        if (!m_files->replay)
            return cancelledReading();
        // Without a database, report a loss, so that the store does not look like a cluster without keys.
        if (m_files->databaseName.isEmpty() && facts.appliedRequests == 0)
            facts.loss =
                DatabaseLoss{.gaps = {{2, 2}}, .isEndLost = true, .detail = u"no database was read"_s};
        if (!m_contents->keepChosenKeys(m_ofReplay.progress) ||
            !diagnoseMember(*m_files, m_found.folder, m_database, m_ofReplay.progress.stop) ||
            (rebuilds && !rebuildFromLog()))
            return cancelledReading();
        m_ofReplay.isFinished = true;
        return {.contents = m_contents, .member = m_files};
    }

    FoundMember m_found;
    SnapshotFacts m_facts;
    SnapshotProgress &m_progress;
    Part m_ofDatabase;
    Part m_ofLog;
    Part m_ofReplay;
    const std::shared_ptr<MemberFiles> m_files = std::make_shared<MemberFiles>();
    std::shared_ptr<SnapshotContents> m_contents;
    StoredDatabase m_database;
    bool m_hasSegment = false; // at least one WAL segment could be opened
};

StoredFiles readFoundMember(FoundMember found, const SnapshotFacts &facts, SnapshotProgress &progress)
{
    if (found.fault)
        return {.fault = found.fault};
    return MemberReading(std::move(found), facts, progress).run();
}

} // namespace

StoredFiles readStoredFiles(const QString &path, const RecoveryChoice &choice, SnapshotProgress &progress,
                            FileOpening open)
{
    const std::shared_ptr<SnapshotContents> contents = SnapshotContents::create();
    SnapshotFacts &facts = contents->facts;
    facts.path = path;
    facts.choice = choice;
    if (!open && QFileInfo(path).isDir())
        return readFoundMember(findMemberIn(path), facts, progress);

    if (auto fault = open ? open(path, contents->file, progress) : contents->file.open(path))
        return {.fault = std::move(fault)};
    facts.modified = contents->file.modified() / 1'000'000;
    MemberArchive archive;
    const auto claim = [&archive](const QString &name) { return archive.scratchFileFor(name); };
    if (auto fault = unpackSnapshot(contents->file, facts, progress, claim))
        return {.fault = std::move(fault)};
    if (!archive.isEmpty())
        return readFoundMember(archive.assembleMember(), facts, progress);

    if (auto fault = contents->readOpenFile(progress))
        return {.fault = std::move(fault)};
    return contents->keepChosenKeys(progress) ? StoredFiles{.contents = contents} : cancelledReading();
}

} // namespace etcdscope
