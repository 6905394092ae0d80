// SPDX-License-Identifier: Apache-2.0
#include "ui/keytree/keytreedelegate.h"

#include "core/base/printable.h"
#include "core/base/steadytime.h"
#include "core/models/keytreemodel.h"
#include "core/store/lockrecipe.h"
#include "core/tables/slots.h"
#include "ui/keytree/keytreeview.h"
#include "ui/text/format.h"
#include "ui/text/keytext.h"
#include "ui/text/storetext.h"
#include "ui/values/linetext.h"
#include "ui/widgets/framerow.h"
#include "ui/widgets/interfacefont.h"
#include "ui/widgets/palette.h"
#include "ui/widgets/plaintext.h"
#include "ui/widgets/textdirection.h"
#include "ui/workspace/clocktext.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QDateTime>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <utility>

namespace etcdscope {

namespace {

constexpr int gap = 8; // between a name and what stands behind it
constexpr int dotSize = 8;
constexpr int clockSize = 11;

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

bool hasSyntaxError(const QModelIndex &index)
{
    return index.siblingAtColumn(KeyTreeModel::ValueColumn).data().value<ValueLine>().hasSyntaxError;
}

} // namespace

KeyTreeDelegate::KeyTreeDelegate(QObject *parent)
    : QStyledItemDelegate(parent)
{
}

QSize KeyTreeDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    return {QStyledItemDelegate::sizeHint(option, index).width(), listRowHeight(option.fontMetrics)};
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
    } else {
        option->textElideMode = Qt::ElideMiddle;
        if (index.data(KeyTreeModel::DraftRole).toBool()) {
            option->features |= QStyleOptionViewItem::HasDecoration;
            option->icon = draftIcon(*option);
            option->decorationSize = QSize(dotSize, dotSize);
            option->decorationPosition = QStyleOptionViewItem::Right;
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
    const auto *const tree = qobject_cast<const KeyTreeView *>(item.widget);
    const QString before =
        tree && index.column() == KeyTreeModel::NameColumn ? tree->namesBefore(index) : QString();
    const bool isOpen = option.state & QStyle::State_Open; // the key itself is to be seen then
    const bool hasDraft = item.features & QStyleOptionViewItem::HasDecoration && !isOpen;
    item.features.setFlag(QStyleOptionViewItem::HasDecoration, false);
    const QString behind = index.column() == KeyTreeModel::NameColumn ? textBehindName(index) : QString();
    if (behind.isEmpty() && !hasDraft && before.isEmpty())
        (item.widget ? item.widget->style() : QApplication::style())
            ->drawControl(QStyle::CE_ItemViewItem, &item, painter, item.widget);
    else
        paintName(*painter, item, before, behind, hasDraft);
    if (index.column() == KeyTreeModel::ExpiresColumn && !item.text.isEmpty())
        paintClock(*painter, item);
}

/// In front of a time.
void KeyTreeDelegate::paintClock(QPainter &painter, const QStyleOptionViewItem &item)
{
    const QStyle *const style = item.widget ? item.widget->style() : QApplication::style();
    const QRect text = style->subElementRect(QStyle::SE_ItemViewItemText, &item, item.widget);
    const int width = QFontMetrics(item.font).horizontalAdvance(item.text) + gap;
    QRect free = item.rect; // the clock may stand closer to the edge than text
    if (item.direction == Qt::RightToLeft)
        free.setLeft(text.left() + width);
    else
        free.setRight(text.right() - width);
    if (free.width() < clockSize)
        return;
    const QRectF area = QStyle::alignedRect(item.direction, Qt::AlignRight | Qt::AlignVCenter,
                                            QSize(clockSize, clockSize), free);
    const QPointF centre = area.center();
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(item.palette.color(QPalette::Text), 1.1));
    painter.drawEllipse(area.adjusted(0.5, 0.5, -0.5, -0.5));
    painter.drawPolyline(QPolygonF({centre - QPointF(0, 2.5), centre, centre + QPointF(2, 1)}));
    painter.restore();
}

