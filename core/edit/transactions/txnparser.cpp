// SPDX-License-Identifier: Apache-2.0
#include "core/edit/transactions/txnparser.h"

#include "core/edit/transactions/txncommand.h"
#include "core/text/textinput.h"
#include "core/text/typednumbers.h"

#include <QByteArrayView>
#include <QList>
#include <QMap>
#include <QRegularExpression>
#include <QStringView>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace etcdscope {

namespace {

using ParseProblem = ParsedTxn::Problem;

constexpr int deepestNesting = 16;
constexpr const char *typographicSigns[] = {"“", "”", "„", "‘", "’", "‚", "–", "—"};

/// Takes the parts of one line from left to right. After the first problem, results mean nothing.
class TxnLine
{
public:
    TxnLine(QByteArray text, ParseProblem &problem)
        : m_text(std::move(text))
        , m_problem(problem)
    {
    }

    [[nodiscard]] Condition condition();
    [[nodiscard]] Step step();

private:
    void require(bool holds, ParseProblem problem)
    {
        if (!holds && m_problem == ParseProblem::None)
            m_problem = problem;
    }
    /// Skips blanks first.
    bool atEnd()
    {
        while (m_at < m_text.size() && (m_text[m_at] == ' ' || m_text[m_at] == '\t'))
            ++m_at;
        return m_at >= m_text.size();
    }
    /// It copies the bytes, because GCC 16.2 turns a slice of a view here into a crash.
    bool comesNext(QByteArrayView sign) { return !atEnd() && m_text.mid(m_at, sign.size()) == sign; }
    bool take(QByteArrayView sign)
    {
        const bool isThere = comesNext(sign);
        m_at += isThere ? sign.size() : 0;
        return isThere;
    }
    qint64 number(const QByteArray &digits, int base = 10)
    {
        const auto value = (base == 16 ? readLeaseId : readWholeNumber)(QString::fromUtf8(digits));
        require(value.has_value(), ParseProblem::Number);
        return value.value_or(0);
    }
    bool atComment() { return comesNext("# "); }
    QByteArray word(QByteArrayView ends = " \t");
    QByteArray escape();
    void readArguments(qsizetype least);
    bool flag(const char *name);
    qint64 option(const char *name, int base);
    KeyRange range();

