// SPDX-License-Identifier: Apache-2.0
#include "ui/text/datadir/membertext.h"

#include "core/base/printable.h"
#include "core/store/snapshotinfo.h"
#include "ui/text/cluster/v2upgradetext.h"
#include "ui/text/datadir/losstext.h"
#include "ui/text/format.h"

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

/// Words one problem of a data directory. Scripts rely on the IDs, so they are literals and not enum names.
class FaultWording final
{
    Q_DECLARE_TR_FUNCTIONS(FaultWording)

public:
    using Effect = MemberFault::Effect;

    FaultWording(const MemberFault &fault, const MemberFiles &files)
        : m_fault(fault)
        , m_files(files)
        , m_name(MemberFilesText::name(files))
        , m_stops(fault.effect == Effect::StopsStart)
    {
        m_text.severity = fault.effect == Effect::Starts ? Severity::Warning : Severity::Critical;
        if (!fault.etcdWords.isEmpty())
            m_text.etcdWords = tr("etcd stops with “%1”.").arg(fault.etcdWords);
    }

    [[nodiscard]] MemberFaultText text()
    {
        using enum MemberFault::Kind;
        switch (m_fault.kind) {
        case Log:
            describeLogFault(m_fault.log.value_or(RaftLogFault()));
            break;
        case NoLog:
            describeMissingLog();
            break;
        case LogNotRead:
            describeUnreadableFile(u"wal-unreadable"_s, tr("The WAL of %1 cannot be read."));
            break;
        case NoDatabase:
            describeMissingDatabase();
            break;
        case DatabaseNotRead:
            describeUnreadableFile(u"db-unreadable"_s, tr("The database of %1 cannot be read."));
            break;
        case DatabaseDamaged:
            describeDamagedDatabase();
            break;
        case DiskFull:
            setHeadline(u"disk-full"_s, tr("Disk full"), tr("The disk with the files of %1 is full."));
            m_text.detail =
                tr("It has %1 free, and etcd needs 64 MB for its next WAL segment. Without that, it "
                   "stops with “no space left on device”.")
                    .arg(formatSize(m_fault.index));
            m_text.steps +=
                tr("If the member runs on this disk, free space or enlarge the volume. Do not delete "
                   "files in “wal” or “snap”.");
            break;
        case DatabaseBehind:
            setHeadline(u"db-behind"_s, tr("Outdated database"),
                        tr("%1 does not start because its database is behind its WAL."));
            m_text.detail =
                tr("The database ends at entry %1, but etcd needs one that has reached its last snapshot. "
                   "That happens when a file is put back from a backup, or a disk loses writes.")
                    .arg(formatNumber(m_fault.index));
            addReplaceMemberSteps();
            break;
        case DatabaseAhead:
            setHeadline(u"db-ahead"_s, tr("Truncated WAL"),
                        tr("%1 may not start because its WAL ends before its database."));
            m_text.detail =
                tr("The database has applied entry %1, but the WAL ends at %2. With a leader, etcd may stop "
                   "with “tocommit is out of range”. Alone, it skips new requests.")
                    .arg(formatNumber(m_fault.index), formatNumber(m_files.log->facts().lastIndex));
            addReplaceMemberSteps();
            break;
        case MissingSnapshotFile:
            describeMissingSnapshotFile();
            break;
        case Alarm:
            describeAlarm();
            break;
        case Removed:
            setHeadline(u"member-removed"_s, tr("Removed"),
                        tr("%1 does not start because it was removed from its cluster."));
            m_text.steps += tr("To bring it back, move its data directory away, and add it as a new member.");
            m_text.steps +=
                tr("If nobody removed it, first make sure that no member starts with --force-new-cluster.");
            break;
        case V2Entries:
            setHeadline(u"wal-v2-entries"_s, tr("v2 entries"),
                        tr("%1 does not start with etcd 3.6, because its WAL has v2 entries."));
            m_text.detail = tr("etcd 3.5 still starts on these files. 3.6 replays the WAL since the last "
                               "snapshot, and panics with “detected disallowed v2 WAL”. The last v2 entry is "
                               "%1.")
                                .arg(formatNumber(m_fault.index));
            m_text.steps = m_text.numbered = v2UpgradeSteps();
            break;
        case ArchiveDamaged:
            setHeadline(u"archive-damaged"_s, tr("Damaged archive"),
                        tr("The archive with the files of %1 is damaged or incomplete."));
            m_text.detail =
                tr("What could be unpacked is shown. It does not tell whether the member starts.");
            m_text.steps += tr("Copy the archive again, or make a new one.");
            break;
        }
        return m_text;
    }

private:
    void setHeadline(const QString &id, const QString &word, const QString &headline)
    {
        m_text.id = id;
        m_text.word = word;
        m_text.headline = headline.arg(m_name);
    }

