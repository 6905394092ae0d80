// SPDX-License-Identifier: Apache-2.0
#include "app/filekind.h"

#include "core/base/error.h"
#include "core/profiles/foreignconnections.h"
#include "core/profiles/profiledocument.h"

#include <QByteArrayView>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <initializer_list>

namespace etcdscope {

namespace {

using FileKind = RecognisedFile::Kind;

constexpr qint64 fileHeadSize = qint64(128) * 1024;
constexpr qint64 largestConnectionsFile = qint64(16) * 1024 * 1024;

bool hasBytesAt(const QByteArray &head, qsizetype offset, QByteArrayView bytes)
{
    return offset <= head.size() && QByteArrayView(head).sliced(offset).startsWith(bytes);
}

QJsonObject firstJsonLine(const QByteArray &head)
{
    return QJsonDocument::fromJson(head.left(head.indexOf('\n') < 0 ? head.size() : head.indexOf('\n')))
        .object();
}

bool headMatches(const QByteArray &head, const char *pattern)
{
    return QString::fromLatin1(head).contains(QRegularExpression(QLatin1String(pattern)));
}

/// bbolt's magic number is in each of the first two pages. One of them may be damaged.
bool isBoltFile(const QByteArray &head)
{
    return std::ranges::any_of(std::array{0, 4'096, 8'192, 16'384, 32'768, 65'536},
                               [&head](int page) { return hasBytesAt(head, page + 16, "\xed\xda\x0c\xed"); });
}

/// gzip, zstd, xz, bzip2, zip and tar.
bool isPackedFile(const QByteArray &head)
{
    const std::initializer_list<QByteArrayView> magics{"\x1f\x8b", "\x28\xb5\x2f\xfd", "\xfd\x37zXZ", "BZh",
                                                       "PK\x03\x04"};
    return std::ranges::any_of(magics, [&head](QByteArrayView magic) { return head.startsWith(magic); }) ||
           hasBytesAt(head, 257, "ustar");
}

bool isExportFile(const QByteArray &head)
{
    return firstJsonLine(head).value(u"format").toString() == u"etcdscope-export";
}

/// The first event may be longer than the head.
bool isRecordingFile(const QByteArray &head)
{
    const QJsonObject line = firstJsonLine(head);
    return (line.value(u"event").isString() && line.contains(u"revision")) ||
           (!head.contains('\n') && headMatches(head, R"(\A\{("api":2,)?"event":"\w+","key)"));
}

bool isDecodedExportFile(const QByteArray &head)
{
    return headMatches(head, R"(\A(#.*\n)*# \{"format":"etcdscope-export")");
}

/// After the length of the first record comes its type, which is that of a checksum.
bool isWriteAheadFile(const QByteArray &head)
{
    return hasBytesAt(head, 8, "\x08\x04\x10");
}

/// As zap writes it, and as capnslog did before etcd 3.5.
bool isServerLogFile(const QByteArray &head)
{
    return headMatches(
        head,
        R"re("caller":"(etcdmain|etcdserver|embed|mvcc|rafthttp)/| [CEWNID] \| (etcdmain|etcdserver|embed|mvcc|rafthttp)\b)re");
}

bool isPemFile(const QByteArray &head)
{
    return head.trimmed().startsWith("-----BEGIN ");
}

struct FileSignature
{
    FileKind kind;
    bool (*matches)(const QByteArray &head);
};

/// The first match counts.
constexpr std::array fileSignatures{
    FileSignature{FileKind::Packed, isPackedFile},
    FileSignature{FileKind::Snapshot, isBoltFile},
    FileSignature{FileKind::Export, isExportFile},
    FileSignature{FileKind::Recording, isRecordingFile},
    FileSignature{FileKind::DecodedExport, isDecodedExportFile},
    FileSignature{FileKind::WriteAheadLog, isWriteAheadFile},
    FileSignature{FileKind::ServerLog, isServerLogFile},
    FileSignature{FileKind::Certificate, isPemFile},
};

/// The import says so itself if a newer version has written the file.
bool holdsConnections(const QByteArray &content)
{
    const auto ours = ProfileDocument::fromBytes(content);
    return ours || ours.error().kind == ErrorKind::Unsupported || isEncryptedExport(content) ||
           ForeignConnections::read(content);
}

/// The user may choose the data directory or a folder in it.
RecognisedFile recogniseFolder(const QString &path)
{
    if (!QFileInfo(path).isReadable())
        return {.kind = FileKind::Unreadable, .path = path, .detail = QStringLiteral("Permission denied")};
    for (const char *inside : {"member/snap/db", "snap/db", "db"}) {
        if (const QFileInfo database(QDir(path).filePath(QLatin1String(inside))); database.isFile())
            return {.kind = FileKind::DataDirectory, .path = database.filePath(), .size = database.size()};
    }
    return {.kind = FileKind::OtherFolder, .path = path};
}

} // namespace

RecognisedFile recogniseFile(const QString &path)
{
    const QFileInfo info(path);
    if (info.isDir())
        return recogniseFolder(path);
    if (!info.isFile()) // to open a pipe or a device could block for ever
        return {.kind = info.exists() ? FileKind::Unknown : FileKind::Missing, .path = path};
    QFile file(path);
    const QByteArray head = file.open(QIODevice::ReadOnly) ? file.read(fileHeadSize) : QByteArray();
    if (file.error() != QFile::NoError)
        return {.kind = FileKind::Unreadable, .path = path, .detail = file.errorString()};
    for (const FileSignature &signature : fileSignatures) {
        if (signature.matches(head))
            return {.kind = signature.kind, .path = path, .size = info.size()};
    }
    if (info.size() <= largestConnectionsFile) {
        if (const QByteArray content = head + file.read(largestConnectionsFile); holdsConnections(content))
            return {.kind = FileKind::Connections, .path = path, .size = info.size(), .content = content};
    }
    return {.kind = FileKind::Unknown, .path = path, .size = info.size()};
}

} // namespace etcdscope
