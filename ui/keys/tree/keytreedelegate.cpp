// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/tree/keytreedelegate.h"

#include "core/apps/tables/slots.h"
#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "core/models/keytreemodel.h"
#include "core/store/lockrecipe.h"
#include "ui/edit/values/linetext.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/lookalikes.h"
#include "ui/text/storetext.h"
#include "ui/widgets/layout/framerow.h"
#include "ui/widgets/lists/namefit.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/interfacefont.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"
#include "ui/workspace/clocktext.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDateTime>
#include <QHelpEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QToolTip>

#include <utility>

namespace etcdscope {

namespace {

constexpr int gap = 8; // between a name and what stands behind it
constexpr int dotSize = 8;
constexpr int clockSize = 12;
constexpr int iconSize = 14;
constexpr int iconWidth = iconSize + 6;

/// Milliseconds that are left of a row's time to live; empty when it has none.
std::optional<qint64> timeLeft(const QModelIndex &index)
{
    const qint64 expires = index.data(KeyTreeModel::ExpiresRole).toLongLong();
    return expires != 0 ? std::optional(expires - steadyNow()) : std::nullopt;
}

/// Whether a time to live is nearly over: below a fifth of the whole, where that is known.
bool runsOut(const QModelIndex &index, qint64 left)
{
    const qint64 whole = index.data(KeyTreeModel::LifetimeRole).toLongLong();
    return whole > 0 ? left * 5 < whole : isNearEnd(left);
}

/// The greatest unit alone, because the column is narrow. The tooltip has the rest.
QString shortTimeLeft(qint64 milliseconds)
{
    qint64 seconds = (milliseconds + 999) / 1'000;
    for (const int unit : {24 * 60 * 60, 60 * 60, 60}) {
        if (seconds >= unit) {
            seconds -= seconds % unit;
            break;
        }
    }
    return timeLeftText(seconds * 1'000);
}

/// The word behind the name of a key that belongs to a lock; empty for other keys.
QString lockMark(const QModelIndex &index)
{
    if (index.column() != KeyTreeModel::NameColumn || index.data(KeyTreeModel::IsDirectoryRole).toBool())
        return {};
    const QByteArray key = index.data(KeyTreeModel::KeyBytesRole).toByteArray();
    if (index.data(KeyTreeModel::VersionRole).toLongLong() == 0) { // v2 has no versions
        const auto fits = [&key](LockRecipe recipe) {
            return key.startsWith(usualPrefix(recipe)) && hasShapeOf(recipe, key, 0);
        };
        return fits(LockRecipe::InOrderLock)       ? KeyTreeDelegate::tr("lock")
               : fits(LockRecipe::InOrderElection) ? KeyTreeDelegate::tr("election")
                                                   : QString();
    }
    const QByteArray value = index.data(KeyTreeModel::ValueRole).toByteArray();
    const auto recipe =
        recipeOf(key, KeyLease(index.data(KeyTreeModel::LeaseRole).toLongLong()).idIfKnown(), value);
    if (!recipe)
        return {};
    if (recipe == LockRecipe::Kubernetes)
        return KeyTreeDelegate::tr("lease");
    return recipe == LockRecipe::Etcd && !value.isEmpty() ? KeyTreeDelegate::tr("election")
                                                          : KeyTreeDelegate::tr("lock");
}

QColor behindName(const QStyleOptionViewItem &item)
{
    const bool isSelected = item.state & QStyle::State_Selected;
    return toneText(item.palette, Tone::Muted, isSelected ? QPalette::Highlight : QPalette::Base);
}

ValueLine valueLineOf(const QModelIndex &index)
{
    return index.siblingAtColumn(KeyTreeModel::ValueColumn).data().value<ValueLine>();
}

bool hasSyntaxError(const QModelIndex &index)
{
    return valueLineOf(index).hasSyntaxError;
}

bool isInCompactTree(const QWidget *view)
{
    const auto *const tree = qobject_cast<const KeyTreeView *>(view);
    return tree && tree->isCompact();
}

} // namespace

KeyTreeDelegate::KeyTreeDelegate(QObject *parent)
    : QStyledItemDelegate(parent)
{
}

QSize KeyTreeDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int icon = index.column() == KeyTreeModel::NameColumn ? iconWidth : 0;
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    item.text = withoutFarMiddle(item.text);
    const QStyle &style = item.widget ? *item.widget->style() : *QApplication::style();
    const QSize size = style.sizeFromContents(QStyle::CT_ItemViewItem, &item, {}, item.widget);
    return {icon + size.width(), listRowHeight(option.fontMetrics)};
}

QString KeyTreeDelegate::shortValue(const QModelIndex &index)
{
    constexpr qint64 maxBytes = 100;
    const ValueLine line = valueLineOf(index);
    const bool isShort = line.kind == ValueLine::Kind::Text && line.size <= maxBytes &&
                         !index.data(KeyTreeModel::ValueRole).toByteArray().trimmed().contains('\n');
    return isShort ? line.text : QString();
}

Glyph KeyTreeDelegate::iconOf(const QModelIndex &index)
{
    if (index.data(KeyTreeModel::IsDirectoryRole).toBool())
        return Glyph::Folder;
    const QVariant cell = index.siblingAtColumn(KeyTreeModel::ValueColumn).data();
    const auto line = cell.value<ValueLine>();
    if (!cell.isValid() || line.kind != ValueLine::Kind::Text)
        return Glyph::File;
    if (line.text.startsWith(u'{') || line.text.startsWith(u'[') || !line.objectKind.isEmpty())
        return Glyph::Braces;
    // YAML, TOML and properties: the first line that is no comment names a field, and more lines follow.
    static const QRegularExpression fields(
        QStringLiteral(R"(\A(\s*(#|---).*\n)*+\s*(\[|(- )?[\w.-]+(:(?=\s)| ?=)).*\n\s*\S)"));
    const QByteArray begin = index.data(KeyTreeModel::ValueRole).toByteArray();
    return begin.contains('\n') && QString::fromLatin1(begin).contains(fields) ? Glyph::Braces : Glyph::Lines;
}

QString KeyTreeDelegate::cellText(const QModelIndex &index)
{
    const QVariant cell = index.data();
    if (!cell.isValid())
        return {};
    switch (index.column()) {
    case KeyTreeModel::NameColumn:
        return cell.toString();
    case KeyTreeModel::ValueColumn:
        return LineText::value(cell.value<ValueLine>());
    case KeyTreeModel::SizeColumn:
        return formatSize(cell.toLongLong());
    case KeyTreeModel::ExpiresColumn: {
        const auto left = timeLeft(index);
        return left ? shortTimeLeft(*left) : QString();
    }
    case KeyTreeModel::LeaseColumn: {
        if (!KeyLease(cell.toLongLong()).isKnown())
            return QStringLiteral("?");
        // The end tells leases apart; the whole of it is in the tooltip and in the facts of the key.
        const QString lease = leaseText(cell.toLongLong());
        return lease.size() > 6 ? QChar(u'…') + lease.right(5) : lease;
    }
    default:
        return formatNumber(cell.toLongLong());
    }
}

void KeyTreeDelegate::initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const
{
    QStyledItemDelegate::initStyleOption(option, index);
    const bool isGoing = index.data(KeyTreeModel::GoingRole).toBool();
    if (index.column() != KeyTreeModel::NameColumn) {
        option->text = cellText(index);
        if (index.column() != KeyTreeModel::ValueColumn && index.column() != KeyTreeModel::LeaseColumn)
            option->font = interfaceFont(option->widget); // the view's own is for keys and values
        // A time that lost its first digits would look like a shorter one.
        const bool keepsStart =
            index.column() == KeyTreeModel::ValueColumn || index.column() == KeyTreeModel::ExpiresColumn;
        option->textElideMode = keepsStart ? Qt::ElideRight : Qt::ElideLeft;
        const auto left = index.column() == KeyTreeModel::ExpiresColumn ? timeLeft(index) : std::nullopt;
        if (left && runsOut(index, *left) && !isGoing) {
            option->palette.setColor(QPalette::Text, toneText(option->palette, Tone::Warning));
            option->font.setBold(true);
        } else {
            const bool isInvalid = index.column() == KeyTreeModel::ValueColumn && hasSyntaxError(index);
            option->palette.setColor(QPalette::Text,
                                     toneText(option->palette, isInvalid ? Tone::Error : Tone::Muted));
        }
    }
    const int staged = index.data(KeyTreeModel::StagedRole).toInt();
    if (staged == KeyTreeModel::StagedDeletion)
        option->font.setStrikeOut(true);
    if (staged == KeyTreeModel::StagedCreation)
        option->font.setItalic(true);
    if (isGoing) {
        option->font.setStrikeOut(true);
        option->palette.setColor(QPalette::Text, toneText(option->palette, Tone::Muted));
    } else if (index.data(KeyTreeModel::RecentRole).toBool()) {
        // Bold says it to who does not see the tint.
        option->font.setBold(true);
        option->backgroundBrush = toneBackground(option->palette, Tone::Recent);
    }
    option->palette.setColor(QPalette::HighlightedText, option->palette.color(QPalette::Text));
}

QString KeyTreeDelegate::textBehindName(const QModelIndex &index)
{
    const int staged = index.data(KeyTreeModel::StagedRole).toInt();
    if (staged == KeyTreeModel::StagedCreation)
        return tr("new, staged");
    const QVariant count = index.data(KeyTreeModel::CountRole);
    QString behind = count.isValid() ? formatNumber(count.toLongLong()) : lockMark(index);
    // Behind "Slot 1", a bare number would read as a part of the name.
    if (count.isValid() && !slotOf(index.data(KeyTreeModel::KeyBytesRole).toByteArray()).isEmpty())
        behind = keysText(count.toLongLong());
    if (behind.isEmpty() && hasSyntaxError(index))
        behind = tr("invalid", "a value with a syntax error");
    if (staged != KeyTreeModel::NotStaged)
        behind = behind.isEmpty() ? tr("staged") : tr("%1 · has staged changes").arg(behind);
    if (const QString mark = index.data(KeyTreeModel::MarkRole).toString(); !mark.isEmpty())
        behind = behind.isEmpty() ? mark : tr("%1 · %2").arg(behind, mark);
    return behind;
}

void KeyTreeDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    QStyleOptionViewItem item = option;
    initStyleOption(&item, index);
    if (index.column() == KeyTreeModel::NameColumn)
        return paintName(*painter, item, index);
    item.widget->style()->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);
    if (index.column() == KeyTreeModel::ExpiresColumn && !item.text.isEmpty())
        paintClock(*painter, item);
}