    void addReplaceMemberSteps()
    {
        const bool isAlone = m_files.isOnlyVoter();
        m_text.numbered = QStringList{
            tr("Keep a copy of the data directory before you start etcd on it again. etcd changes "
               "the files even when it fails."),
            isAlone ? tr("This is the only voting member. Restore it from a backup, or from a snapshot that "
                         "you save from these files.")
                    : tr("While the other members have a quorum, remove this member, move its data "
                         "directory away, and add the member again. It gets all data from the leader.")};
        m_text.steps += m_text.numbered;
        if (!isAlone)
            m_text.steps +=
                tr("Without a quorum, restore the cluster from the newest data: another member, a "
                   "backup, or a snapshot that you save from these files.");
    }

    void describeLogFault(const RaftLogFault &fault)
    {
        using enum RaftLogFault::Kind;
        const QString segment = printable(fault.segment.toUtf8());
        const QString place = tr("The damage is in %1 at byte %2, after entry %3.")
                                  .arg(segment, formatNumber(fault.offset), formatNumber(fault.lastIndex));
        if (fault.kind == TornTail) {
            setHeadline(u"wal-torn"_s, tr("Torn record"),
                        tr("The last record in the WAL of %1 is incomplete."));
            m_text.detail = place;
            m_text.steps += tr(
                "This is normal after a power failure. Start the member: etcd drops the record by itself.");
            m_text.severity = m_fault.effect == Effect::Starts ? Severity::Note : Severity::Warning;
            if (m_fault.effect != Effect::Starts)
                m_text.steps +=
                    tr("If it stops with “max entry size limit exceeded”, use the newest patch release "
                       "of etcd, or replace the member.");
            return;
        }
        if (fault.kind == Unreadable) {
            describeUnreadableFile(u"wal-unreadable"_s, tr("The WAL of %1 cannot be read."));
            m_text.detail = place;
            return;
        }
        if (fault.kind == MissingSegment) {
            setHeadline(u"wal-segment-missing"_s, tr("Incomplete WAL"),
                        m_stops ? tr("%1 does not start because a segment of its WAL is missing.")
                                : tr("%1 may not start because a segment of its WAL is missing."));
            m_text.detail = tr("The gap is before %1.").arg(segment);
        } else {
            const QString id = fault.kind == WrongChecksum    ? u"wal-checksum"_s
                               : fault.kind == CutShort       ? u"wal-cut-short"_s
                               : fault.kind == MissingEntries ? u"wal-entries-missing"_s
                               : fault.kind == OtherMember    ? u"wal-other-member"_s
                                                              : u"wal-malformed"_s;
            setHeadline(id, tr("Damaged WAL"),
                        m_stops ? tr("%1 does not start because its WAL is damaged.")
                                : tr("%1 may not start because its WAL is damaged."));
            m_text.detail = (fault.kind == WrongChecksum    ? tr("Checksum mismatch.")
                             : fault.kind == CutShort       ? tr("A segment is truncated.")
                             : fault.kind == MissingEntries ? tr("Entries are missing.")
                             : fault.kind == OtherMember    ? tr("A segment belongs to another member.")
                                                            : tr("A record is malformed.")) +
                            u' ' + place;
        }
        if (fault.looksTorn)
            m_text.detail += u' ' + tr("etcd treats this as the end of the WAL, and drops all that follows.");
        addReplaceMemberSteps();
    }

    void describeMissingLog()
    {
        setHeadline(u"wal-missing"_s, tr("No WAL"),
                    m_stops ? tr("%1 does not start because its WAL is empty.")
                            : tr("The WAL of %1 is not among these files."));
        if (!m_stops) {
            m_text.severity = Severity::Warning;
            m_text.detail = tr("The newest writes may be only in the WAL.");
            m_text.steps += tr("If the member runs with --wal-dir, its WAL is there, and nothing is wrong. "
                               "To see both, open one archive with both folders. Otherwise the WAL is lost.");
        }
        addReplaceMemberSteps();
    }

