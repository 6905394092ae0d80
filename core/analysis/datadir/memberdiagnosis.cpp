// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberdiagnosis.h"

#include "core/analysis/datadir/loggedrequest.h"
#include "core/analysis/datadir/memberfiles.h"
#include "core/analysis/datadir/memberfolder.h"
#include "core/analysis/datadir/snapfile.h"
#include "core/analysis/datadir/v2state.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QStorageInfo>
#include <QVersionNumber>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

bool lacksMetaPage(const SnapshotContents &contents)
{
    constexpr qint64 headSize = 32;
    FileWindow window(contents.file);
    const auto lacks = [&window](qint64 offset) {
        return !beginsLikeDatabase(window.bytes(offset, headSize).value_or(QByteArrayView()));
    };
    return lacks(0) || lacks(contents.pages.pageSize);
}

QString snapFileNameOf(const RaftLog::SnapshotMark &mark)
{
    return QString::asprintf("%016llx-%016llx.snap", quint64(mark.term), quint64(mark.index));
}

/// The index of a segment's first entry, from its file name SEQUENCE-INDEX.wal.
qint64 firstIndexInName(const QString &segment)
{
    return qint64(segment.mid(17, 16).toULongLong(nullptr, 16));
}

class MemberDiagnosis final
{
public:
    using Kind = MemberFault::Kind;
    using Effect = MemberFault::Effect;
    using State = StoredDatabase::State;

    MemberDiagnosis(MemberFiles &files, const MemberFolder &folder, const StoredDatabase &database,
                    const StopToken &stop)
        : m_files(files)
        , m_log(files.log->facts())
        , m_folder(folder)
        , m_database(database)
        , m_stop(stop)
        , m_alarms(database.alarms)
    {
    }

    /// Runs the checks in the order in which a starting etcd would hit the faults.
    void run()
    {
        identifyMember();
        if (!isAtLeast(6))
            readV2Store();
        if (m_database.isArchiveDamaged)
            return addFault({.kind = Kind::ArchiveDamaged});
        checkDatabaseFile();
        checkLog();
        checkFreeSpace();
        // checkStartSnapshot() compares the WAL with the other files. That proves nothing if a running member
        // changes them, or if WAL damage hides snapshot records and entries.
        if (!m_files.isInUse && m_isLogWhole && m_log.memberId != 0)
            checkStartSnapshot();
        else if (m_database.state == State::Missing || m_database.state == State::Empty)
            addFault({.kind = Kind::NoDatabase});
        if (m_isRemoved)
            addFatalFault({.kind = Kind::Removed},
                          "the member has been permanently removed from the cluster");
        const std::vector<RaftLog::SnapshotMark> marks = agreedSnapshotsOf(*m_files.log);
        if (isAtLeast(5) && m_files.lastV2Entry > (marks.empty() ? 0 : marks.front().index))
            addFault({.kind = Kind::V2Entries, .effect = Effect::Starts, .index = m_files.lastV2Entry});
        std::set<QByteArray> kinds;
        for (const Alarm &alarm : m_alarms) {
            if ((alarm.kind == "NOSPACE" || alarm.kind == "CORRUPT") &&
                kinds.insert(alarm.kind).second) // report each alarm type once; etcd still starts
                addFault({.kind = Kind::Alarm,
                          .effect = Effect::Starts,
                          .words = QString::fromLatin1(alarm.kind)});
        }
        std::ranges::stable_sort(m_files.faults, {}, [](const MemberFault &one) {
            const bool isMended = one.kind == Kind::Log || one.kind == Kind::MissingSnapshotFile;
            return std::pair(one.effect, one.effect == Effect::Starts && isMended);
        });
    }

private:
    void addFault(MemberFault fault) { m_files.faults.push_back(std::move(fault)); }

    void addFatalFault(MemberFault fault, const char *etcdWords)
    {
        fault.effect = Effect::StopsStart;
        fault.etcdWords = QString::fromLatin1(etcdWords);
        addFault(std::move(fault));
    }

    /// Whether the cluster version is 3.`minor` or newer. False if the version is not known.
    [[nodiscard]] bool isAtLeast(int minor) const
    {
        return QVersionNumber::fromString(QString::fromLatin1(m_files.version)) >= QVersionNumber(3, minor);
    }

