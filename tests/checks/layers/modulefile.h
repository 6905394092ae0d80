// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// What the CMakeLists.txt of a module says about it.
struct ModuleFile
{
    explicit ModuleFile(const QString &cmake);

    QStringList uses;      ///< modules by their folder, also those that are linked by their target
    QStringList libraries; ///< everything else that looks like a library: Qt6::Gui, etcdscope_proto, ...
};

} // namespace etcdscope
