// SPDX-License-Identifier: Apache-2.0
#include "core/commands/shellcommand.h"

#include "core/base/utf8.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/commands/powershell.h"
#include "core/commands/quoting.h"
#include "core/commands/txnsource.h"
#include "core/connections/session/session.h"

#include <QRegularExpression>
#include <QStringList>
#include <QVersionNumber>

#include <algorithm>
#include <array>
#include <string_view>

namespace etcdscope {

namespace {

constexpr qsizetype longestArgument = 100 * 1024; // Linux allows 128 KiB for one argument

bool isForPowerShell(const EtcdctlAccess &access)
{
    return access.shell == Shell::PowerShell;
}

/// For use between double quotes: a variable with the host and port at which the user's own tunnel begins.
QString tunnelVariable(const EtcdctlAccess &access)
{
    static const QRegularExpression others(QStringLiteral("[^A-Z0-9]+"));
    const QString name = QLatin1String("TUNNEL_TO_") +
                         QUrl(access.endpoint).authority().toUpper().replace(others, QStringLiteral("_"));
    return isForPowerShell(access) ? powerShellVariable(name, "the host:port of your tunnel")
                                   : QStringLiteral("${%1:?}").arg(name);
}

/// The options for user and TLS, which have the same names for etcdctl and curl, with their values as words
/// of the shell. An empty one is not set. A variable stands for a file that the program cannot read.
std::array<std::pair<QLatin1String, QString>, 4> loginOptions(const EtcdctlAccess &access, bool decryptsKeys)
{
    const auto optionWord = [&access](const QString &value) {
        return value.isEmpty() ? QString() : commandWord(value, access.shell);
    };
    const auto file = [&](const QString &path, bool isReadable, const char *variable,
                          const char *what) -> QString {
        if (path.isEmpty() || (isReadable && !access.tls.isOnSshHost))
            return optionWord(path);
        if (isForPowerShell(access))
            return u'"' + powerShellVariable(QLatin1String(variable), what) + u'"';
        return QStringLiteral("\"${%1:?set it to %2}\"").arg(QLatin1String(variable), QLatin1String(what));
    };
    const TlsSettings &tls = access.tls;
    const TlsFileForms &forms = access.tlsForms;
    const QString &certificate = tls.certificateFile.isEmpty() ? tls.keyFile : tls.certificateFile;
    const QString &key = tls.keyFile.isEmpty() ? tls.certificateFile : tls.keyFile;
    return {{{QLatin1String("--user"), optionWord(access.user)},
             {QLatin1String("--cacert"),
              file(tls.authorityFile, forms.isAuthorityPem, "CA_PEM", "a PEM file of the authority alone")},
             {QLatin1String("--cert"), file(certificate, forms.isCertificatePem, "CLIENT_CERT_PEM",
                                            "a PEM file of the client certificate")},
             {QLatin1String("--key"), file(key, forms.isKeyPem && (decryptsKeys || !forms.isKeyEncrypted),
                                           "CLIENT_KEY_PEM", "a PEM file of the unencrypted key")}}};
}

/// Returns the ETCDCTL_ variables that a command must not see, without that beginning. etcdctl ends if a flag
/// and its variable are both set, even to nothing. The variables without a flag here may lead to another
/// cluster, or send the login of another cluster to this one.
QStringList ignoredVariables(const EtcdctlAccess &access)
{
    QStringList names;
    for (const char *name : {"API", "ENDPOINTS", "DISCOVERY_SRV", "USER", "AUTH_JWT_TOKEN", "CERT", "KEY"}) {
        if (!access.usesToken || std::string_view(name) != "AUTH_JWT_TOKEN")
            names += QLatin1String(name);
    }
    // etcdctl has no flag for an accepted fingerprint, so the shell's authority may be all that it has.
    if (access.tls.acceptedFingerprints.isEmpty() || !access.tls.authorityFile.isEmpty())
        names += QStringLiteral("CACERT");
    return names;
}

bool setsTimeout(std::string_view words)
{
    return words.find("--command-timeout") != std::string_view::npos;
}

QString etcdctlProgram(const EtcdctlAccess &access, std::string_view words)
{
    if (access.endpoint.isEmpty())
        return QStringLiteral("etcdctl");
    // Set by the shell, because other users could read an argument of env.
    QString text =
        QLatin1String(access.usesToken ? R"(ETCDCTL_AUTH_JWT_TOKEN="${ETCD_TOKEN:?}" env)" : "env");
    for (const QString &name : ignoredVariables(access))
        text += QLatin1String(" -u ETCDCTL_") + name;
    if (setsTimeout(words))
        text += QLatin1String(" -u ETCDCTL_COMMAND_TIMEOUT");
    return text + QLatin1String(access.needsApiVariable ? " ETCDCTL_API=3 etcdctl" : " etcdctl");
}

/// PowerShell cannot give one program an environment of its own. So its commands stand in a block that
/// changes the variables, and puts them back at the end.
class PowerShellBlock
{
public:
    explicit PowerShellBlock(const EtcdctlAccess &access)
        : m_head(QStringLiteral("& { $kept = @(Get-Item Env:ETCDCTL_*); try {\n"))
    {
        if (!access.endpoint.isEmpty())
            m_head += QStringLiteral("$kept | Where-Object Name -match '^ETCDCTL_(%1)$' | Remove-Item\n")
                          .arg(ignoredVariables(access).join(u'|'));
        if (access.needsApiVariable)
            m_head += QLatin1String("$env:ETCDCTL_API = 3\n");
        if (access.usesToken)
            m_head += QStringLiteral("$env:ETCDCTL_AUTH_JWT_TOKEN = %1\n")
                          .arg(powerShellVariable(QStringLiteral("ETCD_TOKEN"), "the token"));
        if (!access.user.isEmpty())
            m_head += QStringLiteral("if (!$env:ETCDCTL_PASSWORD) { $env:ETCDCTL_PASSWORD = %1 }\n"
                                     "if (!$env:ETCDCTL_PASSWORD) { throw 'No password' }\n")
                          .arg(powerShellPassword());
    }

