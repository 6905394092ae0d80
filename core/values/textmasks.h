// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/secretrules.h"

#include <QByteArray>
#include <QHash>
#include <QSet>
#include <QString>

#include <utility>
#include <vector>

namespace etcdscope {

/// A text with its real bytes, and the places where it had masks.
struct UnmaskedText
{
    QByteArray text = {};
    std::vector<SecretSpan> secrets = {};
};

/// Whether the text has nothing but white space outside the one secret.
[[nodiscard]] bool isAllSecret(const QByteArray &text, const std::vector<SecretSpan> &secrets);

/// The masks of a text that can be edited. A mask is one private-use character that does not occur in the
/// text, and this table knows the bytes behind it. So any edit may move, copy or delete a mask, and restore()
/// still gives the exact bytes. A secret of several lines gets a mask in each, so that lines and their
/// indentation stay. Copies are cheap, and can be used on any thread.
class TextMasks
{
public:
    /// Of a mask in a QString.
    static constexpr int maskLength = 2;

    struct Mask
    {
        QByteArray bytes = {};
        bool continuesSecret = false; ///< the secret begins in an earlier line
    };

    /// Returns `text`, which has no masks, with masks for its secrets. The same secret gets the same mask
    /// again. Secrets beyond some 65,000 different ones stay as they are.
    [[nodiscard]] QByteArray hide(const QByteArray &text, const std::vector<SecretSpan> &secrets);
    /// The same for a whole value. If it isAllSecret(), or has too many, the result is a single mask.
    [[nodiscard]] QByteArray hideInValue(const QByteArray &text, const std::vector<SecretSpan> &secrets);
    [[nodiscard]] UnmaskedText restore(const QByteArray &masked) const;
    /// Call it for text that is inserted without hide(), so that none of its characters becomes a mask.
    void reserve(QByteArrayView text);

    [[nodiscard]] bool isEmpty() const { return m_masks.isEmpty(); }
    /// Whether hideInValue() has returned a single mask. Such a text must not be edited.
    [[nodiscard]] bool isWhole() const { return m_isWhole; }
    /// Null if no mask begins there. `at` may be outside the text.
    [[nodiscard]] const Mask *maskAt(QStringView text, qsizetype at) const;
    /// Returns -1 if there is none.
    [[nodiscard]] qsizetype indexOfMask(QStringView text, qsizetype from = 0) const;
    /// Turns masks that were spelled as escapes of JSON back into masks.
    [[nodiscard]] QString withUnescapedMasks(QString text) const;

private:
    static constexpr char32_t firstCode = 0x100000;
    static constexpr char32_t lastCode = 0x10fffd;

    [[nodiscard]] char32_t codeOf(const Mask &mask);

    QHash<char32_t, Mask> m_masks;
    QHash<std::pair<QByteArray, bool>, char32_t> m_codes;
    QSet<char32_t> m_reserved;
    char32_t m_next = lastCode; // it counts down, because icon fonts use the first codes
    bool m_isWhole = false;
};

} // namespace etcdscope
