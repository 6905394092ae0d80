// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QFile>
#include <QProcess>
#include <QString>
#include <QTemporaryDir>

#include <algorithm>
#include <initializer_list>

namespace etcdscope {

/// A temporary folder in which the openssl command makes files, as people make theirs.
class OpensslFolder final
{
public:
    /// Each command is the arguments, with blanks between them. False after the first that fails.
    [[nodiscard]] bool run(std::initializer_list<QByteArray> commands) const
    {
        return std::ranges::all_of(commands, [this](const QByteArray &command) {
            QProcess process;
            process.setWorkingDirectory(m_folder.path());
            process.start(QStringLiteral("openssl"), QString::fromUtf8(command).split(u' '));
            if (process.waitForFinished(60'000) && process.exitCode() == 0)
                return true;
            qWarning("openssl %s: %s", command.constData(), process.readAllStandardError().constData());
            return false;
        });
    }

    [[nodiscard]] QString path(const char *name) const { return m_folder.filePath(QString::fromUtf8(name)); }

    [[nodiscard]] QByteArray read(const char *name) const
    {
        QFile file(path(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    /// Returns the path.
    QString write(const char *name, const QByteArray &bytes) const
    {
        QFile file(path(name));
        return file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size() ? file.fileName()
                                                                                    : QString();
    }

private:
    QTemporaryDir m_folder;
};

} // namespace etcdscope
