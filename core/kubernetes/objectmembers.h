// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

#include <QByteArray>

#include <initializer_list>
#include <optional>
#include <string_view>

namespace etcdscope {

// These read and change the tree of a Kubernetes object. A datum that is no Map has no members.

/// Returns a datum of the kind Null if the path does not exist.
[[nodiscard]] const Datum &memberAt(const Datum &map, std::initializer_list<std::string_view> path);
/// Null if there is no such member. The pointer is valid until `map` gains or loses a member.
[[nodiscard]] Datum *writableMember(Datum &map, std::string_view name);
std::optional<Datum> takeMember(Datum &map, std::string_view name);
/// Replaces a member, or appends it. If `map` is Null, it becomes a Map.
void setMember(Datum &map, std::string_view name, Datum value);

/// "Pod" or "Job.batch". The group tells a custom resource from a built-in kind of the same name.
[[nodiscard]] QByteArray qualifiedKind(const QByteArray &kind, const QByteArray &group);
[[nodiscard]] QByteArray qualifiedKind(const Datum &object);
/// Returns the API group: "apps" for "apps/v1", empty for "v1".
[[nodiscard]] QByteArray groupOfVersion(const QByteArray &apiVersion);

/// Whether `name` is `start` with the five characters that an API server adds to a generateName.
[[nodiscard]] bool isGeneratedName(std::string_view name, std::string_view start);

} // namespace etcdscope
