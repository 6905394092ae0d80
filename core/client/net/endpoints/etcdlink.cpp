// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/etcdlink.h"

#include "core/client/net/endpoints/pathprefix.h"

#include <QMap>

#include <algorithm>
#include <cctype>

namespace etcdscope {

namespace {

constexpr qsizetype longest = 64 * 1024; // characters

std::optional<QByteArray> decoded(QStringView text)
{
    const QByteArray encoded = text.toUtf8();
    for (qsizetype i = 0; i < encoded.size(); ++i) {
        const auto isHex = [&](qsizetype at) {
            return at < encoded.size() && std::isxdigit(static_cast<unsigned char>(encoded[at]));
        };
        if (encoded[i] == '%' && (!isHex(i + 1) || !isHex(i + 2)))
            return std::nullopt;
    }
    return QByteArray::fromPercentEncoding(encoded);
}

Result<EndpointSet> parseHosts(const QString &list, bool isSecure)
{
    QStringList endpoints;
    for (const QString &host : list.split(u',')) {
        if (!host.trimmed().isEmpty())
            endpoints += (isSecure ? QLatin1String("https://") : QLatin1String("http://")) + host;
    }
    return EndpointSet::parse(endpoints);
}

} // namespace

QString EtcdLink::toString() const
{
    QByteArrayList hosts;
    const QList<QUrl> urls = endpoints.urls();
    for (const QUrl &url : urls)
        hosts += EndpointSet::hostAndPort(url);
    QByteArray text = (isSecure() ? "etcds://" : "etcd://") + hosts.value(0).replace('%', "%25");
    if (key) // browsers would resolve "/../"
        text += '/' + key->toPercentEncoding(key->startsWith('.') || key->contains("/.") ? "" : "/");
    QByteArrayList query;
    const auto add = [&query](const char *name, const QByteArray &value) {
        if (!value.isEmpty())
            query += name + value.toPercentEncoding("/");
    };
    if (hosts.size() > 1) // a URL has one host
        query += "endpoints=" + hosts.sliced(1).join(',').toPercentEncoding(":,");
    add("api=", isV2 ? "v2" : "");
    add("base-path=", basePath.toUtf8());
    add("version-prefix=", versionPrefix.toUtf8());
    add("via=", via.toUtf8());
    add("prefix=", prefix);
    return QString::fromUtf8(query.isEmpty() ? text : QByteArray(text + '?' + query.join('&')));
}

bool EtcdLink::isLink(const QString &text)
{
    return text.startsWith(QLatin1String("etcd:"), Qt::CaseInsensitive) ||
           text.startsWith(QLatin1String("etcds:"), Qt::CaseInsensitive);
}

std::optional<EtcdLink> EtcdLink::parse(const QString &text, Fault *fault)
{
    const auto refused = [fault](Fault why) {
        if (fault)
            *fault = why;
        return std::nullopt;
    };
    const qsizetype mark = text.indexOf(QLatin1String("://"));
    if (!isLink(text) || mark != text.indexOf(QLatin1Char(':')))
        return refused(Fault::Scheme);
    if (text.size() > longest)
        return refused(Fault::TooLong);
    const bool secure = text.startsWith(QLatin1String("etcds"), Qt::CaseInsensitive);
    const QStringView rest = QStringView(text).mid(mark + 3);
    const auto isEnd = [](QChar c) { return c == u'/' || c == u'?' || c == u'#'; };
    const qsizetype end = std::find_if(rest.begin(), rest.end(), isEnd) - rest.begin();
    const QStringView authority = rest.first(end);
    QStringView path = rest.mid(end);
    if (authority.contains(u'@'))
        return refused(Fault::Secret);
    if (path.contains(u'#'))
        return refused(Fault::Fragment);

    auto set = parseHosts(authority.toString(), secure);
    if (!set)
        return refused(Fault::Hosts);
    EtcdLink link{.endpoints = std::move(*set), .key = std::nullopt, .prefix = {}};

    QStringView query;
    if (const qsizetype question = path.indexOf(u'?'); question >= 0) {
        query = path.mid(question + 1);
        path = path.first(question);
    }
    if (path.size() > 1) {
        link.key = decoded(path.mid(1));
        if (!link.key)
            return refused(Fault::Encoding);
    }
    QMap<QByteArray, QByteArray> parameters;
    const auto parts = query.split(u'&', Qt::SkipEmptyParts);
    for (const QStringView part : parts) {
        const qsizetype equals = part.indexOf(u'=');
        if (equals < 0 || parameters.contains(part.first(equals).toUtf8()))
            return refused(Fault::Query);
        const auto value = decoded(part.mid(equals + 1));
        if (!value)
            return refused(Fault::Encoding);
        parameters.insert(part.first(equals).toUtf8(), *value);
    }
    if (link.key && parameters.contains("prefix"))
        return refused(Fault::KeyAndPrefix);
    if (parameters.contains("endpoints")) {
        const QString others = QString::fromUtf8(parameters.take("endpoints"));
        const Result<EndpointSet> more = parseHosts(others, secure);
        if (!more)
            return refused(others.contains(u'@') ? Fault::Secret : Fault::Hosts);
        for (const QUrl &url : more->urls())
            link.endpoints.add(url);
    }
    link.prefix = parameters.take("prefix");
    link.via = QString::fromUtf8(parameters.take("via"));
    const QByteArray api = parameters.take("api");
    const auto basePath = parsePathPrefix(QString::fromUtf8(parameters.take("base-path")));
    const auto versionPrefix = parsePathPrefix(QString::fromUtf8(parameters.take("version-prefix")));
    if (!parameters.isEmpty() || !basePath || !versionPrefix || (!api.isEmpty() && api != "v2"))
        return refused(Fault::Query);
    link.isV2 = !api.isEmpty();
    link.basePath = *basePath;
    link.versionPrefix = *versionPrefix;
    return link;
}

} // namespace etcdscope
