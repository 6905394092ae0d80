// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/plaintext.h"

#include <QLabel>
#include <QTextDocument>

namespace etcdscope {

QString plainToolTip(const QString &text)
{
    constexpr qsizetype longestLine = 200; // what is not HTML is never wrapped
    if (text.size() <= longestLine && !Qt::mightBeRichText(text))
        return text;
    return QStringLiteral("<p style='white-space:pre-wrap'>%1</p>").arg(text.toHtmlEscaped());
}

QLabel *plainLabel(const QString &text, QWidget *parent)
{
    auto *const label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    return label;
}

QString withPlainAmpersands(QString text)
{
    return text.replace(u'&', QLatin1String("&&"));
}

QString withoutMnemonic(QString text)
{
    for (qsizetype i = text.indexOf(u'&'); i >= 0; i = text.indexOf(u'&', i)) {
        if (i > 0 && i + 2 < text.size() && text[i - 1] == u'(' && text[i + 1] != u'&' && text[i + 2] == u')')
            text.remove(--i, 4);
        else
            text.remove(i++, 1); // what follows is kept, also when it is another '&'
    }
    return text;
}

QLabel *makeSentences(const QString &name, QWidget *parent)
{
    auto *const label = new QLabel(parent);
    label->setObjectName(name);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    label->setSizePolicy(policy);
    return label;
}

void makeBold(QLabel *label)
{
    QFont font = label->font();
    font.setPointSizeF(font.pointSizeF() * 10 / 9);
    font.setBold(true);
    label->setFont(font);
}

} // namespace etcdscope
