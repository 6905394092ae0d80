// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QPointF>
#include <QSize>
#include <QString>
#include <QStringList>

#include <variant>
#include <vector>

namespace etcdscope {

/// The content of a report, independent of the output format. Its texts are unescaped and may contain any
/// character, so each format's writer must pass them through publishedText() and then escape them.
struct ReportDocument
{
    /// The role of a colour. Each output format chooses the actual colour.
    enum class Ink { Text, Muted, Grid, Ground, Good, Warning, Critical, Line1, Line2, Line3, Line4, Line5 };

    struct Heading
    {
        int level = 1;
        QString text = {};
        Ink ink = Ink::Text;
    };
    struct Paragraph
    {
        QString text = {};
    };
    struct Column
    {
        QString title = {};
        bool isNumber = false;
        bool isProse = false; ///< the column gets the width that the other columns leave
    };
    struct Table
    {
        std::vector<Column> columns = {};
        QList<QStringList> rows = {}; ///< each has a cell for every column
        QList<Ink> inks = {};         ///< the colour of each row; may be empty
    };
    /// One element of a drawing. Its points are in pixels from the top left corner.
    struct Shape
    {
        enum class Kind {
            Line,
            DashedLine,
            DottedLine,
            Area,
            Hatching,
            // The text kinds below have a single point: the anchor on the text's baseline.
            Text,
            BoldText,
            CentredText,
            RightText,
        };

        Kind kind = Kind::Line;
        Ink ink = Ink::Text;
        QList<QPointF> points = {};
        QString text = {}; ///< the text to draw; for a line or an Area, the tooltip
    };
    struct Drawing
    {
        static constexpr int textSize = 12;

        QString title = {};
        QSize size = {};
        std::vector<Shape> shapes = {};
        Table inWords = {};       ///< replaces the drawing in a format without pictures
        QString description = {}; ///< if set, it is the text alternative instead of `title` and `inWords`
        bool keepsSize = false;   ///< false = stretch the drawing to the page width
    };

    void addHeading(int level, const QString &text, Ink ink = Ink::Text)
    {
        blocks.emplace_back(Heading{level, text, ink});
    }
    void addParagraph(const QString &text) { blocks.emplace_back(Paragraph{text}); }
    void addTable(const Table &table) { blocks.emplace_back(table); }

    std::vector<std::variant<Heading, Paragraph, Table, Drawing>> blocks = {};
};

} // namespace etcdscope
