// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/privatecopy.h"

#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/scratchfile.h"
#include "core/client/snapshot/snapshotcontents.h"

#include <QByteArray>
#include <QDeadlineTimer>

#include <algorithm>

namespace etcdscope {

namespace {

constexpr qint64 privateCopyPiece = qint64(1024) * 1024;

enum class WhileCopying { MayChange, MustNotChange };

/// Returns the two meta pages on Windows, and nothing on other systems. Windows may not update a file's
/// modification time until the writer closes it. Every bbolt commit changes a meta page, so comparing them
/// detects a change.
QByteArray metaPagesOnWindows([[maybe_unused]] const RawFile &file)
{
#ifdef Q_OS_WIN
    constexpr qint64 largestPage = qint64(64) * 1024;
    QByteArray pages(std::min(2 * largestPage, file.size()), Qt::Uninitialized);
    if (file.read(0, pages.data(), pages.size()))
        return pages;
#endif
    return {};
}

std::optional<SnapshotFault> copyFirstBytes(const RawFile &file, qint64 size, WhileCopying rule,
                                            RawFile &copy, SnapshotProgress &progress)
{
    ScratchFile scratch;
    if (auto fault = scratch.create(size))
        return fault;
    const QByteArray metaPages =
        rule == WhileCopying::MustNotChange ? metaPagesOnWindows(file) : QByteArray();
    QByteArray piece;
    for (qint64 offset = 0; offset < size; offset += piece.size()) {
        if (progress.stop.isStopped())
            return SnapshotFault{SnapshotFault::Kind::Cancelled};
        piece.resize(std::min(privateCopyPiece, size - offset));
        const bool isRead = file.read(offset, piece.data(), piece.size());
        if (rule == WhileCopying::MustNotChange &&
            (file.hasChanged() || metaPagesOnWindows(file) != metaPages))
            return SnapshotFault{SnapshotFault::Kind::Changed};
        if (!isRead)
            return SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
        if (auto fault = scratch.append(piece))
            return fault;
    }
    scratch.moveTo(copy);
    return std::nullopt;
}

} // namespace

std::optional<SnapshotFault> copyRunningDatabase(const QString &path, RawFile &copy,
                                                 SnapshotProgress &progress)
{
    // A commit by etcd spoils the copy. Retry at once, which leaves the most time until the next commit.
    const QDeadlineTimer patience(3'000);
    while (true) {
        RawFile file;
        std::optional<SnapshotFault> fault = file.open(path, RawFile::IfLocked::Ignore);
        if (!fault)
            fault = copyFirstBytes(file, file.size(), WhileCopying::MustNotChange, copy, progress);
        if (!fault || fault->kind != SnapshotFault::Kind::Changed || patience.hasExpired())
            return fault;
    }
}

std::optional<SnapshotFault> copyRunningSegment(const RawFile &segment, RawFile &copy,
                                                SnapshotProgress &progress)
{
    // Search backwards for the last written byte. etcd only appends, so all earlier bytes are final. Copying
    // forward without that limit could read zeros and then newer records, which looks like damage.
    constexpr qint64 sector = 512;
    QByteArray piece;
    qint64 end = segment.size();
    while (end > 0 && !progress.stop.isStopped()) {
        piece.resize(std::min(privateCopyPiece, end));
        end -= piece.size();
        if (!segment.read(end, piece.data(), piece.size()))
            return SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
        const auto written =
            std::find_if(piece.crbegin(), piece.crend(), [](char byte) { return byte != 0; });
        if (written != piece.crend()) { // copy one more sector, because a record may end with zeros
            end = std::min(end + (piece.crend() - written) + sector, segment.size());
            break;
        }
    }
    return copyFirstBytes(segment, end, WhileCopying::MayChange, copy, progress);
}

} // namespace etcdscope
