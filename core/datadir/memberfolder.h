// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/snapshot/rawfile.h"
#include "core/snapshot/snapshotfault.h"

#include <QString>

#include <map>
#include <memory>
#include <optional>

namespace etcdscope {

class ScratchFile;

/// One file of a member, on disk or unpacked from an archive.
struct MemberFile
{
    QString path = {}; ///< on disk, or as the archive names it
    std::shared_ptr<ScratchFile> unpacked = {};

    /// Call it once. Only a database may be asked for its lock: etcd waits for that one, but gives up on the
    /// lock of a segment.
    [[nodiscard]] std::optional<SnapshotFault>
    openInto(RawFile &file, RawFile::IfLocked ifLocked = RawFile::IfLocked::Ignore) const;
};

/// The files that etcd reads in its folder "member", by name. Those that it only prepares or has put aside
/// (*.tmp, *.broken, wal.tmp) are left out.
struct MemberFolder
{
    /// Each stays open, and a process may have about 1,000 open files. etcd keeps five of each kind.
    static constexpr size_t maxFiles = 500;

    /// Lists the folders "wal" and "snap" in `path`. A `path` that has segments itself is that of --wal-dir.
    [[nodiscard]] static MemberFolder list(const QString &path);

    std::map<QString, MemberFile> wal = {};
    std::map<QString, MemberFile> snap = {}; ///< db, *.snap and *.snap.db
    /// The words of the operating system, if that folder may not be listed.
    QString walRefusal = {};
    QString snapRefusal = {};
    bool hasSnapFolder = false;
};

/// The outcome of looking for one member's files.
struct FoundMember
{
    std::optional<SnapshotFault> fault = {};
    MemberFolder folder = {};
    QString path = {}; ///< for MemberFolder::list(); empty in an archive
};

/// Looks in `path`, in its "member", where k3s and RKE2 keep their data, and then one level down.
[[nodiscard]] FoundMember findMemberIn(const QString &path);

/// Collects the files of a member while an archive is read.
class MemberArchive final
{
public:
    /// Where to unpack the file with this name. Null if it is not needed.
    [[nodiscard]] ScratchFile *claim(const QString &name);
    [[nodiscard]] bool isEmpty() const { return m_folders.empty(); }
    /// After the last file. A log in a folder of its own (--wal-dir) goes with the only database.
    [[nodiscard]] FoundMember take();

private:
    std::map<QString, MemberFolder> m_folders; // by the path of "member" or of the log's own folder
    size_t m_files = 0;
    int m_withSnap = 0;
    int m_withWal = 0;
};

} // namespace etcdscope
