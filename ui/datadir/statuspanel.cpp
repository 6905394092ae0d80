// SPDX-License-Identifier: Apache-2.0
#include "ui/datadir/statuspanel.h"

#include "ui/datadir/linklabel.h"
#include "ui/widgets/plaintext.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPainter>
#include <QStyle>

#include <utility>

namespace etcdscope {

StatusPanel::StatusPanel(const QString &name, Form form, QWidget *parent)
    : QWidget(parent)
    , m_form(form)
    , m_parts(new QHBoxLayout(this))
    , m_title(makeSentences(name + QLatin1String("Title"), this))
    , m_text(new LinkLabel(name + QLatin1String("Text"), this))
    , m_note(makeSentences(name + QLatin1String("Note"), this))
{
    setObjectName(name);
    QFont bold = font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    auto *const lines = new QVBoxLayout;
    lines->setSpacing(2);
    lines->addWidget(m_title);
    lines->addWidget(m_text);
    lines->addWidget(m_note);
    m_parts->setSpacing(0);
    m_parts->addSpacing(24);
    m_parts->addLayout(lines, 1);
    connect(m_text, &LinkLabel::linkClicked, this, &StatusPanel::linkClicked);
    updateLabels();
}

void StatusPanel::setContent(const Content &content)
{
    m_content = content;
    updateLabels();
}

void StatusPanel::setForm(Form form)
{
    if (std::exchange(m_form, form) != form)
        updateLabels();
}

void StatusPanel::updateLabels()
{
    const bool isCard = m_form == Form::Card;
    const int edge = isCard ? 12 : m_form == Form::Banner ? 8 : 4;
    m_parts->setContentsMargins(16, edge, 12, edge + 1);
    m_title->setText(m_content.title);
    m_title->setVisible(isCard);
    m_text->setSentences(isCard ? QString() : m_content.title, m_content.sentence, m_content.link);
    m_text->setVisible(!isCard || !m_content.sentence.isEmpty());
    m_note->setText(m_content.note);
    m_note->setVisible(m_form != Form::Line && !m_content.note.isEmpty());
    setToolTip(plainToolTip(m_form == Form::Line ? m_content.note : QString()));
    update();
}

/// Aligns the glyph with the first line of text, after the layout has handled the event. This cannot be done
/// in paintEvent(): measuring a label with a link triggers a repaint, which would loop.
bool StatusPanel::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Resize || type == QEvent::LayoutRequest || type == QEvent::Show) {
        const QLabel *const first = m_form == Form::Card ? m_title : m_text;
        // The label centres its text vertically, so half of this space is above the first line.
        const int spare = first->height() - first->heightForWidth(first->width());
        m_glyphTop = first->y() + (spare + fontMetrics().height() - 16) / 2;
        update();
    }
    return QWidget::event(event);
}

void StatusPanel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const bool isTinted = m_form == Form::Banner && m_content.tone != Tone::Muted;
    painter.fillRect(rect(),
                     isTinted ? toneBackground(palette(), m_content.tone) : palette().color(QPalette::Base));
    painter.fillRect(0, height() - 1, width(), 1, palette().midlight());

    const QRect place(16, m_glyphTop, 16, 16);
    paintGlyph(painter, QStyle::visualRect(layoutDirection(), rect(), place), m_content.glyph,
               toneText(palette(), m_content.tone));
}

} // namespace etcdscope
