// SPDX-License-Identifier: Apache-2.0
#include "ui/connections/list/profiledelegate.h"

#include "ui/connections/environmentchip.h"
#include "ui/connections/list/profiletreemodel.h"
#include "ui/text/connections/profiletext.h"
#include "ui/widgets/lists/listcell.h"
#include "ui/widgets/statusdot.h"
#include "ui/widgets/style/glyphs.h"
#include "ui/widgets/style/palette.h"
#include "ui/widgets/textdirection.h"

#include <QPainter>
#include <QStyle>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

constexpr int gap = 6;
constexpr int iconSide = 14;
constexpr int dotSide = 9;

/// Paints the parts of one cell from left to right, in one line or two.
class CellPainter final
{
public:
    CellPainter(QPainter &painter, const QStyleOptionViewItem &option, int indent)
        : m_painter(painter)
        , m_option(option)
        , m_rest(option.rect.adjusted(indent, 3, -gap, -4))
    {
    }

    void heading(const QString &title, int count)
    {
        const QRectF place = takeMark(8, ProfileDelegate::padding);
        const QPointF centre = place.center();
        const double way = m_option.direction == Qt::RightToLeft ? -1 : 1;
        const QPolygonF arrow = m_option.state & QStyle::State_Open
                                    ? QPolygonF({{-4, -2}, {4, -2}, {0, 2.5}})
                                    : QPolygonF({{-2 * way, -4}, {-2 * way, 4}, {2.5 * way, 0}});
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(colourOf(Tone::Muted));
        m_painter.drawPolygon(arrow.translated(centre));
        write(m_rest, title, m_option.font, colourOf({}));
        write(m_rest, QString::number(count), smallFont(), colourOf(Tone::Muted));
    }

    void connection(const Profile &profile)
    {
        const QString title = profileTitle(profile);
        const QString place = profilePlace(profile);
        QRect line = firstLine(place == title ? QString() : place);
        const int chip = environmentChipWidth(profile.environment, m_option.font);
        const int signs = (chip > 0 ? chip + gap : 0) + (profile.readOnly ? iconSide + gap : 0);
        const int end = line.right();
        line.setWidth(std::max(40, line.width() - signs));
        write(line, title, boldFont(m_option.font), colourOf({}));
        line.setRight(end);
        if (chip > 0) {
            paintEnvironmentChip(m_painter,
                                 placed(take(line, {chip, m_option.fontMetrics.height()}, chip + gap)),
                                 profile.environment, m_option.font);
        }
        if (profile.readOnly)
            paintGlyph(m_painter, placed(take(line, {iconSide, iconSide}, 0)), Glyph::Locked,
                       colourOf(Tone::Muted));
    }

    void recent(const RecentItem &item)
    {
        const bool isAddress = item.kind == RecentItem::Kind::Address;
        if (!isAddress)
            paintGlyph(m_painter, takeMark(iconSide),
                       item.kind == RecentItem::Kind::File ? Glyph::File : Glyph::Folder,
                       colourOf(Tone::Muted));
        QRect line = firstLine(item.second);
        write(line, item.title, isAddress ? boldFont(m_option.font) : m_option.font, colourOf({}),
              Qt::ElideMiddle);
    }

    void health(const RowStatus &status, bool withSeen)
    {
        using Mark = RowStatus::Mark;
        const QRectF place = takeMark(iconSide);
        const bool isBad = status.mark == Mark::Warning || status.mark == Mark::Critical;
        std::optional<Tone> tone = Tone::Muted;
        if (isBad) {
            const bool isCritical = status.mark == Mark::Critical;
            tone = isCritical ? Tone::Error : Tone::Warning;
            paintGlyph(m_painter, place, isCritical ? Glyph::Error : Glyph::Warning, colourOf(tone));
        } else if (status.mark != Mark::None) {
            constexpr double inset = (iconSide - dotSide) / 2.0;
            StatusDot::paintShape(m_painter, place.adjusted(inset, inset, -inset, -inset),
                                  status.mark == Mark::Well       ? StatusDot::State::Live
                                  : status.mark == Mark::Checking ? StatusDot::State::Working
                                                                  : StatusDot::State::Idle,
                                  m_option.palette);
            if (status.mark == Mark::Well)
                tone.reset();
        }
        QStringList second{withSeen ? status.seen : QString(), status.facts};
        second.removeAll(QString());
        QRect line = firstLine(second.join(QStringLiteral(" · ")));
        write(line, status.health, isBad ? boldFont(m_option.font) : m_option.font, colourOf(tone));
    }

    void seen(const QString &text) { write(m_rest, text, m_option.font, colourOf(Tone::Muted)); }