    void identifyMember()
    {
        m_files.members = m_files.contents->members;
        m_files.memberId = m_log.memberId;
        m_files.clusterId = m_log.clusterId;
        m_files.version = m_files.facts().clusterVersion;
        const auto own = std::ranges::find(m_files.members, m_files.memberId, &Member::id);
        if (own != m_files.members.end())
            m_files.name = own->name;
        m_isRemoved = std::ranges::count(m_database.removedMembers, m_files.memberId) > 0;

        const RaftLog &log = *m_files.log;
        const bool needsName = m_files.name.isEmpty();
        const bool needsVersion = m_files.version.isEmpty();
        RaftLog::Reader reader(log);
        const qsizetype first = needsName || needsVersion ? 0 : log.rowOf(m_files.databaseIndex).value_or(0);
        for (qsizetype row = first; row < log.size() && !m_stop.isStopped(); ++row) {
            constexpr qsizetype maxRelevantSize = 8 * 1024;
            const RaftLog::Entry entry = log.at(row);
            const RequestStatus status = m_files.statusOf(entry);
            if (status != RequestStatus::Applied && status != RequestStatus::Agreed)
                continue;
            const std::optional<QByteArrayView> data = reader.dataOf(row);
            if (!data || data->size() > maxRelevantSize)
                continue;
            const LoggedRequest request = decodeRequest(*data, entry.isConfChange);
            if (needsName && request.kind == LoggedRequest::Kind::Member &&
                request.memberId == m_files.memberId && !request.subject.isEmpty())
                m_files.name = QString::fromUtf8(request.subject);
            else if (request.name == "cluster-version" && (needsVersion || status == RequestStatus::Agreed))
                m_files.version = request.subject.left(32);
            else if (status == RequestStatus::Agreed)
                applyStartupRequest(request);
        }
    }

    void readV2Store()
    {
        constexpr qint64 maxSnapBytes = 64 * 1024 * 1024;
        std::optional<SnappedStore> store;
        qint64 index = 0;
        for (const RaftLog::SnapshotMark &mark : agreedSnapshotsOf(*m_files.log)) {
            if (hasSnapFile(mark) != true)
                continue;
            const RawFile &file = *m_snapFiles.at(snapFileNameOf(mark));
            FileWindow window(file);
            if (file.size() <= maxSnapBytes)
                store = parseSnapFile(window.bytes(0, file.size()).value_or(QByteArrayView()));
            index = store ? mark.index : 0;
            break;
        }
        readV2State(m_files, store.value_or(SnappedStore()), index, m_stop);
        const auto own = std::ranges::find(m_files.members, m_files.memberId, &Member::id);
        if (own != m_files.members.end() && !own->name.isEmpty())
            m_files.name = own->name;
    }

    /// Records the effect of a committed but unapplied request, because etcd applies it during startup.
    void applyStartupRequest(const LoggedRequest &request)
    {
        const Alarm alarm{request.memberId, request.subject};
        if (request.name == "member-remove" && request.memberId == m_files.memberId)
            m_isRemoved = true;
        else if (request.name == "alarm-deactivate")
            std::erase(m_alarms, alarm);
        else if (request.name == "alarm-activate" && std::ranges::count(m_alarms, alarm) == 0)
            m_alarms.push_back(alarm);
    }

    void checkDatabaseFile()
    {
        if (m_database.state == State::NotRead)
            return addFault({.kind = Kind::DatabaseNotRead, .words = m_database.refusal});
        if (!m_database.hasMetaPage)
            return addFatalFault({.kind = Kind::DatabaseDamaged}, "invalid database");
        if (m_database.state == State::Unusable)
            return addFault({.kind = Kind::DatabaseDamaged});
        const std::optional<DatabaseLoss> &loss = m_files.facts().loss;
        if (m_files.databaseName.isEmpty() || !loss)
            return;
        // etcd walks all pages at startup. Which damage it notices, and its error message, depend on the
        // release. It uses the older meta page only if the newer meta page itself is invalid, never because
        // of a damaged tree.
        const bool lacksMeta = loss->usesOlderMeta && lacksMetaPage(*m_files.contents);
        m_isIndexKnown =
            !loss->damagedBuckets.contains("meta") && !loss->isGarbled && loss->usesOlderMeta == lacksMeta;
        const bool hasLostPages =
            loss->badPages > (lacksMeta ? 1 : 0) || !loss->gaps.empty() || !loss->damagedBuckets.isEmpty();
        const bool stopsStart = hasLostPages && loss->missingBytes > 0 && !loss->isGarbled;
        const bool mayStopStart = hasLostPages || loss->isGarbled || loss->missingBytes > 0;
        addFault({.kind = Kind::DatabaseDamaged,
                  .effect = stopsStart     ? Effect::StopsStart
                            : mayStopStart ? Effect::MayStopStart
                                           : Effect::Starts});
    }

