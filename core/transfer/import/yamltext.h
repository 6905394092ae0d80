// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/import/yamlevents.h"

#include <QByteArray>

#include <optional>

namespace etcdscope {

// These two take the rest of the node that `start` begins from `events`, and give nothing after a fault.

/// A collection as it is written in `text`, with its comments and without its indentation. Also nothing if it
/// has an alias whose anchor is outside of it; that is then in `strayAlias`.
[[nodiscard]] std::optional<QByteArray> writtenYaml(YamlEvents &events, const YamlEvent &start,
                                                    const QByteArray &text,
                                                    std::optional<YamlEvent> &strayAlias);

/// As JSON without white space. Numbers keep their digits. Also nothing if a name is a collection.
[[nodiscard]] std::optional<QByteArray> yamlAsJson(YamlEvents &events, const YamlEvent &start);

/// The first of these lines that is indented with a no-break space, or has one after the colon of its name,
/// as text from a web page does. YAML takes it for a letter. 0 = none.
[[nodiscard]] qint64 lineWithNoBreakSpace(const QByteArray &text, qint64 firstLine, qint64 lastLine);

} // namespace etcdscope