    [[nodiscard]] QString around(const QString &commands) const { return m_head + commands + m_tail; }

    /// Makes one block of several that around() has returned.
    [[nodiscard]] QString join(QStringList blocks, QStringView separator) const
    {
        for (QString &block : blocks) {
            Q_ASSERT(block.startsWith(m_head) && block.endsWith(m_tail));
            block = block.sliced(m_head.size()).chopped(m_tail.size());
        }
        return blocks.isEmpty() ? QString() : around(blocks.join(separator));
    }

private:
    QString m_head;
    QString m_tail = QStringLiteral("\n} finally { Remove-Item Env:ETCDCTL_*; "
                                    "$kept | ForEach-Object { Set-Item Env:$($_.Name) $_.Value } } }");
};

QString powerShellPipe(const QString &input, const QString &command)
{
    return QStringLiteral("& { try { %1\n%2\n} finally { %3 } }")
        .arg(powerShellPipeSetup(), powerShellInput(input) + command, powerShellPipeReset());
}

/// `verb` is one or more plain words. `input` is for standard input. `suffix` is appended as it is.
QString powerShellCommand(const EtcdctlAccess &access, const QByteArray &verb,
                          const QByteArrayList &arguments = {}, const QString &input = {},
                          const QString &suffix = {})
{
    QStringList words{QStringLiteral("etcdctl")};
    if (access.isTunnelled)
        words += QStringLiteral("--endpoints \"%1://%2\"")
                     .arg(QUrl(access.endpoint).scheme(), tunnelVariable(access));
    else if (!access.endpoint.isEmpty())
        words += QLatin1String("--endpoints ") + powerShellWord(access.endpoint);
    for (const auto &[option, value] : loginOptions(access, false)) {
        if (!value.isEmpty())
            words += option + u' ' + value;
    }
    QByteArrayList rest = verb.split(' ');
    if (std::ranges::any_of(arguments, [](const QByteArray &one) { return one.startsWith('-'); }))
        rest += "--";
    for (const QByteArray &word : rest + arguments)
        words += powerShellWord(wholeText(word));
    const QString command = words.join(u' ') + suffix;
    return PowerShellBlock(access).around(
        QLatin1String(setsTimeout(verb.constData()) ? "$env:ETCDCTL_COMMAND_TIMEOUT = $null; " : "") +
        (input.isEmpty() ? command : powerShellPipe(input, command)));
}

/// `step` does the same as the verb with its arguments.
QString powerShellStep(const EtcdctlAccess &access, const QByteArray &verb, const QByteArrayList &arguments,
                       const Step &step)
{
    if (std::ranges::all_of(arguments, isPowerShellArgument))
        return powerShellCommand(access, verb, arguments);
    Transaction transaction;
    transaction.success.push_back(step);
    return etcdctlTxn(txnText(transaction), access);
}

/// etcdctl would read the password from standard input. So where that is taken, a subshell asks first.
QString withPassword(const QString &commands, const EtcdctlAccess &access)
{
    return access.user.isEmpty() ? commands : u'(' + passwordPrompt() + commands + QLatin1String("\n)");
}

/// Puts a command together from words that are bytes.
class CommandLine
{
public:
    CommandLine(const EtcdctlAccess &access, const char *verb)
        : m_text(etcdctlProgram(access, verb))
    {
        if (access.isTunnelled)
            addPlain(QStringLiteral("--endpoints=\"%1://%2\"")
                         .arg(QUrl(access.endpoint).scheme(), tunnelVariable(access)));
        else
            add(QLatin1String("--endpoints"), access.endpoint);
        for (const auto &[option, value] : loginOptions(access, false)) {
            if (!value.isEmpty())
                addPlain(option + u'=' + value);
        }
        addPlain(verb);
    }

