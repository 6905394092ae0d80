// SPDX-License-Identifier: Apache-2.0
#include "core/values/validation/fieldchecks.h"

#include "core/values/content/formats/configtext.h"
#include "core/values/content/formats/yaml.h"
#include "core/values/validation/characterchecks.h"
#include "core/values/validation/inidialects.h"

#include <QMultiHash>
#include <QRegularExpression>

#include <algorithm>
#include <unordered_map>

namespace etcdscope {

namespace {

constexpr qsizetype maxFieldProblems = 100;

QByteArray leadingWord(QByteArrayView text)
{
    const auto isInWord = [](char c) { return std::isalnum(uchar(c)) != 0 || c == '-' || c == '_'; };
    return text.first(std::ranges::find_if_not(text, isInWord) - text.begin()).toByteArray();
}

const Shape *memberOf(const Shape *shape, const std::string &name)
{
    return shape ? shape->member(name) : nullptr;
}

const Shape *elementOf(const Shape *shape)
{
    return shape && !shape->element.empty() ? &shape->element.front() : nullptr;
}

class FieldChecker final
{
public:
    explicit FieldChecker(const Document &document)
        : m_document(document)
        , m_allowsRepeats(document.syntax == TextSyntax::Xml || repeatsAnySetting(document))
        , m_isCommonIni(isCommonIni(document))
    {
    }

    void checkPart(const Datum &part, std::string_view name, const KnownShapes &known)
    {
        if (problems.size() >= maxFieldProblems)
            return;
        if (isRepetition(m_document, part)) {
            for (const Datum &item : part.items)
                checkPart(item, name, known);
            return;
        }
        const Shape *const shape = known.previous ? known.previous : known.siblings;
        if (auto problem = checkType(m_document, part, shape ? shape->type() : Problem::Type::Unknown)) {
            problem->isFromSiblings = !known.previous;
            addForField({*problem}, name);
        }
        if (part.kind == Datum::Kind::Text) {
            addForField(checkString(m_document, part), name);
        } else if (part.kind == Datum::Kind::Map) {
            checkMembers(part, known);
        } else if (part.kind == Datum::Kind::List) {
            for (const Datum &item : part.items)
                checkPart(item, name, {elementOf(known.previous), elementOf(known.siblings)});
        } else if (m_document.syntax == TextSyntax::Yaml && part.hasTag("alias")) {
            checkAlias(part);
        }
    }

    /// Checks for an INI line that lacks its "=". If there are no problems, but a template placeholder or an
    /// indented INI section makes the parse unreliable, adds a NotChecked problem.
    void checkWholeDocument()
    {
        if (const Datum *const name = m_isCommonIni ? findLoneSwitch(m_document) : nullptr)
            addSyntaxError(DecodingProblem::ExpectedEquals, *name);
        if (!problems.isEmpty())
            return;
        if (m_hasPlaceholder) {
            problems += {.kind = Problem::Kind::NotChecked, .isTemplate = true};
        } else if (const Datum *const section = m_isCommonIni ? findIndentedSection(m_document) : nullptr) {
            problems +=
                {.kind = Problem::Kind::NotChecked, .error = errorAt(DecodingProblem::Malformed, *section)};
        }
    }

    Problems problems;

private:
    void addForField(const Problems &found, std::string_view name)
    {
        for (const Problem &problem : found) {
            problems += problem;
            problems.last().field = shownFieldName(name);
        }
    }

    void checkMembers(const Datum &map, const KnownShapes &known)
    {
        std::unordered_map<std::string_view, const Datum *> seen;
        for (size_t i = 0; i + 1 < map.items.size() && problems.size() < maxFieldProblems; i += 2) {
            const Datum &name = map.items[i];
            const Datum &value = map.items[i + 1];
            if (!name.isScalar()) {
                m_hasPlaceholder = m_hasPlaceholder || m_document.tokenOf(map).startsWith("{{");
                if (m_document.syntax == TextSyntax::Yaml && name.hasTag("alias"))
                    checkAlias(name);
                continue;
            }
            if (i > 0 && m_document.syntax == TextSyntax::Properties &&
                beginsDocument(map.items[i - 1], name))
                seen.clear();
            const auto [first, isFirst] = seen.try_emplace(name.text, &name);
            if (!isFirst && first->second->kind == name.kind && !mayRepeat(name, value)) {
                Problem problem = m_document.problemAt(Problem::Kind::DuplicateKey, name.begin, name.end);
                problem.firstLine = m_document.problemAt({}, first->second->begin, 0).line;
                addForField({problem}, name.text);
            }
            const qsizetype before = problems.size();
            if (name.kind == Datum::Kind::Text)
                addForField(checkString(m_document, name), name.text);
            KnownShapes inner{memberOf(known.previous, name.text), memberOf(known.siblings, name.text)};
            if (!inner.previous && !inner.siblings && problems.size() == before)
                inner.siblings = checkNewName(name, map, known);
            checkPart(value, name.text, inner);
        }
    }

