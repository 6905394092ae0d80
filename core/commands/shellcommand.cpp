// SPDX-License-Identifier: Apache-2.0
#include "core/commands/shellcommand.h"

#include "core/commands/quoting.h"
#include "core/net/unixendpoint.h"
#include "core/session/session.h"

#include <QRegularExpression>
#include <QStringList>
#include <QVersionNumber>

#include <array>
#include <string_view>

namespace etcdscope {

namespace {

constexpr qsizetype longestArgument = 100 * 1024; // Linux allows 128 KiB for one argument

/// For use between double quotes: a variable with the host and port at which the user's own tunnel begins.
QString tunnelVariable(const QString &endpoint)
{
    static const QRegularExpression others(QStringLiteral("[^A-Z0-9]+"));
    return QStringLiteral("${TUNNEL_TO_%1:?}")
        .arg(QUrl(endpoint).authority().toUpper().replace(others, QStringLiteral("_")));
}

QString optionWord(const QString &value)
{
    return value.isEmpty() ? QString() : shellWord(value);
}

/// The options for user and TLS, which have the same names for etcdctl and curl, with their values as words
/// of the shell. An empty one is not set. A variable stands for a file that the program cannot read.
std::array<std::pair<QLatin1String, QString>, 4> loginOptions(const EtcdctlAccess &access, bool decryptsKeys)
{
    const auto file = [](const QString &path, bool isReadable, const char *variable, const char *what) {
        return path.isEmpty() || isReadable ? optionWord(path)
                                            : QStringLiteral("\"${%1:?set it to a PEM file of %2}\"")
                                                  .arg(QLatin1String(variable), QLatin1String(what));
    };
    const TlsSettings &tls = access.tls;
    const TlsFileForms &forms = access.tlsForms;
    const QString &certificate = tls.certificateFile.isEmpty() ? tls.keyFile : tls.certificateFile;
    const QString &key = tls.keyFile.isEmpty() ? tls.certificateFile : tls.keyFile;
    return {{{QLatin1String("--user"), optionWord(access.user)},
             {QLatin1String("--cacert"),
              file(tls.authorityFile, forms.isAuthorityPem, "CA_PEM", "the authority alone")},
             {QLatin1String("--cert"),
              file(certificate, forms.isCertificatePem, "CLIENT_CERT_PEM", "the client certificate")},
             {QLatin1String("--key"), file(key, forms.isKeyPem && (decryptsKeys || !forms.isKeyEncrypted),
                                           "CLIENT_KEY_PEM", "the unencrypted key")}}};
}

/// etcdctl ends if a flag and its variable are both set, even to nothing. The variables without a flag here
/// may lead to another cluster, or send the login of another cluster to this one.
QString etcdctlProgram(const EtcdctlAccess &access, std::string_view words)
{
    if (access.endpoint.isEmpty())
        return QStringLiteral("etcdctl");
    // Set by the shell, because other users could read an argument of env.
    QString text =
        QLatin1String(access.usesToken ? R"(ETCDCTL_AUTH_JWT_TOKEN="${ETCD_TOKEN:?}" env)" : "env");
    const auto unset = [&text](const char *name) {
        text += QLatin1String(" -u ETCDCTL_") + QLatin1String(name);
    };
    for (const char *name : {"API", "ENDPOINTS", "DISCOVERY_SRV", "USER", "AUTH_JWT_TOKEN", "CERT", "KEY"}) {
        if (!access.usesToken || std::string_view(name) != "AUTH_JWT_TOKEN")
            unset(name);
    }
    // etcdctl has no flag for an accepted fingerprint, so the shell's authority may be all that it has.
    if (access.tls.acceptedFingerprints.isEmpty() || !access.tls.authorityFile.isEmpty())
        unset("CACERT");
    if (words.find("--command-timeout") != std::string_view::npos)
        unset("COMMAND_TIMEOUT");
    return text + QLatin1String(access.needsApiVariable ? " ETCDCTL_API=3 etcdctl" : " etcdctl");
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
                         .arg(QUrl(access.endpoint).scheme(), tunnelVariable(access.endpoint)));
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

EtcdctlAccess etcdctlAccess(const Session &session)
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
            .tlsForms = session.tlsFileForms()};
}

std::optional<QString> etcdctlGet(QByteArrayView key, const EtcdctlAccess &access)
{
    return commandFor("get", key, access);
}

std::optional<QString> etcdctlRemove(QByteArrayView key, const EtcdctlAccess &access)
{
    return commandFor("del", key, access);
}

std::optional<QString> etcdctlPut(QByteArrayView key, QByteArrayView value, qint64 lease,
                                  const EtcdctlAccess &access)
{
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
    return CommandLine(access, words).text();
}

QString etcdctlCompare(QByteArrayView key, qint64 createRevision)
{
    return QStringLiteral("create(%1) = \"%2\"").arg(goHexLiteral(key), QString::number(createRevision));
}

QString etcdctlTxn(const QString &input, const EtcdctlAccess &access)
{
    return withPassword(QStringLiteral("%1 <<'END'\n%2END").arg(etcdctlCommand("txn", access), input),
                        access);
}

QString etcdctlCommands(const QStringList &commands, const EtcdctlAccess &access)
{
    return commands.size() > 1 ? withPassword(commands.join(u'\n'), access) : commands.value(0);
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
    QString line = QLatin1String("curl -X ") + QLatin1String(method);
    if (access.isTunnelled)
        line += QStringLiteral(" --connect-to \"::%1\"").arg(tunnelVariable(access.endpoint));
    if (isSocketAddress(access.endpoint))
        line +=
            QLatin1String(" --unix-socket ") + shellWord(access.endpoint.section(QLatin1String("://"), 1));
    for (const auto &[option, value] : loginOptions(access, true)) {
        if (!value.isEmpty())
            line += QStringLiteral(" %1 %2").arg(option, value);
    }
    return line;
}

} // namespace etcdscope
