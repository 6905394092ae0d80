// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/findbar.h"

#include "ui/widgets/accessibility/announce.h"
#include "ui/widgets/fields/patternfield.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/layout/layouts.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"

#include <QKeyEvent>
#include <QLabel>
#include <QStyle>
#include <QToolButton>

#include <utility>

namespace etcdscope {

FindBar::FindBar(const QString &name, QWidget *parent)
    : QWidget(parent)
    , m_text(new PatternField(name + QLatin1String("Text"), tr("Find in value"), this))
    , m_result(new QLabel(this))
    , m_previous(new QToolButton(this))
    , m_next(new QToolButton(this))
    , m_replaceRow(new QWidget(this))
    , m_replacement(new PatternField(name + QLatin1String("Replacement"), tr("Replace with"), m_replaceRow))
    , m_replace(new QToolButton(m_replaceRow))
    , m_replaceAll(new QToolButton(m_replaceRow))
    , m_close(new QToolButton(this))
    , m_note(makeSentences(name + QLatin1String("Problem"), this))
{
    setObjectName(name);
    m_text->pairWith(*m_replacement, name);
    m_result->setObjectName(name + QLatin1String("Result"));
    m_result->setTextFormat(Qt::PlainText);
    m_result->setMinimumWidth(m_result->fontMetrics().horizontalAdvance(QStringLiteral("00,000 / 00,000")));
    const auto prepare = [&name](QToolButton *button, QLatin1String part, const QString &text,
                                 const QString &tip) {
        button->setObjectName(name + part);
        button->setText(text);
        button->setToolTip(plainToolTip(tip));
        button->setAccessibleName(tip);
        button->setFocusPolicy(Qt::StrongFocus);
    };
    prepare(m_previous, QLatin1String("Previous"), QStringLiteral("↑"), tr("Previous match (Shift+F3)"));
    prepare(m_next, QLatin1String("Next"), QStringLiteral("↓"), tr("Next match (F3)"));
    prepare(m_close, QLatin1String("Close"), {}, tr("Close (Esc)"));
    m_close->setAutoRaise(true);
    m_close->setIcon(glyphIcon(Glyph::Close));

    prepare(m_replace, QLatin1String("Replace"), tr("Replace"), tr("Replace (Enter)"));
    prepare(m_replaceAll, QLatin1String("ReplaceAll"), tr("Replace All"), tr("Replace All (Ctrl+Enter)"));
    m_previous->setAutoRaise(true);
    m_next->setAutoRaise(true);
    buildLayout();
    connect(m_text, &PatternField::changed, this, &FindBar::changed);
    connect(m_replace, &QToolButton::clicked, this, &FindBar::replaceRequested);
    connect(m_replaceAll, &QToolButton::clicked, this, &FindBar::replaceAllRequested);
    connect(m_previous, &QToolButton::clicked, this, &FindBar::previousRequested);
    connect(m_next, &QToolButton::clicked, this, &FindBar::nextRequested);
    connect(m_close, &QToolButton::clicked, this, &FindBar::close);
    setResult({}, false);
    hide();
}

void FindBar::buildLayout()
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Window);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto *const find = new QHBoxLayout;
    find->addWidget(m_text, 1);
    find->addWidget(m_result);
    find->addWidget(m_previous);
    find->addWidget(m_next);
    QHBoxLayout *const replace = newRow(m_replaceRow, 6);
    replace->addWidget(m_replacement, 1);
    replace->addWidget(m_replace);
    replace->addWidget(m_replaceAll);
    m_replaceRow->hide();
    m_rows = new QHBoxLayout;
    m_rows->addLayout(find, 5);
    m_rows->addWidget(m_replaceRow, 4);
    auto *const controls = new QHBoxLayout;
    controls->setContentsMargins(16, 5, 8, 5);
    controls->setSpacing(6);
    controls->addLayout(m_rows, 1);
    controls->addWidget(m_close, 0, Qt::AlignTop);
    m_note->setContentsMargins(16, 0, 8, 5);
    QVBoxLayout *const column = newColumn(this);
    column->addLayout(controls);
    column->addWidget(m_note);
    column->addWidget(newLine(this));
}

void FindBar::arrange()
{
    // Both fields end at the same place when they are stacked.
    const int buttons = m_replace->sizeHint().width() + m_replaceAll->sizeHint().width();
    m_result->setMinimumWidth(qMax(m_result->minimumWidth(), buttons - m_previous->sizeHint().width() -
                                                                 m_next->sizeHint().width() - 6));
    m_replace->setMinimumWidth(m_result->minimumWidth() + m_previous->sizeHint().width() +
                               m_next->sizeHint().width() + 6 - m_replaceAll->sizeHint().width());
    const bool fits = width() >= m_rows->itemAt(0)->sizeHint().width() + m_replaceRow->sizeHint().width() +
                                     2 * m_close->sizeHint().width();
    m_rows->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

void FindBar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

void FindBar::open(const QString &text)
{
    show();
    m_text->orderTabs();
    if (!text.isEmpty())
        m_text->setText(text);
    m_text->setFocus(Qt::ShortcutFocusReason);
    m_text->selectAll();
    emit changed();
}

void FindBar::close()
{
    if (isHidden())
        return;
    hide();
    m_replaceRow->hide();
    updateLook();
    emit closed();
}

QString FindBar::text() const
{
    return m_text->text();
}

void FindBar::showReplace()
{
    m_replaceRow->show();
    arrange();
    updateLook();
}

void FindBar::setReplaceRefusal(const QString &reason)
{
    m_refusal = reason;
    m_replace->setEnabled(reason.isEmpty());
    m_replaceAll->setEnabled(reason.isEmpty());
    updateLook();
}

void FindBar::setProblem(const QString &problem)
{
    if (std::exchange(m_problem, problem) != problem)
        announce(*this, problem);
    updateLook();
}

void FindBar::setPlaceholder(const QString &text)
{
    m_text->setPlaceholderText(text);
}

void FindBar::setResult(const QString &words, bool none)
{
    m_result->setText(words);
    m_none = none;
    updateLook();
    m_text->setAccessibleDescription(words);
    const bool some = !words.isEmpty() && !none;
    m_previous->setEnabled(some);
    m_next->setEnabled(some);
}

void FindBar::updateLook()
{
    QPalette colours = palette();
    colours.setColor(QPalette::WindowText,
                     toneText(palette(), m_none ? Tone::Warning : Tone::Muted, QPalette::Window));
    m_result->setPalette(colours);
    colours.setColor(QPalette::WindowText,
                     toneText(palette(), m_problem.isEmpty() ? Tone::Muted : Tone::Error, QPalette::Window));
    m_note->setPalette(colours);
    m_note->setText(m_problem.isEmpty() && !m_replaceRow->isHidden() ? m_refusal : m_problem);
    m_note->setVisible(!m_note->text().isEmpty());
}

void FindBar::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::StyleChange)
        updateLook();
}

void FindBar::keyPressEvent(QKeyEvent *event)
{
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Escape)
        close();
    else if (enter && m_replaceRow->isVisible() &&
             (event->modifiers() & Qt::ControlModifier || m_replaceAll->hasFocus()))
        m_replaceAll->click();
    else if (enter && (m_replacement->hasFocus() || m_replace->hasFocus()))
        m_replace->click();
    else if (enter && event->modifiers() & Qt::ShiftModifier)
        emit previousRequested();
    else if (enter)
        emit nextRequested();
    else
        QWidget::keyPressEvent(event);
}

} // namespace etcdscope
