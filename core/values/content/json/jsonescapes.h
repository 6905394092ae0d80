// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <vector>

namespace etcdscope {

// Many JSON writers escape more than they must: Python all of non-ASCII, PHP and APISIX the slash. An escape
// is "optional" if its character is visible. The escapes of quotation marks, backslashes, control characters,
// invisible characters and lone surrogates are never optional.

/// One character in a string of JSON, or the escape for it. A surrogate pair is one escape.
struct JsonCharacter
{
    /// The code point given to a broken escape, and to a byte that is not valid UTF-8.
    static constexpr char32_t invalid = 0x110000;

    char32_t codePoint = invalid;
    QByteArrayView spelling = {}; ///< the character's bytes in the text, possibly an escape; never empty

    /// Reads the character or escape at `at`, which must be inside `text` and not in the middle of an escape.
    [[nodiscard]] static JsonCharacter read(QByteArrayView text, qsizetype at);
    [[nodiscard]] bool isOptionalEscape() const;
};

/// Whether a visible character is needlessly escaped. `text` need not be JSON. Fast without backslashes.
[[nodiscard]] bool hasOptionalEscapes(QByteArrayView text);
/// Whether the text has a backslash and is valid JSON.
[[nodiscard]] bool isEscapedJson(QByteArrayView text);

/// A text in which needless escapes such as \u00e9 are replaced by their characters. Valid JSON keeps its
/// meaning and its lines. Mask secrets before unescaping, because the stored text decides what a secret is.
class UnescapedJson final
{
public:
    explicit UnescapedJson(const QByteArray &stored);

    [[nodiscard]] const QByteArray &text() const { return m_text; }
    /// Maps an offset in text() to the stored text. It must be at a character boundary.
    [[nodiscard]] qsizetype toStored(qsizetype offset) const;
    /// Maps an offset in the stored text to text(). An offset inside an escape stays within its character.
    [[nodiscard]] qsizetype fromStored(qsizetype offset) const;

private:
    /// The offsets just after one replaced escape, in the stored and in the unescaped text.
    struct Place
    {
        qsizetype stored = 0;
        qsizetype unescaped = 0;
    };

    QByteArray m_text;
    std::vector<Place> m_places{1};
};

/// Replaces needless escapes by their characters if `text` is valid JSON. Other text is returned unchanged.
[[nodiscard]] QByteArray readableJson(const QByteArray &text);

} // namespace etcdscope
