// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/fields/patternfield.h"

#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QToolButton>

namespace etcdscope {

PatternField::PatternField(const QString &name, const QString &label, QWidget *parent)
    : QLineEdit(parent)
{
    setObjectName(name);
    setAccessibleName(label);
    setPlaceholderText(label);
    setFont(monospaceFont());
    setLayoutDirection(Qt::LeftToRight);
    connect(this, &QLineEdit::textChanged, this, &PatternField::changed);
}

void PatternField::pairWith(PatternField &replacement, const QString &name)
{
    m_replacement = &replacement;
    replacement.setToolTip(
        tr("With a regular expression, $1 or ${name} inserts a group, and \\n a line break."));
    auto *const row = new QHBoxLayout(this);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    row->setContentsMargins(0, 2, 3, 2);
    row->setSpacing(1);
    row->addStretch();
    m_case = addOption(name + QLatin1String("Case"), QStringLiteral("Aa"), tr("Match case"), Qt::Key_C);
    m_word = addOption(name + QLatin1String("Word"), QStringLiteral("ab"), tr("Whole word"), Qt::Key_W);
    m_regex =
        addOption(name + QLatin1String("Regex"), QStringLiteral(".*"), tr("Regular expression"), Qt::Key_R);
    installEventFilter(this);
    replacement.installEventFilter(this);
    setOptionsVisible(true);
}

QToolButton *PatternField::addOption(const QString &name, const QString &sign, const QString &label,
                                     Qt::Key key)
{
    auto *const button = new QToolButton(this);
    button->setObjectName(name);
    button->setText(sign);
    button->setAccessibleName(label);
    button->setToolTip(plainToolTip(QStringLiteral("%1 (%2)").arg(
        label, QKeySequence(Qt::ALT | key).toString(QKeySequence::NativeText))));
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setCursor(Qt::ArrowCursor);
    button->setFocusPolicy(Qt::TabFocus);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    layout()->addWidget(button);
    connect(button, &QToolButton::toggled, this, &PatternField::changed);
    return button;
}

TextSearch PatternField::search() const
{
    return {text(), m_replacement->text(), m_case->isChecked(), m_word->isChecked(), m_regex->isChecked()};
}

void PatternField::setSearch(const TextSearch &search)
{
    setText(search.text);
    m_replacement->setText(search.replacement);
    m_case->setChecked(search.matchCase);
    m_word->setChecked(search.wholeWord);
    m_regex->setChecked(search.isRegex);
}

void PatternField::setOptionsVisible(bool isVisible)
{
    for (QToolButton *const button : {m_case, m_word, m_regex})
        button->setVisible(isVisible);
    setTextMargins(0, 0, isVisible ? 3 * (m_case->sizeHint().width() + 1) : 0, 0);
}

void PatternField::orderTabs()
{
    setTabOrder(this, m_replacement);
    setTabOrder(m_replacement, m_case);
    setTabOrder(m_case, m_word);
    setTabOrder(m_word, m_regex);
}

void PatternField::markMistake(qsizetype offset, qsizetype length)
{
    m_markOffset = offset;
    m_markLength = length;
    update();
}

bool PatternField::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return false;
    const auto *const press = static_cast<QKeyEvent *>(event);
    QToolButton *const option = press->key() == Qt::Key_C   ? m_case
                                : press->key() == Qt::Key_W ? m_word
                                : press->key() == Qt::Key_R ? m_regex
                                                            : nullptr;
    if (!option || option->isHidden() || press->modifiers() != Qt::AltModifier)
        return false;
    event->accept();
    if (event->type() == QEvent::KeyPress)
        option->toggle();
    return true;
}

void PatternField::paintEvent(QPaintEvent *event)
{
    QLineEdit::paintEvent(event);
    if (m_markLength == 0)
        return;
    QPainter painter(this);
    const QColor colour = toneText(palette(), Tone::Error);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colour, 2));
    painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 3, 3);
    // QLineEdit does not expose its scroll offset, so derive it from the cursor's rectangle.
    const QFontMetricsF metrics(font());
    const qreal left = cursorRect().center().x() + 1 -
                       metrics.horizontalAdvance(text().left(cursorPosition())) +
                       metrics.horizontalAdvance(text().left(m_markOffset));
    painter.setClipRect(rect().marginsRemoved(textMargins()));
    painter.fillRect(QRectF(left, cursorRect().bottom() - 1, metrics.horizontalAdvance(markedText()), 2),
                     colour);
}

} // namespace etcdscope