    const QByteArray m_text;
    ParseProblem &m_problem;
    qsizetype m_at = 0;
    QList<QByteArray> m_arguments;
    QMap<QByteArray, QByteArray> m_options; // those that were not used yet
};

QByteArray TxnLine::word(QByteArrayView ends)
{
    const char quote = take("\"") ? '"' : take("'") ? '\'' : '\0';
    QByteArray bytes;
    while (m_at < m_text.size() && (quote ? m_text[m_at] != quote : !ends.contains(m_text[m_at]))) {
        const char next = m_text[m_at++];
        next == '\\' && quote == '"' ? bytes.append(escape()) : bytes.append(next);
    }
    require(!quote || m_at++ < m_text.size(), ParseProblem::Quotes);
    // In `put "a b "c"`, the quote before c was meant to open a word.
    require(!quote || m_at >= m_text.size() || QByteArrayView(" \t,)").contains(m_text[m_at]),
            ParseProblem::Quotes);
    // `del a —prefix` would delete the range from "a" to "—prefix".
    const auto begins = [&bytes](const char *sign) { return bytes.startsWith(sign); };
    require(quote || std::ranges::none_of(typographicSigns, begins), ParseProblem::Typography);
    return bytes;
}

/// The Go specification, "Rune literals".
QByteArray TxnLine::escape()
{
    const char kind = m_at < m_text.size() ? m_text[m_at] : '?';
    if (const qsizetype simple = QByteArrayView("abfnrtv\\\"").indexOf(kind); simple >= 0) {
        ++m_at;
        return {1, "\a\b\f\n\r\t\v\\\""[simple]};
    }
    const qsizetype length = kind == 'x' ? 2 : kind == 'u' ? 4 : kind == 'U' ? 8 : 3;
    m_at += length == 3 ? 0 : 1;
    const QByteArray digits = m_text.mid(m_at, length);
    m_at += length;
    bool isNumber = false;
    const char32_t code = digits.toUInt(&isNumber, length == 3 ? 8 : 16);
    require(isNumber && std::ranges::all_of(digits, [](uchar c) { return std::isxdigit(c) != 0; }) &&
                code <= (length <= 3 ? 0xffU : 0x10ffffU) && !QChar::isSurrogate(code),
            ParseProblem::Quotes);
    return length <= 3 ? QByteArray(1, char(code)) : QStringView(QChar::fromUcs4(code)).toUtf8();
}

Condition TxnLine::condition()
{
    using enum Condition::Target;
    using enum Condition::Relation;
    static const QMap<QByteArray, Condition::Target> targets{
        {"val", Value},       {"value", Value},      {"ver", Version},
        {"version", Version}, {"c", CreateRevision}, {"create", CreateRevision},
        {"m", ModRevision},   {"mod", ModRevision},  {"lease", Lease}};
    const QByteArray target = word("( ");
    require(targets.contains(target) && take("("), ParseProblem::Compare);
    Condition condition{.key = word(",)"), .target = targets.value(target)};
    if (take(","))
        condition.rangeEnd = word(")");
    require(take(")"), ParseProblem::Compare);
    condition.relation = take("!=") ? NotEqual : take("<") ? Less : take(">") ? Greater : Equal;
    require((condition.relation != Equal || take("=")) && !take("=") && !atEnd(), ParseProblem::Compare);
    if (condition.target == Value)
        condition.value = word();
    else
        condition.number = number(word(), condition.target == Lease ? 16 : 10);
    require(atEnd() || atComment(), ParseProblem::Compare);
    if (condition.target == CreateRevision && condition.number == 0 &&
        (condition.relation == Equal || condition.relation == Greater)) {
        condition.target = Existence;
        condition.number = std::exchange(condition.relation, Equal) == Greater;
    }
    return condition;
}

void TxnLine::readArguments(qsizetype least)
{
    for (bool takesOptions = true; !atEnd() && (m_arguments.size() < least || !atComment());) {
        const QByteArray next = word();
        const qsizetype equals = next.indexOf('=');
        if (!takesOptions || !next.startsWith("--"))
            m_arguments += next;
        else if (next == "--")
            takesOptions = false;
        else if (equals > 0)
            m_options[next.first(equals)] = next.sliced(equals + 1);
        else
            m_options[next] = next == "--lease" || next == "--limit" || next == "--rev" ? word() : "true";
    }
}

bool TxnLine::flag(const char *name)
{
    const QByteArray value = m_options.take(name);
    require(value.isEmpty() || value == "true" || value == "false", ParseProblem::Option);
    return value == "true";
}

qint64 TxnLine::option(const char *name, int base)
{
    return m_options.contains(name) ? number(m_options.take(name), base) : 0;
}

KeyRange TxnLine::range()
{
    require(m_arguments.size() == 1 || m_arguments.size() == 2, ParseProblem::Operation);
    const QByteArray key = m_arguments.value(0);
    if (const QByteArray end = m_arguments.value(1); !end.isEmpty())
        return requestedRange(key, end);
    return flag("--prefix")     ? KeyRange::prefix(key)
           : flag("--from-key") ? KeyRange::from(key)
                                : KeyRange::single(key);
}

Step TxnLine::step()
{
    const QByteArray verb = word();
    readArguments(verb == "put" ? 2 : 1);
    Step step;
    if (verb == "get") {
        step = ReadStep{.range = range(),
                        .keysOnly = flag("--keys-only"),
                        .limit = option("--limit", 10),
                        .at = {option("--rev", 10)}};
    } else if (verb == "del") {
        flag("--range"); // since 3.6; it only keeps etcdctl from pausing with a warning
        step = RemoveStep{.range = range(), .wantPrevious = flag("--prev-kv")};
    } else {
        const bool keepsValue = flag("--ignore-value");
        require(verb == "put" && m_arguments.size() == (keepsValue ? 1 : 2), ParseProblem::Operation);
        step = PutStep{.key = m_arguments.value(0),
                       .value = m_arguments.value(1),
                       .lease = flag("--ignore-lease") ? LeaseChoice::keep()
                                                       : LeaseChoice::of(option("--lease", 16)),
                       .keepValue = keepsValue,
                       .wantPrevious = flag("--prev-kv")};
    }
    require(m_options.isEmpty(), ParseProblem::Option);
    return step;
}

enum TxnList { Compares, Success, Failure };

/// Takes a heading off the start of `line`, and returns its list. A comment is a heading only if it has
/// nothing else but decoration, so "# on failure:" is one and "# failure is rare" is not.
std::optional<TxnList> takeHeading(QByteArray &line)
{
    static const QRegularExpression heading(
        QStringLiteral(R"(^(?:#[^\p{L}\p{N}]*(?:\d[.)]\s*)?)?)"
                       R"((?:(?:on|if)\s+)?(?:(compares?|comparisons?|conditions?|if)|(success|then))"
                       R"(|failure|else|otherwise)(?:\s+(?:requests?|operations?|ops))?\s*(?:\([a-z,\s]*\))?)"
                       R"((?:[\s*_\]]*:\s*|[^\p{L}\p{N}?]*$))"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    constexpr qsizetype longestHeading = 200;
    const QRegularExpressionMatch match = heading.match(QString::fromUtf8(line.left(longestHeading)));
    if (!match.hasMatch())
        return std::nullopt;
    line = line.startsWith('#') ? QByteArray("#") : line.sliced(match.captured().toUtf8().size()).trimmed();
    return match.hasCaptured(1) ? Compares : match.hasCaptured(2) ? Success : Failure;
}

/// Whether a comment may stand for a list that was left empty, like "# nothing to do".
bool mayStandForList(const QByteArray &comment)
{
    static const QRegularExpression words(
        QStringLiteral(R"(\b(no|none|nothing|noop|empty|skip|succe\w+|fail\w*|else|otherwise)\b)"),
        QRegularExpression::CaseInsensitiveOption);
    return words.match(QString::fromUtf8(comment)).hasMatch();
}

/// Follows which list a line belongs to. An empty line begins the next list, as for etcdctl. A heading
/// overrules that, and where the two disagree nothing is guessed. A block of only comments is no list.
class TxnPlace
{
public:
    [[nodiscard]] int list() const { return m_list; }
    /// The first line that may belong to either branch; 0 = there is none.
    [[nodiscard]] int doubtfulLine() const { return m_doubtfulLine; }

    void passEmptyLine()
    {
        const Block block = std::exchange(m_block, Block::Empty);
        if (m_heading == Success || (block == Block::Placeholder && m_list == Success))
            m_followsGap = true;
        else if (block == Block::Comments || block == Block::Placeholder)
            m_followsComments = true;
        else if (m_heading != Failure)
            ++m_list;
    }
    void passComment(const QByteArray &comment)
    {
        if (m_block != Block::List)
            m_block = std::max(m_block, mayStandForList(comment) ? Block::Placeholder : Block::Comments);
    }
    /// False if it is too late for this heading.
    [[nodiscard]] bool passHeading(TxnList heading)
    {
        m_list = m_heading = heading;
        m_block = Block::List;
        m_followsGap = false;
        m_doubtfulLine = 0;
        return std::exchange(m_begun, heading) < heading;
    }
    void passStatement(int line, const QByteArray &text)
    {
        // The comments stood where the comparisons would be.
        if (m_followsComments && m_begun < Compares && m_list == Compares &&
            QByteArrayList{"put", "get", "del", "txn"}.contains(text.left(3)))
            m_list = Success;
        m_block = Block::List;
        m_begun = m_list;
        if (m_followsGap && m_doubtfulLine == 0)
            m_doubtfulLine = line;
    }

private:
    enum class Block { Empty, Comments, Placeholder, List };

    Block m_block = Block::Empty; // the lines since the last empty one
    bool m_followsComments = false;
    int m_list = Compares;
    int m_heading = -1; // the last one
    int m_begun = -1;   // the last list with a heading or a statement
    bool m_followsGap = false;
    int m_doubtfulLine = 0;
};

Transaction readLists(const QList<QByteArray> &lines, ParsedTxn &parsed, int depth)
{
    Transaction transaction;
    TxnPlace place;
    bool isClosed = depth == 0;
    while (parsed.problem == ParseProblem::None && parsed.line < lines.size()) {
        QByteArray line = lines[parsed.line++].trimmed();
        if (line == "}" && depth > 0) {
            isClosed = true;
            break;
        }
        if (line.isEmpty())
            place.passEmptyLine();
        else if (const auto heading = takeHeading(line); heading && !place.passHeading(*heading))
            parsed.problem = ParseProblem::Heading;
        if (line.startsWith('#'))
            place.passComment(line);
        if (line.isEmpty() || line.startsWith('#') || parsed.problem != ParseProblem::None)
            continue;
        place.passStatement(parsed.line, line);
        std::vector<Step> &steps = place.list() == Success ? transaction.success : transaction.failure;
        if (place.list() > Failure || line == "}" || depth > deepestNesting)
            parsed.problem = ParseProblem::Structure;
        else if (place.list() == Compares)
            transaction.conditions.push_back(TxnLine(line, parsed.problem).condition());
        else if (line == "txn {")
            steps.emplace_back(
                NestedStep{std::make_shared<Transaction>(readLists(lines, parsed, depth + 1))});
        else
            steps.push_back(TxnLine(line, parsed.problem).step());
    }
    if (parsed.problem == ParseProblem::None && !isClosed) {
        parsed.problem = ParseProblem::Structure;
    } else if (parsed.problem == ParseProblem::None && place.doubtfulLine() != 0) {
        parsed.problem = ParseProblem::NoHeading;
        parsed.line = place.doubtfulLine();
    }
    return transaction;
}

ParsedTxn parseAfter(int linesBefore, const QString &text)
{
    ParsedTxn parsed;
    parsed.transaction = readLists(text.toUtf8().split('\n'), parsed, 0);
    parsed.line += linesBefore;
    return parsed;
}

} // namespace

ParsedTxn parseTxn(const QString &text)
{
    const QString content = pastedText(text);
    // The line of a fence is empty now, and would end the comparisons.
    static const QRegularExpression fence(QStringLiteral("^\\x{feff}?\\s*(```|~~~)"));
    const QRegularExpressionMatch opening = fence.match(text);
    const int skipped = opening.hasMatch() && !fence.match(content).hasMatch()
                            ? int(opening.capturedView().count(u'\n')) + 1
                            : 0;
    ParsedTxn parsed = parseAfter(skipped, content.section(u'\n', skipped));
    const std::optional<TxnCommand> command =
        parsed.problem == ParseProblem::None ? std::nullopt : readTxnCommand(content);
    if (!command)
        return parsed;
    if (command->problem != ParseProblem::None)
        return {.transaction = {}, .problem = command->problem, .line = command->linesBefore + 1};
    parsed = parseAfter(command->linesBefore, command->input);
    parsed.input = command->input;
    return parsed;
}

} // namespace etcdscope
