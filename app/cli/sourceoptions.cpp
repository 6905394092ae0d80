// SPDX-License-Identifier: Apache-2.0
#include "app/cli/sourceoptions.h"

#include "app/cli/connectionnames.h"
#include "core/base/error.h"
#include "core/base/files/filepaths.h"
#include "core/base/printable.h"
#include "core/connections/profiles/etcdctloptions.h"
#include "core/connections/profiles/givenoptions.h"
#include "core/connections/profiles/profiledocument.h"
#include "core/connections/profiles/profileimport.h"
#include "core/connections/profiles/profilestore.h"
#include "core/connections/session/proxyroute.h"
#include "core/values/content/encryption/encryption.h"
#include "ui/text/connections/importtext.h"
#include "ui/text/connections/profiletext.h"
#include "ui/text/encryptiontext.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QLocale>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QStandardPaths>

#include <algorithm>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

struct OptionText
{
    Q_DECLARE_TR_FUNCTIONS(SourceOptions)
};

/// The flags that describe how to reach a cluster. They cannot be combined with --profile or --snapshot.
QList<QCommandLineOption> connectionOptions()
{
    QList<QCommandLineOption> options{
        {{u"endpoint"_s, u"endpoints"_s},
         OptionText::tr("Reads this cluster. Repeat it or use commas for several members."),
         u"URL"_s},
        {u"cacert"_s, OptionText::tr("CA certificate that verifies the server."), u"FILE"_s},
        {u"cert"_s, OptionText::tr("Client certificate."), u"FILE"_s},
        {u"key"_s, OptionText::tr("Private key of the client certificate."), u"FILE"_s},
        {u"fingerprint"_s,
         OptionText::tr("Trusts only the server certificate with this SHA-256. Can be repeated."),
         u"SHA256"_s},
        {u"user"_s, OptionText::tr("NAME or NAME:PASSWORD. A missing password is asked for."), u"USER"_s},
        {u"password"_s, OptionText::tr("The user's password. ETCDCTL_PASSWORD hides it from other users."),
         u"PASSWORD"_s},
        {u"auth-jwt-token"_s, OptionText::tr("Signs in with this token."), u"TOKEN"_s},
        {u"discovery-srv"_s, OptionText::tr("Finds the endpoints in the SRV records of this domain."),
         u"DOMAIN"_s},
        {u"dial-timeout"_s, OptionText::tr("How long to wait for a connection, such as 5s."), u"TIME"_s},
        {u"command-timeout"_s, OptionText::tr("How long to wait for a response."), u"TIME"_s}};
    const QString rare = u"base-path C ca-file cert-file d D discovery-srv-name insecure-discovery "
                         u"insecure-skip-tls-verify insecure-transport keepalive-time keepalive-timeout "
                         u"key-file max-recv-bytes max-request-bytes no-sync peers timeout total-timeout "
                         u"transport u username version-prefix"_s;
    for (const QString &name : rare.split(u' '))
        options.emplace_back(name, QString(), u"VALUE"_s).setFlags(QCommandLineOption::HiddenFromHelp);
    return options;
}

QString firstConnectionFlag(const QCommandLineParser &parser)
{
    for (const QCommandLineOption &option : connectionOptions()) {
        if (const QString name = option.names().constFirst(); parser.isSet(option))
            return (name.size() == 1 ? u"-"_s : u"--"_s) + name;
    }
    return {};
}

/// On Windows the names are returned in upper case, because variables are case-insensitive there.
QStringList variableNames(const QProcessEnvironment &environment)
{
    QStringList names = environment.keys();
#ifdef Q_OS_WIN
    for (QString &name : names)
        name = name.toUpper();
#endif
    return names;
}

