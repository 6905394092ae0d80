// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reporthtml.h"

#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportprivacy.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QPointF>
#include <QStringList>

#include <algorithm>
#include <array>
#include <cstddef>
#include <variant>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

// The colours are those of the program's own palettes. Print keeps the light ones.
constexpr const char *pageStyle = R"(
:root { --ground: #fff; --head: #f3f4f6; --text: #1c1f24; --muted: #59606c; --grid: #d9dce2; --good: #1a7040;
  --warning: #a86a00; --critical: #b3261e; --line1: #1a5fc0; --line2: #c2571a; --line3: #1d8a6a;
  --line4: #8a4fb0; --line5: #6b7380 }
@media screen and (prefers-color-scheme: dark) {
  :root { color-scheme: dark; --ground: #1a1c20; --head: #25282d; --text: #e4e6ea; --muted: #a3aab6;
    --grid: #383d45; --good: #74c893; --warning: #e6b55a; --critical: #ff958c; --line1: #86b5ff;
    --line2: #f0a878; --line3: #6fd0b0; --line4: #cda4ee; --line5: #a3aab6 } }
body { max-width: 1000px; margin: 32px auto 64px; padding: 0 20px; background: var(--ground);
  color: var(--text); font: 14px/1.5 system-ui, sans-serif }
h1 { font-size: 24px; margin: 0 0 12px; padding-left: 12px; border-left: 6px solid var(--ink) }
h2 { font-size: 18px; margin: 36px 0 8px }
h3 { font-size: 15px; margin: 24px 0 8px }
h1, p { overflow-wrap: anywhere }
p { margin: 8px 0 }
div { overflow-x: auto; margin: 12px 0 }
table { width: 100%; border-collapse: collapse; font-size: 13px; font-variant-numeric: tabular-nums }
th, td { padding: 5px 8px; text-align: left; vertical-align: top; border-bottom: 1px solid var(--grid) }
th { background: var(--head); color: var(--muted); font-weight: 600 }
td { overflow-wrap: break-word; max-width: 22em }
.number { text-align: right; white-space: nowrap }
.short { white-space: nowrap }
.prose { overflow-wrap: anywhere; max-width: none; min-width: 16em }
tr.warning td:first-child, tr.critical td:first-child { border-left: 4px solid var(--ink); font-weight: 600 }
tr.muted { color: var(--muted) }
svg { display: block; width: 100%; min-width: 640px; height: auto }
svg[width] { width: auto; min-width: 0; max-width: 100% }
polyline { fill: none; stroke: var(--ink); stroke-width: 1.5; stroke-linejoin: round; stroke-linecap: round }
polyline.grid, polyline.dashed { stroke-width: 1 }
.dashed { stroke-dasharray: 4 4 }
.dotted { stroke-dasharray: 0.1 4 }
polygon, text { fill: var(--ink) }
polygon.hatched { fill: url(#hatching) }
.text { --ink: var(--text) } .muted { --ink: var(--muted) } .grid { --ink: var(--grid) }
.ground { --ink: var(--ground) }
.good { --ink: var(--good) } .warning { --ink: var(--warning) } .critical { --ink: var(--critical) }
.line1 { --ink: var(--line1) } .line2 { --ink: var(--line2) } .line3 { --ink: var(--line3) }
.line4 { --ink: var(--line4) } .line5 { --ink: var(--line5) }
@media print {
  body { margin: 0; padding: 0; font-size: 10pt }
  table { font-size: 8pt }
  div { overflow: visible }
  svg { min-width: 0 }
  svg, tr { break-inside: avoid }
  h2, h3 { break-after: avoid } }
)";

struct ReportHtmlText
{
    Q_DECLARE_TR_FUNCTIONS(ReportHtmlText)
};

QString htmlText(const QString &text)
{
    return publishedText(text).toHtmlEscaped();
}

QString inkClass(ReportDocument::Ink ink)
{
    constexpr std::array names{"text",     "muted", "grid",  "ground", "good",  "warning",
                               "critical", "line1", "line2", "line3",  "line4", "line5"};
    return QLatin1String(names.at(size_t(ink)));
}

QString blockHtml(const ReportDocument::Heading &heading)
{
    return u"<h%1 class=\"%2\">%3</h%1>\n"_s.arg(QString::number(heading.level), inkClass(heading.ink),
                                                 htmlText(heading.text));
}

QString blockHtml(const ReportDocument::Paragraph &paragraph)
{
    return u"<p>%1</p>\n"_s.arg(htmlText(paragraph.text));
}

QString cellHtml(const QString &text, const ReportDocument::Column &column)
{
    constexpr qsizetype maxUnbroken = 24; // shorter cells, such as a date and time, do not wrap
    const QString style = column.isNumber              ? u" class=\"number\""_s
                          : column.isProse             ? u" class=\"prose\""_s
                          : text.size() <= maxUnbroken ? u" class=\"short\""_s
                                                       : QString();
    return u"<td%1>%2</td>"_s.arg(style, htmlText(text));
}

QString blockHtml(const ReportDocument::Table &table)
{
    QString html = u"<div><table>\n<thead><tr>"_s;
    for (const ReportDocument::Column &column : table.columns)
        html += u"<th%1>%2</th>"_s.arg(column.isNumber ? u" class=\"number\""_s : QString(),
                                       htmlText(column.title));
    html += u"</tr></thead>\n<tbody>\n"_s;
    for (qsizetype row = 0; row < table.rows.size(); ++row) {
        html += u"<tr class=\"%1\">"_s.arg(inkClass(table.inks.value(row)));
        for (size_t i = 0; i < table.columns.size(); ++i)
            html += cellHtml(table.rows[row][qsizetype(i)], table.columns[i]);
        html += u"</tr>\n"_s;
    }
    return html + u"</tbody></table></div>\n"_s;
}

QString shapeSvg(const ReportDocument::Shape &shape)
{
    const auto number = [](double value) { return QString::number(value, 'f', 1); };
    const auto outline = [&](const QString &element, const QString &style) {
        QStringList points;
        for (const QPointF &point : shape.points)
            points += number(point.x()) + u',' + number(point.y());
        const QString title =
            shape.text.isEmpty() ? QString() : u"<title>%1</title>"_s.arg(htmlText(shape.text));
        return u"<%1 class=\"%2\" points=\"%3\">%4</%1>\n"_s.arg(element, style, points.join(u' '), title);
    };
    const auto text = [&](const QString &attribute) {
        const QPointF at = shape.points.value(0);
        return u"<text class=\"%1\" x=\"%2\" y=\"%3\"%4>%5</text>\n"_s.arg(
            inkClass(shape.ink), number(at.x()), number(at.y()), attribute, htmlText(shape.text));
    };
    using enum ReportDocument::Shape::Kind;
    switch (shape.kind) {
    case Line:
        return outline(u"polyline"_s, inkClass(shape.ink));
    case DashedLine:
        return outline(u"polyline"_s, inkClass(shape.ink) + u" dashed"_s);
    case DottedLine:
        return outline(u"polyline"_s, inkClass(shape.ink) + u" dotted"_s);
    case Area:
        return outline(u"polygon"_s, inkClass(shape.ink));
    case Hatching:
        return outline(u"polygon"_s, u"hatched"_s);
    case BoldText:
        return text(u" font-weight=\"600\""_s);
    case CentredText:
        return text(u" text-anchor=\"middle\""_s);
    case RightText:
        return text(u" text-anchor=\"end\""_s);
    case Text:
        break;
    }
    return text({});
}

QString blockHtml(const ReportDocument::Drawing &drawing)
{
    const QString width = QString::number(drawing.size.width());
    const QString height = QString::number(drawing.size.height());
    QString html =
        u"<div><svg viewBox=\"0 0 %1 %2\"%3 font-size=\"%4\" role=\"img\" aria-label=\"%5\">\n"_s.arg(
            width, height,
            drawing.keepsSize ? u" width=\"%1\" height=\"%2\""_s.arg(width, height) : QString(),
            QString::number(ReportDocument::Drawing::textSize),
            htmlText(drawing.description.isEmpty() ? drawing.title : drawing.description));
    if (std::ranges::count(drawing.shapes, ReportDocument::Shape::Kind::Hatching,
                           &ReportDocument::Shape::kind) > 0)
        html += u"<defs><pattern id=\"hatching\" width=\"7\" height=\"7\" patternUnits=\"userSpaceOnUse\" "
                "patternTransform=\"rotate(45)\"><polyline class=\"grid\" points=\"1,0 1,7\"></polyline>"
                "<polyline class=\"grid\" points=\"2,0 2,7\"></polyline></pattern></defs>\n"_s;
    for (const ReportDocument::Shape &shape : drawing.shapes)
        html += shapeSvg(shape);
    return html + u"</svg></div>\n"_s;
}

} // namespace

QString htmlOf(const ReportDocument &document)
{
    const auto *const title =
        document.blocks.empty() ? nullptr : std::get_if<ReportDocument::Heading>(&document.blocks.front());
    const QByteArray hash = QCryptographicHash::hash(QByteArray(pageStyle), QCryptographicHash::Sha256);
    QString html =
        u"<!DOCTYPE html>\n<html lang=\"%1\">\n<head>\n<meta charset=\"utf-8\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'sha256-%2'; "
        "base-uri 'none'; form-action 'none'\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<title>%3</title>\n<style>%4</style>\n</head>\n<body>\n"_s.arg(
            ReportHtmlText::tr("en", "the code of this language in HTML"), QLatin1String(hash.toBase64()),
            title ? htmlText(title->text) : QString(), QLatin1String(pageStyle));
    for (const auto &block : document.blocks)
        html += std::visit([](const auto &one) { return blockHtml(one); }, block);
    return html + u"</body>\n</html>\n"_s;
}

} // namespace etcdscope
