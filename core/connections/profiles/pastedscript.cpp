// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/pastedscript.h"

#include <QRegularExpression>
#include <QStringList>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

ShellDialect dialectOf(const QString &text, PathRules rules)
{
    constexpr auto options = QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression powerShell(
        uR"(\$\{?env:|^PS [^>\n]{0,200}>|^ {0,40}\$\w+ *=| ` *$|::SetEnvironmentVariable)"_s, options);
    static const QRegularExpression cmd(
        uR"(^[A-Z]:\\[^>\n]{0,200}>| \^ *$|^ {0,40}@?setx? +"?\w+=|^setx |[=\s"]%[A-Z_]\w{2,}%)"_s, options);
    if (text.contains(powerShell))
        return ShellDialect::PowerShell;
    if (text.contains(cmd))
        return ShellDialect::Cmd;
    // sh would drop the backslashes of `\\server\x` or `~\x`, so read such text as PowerShell.
    static const QRegularExpression windowsPath(uR"([=\s]"?(\\\\[\w.-]+|~|\$HOME)\\[^\\\s])"_s);
    return rules == PathRules::Windows && text.contains(windowsPath) ? ShellDialect::PowerShell
                                                                     : ShellDialect::Posix;
}

bool mentionsSettings(const QString &line)
{
    static const QRegularExpression signs(
        uR"(etcdctl|ETCD(CTL)?_\w+[=:]|--endpoints|-client-urls|--etcd-|datastore-|K3S_DATASTORE_|trusted-ca-file)"_s);
    return line.contains(signs);
}

qsizetype promptLength(const QString &line, bool hashIsPrompt)
{
    static const QRegularExpression prompt(
        uR"(^\s{0,40}(\([\w.-]+\) )?()"
        uR"(\[[^\]]{1,200}\] ?[$#%](\s+|$|(?=\w)))"                                     // [root@node ~]#
        uR"(|(I have no name!|[\w.-]+)@[\w.-]+(:[^\s$#@]*| [^\s$#%]+)? ?[$#%>](\s+|$))" // ann@node:~$
        uR"(|[\w.-]+:(?!\d|//)[^\s$#@]+( \w+)? ?[$#](\s+|$))"                           // node:~ ann$
        uR"(|([\w.-]+|[~/][^\s$#]* ?|└─)[$#%](\s+|$))"                                  // bash-5.1#
        uR"(|[\w.-]+ ([~/]\S* )?[$➜✖]\s+|[\w.-]+@[\w.-]+:[~/][^\s$#@]*[$#])"            // lab ~ ➜
        uR"(|PS( [^>]{0,200})?>\s*|[A-Za-z]:\\[^>]{0,200}>\s*)"
        uR"(|➜\s+\S+\s+(git:\(\S+\)\s+(✗\s+)?)?|[$%❯λ](\s+|$)))"_s);
    static const QRegularExpression hash(
        uR"(^\s{0,40}#\s+(?=(export|sudo|env|alias|kubectl|oc|docker|ssh|cat|cd|curl)\s|(\w+=\S*\s+)*(\S*/)?etcdctl\s))"_s);
    const QString start = line.left(1000);
    if (const auto match = prompt.match(start); match.hasMatch())
        return match.capturedLength();
    return hashIsPrompt ? hash.match(start).capturedLength() : 0;
}

/// Removes shell prompts, blanks the lines of command output, and returns their numbers. Output that mentions
/// settings stays, as from `cat` or `ps`, unless etcdctl has printed it.
QList<int> removePromptsAndOutput(QStringList &lines)
{
    static const QRegularExpression secondPrompt(uR"(^\s{0,40}(>>?|More\?|d?quote>)\s+)"_s);
    static const QRegularExpression goesOn(uR"([\\^`|]$)"_s);
    static const QRegularExpression flagLine(uR"(^\s*--\w)"_s);
    static const QRegularExpression runsEtcdctl(uR"((?<!grep )\betcdctl(\.exe)?\s)"_s);
    // In "# export …", the "#" is a root prompt, unless other lines have settings. Then it is a comment.
    const bool hashIsPrompt = std::ranges::none_of(lines, [](const QString &line) {
        const bool isContinuation = line.contains(flagLine) || line.startsWith(u'>');
        return !line.trimmed().startsWith(u'#') && !isContinuation && mentionsSettings(line) &&
               !line.front().isSpace();
    });
    QList<int> output;
    for (qsizetype i = 0; i < lines.size();) {
        const qsizetype length = promptLength(lines[i], hashIsPrompt);
        lines[i].remove(0, length).remove(secondPrompt);
        bool isEtcdctl = lines[i].contains(runsEtcdctl);
        qsizetype quotes = lines[i].count(u'"');
        ++i;
        if (length == 0)
            continue;
        for (; i < lines.size() && promptLength(lines[i], hashIsPrompt) == 0; ++i) {
            if (!lines[i - 1].trimmed().contains(goesOn) && quotes % 2 == 0 && !lines[i].contains(flagLine) &&
                !lines[i].contains(secondPrompt))
                break;
            lines[i].remove(secondPrompt);
            isEtcdctl = isEtcdctl || lines[i].contains(runsEtcdctl);
            quotes += lines[i].count(u'"');
        }
        const qsizetype first = i;
        bool isWanted = false;
        for (; i < lines.size() && promptLength(lines[i], hashIsPrompt) == 0; ++i)
            isWanted = isWanted || mentionsSettings(lines[i]);
        for (qsizetype at = first; at < i && (isEtcdctl || !isWanted); ++at) {
            if (!lines[at].trimmed().isEmpty())
                output << int(at + 1);
            lines[at].clear();
        }
    }
    return output;
}

/// Quotes `value` as one shell word, unless it is quoted. Uses double quotes, so variables still expand.
QString asOneWord(QString value)
{
    const bool isQuoted = value.size() > 1 && value.front() == value.back() &&
                          (value.front() == u'"' || value.front() == u'\'');
    return isQuoted ? value : QString(u'"' + value.replace(u'"', uR"("'"'")"_s) + u'"');
}

void rewriteAssignments(QString &line, ShellDialect dialect)
{
    constexpr auto anyCase = QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression unit(uR"(^\s*(ExecStart\w*|Environment)=[-@+]?)"_s);
    static const QRegularExpression spaced(uR"(^\s*(?:setx|setenv|set(?: -[gxU]+)+) +(\w+) +)"_s, anyCase);
    static const QRegularExpression powerShell(uR"((^|;) {0,40}\$(?:env:)?(\w+) *= *)"_s, anyCase);
    static const QRegularExpression dotNet(
        uR"(^\s*\[[\w.]+\]::SetEnvironmentVariable\(["'](\w+)["'], *("[^"]*"|'[^']*').*)"_s, anyCase);
    static const QRegularExpression cmd(uR"(^\s*@?set +(\w+)=([^&]*)(.*))"_s, anyCase);
    static const QRegularExpression padded(uR"(^\s*(ETCD\w+) += *)"_s);
    line.remove(unit).replace(padded, uR"(\1=)"_s).replace(spaced, uR"(\1=)"_s);
    if (dialect == ShellDialect::PowerShell)
        line.replace(powerShell, uR"(\1\2=)"_s).replace(dotNet, uR"(\1=\2)"_s);
    if (const auto set = cmd.match(line); set.hasMatch() && dialect == ShellDialect::Cmd)
        line = set.captured(1) + u'=' + asOneWord(set.captured(2).trimmed()) + set.captured(3);
}

