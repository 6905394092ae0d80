// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/keylabel.h"

#include "core/base/printable.h"
#include "ui/widgets/accessibility/accessibility.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QStyleOptionFocusRect>

#include <algorithm>
#include <utility>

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
    setHovered(-1);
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

void KeyLabel::linkFolders()
{
    m_linksFolders = true;
    setMouseTracking(true);
}

QSize KeyLabel::sizeHint() const
{
    // A title is drawn in two parts, each of which is rounded up.
    return {fontMetrics().horizontalAdvance(withoutFarMiddle(m_text)) + 3 * margin,
            fontMetrics().height() + margin};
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

qsizetype KeyLabel::nameStart() const
{
    // The name of a folder ends with the separator.
    return m_text.size() < 2 ? 0 : m_text.lastIndexOf(QLatin1Char(m_separator), -2) + 1;
}

QList<KeyLabel::PathPart> KeyLabel::pathParts() const
{
    const QLatin1Char separator(m_separator);
    const QFontMetrics metrics = fontMetrics();
    const int room =
        width() - 2 * margin -
        QFontMetrics(boldFont(font())).horizontalAdvance(withoutFarMiddle(m_text.sliced(nameStart())));
    const QString whole = m_text.first(nameStart());
    const QString shown = metrics.elidedText(withoutFarMiddle(whole), Qt::ElideMiddle, std::max(room, 0));
    const qsizetype ellipsis = std::ranges::mismatch(shown, whole).in1 - shown.begin();
    const qsizetype hiddenFolders = whole.count(separator) - shown.count(separator);
    QList<PathPart> parts;
    for (qsizetype start = 0; start < shown.size();) {
        const qsizetype found = shown.indexOf(separator, start);
        const qsizetype end = found < 0 ? shown.size() : found + 1;
        const QString text = shown.sliced(start, end - start);
        const bool isWhole = ellipsis < start || ellipsis >= end;
        const bool isLink = m_linksFolders && isWhole && found > start;
        parts += PathPart{.text = text,
                          .place = QRect(margin + metrics.horizontalAdvance(shown, int(start)), 0,
                                         metrics.horizontalAdvance(text), height()),
                          .depth = isLink ? parts.size() + (ellipsis < start ? hiddenFolders : 0) : -1};
        start = end;
    }
    return parts;
}

qsizetype KeyLabel::linkAt(const QPoint &position) const
{
    const QList<PathPart> parts = m_linksFolders ? pathParts() : QList<PathPart>();
    for (const PathPart &part : parts) {
        if (part.place.contains(position))
            return part.depth;
    }
    return -1;
}

void KeyLabel::paintTitle(QPainter &painter, const QRect &place) const
{
    constexpr int flags = int(Qt::AlignVCenter | Qt::AlignLeft) | Qt::TextSingleLine | Qt::TextDontClip;
    QRect rest = place;
    for (const PathPart &part : pathParts()) {
        const QString link = part.depth < 0 ? QString() : part.text.chopped(1);
        QFont linkFont = font();
        linkFont.setUnderline(part.depth == m_hovered);
        painter.setFont(linkFont);
        painter.setPen(palette().color(QPalette::Link));
        painter.drawText(part.place, flags, link);
        painter.setFont(font());
        painter.setPen(toneText(palette(), Tone::Muted, QPalette::Window));
        painter.drawText(part.place.adjusted(fontMetrics().horizontalAdvance(link), 0, 0, 0), flags,
                         part.text.sliced(link.size()));
        rest.setLeft(part.place.right() + 1);
    }
    painter.setPen(palette().color(QPalette::WindowText));
    painter.setFont(boldFont(font()));
    painter.drawText(
        rest, flags,
        QFontMetrics(boldFont(font()))
            .elidedText(withoutFarMiddle(m_text.sliced(nameStart())), Qt::ElideMiddle, place.width()));
}

void KeyLabel::mousePressEvent(QMouseEvent *event)
{
    const qsizetype depth = event->button() == Qt::LeftButton ? linkAt(event->position().toPoint()) : -1;
    if (depth < 0)
        return QWidget::mousePressEvent(event);
    qsizetype size = 0;
    for (qsizetype i = 0; i <= depth; ++i)
        size = m_key.indexOf(m_separator, size) + 1;
    emit folderClicked(m_key.first(size));
}

void KeyLabel::mouseMoveEvent(QMouseEvent *event)
{
    setHovered(linkAt(event->position().toPoint()));
}

void KeyLabel::leaveEvent(QEvent *)
{
    setHovered(-1);
}

void KeyLabel::setHovered(qsizetype depth)
{
    if (std::exchange(m_hovered, depth) == depth)
        return;
    depth < 0 ? unsetCursor() : setCursor(Qt::PointingHandCursor);
    update();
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
                         fontMetrics().elidedText(withoutFarMiddle(m_text), Qt::ElideMiddle, place.width()));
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

} // namespace etcdscope
