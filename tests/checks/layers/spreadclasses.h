// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>
#include <QStringList>

namespace etcdscope {

/// Reads the .cpp files in app/, core/ and ui/ below `root`. Returns one line for every class that has
/// methods in several of them, as "Class: file, file". It leaves out the sources for one platform, such as
/// rawfilewindows.cpp beside rawfile.cpp, and the classes that are tables without state.
[[nodiscard]] QStringList spreadClasses(const QString &root);

} // namespace etcdscope