ProfileImport readEtcdctlOptions(const QCommandLineParser &parser, const QProcessEnvironment &environment)
{
    GivenOptions given;
    // Clear v2Only, so that a leftover v2 variable does not switch to the v2 API and hide the v3 keys. Only
    // ETCDCTL_API and --api choose the API.
    const auto set = [&given](GivenOptions::Source source, EtcdctlOptionInfo info, const QString &name,
                              const QString &value) {
        info.v2Only = false;
        given.set(source, info, name, {value});
    };
    const auto isPlace = [](EtcdctlOption option) {
        return option == EtcdctlOption::Endpoints || option == EtcdctlOption::DiscoverySrv;
    };
    bool hasPlace = false;
    bool hasUser = false;
    bool hasPassword = false;
    for (const QCommandLineOption &option : connectionOptions()) {
        const QString name = option.names().constFirst();
        const std::optional<EtcdctlOptionInfo> info = etcdctlFlag(name);
        for (const QString &value : info ? parser.values(option) : QStringList()) {
            set(GivenOptions::Source::Command, *info, u"--"_s + name, value);
            hasPlace = hasPlace || isPlace(info->option);
            hasUser = hasUser || info->option == EtcdctlOption::User;
            hasPassword = hasPassword || (info->option == EtcdctlOption::User && value.contains(u':'));
        }
    }
    for (const bool isOfV2 : {true, false}) { // v3 variables are set last, so they override v2 ones
        for (const QString &name : variableNames(environment)) {
            const std::optional<EtcdctlOptionInfo> info = etcdctlVariable(name);
            if (!info || info->v2Only != isOfV2 || environment.value(name).isEmpty())
                continue;
            const bool isOverridden = (hasPlace && isPlace(info->option)) ||
                                      (hasUser && info->option == EtcdctlOption::Token) ||
                                      (hasPassword && info->option == EtcdctlOption::Password);
            if (!isOverridden)
                set(GivenOptions::Source::Variable, *info, name, environment.value(name));
        }
    }
    given.endCommand();
    return given.finish();
}

