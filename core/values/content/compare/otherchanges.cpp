// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/compare/otherchanges.h"

#include "core/text/charset.h"
#include "core/values/content/compare/changedfields.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>

namespace etcdscope {

namespace {

QByteArray withoutWhitespace(const QByteArray &text)
{
    return text.simplified().replace(' ', QByteArrayView());
}

QByteArray withLineFeeds(QByteArray text)
{
    return text.replace("\r\n", "\n").replace('\r', '\n');
}

/// Overwrites names and values, so that a `#` in a string is not taken for a comment.
void blankScalars(const Datum &datum, QByteArray &text)
{
    if (datum.isScalar() && datum.begin < datum.end && qsizetype(datum.end) <= text.size())
        std::fill(text.begin() + datum.begin, text.begin() + datum.end, 'x');
    for (const Datum &item : datum.items)
        blankScalars(item, text);
}

/// Matches a comment and the spaces before it. A comment on its own line also takes the preceding line break.
const QRegularExpression &commentPattern(const DecodedValue &value)
{
    static const QString before = QStringLiteral(R"(\n?(?<![ \t])[ \t]*+)");
    static const QRegularExpression xml(before + QStringLiteral("(?s)(<!--.*?-->)"));
    static const QRegularExpression properties(before + QStringLiteral("([#!][^\r\n]*)"));
    static const QRegularExpression others(before + QStringLiteral("([#;][^\r\n]*)"));
    const TextSyntax syntax = decoderOf(value.encoding.format).syntax;
    return syntax == TextSyntax::Xml ? xml : syntax == TextSyntax::Properties ? properties : others;
}

QStringList commentsOf(const DecodedValue &value)
{
    QByteArray text = value.layers.last();
    blankScalars(value.datum, text);
    QStringList comments;
    for (auto matches = commentPattern(value).globalMatch(QString::fromLatin1(text)); matches.hasNext();)
        comments += matches.next().captured(1).simplified();
    return comments;
}

/// Returns a part of one side's text, without the differences that are reported separately: line endings, the
/// byte order mark, the final newline and comments.
QByteArray layoutBetween(const ChangedFields &fields, size_t side, qsizetype begin, qsizetype end)
{
    const QByteArray &text = fields.sides[side].layers.last();
    QByteArray part = withLineFeeds(text.mid(begin, end - begin));
    if (begin == 0)
        part = '\n' + part.mid(part.startsWith("\xef\xbb\xbf") ? 3 : 0);
    if (end >= text.size() && part.endsWith('\n'))
        part.chop(1);
    return fields.hasFields ? QString::fromLatin1(part).remove(commentPattern(fields.sides[side])).toLatin1()
                            : part;
}

/// Detects changed spelling in the tokens that both texts have, and changed whitespace between them. A gap
/// that contains an added or removed field is ignored.
void compareLayout(const ChangedFields &fields, OtherChanges &changes)
{
    const QByteArray &before = fields.sides[0].layers.last();
    const QByteArray &after = fields.sides[1].layers.last();
    std::vector<CommonToken> tokens = fields.hasFields ? fields.common : std::vector<CommonToken>();
    std::ranges::sort(tokens, {}, [](const CommonToken &token) { return token.begin[1]; });
    tokens.push_back({{before.size(), after.size()}, {before.size(), after.size()}});
    std::array<qsizetype, 2> done = {};
    for (const auto &[begin, end, isEqual] : tokens) {
        const bool isInOrder = begin[0] >= done[0] && begin[1] >= done[1];
        if (isInOrder && !changes.whitespace &&
            before.mid(done[0], begin[0] - done[0]) != after.mid(done[1], begin[1] - done[1])) {
            const QByteArray left = layoutBetween(fields, 0, done[0], begin[0]);
            const QByteArray right = layoutBetween(fields, 1, done[1], begin[1]);
            changes.whitespace = left != right && withoutWhitespace(left) == withoutWhitespace(right);
        }
        if (isEqual && before.mid(begin[0], end[0] - begin[0]).simplified() !=
                           after.mid(begin[1], end[1] - begin[1]).simplified())
            changes.spelling = true;
        done = end;
    }
}

bool isDecodedText(const DecodedValue &value)
{
    return decoderOf(value.encoding.format).isText && value.isUnwrapped() && !value.layers.last().isEmpty();
}

} // namespace

QByteArray lineEndsOf(const QByteArray &text)
{
    const qsizetype pairs = text.count("\r\n");
    QByteArrayList kinds{text.count('\n') > pairs ? "LF" : "", pairs > 0 ? "CRLF" : "",
                         text.count('\r') > pairs ? "CR" : ""};
    kinds.removeAll(QByteArray());
    return kinds.join('+');
}

OtherChanges otherChanges(const ChangedFields &fields)
{
    OtherChanges changes;
    if (fields.isSecretObject)
        return changes;
    const DecodedValue &before = fields.sides[0];
    const DecodedValue &after = fields.sides[1];
    // Report a new format only if both sides were parsed. Otherwise the edit just broke or fixed the syntax.
    const bool isConverted = fields.hasFields && before.encoding.format != after.encoding.format;
    if (isConverted || before.encoding.wrappers != after.encoding.wrappers ||
        before.isDecrypted() != after.isDecrypted())
        changes.encodings = {layersName(before), layersName(after)};
    if (!isDecodedText(before) || !isDecodedText(after))
        return changes;
    const QByteArray &left = before.layers.last();
    const QByteArray &right = after.layers.last();
    if (const std::array ends{lineEndsOf(left), lineEndsOf(right)};
        ends[0] != ends[1] && !ends[0].isEmpty() && !ends[1].isEmpty())
        changes.lineEnds = ends;
    changes.byteOrderMark = markedCharset(left) != markedCharset(right);
    changes.finalNewline =
        withLineFeeds(left.right(1)).endsWith('\n') != withLineFeeds(right.right(1)).endsWith('\n');
    changes.comments = fields.hasFields && commentsOf(before) != commentsOf(after);
    if (!isConverted)
        compareLayout(fields, changes);
    return changes;
}

} // namespace etcdscope
