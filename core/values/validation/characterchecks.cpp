// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/characterchecks.h"

#include "core/base/utf8.h"

namespace etcdscope {

namespace {

constexpr qsizetype smartQuoteSize = 3; // in UTF-8

bool looksLikeSpace(char32_t c)
{
    return c == 0xa0 || (c >= 0x2000 && c <= 0x200a) || c == 0x202f || c == 0x205f || c == 0x3000;
}

bool isInvisible(char32_t c)
{
    const bool isControl =
        (c < 0x20 && !QByteArrayView("\t\n\r\f\x1b").contains(char(c))) || (c >= 0x7f && c < 0xa0);
    const bool isZeroWidth = c == 0xad || (c >= 0x200b && c <= 0x200f) || c == 0xfeff;
    const bool isLayoutMark = (c >= 0x2028 && c <= 0x202e) || (c >= 0x2060 && c <= 0x2069);
    return isControl || looksLikeSpace(c) || isZeroWidth || isLayoutMark;
}

/// Returns the ASCII quote that corresponds to the smart quote at `at`, or 0 if there is no smart quote.
char straightQuoteAt(QByteArrayView text, qsizetype at)
{
    if (at < 0 || at + smartQuoteSize > text.size() || !text.sliced(at).startsWith("\xe2\x80"))
        return 0;
    const auto last = uchar(text[at + 2]);
    return last >= 0x98 && last <= 0x9a ? '\'' : last >= 0x9c && last <= 0x9e ? '"' : '\0';
}

Problem invisibleAt(const Document &document, qsizetype at, char32_t character, int size)
{
    Problem problem = document.problemAt(Problem::Kind::InvisibleCharacter, at, at + size);
    problem.character = character;
    const QByteArrayView around = QByteArrayView(document.text).sliced(at + size);
    const bool endsValue = around.isEmpty() || QByteArrayView("\"'\r\n").contains(around[0]);
    problem.fix = looksLikeSpace(character) && !endsValue && at > 0
                      ? ProblemFix{ProblemFix::Action::ReplaceWithSpace, at, at + size, " "}
                      : ProblemFix{ProblemFix::Action::Remove, at, at + size};
    return problem;
}

/// Reports the first invisible character, but only if the rest of `token` is ASCII. Other scripts, emoji and
/// typeset prose use such characters on purpose.
void findInvisible(const Document &document, QByteArrayView token, Problems &problems)
{
    std::optional<std::pair<qsizetype, char32_t>> first;
    for (qsizetype at = 0; at < token.size();) {
        char32_t c = uchar(token[at]);
        const int size = c < 0x80 ? 1 : utf8Length(token, at, &c);
        if (size == 0 || (c >= 0x80 && !isInvisible(c)))
            return;
        if (!first && (c < 0x20 || c >= 0x7f) && isInvisible(c))
            first.emplace(token.data() + at - document.text.constData(), c);
        at += size;
    }
    const bool isSentence =
        token.count(' ') > 1 && token.trimmed().size() == token.size() && !token.contains('=');
    if (first && !(first->second == 0xa0 && isSentence)) {
        const auto [at, c] = *first;
        problems += invisibleAt(document, at, c, c < 0x80 ? 1 : c < 0x800 ? 2 : 3);
    }
}

/// Returns one problem for all smart quotes in `range`, a view into `document.text`, with a fix for them.
std::optional<Problem> smartQuotesIn(const Document &document, QByteArrayView range, bool takesSingle)
{
    ProblemFix fix{ProblemFix::Action::StraightenQuotes, -1};
    const qsizetype start = range.data() - document.text.constData();
    for (qsizetype at = 0; at < range.size(); ++at) {
        const char quote = straightQuoteAt(range, at);
        if (quote == 0 || (quote == '\'' && !takesSingle))
            continue;
        if (fix.begin < 0)
            fix.begin = fix.end = start + at;
        fix.text += document.text.mid(fix.end, start + at - fix.end) + quote;
        fix.end = start + at + smartQuoteSize;
    }
    if (fix.begin < 0)
        return std::nullopt;
    Problem problem = document.problemAt(Problem::Kind::SmartQuotes, fix.begin, fix.end);
    problem.fix = fix;
    return problem;
}

/// Reports smart quotes that are used as string delimiters: around the whole token, or after "(" or "=".
void findSmartQuotes(const Document &document, QByteArrayView token, Problems &problems)
{
    if (!token.contains('\xe2') || token.contains('\n'))
        return;
    char quote = straightQuoteAt(token, token.size() - smartQuoteSize) != 0 || token.endsWith('"')
                     ? straightQuoteAt(token, 0)
                     : '\0';
    for (qsizetype at = 1; quote == 0 && at < token.size(); ++at) {
        const bool followsName = at > 1 && std::isalnum(uchar(token[at - 2])) != 0;
        if (followsName && (token[at - 1] == '(' || token[at - 1] == '='))
            quote = straightQuoteAt(token, at);
    }
    if (quote != 0)
        problems += smartQuotesIn(document, token, quote == '\'').value_or(Problem());
}

/// Reports whitespace around a one-line `content`, which must be a view into `document.text`.
void findWhitespace(const Document &document, QByteArrayView content, Problems &problems)
{
    const QByteArrayView word = content.trimmed();
    if (word.isEmpty() || word.size() == content.size() || word.contains('\n'))
        return;
    const char *const text = document.text.constData();
    for (const bool isLeading : {true, false}) {
        const qsizetype begin = (isLeading ? content.begin() : word.end()) - text;
        const qsizetype end = (isLeading ? word.begin() : content.end()) - text;
        if (begin == end)
            continue;
        Problem problem = document.problemAt(Problem::Kind::Whitespace, begin, end);
        problem.isLeading = isLeading;
        problem.character = text[begin] == '\r' ? U'\n' : char32_t(text[begin]);
        problem.fix = ProblemFix{ProblemFix::Action::Remove, begin, end};
        problems += problem;
    }
}

} // namespace

Problems checkPlainText(const Document &document)
{
    Problems problems;
    QByteArrayView text = document.text;
    const bool isOneLine = !text.trimmed().contains('\n');
    if (!isOneLine && text.startsWith("\xef\xbb\xbf")) // a multi-line text may have a byte order mark
        text = text.sliced(3);
    findWhitespace(document, text, problems);
    findInvisible(document, text, problems);
    findSmartQuotes(document, text.trimmed(), problems);
    return problems;
}

Problems checkString(const Document &document, const Datum &string)
{
    Problems problems;
    const QByteArrayView token = document.tokenOf(string);
    if (token.isEmpty())
        return problems;
    findInvisible(document, token, problems);
    const bool isQuoted =
        token.size() > 1 && token.front() == token.back() && (token[0] == '"' || token[0] == '\'');
    const bool hasQuoting = document.syntax != TextSyntax::Properties && document.syntax != TextSyntax::Xml;
    if (!isQuoted && hasQuoting)
        findSmartQuotes(document, token, problems);
    // Report surrounding whitespace only for a single word, such as an address. Other strings, such as a
    // prompt or a separator, may end with a space on purpose.
    const QByteArrayView content = isQuoted ? token.sliced(1, token.size() - 2) : token;
    const QByteArrayView word = content.trimmed();
    const auto isAlphanumeric = [](char c) { return std::isalnum(uchar(c)) != 0; };
    const bool isOneWord = content == QByteArrayView(string.text) && word.size() > 1 && !word.contains(' ');
    if (isOneWord && isAlphanumeric(word.back()) && (isAlphanumeric(word.front()) || word.front() == '/'))
        findWhitespace(document, content, problems);
    return problems;
}

std::optional<Problem> characterBehindError(const Document &document)
{
    const QByteArray &text = document.text;
    const qsizetype offset = std::min(document.error->offset, text.size());
    const auto solves = [&document](const std::optional<Problem> &problem) {
        if (!problem)
            return false;
        const std::optional<DecodingError> next =
            document.parseErrorOf(problem->fix->appliedTo(document.text));
        return !next || next->line > document.error->line;
    };
    char32_t character = 0;
    if (const int size = offset < text.size() ? utf8Length(text, offset, &character) : 0;
        size > 0 && isInvisible(character))
        return invisibleAt(document, offset, character, size);
    // YAML takes a no-break space for a letter, so its parser only stumbles over a later line.
    for (qsizetype at = 0; document.syntax == TextSyntax::Yaml && (at = text.indexOf("\u00a0", at)) >= 0;
         at += 2) {
        qsizetype before = at;
        while (before > 0 && text[before - 1] == ' ')
            --before;
        if (before > 0 && !QByteArrayView("\n\r:-").contains(text[before - 1]))
            continue;
        QByteArray repaired = text;
        const std::optional<DecodingError> next = document.parseErrorOf(repaired.replace("\u00a0", " "));
        if (!next || next->line > document.error->line)
            return invisibleAt(document, at, U'\u00a0', 2);
        break;
    }
    const qsizetype begin = offset == 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
    const qsizetype end = text.indexOf('\n', offset);
    const QByteArrayView line = QByteArrayView(text).sliced(begin, (end < 0 ? text.size() : end) - begin);
    for (const bool takesSingle : {false, true}) {
        if (std::optional<Problem> quotes = smartQuotesIn(document, line, takesSingle); solves(quotes))
            return quotes;
    }
    return std::nullopt;
}

} // namespace etcdscope
