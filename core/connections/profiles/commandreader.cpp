// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/commandreader.h"

#include "core/connections/profiles/givenoptions.h"
#include "core/connections/profiles/pastedscript.h"
#include "core/connections/profiles/sshcommand.h"
#include "core/connections/profiles/unusedwords.h"
#include "core/text/shellprograms.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>
#include <QStringList>

#include <algorithm>
#include <optional>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

using OptionSource = GivenOptions::Source;
using CommandWords = QList<ShellWord>;

constexpr int maxScriptDepth = 6;

struct WrittenFlag
{
    QString dashes;
    QString name;
    std::optional<ShellWord> value; ///< after "="
};

std::optional<WrittenFlag> writtenFlag(const ShellWord &word)
{
    if (word.text.size() < 2 || !word.text.startsWith(u'-'))
        return std::nullopt;
    const qsizetype start = word.text.startsWith(u"--") ? 2 : 1;
    const qsizetype equals = word.text.indexOf(u'=');
    WrittenFlag flag{word.text.left(start), word.text.mid(start, equals < 0 ? -1 : equals - start), {}};
    if (equals >= 0)
        flag.value = ShellWord{word.text.mid(equals + 1), word.complete, word.missing};
    return flag;
}

bool hasFlag(const CommandWords &words, bool (*isWanted)(const QString &name))
{
    return std::ranges::any_of(words, [isWanted](const ShellWord &word) {
        const auto flag = writtenFlag(word);
        return flag && isWanted(flag->name);
    });
}

bool isLongEtcdctlFlag(const std::optional<WrittenFlag> &flag)
{
    return flag && flag->name.size() > 1 && etcdctlFlag(flag->name);
}

bool allowsAnyCharacter(EtcdctlOption option)
{
    using enum EtcdctlOption;
    return QList{User, Password, CaFile, CertificateFile, KeyFile}.contains(option);
}

