// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/datadir/statuspanel.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QStyle>

#include <utility>

namespace etcdscope {

namespace {

/// All arguments are plain text. `title` comes first, in bold. `link` is a part of `sentences`, or empty.
void setLinkedSentences(QLabel &label, const QString &title, const QString &sentences, const QString &link)
{
    const qsizetype at = link.isEmpty() ? -1 : sentences.lastIndexOf(link);
    QString markup = sentences.toHtmlEscaped();
    if (at >= 0)
        markup = QStringLiteral("%1<a href='link' style='text-decoration:none'>%2</a>%3")
                     .arg(sentences.first(at).toHtmlEscaped(), link.toHtmlEscaped(),
                          sentences.sliced(at + link.size()).toHtmlEscaped());
    if (!title.isEmpty())
        markup = QStringLiteral("<b>%1</b> %2").arg(title.toHtmlEscaped(), markup);
    label.setText(markup);
    label.setAccessibleName(QString(title + u' ' + sentences).trimmed());
    label.setTextInteractionFlags(at >= 0 ? Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard
                                          : Qt::TextInteractionFlags());
}

} // namespace

StatusPanel::StatusPanel(const QString &name, Form form, QWidget *parent)
    : QWidget(parent)
    , m_form(form)
    , m_parts(new QHBoxLayout(this))
    , m_title(makeSentences(name + QLatin1String("Title"), this))
    , m_text(makeSentences(name + QLatin1String("Text"), this))
    , m_note(makeSentences(name + QLatin1String("Note"), this))
{
    setObjectName(name);
    m_title->setFont(boldFont(font()));
    m_text->setTextFormat(Qt::RichText); // safe, because setLinkedSentences() escapes all of its texts
    m_text->installEventFilter(this);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    auto *const lines = new QVBoxLayout;
    lines->setSpacing(2);
    lines->addWidget(m_title);
    lines->addWidget(m_text);
    lines->addWidget(m_note);
    m_parts->setSpacing(0);
    m_parts->addSpacing(24);
    m_parts->addLayout(lines, 1);
    connect(m_text, &QLabel::linkActivated, this, &StatusPanel::linkClicked);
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
    setLinkedSentences(*m_text, isCard ? QString() : m_content.title, m_content.sentence, m_content.link);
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

bool StatusPanel::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::PaletteChange) { // links keep their old colour until the text is set again
        const QString markup = m_text->text();
        m_text->clear();
        m_text->setText(markup);
    }
    return false;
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
