// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/noteline.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatstyle.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPaintEvent>
#include <QPainter>
#include <QPushButton>
#include <QStyle>

namespace etcdscope {

NoteLine::NoteLine(Glyph glyph, const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_glyph(glyph)
    , m_text(makeSentences(name, this))
    , m_link(newLinkButton(name + QLatin1String("Link"), {}, this))
{
    connect(m_link, &QPushButton::clicked, this, &NoteLine::linkClicked);
    auto *const layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 2, 0, 2);
    layout->addSpacing(24);
    layout->addWidget(m_text, 1);
    layout->addWidget(m_link);
    hide();
}

void NoteLine::setText(const QString &text, const QString &link)
{
    m_text->setText(text);
    m_link->setText(link);
    m_link->setVisible(!link.isEmpty());
    setVisible(!text.isEmpty());
}

QString NoteLine::text() const
{
    return m_text->text();
}

void NoteLine::setGlyph(Glyph glyph)
{
    m_glyph = glyph;
    update();
}

void NoteLine::makeRowOfPage()
{
    setContentsMargins(16, 4, 12, 4);
    m_hasLine = true;
}

void NoteLine::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (m_hasLine)
        painter.fillRect(0, 0, width(), 1, palette().color(QPalette::Midlight));
    glyphIcon(m_glyph).paint(
        &painter,
        QStyle::alignedRect(layoutDirection(), Qt::AlignLeft | Qt::AlignVCenter, {16, 16}, contentsRect()));
}

} // namespace etcdscope
