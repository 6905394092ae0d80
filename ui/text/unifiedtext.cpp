// SPDX-License-Identifier: Apache-2.0
#include "ui/text/unifiedtext.h"

#include "core/base/printable.h"
#include "core/transfer/sourcediff.h"

#include <QCoreApplication>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {
struct UnifiedText
{
    Q_DECLARE_TR_FUNCTIONS(Diff)
};

/// Formats a key as a file name. `patch` ends a name at a space, unless it is quoted or a tab follows it.
QString nameForPatch(const QByteArray &key)
{
    const QString name = printable(key);
    if (name.toUtf8() == key && !key.startsWith('"'))
        return key.contains(' ') ? QString(name + u'\t') : name;
    QString quoted;
    for (const uchar byte : key) {
        const bool isPlain = byte >= ' ' && byte < 0x7f && byte != '"' && byte != '\\';
        quoted +=
            isPlain ? QString(QLatin1Char(char(byte))) : u"\\%1"_s.arg(uint(byte), 3, 8, QLatin1Char('0'));
    }
    return u'"' + quoted + u'"';
}
} // namespace

QByteArray unifiedText(const UnifiedDiff &diff, const QByteArray &oldKey, const QByteArray &newKey,
                       KeyNames names)
{
    const auto name = [names](const QByteArray &key) {
        return key.isEmpty()                 ? u"/dev/null"_s
               : names == KeyNames::ForPatch ? nameForPatch(key)
                                             : printable(key);
    };
    QString head = u"--- %1\n+++ %2\n"_s.arg(name(oldKey), name(newKey));
    if (diff.isSameText || diff.isBinary)
        head += (diff.isBinary ? UnifiedText::tr("Binary values differ.")
                               : UnifiedText::tr("The bytes differ, but the decoded text is the same.")) +
                u'\n';
    const auto note = [](const QString &sentence, const std::array<QByteArray, 2> &sides) -> QByteArray {
        return sentence.arg(QString::fromLatin1(sides[0]), QString::fromLatin1(sides[1])).toUtf8() + "\n"_ba;
    };
    QByteArray text = head.toUtf8() + diff.hunks;
    if (!diff.lineEnds[0].isEmpty())
        text += note(UnifiedText::tr("Line ends: %1 (old), %2 (new)."), diff.lineEnds);
    if (!diff.byteOrderMarks[0].isEmpty())
        text += note(UnifiedText::tr("Byte order mark: %1 (old), %2 (new)."), diff.byteOrderMarks);
    if (!diff.ttls[0].isEmpty())
        text += note(UnifiedText::tr("TTL in seconds: %1 (old), %2 (new)."), diff.ttls);
    return text;
}

} // namespace etcdscope
