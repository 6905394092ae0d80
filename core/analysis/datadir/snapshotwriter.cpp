// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/snapshotwriter.h"

#include "core/analysis/datadir/boltwriter.h"
#include "core/analysis/datadir/replay/storedmessage.h"
#include "core/base/files/fileaccess.h"
#include "core/base/files/wholefile.h"
#include "core/base/varint.h"
#include "core/client/snapshot/snapshotcontents.h"
#include "core/store/sha256.h"
#include "core/store/snapshotstream.h"

#include <QUuid>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

namespace {

constexpr qsizetype writtenPieceSize = qsizetype(1024) * 1024;

QByteArray revisionAsStored(qint64 main, qint64 sub)
{
    return storedNumber(main) + '_' + storedNumber(sub);
}

/// Appends a protobuf tag and `number`, which is the field's value or length. Appends nothing for 0.
void appendFieldHead(QByteArray &message, char tag, qint64 number)
{
    if (number == 0)
        return;
    message += tag;
    wire::appendVarint(message, quint64(number));
}

/// Replaces `message` with a serialized mvccpb.KeyValue. For a deletion, only the key is set.
void encodeKeyValue(QByteArray &message, const StoredVersion &version, QByteArrayView value)
{
    message.resize(0);
    appendFieldHead(message, 0x0a, version.key.size());
    message.append(version.key);
    if (version.isDelete())
        return;
    appendFieldHead(message, 0x10, version.createRevision);
    appendFieldHead(message, 0x18, version.modRevision);
    appendFieldHead(message, 0x20, version.version);
    appendFieldHead(message, 0x2a, value.size());
    message.append(value);
    appendFieldHead(message, 0x30, version.lease);
}

/// Whether the snapshot gets all versions, not only the current ones. False for a damaged database, as a
/// history with gaps would be wrong. Also false if the newest change was compacted away.
bool keepsHistory(const SnapshotContents &contents)
{
    const VersionLog &log = contents.log;
    const qint64 lastRevision = log.size() > 0 ? log.at(log.size() - 1).modRevision : 1;
    return !contents.facts.loss && lastRevision >= contents.facts.position.value;
}

std::vector<bool> currentVersionsOf(const SnapshotContents &contents)
{
    std::vector<bool> isCurrent(contents.log.size());
    for (const KeyOrder::Life &life : contents.order.within(KeyRange::all()))
        isCurrent[life.number] = life.isCurrentAt(contents.log.size());
    return isCurrent;
}

WrittenSnapshot summaryOf(const SnapshotContents &contents, const std::vector<bool> &isCurrent,
                          const QByteArrayList &usersWithoutPassword)
{
    const Accounts &accounts = contents.accounts;
    const bool canRootSignIn =
        accounts.rolesOf(rootName).contains(rootName) && !usersWithoutPassword.contains(rootName);
    WrittenSnapshot written{.revision = contents.facts.position.value,
                            .leases = qint64(contents.leases.size()),
                            .users = qint64(accounts.users.size()),
                            .members = contents.members,
                            .clusterVersion = contents.facts.clusterVersion,
                            .hasAuthentication = accounts.isEnabled && canRootSignIn,
                            .isAuthenticationTurnedOff = accounts.isEnabled && !canRootSignIn,
                            .usersWithoutPassword = usersWithoutPassword,
                            .droppedAlarms = qint64(contents.facts.alarms.size())};
    for (VersionNumber number = 0; number < contents.log.size(); ++number) {
        if (!isCurrent[number])
            continue;
        const StoredVersion version = contents.log.at(number);
        ++written.keys;
        if (version.lease != 0 && !contents.leases.contains(version.lease))
            ++written.keysWithoutLease;
    }
    written.versions = keepsHistory(contents) ? qint64(contents.log.size()) : written.keys;
    return written;
}

BucketRecords recordsToWrite(const SnapshotContents &contents, const WrittenSnapshot &written)
{
    BucketRecords records = contents.records;
    for (const char *name : {"alarm", "auth", "authRoles", "authUsers", "cluster", "key", "lease", "members",
                             "members_removed", "meta"})
        records.try_emplace(name);
    records["alarm"].clear();
    if (written.isAuthenticationTurnedOff)
        records["auth"]["authEnabled"] = QByteArray(1, '\0');

    // Without history, record a finished compaction at the current revision, so that etcd keeps that
    // revision. Set scheduledCompactRev to the same value, or etcd would run that compaction at startup.
    auto &meta = records["meta"];
    if (written.revision > 1 && !keepsHistory(contents)) {
        meta["scheduledCompactRev"] = revisionAsStored(written.revision, 0);
        meta["finishedCompactRev"] = revisionAsStored(written.revision, 0);
    }
    meta["consistent_index"] = storedNumber(contents.facts.appliedIndex);
    return records;
}

/// Feeds all buckets of a new snapshot to a BoltWriter. Each call of writeAllBuckets() is one full pass.
class SnapshotLayout final
{
public:
    SnapshotLayout(const SnapshotContents &contents, std::vector<bool> isCurrent, BucketRecords records,
                   SnapshotProgress &progress)
        : m_contents(contents)
        , m_isCurrent(std::move(isCurrent))
        , m_records(std::move(records))
        , m_progress(progress)
    {
    }

