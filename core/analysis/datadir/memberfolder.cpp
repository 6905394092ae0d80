// SPDX-License-Identifier: Apache-2.0
#include "core/analysis/datadir/memberfolder.h"

#include "core/analysis/datadir/storedfiles.h"
#include "core/client/snapshot/scratchfile.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStringList>

#include <filesystem>
#include <system_error>
#include <utility>

#ifdef Q_OS_WIN
#include "core/base/files/filepaths.h"
#include "core/base/files/windowsfile.h"

#include <qt_windows.h>
#endif

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

bool namesSegment(const QString &name)
{
    static const QRegularExpression pattern(uR"(\A[0-9a-f]{16}-[0-9a-f]{16}\.wal\z)"_s);
    return pattern.match(name).hasMatch();
}

bool namesSnapFile(const QString &name)
{
    static const QRegularExpression pattern(
        uR"(\A(db|[0-9a-f]{16}-[0-9a-f]{16}\.snap|[0-9a-f]{16}\.snap\.db)\z)"_s);
    return pattern.match(name).hasMatch();
}

struct FolderNames
{
    QStringList names = {};
    QString refusal = {}; ///< why the folder cannot be listed; empty if it was listed or does not exist
    bool exists = false;
};

/// Does not use QDir, which cannot distinguish an empty folder from one without read permission.
FolderNames namesInFolder(const QString &path, qsizetype maxNames = 10'000)
{
    FolderNames found;
#ifdef Q_OS_WIN
    const DWORD code = listWindowsFolder(widePath(path), maxNames, found.names);
    found.exists = code != ERROR_PATH_NOT_FOUND && code != ERROR_DIRECTORY && code != ERROR_INVALID_NAME;
    if (code != 0 && found.exists)
        found.refusal = qt_error_string(int(code));
#else
    std::error_code error;
    for (std::filesystem::directory_iterator at(QDir(path).filesystemPath(), error), end;
         !error && at != end && found.names.size() < maxNames; at.increment(error))
        found.names += QFileInfo(at->path()).fileName();
    found.exists = error != std::errc::no_such_file_or_directory && error != std::errc::not_a_directory;
    if (error && found.exists)
        found.refusal = QString::fromLocal8Bit(error.message().c_str());
#endif
    return found;
}

void keepNamed(const QString &folder, const QStringList &names, bool (*isWanted)(const QString &),
               std::map<QString, MemberFile> &files)
{
    for (const QString &name : names) {
        if (isWanted(name))
            files[name] = {.path = folder + u'/' + name};
    }
}

SnapshotFault severalMembers(const QStringList &paths)
{
    constexpr qsizetype maxNamed = 5;
    return {.kind = SnapshotFault::Kind::SeveralInside,
            .files = paths.mid(0, maxNamed),
            .fileCount = paths.size()};
}

SnapshotFault tooManyMemberFiles()
{
    return {SnapshotFault::Kind::Unreadable,
            u"more than %1 segments and snapshot files"_s.arg(MemberFolder::maxFiles)};
}

/// Searches for member folders. Collects their paths in `found`, and the first listing error in `refusal`.
struct MemberSearch
{
    void addIfMemberFolder(const QString &path)
    {
        const MemberFolder folder = MemberFolder::list(path);
        if (!folder.wal.empty() || !folder.snap.empty())
            found += path;
        else if (!folder.snapRefusal.isEmpty() && refusal.isEmpty())
            refusal = QDir::toNativeSeparators(path) + u": "_s + folder.snapRefusal;
    }

    void searchUsualFolders(const QString &path)
    {
        const QFileInfo given(path);
        if (given.fileName() == u"wal" || given.fileName() == u"snap") {
            if (QFileInfo::exists(given.path() + u"/snap"_s))
                addIfMemberFolder(given.path());
        }
        // The last two paths are for /var/lib/rancher/k3s and /var/lib/rancher/rke2.
        for (const char16_t *below : {u"/member", u"", u"/db/etcd/member", u"/server/db/etcd/member"}) {
            if (found.isEmpty())
                addIfMemberFolder(path + QString::fromUtf16(below));
        }
        if (!found.isEmpty() || !refusal.isEmpty())
            return;
        constexpr qsizetype maxChildren = 100;
        QStringList children = namesInFolder(path, maxChildren).names;
        children.sort();
        for (const QString &child : std::as_const(children))
            addIfMemberFolder(path + u'/' + child + u"/member"_s);
        // Ignore unreadable subfolders, such as lost+found, unless their name begins with "etcd".
        if (const QString etcd = path + u"/etcd"_s; !refusal.startsWith(QDir::toNativeSeparators(etcd)))
            refusal.clear();
    }

    QStringList found = {};
    QString refusal = {};
};

} // namespace

