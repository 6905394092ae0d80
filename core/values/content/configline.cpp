// SPDX-License-Identifier: Apache-2.0
#include "core/values/content/configline.h"

#include <algorithm>

namespace etcdscope {

namespace {

class ConfigScanner
{
public:
    ConfigScanner(QStringView text, TextSyntax syntax, ConfigState state)
        : m_text(text)
        , m_syntax(syntax)
        , m_state(state)
    {
    }

    ConfigLine scan()
    {
        skipBlanks();
        const Kind kind = lineKind();
        if (m_state.open == Open::Value)
            scanValue();
        else if (m_state.open != Open::Nothing)
            scanStringOrComment(m_state.open, 0);
        else if (kind == Kind::Comment)
            addToken(Type::Comma, m_text.size());
        else if (kind == Kind::Section)
            scanSection();
        else if (m_syntax != TextSyntax::Xml && m_syntax != TextSyntax::Toml)
            scanAssignment();
        for (skipBlanks(); !rest().isEmpty(); skipBlanks()) {
            if (m_syntax == TextSyntax::Toml)
                scanToml();
            else if (m_syntax != TextSyntax::Xml)
                addToken(startsComment(m_at) ? Type::Comma : Type::String, m_text.size());
            else if (m_state.isInTag)
                scanInTag();
            else
                scanXml();
        }
        return {kind, m_tokens, m_state};
    }

private:
    using Kind = ConfigLine::Kind;
    using Open = ConfigState::Open;
    using Type = JsonTokenType;

    QStringView rest() const { return m_text.sliced(m_at); }
    bool isAt(QStringView text) const { return rest().startsWith(text); }

    void skipBlanks()
    {
        while (m_at < m_text.size() && (m_text[m_at].isSpace() || m_text[m_at] == QChar::ByteOrderMark))
            ++m_at;
    }

    void addToken(Type type, qsizetype end)
    {
        end = std::min(end, m_text.size());
        if (end > m_at)
            m_tokens.append({type, m_at, end - m_at});
        m_at = end;
    }

    qsizetype findAny(QStringView stops, qsizetype from) const
    {
        while (from < m_text.size() && !stops.contains(m_text[from]))
            from += m_syntax == TextSyntax::Properties && m_text[from] == u'\\' ? 2 : 1;
        return std::min(from, m_text.size());
    }

    bool startsComment(qsizetype at) const
    {
        return m_text[at] == u'#' || (m_syntax == TextSyntax::Ini && m_text[at] == u';') ||
               (m_syntax == TextSyntax::Properties && m_text[at] == u'!');
    }

    Kind lineKind() const
    {
        if (m_state.nesting() > 0 || m_syntax == TextSyntax::Xml)
            return Kind::Other;
        if (rest().isEmpty())
            return Kind::Blank;
        if (startsComment(m_at))
            return Kind::Comment;
        const bool hasSections = m_syntax == TextSyntax::Toml || m_syntax == TextSyntax::Ini;
        return hasSections && isAt(u"[") ? Kind::Section : Kind::Other;
    }

    static Type typeOfWord(QStringView word)
    {
        for (const QStringView literal : {u"true", u"false", u"yes", u"no", u"on", u"off"}) {
            if (word.compare(literal, Qt::CaseInsensitive) == 0)
                return Type::Literal;
        }
        bool isNumber = false;
        (void)word.toDouble(&isNumber);
        return isNumber ? Type::Number : Type::String;
    }

    /// Adds a token for a string or comment. If it continues in the next line, m_state records that.
    void scanStringOrComment(Open open, qsizetype openingLength)
    {
        static constexpr QStringView closings[] = {u"", u"-->", u"]]>", u"\"", u"'", u"\"\"\"", u"'''"};
        const QStringView closing = closings[int(open)];
        const bool hasEscapes = m_syntax != TextSyntax::Xml && closing.front() == u'"';
        qsizetype end = m_at + openingLength;
        while (end < m_text.size() && !m_text.sliced(end).startsWith(closing))
            end += hasEscapes && m_text[end] == u'\\' ? 2 : 1;
        const bool isTriple = open == Open::TripleDouble || open == Open::TripleSingle;
        const bool spansLines = isTriple || m_syntax == TextSyntax::Xml || m_syntax == TextSyntax::Env;
        m_state.open = end >= m_text.size() && spansLines ? open : Open::Nothing;
        while (isTriple && m_text.mid(end + 1).startsWith(closing)) // in """a"""", the last 3 quotes close
            ++end;
        addToken(open == Open::Comment ? Type::Comma : Type::String, end + closing.size());
    }

