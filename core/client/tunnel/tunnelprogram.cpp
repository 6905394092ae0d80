// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/tunnelprogram.h"

#include "core/client/tunnel/tunnelsettings.h"

#include <QFileInfo>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QString>
#include <QStringList>

#include <utility>

namespace etcdscope {

namespace {

QString programNameOf(TunnelSettings::Kind kind)
{
    return kind == TunnelSettings::Kind::Ssh ? QStringLiteral("ssh") : QStringLiteral("kubectl");
}

} // namespace

QString findTunnelProgram(TunnelSettings::Kind kind)
{
#ifdef Q_OS_WIN
    for (const QString &path : windowsPathsOf(kind, QProcessEnvironment::systemEnvironment())) {
        if (QFileInfo(path).isFile())
            return path;
    }
    return {};
#else
    return QStandardPaths::findExecutable(programNameOf(kind));
#endif
}

QStringList windowsPathsOf(TunnelSettings::Kind kind, const QProcessEnvironment &variables)
{
    static const QRegularExpression absolute(QStringLiteral("^([A-Za-z]:/|//[^/])"));
    QStringList folders = variables.value(QStringLiteral("PATH")).remove(u'"').split(u';');
    if (kind == TunnelSettings::Kind::Ssh) {
        for (const auto &[variable, below] :
             {std::pair{"SystemRoot", "/System32/OpenSSH"}, std::pair{"ProgramFiles", "/OpenSSH"},
              std::pair{"ProgramFiles", "/Git/usr/bin"}, std::pair{"LOCALAPPDATA", "/Programs/Git/usr/bin"}})
            folders += variables.value(QLatin1String(variable)) + QLatin1String(below);
    }
    QStringList paths;
    for (QString &folder : folders) {
        if (!absolute.match(folder.replace(u'\\', u'/')).hasMatch())
            continue;
        if (!folder.endsWith(u'/'))
            folder += u'/';
        paths += folder + programNameOf(kind) + QLatin1String(".exe");
    }
    return paths;
}

} // namespace etcdscope