std::optional<SnapshotFault> MemberFile::openInto(RawFile &file, RawFile::IfLocked ifLocked) const
{
    if (!unpacked)
        return file.open(path, ifLocked);
    unpacked->moveTo(file);
    return std::nullopt;
}

MemberFolder MemberFolder::list(const QString &path)
{
    const FolderNames wal = namesInFolder(path + u"/wal"_s);
    const FolderNames snap = namesInFolder(path + u"/snap"_s);
    MemberFolder folder{.walRefusal = wal.refusal, .snapRefusal = snap.refusal, .hasSnapFolder = snap.exists};
    keepNamed(path + u"/wal"_s, wal.names, namesSegment, folder.wal);
    keepNamed(path + u"/snap"_s, snap.names, namesSnapFile, folder.snap);
    if (!wal.exists)
        keepNamed(path, namesInFolder(path, 2 * maxFiles).names, namesSegment, folder.wal);
    return folder;
}

FoundMember findMemberIn(const QString &path)
{
    const QString root = QDir::cleanPath(QFileInfo(path).absoluteFilePath());
    MemberSearch search;
    search.searchUsualFolders(root);
    if (search.found.isEmpty()) {
        return {.fault = search.refusal.isEmpty()
                             ? SnapshotFault{SnapshotFault::Kind::NotAFile}
                             : SnapshotFault{SnapshotFault::Kind::Unreadable, search.refusal}};
    }
    if (search.found.size() > 1) {
        for (QString &one : search.found)
            one = QDir(root).relativeFilePath(one);
        return {.fault = severalMembers(search.found)};
    }
    MemberFolder folder = MemberFolder::list(search.found.first());
    if (folder.wal.size() > MemberFolder::maxFiles)
        return {.fault = tooManyMemberFiles()};
    return {.folder = std::move(folder), .path = search.found.first()};
}

bool isDataDirectory(const QString &path)
{
    if (!QFileInfo(path).isDir())
        return false;
    const std::optional<SnapshotFault> fault = findMemberIn(path).fault;
    return !fault || fault->kind != SnapshotFault::Kind::NotAFile;
}

ScratchFile *MemberArchive::scratchFileFor(const QString &name)
{
    QStringList parts = QString(name).replace(u'\\', u'/').split(u'/', Qt::SkipEmptyParts);
    parts.removeAll(u"."_s);
    const QString fileName = parts.isEmpty() ? QString() : parts.takeLast();
    const QString parent = parts.isEmpty() ? QString() : parts.last();
    const bool isSegment =
        namesSegment(fileName) && !parent.endsWith(u".tmp") && !parent.contains(u".broken");
    if (!isSegment && !(parent == u"snap" && namesSnapFile(fileName)))
        return nullptr;
    if (++m_files > MemberFolder::maxFiles)
        return nullptr;
    if (!isSegment || parent == u"wal")
        parts.removeLast();

    MemberFolder &folder = m_folders[parts.join(u'/')];
    std::map<QString, MemberFile> &files = isSegment ? folder.wal : folder.snap;
    if (files.empty())
        ++(isSegment ? m_withWal : m_withSnap);
    MemberFile &file = files[fileName];
    file.path = name;
    // Unpack nothing more once the archive has a second member: that error needs only the paths.
    if (m_withWal <= 1 && m_withSnap <= 1)
        file.unpacked = std::make_shared<ScratchFile>();
    return m_withWal <= 1 && m_withSnap <= 1 ? file.unpacked.get() : nullptr;
}

FoundMember MemberArchive::assembleMember()
{
    if (m_withWal > 1 || m_withSnap > 1) {
        QStringList paths;
        for (const auto &[path, folder] : m_folders)
            paths += path.isEmpty() ? u"."_s : path;
        return {.fault = severalMembers(paths)};
    }
    if (m_files > MemberFolder::maxFiles)
        return {.fault = tooManyMemberFiles()};
    FoundMember found;
    for (auto &[path, folder] : m_folders) {
        found.folder.wal.merge(folder.wal);
        found.folder.snap.merge(folder.snap);
    }
    found.folder.hasSnapFolder = m_withSnap > 0;
    return found;
}

} // namespace etcdscope