    /// Returns the meta pages. If `readsValues` is false, zeros replace the values, which gives the same meta
    /// pages. Empty if a value cannot be read, `isFailed` becomes true, or the work is cancelled.
    [[nodiscard]] std::optional<QByteArray> writeAllBuckets(bool readsValues, const BoltWriter::Sink &sink,
                                                            const bool &isFailed) const
    {
        BoltWriter bolt(sink);
        for (const auto &[name, items] : m_records) {
            if (name != "key") {
                for (const auto &[key, value] : items)
                    bolt.add(key, value);
            } else if (!addVersions(bolt, readsValues, isFailed)) {
                return std::nullopt;
            }
            bolt.endBucket(name);
        }
        return bolt.finish();
    }

private:
    [[nodiscard]] bool addVersions(BoltWriter &bolt, bool readsValues, const bool &isFailed) const
    {
        const bool hasHistory = keepsHistory(m_contents);
        FileWindow window(m_contents.file);
        QByteArray zeros;
        QByteArray message;
        qint64 revision = 0;
        qint64 sub = 0;
        for (VersionNumber number = 0; number < m_contents.log.size(); ++number) {
            if (!hasHistory && !m_isCurrent[number])
                continue;
            const StoredVersion version = m_contents.log.at(number);
            std::optional<QByteArrayView> value;
            if (readsValues && version.valueSize > 0) {
                value = window.bytes(version.valueOffset, version.valueSize);
            } else {
                zeros.resize(std::max(zeros.size(), qsizetype(version.valueSize)), '\0');
                value = QByteArrayView(zeros).first(version.valueSize);
            }
            if (!value || isFailed || m_progress.stop.isStopped())
                return false;
            sub = std::exchange(revision, version.modRevision) == version.modRevision ? sub + 1 : 0;
            encodeKeyValue(message, version, *value);
            bolt.add(revisionAsStored(revision, sub) + (version.isDelete() ? "t" : ""), message);
        }
        return true;
    }

    const SnapshotContents &m_contents;
    const std::vector<bool> m_isCurrent;
    const BucketRecords m_records;
    SnapshotProgress &m_progress;
};

} // namespace

Result<WrittenSnapshot> writeSnapshot(const SnapshotContents &contents,
                                      const QByteArrayList &usersWithoutPassword, const QString &path,
                                      SnapshotProgress &progress)
{
    const Error unreadable{.kind = ErrorKind::Unreadable};
    // Fail if a bucket was not fully loaded (too large, or nested). The snapshot would silently lack data.
    if (!contents.areRecordsComplete && !contents.facts.loss)
        return Error::local(QStringLiteral("the database has buckets that cannot be copied"));

    std::vector<bool> isCurrent = currentVersionsOf(contents);
    WrittenSnapshot written = summaryOf(contents, isCurrent, usersWithoutPassword);
    const SnapshotLayout layout(contents, std::move(isCurrent), recordsToWrite(contents, written), progress);

    // The meta pages are hashed first, but depend on all other pages. So a dry run computes them first.
    bool isFailed = false;
    const std::optional<QByteArray> metaPages = layout.writeAllBuckets(
        false, [&written](QByteArrayView pages) { written.bytes += pages.size(); }, isFailed);
    if (!metaPages)
        return unreadable;
    written.bytes += metaPages->size() + SnapshotStream::checksumSize;
    progress.done = 0;
    progress.total = written.bytes;

    WholeFile::Writer file(path, WholeFile::Rights::Owner);
    Sha256 digest;
    QByteArray piece = *metaPages;
    Result<void> result;
    const auto flush = [&] {
        digest.add(piece);
        if (result)
            result = file.append(piece);
        isFailed = !result;
        progress.done += piece.size();
        piece.resize(0);
    };
    const auto take = [&](QByteArrayView pages) {
        if (piece.append(pages).size() >= writtenPieceSize)
            flush();
    };
    const bool isWhole = layout.writeAllBuckets(true, take, isFailed) == metaPages;
    flush();
    if (result && (!isWhole || contents.file.hasChanged()))
        return unreadable;
    if (result)
        result = file.append(digest.finish());
    if (result)
        result = file.synchronize();
    if (result && progress.stop.isStopped())
        return unreadable;
    if (result)
        result = file.commit();
    if (!result)
        return result.error();
    return written;
}

Result<WrittenSnapshot> writeNewSnapshot(const SnapshotContents &contents,
                                         const QByteArrayList &usersWithoutPassword, const QString &path,
                                         SnapshotProgress &progress)
{
    const QString unchecked =
        path + QLatin1String(".unchecked-") + QUuid::createUuid().toString(QUuid::Id128).left(8);
    Result<WrittenSnapshot> written = writeSnapshot(contents, usersWithoutPassword, unchecked, progress);
    if (!written)
        return written;
    Result<void> result = checkWrittenSnapshot(unchecked, *written, progress);
    if (result)
        result = renameFile(unchecked, path);
    if (!result) {
        removeFile(unchecked);
        return result.error();
    }
    synchronizeFolderOf(path);
    return written;
}

Result<void> checkWrittenSnapshot(const QString &path, const WrittenSnapshot &written,
                                  SnapshotProgress &progress)
{
    SnapshotContents contents;
    if (const std::optional<SnapshotFault> fault = contents.read(path, progress))
        return Error::local(fault->detail);
    const WrittenSnapshot found = summaryOf(contents, currentVersionsOf(contents), {});
    if (contents.file.size() != written.bytes || found.revision != written.revision ||
        found.keys != written.keys || found.versions != written.versions || found.leases != written.leases ||
        found.users != written.users)
        return Error::local(QStringLiteral("it does not have what was written"));

    progress.total = contents.checksumOffset;
    if (!contents.matchesChecksum(progress))
        return Error::local(QStringLiteral("its SHA-256 differs"));
    return {};
}

} // namespace etcdscope
