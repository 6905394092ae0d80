// SPDX-License-Identifier: Apache-2.0
#include "core/profiles/shellwords.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView singleQuotes = u"'‘’‚";
constexpr QStringView doubleQuotes = u"\"“”„";
constexpr QStringView dashes = u"-‐‑‒–—−－";
constexpr qsizetype lookAhead = 300; // characters; keeps the time linear

bool isNameCharacter(QChar c)
{
    return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9') || c == u'_';
}

} // namespace

ShellText::ShellText(const QString &text, ShellDialect dialect)
    : m_text(text)
    , m_dialect(dialect)
{
    m_text.replace(QLatin1String("\r\n"), QLatin1String("\n"));
}

QChar ShellText::peek(qsizetype ahead) const
{
    return m_place + ahead < m_text.size() ? m_text[m_place + ahead] : QChar();
}

/// Whether the next word from `place` on is a long flag.
bool ShellText::isFlagAt(qsizetype place) const
{
    const QStringView rest = QStringView(m_text).mid(place, lookAhead).trimmed();
    return rest.size() > 2 && dashes.contains(rest[0]) &&
           (rest[0] == u'-' ? rest[1] == u'-' && rest[2].isLetter() : !rest[1].isSpace());
}

/// An apostrophe in a sentence opens none, and neither does a typographic quote in the middle of a password.
bool ShellText::opensQuote() const
{
    const QChar c = peek();
    if (!singleQuotes.contains(c) && !doubleQuotes.contains(c))
        return false;
    if (c == u'"' || !m_word || m_word->text.isEmpty() || QStringView(u"=:,").contains(m_word->text.back()))
        return true;
    if (c != u'\'' || m_dialect == ShellDialect::Cmd)
        return false;
    const bool isInWord = std::ranges::all_of(m_word->text.right(lookAhead), &isNameCharacter);
    const QStringView rest = QStringView(m_text).mid(m_place + 1, lookAhead);
    return !isInWord || !peek(1).isLetter() || rest.left(rest.indexOf(u'\n') + 1).contains(c) ||
           (!rest.contains(u'\n') && rest.contains(c));
}

bool ShellText::isInWindowsPath() const
{
    static const QRegularExpression begun(uR"((^|=)([A-Za-z]:|\.\.?)(\\|$))"_s);
    static const QRegularExpression file(uR"(^[\w\\.$-]*\w\.(crt|cer|pem|key|pfx|p12|exe)\b)"_s);
    return m_dialect != ShellDialect::Posix ||
           (m_word && m_word->text.left(lookAhead).contains(begun) &&
            (!m_word->text.endsWith(u':') || peek(1).isLetterOrNumber() || peek(1) == u'\\')) ||
           m_text.mid(m_place, lookAhead).contains(file);
}

bool ShellText::opensVariable() const
{
    static const QRegularExpression percent(uR"(^%\w+%)"_s);
    if (m_dialect == ShellDialect::Cmd)
        return peek() == u'%' && m_text.mid(m_place, lookAhead).contains(percent);
    return peek() == u'$' && (isNameCharacter(peek(1)) || QStringView(u"{(@*").contains(peek(1)));
}

ShellWord &ShellText::word()
{
    if (!m_word && m_words.isEmpty()) {
        const qsizetype place = std::min(m_place, m_text.size());
        m_line += int(QStringView(m_text).sliced(m_counted, place - m_counted).count(u'\n'));
        m_counted = place;
        m_isAttached = place > 1 && !m_text[place - 1].isSpace() && !m_text[place - 2].isSpace();
    }
    return m_word ? *m_word : m_word.emplace();
}

void ShellText::endWord()
{
    if (m_word)
        m_words << std::move(*m_word);
    m_word.reset();
}

QList<ShellWord> ShellText::next(ShellVariables &variables)
{
    const QChar escape = m_dialect == ShellDialect::Cmd ? u'^' : u'`';
    while (!atEnd()) {
        const QChar c = peek();
        if (skipContinuation())
            continue;
        if (opensArray()) {
            endWord();
            m_arrayStart = m_words.size();
            ++m_place;
        } else if (m_arrayStart > 0 && (c == u'\n' || c == u')')) {
            endWord();
            if (c == u')')
                endArray(variables);
            ++m_place;
        } else if (skipEndOfCommand()) {
            endWord();
            if (!m_words.isEmpty())
                break;
        } else if (c == u'\\') {
            readBackslash();
        } else if (c == escape && m_dialect != ShellDialect::Posix && m_place + 1 < m_text.size()) {
            word().text += peek(1);
            m_place += 2;
        } else if (c == u'`' && m_dialect == ShellDialect::Posix) {
            readSubstitution();
        } else if (c == u'$' && peek(1) == u'\'' && m_dialect == ShellDialect::Posix) {
            readEscapedString();
        } else if (c == u'>' &&
                   !(m_word && m_word->text.left(lookAhead).contains(u'<'))) { // no <placeholder>
            endWord();
            word().text += c;
            m_place += peek(1) == u'&' ? 2 : 1;
        } else if (opensQuote()) {
            readQuoted(variables);
        } else if (opensVariable()) {
            readVariable(variables, false);
        } else if (c == u'#' && !m_word) {
            while (!atEnd() && peek() != u'\n')
                ++m_place;
        } else if (c.isSpace()) {
            ++m_place;
            endWord();
        } else if (dashes.contains(c)) {
            readDash();
        } else {
            word().text += c;
            ++m_place;
        }
    }
    endWord();
    if (m_arrayStart > 0)
        endArray(variables);
    return std::exchange(m_words, {});
}