Result<void> readFingerprints(const QCommandLineParser &parser, Profile &profile)
{
    // The optional "sha256 Fingerprint=" is what `openssl x509 -fingerprint -sha256` prints.
    static const QRegularExpression form(uR"(^(?:sha256(?::| fingerprint=))?((?:[\da-f]{2}:?){32})$)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    if (!parser.isSet(u"fingerprint"_s))
        return {};
    for (const QString &text : parser.values(u"fingerprint"_s).join(u',').split(u',')) {
        const QRegularExpressionMatch match = form.match(text.trimmed());
        if (!match.hasMatch())
            return Error::local(OptionText::tr("--fingerprint needs the SHA-256 of a certificate: 64 "
                                               "hexadecimal digits, with or without colons."));
        profile.tls.acceptedFingerprints += QByteArray::fromHex(match.captured(1).toLatin1());
    }
    if (!profile.endpoints.filter(u"http://", Qt::CaseInsensitive).isEmpty())
        return Error::local(importNoteText({ProfileImport::Note::Kind::PlainEndpoint, u"--fingerprint"_s}));
    return {};
}

/// Returns warnings about security options that were given but are ignored.
QStringList securityWarnings(const ProfileImport &read)
{
    using Kind = ProfileImport::Note::Kind;
    QStringList warnings;
    if (read.has(Kind::VerificationWanted))
        warnings += OptionText::tr("The server's certificate is always verified. Give its CA with --cacert, "
                                   "or its SHA-256 with --fingerprint.");
    if (read.has(Kind::FilesWithoutTls))
        warnings += importNoteText({Kind::FilesWithoutTls});
    if (read.password && read.profile.user.isEmpty() && !read.profile.usesToken)
        warnings += OptionText::tr("The password is not used, because no user is given.");
    static const QRegularExpression userOption(u"^(--u|ETCDCTL_USER)"_s);
    if (read.profile.usesToken && !read.unused.filter(userOption).isEmpty())
        warnings += OptionText::tr("The user is ignored, because a token is given.");
    return warnings;
}

Result<void> readConnectionFlags(const QCommandLineParser &parser, const QProcessEnvironment &environment,
                                 SourceRequest &request)
{
    using Kind = ProfileImport::Note::Kind;
    const ProfileImport read = readEtcdctlOptions(parser, environment);
    for (const ProfileImport::Note &note : read.notes) {
        if (note.isGap() && note.kind != Kind::RelativeFile)
            return Error::local(importNoteText(note));
    }
    request.warnings += securityWarnings(read);
    request.password = read.password;
    Profile &profile = request.profile = read.profile;
    profile.secretKeeping = Profile::SecretKeeping::AskEachTime;
    if (profile.endpoints.isEmpty() && profile.srv.domain.isEmpty())
        profile.endpoints += read.has(Kind::TlsRequired) ? u"https://127.0.0.1:2379"_s : u"127.0.0.1:2379"_s;
    if (const Result<void> pinned = readFingerprints(parser, profile); !pinned)
        return pinned.error();
    if (const QString basePath = parser.value(u"base-path"_s); profile.basePath.isEmpty())
        profile.basePath = basePath;
    else if (parser.isSet(u"base-path"_s) && basePath != profile.basePath)
        return Error::local(OptionText::tr("--base-path differs from the path in the address."));
    profile.versionPrefix = parser.value(u"version-prefix"_s);
    const QString transport = parser.value(u"transport"_s);
    if (transport == u"grpc" || transport == u"gateway")
        profile.transport = transport == u"grpc" ? Transport::Grpc : Transport::Gateway;
    else if (parser.isSet(u"transport"_s) && transport != u"auto")
        return Error::local(OptionText::tr("--transport must be auto, grpc or gateway."));
    return {};
}

Result<void> readProfileOption(const QString &name, SourceRequest &request)
{
    const Result<QList<Profile>> profiles = savedProfiles();
    if (!profiles)
        return profiles.error();
    const auto found = std::ranges::find(*profiles, profileNamed(*profiles, name), &Profile::id);
    if (found != profiles->cend() && !found->id.isNull()) {
        request.profile = *found;
        return {};
    }
    QStringList titles;
    for (const Profile &profile : *profiles)
        titles += profileTitle(profile);
    return Error::local(titles.isEmpty()
                            ? OptionText::tr("There are no saved connections.")
                            : OptionText::tr("There is no connection named “%1”. These are saved: %2")
                                  .arg(name, titles.join(u", "_s)));
}

Result<void> readSourceLocation(const QCommandLineParser &parser, const QProcessEnvironment &environment,
                                SourceRequest &request)
{
    const QString flag = firstConnectionFlag(parser);
    const auto refuse = [](const QString &one, const QString &other) {
        return Error::local(
            OptionText::tr("%1 cannot be used together with %2.", "two options").arg(one, other));
    };
    if (parser.values(u"profile"_s).size() > 1 ||
        (parser.values(u"snapshot"_s).size() > 1 && !request.isForReport))
        return Error::local(
            OptionText::tr("Give only one --snapshot or --profile. Run the subcommand once for each."));
    if (parser.isSet(u"snapshot"_s)) {
        for (const QString &other : {u"profile"_s, u"api"_s, u"quorum"_s, u"proxy"_s}) {
            if (parser.isSet(other) && (other != u"api" || parser.value(other) != u"v3"))
                return refuse(u"--snapshot"_s, u"--"_s + other);
        }
        if (!flag.isEmpty())
            return refuse(u"--snapshot"_s, flag);
        request.snapshot = pathOfArgument(parser.value(u"snapshot"_s));
        const QStringList paths = parser.values(u"snapshot"_s);
        if (request.snapshot.isEmpty() || paths.contains(QString()))
            return Error::local(OptionText::tr("--snapshot needs the name of a file."));
        return {};
    }
    if (!parser.isSet(u"profile"_s))
        return readConnectionFlags(parser, environment, request);
    if (!flag.isEmpty())
        return refuse(u"--profile"_s, flag);
    return readProfileOption(parser.value(u"profile"_s).trimmed(), request);
}

Result<void> readProxyOption(const QCommandLineParser &parser, SourceRequest &request)
{
    if (!parser.isSet(u"proxy"_s))
        return {};
    const QString text = parser.value(u"proxy"_s);
    const QUrl url(text);
    const std::optional<ProxySettings> proxy =
        text == u"none" ? ProxySettings{ProxySettings::Kind::None, {}, 0, {}} : proxySettingsOf(url);
    if (!proxy)
        return Error::local(OptionText::tr("--proxy must be http://HOST:PORT, socks5://HOST:PORT or none."));
    if (request.profile.tunnel.isSet())
        return Error::local(
            OptionText::tr("This connection has a tunnel, and uses no proxy. Leave out --proxy."));
    request.profile.proxy = *proxy;
    request.proxyPassword = url.password();
    return {};
}

bool isKindOfKeys(const QString &word)
{
    return word == u"certain" || word == u"uncertain";
}

Result<void> readRecoveryOptions(const QCommandLineParser &parser, SourceRequest &request)
{
    for (const QString &name : {u"salvage"_s, u"unused-pages"_s, u"apply"_s}) {
        if (parser.isSet(name) && request.snapshot.isEmpty())
            return Error::local(
                OptionText::tr("%1 needs %2.", "two options").arg(u"--"_s + name, u"--snapshot"_s));
    }
    RecoveryChoice &choice = request.choice;
    choice.salvages = parser.isSet(u"salvage"_s);
    choice.readsLoosePages = parser.isSet(u"unused-pages"_s);
    if (choice.readsLoosePages && !choice.salvages)
        return Error::local(
            OptionText::tr("%1 needs %2.", "two options").arg(u"--unused-pages"_s, u"--salvage"_s));
    const QString keys = parser.value(u"salvage"_s);
    if (choice.salvages && (!isKindOfKeys(keys) || parser.values(u"salvage"_s).size() > 1))
        return Error::local(OptionText::tr("--salvage must be either certain or uncertain."));
    if (keys == u"uncertain")
        choice.keys = RecoveryChoice::Keys::Uncertain;
    if (!parser.isSet(u"apply"_s))
        return {};
    const QString apply = parser.value(u"apply"_s);
    if (apply != u"agreed" && apply != u"all")
        return Error::local(OptionText::tr("--apply must be agreed or all."));
    choice.apply = apply == u"all" ? RecoveryChoice::Apply::All : RecoveryChoice::Apply::Agreed;
    return {};
}

Result<void> readEncryptionOption(const QCommandLineParser &parser, SourceRequest &request)
{
    const QString name = encryptionOption().names().constFirst();
    if (!parser.optionNames().contains(name)) // not isSet(), which warns about undefined options
        return {};
    const QString path = pathOfArgument(parser.value(name));
    if (path.isEmpty() || parser.values(name).size() > 1)
        return Error::local(OptionText::tr("--encryption-config needs the name of one file."));
    const EncryptionKeys::Reading reading = EncryptionKeys::read(path);
    if (reading.error)
        return Error::local(EncryptionText::fileError(path, *reading.error));
    request.encryptionKeys = reading.keys;
    return {};
}

} // namespace

