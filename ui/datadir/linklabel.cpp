// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/linklabel.h"

#include <QEvent>

namespace etcdscope {

LinkLabel::LinkLabel(const QString &name, QWidget *parent)
    : QLabel(parent)
{
    setObjectName(name);
    setTextFormat(Qt::RichText); // safe, because setSentences() escapes all of its texts
    setWordWrap(true);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(this, &QLabel::linkActivated, this, &LinkLabel::linkClicked);
}

void LinkLabel::setSentences(const QString &title, const QString &sentences, const QString &link)
{
    const qsizetype at = link.isEmpty() ? -1 : sentences.lastIndexOf(link);
    QString markup = sentences.toHtmlEscaped();
    if (at >= 0)
        markup = QStringLiteral("%1<a href='link' style='text-decoration:none'>%2</a>%3")
                     .arg(sentences.first(at).toHtmlEscaped(), link.toHtmlEscaped(),
                          sentences.sliced(at + link.size()).toHtmlEscaped());
    if (!title.isEmpty())
        markup = QStringLiteral("<b>%1</b> %2").arg(title.toHtmlEscaped(), markup);
    setText(markup);
    setAccessibleName(QString(title + u' ' + sentences).trimmed());
    setTextInteractionFlags(at >= 0 ? Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard
                                    : Qt::TextInteractionFlags());
}

void LinkLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) { // links keep their old colour until the text is set again
        const QString markup = text();
        clear();
        setText(markup);
    }
}

} // namespace etcdscope
