// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// Appends to PATH the folders in which a Mac has its command-line programs: those of package managers and
/// editors, and those that /etc/paths and /etc/paths.d list. A folder that is missing or in PATH is left out.
///
/// The Finder gives a program only /usr/bin:/bin:/usr/sbin:/sbin. Children inherit the longer PATH, so
/// kubectl finds its login plugins too. Call this before any thread starts.
///
/// `root` is empty and `home` is the user's folder, except in tests.
void addMacFoldersToPath(const QString &root, const QString &home);

} // namespace etcdscope