bool holdsScript(const QString &text)
{
    static const QRegularExpression signs(
        uR"(etcdctl[\w.]{0,9}["']?\s+\S|\sETCDCTL_\w+=|\d\s+etcdctl$|(^|\s)--(endpoints|cacert|[a-z]+-client-urls|etcd-servers|datastore-endpoint)[=\s]|\bcurl\s+(-|http))"_s);
    return (text.contains(u' ') || text.contains(u'\n')) && text.contains(signs);
}

bool runsElsewhere(const CommandWords &words)
{
    static const QRegularExpression remote(uR"((^|^\./|bin/)(ssh|rsh|ansible)(\.exe)?$)"_s);
    static const QRegularExpression containers(u"(^|(?=bin/))"_s + containerProgramPattern() + u'$');
    bool hasTool = false;
    for (const ShellWord &word : words) {
        if (word.text.contains(remote) || (hasTool && (word.text == u"exec" || word.text == u"run")))
            return true;
        hasTool = hasTool || word.text.contains(containers);
    }
    return false;
}

/// Appends the next words to `list` while they continue a list of addresses, as in "a:1, b:2" or "[a:1 b:2]".
void joinAddresses(ShellWord &list, const CommandWords &words, qsizetype &at)
{
    qsizetype open = list.text.count(u'[') - list.text.count(u']');
    for (; at + 1 < words.size(); ++at) {
        const ShellWord &next = words[at + 1];
        const bool goesOn =
            open > 0 || list.text.endsWith(u',') || list.text.endsWith(u'，') || next.text.startsWith(u',');
        const bool isOption = next.text.startsWith(u'-') || next.text.contains(u'=');
        if (!goesOn || isOption || isEtcdctlCommand(next.text) || next.text.endsWith(u"etcdctl"))
            return;
        open += next.text.count(u'[') - next.text.count(u']');
        list.text += u' ' + next.text;
        if (!next.complete && std::exchange(list.complete, false))
            list.missing = next.missing;
    }
}

struct CurlRequest
{
    ShellWord endpoint; ///< empty if the request is not for etcd
    QList<std::pair<WrittenFlag, EtcdctlOptionInfo>> options;
    UnusedWords unused;
};

CurlRequest curlRequest(const CommandWords &words)
{
    CurlRequest request;
    request.unused.add(words.first());
    CommandWords rest = words.sliced(1);
    while (!rest.isEmpty()) {
        const ShellWord word = rest.takeFirst();
        auto flag = writtenFlag(word);
        if (word.text.endsWith(u"-unix-socket")) // the URL's host is a dummy, so ignore this command
            return {};
        const auto info =
            !flag ? std::nullopt : curlFlag(flag->dashes.size() == 1 ? word.text.mid(1, 1) : flag->name);
        if (flag && flag->dashes.size() == 1 && word.text.size() > 2) { // "-sk" or "-uann"
            flag = {flag->dashes, word.text.mid(1, 1), {}};
            if (info && info->takesValue)
                flag->value = ShellWord{word.text.mid(2), word.complete, word.missing};
            else if (word.text.size() < 80)
                rest.prepend({u'-' + word.text.mid(2), word.complete, word.missing});
        }
        if (info && info->takesValue && !flag->value)
            flag->value = rest.isEmpty() ? ShellWord() : rest.takeFirst();
        if (info && info->option != EtcdctlOption::Output) {
            request.options.append({*flag, *info});
        } else if (flag) {
            request.unused.add({flag->dashes + flag->name});
            if (flag->value)
                request.unused.add(*flag->value);
        } else if (const QString endpoint = endpointOfRequest(word.text);
                   !endpoint.isEmpty() && request.endpoint.text.isEmpty()) {
            static const QRegularExpression unknown(u"[$%`]"_s); // the signs of an unresolved variable
            request.endpoint = {endpoint, word.complete || !endpoint.contains(unknown), word.missing};
        } else {
            request.unused.add(word);
        }
    }
    return request;
}

class CommandReader final
{
public:
    CommandReader(const PastedScript &script, GivenOptions &given, bool readsCurl)
        : m_given(given)
        , m_readsCurl(readsCurl)
        , m_dialect(script.dialect)
        , m_isOfServer(script.text.contains(u"-client-urls") || script.text.contains(u"--etcd-") ||
                       script.text.contains(u"--datastore-"))
    {
        setVariable(u"HOME"_s, {QDir::homePath()});
        if (given.rules() == PathRules::Windows)
            setVariable(u"USERPROFILE"_s, {QDir::toNativeSeparators(QDir::homePath())});
        readScript(script.text);
        for (const QString &name : std::as_const(m_otherVariables)) {
            if (!m_variables.used.contains(normalizedVariableName(name).toUtf8()))
                m_given.addUnused(name);
        }
    }

private:
    [[nodiscard]] QString normalizedVariableName(const QString &name) const
    {
        return m_dialect == ShellDialect::Posix ? name : name.toUpper();
    }

    void setVariable(const QString &name, const ShellWord &value)
    {
        m_variables.values.insert(
            normalizedVariableName(name).toUtf8(),
            {ExactShell::Word{value.text.toUtf8(), value.complete, value.missing.toUtf8()}});
    }

    void readScript(const QString &text)
    {
        ExactShell shell(repairedCommands(text, m_dialect), m_variables, m_dialect);
        while (const std::optional<ExactShell::Command> command = shell.next()) {
            const CommandWords words = ShellWord::listOf(*command);
            if (words.isEmpty())
                continue;
            if (m_depth == 0)
                m_line = int(command->line);
            // An unquoted "--user ann:pa&ss" splits at "&". Warn, and never show the password's "ss".
            const QString option = std::exchange(m_lastOption, {});
            if (!option.isEmpty() && command->isAttached && isUnknownWord(words.first()))
                m_given.addNote({ProfileImport::Note::Kind::CutValue, option});
            else
                readCommand(words, scriptInDocument(*command));
        }
        if (shell.isCut())
            m_given.addNote({ProfileImport::Note::Kind::OpenQuote});
    }

    /// A here document has commands or settings, unless it is the input of etcdctl.
    [[nodiscard]] QString scriptInDocument(const ExactShell::Command &command)
    {
        if (!command.input || !command.hasDocument || command.isPiped)
            return {};
        if (std::ranges::none_of(command.words,
                                 [](const auto &word) { return word.text.contains("etcdctl"); }))
            return QString::fromUtf8(command.input->text);
        for (qsizetype line = command.input->text.count('\n'); line >= 0 && m_depth == 0; --line)
            m_given.addUnusedLine(int(command.inputLine + line));
        return {};
    }

    [[nodiscard]] bool isUnknownWord(const ShellWord &word) const
    {
        static const QRegularExpression known(uR"(etcdctl|^ETCD|^export$|^--|^>)"_s);
        return !isKnownProgram(word.text) && !word.text.contains(known) && !m_aliases.contains(word.text);
    }

    [[nodiscard]] bool readInnerScript(QString text)
    {
        if (!holdsScript(text))
            return false;
        if (text.startsWith(u"$(") || text.startsWith(u'`'))
            text = text.mid(1, text.endsWith(u'`') ? text.size() - 2 : -1);
        return readNested(text);
    }

    bool readNested(const QString &text)
    {
        // Limit the nesting depth and the total size, because variables can expand to scripts recursively.
        if (text.isEmpty() || m_depth >= maxScriptDepth || text.size() > m_variables.room)
            return false;
        m_variables.room -= text.size();
        const GivenOptions::Folder folder = m_given.workingDirectory();
        ++m_depth;
        readScript(text);
        --m_depth;
        m_given.setWorkingDirectory(folder);
        return true;
    }

    /// Returns the index of the word that runs etcdctl, or -1. A container can be named etcdctl too, so this
    /// takes the last match before etcdctl's first subcommand or long flag.
    [[nodiscard]] qsizetype findEtcdctl(const CommandWords &words) const
    {
        static const QRegularExpression program(uR"(^([^=]*[/\\.])?etcdctl(\.exe|\.sh|[-_]?v?[\d.]+)?$)"_s);
        qsizetype found = -1;
        for (qsizetype at = 0; at < words.size(); ++at) {
            const QString &text = words[at].text;
            if (found >= 0 && (isEtcdctlCommand(text) || isLongEtcdctlFlag(writtenFlag(words[at]))))
                break;
            if ((text.contains(program) && !holdsScript(text)) || (at == 0 && m_aliases.contains(text)))
                found = at;
        }
        return found;
    }

    /// Reads one command, and tracks on which host it and the following commands run (ssh, sudo, exit).
    void readCommand(const CommandWords &words, const QString &document)
    {
        static const QRegularExpression wrapper(
            uR"(^(do|env|exec|sshpass|sudo|then|time|timeout|watch)$|^\w+=)"_s);
        const qsizetype program = findEtcdctl(words);
        const CommandWords head = program < 0 ? words : words.first(program);
        const qsizetype ssh =
            std::ranges::find_if(head, SshCommand::isProgram, &ShellWord::text) - head.begin();
        const QString &first = words.first().text;
        const SshRoute outer = m_given.route();
        const bool runsSsh =
            ssh < head.size() && (ssh == 0 || (first.contains(wrapper) && !runsElsewhere(head.first(ssh))));
        if (runsSsh && readSsh(words, ssh, document))
            return;
        SshRoute route = outer;
        if (ssh < head.size()) // an ssh that cannot become a tunnel, such as "gcloud compute ssh"
            route = {.isUnknown = true};
        else if (program == 0 && m_aliases.contains(first) && m_given.routeOfLastCommand().isRemote())
            route = m_given.routeOfLastCommand();
        route.usesSudo = route.usesSudo || std::ranges::count(head, u"sudo"_s, &ShellWord::text) > 0;
        m_given.setRoute(route);
        readPlainCommand(words);
        readNested(document);
        if (first == u"exit" || first == u"logout")
            m_given.setRoute({});
        else if (first != u"sudo" || program >= 0) // only "sudo -i" and the like affect later lines
            m_given.setRoute(outer);
        else
            m_given.setRoute({.tunnel = outer.tunnel, .isUnknown = outer.isUnknown, .usesSudo = true});
    }

    [[nodiscard]] bool readSsh(const CommandWords &words, qsizetype start, const QString &document)
    {
        const SshRoute outer = m_given.route();
        const auto ssh =
            m_depth < maxScriptDepth ? SshCommand::read(words.sliced(start), outer) : std::nullopt;
        if (!ssh)
            return false;
        if (ssh->route.isUnknown) {
            readWordsOutsideEtcdctl(words.first(start + ssh->end), false, false);
        } else {
            readWordsOutsideEtcdctl(words.first(start), true, false);
            m_given.addUnused(u"ssh "_s + ssh->route.tunnel.host); // dropped if it becomes the tunnel
            m_given.addUnused(ssh->ignored.join(u' '));
        }
        m_given.setWorkingDirectory({});
        m_given.setRoute(ssh->route);
        const CommandWords remote = words.sliced(start + ssh->end);
        if (!remote.isEmpty()) {
            ++m_depth;
            readCommand(remote, document);
            --m_depth;
        }
        if (!remote.isEmpty() || readNested(document) || !ssh->opensShell)
            m_given.setRoute(outer);
        return true;
    }

    void readPlainCommand(const CommandWords &words)
    {
        static const QRegularExpression server(uR"((^|/)(etcd|kube-apiserver)$)"_s);
        const bool readsFile = words.first().text == u"source" || words.first().text == u".";
        if (readsFile)
            m_given.markSettingsIncomplete();
        const qsizetype program = readsFile ? -1 : findEtcdctl(words);
        m_given.setWorkingDirectory(m_given.workingDirectory().after(words, m_given.rules()));
        if (m_readsCurl && readCurl(words))
            return;
        const bool hasEndpoints = hasFlag(words, [](const QString &name) { return name == u"endpoints"; });
        const bool isFlags = writtenFlag(words.first()).has_value();
        const bool isServer =
            program < 0 && !hasEndpoints &&
            (hasFlag(words, [](const QString &name) { return serverSetting(name).has_value(); }) ||
             (isFlags && m_isOfServer) || words.first().text.contains(server));
        // Even without "etcdctl", --endpoints or a line of bare flags counts as a call of etcdctl.
        const bool isClient = program >= 0 || hasEndpoints || (isFlags && !isServer);
        qsizetype flags = program < 0 ? words.size() : program;
        for (qsizetype at = words.size() - 1; program < 0 && isClient && at >= 0; --at) {
            const auto flag = writtenFlag(words[at]);
            if (flag && (at == 0 || isLongEtcdctlFlag(flag)))
                flags = at;
        }
        markIfRemoteOrInContainer(words.first(flags));
        readWordsOutsideEtcdctl(words.first(flags), isClient, isServer);
        if (isClient)
            readArguments(words.sliced(program < 0 ? flags : flags + 1));
    }

    void markIfRemoteOrInContainer(const CommandWords &words)
    {
        if (!runsElsewhere(words))
            return;
        m_given.markRemoteOrInContainer();
        m_given.setWorkingDirectory({});
    }

    [[nodiscard]] bool readCurl(const CommandWords &words)
    {
        static const QRegularExpression program(uR"((^|[/\\])curl(\.exe)?$)"_s);
        static const QRegularExpression passphrase(uR"((?<=..):(.+))"_s); // "cert:pass", but not "C:\"
        const qsizetype start =
            std::ranges::find_if(words, [](const ShellWord &word) { return word.text.contains(program); }) -
            words.begin();
        const CurlRequest request = start < words.size() ? curlRequest(words.sliced(start)) : CurlRequest();
        if (request.endpoint.text.isEmpty())
            return false;
        markIfRemoteOrInContainer(words.first(start));
        readWordsOutsideEtcdctl(words.first(start), true, false);
        m_given.set(OptionSource::Command, {EtcdctlOption::Endpoints, true, false}, u"curl"_s,
                    request.endpoint);
        for (const auto &[flag, info] : request.options) {
            ShellWord value = flag.value.value_or(ShellWord{u"true"_s});
            if (info.option == EtcdctlOption::CertificateFile) {
                m_given.addSecret(passphrase.match(value.text).captured(1));
                value.text.remove(passphrase);
            }
            m_given.set(OptionSource::Command, info, flag.dashes + flag.name, value);
        }
        if (!request.unused.isLoneWord())
            reportUnused(request.unused, m_given.unusedCount());
        m_given.endCommand();
        if (const auto last = writtenFlag(words.value(words.size() - 2));
            last && (last->name == u"u" || last->name == u"user"))
            m_lastOption = last->dashes + last->name;
        else
            m_lastOption.clear();
        return true;
    }

    void readWordsOutsideEtcdctl(const CommandWords &words, bool isBeforeEtcdctl, bool isServer)
    {
        static const QStringList syntax =
            u"alias declare do else export function local readonly then"_s.split(u' ');
        static const QRegularExpression prose(uR"(^(\d+\. ?)?…?$)"_s); // a list number or "…" alone
        UnusedWords unused;
        bool isAllUnused = !isBeforeEtcdctl;
        const qsizetype place = m_given.unusedCount(); // list these before the words of nested scripts
        for (qsizetype at = 0; at < words.size(); ++at) {
            const ShellWord &word = words[at];
            const auto flag = isServer ? writtenFlag(word) : std::nullopt;
            const auto setting = flag ? serverSetting(flag->name) : std::nullopt;
            const bool setsVariable = word.text == u"set" && at == 0 && words.value(1).text.contains(u'=');
            const bool isSyntax = setsVariable || (at == 0 && syntax.contains(word.text));
            const QString option = std::exchange(m_lastOption, {});
            const bool followsValue = !option.isEmpty() && !isBeforeEtcdctl && unused.phrase().isEmpty();
            if (followsValue && isUnknownWord(word) && !word.text.contains(u'='))
                return m_given.addNote({ProfileImport::Note::Kind::CutValue, option});
            const int before = unused.count();
            if (setting) {
                readFlag(OptionSource::Server, *setting, *flag, words, at);
            } else if (word.text.endsWith(u"()") || (at == 1 && words[0].text == u"function")) {
                m_function = word.text.endsWith(u"()") ? word.text.chopped(2) : word.text;
            } else if (word.isQuoted && readInnerScript(word.text)) {
                isAllUnused = false;
            } else if (!readAssignment(words, at, isBeforeEtcdctl) && !readInnerScript(word.text) &&
                       !isSyntax) {
                unused.add(word);
                if (const auto info = etcdctlVariable(word.text); info && words[0].text == u"unset")
                    m_given.unset(info->option);
            }
            isAllUnused = isAllUnused && unused.count() > before;
        }
        const bool isProse = unused.phrase().contains(prose);
        if (isAllUnused && (unused.isLoneWord() || isProse))
            m_given.addUnusedLine(m_line);
        else if (!isProse)
            m_given.addUnused(unused.phrase(), place);
        m_given.addSecret(unused.secret());
    }

    [[nodiscard]] bool readAssignment(const CommandWords &words, qsizetype &at, bool isBeforeEtcdctl)
    {
        static const QRegularExpression assignment(uR"(^(?:--env=|-e=?(?=ETCD))?([A-Za-z_][\w.-]{0,79})=)"_s);
        const QRegularExpressionMatch match = assignment.match(words[at].text);
        // Base64 such as "aB3dE9==" looks like an assignment but may be a secret, so it is not read as one.
        static const QRegularExpression base64(
            uR"(^(?=.*[a-z])(?=.*[A-Z\d].*[A-Z\d].*[A-Z\d])[A-Za-z\d]+=+$)"_s);
        if (!match.hasMatch() ||
            (!words[at].isQuoted && words[at].text.size() < 84 && words[at].text.contains(base64)))
            return false;
        const QString name = match.captured(1);
        ShellWord value{words[at].text.mid(match.capturedLength()), words[at].complete, words[at].missing};
        const auto option = etcdctlVariable(normalizedVariableName(name));
        const auto setting = serverSetting(name);
        if (name.contains(u"ENDPOINT") || name.endsWith(u"_URLS"))
            joinAddresses(value, words, at);
        if (!words[at].isArray) // also for `docker exec -e`, YAML, PowerShell and cmd
            setVariable(name, value);
        if (const auto info = option ? option : setting; info && allowsAnyCharacter(info->option))
            m_lastOption = name;
        if (option) {
            m_given.set(isBeforeEtcdctl ? OptionSource::Command : OptionSource::Variable, *option, name,
                        value);
        } else if (setting) {
            m_given.set(OptionSource::Server, *setting, name, value);
        } else if (soundsSecret(name)) {
            m_given.addSecret(goBool(value.text) ? QString() : value.text);
            m_otherVariables << name;
        } else if (words[0].text == u"alias" &&
                   (readInnerScript(value.text) || value.text.endsWith(u"etcdctl"))) {
            m_aliases += name;
        } else if (!readInnerScript(value.text)) {
            m_otherVariables << name;
        }
        return true;
    }

    void readFlag(OptionSource source, const EtcdctlOptionInfo &info, const WrittenFlag &flag,
                  const CommandWords &words, qsizetype &at)
    {
        const QString written = flag.dashes + flag.name;
        ShellWord value = flag.value.value_or(ShellWord{u"true"_s});
        if (!flag.value && info.takesValue) {
            const bool mayLookLikeFlag = info.option == EtcdctlOption::Password;
            if (at + 1 == words.size() || (words[at + 1].text.startsWith(u"--") && !mayLookLikeFlag))
                return m_given.addNote({ProfileImport::Note::Kind::MissingValue, written});
            value = words[++at];
        }
        if (info.option == EtcdctlOption::Endpoints || info.option == EtcdctlOption::ListenEndpoints)
            joinAddresses(value, words, at);
        m_given.set(source, info, written, value);
    }

    void readArguments(const CommandWords &words)
    {
        static const QRegularExpression flagsVariable(u"opt|flag|arg|endpoint|tls|cert|auth|conn"_s,
                                                      QRegularExpression::CaseInsensitiveOption);
        UnusedWords unused;
        bool hasFlags = true;
        bool isAfterSecret = false;
        for (qsizetype at = 0; at < words.size(); ++at) {
            const ShellWord &word = words[at];
            m_lastOption.clear();
            hasFlags = hasFlags && word.text != u"--";
            auto flag = hasFlags ? writtenFlag(word) : std::nullopt;
            auto info = flag ? etcdctlFlag(flag->name) : std::nullopt;
            if (flag && !info && flag->dashes.size() == 1 && !unused.hasCommand()) { // as in "-wjson"
                info = etcdctlFlag(word.text.mid(1, 1));
                flag = {flag->dashes, word.text.mid(1, 1), ShellWord{word.text.mid(2), word.complete}};
                if (info && !info->takesValue)
                    info.reset();
            }
            if (info && info->option == EtcdctlOption::Output) {
                const ShellWord value =
                    flag->value.value_or(info->takesValue ? words.value(at + 1) : ShellWord());
                at += int(info->takesValue && !flag->value);
                unused.addOutputFlag(flag->dashes + flag->name, value.text);
                continue;
            }
            if (info) {
                readFlag(OptionSource::Command, *info, *flag, words, at);
                isAfterSecret = info->option == EtcdctlOption::User ||
                                info->option == EtcdctlOption::Password ||
                                info->option == EtcdctlOption::Token;
                unused.skipFlag(isAfterSecret);
                if (allowsAnyCharacter(info->option))
                    m_lastOption = flag->dashes + flag->name;
                continue;
            }
            const bool isUnknown = !word.complete && QStringView(u"$%`").contains(word.text.front());
            if (isUnknown && hasFlags && (!unused.hasCommand() || word.missing.contains(flagsVariable)))
                m_given.addNote({ProfileImport::Note::Kind::UnresolvedWord,
                                 isAfterSecret || word.missing.isEmpty() ? u"$…"_s : word.missing});
            else if (!word.text.isEmpty())
                unused.addArgument(word);
            if (!unused.hasCommand() && !word.text.isEmpty())
                m_given.markSettingsIncomplete();
            isAfterSecret = false;
        }
        reportUnused(unused, m_given.unusedCount());
        m_given.endCommand();
        if (!m_function.isEmpty())
            m_aliases += std::exchange(m_function, {});
    }

    void reportUnused(const UnusedWords &unused, qsizetype place)
    {
        m_given.addUnused(unused.phrase(), place);
        m_given.addSecret(unused.secret());
    }

    GivenOptions &m_given;
    const bool m_readsCurl;
    const ShellDialect m_dialect;
    const bool m_isOfServer; // the text has etcd server flags, so lines of bare flags are not etcdctl's
    ExactShell::Variables m_variables;
    QStringList m_otherVariables;
    QSet<QString> m_aliases; // the aliases and shell functions that run etcdctl
    QString m_function;      // the shell function whose body is being read
    QString m_lastOption; // the last option read, if it is a password, user or path that "&" may have split
    int m_depth = 0;
    int m_line = 1;
};

} // namespace

void readCommands(const QString &text, GivenOptions &given)
{
    const PastedScript script = PastedScript::from(text, given.rules());
    const CommandReader reader(script, given, false);
    // Read curl commands only if nothing else was found: curl may call a service other than etcd.
    if (given.isEmpty() && script.text.contains(u"curl")) {
        given = GivenOptions(given.rules());
        const CommandReader curlReader(script, given, true);
    }
    given.setPorts(PublishedPorts::of(text));
    for (const int line : script.outputLines)
        given.addUnusedLine(line);
}

} // namespace etcdscope
