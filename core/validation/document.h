// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"
#include "core/validation/checkmode.h"
#include "core/validation/problem.h"
#include "core/values/valuedecoder.h"

namespace etcdscope {

/// A value prepared for validation: decrypted, decompressed, and parsed in its expected format.
struct Document
{
    /// Larger values are not checked.
    static constexpr qsizetype maxBytes = 8 * 1024 * 1024;
    static constexpr qsizetype maxItems = 1'000'000;

    /// What is known of a value before it is read.
    struct Expectation
    {
        const Document *previous = nullptr;
        TextSyntax ofSiblings = TextSyntax::Plain;
        bool isStored = false; ///< the value is not being written, so lenient dialects are accepted
        std::optional<QByteArray> shownText = {};
        CheckMode mode = {};
    };

    Encoding encoding = {};
    QByteArray text = {};                  ///< empty in a binary format
    TextSyntax syntax = TextSyntax::Plain; ///< Notation for a binary format
    Datum tree = {};                       ///< Null for plain text and after an error
    std::optional<DecodingError> error = {};
    bool isTemplate = false;     ///< `error` may come from a placeholder
    bool isUnsupported = false;  ///< `error` comes from a valid form that our parser cannot read
    bool hasComments = false;    ///< JSON with comments or trailing commas
    bool isFromSiblings = false; ///< `syntax` was inferred from other keys in the same folder

    [[nodiscard]] static Document read(const QByteArray &value, const Encoding &encoding,
                                       const Expectation &expected);

    [[nodiscard]] bool isText() const { return syntax != TextSyntax::Notation; }
    [[nodiscard]] bool isStructured() const { return !error && !tree.isScalar(); }
    /// Whether the format has no types, so that they are inferred from the text.
    [[nodiscard]] bool isUntyped() const { return syntax == TextSyntax::Plain || syntax > TextSyntax::Toml; }
    /// Whether the key has the extension of a file in some other format, such as "README.md".
    [[nodiscard]] bool isNamedAsFile() const;
    /// The text of a part of `tree`; empty in a binary format.
    [[nodiscard]] QByteArrayView tokenOf(const Datum &part) const;
    /// Returns Unknown for null, for a placeholder, and where parsers disagree, as on YAML's `0644`.
    [[nodiscard]] Problem::Type typeOf(const Datum &part) const;
    /// Parses the text `other` in this document's syntax, and returns its error, if any.
    [[nodiscard]] std::optional<DecodingError> parseErrorOf(const QByteArray &other) const;
    /// Returns a problem at these bytes of `text`, with its line and column.
    [[nodiscard]] Problem problemAt(Problem::Kind kind, qsizetype begin, qsizetype end) const;

private:
    void chooseSyntax(const Expectation &expected, TextSyntax detected);
    void parse(const Expectation &expected);
    void parseTolerantJson(const Expectation &expected);
    [[nodiscard]] bool failsOnBadByte(const Expectation &expected);
    void findErrorInCharset(Charset charset);
    void classifyParseError(bool mayBeTemplate);
};

} // namespace etcdscope