void KeyTreeDelegate::paintIcon(QPainter &painter, const QRect &place, Glyph glyph,
                                const QColor &colour) const
{
    const QSize size(place.width(), place.width());
    const qreal ratio = painter.device()->devicePixelRatio();
    QPixmap &icon = m_icons[{glyph, colour.rgba()}];
    if (icon.size() != size * ratio) {
        icon = QPixmap(size * ratio);
        icon.setDevicePixelRatio(ratio);
        icon.fill(Qt::transparent);
        QPainter onIcon(&icon);
        paintGlyph(onIcon, QRectF({}, size), glyph, colour);
    }
    painter.drawPixmap(place.left(), place.top() + (place.height() - size.height()) / 2, icon);
}

/// In front of a time.
void KeyTreeDelegate::paintClock(QPainter &painter, const QStyleOptionViewItem &item) const
{
    const QRect text = item.widget->style()->subElementRect(QStyle::SE_ItemViewItemText, &item, item.widget);
    const int width = QFontMetrics(item.font).horizontalAdvance(item.text) + gap;
    QRect free = item.rect; // the clock may stand closer to the edge than text
    if (item.direction == Qt::RightToLeft)
        free.setLeft(text.left() + width);
    else
        free.setRight(text.right() - width);
    if (free.width() < clockSize)
        return;
    paintIcon(painter, QStyle::alignedRect(item.direction, Qt::AlignRight, {clockSize, free.height()}, free),
              Glyph::Clock, item.palette.color(QPalette::Text));
}