    /// Whether Spring's document separator, a line `#---` or `!---`, is between these two properties.
    [[nodiscard]] bool beginsDocument(const Datum &before, const Datum &name) const
    {
        static const QRegularExpression separator(QStringLiteral(R"(\n[#!]---\h*\r?\n)"));
        const auto gap = QByteArrayView(m_document.text).first(name.begin).sliced(before.end);
        return gap.contains('-') && separator.match(QString::fromLatin1(gap)).hasMatch();
    }

    [[nodiscard]] bool mayRepeat(const Datum &name, const Datum &value) const
    {
        const bool isYamlMerge = m_document.syntax == TextSyntax::Yaml && name.text == "<<";
        if (m_allowsRepeats || isYamlMerge)
            return true;
        if (m_document.syntax == TextSyntax::Ini)
            return value.kind == Datum::Kind::Map ? !m_isCommonIni : isListSetting(name.text);
        return m_document.syntax == TextSyntax::Env && mayRepeatInShell(name, value);
    }

    /// Whether a repeated .env name is intended: `PATH=$PATH:x`, or a line that follows a backslash.
    [[nodiscard]] bool mayRepeatInShell(const Datum &name, const Datum &value) const
    {
        return value.text.find('$' + name.text) != std::string::npos ||
               value.text.find("${" + name.text) != std::string::npos ||
               QByteArrayView(m_document.text).first(name.begin).trimmed().endsWith(" \\");
    }

    /// Checks a name that is new in `map`, and reports it if it looks like a typo of a known name. Otherwise,
    /// if the map's previous members were alike, returns their shape to check the new member against.
    const Shape *checkNewName(const Datum &name, const Datum &map, const KnownShapes &known)
    {
        for (const Shape *const shape : {known.previous, known.siblings}) {
            const std::string *const meant = shape ? shape->findNearMiss(name.text, map) : nullptr;
            if (!meant || shownFieldName(name.text).isEmpty() || shownFieldName(*meant).isEmpty())
                continue;
            Problem problem = m_document.problemAt(Problem::Kind::NearMissName, name.begin, name.end);
            problem.expectedName = shownFieldName(*meant);
            problem.isFromSiblings = shape == known.siblings;
            const qsizetype at = m_document.tokenOf(name).indexOf(QByteArrayView(name.text));
            const bool hasEndTag =
                m_document.syntax == TextSyntax::Xml && m_document.text[name.begin - 1] == '<';
            if (at >= 0 && !hasEndTag)
                problem.fix = ProblemFix{ProblemFix::Action::Rename, name.begin + at,
                                         name.begin + at + qsizetype(name.text.size()),
                                         QByteArray::fromStdString(*meant)};
            addForField({problem}, name.text);
            return nullptr;
        }
        return known.previous ? sharedRecordShape(*known.previous) : nullptr;
    }

    /// Returns the first member of `map` if it has the same field names as the last member. Otherwise null.
    [[nodiscard]] static const Shape *sharedRecordShape(const Shape &map)
    {
        if (map.members.size() < 2)
            return nullptr;
        const Shape &first = map.members.begin()->second;
        const Shape &last = map.members.rbegin()->second;
        const auto name = [](const auto &member) -> const std::string & { return member.first; };
        return std::ranges::equal(first.members, last.members, {}, name, name) && !first.members.empty()
                   ? &first
                   : nullptr;
    }

    /// Whether `place` is in a YAML comment. A # after a quote does not count, as it may be in a string.
    static bool isInYamlComment(const QByteArray &text, qsizetype place)
    {
        const qsizetype start = text.lastIndexOf('\n', place) + 1;
        for (qsizetype at = start; at < place && text[at] != '"' && text[at] != '\''; ++at) {
            if (text[at] == '#' && (at == start || text[at - 1] == ' ' || text[at - 1] == '\t'))
                return true;
        }
        return false;
    }

