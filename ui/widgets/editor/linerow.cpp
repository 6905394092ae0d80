// SPDX-License-Identifier: Apache-2.0
#include "ui/widgets/editor/linerow.h"

#include "core/base/utf8.h"
#include "core/values/content/visibletext.h"
#include "ui/text/format.h"

#include <QCoreApplication>

#include <algorithm>

namespace etcdscope {

namespace {

struct LineRow
{
    Q_DECLARE_TR_FUNCTIONS(LineRow)
};

constexpr qsizetype contextShown = 60; // bytes of a cut line before what changed

qsizetype sequenceStart(QByteArrayView bytes, qsizetype at)
{
    while (at > 0 && at < bytes.size() && (uchar(bytes[at]) & 0xc0) == 0x80)
        --at;
    return at;
}

qsizetype sequenceEnd(QByteArrayView bytes, qsizetype at)
{
    while (at < bytes.size() && (uchar(bytes[at]) & 0xc0) == 0x80)
        ++at;
    return at;
}

QString cutMark(qsizetype bytes)
{
    return LineRow::tr("[… %1 …]").arg(formatSize(bytes));
}

bool needsSign(QChar c)
{
    const char16_t u = c.unicode();
    return (u < 0x20 && u != u'\t') || u == 0x7f || u == 0x2028 || u == 0x2029 || u == 0xfdd0 || u == 0xfdd1;
}

/// Not the pictures of U+2400: many fonts lack them.
QString signOf(QChar c)
{
    if (c == u'\r')
        return QStringLiteral("‹CR›");
    return QStringLiteral("‹%1›").arg(uint(c.unicode()), c.unicode() < 0x100 ? 2 : 4, 16, QLatin1Char('0'));
}

/// Marks tabs, invisible characters, spaces at the end, and a change that consists of whitespace.
void markInvisible(TextRow &row, qsizetype begin, bool hasEnd)
{
    const QString text = row.text;
    const qsizetype end = text.size() - (text.endsWith(u"‹CR›") ? 4 : 0);
    qsizetype trailing = end;
    while (hasEnd && trailing > begin && text[trailing - 1].isSpace())
        --trailing;
    const qsizetype from = row.emphasisStart;
    const qsizetype to = from + row.emphasisLength;
    const bool isBlankChange = QStringView(text).mid(from, to - from).trimmed().isEmpty();
    row.text.truncate(begin);
    for (qsizetype i = begin; i < text.size(); ++i) {
        const QChar c = text[i];
        const bool isChanged = i >= from && i < to;
        if (c == u'\t' || (c == u' ' && (i >= trailing || (isBlankChange && isChanged)))) {
            row.marks += int(row.text.size());
            row.text += c == u'\t' ? u'⇥' : u'␣';
        } else if (isInvisibleCharacter(c.unicode())) {
            const QString sign = signOf(c);
            row.marks += int(row.text.size());
            row.text += sign;
            row.emphasisStart += i < from ? int(sign.size()) - 1 : 0;
            row.emphasisLength += isChanged ? int(sign.size()) - 1 : 0;
        } else {
            row.text += c;
        }
    }
}

} // namespace

QString visibleLine(QByteArrayView line)
{
    if (line.endsWith('\n'))
        line.chop(1);
    const QString text = wholeText(line);
    if (std::none_of(text.begin(), text.end(), needsSign))
        return text;
    QString visible;
    visible.reserve(text.size() + 16);
    for (const QChar c : text) {
        if (needsSign(c))
            visible += signOf(c);
        else
            visible += c;
    }
    return visible;
}

TextRow lineRow(QByteArrayView line, QChar sign, RowKind kind, qsizetype from, qsizetype changed)
{
    constexpr QByteArrayView mark = "‹changed›"; // changedSecretMark, whose header knows Kubernetes
    QByteArray translated;
    if (kind > RowKind::Heading && line.contains(mark)) {
        translated =
            line.toByteArray().replace(mark, LineRow::tr("‹changed›", "after the mask of a secret").toUtf8());
        changed += changed > 0 ? translated.size() - line.size() : 0;
        line = translated;
    }
    TextRow row;
    row.kind = kind;
    row.text = sign.isNull() ? QString() : QString(sign) + u' ';
    const qsizetype begin = row.text.size();
    const qsizetype start =
        line.size() > longestShownLine ? sequenceStart(line, std::max<qsizetype>(0, from - contextShown)) : 0;
    const qsizetype end = line.size() > longestShownLine
                              ? sequenceStart(line, std::min(line.size(), start + longestShownLine))
                              : line.size();
    if (start > 0)
        row.text += cutMark(start);
    const qsizetype emphasisFrom = std::clamp(sequenceStart(line, from), start, end);
    const qsizetype emphasisTo = std::clamp(sequenceEnd(line, from + changed), emphasisFrom, end);
    row.text += visibleLine(line.sliced(start, emphasisFrom - start));
    row.emphasisStart = int(row.text.size());
    row.text += visibleLine(line.sliced(emphasisFrom, emphasisTo - emphasisFrom));
    row.emphasisLength = changed > 0 ? int(row.text.size()) - row.emphasisStart : 0;
    row.text += visibleLine(line.sliced(emphasisTo, end - emphasisTo));
    if (kind > RowKind::Heading)
        markInvisible(row, begin, end == line.size());
    if (end < line.size())
        row.text += cutMark(line.size() - end);
    return row;
}

TextRow headingRow(const QString &text)
{
    TextRow row;
    row.kind = RowKind::Heading;
    row.text = text;
    return row;
}

} // namespace etcdscope
