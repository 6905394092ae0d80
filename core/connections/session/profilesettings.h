// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/connections/profiles/profile.h"
#include "core/connections/session/session.h"

namespace etcdscope {

/// Makes the settings of a session from a profile. They do not contain secrets, nor endpoints from DNS: to
/// open a profile with an SRV domain, first look up its endpoints and add them to `endpoints`. An error of
/// kind Local when an endpoint or a path is invalid, or there is no endpoint.
[[nodiscard]] Result<SessionSettings> sessionSettings(const Profile &profile);

/// Returns the scheme of endpoints from the profile's SRV domain: always https if anything else in the
/// profile asks for TLS.
[[nodiscard]] SrvScheme srvSchemeOf(const Profile &profile);

/// Sets the two paths in `settings`. An error of kind Local when parsePathPrefix() refuses one of them.
Result<void> takePathPrefixes(SessionSettings &settings, const QString &basePath,
                              const QString &versionPrefix);

/// The reverse of sessionSettings(), for a session that was opened by its address. Returns a profile with
/// everything that profiles can store.
[[nodiscard]] Profile profileOf(const SessionSettings &settings);

} // namespace etcdscope
