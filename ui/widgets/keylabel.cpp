// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/keylabel.h"

#include "core/base/printable.h"
#include "ui/widgets/accessibility.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QStyleOptionFocusRect>

namespace etcdscope {

namespace {

constexpr int margin = 4;

} // namespace

KeyLabel::KeyLabel(QWidget *parent)
    : QWidget(parent)
{
    setAccessibleRole(*this, QAccessible::StaticText);
    setObjectName(QStringLiteral("keyLabel"));
    setFont(monospaceFont());
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    setKey({});
}

void KeyLabel::setKey(const QByteArray &key)
{
    m_key = key;
    m_text = printable(key);
    setToolTip(plainToolTip(m_text));
    setAccessibleName(tr("Key %1").arg(m_text));
    updateGeometry();
    update();
}

void KeyLabel::setSeparator(char separator)
{
    m_separator = separator;
    update();
}

QSize KeyLabel::sizeHint() const
{
    // A title is drawn in two parts, each of which is rounded up.
    return {fontMetrics().horizontalAdvance(m_text) + 3 * margin, fontMetrics().height() + margin};
}

QSize KeyLabel::minimumSizeHint() const
{
    return {8 * fontMetrics().averageCharWidth() + 2 * margin, fontMetrics().height() + margin};
}

void KeyLabel::copy()
{
    QApplication::clipboard()->setText(m_text);
}

bool KeyLabel::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride &&
        static_cast<QKeyEvent *>(event)->matches(QKeySequence::Copy)) {
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

void KeyLabel::paintTitle(QPainter &painter, const QRect &place) const
{
    constexpr int flags = Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine;
    // The name of a folder ends with the separator.
    const qsizetype last = m_text.size() < 2 ? 0 : m_text.lastIndexOf(QLatin1Char(m_separator), -2) + 1;
    QFont bold = font();
    bold.setBold(true);
    const QFontMetrics strong(bold);
    const QString name = strong.elidedText(m_text.sliced(last), Qt::ElideMiddle, place.width());
    const int room = place.width() - strong.horizontalAdvance(name);
    const QString above = fontMetrics().elidedText(m_text.first(last), Qt::ElideMiddle, room);
    painter.setPen(toneText(palette(), Tone::Muted, QPalette::Window));
    painter.drawText(place, flags, above);
    painter.setPen(palette().color(QPalette::WindowText));
    painter.setFont(bold);
    painter.drawText(place.adjusted(fontMetrics().horizontalAdvance(above), 0, 0, 0), flags, name);
}

void KeyLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setPen(palette().color(QPalette::WindowText));
    painter.setLayoutDirection(Qt::LeftToRight); // as keys are read
    const QRect place = rect().adjusted(margin, 0, -margin, 0);
    if (m_separator != 0)
        paintTitle(painter, place);
    else
        painter.drawText(place, Qt::AlignVCenter | Qt::AlignLeft | Qt::TextSingleLine,
                         fontMetrics().elidedText(m_text, Qt::ElideMiddle, place.width()));
    if (hasFocus()) {
        QStyleOptionFocusRect option;
        option.initFrom(this);
        style()->drawPrimitive(QStyle::PE_FrameFocusRect, &option, &painter, this);
    }
}

void KeyLabel::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Copy))
        copy();
    else
        QWidget::keyPressEvent(event);
}

void KeyLabel::contextMenuEvent(QContextMenuEvent *event)
{
    auto *const menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("keyMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->addAction(tr("&Copy Key"), this, &KeyLabel::copy)->setShortcut(QKeySequence::Copy);
    menu->popup(event->globalPos());
}

void KeyLabel::focusInEvent(QFocusEvent *event)
{
    QWidget::focusInEvent(event);
    update();
}

void KeyLabel::focusOutEvent(QFocusEvent *event)
{
    QWidget::focusOutEvent(event);
    update();
}

} // namespace etcdscope
