// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminaltext.h"

#include <QChar>

namespace etcdscope {

using namespace Qt::StringLiterals;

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

QString withShellQuotes(QString example)
{
#ifdef Q_OS_WIN
    example.replace(u'\'', u'"');
#endif
    return example;
}

} // namespace etcdscope
