// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"

#include <QString>

namespace etcdscope {

/// Returns the name of a connection, or its first endpoint or domain if it has no name. Never empty.
[[nodiscard]] QString profileTitle(const Profile &profile);

/// Returns the address of a connection in one line: "10.0.0.4:2379 and 2 more". Empty when there is none yet.
[[nodiscard]] QString profilePlace(const Profile &profile);

/// "payments / eu"; empty when the connection is not in a folder.
[[nodiscard]] QString folderText(const QStringList &folder);

/// The reverse of folderText(). The names are separated by slashes; empty names are ignored.
[[nodiscard]] QStringList folderFromText(const QString &text);

} // namespace etcdscope