    void work(const QStringList &lines)
    {
        if (lines.isEmpty())
            return;
        const QColor link =
            readable(m_option.palette.color(QPalette::Link), m_option.palette.color(behind()));
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(link);
        m_painter.drawEllipse(takeMark(8, ProfileDelegate::markWidth - 8));
        const int height = m_rest.height() / int(lines.size());
        for (int i = 0; i < lines.size(); ++i) {
            QRect line(m_rest.left(), m_rest.top() + i * height, m_rest.width(), height);
            write(line, lines[i], m_option.font, link);
        }
    }

private:
    [[nodiscard]] QPalette::ColorRole behind() const
    {
        return m_option.state & QStyle::State_Selected ? QPalette::Highlight : QPalette::Base;
    }

    [[nodiscard]] QColor colourOf(std::optional<Tone> tone) const
    {
        if (tone)
            return toneText(m_option.palette, *tone, behind());
        return m_option.palette.color(behind() == QPalette::Base ? QPalette::Text
                                                                 : QPalette::HighlightedText);
    }

    [[nodiscard]] QFont smallFont() const
    {
        QFont font = m_option.font;
        font.setPointSizeF(font.pointSizeF() * 8 / 9);
        return font;
    }

    [[nodiscard]] QRect placed(const QRect &rect) const
    {
        return QStyle::visualRect(m_option.direction, m_option.rect, rect);
    }

    /// Returns a place at the start of `line`, which then begins `advance` further on.
    static QRect take(QRect &line, const QSize &size, int advance)
    {
        const QRect place({line.left(), line.top() + (line.height() - size.height()) / 2}, size);
        line.setLeft(line.left() + advance);
        return place;
    }

    QRectF takeMark(int side, int advance = ProfileDelegate::markWidth)
    {
        return placed(take(m_rest, {side, side}, advance));
    }

    /// Writes the second line, if there is one, and returns the place of the first.
    QRect firstLine(const QString &second)
    {
        if (second.isEmpty())
            return m_rest;
        QRect lower = m_rest.adjusted(0, m_rest.height() / 2 + 1, 0, 0);
        write(lower, wholeFactsThatFit(second, QFontMetrics(smallFont()), lower.width()), smallFont(),
              colourOf(Tone::Muted));
        return m_rest.adjusted(0, 0, 0, -lower.height());
    }

    /// `line` then begins behind the text.
    void write(QRect &line, const QString &text, const QFont &font, const QColor &colour,
               Qt::TextElideMode cut = Qt::ElideRight)
    {
        const QFontMetrics metrics(font);
        const QString shown = metrics.elidedText(text, cut, line.width());
        m_painter.setFont(font);
        m_painter.setPen(colour);
        drawInOwnDirection(m_painter, placed(line), Qt::AlignVCenter | Qt::TextSingleLine, shown);
        line.setLeft(line.left() + metrics.horizontalAdvance(shown) + gap);
    }

    QPainter &m_painter;
    const QStyleOptionViewItem &m_option;
    QRect m_rest;
};

} // namespace

ProfileDelegate::ProfileDelegate(const ProfileTreeModel &model, QObject *parent)
    : QStyledItemDelegate(parent)
    , m_model(model)
{
}

/// A connection stands right below the arrow of its folder, so only subfolders are indented.
int ProfileDelegate::indentOf(const QModelIndex &index) const
{
    int depth = m_model.isHeading(index) ? 1 : 0;
    for (QModelIndex above = index.parent(); above.isValid(); above = above.parent())
        ++depth;
    return padding * std::max(depth, 1);
}

void ProfileDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                            const QModelIndex &index) const
{
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    CellPainter cell(*painter, option, index.column() == ProfileTreeModel::NameColumn ? indentOf(index) : 4);
    if (index.column() == ProfileTreeModel::HealthColumn)
        cell.health(m_model.statusAt(index), m_isSeenInHealth);
    else if (index.column() == ProfileTreeModel::SeenColumn)
        cell.seen(m_model.statusAt(index).seen);
    else if (index.column() == ProfileTreeModel::WorkColumn)
        cell.work(m_model.statusAt(index).work);
    else if (const Profile *profile = m_model.profileAt(index))
        cell.connection(*profile);
    else if (const RecentItem *item = m_model.recentAt(index))
        cell.recent(*item);
    else
        cell.heading(index.data().toString(), m_model.countAt(index));
    painter->restore();
}

QSize ProfileDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const int lines = m_model.isHeading(index) ? 1 : 2;
    return {160, lines * option.fontMetrics.height() + 12};
}

QWidget *ProfileDelegate::createEditor(QWidget *parent, const QStyleOptionViewItem &option,
                                       const QModelIndex &index) const
{
    QWidget *editor = QStyledItemDelegate::createEditor(parent, option, index);
    editor->setObjectName(QStringLiteral("connections.rename"));
    editor->setAccessibleName(tr("Name"));
    return editor;
}

} // namespace etcdscope
