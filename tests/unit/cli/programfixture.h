// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/unit/client/snapshot/boltfile.h"

#include <QByteArrayList>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>

#include <vector>

namespace etcdscope {

/// A folder with a snapshot, and the program to run there.
class ProgramFixture final
{
public:
    /// On Windows these are two files.
    enum class Kind { Console, Window };

    static constexpr int patience = 30'000; // milliseconds

    [[nodiscard]] static QByteArrayList keys()
    {
        return {"/*", "/bytes\xff", "/grüße/ключ", "/line\r\nend\x1a"};
    }

    ProgramFixture()
    {
        std::vector<BoltFile::Item> items;
        for (const QByteArray &key : keys()) {
            // A first version must be created at its own revision, or the file counts as damaged.
            const quint64 revision = items.size() + 2;
            items.push_back({BoltFile::revision(qint64(revision)),
                             BoltFile::field(1, key) + BoltFile::field(2, revision) +
                                 BoltFile::field(3, revision) + BoltFile::field(4, 1) +
                                 BoltFile::field(5, "value")});
        }
        BoltFile bolt;
        const quint64 page = bolt.addLeaf(items);
        QFile file(snapshot());
        if (file.open(QIODevice::WriteOnly))
            file.write(bolt.finish(
                {BoltFile::bucket("key", page), BoltFile::bucket("meta", std::vector<BoltFile::Item>())}));
    }

    [[nodiscard]] QString path(const QString &name) const { return m_folder.filePath(name); }
    [[nodiscard]] QString snapshot() const { return path(QStringLiteral("снимок 快照.db")); }
    [[nodiscard]] QStringList find(const QString &query) const
    {
        return {QStringLiteral("find"), QStringLiteral("--snapshot"), snapshot(), QStringLiteral("--text"),
                query};
    }

    [[nodiscard]] static QString program([[maybe_unused]] Kind kind)
    {
#ifdef Q_OS_WIN
        return kind == Kind::Console ? QStringLiteral(PROGRAM_FOLDER "/etcdscope.com")
                                     : QStringLiteral(PROGRAM_FOLDER "/etcdscope.exe");
#else
        return QStringLiteral(PROGRAM_FOLDER "/etcdscope");
#endif
    }

    void start(QProcess &process, const QStringList &arguments, Kind kind = Kind::Console) const
    {
        process.setWorkingDirectory(m_folder.path());
        process.start(program(kind), arguments);
    }

    /// The exit status, or -1 if the program does not end.
    [[nodiscard]] int run(QProcess &process, const QStringList &arguments, Kind kind = Kind::Console) const
    {
        start(process, arguments, kind);
        return process.waitForFinished(patience) && process.exitStatus() == QProcess::NormalExit
                   ? process.exitCode()
                   : -1;
    }

private:
    QTemporaryDir m_folder;
};

} // namespace etcdscope
