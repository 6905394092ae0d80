// SPDX-License-Identifier: Apache-2.0
#include "ui/analysis/report/reportpreview.h"

#include "ui/text/format.h"
#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportprivacy.h"
#include "ui/widgets/style/palette.h"

#include <QColor>
#include <QFont>
#include <QImage>
#include <QPainter>
#include <QPalette>
#include <QScrollBar>
#include <QTextCursor>
#include <QTextDocument>
#include <QTextTable>
#include <QUrl>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <variant>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

class PreviewWriter final
{
public:
    explicit PreviewWriter(QTextEdit &view)
        : m_view(view)
        , m_cursor(view.document())
    {
        m_cursor.beginEditBlock();
    }
    ~PreviewWriter() { m_cursor.endEditBlock(); }
    Q_DISABLE_COPY_MOVE(PreviewWriter)

    void operator()(const ReportDocument::Heading &heading)
    {
        QTextCharFormat format;
        format.setFontWeight(QFont::Bold);
        format.setProperty(QTextFormat::FontSizeAdjustment, 3 - heading.level);
        beginBlock(heading.level == 1 ? 0 : 16);
        m_cursor.insertText(publishedText(heading.text), format);
    }

    void operator()(const ReportDocument::Paragraph &paragraph)
    {
        beginBlock(6);
        m_cursor.insertText(publishedText(paragraph.text), QTextCharFormat());
    }

    void operator()(const ReportDocument::Table &table)
    {
        constexpr qsizetype maxRows = 30; // Qt is slow to lay out a long table, and blocks meanwhile
        const int rows = int(std::min(table.rows.size(), maxRows));
        QTextTableFormat look;
        look.setWidth(QTextLength(QTextLength::PercentageLength, 100));
        look.setBorder(0);
        look.setCellSpacing(0);
        look.setCellPadding(3);
        look.setTopMargin(6);
        look.setBottomMargin(12);
        QTextTable *const grid = m_cursor.insertTable(rows + 1, int(table.columns.size()), look);
        for (int row = -1; row < rows; ++row) {
            for (int i = 0; i < grid->columns(); ++i) {
                const ReportDocument::Column &column = table.columns[size_t(i)];
                QTextTableCell cell = grid->cellAt(row + 1, i);
                QTextCharFormat ground = cell.format();
                ground.setBackground(m_view.palette().brush(row < 0        ? QPalette::Window
                                                            : row % 2 == 1 ? QPalette::AlternateBase
                                                                           : QPalette::Base));
                cell.setFormat(ground);
                QTextBlockFormat block;
                block.setAlignment(column.isNumber ? Qt::AlignRight : Qt::AlignLeft);
                if (i > 0 && !column.isNumber && table.columns[size_t(i) - 1].isNumber)
                    block.setLeftMargin(12);
                QTextCharFormat format;
                format.setForeground(colourOf(row < 0  ? Ink::Muted
                                              : i == 0 ? table.inks.value(row)
                                                       : Ink::Text));
                QTextCursor cursor = cell.firstCursorPosition();
                cursor.setBlockFormat(block);
                cursor.insertText(publishedText(row < 0 ? column.title : table.rows[row][i]), format);
            }
        }
        m_cursor.movePosition(QTextCursor::End);
        if (rows < table.rows.size())
            (*this)(ReportDocument::Paragraph{
                ReportPreview::tr(
                    "The file has all %1 rows of this table. The preview of Markdown shows them.")
                    .arg(formatNumber(table.rows.size()))});
    }

    void operator()(const ReportDocument::Drawing &drawing)
    {
        const int room = std::max(m_view.width() - 56, 320);
        const double zoom = std::min(1.0, double(room) / drawing.size.width());
        const double scale = zoom * m_view.devicePixelRatioF();
        QImage image(drawing.size * scale, QImage::Format_RGB32);
        image.fill(m_view.palette().color(QPalette::Base));
        QPainter painter(&image);
        painter.scale(scale, scale);
        for (const ReportDocument::Shape &shape : drawing.shapes)
            paint(painter, shape);
        painter.end();

        QTextImageFormat format;
        format.setName(u"drawing%1"_s.arg(++m_drawings));
        format.setWidth(drawing.size.width() * zoom);
        format.setHeight(drawing.size.height() * zoom);
        m_view.document()->addResource(QTextDocument::ImageResource, QUrl(format.name()), image);
        beginBlock(6);
        m_cursor.insertImage(format);
    }

private:
    using Ink = ReportDocument::Ink;

