// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/style/glyphs.h"

#include "ui/widgets/style/palette.h"

#include <QApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPalette>

#include <algorithm>
#include <optional>

namespace etcdscope {

namespace {

QPainterPath strokes(std::initializer_list<std::initializer_list<QPointF>> lines)
{
    QPainterPath path;
    for (const auto &points : lines)
        path.addPolygon(QList<QPointF>(points));
    return path;
}

QPainterPath keysPath()
{
    QPainterPath path; // a tree: a trunk with three branches
    path.addRect(1.5, 1.5, 5, 3);
    path.addPath(strokes({{{4, 4.5}, {4, 13}, {8.5, 13}}, {{4, 8}, {8.5, 8}}}));
    path.addRect(8.5, 6.5, 6, 3);
    path.addRect(8.5, 11.5, 6, 3);
    return path;
}

QPainterPath logPath()
{
    QPainterPath path; // lines of a page, each with its mark
    for (const double y : {3.5, 8.0, 12.5}) {
        path.moveTo(6, y);
        path.lineTo(14.5, y);
        path.addEllipse(QPointF(2.5, y), 0.9, 0.9);
    }
    return path;
}

/// A body, its keyhole, and a shackle that is closed or swung out to the right.
QPainterPath lockPath(bool isClosed)
{
    const double body = isClosed ? 3 : 1.2;
    const double shackle = isClosed ? 5 : 8.7;
    QPainterPath path;
    path.addRoundedRect(body, 7.5, 10, 7, 1, 1);
    path.moveTo(body + 5, 10);
    path.lineTo(body + 5, 12);
    path.moveTo(shackle, 7.5);
    path.lineTo(shackle, 5);
    path.arcTo(shackle, 1.8, 6, 6, 180, -180);
    path.lineTo(shackle + 6, isClosed ? 7.5 : 6);
    return path;
}

QPainterPath clockPath()
{
    QPainterPath path;
    path.addEllipse(QPointF(8, 8), 6.3, 6.3);
    path.addPolygon(QPolygonF({{8, 4.5}, {8, 8.3}, {10.6, 9.8}}));
    return path;
}

/// A pie with one quarter pulled out.
QPainterPath usagePath()
{
    QPainterPath path;
    path.moveTo(7, 9);
    path.arcTo(QRectF(1.8, 3.8, 10.4, 10.4), 90, 270);
    path.closeSubpath();
    path.moveTo(9.3, 6.7);
    path.arcTo(QRectF(4.4, 1.8, 9.8, 9.8), 0, 90);
    path.closeSubpath();
    return path;
}

QPainterPath clusterPath()
{
    QPainterPath path;
    for (const QPointF &centre : {QPointF(8, 3.5), QPointF(3.3, 12.3), QPointF(12.7, 12.3)})
        path.addEllipse(centre, 2.1, 2.1);
    path.addPath(strokes({{{7, 5.4}, {4.3, 10.4}}, {{9, 5.4}, {11.7, 10.4}}, {{5.4, 12.3}, {10.6, 12.3}}}));
    return path;
}

QPainterPath userPath()
{
    QPainterPath path;
    path.addEllipse(QPointF(8, 4.8), 2.9, 2.9);
    path.moveTo(13.5, 14.3);
    path.arcTo(2.5, 9.6, 11, 9.4, 0, 180);
    return path;
}

QPainterPath searchPath()
{
    QPainterPath path;
    path.addEllipse(QPointF(6.7, 6.7), 4.4, 4.4);
    path.moveTo(10, 10);
    path.lineTo(14, 14);
    return path;
}

QPainterPath copyPath()
{
    QPainterPath path; // a sheet before another
    path.addRoundedRect(5.5, 5.5, 8.5, 8.5, 1, 1);
    path.moveTo(3.5, 10.5);
    path.lineTo(3, 10.5);
    path.arcTo(2, 8.5, 2, 2, 270, -90);
    path.lineTo(2, 3);
    path.arcTo(2, 2, 2, 2, 180, -90);
    path.lineTo(9.5, 2);
    path.arcTo(8.5, 2, 2, 2, 90, -90);
    path.lineTo(10.5, 3.5);
    return path;
}

QPainterPath dotsPath()
{
    QPainterPath path;
    for (const double x : {3.2, 8.0, 12.8})
        path.addEllipse(QPointF(x, 8), 0.6, 0.6);
    return path;
}

/// A stroke and a dot: `i` or, the other way round, `!`.
void addMark(QPainterPath &path, double strokeFrom, double strokeTo, double dot)
{
    path.moveTo(8, strokeFrom);
    path.lineTo(8, strokeTo);
    path.moveTo(8, dot);
    path.lineTo(8, dot + 0.01); // with its round ends a dot at every size
}

QPainterPath informationPath()
{
    QPainterPath path;
    path.addEllipse(QPointF(8, 8), 6.2, 6.2);
    addMark(path, 7.6, 11, 5);
    return path;
}

QPainterPath warningPath()
{
    QPainterPath path = strokes({{{8, 2}, {14.6, 13.6}, {1.4, 13.6}, {8, 2}}});
    addMark(path, 6.4, 9.4, 11.4);
    return path;
}

QPainterPath errorPath()
{
    QPainterPath path; // eight corners, like the sign at a crossing
    path.addPolygon(QPolygonF({{5.4, 1.8},
                               {10.6, 1.8},
                               {14.2, 5.4},
                               {14.2, 10.6},
                               {10.6, 14.2},
                               {5.4, 14.2},
                               {1.8, 10.6},
                               {1.8, 5.4},
                               {5.4, 1.8}}));
    addMark(path, 4.8, 8.6, 11.1);
    return path;
}

QPainterPath pathOf(Glyph glyph)
{
    switch (glyph) {
    case Glyph::Keys:
        return keysPath();
    case Glyph::Log:
        return logPath();
    case Glyph::Add:
        return strokes({{{8, 3}, {8, 13}}, {{3, 8}, {13, 8}}});
    case Glyph::Close:
        return strokes({{{4, 4}, {12, 12}}, {{12, 4}, {4, 12}}});
    case Glyph::Playground:
        return strokes({{{4.5, 2.5}, {13, 8}, {4.5, 13.5}, {4.5, 2.5}}});
    case Glyph::Locked:
        return lockPath(true);
    case Glyph::Unlocked:
        return lockPath(false);
    case Glyph::Folder:
        return strokes({{{1.5, 13}, {1.5, 3.5}, {6, 3.5}, {7.5, 5.5}, {14.5, 5.5}, {14.5, 13}, {1.5, 13}}});
    case Glyph::File:
        return strokes({{{3.5, 1.5}, {9.5, 1.5}, {12.5, 4.5}, {12.5, 14.5}, {3.5, 14.5}, {3.5, 1.5}},
                        {{9.5, 1.5}, {9.5, 4.5}, {12.5, 4.5}}});
    case Glyph::Braces:
        return strokes({{{6, 2.5}, {4.5, 3}, {4.3, 7}, {2.5, 8}, {4.3, 9}, {4.5, 13}, {6, 13.5}},
                        {{10, 2.5}, {11.5, 3}, {11.7, 7}, {13.5, 8}, {11.7, 9}, {11.5, 13}, {10, 13.5}}});
    case Glyph::Lines:
        return strokes({{{2.5, 4}, {13.5, 4}}, {{2.5, 8}, {13.5, 8}}, {{2.5, 12}, {9.5, 12}}});
    case Glyph::Plug: {
        QPainterPath plug = strokes({{{6, 1.5}, {6, 4.5}}, {{10, 1.5}, {10, 4.5}}, {{8, 11.5}, {8, 14.5}}});
        plug.moveTo(3.5, 4.5);
        plug.arcTo(3.5, 2.5, 9, 9, 180, 180);
        plug.lineTo(12.5, 4.5);
        plug.closeSubpath();
        return plug;
    }
    case Glyph::Refresh: {
        QPainterPath arrow = strokes({{{13.6, 2.7}, {13.3, 6}, {10, 5.8}}});
        arrow.arcMoveTo(2.3, 2.3, 11.4, 11.4, 20);
        arrow.arcTo(2.3, 2.3, 11.4, 11.4, 20, 315);
        return arrow;
    }
    case Glyph::Search:
        return searchPath();
    case Glyph::GoTo:
        return strokes({{{2.5, 8}, {13.5, 8}}, {{9.5, 4}, {13.5, 8}, {9.5, 12}}});
    case Glyph::Copy:
        return copyPath();
    case Glyph::Clock:
        return clockPath();
    case Glyph::Flag:
        return strokes({{{3.5, 14.5}, {3.5, 2}, {13, 2}, {10.5, 5.5}, {13, 9}, {3.5, 9}}});
    case Glyph::Cluster:
        return clusterPath();
    case Glyph::Usage:
        return usagePath();
    case Glyph::Star:
        return strokes({{{8, 2},
                         {9.9, 6},
                         {14.2, 6.5},
                         {11, 9.5},
                         {11.8, 13.8},
                         {8, 11.7},
                         {4.2, 13.8},
                         {5, 9.5},
                         {1.8, 6.5},
                         {6.1, 6},
                         {8, 2}}});
    case Glyph::Transfer:
        return strokes({{{2, 5}, {14, 5}},
                        {{11, 2}, {14, 5}, {11, 8}},
                        {{14, 11}, {2, 11}},
                        {{5, 8}, {2, 11}, {5, 14}}});
    case Glyph::Columns:
        return strokes(
            {{{2, 3}, {14, 3}, {14, 13}, {2, 13}, {2, 3}}, {{6, 3}, {6, 13}}, {{10, 3}, {10, 13}}});
    case Glyph::Hourglass:
        return strokes({{{3.5, 2}, {12.5, 2}},
                        {{3.5, 14}, {12.5, 14}},
                        {{5, 2}, {5, 4.8}, {11, 11.2}, {11, 14}},
                        {{11, 2}, {11, 4.8}, {5, 11.2}, {5, 14}}});
    case Glyph::Rising:
        return strokes({{{1.5, 12}, {6, 7}, {9, 10}, {14.5, 4.5}}, {{10.5, 4.5}, {14.5, 4.5}, {14.5, 8.5}}});
    case Glyph::Check:
        return strokes({{{3, 8.5}, {6.5, 12}, {13, 4}}});
    case Glyph::ArrowLeft:
        return strokes({{{13, 8}, {3, 8}}, {{7, 4}, {3, 8}, {7, 12}}});
    case Glyph::ArrowRight:
        return strokes({{{3, 8}, {13, 8}}, {{9, 4}, {13, 8}, {9, 12}}});
    case Glyph::Download:
        return strokes({{{8, 2}, {8, 10}},
                        {{4.8, 7}, {8, 10.2}, {11.2, 7}},
                        {{2.5, 11}, {2.5, 14}, {13.5, 14}, {13.5, 11}}});
    case Glyph::Watch: {
        QPainterPath eye({1, 8});
        eye.cubicTo({4, 2}, {12, 2}, {15, 8});
        eye.cubicTo({12, 14}, {4, 14}, {1, 8});
        eye.addEllipse(QPointF(8, 8), 2, 2);
        return eye;
    }
    case Glyph::History: {
        QPainterPath clock =
            strokes({{{2.2, 2.5}, {2.4, 5.8}, {5.7, 5.6}}, {{8.3, 5}, {8.3, 8.3}, {10.5, 9.6}}});
        clock.arcMoveTo(2.3, 2, 12, 12, 160);
        clock.arcTo(2.3, 2, 12, 12, 160, -325);
        return clock;
    }
    case Glyph::Changes:
        return strokes({{{1.5, 4.5}, {6.5, 4.5}},
                        {{4, 2}, {4, 7}},
                        {{1.5, 12}, {6.5, 12}},
                        {{9.5, 3}, {14.5, 3}},
                        {{9.5, 6}, {13, 6}},
                        {{9.5, 10.5}, {14.5, 10.5}},
                        {{9.5, 13.5}, {13, 13.5}}});
    case Glyph::Undo:
        return strokes({{{5.5, 3}, {2.5, 6}, {5.5, 9}},
                        {{2.5, 6}, {10, 6}, {12.5, 7}, {13.5, 9.5}, {12.5, 12}, {10, 13}, {6.5, 13}}});
    case Glyph::Remove:
        return strokes({{{3, 8}, {13, 8}}});
    case Glyph::Edit:
        return strokes({{{3, 9}, {4.5, 7}, {6.3, 6.8}, {9.7, 9.2}, {11.5, 9}, {13, 7}}});
    case Glyph::Compact:
        return strokes(
            {{{2, 8}, {14, 8}}, {{5, 2.5}, {8, 5.5}, {11, 2.5}}, {{5, 13.5}, {8, 10.5}, {11, 13.5}}});
    case Glyph::Defragment:
        return strokes({{{2, 3}, {14, 3}}, {{2, 6.3}, {11, 6.3}}, {{2, 9.7}, {8, 9.7}}, {{2, 13}, {5, 13}}});
    case Glyph::Bell:
        return strokes({{{2.5, 12},
                         {4, 10},
                         {4, 5.5},
                         {5.5, 3},
                         {8, 2},
                         {10.5, 3},
                         {12, 5.5},
                         {12, 10},
                         {13.5, 12},
                         {2.5, 12}},
                        {{7, 14.3}, {9, 14.3}}});
    case Glyph::Shield:
        return strokes({{{8, 1.8},
                         {13.3, 3.6},
                         {13.3, 8.5},
                         {11.5, 12},
                         {8, 14.4},
                         {4.5, 12},
                         {2.7, 8.5},
                         {2.7, 3.6},
                         {8, 1.8}}});
    case Glyph::User:
        return userPath();
    case Glyph::More:
        return dotsPath();
    case Glyph::Information:
        return informationPath();
    case Glyph::Warning:
        return warningPath();
    case Glyph::Error:
        return errorPath();
    }
    return {};
}

std::optional<Tone> toneOf(Glyph glyph)
{
    switch (glyph) {
    case Glyph::Information:
        return Tone::Information;
    case Glyph::Warning:
        return Tone::Warning;
    case Glyph::Error:
        return Tone::Error;
    default:
        return std::nullopt;
    }
}

QColor colourFor(std::optional<Tone> tone, QIcon::Mode mode)
{
    const QPalette palette = QGuiApplication::palette();
    if (tone)
        return toneText(palette, *tone, QPalette::Window);
    switch (mode) {
    case QIcon::Disabled:
        return palette.color(QPalette::Disabled, QPalette::WindowText);
    case QIcon::Selected:
        return QApplication::palette("QAbstractItemView").color(QPalette::Active, QPalette::HighlightedText);
    case QIcon::Normal:
    case QIcon::Active:
        break;
    }
    return palette.color(QPalette::Active, QPalette::WindowText);
}

class GlyphEngine final : public QIconEngine
{
public:
    GlyphEngine(Glyph glyph, std::optional<Tone> tone)
        : m_glyph(glyph)
        , m_tone(tone)
    {
    }

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State) override
    {
        paintGlyph(*painter, rect, m_glyph, colourFor(m_tone, mode));
    }

    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State state) override
    {
        QPixmap pixmap(size);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        paint(&painter, QRect(QPoint(0, 0), size), mode, state);
        return pixmap;
    }

    [[nodiscard]] QIconEngine *clone() const override { return new GlyphEngine(m_glyph, m_tone); }

private:
    const Glyph m_glyph;
    const std::optional<Tone> m_tone; // else the colour of text
};

} // namespace

QIcon glyphIcon(Glyph glyph)
{
    return QIcon(new GlyphEngine(glyph, toneOf(glyph)));
}

QIcon glyphIcon(Glyph glyph, Tone tone)
{
    return QIcon(new GlyphEngine(glyph, tone));
}

void paintGlyph(QPainter &painter, const QRectF &place, Glyph glyph, const QColor &colour)
{
    const double side = std::min(place.width(), place.height());
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(place.x() + (place.width() - side) / 2, place.y() + (place.height() - side) / 2);
    painter.scale(side / 16, side / 16);
    painter.setPen(QPen(colour, 1.3, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(pathOf(glyph));
    painter.restore();
}

} // namespace etcdscope
