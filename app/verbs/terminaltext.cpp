// SPDX-License-Identifier: Apache-2.0
#include "app/verbs/terminaltext.h"

#include <QChar>

namespace etcdscope {

using namespace Qt::StringLiterals;

qsizetype columnsOf(const QString &text)
{
    qsizetype columns = 0;
    for (const char32_t character : text.toUcs4()) {
        const bool isWide = (character >= 0x2e80 && character <= 0xa4cf) || // Chinese and Japanese
                            (character >= 0xac00 && character <= 0xd7a3) || // Korean
                            (character >= 0xff01 && character <= 0xff60) || character >= 0x1f300;
        columns += QChar::isMark(character) ? 0 : isWide ? 2 : 1;
    }
    return columns;
}

QByteArray withEscapedControls(const QByteArray &json)
{
    QString text;
    for (const QChar character : QString::fromUtf8(json)) {
        if (character.unicode() >= 0x7f && character.unicode() <= 0x9f)
            text += u"\\u00"_s + QString::number(character.unicode(), 16);
        else
            text += character;
    }
    return text.toUtf8();
}

} // namespace etcdscope