    void checkAlias(const Datum &alias)
    {
        const QByteArray &text = m_document.text;
        // Aliases are checked in the order of the text, so one pass finds all anchors.
        while ((m_searched = text.indexOf('&', m_searched)) >= 0 && m_searched < alias.begin) {
            ++m_searched;
            m_anchors.insert(leadingWord(QByteArrayView(text).sliced(m_searched)), m_searched);
        }
        if (m_searched < 0)
            m_searched = text.size();
        const QByteArray name = alias.items.front().bytes();
        const auto [first, last] = m_anchors.equal_range(leadingWord(name));
        const auto isItsAnchor = [&](qsizetype at) {
            const QByteArrayView rest = QByteArrayView(text).sliced(at);
            return at <= alias.begin && rest.startsWith(name) &&
                   leadingWord(rest.sliced(name.size())).isEmpty() &&
                   !isInYamlComment(text, at + name.size() - 1);
        };
        if (std::none_of(first, last, isItsAnchor))
            addSyntaxError(DecodingProblem::UnknownAlias, alias);
    }

    void addSyntaxError(DecodingProblem cause, const Datum &part)
    {
        Problem problem = m_document.problemAt(Problem::Kind::Syntax, part.begin, part.end);
        problem.error = errorAt(cause, part);
        problems += problem;
    }

    [[nodiscard]] DecodingError errorAt(DecodingProblem cause, const Datum &part) const
    {
        DecodingError error = errorInText(cause, part.begin, m_document.text);
        error.step = QString::fromLatin1(decoderOf(m_document.encoding.format).name);
        return error;
    }

    const Document &m_document;
    const bool m_allowsRepeats;
    const bool m_isCommonIni;
    bool m_hasPlaceholder = false; // a "{{ x }}" was found, which YAML parses as a map with a map as its key
    QMultiHash<QByteArray, qsizetype> m_anchors; // the offsets behind each "&", by the word that begins there
    qsizetype m_searched = 0;                    // for anchors
};

} // namespace

QString shownFieldName(std::string_view name)
{
    constexpr size_t shortestToken = 12;
    constexpr qsizetype longestShown = 60;
    size_t run = 0;
    bool hasDigit = false;
    for (const char c : name) {
        run = std::isalnum(uchar(c)) != 0 ? run + 1 : 0;
        hasDigit = run > 0 && (hasDigit || std::isdigit(uchar(c)) != 0);
        if (hasDigit && run >= shortestToken)
            return {};
    }
    return QString::fromUtf8(QByteArrayView(name)).left(longestShown);
}

std::optional<Problem> checkType(const Document &document, const Datum &part, Problem::Type expected)
{
    using Type = Problem::Type;
    const Type type = expected == Type::Unknown ? Type::Unknown : document.typeOf(part);
    if (type == Type::Unknown || type == expected)
        return std::nullopt;
    const QByteArrayView token = document.tokenOf(part);
    const bool isQuoted =
        token.size() > 2 && (token[0] == '"' || token[0] == '\'') && token.back() == token[0];
    const Datum inner = isQuoted ? inferredScalar(token.sliced(1, token.size() - 2)) : Datum();
    const bool isOnlyQuoted = inner.kind != Datum::Kind::Text && document.typeOf(inner) == expected;
    if (document.hasOnlyStringValues()) {
        // In a format without types, any text is a valid string, and 0 and 1 are valid booleans. The quotes
        // of INI and .env are not part of the value, so "80" in quotes is a valid number.
        const bool isSwitch = expected == Type::Boolean && (part.text == "0" || part.text == "1");
        if (expected == Type::String || isSwitch || (isOnlyQuoted && QByteArrayView(part.text) != token))
            return std::nullopt;
    }
    // YAML parses a placeholder such as {{ x }} as an object, which is no change of type.
    if (token.startsWith("{{"))
        return std::nullopt;
    Problem problem = document.problemAt(Problem::Kind::ChangedType, part.begin,
                                         part.isScalar() ? part.end : part.begin + 1);
    problem.type = type;
    problem.expectedType = expected;
    if (isOnlyQuoted)
        problem.fix = ProblemFix{ProblemFix::Action::RemoveQuotes, part.begin, part.end, inner.bytes()};
    else if (expected == Type::String && part.isScalar() && !token.isEmpty())
        problem.fix =
            ProblemFix{ProblemFix::Action::AddQuotes, part.begin, part.end, '"' + token.toByteArray() + '"'};
    return problem;
}

Problems checkFields(const Document &document, const KnownShapes &known)
{
    FieldChecker checker(document);
    checker.checkPart(document.tree, {}, known);
    checker.checkWholeDocument();
    return checker.problems;
}

} // namespace etcdscope
