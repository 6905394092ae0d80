// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "core/values/jsonscanner.h"

#include <QList>
#include <QStringView>

namespace etcdscope {

/// Whether this is TOML, XML, INI, properties or .env.
[[nodiscard]] constexpr bool isConfigSyntax(TextSyntax syntax)
{
    return syntax >= TextSyntax::Toml;
}

/// What is still open at the end of a line.
struct ConfigState
{
    enum class Open : quint8 { Nothing, Comment, CData, Double, Single, TripleDouble, TripleSingle, Value };

    Open open = Open::Nothing;
    bool isInTag = false;
    int depth = 0; ///< of XML elements, or of TOML arrays and inline tables

    [[nodiscard]] int nesting() const { return depth + (open == Open::Nothing ? 0 : 1); }
    bool operator==(const ConfigState &) const = default;
};

struct ConfigLine
{
    enum class Kind { Blank, Comment, Section, Other };

    Kind kind = Kind::Other;
    /// Ascending, in UTF-16 units. A comment is a Comma, as in YAML. A section header is one Literal.
    QList<JsonToken> tokens = {};
    ConfigState after = {};
};

/// Splits one line, without its line ending, into tokens for highlighting. Nothing is validated, because the
/// user may still be typing. Requires isConfigSyntax().
[[nodiscard]] ConfigLine scanConfigLine(QStringView line, TextSyntax syntax, ConfigState before = {});

} // namespace etcdscope