/// etcdctl's own variables are never arrays, and a password may begin with a bracket.
bool ShellText::opensArray() const
{
    static const QRegularExpression head(uR"(^(?!ETCDCTL_PASSWORD|ETCDCTL_USER)[A-Za-z_]\w{0,79}\+?=$)"_s);
    return peek() == u'(' && m_dialect == ShellDialect::Posix && m_arrayStart == 0 && m_word &&
           m_word->text.left(lookAhead).contains(head);
}

void ShellText::endArray(ShellVariables &variables)
{
    QList<ShellWord> elements = m_words.sliced(m_arrayStart);
    m_words.resize(std::exchange(m_arrayStart, 0));
    ShellWord &assignment = m_words.last();
    const bool appends = assignment.text.endsWith(u"+=");
    const QString name = assignment.text.chopped(appends ? 2 : 1);
    if (appends)
        elements = variables.arrays.value(name) + elements;
    QStringList texts;
    for (const ShellWord &element : std::as_const(elements)) {
        static const QRegularExpression plain(uR"(^[\w./:,=@-]+$)"_s);
        if (!element.complete)
            texts << u'"' + element.text + u'"';
        else if (element.text.contains(plain))
            texts << element.text;
        else
            texts << u'\'' + QString(element.text).replace(u'\'', uR"('\'')"_s) + u'\'';
    }
    assignment.text = name + u'=' + texts.join(u' ');
    assignment.isArray = assignment.complete = assignment.text.size() <= variables.room;
    if (!assignment.isArray) {
        variables.arrays.remove(name);
        return;
    }
    variables.room -= assignment.text.size();
    variables.arrays.insert(name, elements);
}

/// Inside a word, as in --endpoints="${HOSTS[*]}", the elements stay together.
void ShellText::putArray(const QList<ShellWord> &elements)
{
    const bool isInWord = !word().text.isEmpty();
    for (qsizetype at = 0; at < elements.size(); ++at) {
        if (at > 0 && isInWord)
            word().text += u' ';
        else if (at > 0)
            endWord();
        ShellWord &current = word();
        current.text += elements[at].text;
        if (!elements[at].complete && std::exchange(current.complete, false))
            current.missing = elements[at].missing;
    }
}

bool ShellText::skipContinuation()
{
    const QChar c = peek();
    if (c != u'\\' && c != u'^' && c != u'`')
        return false;
    qsizetype ahead = 1;
    while (peek(ahead) == u' ' || peek(ahead) == u'\t')
        ++ahead;
    const bool isOwnMark = (c == u'\\' && m_dialect == ShellDialect::Posix) || !m_word ||
                           m_dialect == (c == u'^' ? ShellDialect::Cmd : ShellDialect::PowerShell);
    if (!isOwnMark)
        return false;
    if (peek(ahead) == u'\n') {
        m_place += ahead + 1;
        if (ahead > 1 || isFlagAt(m_place))
            endWord();
        return true;
    }
    const bool isLast = m_place + ahead >= m_text.size();
    if (m_word ? isFlagAt(m_place + ahead) : ahead > 1 || isLast) { // the lines were joined
        m_place += ahead;
        endWord();
        return true;
    }
    return false;
}

bool ShellText::skipEndOfCommand()
{
    const QChar c = peek();
    const bool isAlone = !m_word && (peek(1).isSpace() || peek(1).isNull() || peek(1) == u';');
    if (c == u'(' && peek(1) == u')' && m_word) { // the head of a function
        m_word->text += u"()"_s;
        ++m_place;
    } else if (c == u'(' && (!m_word || m_word->text.endsWith(u'='))) {
        ++m_openBrackets;
    } else if (c == u')' && m_openBrackets > 0) {
        --m_openBrackets;
    } else if (c == u'\n' ? isFlagAt(m_place)
                          : c != u';' && c != u'&' && c != u'|' && !((c == u'{' || c == u'}') && isAlone)) {
        return false;
    }
    ++m_place;
    return true;
}

void ShellText::readBackslash()
{
    const bool isKept = m_place + 1 == m_text.size() || isInWindowsPath();
    QString &text = word().text;
    // C:\\pki is escaped, and \\server is not.
    const bool isDoubled =
        peek(1) == u'\\' && m_dialect == ShellDialect::Posix && !text.isEmpty() && !text.endsWith(u'=');
    text += isKept ? QChar(u'\\') : peek(1);
    m_place += isKept && !isDoubled ? 1 : 2;
}