/// Turns YAML into `name=value` line by line, because a YAML parser would reject fragments and templates.
void rewriteYaml(QStringList &lines)
{
    static const QRegularExpression entry(uR"re(^(\s*+)(?:-\s+)?"?([A-Za-z_][\w./-]*)"?:(?:\s+(.*))?$)re"_s);
    static const QRegularExpression item(uR"(^\s*+-\s+(.*)$)"_s);
    static const QRegularExpression jsonItem(uR"(^\s*+("[^"]*"),?\s*$)"_s);
    static const QRegularExpression comment(uR"((^|\s)#[^"']*$|^[|>][-+]?$)"_s);
    static const QRegularExpression nextItem(uR"(,\s+|,(?=["'])|(?<=["']),)"_s);
    qsizetype peerIndent = -1; // the indentation of "peer-transport-security:" while inside it; else -1
    bool isInList = false;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].contains(uR"(","--)") && !lines[i].contains(entry)) // a command as a JSON array
            lines[i]
                .replace(uR"(",")"_s, uR"(" ")"_s)
                .replace(uR"([")"_s, uR"(;")"_s)
                .replace(uR"("])"_s, uR"(";)"_s);
        const auto pair = entry.match(lines[i]);
        if (!pair.hasMatch()) {
            const auto listed = item.match(lines[i]);
            const QString word =
                (listed.hasMatch() ? listed : jsonItem.match(lines[i])).captured(1).trimmed();
            if (!word.isEmpty() && isInList)
                lines[i - 1] += u" \\"_s;
            if (!word.isEmpty())
                lines[i] = word;
            isInList = !word.isEmpty() && !word.contains(u' ');
            continue;
        }
        isInList = false;
        QString name = pair.captured(2).replace(u'/', u'.');
        QString value = pair.captured(3).trimmed().remove(comment).trimmed();
        if (pair.capturedLength(1) <= peerIndent)
            peerIndent = -1;
        if (name == u"peer-transport-security")
            peerIndent = pair.capturedLength(1);
        else if (peerIndent >= 0)
            name.prepend(u"peer-"_s);
        if (value.endsWith(u','))
            value.chop(1);
        if (name == u"name" && value.startsWith(u"ETCD")) { // an `env` entry of a container
            const auto next = entry.match(lines.value(i + 1));
            const bool hasValue = next.captured(2) == u"value";
            lines[i] = value + u'=' + (hasValue ? asOneWord(next.captured(3).trimmed()) : u"$(value)"_s);
            if (hasValue)
                lines[++i].clear();
        } else if (value.startsWith(u'[') && value.endsWith(u']') && mentionsSettings(value)) {
            lines[i] = name + u"=; "_s + value.mid(1, value.size() - 2).replace(nextItem, u" "_s);
        } else if (value.endsWith(u'\\')) {
            lines[i] = name + u"=; "_s + value;
        } else {
            lines[i] = name + u'=' + asOneWord(value);
        }
    }
}

