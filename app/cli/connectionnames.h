// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"
#include "core/store/api.h"

namespace etcdscope {

struct SessionSettings;

/// Finds a saved connection by its exact name, or else by a unique match that ignores case. Null if none.
[[nodiscard]] QUuid profileNamed(const QList<Profile> &profiles, const QString &name);

/// The base name of a connection's local files: its profile's id, or else a hash of its addresses.
[[nodiscard]] QString shelfName(const SessionSettings &settings);
[[nodiscard]] QString preferencesPath(const QString &stateFolder, const SessionSettings &settings, Api api);

} // namespace etcdscope
