// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/givenoptions.h"

#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/client/net/token.h"
#include "core/connections/profiles/addresslist.h"

#include <QDir>
#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <utility>

namespace etcdscope {

using namespace Qt::StringLiterals;

namespace {

using NoteKind = ProfileImport::Note::Kind;

bool isSecretOption(EtcdctlOption option)
{
    return option == EtcdctlOption::Password || option == EtcdctlOption::Token;
}

bool isWindowsPath(const QString &path)
{
    static const QRegularExpression start(uR"(^([A-Za-z]:[\\/]|\\\\))"_s);
    return path.contains(start);
}

bool isPlainAddress(const QString &address)
{
    return address.startsWith(u"http://", Qt::CaseInsensitive);
}

bool isEncryptedAddress(const QString &address)
{
    return address.startsWith(u"https://", Qt::CaseInsensitive) ||
           address.startsWith(u"unixs:", Qt::CaseInsensitive);
}

} // namespace

GivenOptions::Folder GivenOptions::Folder::after(const QList<ShellWord> &words, PathRules rules) const
{
    static const QRegularExpression plainPath(uR"(^(~$|~/|[\w./])[^\\:*?]*$)"_s);
    static const QStringList leaving = u"cd pushd popd su exit logout"_s.split(u' ');
    Folder folder = *this;
    const QString &program = words.first().text;
    const bool isWindows = rules == PathRules::Windows;
    const bool changesDrive = isWindows && words.size() > 2 && words[1].text.toLower() == u"/d"; // "cd /d"
    const ShellWord to = words.value(changesDrive ? 2 : 1);
    if (program == u"sudo" && (to.text == u"-i" || to.text == u"su"))
        return {};
    if (!leaving.contains(program))
        return folder;
    const QString path = isWindows ? QString(to.text).replace(u'\\', u'/') : to.text;
    const bool isFull = isWindows && isWindowsPath(to.text);
    // cmd allows unquoted spaces in a path. Such a path arrives as several words, and is not used.
    const bool isWholePath = isFull ? words.size() <= (changesDrive ? 3 : 2) : path.contains(plainPath);
    if ((program != u"cd" && program != u"pushd") || !to.complete || !isWholePath)
        return {};
    if (isFull || path.startsWith(u'/') || path.startsWith(u'~'))
        folder = {path, {}};
    else if (!folder.path.isEmpty() && folder.path.size() < 1000)
        folder.path += u'/' + path;
    else
        return {};
    folder.phrases << program + u' ' + (changesDrive ? QString(words[1].text + u' ') : QString()) + to.text;
    return folder;
}

void GivenOptions::set(Source source, const EtcdctlOptionInfo &info, const QString &name,
                       const ShellWord &value)
{
    const qsizetype colon = value.text.indexOf(u':');
    if (isSecretOption(info.option))
        addSecret(value.text);
    else if (info.option == EtcdctlOption::User && colon >= 0)
        addSecret(value.text.mid(colon + 1));
    if (info.option == EtcdctlOption::Output)
        return addUnused(name);
    // Ignore a k3s datastore that is not etcd, so that its user and password are not imported.
    static const QRegularExpression otherDatabase(uR"(^(mysql|postgres|postgresql|sqlite|nats)://)"_s);
    if (source == Source::Server && value.text.contains(otherDatabase))
        return addUnused(name);
    Options &options = from(source);
    const bool isFlag = name.startsWith(u'-');
    if (value.text.isEmpty() && !isSecretOption(info.option)) {
        if (isFlag)
            addNote({NoteKind::MissingValue, name});
        options.remove(info.option);
        return;
    }
    const auto former = options.find(info.option);
    const bool isRepeatedFlag = isFlag && former != options.end() && former->name.startsWith(u'-');
    if (info.option == EtcdctlOption::Endpoints && source == Source::Command && isRepeatedFlag) {
        former->value.text += u',' + value.text; // etcdctl joins repeated --endpoints
        if (!value.complete && std::exchange(former->value.complete, false))
            former->value.missing = value.missing;
        return;
    }
    replaceOption(options, info.option, {name, value, info.v2Only});
}

void GivenOptions::unset(EtcdctlOption option)
{
    if (const Given given = from(Source::Variable).take(option); !given.name.isEmpty())
        addUnused(given.name);
}

void GivenOptions::replaceOption(Options &options, EtcdctlOption option, const Given &given)
{
    const auto former = options.constFind(option);
    if (former != options.cend() && former->value.text != given.value.text)
        addUnused(former->name + u"=…"_s);
    options.insert(option, given);
}

void GivenOptions::discardOptions(Options &options)
{
    for (const Given &given : std::as_const(options))
        addUnused(given.name + u"=…"_s);
    options.clear();
}

bool GivenOptions::isEmpty() const
{
    return !m_hasCommand && std::ranges::all_of(m_sources, &Options::isEmpty);
}

void GivenOptions::completePaths(Options &options)
{
    static const QRegularExpression relative(uR"(^[\w.][^\\\n:]*$)"_s);
    for (const auto option :
         {EtcdctlOption::CaFile, EtcdctlOption::CertificateFile, EtcdctlOption::KeyFile}) {
        const auto given = options.find(option);
        if (m_folder.path.isEmpty() || given == options.end())
            continue;
        QString path = given->value.text;
        if (m_rules == PathRules::Windows)
            path.replace(u'\\', u'/');
        if (!path.contains(relative))
            continue;
        given->value.text = QDir::cleanPath(m_folder.path + u'/' + path);
        for (const QString &phrase : std::exchange(m_folder.phrases, {}))
            m_usedPhrases += phrase;
    }
}

void GivenOptions::setRoute(const SshRoute &route)
{
    m_route = route;
    m_hasSsh = m_hasSsh || route.isRemote();
}

void GivenOptions::endCommand()
{
    const bool isOtherHost =
        m_hasCommand && (m_route.tunnel != m_lastRoute.tunnel || m_route.isUnknown != m_lastRoute.isUnknown);
    m_hasCommand = true;
    m_lastRoute = m_route;
    completePaths(from(Source::Command));
    completePaths(from(Source::Variable));
    const Options command = std::exchange(from(Source::Command), {});
    Options &earlier = from(Source::EarlierCommands);
    const auto placeOf = [](const Options &options) -> QString {
        return options.value(EtcdctlOption::Endpoints).value.text +
               options.value(EtcdctlOption::DiscoverySrv).value.text;
    };
    const QString place = placeOf(placeOf(command).isEmpty() ? from(Source::Variable) : command);
    if (isOtherHost || (!place.isEmpty() && !m_place.isEmpty() && place != m_place)) {
        addNote({NoteKind::SeveralClusters});
        discardOptions(earlier);
    }
    if (!place.isEmpty())
        m_place = place;
    for (auto given = command.cbegin(); given != command.cend(); ++given)
        replaceOption(earlier, given.key(), *given);
}

void GivenOptions::addNote(const ProfileImport::Note &note)
{
    if (!m_result.notes.contains(note))
        m_result.notes << note;
}

void GivenOptions::addUnused(const QString &phrase, qsizetype place)
{
    if (!phrase.isEmpty())
        m_result.unused.insert(place < 0 ? unusedCount() : place, phrase);
}

void GivenOptions::addSecret(const QString &secret)
{
    static const QRegularExpression variable(uR"(^(\$[A-Z_]+|\$\{\w+\}|\$\(cat [^)]*\))$)"_s);
    if (secret.isEmpty() || secret.contains(variable))
        return;
    m_secrets += secret;
    m_result.secret = secret;
}

void GivenOptions::mergeSources()
{
    Options &server = from(Source::Server);
    for (const Source source : {Source::Variable, Source::EarlierCommands}) {
        const Options &options = from(source);
        for (auto given = options.cbegin(); given != options.cend(); ++given)
            replaceOption(m_merged, given.key(), *given);
    }
    if (m_merged.contains(EtcdctlOption::Endpoints) || m_merged.contains(EtcdctlOption::DiscoverySrv))
        discardOptions(server);
    if (const Given listen = server.take(EtcdctlOption::ListenEndpoints); !listen.name.isEmpty()) {
        const auto advertised = server.constFind(EtcdctlOption::Endpoints);
        if (advertised == server.cend())
            server.insert(EtcdctlOption::Endpoints, listen);
        else
            addUnused(listen.name);
    }
    for (auto given = server.cbegin(); given != server.cend(); ++given) {
        m_isOfServer = true;
        if (m_merged.contains(given.key()))
            addUnused(given->name);
        else
            m_merged.insert(given.key(), *given);
    }
    for (auto given = m_merged.cbegin(); given != m_merged.cend(); ++given) {
        // Warn about an unresolved variable, but do not name it if it may be part of a password ("pa$sword").
        const bool isPrivate = isSecretOption(given.key()) || given.key() == EtcdctlOption::User ||
                               given->value.text.contains(u'@');
        if (!given->value.complete)
            addNote({NoteKind::UnresolvedValue, given->name, isPrivate ? QString() : given->value.missing});
    }
}

const GivenOptions::Given *GivenOptions::find(EtcdctlOption option) const
{
    const auto found = m_merged.constFind(option);
    return found == m_merged.cend() || !found->value.complete ? nullptr : &*found;
}

bool GivenOptions::isSet(EtcdctlOption option)
{
    const Given *given = find(option);
    if (!given)
        return false;
    const auto value = goBool(given->value.text);
    if (!value)
        addNote({NoteKind::BadValue, given->name});
    return value.value_or(false);
}

void GivenOptions::importApi()
{
    if (std::ranges::any_of(std::as_const(m_merged), &Given::isOfV2))
        m_result.profile.api = Profile::ApiChoice::V2;
    const Given *given = find(EtcdctlOption::Api);
    if (!given)
        return;
    if (given->value.text == u"3")
        m_result.profile.api = Profile::ApiChoice::V3;
    else if (given->value.text == u"2")
        m_result.profile.api = Profile::ApiChoice::V2;
    else
        addNote({NoteKind::BadValue, given->name});
}

void GivenOptions::importFile(EtcdctlOption option, QString &file)
{
    const Given *given = find(option);
    if (!given)
        return;
    if (given->value.text.contains(u'\n') || given->value.text.contains(u"-----BEGIN")) // not a path
        return addNote({NoteKind::BadValue, given->name});
    if (m_lastRoute.tunnel.isSet()) { // the path is on the SSH host, so do not expand or check it locally
        file = given->value.text;
        m_result.profile.tls.isOnSshHost = true;
        if (!file.startsWith(u'/') && !file.startsWith(u"~/"))
            addNote({NoteKind::RelativeFile, file});
        return;
    }
    const bool isWindows = m_rules == PathRules::Windows;
    QString written = given->value.text;
    if (isWindows) // cmd keeps the quotes of `set NAME="…"` in the variable
        written.remove(u'"');
    file = withHomeFolder(written, m_rules);
    const bool isOfWindows = isWindowsPath(written) || (isWindows && written.startsWith(u"//"));
    if (isOfWindows || written.startsWith(u'/'))
        m_isElsewhere = m_isElsewhere || isOfWindows != isWindows;
    else if (QDir::isRelativePath(file))
        addNote({NoteKind::RelativeFile, file});
}

void GivenOptions::importTimeout(EtcdctlOption option, int &time)
{
    const Given *given = find(option);
    if (!given)
        return;
    if (const auto duration = goDuration(given->value.text))
        time = *duration;
    else
        addNote({NoteKind::BadValue, given->name});
}

void GivenOptions::importLogin()
{
    if (const Given *token = find(EtcdctlOption::Token); token && !token->value.text.isEmpty()) {
        m_result.profile.usesToken = true;
        m_result.password = cleanToken(token->value.text);
        for (const EtcdctlOption option : {EtcdctlOption::User, EtcdctlOption::Password})
            addUnused(m_merged.value(option).name);
        return;
    }
    if (const Given *password = find(EtcdctlOption::Password))
        m_result.password = password->value.text;
    const ShellWord user = m_merged.value(EtcdctlOption::User).value;
    // As in etcdctl, --user is split at ":" only if there is no --password.
    const qsizetype colon = m_merged.contains(EtcdctlOption::Password) ? -1 : user.text.indexOf(u':');
    const QString name = colon < 0 ? user.text : user.text.left(colon);
    static const QRegularExpression unknown(u"[$%`]"_s);
    if (user.complete || !name.contains(unknown))
        m_result.profile.user = name;
    if (user.complete && colon >= 0)
        m_result.password = user.text.mid(colon + 1);
}

void GivenOptions::importEndpoint(const QString &typed, bool isSecure)
{
    static const QRegularExpression harmless(uR"(^(\w+://)?(\[[^\]]*\]|[^:?#]*)(:\d*)?(/[^?#]*)?$)"_s);
    QString endpoint = typed;
    const bool isSocket = isSocketAddress(typed);
    const qsizetype scheme = endpoint.indexOf(u"://");
    const qsizetype start = scheme < 0 ? 0 : scheme + 3;
    if (const qsizetype at = endpoint.lastIndexOf(u'@'); at >= start && !isSocket) {
        const QString userInfo = endpoint.mid(start, at - start);
        endpoint.remove(start, at - start + 1);
        const qsizetype colon = userInfo.indexOf(u':');
        if (colon >= 0)
            addSecret(userInfo.mid(colon + 1));
        if (!find(EtcdctlOption::User) && !m_result.profile.usesToken) {
            m_result.profile.user = QUrl::fromPercentEncoding(userInfo.left(colon).toUtf8());
            if (colon >= 0)
                m_result.password = QUrl::fromPercentEncoding(userInfo.mid(colon + 1).toUtf8());
        }
    }
    const Result<QUrl> url = EndpointSet::parseOne(endpoint);
    if (!url)
        return addNote(
            {NoteKind::BadEndpoint, endpoint == typed && typed.contains(harmless) ? typed : QString()});
    if (m_ports && !isSocket) {
        const QString inside = std::exchange(endpoint, m_ports->outside(endpoint, *url, m_isOfServer));
        if (endpoint.isEmpty())
            return addNote({NoteKind::UnpublishedPort, inside});
    } else if (m_isOfServer && (url->host() == u"0.0.0.0" || url->host() == u"::")) {
        m_listenAddress = endpoint;
        return addUnused(endpoint);
    }
    if (scheme < 0 && isSecure && !isSocket)
        endpoint.prepend(u"https://"_s);
    if (isSocket && !m_tlsOption.isEmpty())
        endpoint = u"unixs:"_s + endpoint.section(u':', 1);
    if (isPlainAddress(endpoint) && !m_tlsOption.isEmpty())
        return addNote({NoteKind::PlainEndpoint, m_tlsOption});
    if (!m_result.profile.endpoints.contains(endpoint))
        m_result.profile.endpoints << endpoint;
}

void GivenOptions::applyTlsRequirement()
{
    Profile &profile = m_result.profile;
    if (const Given *given = find(EtcdctlOption::InsecureTransport);
        given && !isSet(EtcdctlOption::InsecureTransport))
        m_tlsOption = given->name;
    // Without --insecure-discovery, etcdctl accepts plain HTTP SRV records for API 3, but not for API 2.
    const Given *const discovery = find(EtcdctlOption::InsecureDiscovery);
    const bool acceptsInsecureRecords =
        discovery ? isSet(EtcdctlOption::InsecureDiscovery) : profile.api != Profile::ApiChoice::V2;
    if (profile.srv.domain.isEmpty())
        return;
    if (!acceptsInsecureRecords) {
        m_tlsOption = (discovery ? discovery : find(EtcdctlOption::DiscoverySrv))->name;
        profile.tls.serverName = profile.srv.domain; // verify the domain, as SRV hosts can be forged
    }
    if (!m_tlsOption.isEmpty())
        profile.srv.scheme = SrvScheme::Https;
}

void GivenOptions::importEndpoints()
{
    const TlsSettings &tls = m_result.profile.tls;
    // As in etcdctl with API 3, any TLS file makes an address without a scheme use https.
    const bool hasFiles =
        !tls.authorityFile.isEmpty() || !tls.certificateFile.isEmpty() || !tls.keyFile.isEmpty();
    // So does an https address at the start of a pasted list, as in "https://a,b".
    const bool isSecure = (m_result.profile.api != Profile::ApiChoice::V2 && hasFiles) ||
                          !m_tlsOption.isEmpty() || isEncryptedAddress(m_addresses.value(0));
    const Given *given = find(EtcdctlOption::Endpoints);
    const QStringList typed = given ? splitAddresses(given->value.text) : m_addresses;
    if (given && typed.isEmpty())
        addNote({NoteKind::MissingValue, given->name});
    // Refuse a URL with a comma in its password. It would be split there, and the first part shown as a port.
    static const QRegularExpression cutPassword(
        uR"(://[^/@,\s\[:]*:[^@,\s]*[^\d/@,\s][^@,\s]*[,;][^\s]*@)"_s);
    if ((given ? given->value.text : typed.join(u',')).left(2000).contains(cutPassword))
        return addNote({NoteKind::BadEndpoint});
    if (given && given->value.text.contains(u'{')) // brace expansion, as in node{1,2,3}
        return addNote({NoteKind::UnresolvedValue, given->name});
    const AddressesWithBasePath split = splitBasePath(typed);
    m_result.profile.basePath = split.basePath;
    for (const QString &address : split.addresses)
        importEndpoint(address, isSecure);
    const QStringList &endpoints = m_result.profile.endpoints;
    const qsizetype encrypted = std::ranges::count_if(endpoints, isEncryptedAddress);
    if (encrypted > 0 && encrypted < endpoints.size())
        addNote({NoteKind::MixedSchemes});
    else if (hasFiles && std::ranges::any_of(endpoints, isPlainAddress))
        addNote({NoteKind::FilesWithoutTls});
    if (endpoints.isEmpty() && !m_listenAddress.isEmpty())
        addNote({NoteKind::ListenAddress, m_listenAddress});
}

void GivenOptions::importTunnel()
{
    Profile &profile = m_result.profile;
    profile.tunnel = m_lastRoute.tunnel;
    if (!profile.tunnel.isSet()) {
        m_isElsewhere = m_isElsewhere || m_hasSsh;
        return;
    }
    m_usedPhrases += u"ssh "_s + profile.tunnel.host;
    if (m_lastRoute.usesSudo && profile.tls.isOnSshHost)
        addNote({NoteKind::SudoWanted});
    const bool hasPlace =
        m_merged.contains(EtcdctlOption::Endpoints) || m_merged.contains(EtcdctlOption::DiscoverySrv);
    const bool impliesTls = profile.tls.isSet() && profile.api != Profile::ApiChoice::V2;
    if (!hasPlace && !m_isElsewhere && !m_isPartial) // use etcdctl's default endpoint on the SSH host
        importEndpoint(u"127.0.0.1:2379"_s, !m_tlsOption.isEmpty() || impliesTls);
}

void GivenOptions::addLocationNotes()
{
    static const QRegularExpression local(uR"(^(\w+://)?(127\.|localhost\b|\[::1\]|0\.0\.0\.0)|^unixs?:)"_s);
    const Profile &profile = m_result.profile;
    const bool isLocal = !profile.endpoints.filter(local).isEmpty();
    const bool usesDefaultEndpoint = m_hasCommand && profile.endpoints.isEmpty();
    if (isLocal && m_lastRoute.isUnknown)
        addNote({NoteKind::UnknownRoute});
    else if (m_isOfServer)
        addNote({NoteKind::ServerSettings});
    else if (m_isElsewhere && (isLocal || profile.tls != TlsSettings() || usesDefaultEndpoint))
        addNote({NoteKind::Elsewhere});
    if (isSet(EtcdctlOption::ClientCertificates) && profile.tls.certificateFile.isEmpty())
        addNote({NoteKind::CertificateWanted});
    const bool isOfLocalClient = !m_isOfServer && !m_isElsewhere && !m_hasSsh;
    m_result.meansThisComputer = isOfLocalClient && !m_isPartial && (m_hasCommand || !m_merged.isEmpty());
}

void GivenOptions::hideSecrets()
{
    for (QString &phrase : m_result.unused) {
        QStringList words = phrase.split(u' ');
        for (QString &word : words) {
            if (m_secrets.contains(word))
                word = u"…"_s;
        }
        phrase = words.join(u' ');
    }
    m_result.unused.removeDuplicates();
    QList<int> &lines = m_result.unusedLines;
    std::ranges::sort(lines);
    lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
}

ProfileImport GivenOptions::finish()
{
    mergeSources();
    Profile &profile = m_result.profile;
    importApi();
    importFile(EtcdctlOption::CaFile, profile.tls.authorityFile);
    importFile(EtcdctlOption::CertificateFile, profile.tls.certificateFile);
    importFile(EtcdctlOption::KeyFile, profile.tls.keyFile);
    importTimeout(EtcdctlOption::ConnectTimeout, profile.connectTimeout);
    importTimeout(EtcdctlOption::CallTimeout, profile.callTimeout);
    importLogin();
    if (const Given *domain = find(EtcdctlOption::DiscoverySrv))
        profile.srv.domain = domain->value.text;
    if (const Given *service = find(EtcdctlOption::DiscoverySrvName))
        profile.srv.serviceName = service->value.text;
    applyTlsRequirement();
    importEndpoints();
    if (isSet(EtcdctlOption::InsecureSkipVerify))
        addNote({NoteKind::VerificationWanted});
    importTunnel();
    const bool hasPlace = !profile.endpoints.isEmpty() || !profile.srv.domain.isEmpty();
    if (!m_tlsOption.isEmpty() && !hasPlace && !m_result.has(NoteKind::PlainEndpoint))
        addNote({NoteKind::TlsRequired, m_tlsOption});
    addLocationNotes();
    if (profile == Profile() && !m_result.password)
        addNote({NoteKind::NothingFound});
    m_result.unused.removeIf([this](const QString &phrase) { return m_usedPhrases.contains(phrase); });
    hideSecrets();
    return std::move(m_result);
}

} // namespace etcdscope
