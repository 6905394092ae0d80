// SPDX-License-Identifier: Apache-2.0
#include "core/connections/profiles/addresslist.h"

#include "core/client/net/endpoints/pathprefix.h"
#include "core/client/net/endpoints/unixendpoint.h"
#include "core/connections/profiles/pastedscript.h"

#include <QRegularExpression>

#include <algorithm>
#include <tuple>

namespace etcdscope {

using namespace Qt::StringLiterals;

QStringList splitAddresses(const QString &text)
{
    static const QRegularExpression separators(uR"([,;，；、\s]+)"_s);
    static const QRegularExpression opening(uR"(^(["'`‘“„]|\[(?![\da-fA-F.]*:[\da-fA-F.]*:|[\d.]+\]))+)"_s);
    static const QRegularExpression version4(uR"(\[(\d+\.\d+\.\d+\.\d+)\])"_s);
    QStringList addresses;
    for (QString part : text.split(separators, Qt::SkipEmptyParts)) {
        part.remove(opening).replace(version4, uR"(\1)"_s);
        qsizetype unopened = part.count(u']') - part.count(u'[');
        while (!part.isEmpty() &&
               (QStringView(u"\"'`’”“").contains(part.back()) || (part.back() == u']' && unopened-- > 0)))
            part.chop(1);
        if (!part.isEmpty())
            addresses << part;
    }
    return addresses;
}

QStringList listedAddresses(const QString &text)
{
    static const QRegularExpression decoration(uR"(^[-*•] +|(^|\s)#.*)"_s);
    static const QRegularExpression commas(uR"([,;，；、])"_s);
    static const QRegularExpression address(
        uR"(^(\w+://.*|unixs?:.+|[^\s=@]+@[^=]+|[\p{L}\d\[][^=$\\(){}<>|&"']*(?<!:))$)"_s);
    static const QRegularExpression marked(uR"([.:]|^localhost$)"_s);
    static const QRegularExpression program(uR"(^etcdctl(\.exe)?$)"_s);
    QStringList addresses;
    for (const QString &line : withPlainSpaces(text).split(u'\n')) {
        for (const QString &part : line.trimmed().remove(decoration).split(commas)) {
            const QStringList words = splitAddresses(part);
            const bool areNumbered =
                std::ranges::all_of(words, [](const QString &word) { return word.back().isDigit(); });
            const auto fits = [&](const QString &word) {
                const bool looksLikeHost = words.size() == 1 || areNumbered || word.contains(marked);
                return looksLikeHost && word.contains(address) && !word.contains(program);
            };
            if (!std::ranges::all_of(words, fits))
                return {};
            addresses += words;
        }
    }
    return addresses;
}

AddressesWithBasePath splitBasePath(const QStringList &addresses)
{
    // A password can contain a slash, so the path begins after the last @.
    static const QRegularExpression url(uR"(^((\w+://)?+(?:.*@)?+[^/?#]+?(:\d*)?)(/[^?#]+)([?#].*)?$)"_s);
    static const QRegularExpression ofEtcd(
        uR"(/(v2|v3(alpha|beta)?|livez|readyz|debug/(pprof|vars))(/.*)?$|/(version|health|metrics)/?$)"_s);
    AddressesWithBasePath split{addresses, {}};
    std::optional<QString> common;
    for (QString &address : split.addresses) {
        const QRegularExpressionMatch parts = url.match(address);
        const auto path = parsePathPrefix(parts.captured(4).remove(ofEtcd));
        const bool isOtherPath = common && common != path;
        if (!parts.hasMatch() || isSocketAddress(address) || !path || isOtherPath)
            continue;
        common = path;
        address = parts.captured(1);
        if (parts.hasCaptured(2) && !parts.hasCaptured(3))
            address += address.startsWith(u"https:", Qt::CaseInsensitive) ? u":443"_s : u":80"_s;
    }
    split.basePath = common.value_or(QString());
    return split;
}

std::optional<PublishedPorts> PublishedPorts::of(const QString &text)
{
    constexpr auto lines = QRegularExpression::MultilineOption;
    static const QRegularExpression comment(uR"(^\h*+#(?! (sudo )?(docker|podman) ).*)"_s, lines);
    static const QRegularExpression compose(
        uR"(^\h*+(services|environment):|^\h*+ports:\s*+[-\[]\h*+["'\d])"_s, lines);
    static const QRegularExpression run(uR"(\b(docker|podman|nerdctl) (container )?(run|create)\s)"_s);
    static const QRegularExpression server(uR"(-client-urls|_CLIENT_URLS)"_s);
    static const QRegularExpression hostNetwork(uR"((--net(work)?[ =]|network_mode:\h*+)["']?host\b)"_s);
    static const QRegularExpression mapping(
        uR"((?:^\h*+-\h*+|(?:ports:\h*+\[|,)\h*+|\s(?:-p|--publish)[ =]?)["']?)"
        uR"((?:(\d+\.\d+\.\d+\.\d+):)?(\d+):(\d+)(?:/tcp)?(?=[\s"',\]]|$))"_s,
        lines);
    const QString plain = QString(text).remove(comment);
    PublishedPorts ports;
    for (const QRegularExpressionMatch &match : mapping.globalMatch(plain)) {
        const QString host = match.captured(1) == u"0.0.0.0" ? QString() : match.captured(1);
        ports.m_ports.insert(match.captured(3).toInt(), {host, match.captured(2).toInt()});
    }
    ports.m_hasFixedAddress = plain.contains(u"ipv4_address") || plain.contains(u"--ip");
    const bool hasContainer = plain.contains(compose) ||
                              (plain.contains(run) && (plain.contains(server) || !ports.m_ports.isEmpty()));
    return hasContainer && !plain.contains(hostNetwork) ? std::optional(ports) : std::nullopt;
}

QString PublishedPorts::outside(const QString &endpoint, const QUrl &url, bool isOfServer) const
{
    static const QRegularExpression inside(uR"(^(127\.|0\.0\.0\.0$|[^.]*$))"_s); // also a service's name
    static const QRegularExpression number(uR"(^[\d.]+$)"_s);
    const bool isInside = url.host().contains(inside);
    if (!isInside && !isOfServer)
        return endpoint;
    auto [host, port] = m_ports.value(url.port());
    for (const auto &published : m_ports) { // the text may name the published port already
        if (port == 0 && published.second == url.port())
            std::tie(host, port) = published;
    }
    if (host.isEmpty()) // a server that advertises a number means its host, unless the container has it
        host = !isInside && !m_hasFixedAddress && url.host().contains(number) ? url.host() : u"127.0.0.1"_s;
    const QString scheme = endpoint.contains(u"://") ? QString(url.scheme() + u"://"_s) : QString();
    return port == 0 ? QString() : QString(scheme + host + u':' + QString::number(port));
}

} // namespace etcdscope
