// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/json/jsonstyle.h"

#include "core/values/content/compare/linematch.h"
#include "core/values/content/escapestyle.h"
#include "core/values/content/json/jsonescapes.h"

#include <QByteArrayView>
#include <QList>

#include <map>
#include <optional>
#include <set>
#include <vector>

namespace etcdscope {

namespace {

/// The places between two tokens.
enum class Gap {
    AfterOpening,
    BeforeClosing,
    InEmpty,
    BeforeComma,
    AfterComma,
    BeforeColon,
    AfterColon,
    BetweenValues,
    AfterOpenString
};

bool isJsonSpace(char c)
{
    return c == ' ' || c == '\n' || c == '\r' || c == '\t';
}

bool isOpening(char c)
{
    return c == '{' || c == '[';
}

bool isClosing(char c)
{
    return c == '}' || c == ']';
}

bool isPunctuation(char c)
{
    return isOpening(c) || isClosing(c) || c == ',' || c == ':';
}

/// The tokens of a text that need not be valid. An open string ends with its line.
class LooseTokens
{
public:
    explicit LooseTokens(QByteArrayView source)
        : text(source)
    {
        for (qsizetype at = text.startsWith("\xef\xbb\xbf") ? 3 : 0; at < text.size();) {
            const qsizetype begin = at++;
            if (isJsonSpace(text[begin]))
                continue;
            if (text[begin] == '"') {
                at = endOfString(at);
            } else if (!isPunctuation(text[begin])) {
                while (at < text.size() && !isJsonSpace(text[at]) && !isPunctuation(text[at]) &&
                       text[at] != '"')
                    ++at;
            }
            spans.append({begin, at - begin});
        }
    }

    [[nodiscard]] qsizetype size() const { return spans.size(); }
    [[nodiscard]] QByteArrayView token(qsizetype i) const
    {
        return text.sliced(spans[i].offset, spans[i].length);
    }

    /// The white space before token `i`; for size(), that at the end.
    [[nodiscard]] QByteArrayView space(qsizetype i) const
    {
        const qsizetype from = i == 0 ? 0 : spans[i - 1].offset + spans[i - 1].length;
        return text.sliced(from, (i == size() ? text.size() : spans[i].offset) - from);
    }

    /// The place before token `i`, which is not the first.
    [[nodiscard]] Gap gap(qsizetype i) const
    {
        const char before = token(i - 1)[0];
        const char after = token(i)[0];
        if (m_openStrings.contains(i - 1))
            return Gap::AfterOpenString;
        if (isOpening(before))
            return isClosing(after) ? Gap::InEmpty : Gap::AfterOpening;
        if (isClosing(after))
            return Gap::BeforeClosing;
        if (before == ',' || before == ':')
            return before == ',' ? Gap::AfterComma : Gap::AfterColon;
        return after == ',' ? Gap::BeforeComma : after == ':' ? Gap::BeforeColon : Gap::BetweenValues;
    }

    const QByteArrayView text;
    QList<LineSpan> spans;

private:
    qsizetype endOfString(qsizetype at)
    {
        for (bool isEscaped = false; at < text.size() && text[at] != '\n'; ++at) {
            if (text[at] == '"' && !isEscaped)
                return at + 1;
            isEscaped = !isEscaped && text[at] == '\\';
        }
        m_openStrings.insert(size());
        return at;
    }

