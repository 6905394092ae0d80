// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportprivacy.h"

#include "core/base/printable.h"

#include <QChar>
#include <QRegularExpression>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

qsizetype allowedPrefixLength(const QByteArray &key, KeyLevel level)
{
    if (level.levels == 0)
        return 0;
    qsizetype end = 0; // the search skips byte 0, so a leading separator does not count as a level
    for (int done = 0; done < level.levels && end >= 0; ++done)
        end = key.indexOf(level.separator, end + 1);
    return end < 0 ? key.size() : end + 1;
}

/// Removes "user:password" from a key name, because some services use their URL as a key.
QByteArray nameWithoutLogins(const QByteArray &key)
{
    return key.contains('@') ? fromPrintable(withoutLogins(printable(key))) : key;
}

} // namespace

QByteArray KeyLevel::cut(const QByteArray &key) const
{
    const QByteArray name = nameWithoutLogins(key);
    return name.left(allowedPrefixLength(name, *this));
}

bool KeyLevel::showsWholeKey(const QByteArray &key) const
{
    return cut(key) == nameWithoutLogins(key);
}

QByteArray KeyLevel::elided(const QByteArray &key) const
{
    return showsWholeKey(key) ? cut(key) : QByteArray(cut(key) + u"…"_s.toUtf8());
}

QString KeyLevel::elidedMessage(const QString &message) const
{
    const QByteArray bytes = message.toUtf8();
    const qsizetype first = levels == 0 ? 0 : bytes.indexOf(separator);
    if (first < 0 || bytes.isEmpty())
        return message;
    const qsizetype begin = first == 0 ? 0 : bytes.lastIndexOf(' ', first - 1) + 1;
    return QString::fromUtf8(QByteArray(bytes.left(begin) + elided(bytes.mid(begin))));
}

QString withoutLogins(QString text)
{
    // Match up to the last "@", because an unescaped password may contain "/" and "@".
    static const QRegularExpression login(uR"(://\S*@)"_s);
    return text.replace(login, u"://…@"_s);
}

QString publishedText(const QString &text)
{
    QString visible;
    for (const char32_t character : withoutLogins(text).toUcs4()) {
        const QChar::Category category = QChar::category(character);
        const QString one = QString::fromUcs4(&character, 1);
        const bool isHidden = category == QChar::Other_Control || category == QChar::Other_Format ||
                              category == QChar::Separator_Line || category == QChar::Separator_Paragraph;
        visible += isHidden ? printable(one.toUtf8()) : one;
    }
    return visible;
}

} // namespace etcdscope
