// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/secrets/textmasks.h"

#include "core/base/utf8.h"
#include "core/values/content/secrets/maskedlines.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

constexpr int maskBytes = 4;

/// Finds the next character of Unicode's last plane, from which the masks are taken. Returns -1 at the end.
qsizetype indexOfLastPlane(QByteArrayView text, qsizetype from, char32_t &code)
{
    qsizetype at = text.indexOf('\xf4', from);
    while (at >= 0 && utf8Length(text, at, &code) != maskBytes)
        at = text.indexOf('\xf4', at + 1);
    return at;
}

QByteArray bytesOfCode(char32_t code)
{
    return QString::fromUcs4(&code, 1).toUtf8();
}

} // namespace

bool isAllSecret(const QByteArray &text, const std::vector<SecretSpan> &secrets)
{
    return secrets.size() == 1 && QByteArrayView(text).first(secrets.front().begin).trimmed().isEmpty() &&
           QByteArrayView(text).sliced(secrets.front().end).trimmed().isEmpty();
}

/// Returns the private-use character for `mask`, and assigns one if needed. Returns 0 if none is left.
char32_t TextMasks::codeOf(const Mask &mask)
{
    if (const char32_t known = m_codes.value({mask.bytes, mask.continuesSecret}))
        return known;
    while (m_reserved.contains(m_next))
        --m_next;
    if (m_next < firstCode)
        return 0;
    m_masks.insert(m_next, mask);
    m_codes.insert({mask.bytes, mask.continuesSecret}, m_next);
    return m_next--;
}

void TextMasks::reserve(QByteArrayView text)
{
    char32_t code = 0;
    for (qsizetype at = indexOfLastPlane(text, 0, code); at >= 0; at = indexOfLastPlane(text, at + 1, code))
        m_reserved.insert(code);
}

QByteArray TextMasks::hide(const QByteArray &text, const std::vector<SecretSpan> &secrets)
{
    reserve(text);
    // If the text already has a character that we use as a mask, mask it too. Otherwise restore() would
    // replace it with that mask's secret.
    std::vector<SecretSpan> spans = secrets;
    char32_t code = 0;
    for (qsizetype at = indexOfLastPlane(text, 0, code); at >= 0; at = indexOfLastPlane(text, at + 1, code)) {
        if (m_masks.contains(code))
            spans.push_back({at, at + maskBytes});
    }
    if (spans.empty())
        return text;
    QByteArray masked;
    qsizetype done = 0;
    for (const SecretSpan secret : unitedSpans(std::move(spans))) {
        bool continues = false;
        for (const SecretSpan line : linesOfSecret(text, secret)) {
            code = codeOf({text.sliced(line.begin, line.end - line.begin), std::exchange(continues, true)});
            if (code == 0)
                continue;
            masked.append(QByteArrayView(text).sliced(done, line.begin - done)).append(bytesOfCode(code));
            done = line.end;
        }
    }
    return masked.append(QByteArrayView(text).sliced(done));
}

QByteArray TextMasks::hideInValue(const QByteArray &text, const std::vector<SecretSpan> &secrets)
{
    if (!isAllSecret(text, secrets)) {
        QByteArray masked = hide(text, secrets);
        if (m_next >= firstCode)
            return masked;
    }
    *this = {};
    m_isWhole = true;
    return bytesOfCode(codeOf({text}));
}

UnmaskedText TextMasks::restore(const QByteArray &masked) const
{
    if (isEmpty())
        return {masked};
    UnmaskedText clear;
    qsizetype done = 0;
    char32_t code = 0;
    for (qsizetype at = indexOfLastPlane(masked, 0, code); at >= 0;
         at = indexOfLastPlane(masked, at + 1, code)) {
        const auto mask = m_masks.constFind(code);
        if (mask == m_masks.cend())
            continue;
        clear.text.append(QByteArrayView(masked).sliced(done, at - done));
        clear.secrets.push_back({clear.text.size(), clear.text.size() + mask->bytes.size()});
        clear.text.append(mask->bytes);
        done = at + maskBytes;
    }
    clear.text.append(QByteArrayView(masked).sliced(done));
    return clear;
}

const TextMasks::Mask *TextMasks::maskAt(QStringView text, qsizetype at) const
{
    if (at < 0 || at + maskLength > text.size() || !text[at].isHighSurrogate() ||
        !text[at + 1].isLowSurrogate())
        return nullptr;
    const auto mask = m_masks.constFind(QChar::surrogateToUcs4(text[at], text[at + 1]));
    return mask == m_masks.cend() ? nullptr : &*mask;
}

qsizetype TextMasks::indexOfMask(QStringView text, qsizetype from) const
{
    for (qsizetype at = isEmpty() ? text.size() : from; at < text.size(); ++at) {
        if (maskAt(text, at))
            return at;
    }
    return -1;
}

QString TextMasks::withUnescapedMasks(QString text) const
{
    static const QRegularExpression escapes(QStringLiteral(R"(\\u(db[c-f][0-9a-f])\\u(d[c-f][0-9a-f]{2}))"),
                                            QRegularExpression::CaseInsensitiveOption);
    if (isEmpty() || !text.contains(u'\\'))
        return text;
    for (const QRegularExpressionMatch &match : escapes.globalMatch(QString(text))) {
        const QString character = QString(QChar(match.captured(1).toUShort(nullptr, 16))) +
                                  QChar(match.captured(2).toUShort(nullptr, 16));
        if (maskAt(character, 0))
            text.replace(match.captured(), character);
    }
    return text;
}

} // namespace etcdscope