/// The name is cut when there is no room, what stands behind it is not. `before` are the names of directories
/// that share the row.
void KeyTreeDelegate::paintName(QPainter &painter, QStyleOptionViewItem &item, const QString &before,
                                const QString &count, bool hasDraft)
{
    const QStyle *const style = item.widget ? item.widget->style() : QApplication::style();
    const int margin = style->pixelMetric(QStyle::PM_FocusFrameHMargin, &item, item.widget) + 1;
    QFont small = interfaceFont(item.widget);
    small.setPointSizeF(item.font.pointSizeF() * 8 / 9);
    const QFontMetrics metrics(item.font);
    const QString name = item.text;
    const QString whole = before + name;
    // The name goes before the marks that follow the count.
    const QFontMetrics smallMetrics(small);
    const QString first = count.section(QStringLiteral(" · "), 0, 0);
    const int room = item.rect.width() - 2 * margin - gap - metrics.horizontalAdvance(whole) -
                     (hasDraft ? gap + dotSize : 0);
    const QString cut = smallMetrics.elidedText(count, Qt::ElideRight, room);
    const QString shown = cut.size() > first.size() + 4 || cut == count ? cut : first;
    const int countWidth = shown.isEmpty() ? 0 : gap + smallMetrics.horizontalAdvance(shown);
    const int behind = countWidth + (hasDraft ? gap + dotSize : 0);
    const QString text =
        metrics.elidedText(whole, item.textElideMode, std::max(item.rect.width() - 2 * margin - behind, 0));
    const bool isInParts = !before.isEmpty() && text == whole;
    item.text = isInParts ? QString() : text;
    const QIcon dot = std::exchange(item.icon, {}); // the style would paint it into an empty rectangle
    style->drawControl(QStyle::CE_ItemViewItem, &item, &painter, item.widget);

    const int left = item.rect.left() + margin + metrics.horizontalAdvance(text) + gap;
    const auto place = [&item](int x, int width) {
        return QStyle::visualRect(item.direction, item.rect,
                                  QRect(x, item.rect.top(), width, item.rect.height()));
    };
    painter.save();
    painter.setClipRect(item.rect, Qt::IntersectClip);
    if (isInParts) {
        const QRect both = place(item.rect.left() + margin, metrics.horizontalAdvance(whole));
        const int width = metrics.horizontalAdvance(before);
        painter.setFont(item.font);
        painter.setPen(behindName(item));
        drawInOwnDirection(painter, both, Qt::AlignVCenter | Qt::AlignLeft | Qt::AlignAbsolute, before);
        painter.setPen(item.palette.color(QPalette::Text));
        drawInOwnDirection(painter, both.adjusted(width, 0, 1, 0),
                           Qt::AlignVCenter | Qt::AlignLeft | Qt::AlignAbsolute, name);
    }
    if (!count.isEmpty()) {
        painter.setFont(small);
        painter.setPen(behindName(item));
        drawInOwnDirection(painter, place(left, countWidth - gap), Qt::AlignCenter, shown);
    }
    if (hasDraft) {
        dot.paint(&painter, place(left + countWidth, dotSize));
    }
    painter.restore();
}

const QIcon &KeyTreeDelegate::draftIcon(const QStyleOptionViewItem &option) const
{
    if (m_draftIconKey == option.palette.cacheKey() && !m_draftIcon.isNull())
        return m_draftIcon;
    m_draftIconKey = option.palette.cacheKey();
    const auto dot = [&option](const QColor &colour) {
        const qreal ratio = option.widget ? option.widget->devicePixelRatioF() : 1;
        QPixmap pixmap(QSize(dotSize, dotSize) * ratio);
        pixmap.setDevicePixelRatio(ratio);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(colour);
        painter.drawEllipse(QRectF(0, 0, dotSize, dotSize));
        painter.end();
        return pixmap;
    };
    m_draftIcon = QIcon(dot(option.palette.color(QPalette::Link)));
    return m_draftIcon;
}

QString KeyTreeDelegate::stateText(const QModelIndex &index)
{
    QStringList parts;
    const bool isDirectory = index.data(KeyTreeModel::IsDirectoryRole).toBool();
    if (index.data(KeyTreeModel::StagedRole).toInt() == KeyTreeModel::StagedCreation)
        return isDirectory ? tr("new folder, staged and not written yet")
                           : tr("new key, staged and not written yet");
    if (const auto line = index.siblingAtColumn(KeyTreeModel::ValueColumn).data().value<ValueLine>();
        !line.object.isEmpty())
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
    if (const QString value = cellText(index);
        index.column() == KeyTreeModel::ValueColumn && !value.isEmpty())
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
