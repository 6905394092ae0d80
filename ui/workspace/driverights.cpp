// SPDX-License-Identifier: Apache-2.0
#include "ui/workspace/driverights.h"

#include "core/base/files/owneronly.h"

#include <QCoreApplication>

namespace etcdscope {

QString driveRightsWarning(const QString &path)
{
    if (!driveIgnoresRights(path))
        return {};
    return QCoreApplication::translate(
        "DriveRights", "This drive does not restrict access, so others can read what was saved.");
}

} // namespace etcdscope