    void describeUnreadableFile(const QString &id, const QString &headline)
    {
        setHeadline(id, tr("Not readable"), headline);
        m_text.severity = Severity::Warning;
        if (m_fault.kind == MemberFault::Kind::DatabaseNotRead && m_fault.words.isEmpty()) {
            m_text.detail = tr("The running member changes it faster than it can be copied.");
            m_text.steps += tr("Stop the member, or save a snapshot of it and open that.");
            return;
        }
        m_text.detail = m_fault.words.isEmpty() ? QString() : tr("Cause: %1.").arg(m_fault.words);
        m_text.steps += tr("Check the permissions and the disk, or open a copy that you may read.");
    }

    void describeMissingDatabase()
    {
        setHeadline(u"db-missing"_s, tr("No database"),
                    m_stops ? tr("%1 does not start because its database is missing or empty.")
                            : tr("The database of %1 is not among these files, or is empty."));
        if (m_fault.effect == Effect::Starts) {
            m_text.steps +=
                tr("The WAL begins with the first entry, so etcd rebuilds the database when it starts.");
            return;
        }
        if (!m_files.databaseName.isEmpty())
            m_text.detail = tr("The keys are from snap/%1. etcd deletes that file when it fails to start.")
                                .arg(m_files.databaseName);
        else if (!m_stops)
            m_text.steps +=
                tr("If this is the folder of --wal-dir, open one archive that has the data directory too.");
        addReplaceMemberSteps();
    }

    void describeDamagedDatabase()
    {
        setHeadline(u"db-damaged"_s, tr("Damaged"),
                    m_stops ? tr("%1 does not start because its database is damaged.")
                    : m_fault.effect == Effect::Starts
                        ? tr("The database of %1 may be damaged, but that does not stop etcd.")
                        : tr("%1 may not start because its database is damaged."));
        const std::optional<DatabaseLoss> &loss = m_files.facts().loss;
        m_text.detail = m_files.facts().choice.ignoresDatabase
                            ? tr("This tab ignores it, and shows the keys rebuilt from the WAL.")
                        : loss && !m_files.databaseName.isEmpty()
                            ? LossText::details(*loss).join(u' ')
                            : tr("The file snap/db is not an etcd database.");
        addReplaceMemberSteps();
    }

    void describeMissingSnapshotFile()
    {
        const bool starts = m_fault.effect == Effect::Starts;
        setHeadline(u"snap-file-missing"_s, tr("No snapshot file"),
                    m_stops  ? tr("%1 does not start because a snapshot file is missing.")
                    : starts ? tr("A snapshot file of %1 is missing, but etcd does not need it.")
                             : tr("%1 may not start because a snapshot file is missing."));
        m_text.detail =
            tr("The WAL refers to snap/%1, which is missing or damaged. That file has no v3 keys.")
                .arg(m_fault.words);
        if (!starts)
            return addReplaceMemberSteps();
        m_text.severity = Severity::Note;
        m_text.steps += tr("Start the member. It reads its WAL from an earlier point.");
    }

    void describeAlarm()
    {
        m_text.severity = Severity::Critical;
        m_text.detail = tr("The alarm does not prevent startup, but /health fails, so a liveness probe may "
                           "keep restarting the member.");
        if (m_fault.words == u"NOSPACE") {
            setHeadline(u"no-space"_s, tr("Full"),
                        tr("%1 refuses writes because the NOSPACE alarm is active."));
            m_text.steps += tr("Start the member. Then compact the history, defragment each member, and "
                               "disarm the alarm. If the keys need more space, raise --quota-backend-bytes.");
            return;
        }
        setHeadline(u"corrupt"_s, tr("Corrupt"),
                    tr("%1 refuses writes because the CORRUPT alarm is active."));
        m_text.steps += tr("The members' data differed. Save a snapshot of each. Replace a member only if a "
                           "majority agrees against it, and only then disarm the alarm.");
    }

    const MemberFault &m_fault;
    const MemberFiles &m_files;
    const QString m_name;
    const bool m_stops;
    MemberFaultText m_text;
};

} // namespace

MemberFaultText MemberFaultText::of(const MemberFault &fault, const MemberFiles &files)
{
    return FaultWording(fault, files).text();
}

} // namespace etcdscope