/// Paints the icon, the name, its marks and a short value. The name gets the room first. Only the dot and the
/// first mark of a key go before it.
void KeyTreeDelegate::paintName(QPainter &painter, const QStyleOptionViewItem &item,
                                const QModelIndex &index) const
{
    const QStyle &style = *item.widget->style();
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin, &item, item.widget) + 1;
    const int end = item.rect.right() + 1 - margin;
    int x = item.rect.left() + margin;
    const auto takePlace = [&item, &x](int width, int gapAfter) {
        const int left = std::exchange(x, x + width + gapAfter);
        return QStyle::visualRect(item.direction, item.rect,
                                  {left, item.rect.top(), width, item.rect.height()});
    };
    const auto draw = [&painter](const QRect &place, const QString &text, const QColor &colour) {
        painter.setPen(colour);
        drawInOwnDirection(painter, place,
                           Qt::AlignVCenter | Qt::AlignLeft | Qt::AlignAbsolute | Qt::TextDontClip, text);
    };
    const QColor muted = behindName(item);
    const Glyph icon = iconOf(index);
    const bool isFolder = icon == Glyph::Folder;
    painter.save();
    painter.setClipRect(item.rect, Qt::IntersectClip);
    style.drawPrimitive(QStyle::PE_PanelItemViewItem, &item, &painter, item.widget);
    paintIcon(painter, takePlace(iconSize, iconWidth - iconSize), icon,
              isFolder ? item.palette.color(QPalette::Link) : muted);

    // In an open folder, the dot is on the key itself.
    const bool hasDot = !(item.state & QStyle::State_Open) && index.data(KeyTreeModel::DraftRole).toBool();
    const QString marks = textBehindName(index);
    const QString firstMark = marks.section(QStringLiteral(" · "), 0, 0);
    QFont small = item.font;
    int room = end - x - (hasDot ? gap + dotSize : 0);
    if (!marks.isEmpty()) {
        small = interfaceFont(item.widget);
        small.setPointSizeF(item.font.pointSizeF() * 8 / 9);
        room -= isFolder ? 0 : gap + QFontMetrics(small).horizontalAdvance(firstMark);
    }
    const QFontMetrics metrics(item.font);
    const auto *const tree = qobject_cast<const KeyTreeView *>(item.widget);
    const QString before = tree ? tree->namesBefore(index) : QString();
    QString name = before + item.text;
    int width = metrics.horizontalAdvance(withoutFarMiddle(name, room));
    const bool isAltered = width > room || mayHaveLookalike(name);
    if (isAltered) {
        name = elideApart(name, tree ? tree->namesOnScreen() : QStringList(), metrics, room);
        width = metrics.horizontalAdvance(name);
    }
    painter.setFont(item.font);
    QRect place = takePlace(width, gap);
    if (!before.isEmpty() && !isAltered) {
        draw(place, before, muted);
        place.setLeft(place.left() + metrics.horizontalAdvance(before));
    }
    draw(place, isAltered ? name : item.text, item.palette.color(QPalette::Text));

    if (hasDot) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(item.palette.color(QPalette::Link));
        painter.drawEllipse(QRectF(takePlace(dotSize, gap)).center(), dotSize / 2.0, dotSize / 2.0);
    }
    if (!marks.isEmpty()) {
        painter.setFont(small);
        const QString cut = painter.fontMetrics().elidedText(marks, Qt::ElideRight, end - x);
        const QString shown = cut.size() > firstMark.size() + 4 || cut == marks ? cut : firstMark;
        if (width = painter.fontMetrics().horizontalAdvance(shown); width <= end - x)
            draw(takePlace(width, gap), shown, muted);
        painter.setFont(item.font);
    }
    if (isInCompactTree(item.widget)) {
        const KeyLease lease = index.data(KeyTreeModel::LeaseRole).toLongLong();
        if ((lease.idIfKnown() != 0 || timeLeft(index)) && clockSize <= end - x)
            paintIcon(painter, takePlace(clockSize, gap), Glyph::Clock, muted);
        const QString value = metrics.elidedText(shortValue(index), Qt::ElideRight, end - x);
        if (!value.isEmpty() && value != u"…")
            draw(takePlace(metrics.horizontalAdvance(value), 0), value, muted);
    }
    painter.restore();
}

