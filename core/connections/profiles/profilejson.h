// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/connections/profiles/profile.h"

#include <QJsonObject>

namespace etcdscope {

/// Converts a profile to the JSON of the profile file, with all fields. Keys and prefixes are bytes and are
/// written with printable(). In addresses, everything before an `@` is left out, because it may be a
/// password.
[[nodiscard]] QJsonObject profileToJson(const Profile &profile);

/// Converts JSON to a profile. A missing field gets its default. A field that cannot be read is added to
/// `unreadable` ("tls.keyFile"). It gets its default too, or the most careful value where that matters:
/// read-only, production, no work saved on disk.
[[nodiscard]] Profile profileFromJson(const QJsonObject &json, QStringList *unreadable = nullptr);

/// Applies the difference between `was` and `now` to `json`, including nested objects. Everything else in
/// `json` stays, especially fields that this program does not know.
[[nodiscard]] QJsonObject patched(QJsonObject json, const QJsonObject &was, const QJsonObject &now);

[[nodiscard]] QJsonObject tunnelToJson(const TunnelSettings &tunnel);
/// An undefined value is no tunnel. A value that cannot be read is a tunnel that cannot be started.
[[nodiscard]] TunnelSettings tunnelFromJson(const QJsonValue &json);

} // namespace etcdscope
