// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/json/jsonscanner.h"

#include <QList>
#include <QStringView>

namespace etcdscope {

/// Whether this is TOML, XML, INI, properties or .env.
[[nodiscard]] constexpr bool isConfigSyntax(TextSyntax syntax)
{
    return syntax >= TextSyntax::Toml;
}

/// The scanner's state between two lines: the string, comment, tag or brackets that are still open.
struct ConfigState
{
    enum class Open : quint8 { Nothing, Comment, CData, Double, Single, TripleDouble, TripleSingle, Value };

    Open open = Open::Nothing;
    bool isInTag = false;
    int depth = 0; ///< the nesting depth of XML elements, or of TOML arrays and inline tables

    [[nodiscard]] int nesting() const { return depth + (open == Open::Nothing ? 0 : 1); }
    bool operator==(const ConfigState &) const = default;
};

struct ConfigLine
{
    enum class Kind { Blank, Comment, Section, Other };

    Kind kind = Kind::Other;
    /// In order, with UTF-16 offsets. JSON's token types are reused: a comment is Comma, a section Literal.
    QList<JsonToken> tokens = {};
    ConfigState after = {};
};

/// Splits one line, without its line ending, into tokens for highlighting. Nothing is validated, because the
/// user may still be typing. Requires isConfigSyntax().
[[nodiscard]] ConfigLine scanConfigLine(QStringView line, TextSyntax syntax, ConfigState before = {});

} // namespace etcdscope
