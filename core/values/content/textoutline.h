// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/datum.h"

#include <map>
#include <string_view>

namespace etcdscope {

/// The whole lines that one member of a YAML, TOML, INI, properties or .env text occupies. It borrows the
/// text and its tree. The default stands for a member that the text does not have.
struct MemberLines
{
    const Datum *value = nullptr; ///< null if neighbouring lines repeat the name
    QByteArrayView comment = {};  ///< the comments and blank lines above it
    QByteArrayView body = {};     ///< from the line of its name to the end of its value
};

/// The lines of a map, divided among its members.
struct TextOutline
{
    QByteArrayView head = {}; ///< all before the first member, such as the header of a section
    std::vector<std::string_view> names = {}; ///< in the order of the text
    std::map<std::string_view, MemberLines> members = {};
    QByteArrayView tail = {}; ///< the comments and blank lines after the last member

    /// `map.body` is a part of `text`. Returns std::nullopt unless the value is a map in which each name has
    /// lines of its own, in one place.
    [[nodiscard]] static std::optional<TextOutline> of(QByteArrayView text, const MemberLines &map);

    [[nodiscard]] MemberLines member(std::string_view name) const;
};

} // namespace etcdscope