QString KeyTreeDelegate::stateText(const QModelIndex &index)
{
    QStringList parts;
    const bool isDirectory = index.data(KeyTreeModel::IsDirectoryRole).toBool();
    if (index.data(KeyTreeModel::StagedRole).toInt() == KeyTreeModel::StagedCreation)
        return isDirectory ? tr("new folder, staged and not written yet")
                           : tr("new key, staged and not written yet");
    if (const ValueLine line = valueLineOf(index); !line.object.isEmpty())
        parts += line.object;
    if (isDirectory) {
        const qint64 count = index.data(KeyTreeModel::CountRole).toLongLong();
        parts += count == 1 ? tr("folder with 1 key") : tr("folder with %1 keys").arg(formatNumber(count));
    }
    if (hasSyntaxError(index))
        parts += tr("has a syntax error");
    if (index.data(KeyTreeModel::DraftRole).toBool())
        parts += isDirectory ? tr("contains an unsaved edit") : tr("has an unsaved edit");
    if (const int staged = index.data(KeyTreeModel::StagedRole).toInt())
        parts += isDirectory                              ? tr("contains a staged change")
                 : staged == KeyTreeModel::StagedDeletion ? tr("staged for deletion or rename")
                                                          : tr("has a staged change");
    if (index.data(KeyTreeModel::GoingRole).toBool())
        parts += tr("just deleted");
    else if (index.data(KeyTreeModel::RecentRole).toBool())
        parts += tr("just changed");
    if (const auto left = timeLeft(index); left && *left > 0)
        parts += tr("expires in %1, at %2")
                     .arg(timeLeftText(*left), formatExactTime(QDateTime::currentDateTime().addMSecs(*left)));
    else if (left)
        parts += tr("expired");
    if (const KeyLease lease = index.data(KeyTreeModel::LeaseRole).toLongLong(); lease != 0)
        parts += lease.isKnown() ? tr("on lease %1").arg(leaseText(lease.stored())) : tr("lease unknown");
    if (const QString mark = lockMark(index); !mark.isEmpty())
        parts += mark;
    if (const QString mark = index.data(KeyTreeModel::MarkRole).toString(); !mark.isEmpty())
        parts += mark;
    return parts.join(QStringLiteral(", "));
}

