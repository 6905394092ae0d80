// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/viewers/richcontent.h"

#include "core/base/printable.h"
#include "core/values/content/viewers/certificates.h"
#include "core/values/content/viewers/imageheader.h"
#include "core/values/content/viewers/webtoken.h"

#include <QByteArrayView>
#include <QDate>
#include <QList>
#include <QString>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

QByteArrayView examinedPart(QByteArrayView bytes)
{
    return bytes.first(std::min<qsizetype>(bytes.size(), 65'536));
}

QString certificateSummary(QByteArrayView bytes)
{
    const QList<PemBlock> blocks = certificateBlocks(examinedPart(bytes));
    const auto first = std::ranges::find_if(blocks, &PemBlock::isCertificate);
    const std::optional<Certificate> certificate =
        first == blocks.end() ? std::nullopt : Certificate::fromDer(first->bytes);
    if (!certificate)
        return QStringLiteral("X.509");
    const QString name = !certificate->commonName.isEmpty()
                             ? certificate->commonName
                             : certificate->names.value(0, certificate->subject);
    const QString line = QStringLiteral("X.509 %1, %2 – %3")
                             .arg(name, certificate->notBefore.date().toString(Qt::ISODate),
                                  certificate->notAfter.date().toString(Qt::ISODate));
    const auto others = std::ranges::count_if(blocks, &PemBlock::isCertificate) - 1;
    return others > 0 && examinedPart(bytes).size() == bytes.size()
               ? QStringLiteral("%1 +%2").arg(line, QString::number(others))
               : line;
}

} // namespace

RichContent richContentOf(QByteArrayView bytes)
{
    if (imageHeader(examinedPart(bytes)))
        return RichContent::Image;
    if (hasCertificate(examinedPart(bytes)))
        return RichContent::Certificate;
    return WebToken::read(bytes) ? RichContent::Token : RichContent::None;
}

QString richFormatName(QByteArrayView bytes)
{
    if (const std::optional<ImageHeader> image = imageHeader(examinedPart(bytes)))
        return QString::fromLatin1(image->format);
    if (hasCertificate(examinedPart(bytes)))
        return QStringLiteral("X.509");
    return WebToken::read(bytes) ? QStringLiteral("JWT") : QString();
}

QString richSummary(QByteArrayView bytes)
{
    if (const std::optional<ImageHeader> image = imageHeader(examinedPart(bytes))) {
        const QString format = QString::fromLatin1(image->format);
        return image->size.isEmpty() ? format
                                     : QStringLiteral("%1 %2 × %3")
                                           .arg(format)
                                           .arg(image->size.width())
                                           .arg(image->size.height());
    }
    if (hasCertificate(examinedPart(bytes)))
        return certificateSummary(bytes);
    if (bytes.startsWith("-----BEGIN ")) {
        const QList<PemBlock> blocks = certificateBlocks(examinedPart(bytes));
        const auto key = std::ranges::find_if(blocks, &PemBlock::isPrivateKey);
        return key == blocks.end() ? QString() : QStringLiteral("PEM %1").arg(printable(key->label));
    }
    if (const std::optional<WebToken> token = WebToken::read(bytes)) {
        const QString line = QStringLiteral("JWT %1").arg(token->subject).trimmed();
        // Show the expiry time, so that a renewed token looks different from the one before it.
        return token->expires.isValid()
                   ? QStringLiteral("%1, exp %2").arg(line, token->expires.toUTC().toString(Qt::ISODate))
                   : line;
    }
    return WebToken::startsWithHeader(bytes) ? QStringLiteral("JWT") : QString();
}

} // namespace etcdscope