    std::set<qsizetype> m_openStrings;
};

/// Writes tokens, and proposes white space like that which was written in the same object or array.
class StyledJson
{
public:
    explicit StyledJson(const LooseTokens &example)
    {
        for (qsizetype i = std::min<qsizetype>(example.size() - 1, 2'000); i > 0; --i) {
            if (!example.space(i).contains('\n'))
                m_inLine[example.gap(i)] = example.space(i);
        }
        m_inLine.try_emplace(Gap::AfterComma, m_inLine[Gap::AfterColon]);
        if (const QByteArrayView first = example.size() > 2 ? example.space(1) : QByteArrayView();
            first.contains('\n')) {
            m_indent = first.sliced(first.lastIndexOf('\n') + 1).toByteArray();
            m_levels[0].opening = first.contains('\r') ? "\r\n" : "\n";
        }
    }

    [[nodiscard]] QByteArray propose(Gap gap)
    {
        constexpr size_t deepestLevel = 64;
        const Level &level = m_levels.back();
        const QByteArray &outer = m_levels[std::max<size_t>(m_levels.size(), 2) - 2].opening;
        const bool isBroken = level.opening.contains('\n');
        switch (gap) {
        case Gap::AfterOpening:
            return outer.contains('\n') && m_levels.size() < deepestLevel ? outer + m_indent : outer;
        case Gap::BeforeClosing:
            return isBroken && level.opening.endsWith(m_indent) ? level.opening.chopped(m_indent.size())
                                                                : level.opening;
        case Gap::AfterComma:
            return level.comma.value_or(isBroken ? level.opening : m_inLine[gap].toByteArray());
        case Gap::BetweenValues:
            return isBroken ? level.opening : " "; // 1 2 must not become 12
        case Gap::AfterOpenString:
            return "\n"; // the next quotation mark must not close it
        default:
            return m_inLine[gap].toByteArray();
        }
    }

    void writeSpace(Gap gap, QByteArrayView space)
    {
        if (gap == Gap::AfterOpening)
            m_levels.back().opening = space.toByteArray();
        else if (gap == Gap::AfterComma)
            m_levels.back().comma = space.toByteArray();
        bytes.append(space);
    }

    void writeToken(QByteArrayView token)
    {
        if (isOpening(token[0]))
            m_levels.emplace_back();
        else if (isClosing(token[0]) && m_levels.size() > 1)
            m_levels.pop_back();
        bytes.append(token);
    }

    QByteArray bytes;

private:
    struct Level
    {
        QByteArray opening; ///< the white space after the bracket
        std::optional<QByteArray> comma;
    };

    std::vector<Level> m_levels{1};
    std::map<Gap, QByteArrayView> m_inLine;
    QByteArray m_indent;
};

/// Returns for each edited token the stored token that it is or replaces; -1 = it is new.
std::vector<qsizetype> originsOf(const LooseTokens &stored, const LooseTokens &edited)
{
    constexpr MatchLimits limits{.bytes = 128 * 1024 * 1024, .lines = 8'000'000};
    QList<LineRun> runs = matchLines(stored.text, stored.spans, edited.text, edited.spans, limits).runs;
    runs.append({stored.size(), edited.size(), 0});
    std::vector<qsizetype> origins(edited.size(), -1);
    LineRun done;
    for (const LineRun &run : std::as_const(runs)) {
        const qsizetype replaced = run.left - done.left == run.right - done.right ? run.left - done.left : 0;
        for (qsizetype i = -replaced; i < run.count; ++i)
            origins[run.right + i] = run.left + i;
        done = {run.left + run.count, run.right + run.count};
    }
    return origins;
}

QByteArray restyled(const LooseTokens &stored, const LooseTokens &edited,
                    const std::vector<qsizetype> &origins)
{
    StyledJson json(stored);
    json.bytes.append(stored.space(0));
    for (qsizetype i = 0; i < edited.size(); ++i) {
        if (i > 0) {
            const Gap gap = edited.gap(i);
            const auto fits = [&](qsizetype at) {
                return at > 0 && at < stored.size() && gap < Gap::BetweenValues && stored.gap(at) == gap;
            };
            const qsizetype at = fits(origins[i]) ? origins[i] : origins[i - 1] + 1;
            // A closing bracket that is new belongs to another level than the one that stood here.
            if (fits(at) && (gap != Gap::BeforeClosing || at == origins[i]))
                json.writeSpace(gap, stored.space(at));
            else
                json.writeSpace(gap, json.propose(gap));
        }
        json.writeToken(edited.token(i));
    }
    return stored.size() > 0 ? json.bytes.append(stored.space(stored.size())) : json.bytes;
}

} // namespace

QByteArray jsonInStyleOf(const QByteArray &stored, const QByteArray &edited)
{
    const LooseTokens before(stored);
    const LooseTokens after(edited);
    return after.size() == 0 ? QByteArray() : restyled(before, after, originsOf(before, after));
}

QByteArray jsonWithEscapesOf(const QByteArray &stored, const QByteArray &edited)
{
    if (!stored.contains("\\u") && !stored.contains("\\/"))
        return edited;
    const UnescapedJson unescaped(stored);
    const LooseTokens before(stored);
    const LooseTokens shown(unescaped.text());
    const LooseTokens after(edited);
    const std::vector<qsizetype> origins = originsOf(shown, after);
    const EscapeStyle style(stored);
    QByteArray json;
    for (qsizetype i = 0; i < after.size(); ++i) {
        const qsizetype origin = origins[i];
        json.append(after.space(i));
        if (origin >= 0 && shown.token(origin) == after.token(i))
            json.append(before.token(origin));
        else
            json.append(style.withStoredEscapeStyle(origin >= 0 ? before.token(origin) : QByteArrayView(),
                                                    after.token(i)));
    }
    return json.append(after.space(after.size()));
}

QByteArray jsonByMember(const QByteArray &text)
{
    const LooseTokens tokens(text);
    return restyled(LooseTokens("{\n  \"\": 0\n}\n"), tokens, std::vector<qsizetype>(tokens.size(), -1));
}

} // namespace etcdscope
