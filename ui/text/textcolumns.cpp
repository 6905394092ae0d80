// SPDX-License-Identifier: Apache-2.0
#include "ui/text/textcolumns.h"

#include <QChar>
#include <QList>

namespace etcdscope {

qsizetype columnsOf(const QString &text)
{
    qsizetype columns = 0;
    for (const char32_t character : text.toUcs4()) {
        const bool isChineseOrJapanese = character >= 0x2e80 && character <= 0xa4cf;
        const bool isKorean = character >= 0xac00 && character <= 0xd7a3;
        const bool isFullWidthForm = character >= 0xff01 && character <= 0xff60;
        const bool isWide = isChineseOrJapanese || isKorean || isFullWidthForm || character >= 0x1f300;
        columns += QChar::isMark(character) ? 0 : isWide ? 2 : 1;
    }
    return columns;
}

} // namespace etcdscope