QCommandLineOption encryptionOption()
{
    return {u"encryption-config"_s,
            OptionText::tr("Decrypts Kubernetes objects with the keys in this EncryptionConfiguration."),
            u"FILE"_s};
}

QList<QCommandLineOption> sourceOptions(const QStringList &refused)
{
    QList<QCommandLineOption> own{
        {u"prefix"_s,
         OptionText::tr("Only reads keys starting with this prefix. Write other bytes as \\xNN. Can be "
                        "repeated."),
         u"PREFIX"_s},
        {u"rev"_s, OptionText::tr("Reads the keys as they were at this revision."), u"N"_s},
        {u"api"_s, OptionText::tr("API: v3, v2 or auto."), u"API"_s},
        {u"quorum"_s, OptionText::tr("Reads v2 keys through the quorum. Each read adds a raft entry.")},
        {u"profile"_s, OptionText::tr("Reads the saved connection with this name."), u"NAME"_s},
        {u"snapshot"_s,
         OptionText::tr("Reads this snapshot or data directory, also in an archive or a pipe. - is stdin."),
         u"FILE"_s},
        {u"salvage"_s,
         OptionText::tr("Reads the keys of a damaged database: certain (the default) or uncertain."),
         u"KEYS"_s},
        {u"unused-pages"_s, OptionText::tr("With --salvage, also searches unreferenced pages.")},
        {u"apply"_s, OptionText::tr("WAL entries to include: agreed (committed, the default) or all."),
         u"WHICH"_s},
        {u"proxy"_s,
         OptionText::tr("Connects through this proxy: http://HOST:PORT, socks5://HOST:PORT or none."),
         u"URL"_s}};
    QCommandLineOption listProfiles(u"list-profiles"_s); // used by the shell completion scripts
    listProfiles.setFlags(QCommandLineOption::HiddenFromHelp);
    for (QCommandLineOption &option : own) {
        if (refused.contains(option.names().constFirst()))
            option.setFlags(QCommandLineOption::HiddenFromHelp);
    }
    return own + connectionOptions() + QList{listProfiles};
}