    /// etcd preallocates its next WAL segment, and exits if it cannot write it.
    void checkFreeSpace()
    {
        constexpr qint64 segmentBytes = 64'000'000;
        if (m_folder.wal.empty() || m_folder.wal.begin()->second.unpacked)
            return;
        const QStorageInfo disk(m_folder.wal.begin()->second.path);
        const bool isWritable = disk.isValid() && disk.isReady() && !disk.isReadOnly();
        if (isWritable && disk.bytesTotal() > 0 && disk.bytesAvailable() < segmentBytes)
            addFault({.kind = Kind::DiskFull, .index = disk.bytesAvailable()});
    }

    void checkLog()
    {
        if (!m_folder.walRefusal.isEmpty())
            return addFault({.kind = Kind::LogNotRead, .words = m_folder.walRefusal});
        if (m_folder.wal.empty())
            return addFault({.kind = Kind::NoLog});
        if (m_log.bytes == 0 &&
            std::ranges::count(m_log.faults, RaftLogFault::Kind::Unreadable, &RaftLogFault::kind) == 0)
            return addFatalFault({.kind = Kind::NoLog}, "");
        std::set<RaftLogFault::Kind> seen;
        for (const RaftLogFault &fault : m_log.faults) {
            const bool isTorn = fault.kind == RaftLogFault::Kind::TornTail;
            if ((isTorn && m_files.isInUse) || !seen.insert(fault.kind).second)
                continue;
            const MemberFault found{.kind = Kind::Log, .log = fault};
            // etcd stops reading at the first fault, so only that fault can determine its error message.
            const char *const words = m_isLogWhole && !fault.looksTorn ? fatalMessageFor(fault) : nullptr;
            if (isTorn && (!fault.passesFileEnd || isAtLeast(6)))
                addFault({.kind = Kind::Log, .effect = Effect::Starts, .log = fault});
            else if (words)
                addFatalFault(found, words);
            else
                addFault(found);
            m_isLogWhole = m_isLogWhole && isTorn;
        }
    }

    /// Returns null unless this fault is certain to make etcd exit at startup. Then returns part of etcd's
    /// error message, or "" if that is not known. etcd verifies all segments, even those it does not need.
    [[nodiscard]] const char *fatalMessageFor(const RaftLogFault &fault) const
    {
        using enum RaftLogFault::Kind;
        if (fault.kind == WrongChecksum || fault.kind == MissingSegment)
            return fault.row > 0 || fault.kind == WrongChecksum ? "crc mismatch" : nullptr;
        if (fault.kind == CutShort) // a truncated segment stops etcd, except for an empty first one
            return fault.row > 0 ? "" : nullptr;
        // A malformed record is certain to stop etcd only in the newest segment, if that is not empty.
        return fault.kind == Malformed && fault.bytes > 0 && fault.segment == m_folder.wal.rbegin()->first
                   ? ""
                   : nullptr;
    }

    /// Whether the snapshot's .snap file exists and matches its checksum. Empty if it cannot be read.
    [[nodiscard]] std::optional<bool> hasSnapFile(const RaftLog::SnapshotMark &mark)
    {
        if (!m_folder.hasSnapFolder || !m_folder.snapRefusal.isEmpty())
            return std::nullopt;
        const auto found = m_folder.snap.find(snapFileNameOf(mark));
        if (found == m_folder.snap.end())
            return false;
        if (!m_snapFiles.contains(found->first)) {
            auto file = std::make_unique<RawFile>();
            m_snapFiles[found->first] = found->second.openInto(*file) ? nullptr : std::move(file);
        }
        const RawFile *const file = m_snapFiles[found->first].get();
        return file ? std::optional(snapFileMatchesChecksum(*file, m_stop)) : std::nullopt;
    }

