// SPDX-License-Identifier: Apache-2.0
#include "core/client/net/endpoints/endpointcandidates.h"

#include "core/client/net/endpoints/endpointset.h"
#include "core/client/net/endpoints/unixendpoint.h"

#include <QRegularExpression>

namespace etcdscope {

QList<QUrl> olderEndpoints(const QStringList &texts)
{
    static const QRegularExpression withPort(QStringLiteral(":[0-9]+/?$"));
    constexpr int OlderPort = 4001;
    Result<EndpointSet> known = EndpointSet::parse(texts);
    if (!known)
        return {};
    QList<QUrl> older;
    for (const QString &text : texts.join(u',').split(u',')) {
        QUrl url = *EndpointSet::parseOne(text);
        if (isSocket(url) || text.trimmed().contains(withPort))
            continue;
        url.setPort(OlderPort);
        if (known->add(url))
            older << url;
    }
    return older;
}

} // namespace etcdscope
