// SPDX-License-Identifier: Apache-2.0
#include "core/client/snapshot/packedsnapshot.h"

#include "core/client/snapshot/packedreader.h"
#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QByteArrayView>

#include <algorithm>
#include <array>

namespace etcdscope {

namespace {

constexpr qint64 quickLookBytes = qint64(16) * 1024 * 1024;
constexpr qint64 quickLookEntries = 200;
constexpr qsizetype maxNamedFiles = 5;

void noteFile(SnapshotFault &fault, const QString &name)
{
    if (name.isEmpty())
        return;
    if (++fault.fileCount <= maxNamedFiles)
        fault.files += name;
}

std::optional<SnapshotFault> copyEntry(PackedReader &reader, QByteArrayView piece, ScratchFile &scratch,
                                       const SnapshotProgress &progress)
{
    for (; !piece.isEmpty(); piece = reader.read()) {
        if (progress.stop.isStopped()) // check for each piece: a few packed bytes can expand to gigabytes
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        if (auto fault = scratch.append(piece))
            return fault;
    }
    return std::nullopt;
}

/// If salvage is on and the archive is truncated or damaged, records that in `facts.loss` and returns true.
/// The caller then uses the bytes that were unpacked so far.
bool salvagePacking(const SnapshotFault &fault, SnapshotFacts &facts)
{
    const bool isGarbled = fault.kind == SnapshotFault::Kind::Damaged;
    if (!facts.choice.salvages || (!isGarbled && fault.kind != SnapshotFault::Kind::Truncated))
        return false;
    facts.loss = DatabaseLoss{.isGarbled = isGarbled, .detail = fault.detail};
    return true;
}

/// Unpacks the archive's database. Reads on to the end of the archive, because a second database is an error.
std::optional<SnapshotFault> copyOnlyDatabase(PackedReader &reader, RawFile &file, const ArchiveClaim &claim,
                                              SnapshotFacts &facts, const SnapshotProgress &progress)
{
    SnapshotFault none{SnapshotFault::Kind::NoneInside};
    SnapshotFault several{SnapshotFault::Kind::SeveralInside};
    ScratchFile scratch;
    int databases = 0;
    bool isClaimed = false;
    while (const std::optional<PackedReader::Entry> entry = reader.next()) {
        if (progress.stop.isStopped())
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        if (entry->isEncrypted)
            none.kind = SnapshotFault::Kind::Encrypted;
        if (ScratchFile *const claimed = claim && !entry->isEncrypted ? claim(entry->name) : nullptr) {
            isClaimed = true;
            if (auto fault = claimed->create(entry->size))
                return fault;
            if (auto fault = copyEntry(reader, reader.read(), *claimed, progress))
                return fault;
        }
        if (isClaimed)
            continue;
        const QByteArrayView head = entry->isEncrypted ? QByteArrayView() : reader.read();
        if (!beginsLikeDatabase(head)) {
            noteFile(none, entry->name);
            continue;
        }
        noteFile(several, entry->name);
        if (++databases > 1)
            continue;
        facts.nameInArchive = entry->name;
        if (auto fault = scratch.create(entry->size))
            return fault;
        if (auto fault = copyEntry(reader, head, scratch, progress))
            return fault;
    }
    if (auto fault = reader.fault()) {
        fault->isBeyondSalvage = !isClaimed && databases != 1;
        if (fault->isBeyondSalvage || !salvagePacking(*fault, facts))
            return fault;
    }
    if (isClaimed)
        facts.nameInArchive.clear();
    else if (databases != 1)
        return databases == 0 ? none : several;
    else if (!file.hasChanged()) // if the archive has changed, `file` stays on it, so the caller notices
        scratch.moveTo(file);
    return std::nullopt;
}

} // namespace

/// Tries page 0, and page 1 for each usual page size, because one of the two meta pages may be damaged.
bool beginsLikeDatabase(QByteArrayView head)
{
    return std::ranges::any_of(std::array{0, 4'096, 8'192, 16'384, 32'768, 65'536}, [head](int page) {
        return head.size() > page + 16 && head.sliced(page + 16).startsWith("\xed\xda\x0c\xed");
    });
}

bool holdsPackedSnapshot(const QString &path)
{
    RawFile file;
    if (file.open(path))
        return false;
    qint64 handled = 0;
    PackedReader reader(file,
                        [&handled](qint64, qint64 bytes) { return (handled += bytes) < quickLookBytes; });
    qint64 entries = 0;
    while (const std::optional<PackedReader::Entry> entry = reader.next()) {
        const bool isSegment = entry->name.endsWith(u".wal") && entry->name.right(21).startsWith(u'-');
        if (entry->isEncrypted || ++entries > quickLookEntries || isSegment ||
            beginsLikeDatabase(reader.read()))
            return true;
    }
    return reader.isArchive() && reader.fault();
}

std::optional<SnapshotFault> unpackSnapshot(RawFile &file, SnapshotFacts &facts, SnapshotProgress &progress,
                                            const ArchiveClaim &claim)
{
    PackedReader reader(file, [&progress](qint64 offset, qint64) {
        progress.done = offset;
        return !progress.stop.isStopped();
    });
    facts.packing = reader.formatName();
    if (facts.packing.isEmpty())
        return std::nullopt;
    facts.packedSize = file.size();
    progress.total = file.size();
    progress.isUnpacking = true;
    std::optional<SnapshotFault> fault = copyOnlyDatabase(reader, file, claim, facts, progress);
    if (file.hasChanged()) // check this first, because a changed file also looks damaged
        return SnapshotFault{SnapshotFault::Kind::Changed};
    if (fault)
        return fault;
    progress.total = 0;
    progress.done = 0;
    progress.isUnpacking = false;
    return std::nullopt;
}

} // namespace etcdscope