    /// Checks that etcd has a snapshot to start from. It uses the newest committed one. Before 3.7, it needs
    /// that snapshot's .snap file, and otherwise falls back to an older snapshot.
    void checkStartSnapshot()
    {
        const std::vector<RaftLog::SnapshotMark> marks = agreedSnapshotsOf(*m_files.log);
        const qint64 newest = marks.empty() ? 0 : marks.front().index;
        const qint64 logBegin = firstIndexInName(m_folder.wal.begin()->first);
        qint64 start = isAtLeast(7) ? newest : 0;
        bool isWhole = true; // the log has the entries between `start` and `newest`
        for (auto mark = marks.begin(); mark != marks.end() && start == 0; ++mark) {
            if (hasSnapFile(*mark).value_or(true))
                start = mark->index;
            else if (const auto row = m_files.log->rowOf(mark->index);
                     !row || m_files.log->at(*row).term != mark->term)
                isWhole = false;
        }
        // If the newest .snap file is missing, where etcd starts depends on its version, which must be known.
        const bool isStartKnown = start == newest || isAtLeast(0);

        checkDatabaseAgainstWalStart(start, isStartKnown && m_folder.hasSnapFolder,
                                     logBegin <= start && isWhole);
        if (logBegin > newest) {
            const RaftLogFault missing{.kind = RaftLogFault::Kind::MissingSegment,
                                       .segment = m_folder.wal.begin()->first};
            addFatalFault({.kind = Kind::Log, .log = missing}, "file not found");
        } else if (start < newest) {
            MemberFault fault{
                .kind = Kind::MissingSnapshotFile, .index = newest, .words = snapFileNameOf(marks.front())};
            fault.effect = logBegin <= start && isWhole ? Effect::Starts : Effect::MayStopStart;
            logBegin > start &&isStartKnown ? addFatalFault(fault, "file not found") : addFault(fault);
        }
    }

    void checkDatabaseAgainstWalStart(qint64 start, bool isStartKnown, bool hasEntries)
    {
        const char *const noSnapshotFile = "snapshot file doesn't exist";
        const qint64 applied = m_files.databaseIndex;
        if (m_database.isReplaced) { // at startup, etcd renames the leader's INDEX.snap.db to db
            if (m_database.state == State::Missing)
                addFatalFault({.kind = Kind::NoDatabase}, "of the backend is missing");
        } else if (m_database.state == State::Missing || m_database.state == State::Empty) {
            if (start > 0 && isStartKnown)
                addFatalFault({.kind = Kind::NoDatabase}, noSnapshotFile);
            else // with no snapshot to start from, etcd rebuilds the database if it has the whole WAL
                addFault({.kind = Kind::NoDatabase,
                          .effect = isStartKnown && hasEntries ? Effect::Starts : Effect::MayStopStart});
        } else if (m_database.state == State::Read && m_isIndexKnown) {
            if (applied < start)
                addFatalFault({.kind = Kind::DatabaseBehind, .index = applied}, noSnapshotFile);
            // With a database ahead of its WAL, a sole member skips new requests, and a follower panics.
            else if (applied > m_log.lastIndex)
                addFault({.kind = Kind::DatabaseAhead, .index = applied});
        }
    }

    MemberFiles &m_files;
    const RaftLog::Facts &m_log;
    const MemberFolder &m_folder;
    const StoredDatabase &m_database;
    const StopToken &m_stop;
    std::vector<Alarm> m_alarms;
    // The open .snap files by name. A file unpacked from an archive can be opened only once.
    std::map<QString, std::unique_ptr<RawFile>> m_snapFiles;
    bool m_isRemoved = false;
    bool m_isLogWhole = true; // the WAL has no fault other than a torn tail
    bool m_isIndexKnown = true;
};

} // namespace

std::vector<RaftLog::SnapshotMark> agreedSnapshotsOf(const RaftLog &log)
{
    std::vector<RaftLog::SnapshotMark> marks = log.facts().snapshots;
    std::erase_if(marks, [&log](const RaftLog::SnapshotMark &one) {
        return one.index <= 0 || one.index > log.facts().commit;
    });
    std::ranges::sort(marks, std::greater(), &RaftLog::SnapshotMark::index);
    // Remove duplicates: a member that was killed may have written the same snapshot record twice.
    marks.erase(std::unique(marks.begin(), marks.end(),
                            [](const auto &one, const auto &other) { return one.index == other.index; }),
                marks.end());
    return marks;
}

bool diagnoseMember(MemberFiles &files, const MemberFolder &folder, const StoredDatabase &database,
                    const StopToken &stop)
{
    MemberDiagnosis(files, folder, database, stop).run();
    return !stop.isStopped();
}

} // namespace etcdscope
