// SPDX-License-Identifier: Apache-2.0
#include "core/transactions/txncommand.h"

#include <QRegularExpression>

#include <algorithm>

namespace etcdscope {

namespace {

/// Extracts the input of `etcdctl txn` from a shell command. It refuses syntax whose result is not certain.
class TxnShell
{
public:
    TxnShell(const QString &text, qsizetype begin, qsizetype end)
        : m_text(text)
        , m_begin(begin)
        , m_end(end)
    {
    }

    TxnCommand read()
    {
        static const QRegularExpression hereString(QStringLiteral("<<<[ \\t]*"));
        static const QRegularExpression hereDocument(QStringLiteral("<<-?[ \\t]*([\\\\'\"]?)(\\w+)"));
        static const QRegularExpression printing(QStringLiteral("\\b(?:echo((?: +-[neE]+)*)|(printf)) +"));
        static const QRegularExpression otherWrite(
            QStringLiteral("\\betcdctl\\s.*\\b(put|del|txn|lease)\\b"));
        const QString line = m_text.sliced(m_begin, m_end - m_begin);
        require(!otherWrite.match(m_text.first(m_begin)).hasMatch());
        if (const auto string = hereString.match(line); string.hasMatch())
            readHereString(m_begin + string.capturedEnd());
        else if (const auto document = hereDocument.match(line); document.hasMatch())
            readHereDocument(document.captured(2), document.capturedLength(1) > 0);
        else if (line.contains(u'|'))
            readPipe(printing.match(m_text.first(m_end)));
        else
            readInteractiveInput(line);
        const bool isRead = m_command.problem == ParsedTxn::Problem::None;
        m_command.linesBefore = int(m_text.first(isRead ? m_inputAt : m_begin).count(u'\n'));
        return m_command;
    }

private:
    void require(bool holds, ParsedTxn::Problem problem = ParsedTxn::Problem::ShellCommand)
    {
        if (!holds && m_command.problem == ParsedTxn::Problem::None)
            m_command.problem = problem;
    }

    /// Requires that only options and etcdctl's printed output follow `at`.
    void requireEnd(qsizetype at)
    {
        static const QRegularExpression end(
            QStringLiteral("^(?:[ \\t]+-[^\\n;&|]*)?[\\s)]*(?:\\z|(?:SUCCESS|FAILURE)\\b)"));
        require(end.match(m_text.mid(at)).hasMatch());
    }

    /// Resolves escapes as a shell does in double quotes or a here document. Only `specials` can be escaped.
    QString expandQuotedText(QStringView text, QStringView specials)
    {
        QString result;
        for (qsizetype at = 0; at < text.size(); ++at) {
            const bool isEscape =
                text[at] == u'\\' && at + 1 < text.size() && specials.contains(text[at + 1]);
            require(text[at] != u'$' && text[at] != u'`', ParsedTxn::Problem::ShellVariable);
            if (!isEscape || text[++at] != u'\n')
                result += text[at];
        }
        return result;
    }

    /// Resolves the escapes that `$'…'`, `echo -e` and `printf` share. Any other escape is refused.
    QString unescaped(QStringView text, QStringView quotes)
    {
        QString result;
        for (qsizetype at = 0; at < text.size(); ++at) {
            if (text[at] != u'\\') {
                result += text[at];
                continue;
            }
            const QChar kind = ++at < text.size() ? text[at] : QChar();
            require(kind == u'n' || kind == u't' || kind == u'\\' || quotes.contains(kind));
            result += kind == u'n' ? u'\n' : kind == u't' ? u'\t' : kind;
        }
        return result;
    }

    /// Reads one shell word of adjacent quoted parts, such as 'a'"b", and moves `at` past it.
    QString readQuotedWord(qsizetype &at)
    {
        static const QRegularExpression part(
            QStringLiteral(
                "\\G(?:'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|\\$'((?:[^'\\\\]++|\\\\.)*+)'|\\\\(.))"),
            QRegularExpression::DotMatchesEverythingOption);
        m_inputAt = at;
        QString text;
        for (auto match = part.match(m_text, at); match.hasMatch(); match = part.match(m_text, at)) {
            text += match.captured(1) + expandQuotedText(match.capturedView(2), u"$`\"\\\n") +
                    unescaped(match.capturedView(3), u"'\"") + match.captured(4);
            at = match.capturedEnd();
        }
        require(at > m_inputAt);
        return text;
    }

    void readHereString(qsizetype at)
    {
        m_command.input = readQuotedWord(at) + u'\n';
        requireEnd(at);
    }

    void readHereDocument(const QString &mark, bool isQuoted)
    {
        m_inputAt = std::min(m_end + 1, m_text.size());
        const QRegularExpression last(QStringLiteral("^(> ?)?[ \\t]*%1[ \\t]*$").arg(mark),
                                      QRegularExpression::MultilineOption);
        const QRegularExpressionMatch match = last.match(m_text, m_inputAt);
        if (!match.hasMatch())
            return require(false);
        QString body = m_text.sliced(m_inputAt, match.capturedStart() - m_inputAt);
        if (match.capturedLength(1) > 0) // copied from a terminal: each line begins with the prompt "> "
            body.remove(QRegularExpression(QStringLiteral("^> ?"), QRegularExpression::MultilineOption));
        m_command.input = isQuoted ? body : expandQuotedText(body, u"$`\\\n");
        requireEnd(match.capturedEnd());
    }

    void readPipe(const QRegularExpressionMatch &printing)
    {
        static const QRegularExpression pipe(QStringLiteral("^[\\s\\\\]*\\|[^|;&]*$"));
        if (!printing.hasMatch())
            return require(false);
        qsizetype at = printing.capturedEnd();
        QString text = readQuotedWord(at);
        if (printing.capturedLength(2) > 0) {
            require(!QString(text).remove(QLatin1String("%%")).contains(u'%'));
            text = unescaped(text.replace(QLatin1String("%%"), QLatin1String("%")), u"\"");
        } else if (printing.captured(1).contains(u'e')) {
            text = unescaped(text, {});
        }
        m_command.input = text;
        require(at <= m_end && pipe.match(m_text.sliced(at, m_end - at)).hasMatch());
        requireEnd(m_end);
    }

    void readInteractiveInput(const QString &line)
    {
        static const QRegularExpression answer(QStringLiteral("^(SUCCESS|FAILURE)$"),
                                               QRegularExpression::MultilineOption);
        m_inputAt = std::min(m_end + 1, m_text.size());
        const QString rest = m_text.sliced(m_inputAt);
        m_command.input = rest.left(rest.indexOf(answer));
        require(!line.contains(u'<') && !m_command.input.trimmed().isEmpty());
    }

    const QString m_text;
    const qsizetype m_begin; // the start of the line with etcdctl
    const qsizetype m_end;   // the end of that line, with its backslash continuations
    qsizetype m_inputAt = 0;
    TxnCommand m_command;
};

} // namespace

std::optional<TxnCommand> readTxnCommand(const QString &text)
{
    // A line that begins with # is a comment, unless it is root's prompt before a command with input.
    static const QRegularExpression command(
        QStringLiteral("^(?!\\h*(?:put\\b|#(?!.*[<|]))).{0,1000}?\\betcdctl(?:\\.exe)?\\s(?:(?:.|\\\\\\n){0,"
                       "2000}?\\s)?txn\\b"
                       "(?:[^\\n\\\\]++|\\\\[\\s\\S])*+"),
        QRegularExpression::MultilineOption);
    const QRegularExpressionMatch match = command.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return TxnShell(text, match.capturedStart(), match.capturedEnd()).read();
}

} // namespace etcdscope