    bool scanString()
    {
        if (m_syntax == TextSyntax::Toml && (isAt(u"\"\"\"") || isAt(u"'''")))
            scanStringOrComment(isAt(u"'") ? Open::TripleSingle : Open::TripleDouble, 3);
        else if (isAt(u"\"") || isAt(u"'"))
            scanStringOrComment(isAt(u"'") ? Open::Single : Open::Double, 1);
        else
            return false;
        return true;
    }

    void scanSection()
    {
        qsizetype end = findAny(u"]\"", m_at);
        while (m_text.mid(end).startsWith(u'"'))
            end = findAny(u"]\"", findAny(u"\"", end + 1) + 1);
        addToken(Type::Literal, end + (m_text.mid(end).startsWith(u"]]") ? 2 : 1));
    }

    void scanAssignment()
    {
        if (m_syntax == TextSyntax::Env && isAt(u"export ")) {
            addToken(Type::Literal, findAny(u" ", m_at));
            skipBlanks();
        }
        const qsizetype end = findAny(m_syntax == TextSyntax::Properties ? u"=: \t" : u"=:", m_at);
        addToken(Type::Name, m_at + rest().first(end - m_at).trimmed().size());
        skipBlanks();
        if (isAt(u"=") || isAt(u":"))
            addToken(Type::Colon, m_at + 1);
        skipBlanks();
        if (m_syntax == TextSyntax::Properties || !scanString())
            scanValue();
    }

    void scanValue()
    {
        qsizetype end = m_at;
        if (m_syntax == TextSyntax::Properties) { // a value may continue below, and has no trailing comment
            const auto other =
                std::find_if(m_text.rbegin(), m_text.rend(), [](QChar c) { return c != u'\\'; });
            m_state.open = (other - m_text.rbegin()) % 2 == 1 ? Open::Value : Open::Nothing;
            end = m_text.size();
        }
        while (end < m_text.size() && !(end > 0 && m_text[end - 1].isSpace() && startsComment(end)))
            ++end;
        const QStringView value = rest().first(end - m_at).trimmed();
        addToken(typeOfWord(value), m_at + value.size());
    }

    void scanToml()
    {
        if (isAt(u"#"))
            return addToken(Type::Comma, m_text.size());
        if (scanString())
            return;
        if (isAt(u"[") || isAt(u"{")) {
            ++m_state.depth;
        } else if (isAt(u"]") || isAt(u"}")) {
            m_state.depth = std::max(0, m_state.depth - 1);
        } else if (isAt(u"=")) {
            for (auto token = m_tokens.rbegin(); token != m_tokens.rend() && token->type != Type::Colon;
                 ++token)
                token->type = Type::Name;
        } else if (!isAt(u",")) {
            const qsizetype end = findAny(u" \t=,[]{}#\"'", m_at + 1);
            const bool isNumber = rest().front().isDigit() || isAt(u"+") || isAt(u"-"); // or a TOML date
            return addToken(isNumber ? Type::Number : typeOfWord(rest().first(end - m_at)), end);
        }
        addToken(Type::Colon, m_at + 1);
    }

    void scanXml()
    {
        if (isAt(u"<!--"))
            return scanStringOrComment(Open::Comment, 4);
        if (isAt(u"<![CDATA["))
            return scanStringOrComment(Open::CData, 9);
        if (isAt(u"<")) {
            const bool isStartTag = !isAt(u"</") && !isAt(u"<?") && !isAt(u"<!");
            m_state.depth = std::max(0, m_state.depth + int(isStartTag) - int(isAt(u"</")));
            m_state.isInTag = true;
            addToken(Type::Colon, m_at + (isStartTag ? 1 : 2));
            return addToken(Type::Name, findAny(u" \t/<>?", m_at));
        }
        const qsizetype end = findAny(u"<&; ", m_at + 1);
        if (isAt(u"&") && m_text.sliced(end).startsWith(u';'))
            addToken(Type::Number, end + 1);
        else
            m_at = end;
    }

    void scanInTag()
    {
        if (isAt(u"<")) { // the previous tag is unfinished: a DOCTYPE, or a tag that is being typed
            m_state.isInTag = false;
        } else if (isAt(u">") || isAt(u"/>") || isAt(u"?>")) {
            m_state.depth = std::max(0, m_state.depth - int(isAt(u"/")));
            m_state.isInTag = false;
            addToken(Type::Colon, findAny(u">", m_at) + 1);
        } else if (isAt(u"=")) {
            addToken(Type::Colon, m_at + 1);
        } else if (!scanString()) {
            addToken(Type::Literal, findAny(u" \t=/<>?\"'", m_at + 1));
        }
    }

    const QStringView m_text;
    const TextSyntax m_syntax;
    ConfigState m_state;
    qsizetype m_at = 0;
    QList<JsonToken> m_tokens;
};

} // namespace

ConfigLine scanConfigLine(QStringView line, TextSyntax syntax, ConfigState before)
{
    return ConfigScanner(line, syntax, before).scan();
}

} // namespace etcdscope
