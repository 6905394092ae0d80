// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDir>
#include <QFileInfo>
#include <QString>

namespace etcdscope {

/// Returns the path of a file or folder of the data sets that are not in this repository, such as
/// "kubernetes/objects". They lie in $ETCDSCOPE_SHARED, or in the folder "shared" beside the project. The
/// result is empty if the file is missing; a test then skips what needs it.
inline QString sharedPath(const QString &name)
{
    const QString beside = QFileInfo(QStringLiteral(__FILE__)).path() + QStringLiteral("/../../../shared");
    const QString path = QDir::cleanPath(qEnvironmentVariable("ETCDSCOPE_SHARED", beside) + u'/' + name);
    return QFileInfo::exists(path) ? path : QString();
}

} // namespace etcdscope
