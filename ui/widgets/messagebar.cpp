// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/messagebar.h"

#include "ui/widgets/accessibility.h"
#include "ui/widgets/announce.h"
#include "ui/widgets/glyphs.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QPixmap>
#include <QPushButton>
#include <QStyle>
#include <QToolButton>

namespace etcdscope {

namespace {

Tone toneOf(Severity severity)
{
    switch (severity) {
    case Severity::Note:
        return Tone::Information;
    case Severity::Warning:
        return Tone::Warning;
    case Severity::Critical:
        return Tone::Error;
    }
    return Tone::Information;
}

Glyph glyphOf(Severity severity)
{
    switch (severity) {
    case Severity::Note:
        return Glyph::Information;
    case Severity::Warning:
        return Glyph::Warning;
    case Severity::Critical:
        return Glyph::Error;
    }
    return Glyph::Information;
}

} // namespace

MessageBar::MessageBar(QWidget *parent)
    : QFrame(parent)
    , m_icon(new QLabel(this))
    , m_text(new QLabel(this))
    , m_buttons(new QHBoxLayout)
    , m_close(new QToolButton(this))
{
    setAccessibleRole(*this, QAccessible::AlertMessage);
    setObjectName(QStringLiteral("messageBar"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_text->setObjectName(QStringLiteral("messageText"));
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_close->setObjectName(QStringLiteral("messageClose"));
    m_close->setAutoRaise(true);
    m_close->setToolTip(tr("Close (Esc)"));
    m_close->setAccessibleName(tr("Close"));
    connect(m_close, &QToolButton::clicked, this, &MessageBar::close);

    auto *const layout = new QHBoxLayout(this);
    layout->setContentsMargins(16, 5, 8, 6);
    layout->setSpacing(8);
    layout->addWidget(m_icon, 0, Qt::AlignVCenter);
    layout->addWidget(m_text, 1);
    layout->addLayout(m_buttons);
    layout->addWidget(m_close, 0, Qt::AlignVCenter);
    m_buttons->setSpacing(8);
    hide();
}

void MessageBar::showMessage(Severity severity, const QString &text, const QString &details)
{
    clearButtons();
    m_severity = severity;
    m_text->setText(text);
    setToolTip(plainToolTip(details));
    setAccessibleName(severity == Severity::Critical  ? tr("Error: %1").arg(text)
                      : severity == Severity::Warning ? tr("Warning: %1").arg(text)
                                                      : tr("Information: %1").arg(text));
    m_text->setAccessibleName(accessibleName());
    setAccessibleDescription(details);
    updateLook();
    show();
    announce(*this, accessibleName());
}

QPushButton *MessageBar::addButton(const QString &text, const QString &objectName)
{
    auto *const button = new QPushButton(text, this);
    button->setObjectName(objectName);
    button->setAutoDefault(false);
    m_buttons->addWidget(button, 0, Qt::AlignVCenter);
    button->show(); // the layout alone would do so a turn later, and Tab would miss it until then
    setTabOrder(m_buttons->count() > 1 ? m_buttons->itemAt(m_buttons->count() - 2)->widget() : m_text,
                button);
    setTabOrder(button, m_close);
    return button;
}

void MessageBar::dismiss()
{
    hide();
}

void MessageBar::setClosable(bool closable)
{
    m_close->setVisible(closable);
}

QString MessageBar::text() const
{
    return m_text->text();
}

void MessageBar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tone tone = toneOf(m_severity);
    const QColor edge = toneText(palette(), tone, QPalette::Window);
    painter.fillRect(rect(), toneBackground(palette(), tone, QPalette::Window));
    painter.fillRect(QRect(0, height() - 1, width(), 1),
                     blended(palette().color(QPalette::Window), edge, 0.3));
    painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(0, 0, 3, height())), edge);
}

void MessageBar::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && event->modifiers() == Qt::NoModifier && !m_close->isHidden())
        close();
    else
        QFrame::keyPressEvent(event);
}

void MessageBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::PaletteChange)
        updateLook();
    QFrame::changeEvent(event);
}

void MessageBar::close()
{
    hide();
    emit closed();
}

void MessageBar::clearButtons()
{
    while (QLayoutItem *const item = m_buttons->takeAt(0)) {
        // A message may be shown from inside the clicked() of one of these.
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
}

void MessageBar::updateLook()
{
    const int size = style()->pixelMetric(QStyle::PM_SmallIconSize, nullptr, this);
    m_icon->setPixmap(glyphIcon(glyphOf(m_severity)).pixmap(QSize(size, size), devicePixelRatioF()));
    m_close->setIcon(glyphIcon(Glyph::Close));
    update();
}

} // namespace etcdscope
