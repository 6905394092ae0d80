// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/shareddata.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>
#include <QFileInfo>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace etcdscope::testing {

/// The rows of a test over the files that newer servers wrote.
inline void newerServers()
{
    QTest::addColumn<QString>("version");
    for (const char *version : {"3.6.6", "3.7.1"})
        QTest::newRow(version) << QString::fromLatin1(version);
}

/// What one member of this etcd version wrote, from tests/data. It is unpacked into a temporary
/// folder. The write-ahead log takes 64 MB, so it is left out unless it is asked for.
class ServerFiles final
{
public:
    enum class Log { LeftOut, Unpacked };

    explicit ServerFiles(const QString &version, Log log = Log::LeftOut)
        : m_name(QStringLiteral("etcd-") + version)
    {
#ifdef Q_OS_WIN
        // There is no xz, so tests/packages/windows/units has unpacked them.
        const QDir unpacked(qEnvironmentVariable("ETCDSCOPE_UNPACKED_SERVERS"));
        for (QDirIterator all(unpacked.filePath(m_name), QDir::Files, QDirIterator::Subdirectories);
             all.hasNext();) {
            const QString from = all.next();
            const QString to = m_folder.filePath(unpacked.relativeFilePath(from));
            if (log == Log::Unpacked || !from.endsWith(u".wal"))
                m_isAvailable = QDir().mkpath(QFileInfo(to).path()) && QFile::copy(from, to);
        }
#else
        const QString archive = dataPath(QStringLiteral("servers/%1.tar.xz").arg(m_name));
        m_isAvailable = !QStandardPaths::findExecutable(QStringLiteral("xz")).isEmpty();
        QStringList arguments{QStringLiteral("-xJf"), archive, QStringLiteral("-C"), m_folder.path()};
        if (log == Log::LeftOut)
            arguments += QStringLiteral("--exclude=*.wal");
        if (m_isAvailable)
            QProcess::execute(QStringLiteral("tar"), arguments);
#endif
    }

    /// False without xz.
    [[nodiscard]] bool isAvailable() const
    {
        return m_isAvailable;
    }
    [[nodiscard]] QString path(const QString &name) const
    {
        return m_folder.filePath(m_name + u'/' + name);
    }
    [[nodiscard]] QByteArray read(const QString &name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private:
    const QString m_name;
    QTemporaryDir m_folder;
    bool m_isAvailable = false;
};

} // namespace etcdscope::testing
