// SPDX-License-Identifier: Apache-2.0
#include "ui/window/frame/linkprompt.h"

#include "core/base/printable.h"

namespace etcdscope {

namespace {

constexpr int longestName = 200; // characters

QString shortened(const QByteArray &bytes)
{
    const QString text = printable(bytes);
    return text.size() <= longestName ? text : text.left(120) + QChar(u'…') + text.right(70);
}

} // namespace

void LinkPrompt::show(QWidget &window, const EtcdLink &link, const QString &production,
                      const std::function<void()> &open, QList<Answer> saved)
{
    QStringList hosts;
    const auto urls = link.endpoints.urls();
    for (const QUrl &url : urls)
        hosts += QString::fromLatin1(EndpointSet::hostAndPort(url));
    QStringList lines{tr("Hosts: %1").arg(hosts.join(QStringLiteral(", "))),
                      link.isSecure() ? tr("Encrypted: yes, with TLS")
                                      : tr("Encrypted: no, others on the network can read everything")};
    if (!link.via.isEmpty())
        lines += tr("Tunnel: %1").arg(shortened(link.via.toUtf8()));
    if (const QString path = link.basePath + link.versionPrefix; !path.isEmpty())
        lines += tr("Path: %1").arg(shortened(path.toUtf8()));
    if (link.key)
        lines += tr("Key: %1").arg(shortened(*link.key));
    else if (!link.prefix.isEmpty())
        lines += tr("Keys starting with: %1").arg(shortened(link.prefix));
    if (!production.isEmpty())
        lines += tr("Production: yes, same cluster as the connection “%1”").arg(production);
    lines += QString();
    if (!saved.isEmpty())
        lines += tr("You have a saved connection to this address. It opens with its own login and settings.");
    else if (link.via.isEmpty())
        lines += tr("The session opens read-only.");
    else
        lines += tr("To open this link, first save a connection with this tunnel and address.");
    if (link.via.isEmpty())
        saved += {tr("Open Read-Only"), "linkOpen", open,
                  saved.isEmpty() ? ButtonRole::Main : ButtonRole::Ordinary};
    ask(window, {.name = "linkPrompt",
                 .title = tr("Open this cluster from a link?"),
                 .text = lines.join(QLatin1Char('\n')),
                 .answers = saved,
                 .cancel = {.name = "linkCancel"}});
}

QString LinkPrompt::refusal(EtcdLink::Fault fault)
{
    using Fault = EtcdLink::Fault;
    switch (fault) {
    case Fault::Scheme:
        return tr("The link must start with etcd:// or etcds://, for example etcd://10.0.0.4:2379/key.");
    case Fault::TooLong:
        return tr("The link has more than the limit of 65,536 characters.");
    case Fault::Secret:
        return tr("Links must not contain a user or password. Remove everything before “@”. Etcdscope asks "
                  "for them if needed.");
    case Fault::Hosts:
        return tr("The link has no valid host. Example: etcd://10.0.0.4:2379/key. Separate several hosts "
                  "with commas.");
    case Fault::Fragment:
        return tr("The link must not contain “#”. If it belongs to the key, write %23.");
    case Fault::Encoding:
        return tr(
            "The link contains “%” without two hexadecimal digits. If it belongs to the key, write %25.");
    case Fault::Query:
        return tr(
            "The link has an unknown or invalid parameter after “?”. If “?” belongs to the key, write %3F.");
    case Fault::KeyAndPrefix:
        return tr("The link has both a key and a prefix. Remove one of them.");
    }
    Q_UNREACHABLE();
    return {};
}

} // namespace etcdscope