/// Editors make one long dash of the two before a flag, and hyphens that do not break.
void ShellText::readDash()
{
    const QChar c = peek();
    QString &text = word().text;
    if (text.isEmpty() && c != u'-' && peek(1).isLetter() && peek(2).isLetter())
        text += u"--"_s;
    else if (text.isEmpty() || (text.size() < lookAhead && text.startsWith(u'-') && !text.contains(u'=')))
        text += u'-';
    else
        text += c;
    ++m_place;
}

void ShellText::readQuoted(ShellVariables &variables)
{
    const QChar quote = peek();
    const bool isDouble = doubleQuotes.contains(quote);
    const auto closes = [&](QChar c) {
        return quote.unicode() < 0x80 ? c == quote : (isDouble ? doubleQuotes : singleQuotes).contains(c);
    };
    const QChar escape = m_dialect == ShellDialect::Posix ? u'\\' : u'`';
    const bool escapes = isDouble && m_dialect != ShellDialect::Cmd;
    if (!m_word)
        word().isQuoted = true;
    ++m_place;
    while (!atEnd() && !closes(peek())) {
        const QChar c = peek();
        if (escapes && c == escape && peek(1) == u'\n') {
            m_place += 2;
        } else if (escapes && c == escape && (peek(1) == escape || QStringView(u"\"$`").contains(peek(1)))) {
            word().text += peek(1);
            m_place += 2;
        } else if (isDouble && c == u'`' && m_dialect == ShellDialect::Posix) {
            readSubstitution();
        } else if (isDouble && opensVariable()) {
            readVariable(variables, true);
        } else {
            word().text += c;
            ++m_place;
        }
    }
    m_cut = m_cut || atEnd();
    ++m_place;
}

/// $'text'. With other escapes than those of a quote and a backslash, the value counts as unknown.
void ShellText::readEscapedString()
{
    ShellWord &current = word();
    for (m_place += 2; !atEnd() && peek() != u'\''; ++m_place) {
        if (peek() == u'\\') {
            ++m_place;
            current.complete = current.complete && QStringView(u"'\"\\").contains(peek());
        }
        current.text += peek();
    }
    m_cut = m_cut || atEnd();
    ++m_place;
}

/// `command` or $(command).
void ShellText::readSubstitution()
{
    ShellWord &current = word();
    const qsizetype start = m_place;
    const bool isOld = peek() == u'`';
    m_place += isOld ? 1 : 2;
    for (int open = 1; !atEnd() && open > 0; ++m_place) {
        if (peek() == (isOld ? u'`' : u')'))
            --open;
        else if (!isOld && peek() == u'(')
            ++open;
    }
    current.text += m_text.mid(start, m_place - start);
    current.complete = false;
}

void ShellText::readVariable(ShellVariables &variables, bool isQuoted)
{
    if (peek(1) == u'(')
        return readSubstitution();
    static const QRegularExpression forms(
        uR"(^(?|%(\w+)%|\$\{(?:env:)?(\w+)(?:\[[@*]\])?(?::?[-=?][^}]*)?\}|\$\{()[^}]*\}?|\$(?:env:)?(\w+)|\$([@*])))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = forms.match(m_text.mid(m_place, lookAhead));
    const QString written = match.hasMatch() ? match.captured() : QString(peek());
    const QString name = m_dialect == ShellDialect::Posix ? match.captured(1) : match.captured(1).toUpper();
    const bool beginsWord = !m_word;
    ShellWord &current = word();
    m_place += written.size();
    if (name == u"@" || name == u"*" || written == u"$args") // what a function hands on
        return;
    const auto found = variables.values.constFind(name);
    if (found == variables.values.cend() || found->text.size() > variables.room) {
        if (current.complete && !name.isEmpty())
            current.missing = m_dialect == ShellDialect::Cmd ? written : QString(u'$' + match.captured(1));
        current.text += written;
        current.complete = false;
        return;
    }
    variables.used += name;
    variables.room -= found->text.size();
    if (const auto array = variables.arrays.constFind(name); array != variables.arrays.cend())
        return putArray(*array);
    if (!found->complete && std::exchange(current.complete, false))
        current.missing = found->missing;
    const bool isOutput =
        !found->complete && ((found->text.startsWith(u"$(") && found->text.endsWith(u')')) ||
                             (found->text.startsWith(u'`') && found->text.endsWith(u'`')));
    if (isQuoted || !beginsWord || isOutput ||
        !(found->text.startsWith(u'-') || found->text.contains(u" -"))) {
        current.text += found->text;
        return;
    }
    const QStringList parts = found->text.simplified().split(u' '); // flags that a script has put together
    m_word.reset();
    for (const QString &part : parts) {
        endWord();
        m_word = ShellWord{part, found->complete || !part.contains(u'$'), found->missing};
    }
}

} // namespace etcdscope
