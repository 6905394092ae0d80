// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/integration/sessionfixture.h"
#include "tests/integration/v2fixture.h"

#include <map>

namespace etcdscope {

/// `transport` is "gRPC", "gateway" or "v2".
[[nodiscard]] inline SessionSettings settingsOver(const QString &transport, const QUrl &url)
{
    SessionSettings settings = settingsFor({url});
    settings.api = transport == u"v2" ? Profile::ApiChoice::V2 : Profile::ApiChoice::V3;
    settings.transport = transport == u"gateway" ? Transport::Gateway : Transport::Grpc;
    return settings;
}

/// The transports that the installed etcd has.
[[nodiscard]] inline QList<const char *> availableTransports()
{
    return EtcdServer::hasV2() ? QList<const char *>{"gRPC", "gateway", "v2"}
                               : QList<const char *>{"gRPC", "gateway"};
}

/// The keys below "/" with their values, read without any code of the program. Directories are left out.
[[nodiscard]] inline std::map<QByteArray, QByteArray> clusterContents(const EtcdServer &server, bool isV2)
{
    std::map<QByteArray, QByteArray> keys;
    if (!isV2) {
        const QByteArrayList lines = server.etcdctl({"get", "--prefix", "/"}).split('\n');
        for (qsizetype i = 0; i + 1 < lines.size(); i += 2)
            keys[lines[i]] = lines[i + 1];
        return keys;
    }
    V2Fixture reader;
    reader.open({server.url()});
    QJsonArray nodes{reader.rawJson("GET", "/?recursive=true&quorum=true").value(u"node")};
    while (!nodes.isEmpty()) {
        const QJsonObject node = nodes.takeAt(nodes.size() - 1).toObject();
        for (const auto &child : node[u"nodes"].toArray())
            nodes += child;
        if (node.contains(u"value"))
            keys[node[u"key"].toString().toUtf8()] = node[u"value"].toString().toUtf8();
    }
    return keys;
}

} // namespace etcdscope
