// SPDX-License-Identifier: Apache-2.0
#include "ui/edit/values/viewers/credentialtext.h"

#include "core/base/printable.h"
#include "core/values/content/json/jsonrewriter.h"
#include "core/values/content/viewers/certificates.h"
#include "core/values/content/viewers/webtoken.h"
#include "ui/text/format.h"

#include <QByteArray>
#include <QDateTime>
#include <QList>
#include <QString>
#include <QStringList>

#include <algorithm>
#include <chrono>
#include <optional>

namespace etcdscope {

namespace {

/// Returns one line for each value, with the label on the first line. Empty if there are no values.
QString factLines(const QString &label, QStringList values)
{
    values.removeAll(QString());
    return values.isEmpty() ? QString() : label + u'\t' + values.join(QStringLiteral("\n\t")) + u'\n';
}

QString timeSpanText(const QDateTime &one, const QDateTime &other)
{
    constexpr qint64 day = 86'400;
    const qint64 seconds = qAbs(one.secsTo(other));
    return seconds >= day ? CredentialText::tr("%Ln day(s)", "after “in” or before “ago”", int(seconds / day))
                          : formatDuration(std::chrono::seconds(std::max<qint64>(seconds, 1)));
}

QString exactTimeOrNothing(const QDateTime &time)
{
    return time.isValid() ? formatExactTime(time) : QString();
}

bool isValidAt(const QDateTime &now, const QDateTime &begin, const QDateTime &end)
{
    return (!begin.isValid() || begin <= now) && (!end.isValid() || now <= end);
}

QString validityLines(const QDateTime &now, const QDateTime &begin, const QDateTime &end)
{
    QString state;
    if (end.isValid() && end < now)
        state = CredentialText::tr("expired %1 ago").arg(timeSpanText(end, now));
    else if (begin.isValid() && now < begin)
        state = CredentialText::tr("valid in %1").arg(timeSpanText(now, begin));
    else if (end.isValid())
        state = CredentialText::tr("expires in %1").arg(timeSpanText(now, end));
    return factLines(CredentialText::tr("Validity"), {state}) +
           factLines(CredentialText::tr("Valid from"), {exactTimeOrNothing(begin)}) +
           factLines(CredentialText::tr("Valid until"), {exactTimeOrNothing(end)});
}

QStringList colonHexLines(const QByteArray &bytes)
{
    constexpr qsizetype perLine = 16;
    QStringList lines;
    for (qsizetype at = 0; at < bytes.size(); at += perLine)
        lines += QString::fromLatin1(bytes.mid(at, perLine).toHex(':').toUpper());
    return lines;
}

QString certificateLines(const Certificate &certificate, const QDateTime &now)
{
    const QString key = certificate.keyType.isEmpty()
                            ? CredentialText::tr("unknown type")
                            : CredentialText::tr("%1, %2 bits")
                                  .arg(certificate.keyType, QString::number(certificate.keyBits));
    return factLines(CredentialText::tr("Subject"), {certificate.subject}) +
           factLines(CredentialText::tr("Issuer"), {certificate.issuer}) +
           factLines(CredentialText::tr("SANs"), certificate.names) +
           validityLines(now, certificate.notBefore, certificate.notAfter) +
           factLines(CredentialText::tr("Key usage"),
                     {certificate.isAuthority ? CredentialText::tr("signing certificates (CA)") : QString(),
                      certificate.isForServers ? CredentialText::tr("TLS servers") : QString(),
                      certificate.isForClients ? CredentialText::tr("TLS clients") : QString()}) +
           factLines(CredentialText::tr("Public key"), {key}) +
           factLines(CredentialText::tr("Serial number"), colonHexLines(certificate.serialNumber)) +
           factLines(CredentialText::tr("SHA-256"), colonHexLines(certificate.sha256));
}

QString indentedJson(const QByteArray &json)
{
    const RewrittenJson indented = rewriteJson(json, JsonLayout::Indented);
    return QString::fromUtf8((indented.error ? json : indented.bytes).trimmed()) + u'\n';
}

} // namespace

CredentialText CredentialText::ofCertificates(const QByteArray &value, const QDateTime &now)
{
    const QList<PemBlock> blocks = certificateBlocks(value);
    const auto count = std::ranges::count_if(blocks, &PemBlock::isCertificate);
    QStringList sections;
    QString note;
    qint64 number = 0;
    for (const PemBlock &block : blocks) {
        if (!block.isCertificate()) {
            sections += (block.isPrivateKey() ? tr("Private key") : tr("Other content")) + u'\n' +
                        factLines(tr("Type"), {printable(block.label)}) +
                        factLines(tr("Content"), {tr("not shown in this view")});
            continue;
        }
        const QString position = formatNumber(++number);
        const std::optional<Certificate> certificate = Certificate::fromDer(block.bytes);
        sections +=
            (count > 1 ? tr("Certificate %1 of %2").arg(position, formatNumber(count)) : tr("Certificate")) +
            u'\n' +
            (certificate ? certificateLines(*certificate, now)
                         : factLines(tr("Content"), {tr("corrupt or incomplete")}));
        if (!note.isEmpty())
            continue;
        if (!certificate)
            note = count > 1 ? tr("Certificate %1 cannot be read.").arg(position)
                             : tr("The certificate cannot be read.");
        else if (certificate->notAfter < now)
            note = count > 1 ? tr("Certificate %1 has expired.").arg(position)
                             : tr("The certificate has expired.");
        else if (now < certificate->notBefore)
            note = count > 1 ? tr("Certificate %1 is not valid yet.").arg(position)
                             : tr("The certificate is not valid yet.");
    }
    return {sections.join(u'\n'), note, !note.isEmpty()};
}

CredentialText CredentialText::ofToken(const QByteArray &value, const QDateTime &now)
{
    const WebToken token = WebToken::read(value).value_or(WebToken());
    const QString times = validityLines(now, token.notBefore, token.expires) +
                          factLines(tr("Issued"), {exactTimeOrNothing(token.issuedAt)});
    QStringList sections{tr("Header") + u'\n' + indentedJson(token.header),
                         tr("Claims") + u'\n' + indentedJson(token.claims)};
    if (!times.isEmpty())
        sections.prepend(times);
    QStringList sentences{token.isSigned ? tr("The signature is not verified, so the claims could be forged.")
                                         : tr("This token has no signature, so the claims could be forged.")};
    const bool isValid = isValidAt(now, token.notBefore, token.expires);
    if (!isValid)
        sentences.prepend(token.expires.isValid() && token.expires < now ? tr("The token has expired.")
                                                                         : tr("The token is not valid yet."));
    return {sections.join(u'\n'), sentences.join(u' '), !isValid};
}

} // namespace etcdscope
