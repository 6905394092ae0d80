// SPDX-License-Identifier: Apache-2.0
#include "ui/text/report/reportmarkdown.h"

#include "ui/text/report/reportdocument.h"
#include "ui/text/report/reportprivacy.h"
#include "ui/text/textcolumns.h"

#include <QList>
#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <variant>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

QString withEscapedMarkup(const QString &text)
{
    static const QRegularExpression markup(uR"([\\`*_\[\]<>|&~#$])"_s);
    QString escaped;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : markup.globalMatch(text)) {
        escaped += text.mid(done, match.capturedStart() - done) + u'\\';
        done = match.capturedStart();
    }
    return escaped + text.mid(done);
}

/// Escapes Markdown, and puts URLs and mail addresses in backticks. Renderers would otherwise turn them into
/// links; they do that to mail addresses even after escaping.
QString inlineMarkdown(const QString &plain)
{
    static const QRegularExpression word(uR"([\w.+:/@%-]*[\w/@])"_s);
    static const QRegularExpression address(uR"(://|www(\.|$)|@)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
    const QString text = publishedText(plain);
    QString markdown;
    qsizetype done = 0;
    for (const QRegularExpressionMatch &match : word.globalMatch(text)) {
        if (!match.captured().contains(address))
            continue;
        markdown +=
            withEscapedMarkup(text.mid(done, match.capturedStart() - done)) + u'`' + match.captured() + u'`';
        done = match.capturedEnd();
    }
    return markdown + withEscapedMarkup(text.mid(done));
}

QString blockMarkdown(const ReportDocument::Heading &heading)
{
    return QString(heading.level, u'#') + u' ' + inlineMarkdown(heading.text) + u'\n';
}

QString blockMarkdown(const ReportDocument::Paragraph &paragraph)
{
    static const QRegularExpression listMarker(uR"(^(?:\d+(?=[.)])|(?=[-+])))"_s);
    QString text = inlineMarkdown(paragraph.text).trimmed();
    if (const QRegularExpressionMatch match = listMarker.match(text); match.hasMatch())
        text.insert(match.capturedEnd(), u'\\');
    return text + u'\n';
}

/// Pads the cells so that the columns line up, because a report is often read as raw text in a terminal.
QString blockMarkdown(const ReportDocument::Table &table)
{
    constexpr qsizetype minWidth = 3;
    constexpr qsizetype maxWidth = 40; // a longer cell does not widen its column
    QList<QStringList> rows = table.rows;
    rows.prepend(QStringList());
    for (const ReportDocument::Column &column : table.columns)
        rows.first() += column.title;
    QList<qsizetype> widths(rows.first().size(), minWidth);
    for (QStringList &row : rows) {
        for (qsizetype i = 0; i < widths.size(); ++i) {
            row[i] = inlineMarkdown(row[i]);
            if (const qsizetype width = columnsOf(row[i]); width <= maxWidth)
                widths[i] = std::max(widths[i], width);
        }
    }
    rows.insert(1, QStringList());
    for (qsizetype i = 0; i < widths.size(); ++i)
        rows[1] += QString(widths[i] - 1, u'-') + (table.columns[size_t(i)].isNumber ? u':' : u'-');

    QString markdown;
    for (const QStringList &row : rows) {
        for (qsizetype i = 0; i < widths.size(); ++i) {
            const QString padding(std::max<qsizetype>(widths[i] - columnsOf(row[i]), 0), u' ');
            markdown +=
                u"| "_s + (table.columns[size_t(i)].isNumber ? padding + row[i] : row[i] + padding) + u' ';
        }
        markdown += u"|\n"_s;
    }
    return markdown;
}

QString blockMarkdown(const ReportDocument::Drawing &drawing)
{
    if (!drawing.description.isEmpty())
        return blockMarkdown(ReportDocument::Paragraph{drawing.description});
    return drawing.inWords.rows.isEmpty() ? QString() : blockMarkdown(drawing.inWords);
}

} // namespace

QString markdownOf(const ReportDocument &document)
{
    QStringList blocks;
    for (const auto &block : document.blocks)
        blocks += std::visit([](const auto &one) { return blockMarkdown(one); }, block);
    blocks.removeAll(QString());
    return blocks.join(u'\n');
}

} // namespace etcdscope
