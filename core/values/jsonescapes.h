// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QByteArrayView>

#include <vector>

namespace etcdscope {

// Many writers of JSON escape more than they must: Python all of non-ASCII, PHP and APISIX the slash. Such an
// escape is called optional here if its character is visible. The escapes of quotation marks, backslashes,
// controls, invisible characters and lone surrogates are never optional.

/// One character in a string of JSON, or the escape for it. A surrogate pair is one escape.
struct JsonCharacter
{
    /// Stands for a broken escape, and for a byte that is not UTF-8.
    static constexpr char32_t invalid = 0x110000;

    char32_t codePoint = invalid;
    QByteArrayView spelling = {}; ///< never empty

    /// `at` is inside `text`, and not inside an escape.
    [[nodiscard]] static JsonCharacter read(QByteArrayView text, qsizetype at);
    [[nodiscard]] bool isOptionalEscape() const;
};

/// Any text may be given. Quick if it has no backslash.
[[nodiscard]] bool hasOptionalEscapes(QByteArrayView text);
/// Whether the text has a backslash and is valid JSON.
[[nodiscard]] bool isEscapedJson(QByteArrayView text);

/// A text with the characters in place of its optional escapes. Valid JSON keeps its meaning and its lines.
///
/// Mask secrets first: the text that is stored decides what a secret is.
class UnescapedJson final
{
public:
    explicit UnescapedJson(const QByteArray &stored);

    [[nodiscard]] const QByteArray &text() const { return m_text; }
    /// Converts an offset in text(), which is not inside a character.
    [[nodiscard]] qsizetype toStored(qsizetype offset) const;
    /// Converts an offset in the stored text. Inside an escape, the result is the end of its character.
    [[nodiscard]] qsizetype fromStored(qsizetype offset) const;

private:
    /// The places after one optional escape.
    struct Place
    {
        qsizetype stored = 0;
        qsizetype unescaped = 0;
    };

    QByteArray m_text;
    std::vector<Place> m_places{1};
};

/// Returns UnescapedJson::text() if isEscapedJson(), and otherwise `text`.
[[nodiscard]] QByteArray readableJson(const QByteArray &text);

} // namespace etcdscope
