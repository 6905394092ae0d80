// SPDX-License-Identifier: Apache-2.0
//
// A login shell would know the user's whole PATH, but its start files can take seconds or wait for input.
#include "core/base/searchpath.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace etcdscope {

namespace {

QStringList macProgramFolders(const QString &root)
{
    QStringList folders{QStringLiteral("/opt/homebrew/bin"),
                        QStringLiteral("/usr/local/bin"),
                        QStringLiteral("/opt/local/bin"), // MacPorts
                        QStringLiteral("~/.local/bin"),
                        QStringLiteral("~/bin"),
                        QStringLiteral("~/.nix-profile/bin"),
                        QStringLiteral("~/.docker/bin"),
                        QStringLiteral("~/.rd/bin"), // Rancher Desktop
                        QStringLiteral("~/google-cloud-sdk/bin"),
                        QStringLiteral("/Applications/Visual Studio Code.app/Contents/Resources/app/bin"),
                        QStringLiteral("/Applications/Sublime Text.app/Contents/SharedSupport/bin")};
    QFileInfoList lists = QDir(root + QLatin1String("/etc/paths.d")).entryInfoList(QDir::Files, QDir::Name);
    lists.prepend(QFileInfo(root + QLatin1String("/etc/paths")));
    for (const QFileInfo &list : std::as_const(lists)) {
        if (QFile file(list.filePath()); file.open(QIODevice::ReadOnly))
            folders += QFile::decodeName(file.readAll()).split(u'\n');
    }
    return folders;
}

} // namespace

void addMacFoldersToPath(const QString &root, const QString &home)
{
    QStringList path = qEnvironmentVariable("PATH").split(u':', Qt::SkipEmptyParts);
    for (const QString &line : macProgramFolders(root)) {
        const QString name = line.trimmed();
        const bool isInHome = name.startsWith(u"~/");
        const QString folder = isInHome ? home + name.mid(1) : root + name;
        // Skip relative folders. They would make programs in the current folder run from PATH.
        if ((isInHome || name.startsWith(u'/')) && !path.contains(folder) && QFileInfo(folder).isDir())
            path += folder;
    }
    qputenv("PATH", QFile::encodeName(path.join(u':')));
}

} // namespace etcdscope
