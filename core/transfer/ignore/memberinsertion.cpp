// SPDX-License-Identifier: Apache-2.0
#include "core/transfer/ignore/memberinsertion.h"

#include <algorithm>
#include <map>

namespace etcdscope {

namespace {

using SpansById = std::map<QByteArray, SecretSpan>;

qsizetype startOfLine(const QByteArray &text, qsizetype at)
{
    return at == 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1;
}

qsizetype endOfLine(const QByteArray &text, qsizetype at)
{
    return std::find_if(text.cbegin() + at, text.cend(),
                        [](char byte) { return byte == '\r' || byte == '\n'; }) -
           text.cbegin();
}

QByteArray parentOfMember(const QByteArray &id)
{
    return id.left(std::max<qsizetype>(id.lastIndexOf('\n'), 0));
}

/// Widens the span of an XML member to include its tags, or an attribute's closing quote.
SecretSpan wholeMember(const RuledValue &value, SecretSpan span)
{
    const QByteArray &text = value.text();
    if (value.syntax() != TextSyntax::Xml || span.begin == 0)
        return span;
    if (text[span.begin - 1] != '<')
        return {span.begin, std::min(span.end + 1, text.size())};
    return {span.begin - 1, std::max(span.end, text.indexOf('>', span.end - 1) + 1)};
}

/// Makes variants of the source's text, each with one member of the target inserted at a different offset.
class MemberInserter
{
public:
    MemberInserter(const RuledValue &source, const RuledValue &target, SecretSpan member)
        : m_source(source)
        , m_text(source.text())
        , m_lineBreak(m_text.contains("\r\n") ? "\r\n" : "\n")
        , m_member(target.text().mid(member.begin, member.end - member.begin))
    {
        const qsizetype begin = startOfEntry(target, member.begin);
        m_lines = target.text().mid(begin, endOfLine(target.text(), member.end) - begin);
    }

    void insertBeside(SecretSpan neighbor, bool isAfter)
    {
        using enum TextSyntax;
        const TextSyntax syntax = m_source.syntax();
        if (syntax != Json && syntax != Notation && syntax != Xml)
            insertLines(neighbor, isAfter);
        if (syntax != Ini && syntax != Properties && syntax != Env)
            insertInline(neighbor, isAfter);
    }

    /// Inserts the member directly into `map`: before its closing brace, in or after its XML start tag, or
    /// below its section heading. This is the fallback for a map with no member to insert beside.
    void insertInto(SecretSpan map)
    {
        if (isXml()) {
            const qsizetype tagEnd = m_text.indexOf('>', map.begin);
            addCandidateWithInsertion(tagEnd + 1, m_member);
            addCandidateWithInsertion(tagEnd > 0 && m_text[tagEnd - 1] == '/' ? tagEnd - 1 : tagEnd,
                                      ' ' + m_member);
            return;
        }
        if (map.end > 0)
            addCandidateWithInsertion(m_text.lastIndexOf('}', map.end - 1), m_member);
        addCandidateWithInsertion(endOfLine(m_text, map.begin), m_lineBreak + m_lines);
    }

    [[nodiscard]] const QByteArrayList &candidateTexts() const { return m_texts; }

private:
    /// The offset at which an entry begins. That is the start of its line after the indentation, to include
    /// `export` in .env. In YAML it is the name, because a dash before the name belongs to the list.
    static qsizetype startOfEntry(const RuledValue &value, qsizetype nameBegin)
    {
        if (value.syntax() == TextSyntax::Yaml)
            return nameBegin;
        qsizetype begin = startOfLine(value.text(), nameBegin);
        while (begin < nameBegin && QByteArrayView(" \t").contains(value.text()[begin]))
            ++begin;
        return begin;
    }

    [[nodiscard]] bool isXml() const { return m_source.syntax() == TextSyntax::Xml; }

    void insertLines(SecretSpan neighbor, bool isAfter)
    {
        const qsizetype begin = startOfEntry(m_source, neighbor.begin);
        const qsizetype lineBegin = startOfLine(m_text, begin);
        const QByteArray newLine = m_lineBreak + m_text.mid(lineBegin, begin - lineBegin).replace('-', ' ');
        isAfter ? addCandidateWithInsertion(endOfLine(m_text, neighbor.end), newLine + m_lines)
                : addCandidateWithInsertion(begin, m_lines + newLine);
    }

    /// Inserts the member beside `neighbor` with a comma (none in XML) and the neighbor's indentation.
    void insertInline(SecretSpan neighbor, bool isAfter)
    {
        qsizetype gapBegin = neighbor.begin;
        while (gapBegin > 0 && QByteArrayView(" \t\r\n").contains(m_text[gapBegin - 1]))
            --gapBegin;
        const QByteArray separator = (isXml() ? "" : ",") + m_text.mid(gapBegin, neighbor.begin - gapBegin);
        isAfter ? addCandidateWithInsertion(neighbor.end, separator + m_member)
                : addCandidateWithInsertion(neighbor.begin, m_member + separator);
    }

    void addCandidateWithInsertion(qsizetype at, const QByteArray &piece)
    {
        if (at >= 0)
            m_texts += QByteArray(m_text).insert(at, piece);
    }

    const RuledValue &m_source;
    const QByteArray m_text;
    const QByteArray m_lineBreak;
    const QByteArray m_member;
    QByteArray m_lines; // the member with the rest of its last line, such as a comment
    QByteArrayList m_texts;
};

} // namespace

QByteArrayList textsWithMember(const RuledValue &source, const RuledValue &target, const QByteArray &id,
                               const WordPairs &words)
{
    const QByteArray parent = parentOfMember(id);
    std::optional<SecretSpan> map;
    std::optional<SecretSpan> first;
    SpansById siblings;
    for (const RuledValue::Member &member : source.members()) {
        const QByteArray ownId = words.withNeutralWords(member.id);
        if (ownId == parent) {
            map = member.span;
        } else if (member.hasName && parentOfMember(ownId) == parent) {
            siblings[ownId] = wholeMember(source, member.span);
            first = first.value_or(siblings[ownId]);
        }
    }
    std::optional<SecretSpan> copied;
    std::optional<SecretSpan> previous;
    std::optional<SecretSpan> next;
    for (const RuledValue::Member &member : target.members()) {
        const QByteArray ownId = words.withNeutralWords(member.id);
        if (ownId == id && member.hasName)
            copied = wholeMember(target, member.span);
        else if (siblings.contains(ownId) && !next)
            (copied ? next : previous) = siblings[ownId];
    }
    if (!copied || !map || siblings.contains(id))
        return {};
    MemberInserter inserter(source, target, *copied);
    for (const auto &[neighbor, isAfter] : {std::pair{previous, true}, {next, false}, {first, false}}) {
        if (neighbor)
            inserter.insertBeside(*neighbor, isAfter);
    }
    inserter.insertInto(*map);
    return inserter.candidateTexts();
}

} // namespace etcdscope
