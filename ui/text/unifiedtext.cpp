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
} // namespace

QByteArray unifiedText(const UnifiedDiff &diff, const QByteArray &oldKey, const QByteArray &newKey)
{
    const auto name = [](const QByteArray &key) { return key.isEmpty() ? u"/dev/null"_s : printable(key); };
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
    return text;
}

} // namespace etcdscope
