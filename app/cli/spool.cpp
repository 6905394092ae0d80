// SPDX-License-Identifier: Apache-2.0
#include "app/cli/spool.h"

#include "app/cli/terminal.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <functional>
#ifdef Q_OS_WIN
#include <io.h>
#else
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace etcdscope {

namespace {

/// Whether to read descriptor 0 instead of opening `path`. Opening /dev/stdin fails for a socket, or for a
/// pipe under sudo.
bool namesStandardInput(const QString &path)
{
    return path == u"-" || (path == u"/dev/stdin" && !QFileInfo(path).isFile());
}

/// Receives the data of a pipe in chunks. Returning a fault ends the reading.
using PipeSink = std::function<std::optional<SnapshotFault>(QByteArrayView)>;

std::optional<SnapshotFault> spoolDescriptor(int input, const PipeSink &sink,
                                             const SnapshotProgress &progress)
{
    std::optional<SnapshotFault> fault;
    QByteArray piece(1 << 20, Qt::Uninitialized);
    while (!fault && !progress.stop.isStopped()) {
#ifdef Q_OS_WIN
        const qint64 size = ::_read(input, piece.data(), unsigned(piece.size()));
#else
        // Poll with a timeout, so that a cancellation is noticed even if the writer sends nothing.
        if (pollfd waiting{.fd = input, .events = POLLIN, .revents = 0}; ::poll(&waiting, 1, 100) <= 0)
            continue;
        const qint64 size = ::read(input, piece.data(), size_t(piece.size()));
#endif
        if (size == 0)
            return std::nullopt;
        if (size > 0)
            fault = sink({piece.constData(), size});
        else if (errno != EINTR && errno != EAGAIN)
            fault = SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
    }
    return fault.value_or(SnapshotFault{SnapshotFault::Kind::Cancelled});
}

std::optional<SnapshotFault> spoolToSink([[maybe_unused]] const QString &path, const PipeSink &sink,
                                         const SnapshotProgress &progress)
{
#ifndef Q_OS_WIN
    if (!namesStandardInput(path)) {
        const int input = ::open(QFile::encodeName(path).constData(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
        if (input < 0)
            return SnapshotFault{SnapshotFault::Kind::Unreadable, qt_error_string()};
        std::optional<SnapshotFault> fault = spoolDescriptor(input, sink, progress);
        ::close(input);
        return fault;
    }
#endif
    if (isTerminalStream(stdin))
        return SnapshotFault{SnapshotFault::Kind::NotAFile, QStringLiteral("a terminal")};
#ifdef Q_OS_WIN
    ::_setmode(0, _O_BINARY);
#endif
    return spoolDescriptor(0, sink, progress);
}

std::optional<SnapshotFault> spoolInto(const QString &path, ScratchFile &file,
                                       const SnapshotProgress &progress)
{
    if (std::optional<SnapshotFault> fault = file.create(0))
        return fault;
    return spoolToSink(
        path, [&file](QByteArrayView piece) { return file.append(piece); }, progress);
}

std::optional<SnapshotFault> spool(const QString &path, RawFile &file, const SnapshotProgress &progress)
{
    ScratchFile scratch;
    std::optional<SnapshotFault> fault = spoolInto(path, scratch, progress);
    if (!fault)
        scratch.moveTo(file);
    return fault;
}

QString folderOfDescriptors()
{
#ifdef Q_OS_LINUX
    return QStringLiteral("/proc/self/fd/");
#else
    return {};
#endif
}

} // namespace

FileOpening spoolingOf(const QString &path)
{
    if (namesStandardInput(path))
        return spool;
#ifndef Q_OS_WIN
    if (struct stat status = {};
        ::stat(QFile::encodeName(path).constData(), &status) == 0 && S_ISFIFO(status.st_mode))
        return spool;
#endif
    return nullptr;
}

Result<QByteArray> readPipe(const QString &path, qsizetype maxBytes, const SnapshotProgress &progress)
{
    using enum SnapshotFault::Kind;
    QByteArray bytes;
    const auto append = [&bytes, maxBytes](QByteArrayView piece) {
        bytes.append(piece.first(std::min(piece.size(), maxBytes - bytes.size())));
        return bytes.size() < maxBytes ? std::nullopt : std::optional(SnapshotFault{NoSpace});
    };
    const std::optional<SnapshotFault> fault = spoolToSink(path, append, progress);
    if (!fault || fault->kind == NoSpace)
        return bytes;
    return Error::local(fault->kind == NotAFile
                            ? QCoreApplication::translate("InputFiles", "it is a terminal, not a pipe")
                            : fault->detail);
}

bool PipeCopy::canCopy(const QString &path)
{
    return spoolingOf(path) && QFileInfo::exists(folderOfDescriptors());
}

std::optional<SnapshotFault> PipeCopy::copyPipeToFile(const QString &pipe, const StopToken &stop)
{
    SnapshotProgress progress{.stop = stop};
    return spoolInto(pipe, file, progress);
}

QString PipeCopy::path() const
{
    return folderOfDescriptors() + QString::number(file.descriptor());
}

QString nameOfInput(const QString &path)
{
    return path == u"-" ? QStringLiteral("stdin") : path;
}

} // namespace etcdscope