QRegularExpression outsideOfQuotes(const QString &pattern)
{
    return QRegularExpression(
        pattern + uR"re(|(?:\$'(?:[^'\\]++|\\.)*+'|'[^']*+'|"(?:[^"\\]++|\\[\s\S])*+"|\\.|(?<!\S)#.*))re"_s +
            u"(*SKIP)(*FAIL)"_s,
        QRegularExpression::MultilineOption | QRegularExpression::UseUnicodePropertiesOption);
}

} // namespace

QList<ShellWord> ShellWord::listOf(const ExactShell::Command &command)
{
    QList<ShellWord> words;
    for (const ExactShell::Word &word : command.words) {
        if (word.isKnown || (word.text != "$@" && word.text != "$*" && word.text != "$args"))
            words += ShellWord{QString::fromUtf8(word.text), word.isKnown, QString::fromUtf8(word.missing),
                               word.isQuoted, word.isArray};
    }
    return words;
}

QByteArray repairedCommands(QString text, ShellDialect dialect)
{
    static const QList<std::pair<QRegularExpression, QString>> repairs{
        // An apostrophe in a sentence opens no quote.
        {outsideOfQuotes(uR"((?<!\S)([A-Za-z]++)'(?=[A-Za-z][^'\n]*+$))"_s), uR"(\1"'")"_s},
        {outsideOfQuotes(uR"((?<![^\s=:,])[‘’‚]([^‘’'\n]{0,999}+)[‘’'])"_s), uR"('\1')"_s},
        {outsideOfQuotes(uR"((?<![^\s=:,])[“”„]([^“”"\n]{0,999}+)[“”"])"_s), uR"("\1")"_s},
        {outsideOfQuotes(uR"([\r\x{a0}])"_s), u" "_s},
        // Editors make one long dash of the two before a flag, and hyphens that do not break.
        {outsideOfQuotes(uR"((?<!\S)[‐‑‒–—−－](?=[A-Za-z]{2}))"_s), u"--"_s},
        {outsideOfQuotes(uR"((?:(?<!\S)(?=[-‐‑‒–—−－])|\G(?!\A))([-\w]*+)[‐‑‒–—−－])"_s), uR"(\1-)"_s},
        // The mark of a continued line, after the lines were joined.
        {outsideOfQuotes(uR"((?<!\S)[\\^`](?=[ \t]++\S|\s*+\z)|\\(?=[ \t]*+--[A-Za-z]))"_s), u" "_s},
        {outsideOfQuotes(uR"((?<![^\s=])((?:[A-Za-z]:|\.\.?)\\[\w\\][^\s'";&|]*+)"
                         uR"(|[\w.$-]*+\\[\w\\.$-]*\w\.(?:crt|cer|pem|key|pfx|p12|exe)\b))"_s),
         uR"("\1")"_s}};
    // A mark with blanks after it, or none before a line that begins with a flag.
    static const QRegularExpression continued =
        outsideOfQuotes(uR"((?:\\|(?<!\S)[\^`])(?:[ \t]++\n|\n(?=\s{0,99}--))|\n(?=\s{0,99}--[A-Za-z]))"_s);
    for (const auto &[damage, repair] : repairs)
        text.replace(damage, repair);
    const bool isPosix = dialect == ShellDialect::Posix;
    return text
        .replace(continued, isPosix                        ? u" \\\n"_s
                            : dialect == ShellDialect::Cmd ? u" ^\n"_s
                                                           : u" `\n"_s)
        .toUtf8();
}