QStringList withValuesOfSwitches(QStringList arguments)
{
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        QString &argument = arguments[i];
        if (argument == u"--")
            break;
        if (argument == u"--salvage" && !isKindOfKeys(arguments.value(i + 1)))
            argument += u"=certain";
        const auto info = argument.startsWith(u"--") ? etcdctlFlag(argument.sliced(2)) : std::nullopt;
        if (info && !info->takesValue && argument != u"--help")
            argument += u"=true";
    }
    return arguments;
}

Result<SourceRequest> readSourceOptions(const QCommandLineParser &parser,
                                        const QProcessEnvironment &environment, bool isForReport)
{
    SourceRequest request{.isForReport = isForReport};
    if (const Result<void> taken = readSourceLocation(parser, environment, request); !taken)
        return taken.error();
    if (const Result<void> taken = readProxyOption(parser, request); !taken)
        return taken.error();
    if (const Result<void> taken = readRecoveryOptions(parser, request); !taken)
        return taken.error();
    if (parser.isSet(u"api"_s)) {
        using enum Profile::ApiChoice;
        const QString api = parser.value(u"api"_s);
        if (api != u"auto" && api != u"v3" && api != u"v2")
            return Error::local(OptionText::tr("--api must be auto, v3 or v2."));
        request.profile.api = api == u"v3" ? V3 : api == u"v2" ? V2 : Auto;
    }
    request.quorumReads = parser.isSet(u"quorum"_s);
    for (const QString &prefix : parser.values(u"prefix"_s))
        request.prefixes += fromPrintable(prefix);
    if (parser.isSet(u"rev"_s)) {
        bool isNumber = false;
        request.at.value = QLocale(QLocale::English).toLongLong(parser.value(u"rev"_s), &isNumber);
        if (!isNumber || request.at.value < 0) // 0 = the newest revision, as for etcdctl
            return Error::local(OptionText::tr("--rev needs a revision, such as 48213."));
    }
    if (const Result<void> taken = readEncryptionOption(parser, request); !taken)
        return taken.error();
    return request;
}

bool isSourceGiven(const QCommandLineParser &parser, const QProcessEnvironment &environment)
{
    const auto isOfSource = [](const std::optional<EtcdctlOptionInfo> &info) {
        using enum EtcdctlOption;
        return info &&
               !QList{Api, Output, ConnectTimeout, CallTimeout, InsecureDiscovery}.contains(info->option);
    };
    const auto isFlagGiven = [&](const QCommandLineOption &option) {
        return parser.isSet(option) && isOfSource(etcdctlFlag(option.names().constFirst()));
    };
    const auto isVariableGiven = [&](const QString &name) {
        return isOfSource(etcdctlVariable(name)) && !environment.value(name).isEmpty();
    };
    const bool hasOwnFlag =
        parser.isSet(u"profile"_s) || parser.isSet(u"snapshot"_s) || parser.isSet(u"fingerprint"_s);
    return hasOwnFlag || std::ranges::any_of(connectionOptions(), isFlagGiven) ||
           std::ranges::any_of(variableNames(environment), isVariableGiven);
}

Result<QList<Profile>> savedProfiles()
{
    QFile file(QDir(QStandardPaths::writableLocation(QStandardPaths::AppConfigLocation))
                   .filePath(u"profiles.json"_s));
    QList<Profile> profiles;
    if (!file.exists())
        return profiles;
    const Result<ProfileDocument> document = file.open(QIODevice::ReadOnly)
                                                 ? ProfileDocument::fromBytes(file.readAll())
                                                 : Result<ProfileDocument>(Error::local(file.errorString()));
    if (!document)
        return Error::local(
            OptionText::tr("%1 cannot be read: %2.").arg(file.fileName(), document.error().detail));
    for (const ProfileDocument::Entry &entry : document->entries)
        profiles += entry.profile;
    return profiles;
}

} // namespace etcdscope