bool KeyTreeDelegate::helpEvent(QHelpEvent *event, QAbstractItemView *view,
                                const QStyleOptionViewItem &option, const QModelIndex &index)
{
    if (event->type() != QEvent::ToolTip || !index.isValid())
        return QStyledItemDelegate::helpEvent(event, view, option, index);
    const QModelIndex name = index.siblingAtColumn(KeyTreeModel::NameColumn);
    QString text = printable(name.data(KeyTreeModel::KeyBytesRole).toByteArray());
    if (text.size() > 1'000)
        text = text.left(1'000) + QChar(u'…');
    if (const QString value = cellText(index.siblingAtColumn(KeyTreeModel::ValueColumn));
        (index.column() == KeyTreeModel::ValueColumn || isInCompactTree(view)) && !value.isEmpty())
        text += QLatin1Char('\n') + value;
    const QString state = stateText(name);
    if (!state.isEmpty())
        text += QLatin1Char('\n') + state;
    const QString time =
        revisionTimeText(m_clock, index.siblingAtColumn(KeyTreeModel::RevisionColumn).data().toLongLong());
    if (!time.isEmpty())
        text += QLatin1Char('\n') + tr("changed %1").arg(time);
    QToolTip::showText(event->globalPos(), plainToolTip(text), view);
    return true;
}

} // namespace etcdscope
