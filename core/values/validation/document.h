// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/stoptoken.h"
#include "core/text/charset.h"
#include "core/values/content/valuedecoder.h"
#include "core/values/validation/checkmode.h"
#include "core/values/validation/problem.h"

namespace etcdscope {

/// A value prepared for validation: decrypted, decompressed, and parsed in its expected format.
struct Document
{
    /// Larger values are not checked.
    static constexpr qsizetype maxBytes = 8 * 1024 * 1024;
    static constexpr qsizetype maxItems = 1'000'000;

    /// What is known about a value before it is parsed, such as its previous version.
    struct Expectation
    {
        const Document *previous = nullptr;
        TextSyntax ofSiblings = TextSyntax::Plain;
        bool isStored = false; ///< the value is only being read, so JSON may have comments, for example
        std::optional<QByteArray> shownText = {};
        CheckMode mode = {};
        StopToken stop = {};
    };

    Encoding encoding = {};
    QByteArray text = {};                  ///< empty in a binary format
    TextSyntax syntax = TextSyntax::Plain; ///< TextSyntax::Notation means a binary format
    Datum tree = {};                       ///< Null for plain text and after an error
    std::optional<DecodingError> error = {};
    bool isTemplate = false;     ///< `error` may be caused by a template placeholder, such as {{ x }}
    bool isUnsupported = false;  ///< `error` comes from a valid form that our parser cannot read
    bool hasComments = false;    ///< the text is JSON in which comments and trailing commas are accepted
    bool isFromSiblings = false; ///< `syntax` was inferred from other keys in the same folder
    StopToken stop = {};         ///< once it is set, parsing ends soon with some error

    [[nodiscard]] static Document read(const QByteArray &value, const Encoding &encoding,
                                       const Expectation &expected);

    [[nodiscard]] bool isText() const { return syntax != TextSyntax::Notation; }
    [[nodiscard]] bool isStructured() const { return !error && !tree.isScalar(); }
    /// Whether all values are just text, as in INI or XML, so that their types have to be inferred.
    [[nodiscard]] bool hasOnlyStringValues() const
    {
        return syntax == TextSyntax::Plain || syntax > TextSyntax::Toml;
    }
    /// Whether the key has a file extension for which we have no parser, as in "README.md".
    [[nodiscard]] bool isNamedAsFile() const;
    /// The text of a part of `tree`; empty in a binary format.
    [[nodiscard]] QByteArrayView tokenOf(const Datum &part) const;
    /// Returns Unknown for null, for a placeholder, and where parsers disagree, as on YAML's `0644`.
    [[nodiscard]] Problem::Type typeOf(const Datum &part) const;
    [[nodiscard]] std::optional<DecodingError> parseErrorOf(const QByteArray &other) const;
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
