// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/profiles/profile.h"
#include "core/store/api.h"

namespace etcdscope {

struct SessionSettings;

/// Finds a connection by name. Ignores case if only one connection matches then. Null when there is none.
[[nodiscard]] QUuid profileNamed(const QList<Profile> &profiles, const QString &name);

/// The start of the names of a connection's files: the id of its profile, or else a hash of its addresses.
[[nodiscard]] QString shelfName(const SessionSettings &settings);
/// The file with the Preferences of a connection.
[[nodiscard]] QString preferencesPath(const QString &stateFolder, const SessionSettings &settings, Api api);

} // namespace etcdscope