QString withPlainSpaces(QString text)
{
    static const QRegularExpression colours(uR"(\x1b\[[\d;]*[mK])"_s);
    // Slack turns a bare host name into <http://a.example|a.example>.
    static const QRegularExpression host(uR"(<http://([^\s<>|]++)\|\1>)"_s);
    static const QRegularExpression link(uR"(<((?:https?|unixs?)://[^\s<>|]++)(?:\|[^\s<>|]++)?>)"_s);
    text.remove(colours).replace(host, uR"(\1)"_s).replace(link, uR"(\1)"_s);
    text.removeIf([](QChar c) { return QStringView(u"\u00ad\u200b\u200e\u200f\u2060\ufeff").contains(c); });
    for (QChar &c : text) {
        if (c.category() == QChar::Separator_Space)
            c = u' ';
        else if (c == QChar::LineSeparator || c == QChar::ParagraphSeparator)
            c = u'\n';
    }
    return text;
}

PastedScript PastedScript::from(const QString &text, PathRules rules)
{
    const QString plain = withPlainSpaces(text);
    const ShellDialect dialect = dialectOf(plain, rules);
    QStringList lines = plain.split(u'\n');
    const QList<int> output = removePromptsAndOutput(lines);
    for (QString &line : lines) {
        if (!line.isEmpty())
            rewriteAssignments(line, dialect);
    }
    rewriteYaml(lines);
    return {lines.join(u'\n'), dialect, output};
}

} // namespace etcdscope
