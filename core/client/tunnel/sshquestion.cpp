// SPDX-License-Identifier: Apache-2.0
#include "core/client/tunnel/sshquestion.h"

#include <QChar>
#include <QCryptographicHash>
#include <QRegularExpression>
#include <QString>
#include <QStringList>

namespace etcdscope {

namespace {

QRegularExpressionMatch matchOfPrompt(const QString &text, const char *pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(QLatin1String(pattern)),
                              QRegularExpression::DotMatchesEverythingOption)
        .match(text);
}

SshQuestion hostKeyQuestion(const QString &text)
{
    using Kind = SshQuestion::Kind;
    if (text.contains(u"keys of different type are already known"))
        return {.kind = Kind::OtherHostKey, .text = text};
    const auto match = matchOfPrompt(
        text, R"(The authenticity of host '([^\n]+)' can't be established.*?\n(\S+) key fingerprint is:? )"
              R"((\S+?)\.?\n.*)");
    if (!match.hasMatch())
        return {.kind = Kind::Other, .text = text};
    // `place` is "host (address)". Drop the address if it equals the host or is "<no hostip for …>".
    const QString place = match.captured(1);
    const QString host = place.section(u' ', 0, 0);
    const bool addressSaysMore = !place.contains(u" (<") && !place.endsWith(QString(u'(' + host + u')'));
    return {.kind = Kind::NewHostKey,
            .text = text,
            .subject = addressSaysMore ? place : host,
            .fingerprint = match.captured(2) + u' ' + match.captured(3)};
}

} // namespace

QString visibleText(QString text)
{
    text.replace(u'\t', u' ');
    text.removeIf([](QChar one) {
        return one != u'\n' && (!one.isPrint() || one.category() == QChar::Separator_Line ||
                                one.category() == QChar::Separator_Paragraph);
    });
    return text.trimmed();
}

SshQuestion SshQuestion::of(const QString &prompt, const QStringList &hop)
{
    const QString text = visibleText(prompt);
    const QString id =
        QString::fromLatin1(QCryptographicHash::hash((hop + QStringList{prompt}).join(QChar(0)).toUtf8(),
                                                     QCryptographicHash::Sha256)
                                .toHex());
    if (const auto match = matchOfPrompt(text, R"(\(([^\n)]+@[^\n)]+)\)(.*))"); match.hasMatch()) {
        const QString words = match.captured(2).trimmed();
        const bool isPassword = matchOfPrompt(words, R"((?i)password( for \S+)?:)").hasMatch();
        return {.kind = Kind::OfServer,
                .text = words,
                .subject = match.captured(1),
                .id = isPassword ? id : QString()};
    }
    if (const auto match = matchOfPrompt(text, R"(([^\s(]\S*@\S+)'s password:)"); match.hasMatch())
        return {.kind = Kind::Password, .text = text, .subject = match.captured(1), .id = id};
    if (const auto match = matchOfPrompt(text, "Enter passphrase for key '(.+)':"); match.hasMatch())
        return {.kind = Kind::Passphrase, .text = text, .subject = match.captured(1), .id = id};
    if (text.startsWith(u"The authenticity of host "))
        return hostKeyQuestion(text);
    if (text.startsWith(u"Warning: the ") && text.contains(u"differs from the key"))
        return {.kind = Kind::OtherHostKey, .text = text};
    return {.kind = text.startsWith(u"Accept updated hostkeys?") ? Kind::KeyUpdate : Kind::Other,
            .text = text};
}

} // namespace etcdscope
