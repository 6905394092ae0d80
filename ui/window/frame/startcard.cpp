// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/startcard.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/flatshapes.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QStyle>

namespace etcdscope {

namespace {

constexpr int cardPadding = 16;
constexpr int cardGlyphSide = 20;

} // namespace

StartCard::StartCard(Glyph glyph, const QString &title, const QString &noteName, QWidget *parent)
    : QWidget(parent)
    , m_glyph(glyph)
    , m_title(plainLabel(title, this))
    , m_note(makeSentences(noteName, this))
    , m_controls(new QHBoxLayout)
{
    setBackgroundRole(QPalette::Base);
    makeBold(m_title);
    m_title->setIndent(cardGlyphSide + 8);
    m_title->setMinimumHeight(cardGlyphSide);
    m_note->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    m_note->setForegroundRole(QPalette::Text);
    m_controls->setSpacing(8);
    auto *const layout = new QVBoxLayout(this);
    layout->setContentsMargins(cardPadding, cardPadding, cardPadding, cardPadding);
    layout->setSpacing(8);
    layout->addWidget(m_title);
    layout->addWidget(m_note, 1);
    layout->addLayout(m_controls);
}

void StartCard::setNote(const QString &text, Tone tone)
{
    m_tone = tone;
    m_note->setText(text);
    QPalette colours = palette();
    colours.setColor(QPalette::Text, toneText(palette(), tone));
    m_note->setPalette(colours);
}

void StartCard::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    flat::drawBox(painter, rect(), palette().color(QPalette::Base), palette().color(QPalette::Midlight));
    const QRect place = QStyle::alignedRect(layoutDirection(), Qt::AlignLeading | Qt::AlignVCenter,
                                            {cardGlyphSide, cardGlyphSide}, m_title->geometry());
    paintGlyph(painter, place, m_glyph, palette().color(QPalette::Link));
}

void StartCard::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        setNote(m_note->text(), m_tone);
    QWidget::changeEvent(event);
}

} // namespace etcdscope
