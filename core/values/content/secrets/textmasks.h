// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/secrets/secretrules.h"

#include <QByteArray>
#include <QHash>
#include <QSet>
#include <QString>

#include <utility>
#include <vector>

namespace etcdscope {

/// The result of TextMasks::restore(): the text with its secrets put back, and where those are.
struct UnmaskedText
{
    QByteArray text = {};
    std::vector<SecretSpan> secrets = {};
};

/// Whether there is exactly one secret, and the text has only whitespace around it.
[[nodiscard]] bool isAllSecret(const QByteArray &text, const std::vector<SecretSpan> &secrets);

/// The masks of a text that can be edited. A mask is one private-use character that does not occur in the
/// text, and this table knows the bytes behind it. So any edit may move, copy or delete a mask, and restore()
/// still gives the exact bytes. A secret of several lines gets a mask in each, so that lines and their
/// indentation stay. Copies are cheap, and can be used on any thread.
class TextMasks
{
public:
    /// The length of a mask in a QString: one surrogate pair.
    static constexpr int maskLength = 2;

    struct Mask
    {
        QByteArray bytes = {};
        bool continuesSecret = false; ///< this masks the second or a later line of a multi-line secret
    };

    /// Returns `text`, which has no masks, with masks for its secrets. The same secret gets the same mask
    /// again. Secrets beyond some 65,000 different ones stay as they are.
    [[nodiscard]] QByteArray hide(const QByteArray &text, const std::vector<SecretSpan> &secrets);
    /// Like hide(), for a whole value. Returns a single mask if it isAllSecret() or has too many secrets.
    [[nodiscard]] QByteArray hideInValue(const QByteArray &text, const std::vector<SecretSpan> &secrets);
    [[nodiscard]] UnmaskedText restore(const QByteArray &masked) const;
    /// Keeps the characters of `text` from being chosen as masks. Call it for text inserted without hide().
    void reserve(QByteArrayView text);

    [[nodiscard]] bool isEmpty() const { return m_masks.isEmpty(); }
    /// Whether hideInValue() has made the whole text one mask. Such a text must not be edited.
    [[nodiscard]] bool isWholeTextMasked() const { return m_isWhole; }
    /// Null if no mask begins there. `at` may be outside the text.
    [[nodiscard]] const Mask *maskAt(QStringView text, qsizetype at) const;
    [[nodiscard]] qsizetype indexOfMask(QStringView text, qsizetype from = 0) const;
    /// Replaces the JSON escapes (\uXXXX\uXXXX) of mask characters with the characters themselves.
    [[nodiscard]] QString withUnescapedMasks(QString text) const;

private:
    static constexpr char32_t firstCode = 0x100000;
    static constexpr char32_t lastCode = 0x10fffd;

    [[nodiscard]] char32_t codeOf(const Mask &mask);

    QHash<char32_t, Mask> m_masks;
    QHash<std::pair<QByteArray, bool>, char32_t> m_codes;
    QSet<char32_t> m_reserved;
    char32_t m_next = lastCode; // the next mask character; counts down, since icon fonts use the low ones
    bool m_isWhole = false;
};

} // namespace etcdscope
