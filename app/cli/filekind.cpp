// SPDX-License-Identifier: Apache-2.0
#include "app/cli/filekind.h"

#include "core/analysis/datadir/storedfiles.h"
#include "core/analysis/logs/logfile.h"
#include "core/base/error.h"
#include "core/client/snapshot/packedsnapshot.h"
#include "core/connections/profiles/foreignconnections.h"
#include "core/connections/profiles/profiledocument.h"
#include "core/connections/profiles/profileimport.h"
#include "core/text/textinput.h"
#include "core/text/unpacker.h"
#include "core/transfer/import/recognition.h"
#include "core/values/content/encryption/encryption.h"

#include <QByteArrayView>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <optional>

namespace etcdscope {

namespace {

using FileKind = RecognisedFile::Kind;

constexpr qint64 fileHeadSize = qint64(128) * 1024;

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

bool isArchiveFile(const QByteArray &head)
{
    const QString packing = packingOf(head);
    return packing == u"zip" || packing == u"tar";
}

/// Must be the first text check, because the values in an exported file may look like any other kind of file.
bool isExportFile(const QByteArray &head)
{
    return headMatches(head, R"(\A\s*(# )?\{"format":"etcdscope-export")");
}

/// If the first event is longer than `head`, its JSON cannot be parsed, so only its start is matched.
bool isRecordingFile(const QByteArray &head)
{
    const QJsonObject line = firstJsonLine(head);
    return (line.value(u"event").isString() && line.contains(u"revision")) ||
           (!head.contains('\n') && headMatches(head, R"(\A\{("api":2,)?"event":"\w+","key)"));
}

bool isScriptExportFile(const QByteArray &head)
{
    return headMatches(head, R"(\A#!.*\n# \{"format":"etcdscope-export")");
}

/// A WAL segment starts with an 8-byte record length, and then a record of the type CRC.
bool isWriteAheadFile(const QByteArray &head)
{
    return hasBytesAt(head, 8, "\x08\x04\x10");
}

bool isPemFile(const QByteArray &head)
{
    return head.trimmed().startsWith("-----BEGIN ");
}

/// A malformed EncryptionConfiguration counts too. Otherwise its secrets would be offered for import as keys.
bool isEncryptionFile(const QByteArray &head)
{
    using enum EncryptionFileError::Cause;
    if (!head.contains("EncryptionConfig"))
        return false;
    const std::optional<EncryptionFileError> error = EncryptionKeys::parse(head).error;
    if (error && (error->cause == Malformed || error->cause == Unreadable || error->cause == TooLarge))
        return headMatches(head, R"((?m)^(kind|[{ \t]{0,5}"kind"): *["']?EncryptionConfig)");
    return !error || error->cause != OtherKind;
}

struct FileSignature
{
    FileKind kind;
    bool (*matches)(const QByteArray &head);
};

/// These are tested on the first raw bytes of a file. The first match wins.
constexpr std::array fileSignatures{
    FileSignature{FileKind::Snapshot, [](const QByteArray &head) { return beginsLikeDatabase(head); }},
    FileSignature{FileKind::Snapshot, isArchiveFile}, // a zip or tar may hold a snapshot
    FileSignature{FileKind::WriteAheadLog, isWriteAheadFile},
};

/// These are tested on the start of a file's text, after decompression and conversion to UTF-8.
constexpr std::array textSignatures{
    FileSignature{FileKind::Keys, isExportFile},
    FileSignature{FileKind::Recording, isRecordingFile},
    FileSignature{FileKind::Script, isScriptExportFile},
    FileSignature{FileKind::Certificate, isPemFile},
    FileSignature{FileKind::EncryptionConfiguration, isEncryptionFile},
};

/// A connections file from a newer version counts too, so that the import can explain why it cannot read it.
bool holdsConnections(const QByteArray &content)
{
    const auto ours = ProfileDocument::fromBytes(content);
    return ours || ours.error().kind == ErrorKind::Unsupported || isEncryptedExport(content) ||
           ForeignConnections::read(content);
}

/// Whether the text has etcdctl commands or etcd settings that describe a connection. `format` is the import
/// format that it resembles. In a format outside `lookAlikes`, such words can only be inside a value.
bool holdsCommands(const QByteArray &text, std::optional<ImportFormat> format)
{
    using enum ImportFormat;
    constexpr std::array lookAlikes{Env, Properties, Yaml, Csv, Ini, Toml, EtcdctlPlain};
    if (text.size() > fileHeadSize || (format && std::ranges::count(lookAlikes, *format) == 0))
        return false;
    return headMatches(format == Csv ? text.split('\n').first() : text,
                       R"(\bETCDCTL_\w+\s*=|\betcdctl(\.exe)?\s|\bETCD_(LISTEN|ADVERTISE)_CLIENT_URLS=)"
                       R"(|--(etcd-servers|(listen|advertise)-client-urls)\b)") &&
           ProfileImport::fromText(QString::fromUtf8(text)).profile != Profile();
}

/// Whether this file named "db" is an etcd database. An exported key may be a file of that name too.
bool isMemberDatabase(const QFileInfo &database)
{
    if (!database.isFile())
        return false;
    QFile file(database.filePath());
    return database.dir().dirName() == u"snap" ||
           (file.open(QIODevice::ReadOnly) && beginsLikeDatabase(file.read(fileHeadSize)));
}

/// If `folder` is a member's "wal" or "snap" folder, returns its parent. Otherwise returns an empty path.
QString dataDirectoryAbove(const QDir &folder)
{
    const QString above = QFileInfo(folder.absolutePath()).path();
    const bool isPart =
        (folder.dirName() == u"wal" || folder.dirName() == u"snap") &&
        !folder
             .entryList({QStringLiteral("*.wal"), QStringLiteral("*.snap"), QStringLiteral("db")},
                        QDir::Files)
             .isEmpty();
    return isPart && isDataDirectory(above) ? above : QString();
}

RecognisedFile recogniseFolder(const QString &path)
{
    if (!QFileInfo(path).isReadable())
        return {.kind = FileKind::Unreadable, .path = path, .detail = QStringLiteral("Permission denied")};
    const QDir folder(path);
    if (const QString above = dataDirectoryAbove(folder); !above.isEmpty())
        return {.kind = FileKind::DataDirectory, .path = above};
    if (isDataDirectory(path))
        return {.kind = FileKind::DataDirectory, .path = path};
    if (const QFileInfo database(folder.filePath(QStringLiteral("db"))); isMemberDatabase(database))
        return {.kind = FileKind::DataDirectory, .path = database.filePath(), .size = database.size()};
    const bool hasLog = !folder.entryList({QStringLiteral("*.wal")}, QDir::Files).isEmpty();
    return {.kind = hasLog ? FileKind::OtherFolder : FileKind::KeyFolder, .path = path};
}

/// Reads the start of a text file. Only ASCII tells what a file is, so Latin-1 without zero bytes stands in
/// for an unknown character set, and is put in `options`. Whoever opens the file asks for the real one.
QByteArray textHeadOf(const QString &path, TextOptions &options)
{
    const QByteArray head =
        TextInput(path, {.charset = Charset::Utf8, .acceptsAnyBytes = true}).peek(fileHeadSize);
    if (!needsCharset(head))
        return TextInput(path).peek(fileHeadSize);
    options.charset = Charset::Latin1;
    return TextInput(path, options).peek(fileHeadSize).replace('\0', QByteArrayView());
}

/// The archive or compression format that remains after one layer of gzip or zstd is removed; empty if none.
QString remainingPacking(const QString &path)
{
    TextInput input(path);
    return input.peek(1).isEmpty() && input.fault() && input.fault()->cause == TextFault::Cause::Archive
               ? input.fault()->detail
               : QString();
}

RecognisedFile recogniseText(const QFileInfo &info, FileKind otherwise)
{
    const QString path = info.filePath();
    const auto asKind = [&](FileKind kind) {
        return RecognisedFile{.kind = kind, .path = path, .size = info.size()};
    };
    TextOptions options;
    const QByteArray head = textHeadOf(path, options);
    for (const FileSignature &signature : textSignatures) {
        if (signature.matches(head))
            return asKind(signature.kind);
    }
    if (isLogOfEtcd({.path = path}))
        return asKind(FileKind::ServerLog);
    const std::optional<ImportFormat> format = recogniseFormat(head, path);
    options.limit = maxConnectionsFileSize;
    const QByteArray whole = readWholeText(path, options).utf8.replace('\0', QByteArrayView());
    if (!whole.isEmpty() && (holdsConnections(whole) || holdsCommands(whole, format)))
        return asKind(FileKind::Connections);
    return asKind(!format                                ? otherwise
                  : format == ImportFormat::EtcdctlPlain ? FileKind::PlainOutput
                                                         : FileKind::Keys);
}

} // namespace

RecognisedFile recogniseFile(const QString &path)
{
    const QFileInfo info(path);
    if (info.isDir())
        return recogniseFolder(path);
    if (!info.isFile()) // opening a pipe or a device could block forever
        return {.kind = info.exists() ? FileKind::Unknown : FileKind::Missing, .path = path};
    // A WAL segment is recognised by its name and folder, because its content may be damaged.
    if (const QString above = info.suffix() == u"wal" ? dataDirectoryAbove(info.dir()) : QString();
        !above.isEmpty())
        return {.kind = FileKind::DataDirectory, .path = above};
    QFile file(path);
    const QByteArray head = file.open(QIODevice::ReadOnly) ? file.read(fileHeadSize) : QByteArray();
    if (file.error() != QFile::NoError)
        return {.kind = FileKind::Unreadable, .path = path, .detail = file.errorString()};
    for (const FileSignature &signature : fileSignatures) {
        if (signature.matches(head))
            return {.kind = signature.kind, .path = path, .size = info.size()};
    }
    if (packingOf(head).isEmpty())
        return recogniseText(info, FileKind::Unknown);
    const QString packing = remainingPacking(path);
    if (holdsPackedSnapshot(path) || packing == u"tar")
        return {.kind = FileKind::Snapshot, .path = path, .size = info.size()};
    if (packing.isEmpty())
        return recogniseText(info, FileKind::Packed);
    const QString outer = Unpacker::of(packingOf(head)) ? packingOf(head) + QLatin1String(" + ") : QString();
    return {.kind = FileKind::Packed, .path = path, .size = info.size(), .detail = outer + packing};
}

} // namespace etcdscope
