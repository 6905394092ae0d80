// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/etcdserver.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QTemporaryDir>

#include <algorithm>

/// The files of a real member. EtcdServer starts, stops and kills the member, and writes with etcdctl.
namespace etcdscope::testing {

/// A member alone elects itself at once with these. `arguments` are further ones.
[[nodiscard]] inline EtcdOptions quickMember(const QStringList &arguments = {})
{
    return {.arguments =
                QStringList{QStringLiteral("--heartbeat-interval=10"),
                            QStringLiteral("--election-timeout=100"), QStringLiteral("--bcrypt-cost=4")} +
                arguments};
}

/// A member whose database falls behind its log. It commits the database at a compaction, at a change of
/// users or roles, and when it stops; since etcd 3.5 also after a deletion.
[[nodiscard]] inline EtcdOptions laggingMember()
{
    return quickMember({QStringLiteral("--backend-batch-interval=1h")});
}

[[nodiscard]] inline QString dataDirectoryOf(const EtcdServer &server)
{
    return QDir::cleanPath(server.databasePath() + QStringLiteral("/../../.."));
}

/// The paths of the segments of the write-ahead log, oldest first.
[[nodiscard]] inline QStringList segmentsIn(const QString &dataDirectory)
{
    const QDir folder(dataDirectory + QStringLiteral("/member/wal"));
    QStringList paths = folder.entryList({QStringLiteral("*.wal")}, QDir::Files, QDir::Name);
    for (QString &path : paths)
        path = folder.filePath(path);
    return paths;
}

// Arguments of etcdctl, after enableAuthentication().
inline const QByteArray asRoot = "--user=root:root-secret";
inline const QByteArray asAlice = "--user=alice:alice-secret";

/// Adds the users root and alice. Alice has the role "app", which may read and write the prefix "/app/".
[[nodiscard]] inline bool enableAuthentication(const EtcdServer &server)
{
    const QByteArrayList commands = {"user add root:root-secret",
                                     "user grant-role root root",
                                     "user add alice:alice-secret",
                                     "role add app",
                                     "role grant-permission app readwrite /app/ --prefix",
                                     "user grant-role alice app",
                                     "auth enable"};
    return std::ranges::all_of(commands, [&server](const QByteArray &command) {
        bool ok = false;
        server.etcdctl(command.split(' '), {}, &ok);
        return ok;
    });
}

/// Changes with the name, the size, the time or a byte of anything in the folder.
[[nodiscard]] inline QByteArray checksumOfFolder(const QString &folder)
{
    QStringList paths;
    for (QDirIterator all(folder, QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot,
                          QDirIterator::Subdirectories);
         all.hasNext();)
        paths += all.next();
    paths.sort();
    QByteArray summary;
    for (const QString &path : std::as_const(paths)) {
        const QFileInfo info(path);
        size_t hash = 0; // a cryptographic one would take a second for the zeros of each log
        if (QFile file(path); info.isFile() && file.open(QIODevice::ReadOnly)) {
            while (!file.atEnd())
                hash = qHash(file.read(1 << 18), hash + 1);
        }
        summary += path.mid(folder.size()).toUtf8() + ' ' + QByteArray::number(info.size()) + ' ' +
                   QByteArray::number(info.lastModified().toMSecsSinceEpoch()) + ' ' +
                   QByteArray::number(quint64(hash)) + '\n';
    }
    return QCryptographicHash::hash(summary, QCryptographicHash::Sha256).toHex();
}

/// A data directory that a test may damage. It goes with this object.
class CopiedMember final
{
public:
    /// Leaves out the empty segment that etcd has prepared. Zeros take no room in the copy.
    explicit CopiedMember(const QString &dataDirectory)
    {
        for (QDirIterator all(dataDirectory, QDir::Files, QDirIterator::Subdirectories); all.hasNext();) {
            QFile from(all.next());
            if (from.fileName().endsWith(u".tmp"))
                continue;
            QFile to(path() + from.fileName().mid(dataDirectory.size()));
            m_isComplete = m_isComplete && QDir().mkpath(QFileInfo(to).path()) && copy(from, to);
        }
    }
    /// Stop or kill the member before.
    explicit CopiedMember(const EtcdServer &server)
        : CopiedMember(dataDirectoryOf(server))
    {
    }

    [[nodiscard]] bool isComplete() const { return m_isComplete; }
    [[nodiscard]] QString path() const { return m_folder.filePath(QStringLiteral("data")); }
    [[nodiscard]] QString databasePath() const { return path() + QStringLiteral("/member/snap/db"); }
    [[nodiscard]] QStringList segments() const { return segmentsIn(path()); }

private:
    static bool copy(QFile &from, QFile &to)
    {
        if (!from.open(QIODevice::ReadOnly) || !to.open(QIODevice::WriteOnly) || !to.resize(from.size()))
            return false;
        const QByteArray zeros(1 << 18, '\0');
        for (qint64 offset = 0; offset < from.size(); offset += zeros.size()) {
            const QByteArray piece = from.read(zeros.size());
            if (piece != zeros && !(to.seek(offset) && to.write(piece) == piece.size()))
                return false;
        }
        return true;
    }

    QTemporaryDir m_folder;
    bool m_isComplete = true;
};

} // namespace etcdscope::testing
