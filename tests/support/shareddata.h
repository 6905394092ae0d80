// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDir>
#include <QFileInfo>
#include <QString>

namespace etcdscope {

/// The reason with which a test skips itself when sharedPath() is empty. tests/runner/verdict/allowed-skips
/// has it too.
inline constexpr char noSharedData[] = "needs the data sets in ETCDSCOPE_SHARED";

/// Returns the path of a file or folder in tests/data, such as "kubernetes/objects". A missing one ends the
/// test, because a loop over no files would pass.
inline QString dataPath(const QString &name)
{
    QString path =
        QDir::cleanPath(QFileInfo(QStringLiteral(__FILE__)).path() + QStringLiteral("/../data/") + name);
    if (!QFileInfo::exists(path))
        qFatal("Test data is missing: %s", qPrintable(path));
    return path;
}

/// Returns the path of a data set that others wrote, such as "conformance", in the folder that
/// $ETCDSCOPE_SHARED names. The result is empty if the variable is not set or the file is missing; a test
/// then skips what needs it.
inline QString sharedPath(const QString &name)
{
    const QString folder = qEnvironmentVariable("ETCDSCOPE_SHARED");
    const QString path = QDir::cleanPath(folder + u'/' + name);
    return !folder.isEmpty() && QFileInfo::exists(path) ? path : QString();
}

} // namespace etcdscope
