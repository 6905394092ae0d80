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

/// What a report says, in no format. Every text is plain and may have any character, so a writer passes each
/// through publishedText() and then escapes it.
struct ReportDocument
{
    /// What a colour means. A writer chooses the colour.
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
        bool isProse = false; ///< takes the room that the others leave
    };
    struct Table
    {
        std::vector<Column> columns = {};
        QList<QStringList> rows = {}; ///< each has a cell for every column
        QList<Ink> inks = {};         ///< one for each row, or none
    };
    /// In pixels from the top left.
    struct Shape
    {
        enum class Kind {
            Line,
            DashedLine,
            DottedLine,
            Area,
            Hatching,
            // The one point is on the baseline.
            Text,
            BoldText,
            CentredText,
            RightText,
        };

        Kind kind = Kind::Line;
        Ink ink = Ink::Text;
        QList<QPointF> points = {};
        QString text = {}; ///< of a line or an Area: its tooltip
    };
    struct Drawing
    {
        static constexpr int textSize = 12;

        QString title = {};
        QSize size = {};
        std::vector<Shape> shapes = {};
        Table inWords = {};       ///< for a format without pictures
        QString description = {}; ///< in sentences, in place of both `title` and `inWords`
        bool keepsSize = false;   ///< otherwise it is stretched to the width of the page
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