    void beginBlock(int margin)
    {
        QTextBlockFormat format;
        format.setTopMargin(margin);
        m_cursor.atBlockStart() ? m_cursor.setBlockFormat(format) : m_cursor.insertBlock(format);
    }

    [[nodiscard]] QColor colourOf(Ink ink) const
    {
        const QPalette &palette = m_view.palette();
        const QColor ground = palette.color(QPalette::Base);
        switch (ink) {
        case Ink::Text:
            return palette.color(QPalette::Text);
        case Ink::Muted:
            return toneText(palette, Tone::Muted);
        case Ink::Grid:
            return blended(ground, palette.color(QPalette::Text), 0.18);
        case Ink::Ground:
            return ground;
        case Ink::Good:
            return toneText(palette, Tone::Good);
        case Ink::Warning:
            return toneText(palette, Tone::Warning);
        case Ink::Critical:
            return toneText(palette, Tone::Error);
        default:
            constexpr std::array<QRgb, 5> lines{0x1a5fc0, 0xc2571a, 0x1d8a6a, 0x8a4fb0, 0x6b7380};
            return readable(QColor(lines.at(size_t(ink) - size_t(Ink::Line1))), ground);
        }
    }

    void paint(QPainter &painter, const ReportDocument::Shape &shape) const
    {
        using enum ReportDocument::Shape::Kind;
        const QColor colour = colourOf(shape.ink);
        if (shape.kind == Area || shape.kind == Hatching) {
            painter.setRenderHint(QPainter::Antialiasing, shape.kind == Area);
            painter.setPen(Qt::NoPen);
            painter.setBrush(QBrush(colour, shape.kind == Area ? Qt::SolidPattern : Qt::BDiagPattern));
            return painter.drawPolygon(shape.points);
        }
        // The pen is 1 px wide, because Qt draws with a wider pen many times more slowly.
        QPen pen(colour, 1,
                 shape.kind == DashedLine   ? Qt::DashLine
                 : shape.kind == DottedLine ? Qt::DotLine
                                            : Qt::SolidLine);
        pen.setCosmetic(true);
        painter.setPen(pen);
        painter.setRenderHint(QPainter::Antialiasing);
        if (shape.kind == Line || pen.style() != Qt::SolidLine)
            return painter.drawPolyline(shape.points);
        QFont font = m_view.font();
        font.setPixelSize(ReportDocument::Drawing::textSize);
        font.setBold(shape.kind == BoldText);
        painter.setFont(font);
        const QString text = publishedText(shape.text);
        const double share = shape.kind == RightText ? 1 : shape.kind == CentredText ? 0.5 : 0;
        painter.drawText(
            shape.points.value(0) - QPointF(share * painter.fontMetrics().horizontalAdvance(text), 0), text);
    }

    QTextEdit &m_view;
    QTextCursor m_cursor;
    int m_drawings = 0;
};

} // namespace

ReportPreview::ReportPreview(QWidget *parent)
    : QTextEdit(parent)
{
    setObjectName(u"reportPreview"_s);
    setAccessibleName(tr("Preview"));
    setUndoRedoEnabled(false);
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    document()->setDocumentMargin(12);
    connect(&m_adding, &QTimer::timeout, this, &ReportPreview::appendNextChunk);
}

void ReportPreview::showDocument(const ReportDocument &report)
{
    // Keep the scroll position, so that the user sees how the "Key names" option changes the same passage.
    const int place = std::exchange(m_showsSource, false) ? 0 : verticalScrollBar()->value();
    m_adding.stop();
    clear();
    document()->setDefaultFont(font());
    {
        PreviewWriter writer(*this);
        for (const auto &block : report.blocks)
            std::visit(writer, block);
    }
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(place);
}

void ReportPreview::showSource(const QString &text)
{
    const int place = std::exchange(m_showsSource, true) ? verticalScrollBar()->value() : 0;
    clear();
    setCurrentCharFormat({});
    document()->setDefaultFont(monospaceFont());
    m_rest = text;
    appendNextChunk();
    moveCursor(QTextCursor::Start);
    verticalScrollBar()->setValue(place);
}

void ReportPreview::appendNextChunk()
{
    constexpr qsizetype pieceSize = 16'000;
    const qsizetype lineEnd = m_rest.indexOf(u'\n', pieceSize);
    const qsizetype size = lineEnd < 0 ? m_rest.size() : lineEnd + 1;
    QTextCursor cursor(document());
    cursor.movePosition(QTextCursor::End);
    cursor.insertText(m_rest.left(size));
    m_rest.remove(0, size);
    m_rest.isEmpty() ? m_adding.stop() : m_adding.start(0);
}

} // namespace etcdscope
