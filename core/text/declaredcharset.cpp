// SPDX-License-Identifier: Apache-2.0
#include "core/text/declaredcharset.h"

#include <QRegularExpression>

namespace etcdscope {

namespace {

QString comparableCharsetName(const QString &name)
{
    return name.toLower().remove(u'-').remove(u'_').remove(u' ');
}

std::optional<Charset> charsetOfXmlName(const QString &name)
{
    const QString wanted = comparableCharsetName(name);
    if (wanted == u"iso88591")
        return Charset::Latin1;
    if (wanted == u"gb2312")
        return Charset::Gbk;
    const QList<Charset> charsets = allCharsets();
    for (const Charset charset : charsets) {
        if (comparableCharsetName(charsetName(charset)) == wanted)
            return charset;
    }
    return std::nullopt;
}

} // namespace

std::optional<DeclaredCharset> DeclaredCharset::ofXml(const QByteArray &bytes)
{
    // UTF-16 without a byte order mark is recognized by the zero bytes in the leading "<?".
    if (bytes.startsWith(QByteArrayView("<\0?\0", 4)))
        return DeclaredCharset{Charset::Utf16Le};
    if (bytes.startsWith(QByteArrayView("\0<\0?", 4)))
        return DeclaredCharset{Charset::Utf16Be};
    static const QRegularExpression declaration(
        QStringLiteral(R"(\A<\?xml[^>]*encoding\s*=\s*["'](?!(?i)utf-?8)([-\w.:]+))"));
    const QRegularExpressionMatch match = declaration.match(QString::fromLatin1(bytes.left(200)));
    if (!match.hasMatch())
        return std::nullopt;
    return DeclaredCharset{charsetOfXmlName(match.captured(1))};
}

} // namespace etcdscope
