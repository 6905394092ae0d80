// SPDX-License-Identifier: Apache-2.0
#include "ui/text/keytext.h"

#include "core/base/printable.h"
#include "ui/text/format.h"

#include <QCoreApplication>
#include <QHashFunctions>

namespace etcdscope {

namespace {
struct KeyText
{
    Q_DECLARE_TR_FUNCTIONS(KeyText)
};
} // namespace

QString keysText(qint64 keys)
{
    return KeyText::tr("%1 key(s)", nullptr, int(keys)).arg(formatNumber(keys));
}

QString omissionMark(const QByteArray &key)
{
    return QStringLiteral("…[%1]…").arg(quint32(qHash(key, 0)), 8, 16, QLatin1Char('0'));
}

QString shortName(const QByteArray &key)
{
    const QString name = printable(key);
    return name.size() <= 90 ? name : name.left(45) + omissionMark(key) + name.right(33);
}

TypedKey readTypedKey(const QString &text)
{
    const QString trimmed = text.trimmed();
    TypedKey typed;
    if (trimmed.isEmpty()) {
        typed.problem = KeyText::tr("Enter a key.");
        return typed;
    }
    typed.bytes = fromPrintable(trimmed);
    if (const QString shown = printable(typed.bytes); shown != trimmed)
        typed.shown = shown;
    return typed;
}

QString requestLimitText(const QByteArray &key, const QByteArray &value, qint64 limit)
{
    constexpr qint64 wrapping = 64; // the comparison and the message around key and value
    const qint64 request = 2 * key.size() + value.size() + wrapping;
    if (limit <= 0 || request <= limit)
        return {};
    return KeyText::tr("This request is %1. Servers accept up to %2 by default (--max-request-bytes). You "
                       "can still try: your edit is kept.")
        .arg(formatSize(request), formatSize(limit));
}

} // namespace etcdscope
