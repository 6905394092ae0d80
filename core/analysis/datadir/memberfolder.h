// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/snapshot/rawfile.h"
#include "core/client/snapshot/snapshotfault.h"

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

    /// Opens the file; call it only once. For a WAL segment, keep `ifLocked` at Ignore: testing a lock takes
    /// it briefly, and a starting etcd gives up on a locked segment. (It waits for a locked database.)
    [[nodiscard]] std::optional<SnapshotFault>
    openInto(RawFile &file, RawFile::IfLocked ifLocked = RawFile::IfLocked::Ignore) const;
};

/// The files that etcd reads in its folder "member", by file name. Temporary and discarded files (*.tmp,
/// *.broken, wal.tmp) are left out.
struct MemberFolder
{
    /// More files are an error: all stay open, and a process may have only about 1,000 open files.
    static constexpr size_t maxFiles = 500;

    /// Lists the folders "wal" and "snap" in `path`. Without "wal", `path` itself may be a --wal-dir.
    [[nodiscard]] static MemberFolder list(const QString &path);

    std::map<QString, MemberFile> wal = {};
    std::map<QString, MemberFile> snap = {}; ///< db, *.snap and *.snap.db
    /// The system's error message if the folder "wal" or "snap" cannot be listed.
    QString walRefusal = {};
    QString snapRefusal = {};
    bool hasSnapFolder = false;
};

struct FoundMember
{
    std::optional<SnapshotFault> fault = {};
    MemberFolder folder = {};
    QString path = {}; ///< the folder to pass to MemberFolder::list(); empty for an archive
};

/// Searches `path`/member, `path` itself, the data folders of k3s and RKE2, and finally `path`/*/member.
[[nodiscard]] FoundMember findMemberIn(const QString &path);

/// Collects the files of a member while an archive is read.
class MemberArchive final
{
public:
    /// Where to unpack the file with this name. Null if it is not needed.
    [[nodiscard]] ScratchFile *scratchFileFor(const QString &name);
    [[nodiscard]] bool isEmpty() const { return m_folders.empty(); }
    /// Call it after the last file. A WAL in a separate folder (--wal-dir) is paired with the only database.
    [[nodiscard]] FoundMember assembleMember();

private:
    std::map<QString, MemberFolder> m_folders; // by the path of "member", or of a separate WAL folder
    size_t m_files = 0;
    int m_withSnap = 0;
    int m_withWal = 0;
};

} // namespace etcdscope
