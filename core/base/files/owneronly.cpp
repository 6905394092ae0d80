// SPDX-License-Identifier: Apache-2.0
#include "core/base/files/owneronly.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

namespace etcdscope {

QString runtimeFolder()
{
    const QString runtime = qEnvironmentVariable("XDG_RUNTIME_DIR");
    return QDir::isAbsolutePath(runtime) && isOwnerOnly(runtime) ? runtime : QString();
}

#ifndef Q_OS_WIN

namespace {

constexpr QFile::Permissions ownerOnlyFileMode = QFile::ReadOwner | QFile::WriteOwner;

} // namespace

bool makeOwnerOnlyFolder(const QString &path)
{
    return QFileInfo(path).isDir() || (QDir().mkpath(path) && restrictToOwner(path));
}

Result<void> openOwnerOnly(QFile &file, QIODevice::OpenMode mode)
{
    return file.open(mode, ownerOnlyFileMode) ? Result<void>() : Error::local(file.errorString());
}

bool restrictToOwner(const QString &path)
{
    return QFile::setPermissions(path, QFileInfo(path).isDir() ? ownerOnlyFileMode | QFile::ExeOwner
                                                               : ownerOnlyFileMode);
}

bool isOwnerOnly(const QString &path)
{
    constexpr QFile::Permissions ofOthers = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup |
                                            QFile::ReadOther | QFile::WriteOther | QFile::ExeOther;
    const QFileInfo file(path);
    return file.exists() && !(file.permissions() & ofOthers);
}

bool driveIgnoresRights(const QString & /*path*/)
{
    return false;
}

#endif

} // namespace etcdscope