    void addPlain(const QString &text) { m_text += QLatin1Char(' ') + text; }
    void addPlain(const char *text) { addPlain(QLatin1String(text)); }
    void add(QByteArrayView word) { addPlain(wordFor(word)); }
    void add(QLatin1String option, const QString &value)
    {
        if (!value.isEmpty())
            addPlain(option + QLatin1Char('=') + wordFor(value.toUtf8()));
    }

    [[nodiscard]] QString text() const
    {
        return m_before.isEmpty() ? m_text : QLatin1Char('(') + m_before + m_text + QLatin1Char(')');
    }

private:
    QString wordFor(QByteArrayView bytes)
    {
        if (!bytes.endsWith('\n'))
            return shellBytes(bytes);
        // A shell takes the newlines off the end of what a command prints, so something else has to stand
        // there.
        const QString name(QChar(char16_t(u'a' + m_names++)));
        m_before += name + QLatin1String("=$(") + printfs(bytes.toByteArray() + '.') + QLatin1String("); ");
        return QStringLiteral("\"${%1%.}\"").arg(name);
    }

    QString m_text;
    QString m_before; // in a subshell, so that nothing of it stays
    int m_names = 0;
};

std::optional<QString> commandFor(const char *verb, QByteArrayView key, const EtcdctlAccess &access)
{
    if (key.contains('\0'))
        return std::nullopt;
    CommandLine line(access, verb);
    if (key.startsWith('-'))
        line.addPlain("--");
    line.add(key);
    return line.text();
}

} // namespace

EtcdctlAccess etcdctlAccess(const Session &session, Shell shell)
{
    const SessionSettings &settings = session.settings();
    Link *const link = session.firstLink();
    const QVersionNumber version =
        link && link->pulse().status()
            ? QVersionNumber::fromString(QLatin1String(link->pulse().status()->version))
            : QVersionNumber();
    return {.endpoint = endpointText(session.endpointInUse()),
            .user = settings.login.user,
            .tls = settings.tls,
            .isTunnelled = settings.tunnel.isSet(),
            .needsApiVariable = !version.isNull() && version < QVersionNumber(3, 4),
            .usesToken = !settings.login.token.isEmpty(),
            .tlsForms = session.tlsFileForms(),
            .shell = shell};
}

QString commandWord(const QString &text, Shell shell)
{
    return shell == Shell::PowerShell ? powerShellWord(text) : shellWord(text);
}

std::optional<QString> etcdctlGet(QByteArrayView key, const EtcdctlAccess &access)
{
    if (isForPowerShell(access))
        return powerShellStep(access, "get", {key.toByteArray()},
                              ReadStep{KeyRange::single(key.toByteArray())});
    return commandFor("get", key, access);
}

std::optional<QString> etcdctlRemove(QByteArrayView key, const EtcdctlAccess &access)
{
    if (isForPowerShell(access))
        return powerShellStep(access, "del", {key.toByteArray()},
                              RemoveStep{KeyRange::single(key.toByteArray())});
    return commandFor("del", key, access);
}

std::optional<QString> etcdctlPut(QByteArrayView key, QByteArrayView value, qint64 lease,
                                  const EtcdctlAccess &access)
{
    if (isForPowerShell(access))
        return powerShellStep(access,
                              lease == 0 ? QByteArray("put")
                                         : QByteArray("put --lease=" + QByteArray::number(lease, 16)),
                              {key.toByteArray(), value.toByteArray()},
                              PutStep{key.toByteArray(), value.toByteArray(), LeaseChoice::of(lease)});
    if (key.contains('\0'))
        return std::nullopt;
    CommandLine line(access, "put");
    if (lease != 0)
        line.addPlain(QStringLiteral("--lease=%1").arg(lease, 0, 16));
    // Standard input is the plainest way for what cannot be pasted, unless etcdctl asks for a password there.
    const bool isPiped = value.size() > longestArgument || value.contains('\0') ||
                         (access.user.isEmpty() && !isPasteable(value));
    if (key.startsWith('-') || (!isPiped && value.startsWith('-')))
        line.addPlain("--");
    line.add(key);
    if (!isPiped) {
        line.add(value);
        return line.text();
    }
    const QString printing = printfs(value);
    const QString input =
        printing.contains(u'\n') ? QLatin1String("{ ") + printing + QLatin1String("; }") : printing;
    return withPassword(input + QLatin1String(" | ") + line.text(), access);
}

QString etcdctlCommand(const char *words, const EtcdctlAccess &access)
{
    return isForPowerShell(access) ? powerShellCommand(access, words) : CommandLine(access, words).text();
}

QString etcdctlAwaitCompaction(qint64 revision, const EtcdctlAccess &access)
{
    const QByteArray verb = "compact --physical --command-timeout=1h " + QByteArray::number(revision);
    // A member rejects a repeated compaction only after it has finished the first.
    if (isForPowerShell(access))
        return powerShellCommand(access, verb, {}, {},
                                 QStringLiteral(" 2>&1 | Set-Variable said\n"
                                                "if (\"$said\" -match 'has been compacted') { "
                                                "$global:LASTEXITCODE = 0 } else { \"$said\" }"));
    return QStringLiteral(
               "(exec 3>&1; error=$(%1 2>&1 >&3) ||\n"
               "  case $error in *'has been compacted'*) ;; *) printf '%s\\n' \"$error\" >&2; false ;; esac)")
        .arg(etcdctlCommand(verb.constData(), access));
}

QString etcdctlRequireRoom(qint64 quota, const EtcdctlAccess &access)
{
    constexpr const char *verb = "endpoint status -w fields";
    constexpr const char *what = "the smallest --quota-backend-bytes of the members";
    const QString complaint =
        commandWord(access.endpoint + QLatin1String(" is not below 90 % of its quota, so the alarm stays."),
                    access.shell);
    if (isForPowerShell(access)) {
        const QString bytes = quota > 0
                                  ? QString::number(quota)
                                  : u'"' + powerShellVariable(QStringLiteral("QUOTA_BYTES"), what) + u'"';
        return powerShellCommand(
            access, verb, {}, {},
            QStringLiteral(
                " | Set-Variable said\n"
                R"(if ("$said" -notmatch '"DBSize" : (\d+)' -or [long]$Matches[1] -ge 0.9 * [long]%1) )"
                R"({ %2; $global:LASTEXITCODE = if ("$said" -match '"DBSize"') { 3 } else { 1 } })")
                .arg(bytes, complaint));
    }
    const QString bytes = quota > 0 ? QString::number(quota)
                                    : QStringLiteral("${QUOTA_BYTES:?set it to %1}").arg(QLatin1String(what));
    return QStringLiteral(R"((size=$(%1 | sed -n 's/^"DBSize" : //p'))"
                          "\n"
                          R"(  [ "${size:?}" -lt $((%2 / 10 * 9)) ] || { printf '%s\n' %3 >&2; exit 3; }))")
        .arg(etcdctlCommand(verb, access), bytes, complaint);
}

QString etcdctlIfFull(const QStringList &checks, const QStringList &commands, const EtcdctlAccess &access)
{
    if (!isForPowerShell(access))
        return QStringLiteral("{ { %1\n} 2>/dev/null || [ $? -ne 3 ] || {\n%2\n}; }")
            .arg(checks.join(u" &&\n"), commands.join(u" &&\n"));
    const PowerShellBlock block(access);
    return block.join({block.around(QStringLiteral("& {")), etcdctlSequence(checks, access),
                       block.around(QStringLiteral("} | Out-Null\nif ($LASTEXITCODE -eq 3) {")),
                       etcdctlSequence(commands, access),
                       block.around(QStringLiteral("} else { $global:LASTEXITCODE = 0 }"))},
                      u"\n");
}

QString etcdctlCompare(QByteArrayView key, qint64 createRevision)
{
    return QStringLiteral("create(%1) = \"%2\"").arg(goHexLiteral(key), QString::number(createRevision));
}

QString etcdctlTxn(const QString &input, const EtcdctlAccess &access)
{
    if (isForPowerShell(access))
        return powerShellCommand(access, "txn", {}, input);
    return withPassword(QStringLiteral("%1 <<'END'\n%2END").arg(etcdctlCommand("txn", access), input),
                        access);
}

QString etcdctlCommands(const QStringList &commands, const EtcdctlAccess &access)
{
    if (isForPowerShell(access))
        return PowerShellBlock(access).join(commands, u"\n");
    return commands.size() > 1 ? withPassword(commands.join(u'\n'), access) : commands.value(0);
}

QString etcdctlSequence(const QStringList &commands, const EtcdctlAccess &access)
{
    // PowerShell 5.1 has no &&.
    return isForPowerShell(access)
               ? PowerShellBlock(access).join(commands, u"\nif ($LASTEXITCODE) { return }\n")
           : commands.size() > 1 ? withPassword(commands.join(u" &&\n"), access)
                                 : commands.value(0);
}

QString passwordPrompt()
{
    return QStringLiteral("[ -n \"${ETCDCTL_PASSWORD-}\" ] || ETCDCTL_PASSWORD=$(exec </dev/tty; trap 'stty "
                          "echo; echo >&2' EXIT; "
                          "trap exit INT; stty -echo; printf 'Password: ' >&2; head -n 1)\n"
                          "export ETCDCTL_PASSWORD=\"${ETCDCTL_PASSWORD:?}\"\n");
}

QString apiUrl(const Session &session, const Link &link)
{
    const SessionSettings &settings = session.settings();
    QUrl url = link.endpoint();
    if (isSocket(url)) // curl gets the socket by an option, and checks a certificate against this host
        url.setAuthority(url.scheme() == u"https" ? certificateHostOf(url) : QStringLiteral("localhost"));
    return url.toString(QUrl::StripTrailingSlash) + settings.basePath +
           (link.api() == Api::V3              ? QStringLiteral("/v3")
            : settings.versionPrefix.isEmpty() ? QStringLiteral("/v2")
                                               : settings.versionPrefix);
}

QString curlStart(const char *method, const EtcdctlAccess &access)
{
    QString line = (isForPowerShell(access) ? powerShellCurl() : QStringLiteral("curl")) +
                   QLatin1String(" -X ") + QLatin1String(method);
    if (access.isTunnelled)
        line += QStringLiteral(" --connect-to \"::%1\"").arg(tunnelVariable(access));
    if (isSocketAddress(access.endpoint))
        line += QLatin1String(" --unix-socket ") +
                commandWord(access.endpoint.section(QLatin1String("://"), 1), access.shell);
    for (const auto &[option, value] : loginOptions(access, true)) {
        if (!value.isEmpty())
            line += QStringLiteral(" %1 %2").arg(option, value);
    }
    return line;
}

QString curlWithBody(const QString &curl, const QString &url, const QString &body, Shell shell)
{
    if (shell == Shell::Posix)
        return QStringLiteral("printf %s %1 | %2 --url %3 -d @-").arg(shellWord(body), curl, shellWord(url));
    // curl drops the line end. Should a byte order mark still come first, it must not become part of the name
    // "value", because etcd would then store an empty value.
    return powerShellPipe(QLatin1String(body.startsWith(u'{') ? "" : "&") + body,
                          QStringLiteral("%1 --url %2 -d '@-'").arg(curl, powerShellWord(url)));
}

} // namespace etcdscope
