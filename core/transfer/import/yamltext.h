// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/yamlevents.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

// writtenYaml() and yamlAsJson() consume from `events` the rest of the node that begins with `start`. They
// return std::nullopt after a fault.

/// Returns a collection as it is written in `text`, with its comments and without its indentation. If it has
/// an alias whose anchor is outside of it, this sets `strayAlias` and returns std::nullopt.
[[nodiscard]] std::optional<QByteArray> writtenYaml(YamlEvents &events, const YamlEvent &start,
                                                    const QByteArray &text,
                                                    std::optional<YamlEvent> &strayAlias);

/// Returns the node as compact JSON. Numbers keep their digits. Fails if a mapping key is a collection.
[[nodiscard]] std::optional<QByteArray> yamlAsJson(YamlEvents &events, const YamlEvent &start);

/// Returns the first line in this range that has a no-break space as its indentation or after its first
/// colon, or 0. Text copied from a web page has these, and YAML does not treat them as white space.
[[nodiscard]] qint64 lineWithNoBreakSpace(const QByteArray &text, qint64 firstLine, qint64 lastLine);

} // namespace etcdscope
