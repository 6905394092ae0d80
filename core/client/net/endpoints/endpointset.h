// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QStringList>
#include <QUrl>

#include <vector>

namespace etcdscope {

/// The endpoints of one cluster, in the order the user gave them, and which endpoint is in use. A plain
/// value: it opens no connection. Callers report whether an endpoint works.
class EndpointSet final
{
public:
    EndpointSet() = default;

    /// Parses one endpoint as typed: `http://host:port`, `https://host:port`, `host:port` or `host`. The
    /// default scheme is http, the default port 2379. An IPv6 address stands in brackets, with its zone if it
    /// needs one: `[fe80::1%eth0]`. A path, a query, user info, another scheme or a port out of range is an
    /// error of kind Local, whose text says what is wrong. For `unix:` and `unixs:`, see
    /// parseSocketAddress().
    [[nodiscard]] static Result<QUrl> parseOne(const QString &text);

    /// Parses any number of endpoints. Each text may be a comma-separated list, as in ETCDCTL_ENDPOINTS.
    /// Duplicates are dropped. An error when one endpoint is wrong, when there is none, and when http and
    /// https are mixed: a cluster must not be asked in clear text because its first member is down.
    [[nodiscard]] static Result<EndpointSet> parse(const QStringList &texts);

    /// Appends an endpoint. Returns false when the set has it already.
    bool add(const QUrl &endpoint);

    /// Removes an endpoint. If it was in use, the next one is used from now on. Precondition: the set has
    /// other endpoints.
    void remove(const QUrl &endpoint);

    /// Returns "host:port" for display and log; the port is always included. For a socket, returns
    /// endpointText() in UTF-8.
    [[nodiscard]] static QByteArray hostAndPort(const QUrl &url);

    [[nodiscard]] bool isEmpty() const { return m_entries.empty(); }
    [[nodiscard]] qsizetype size() const { return qsizetype(m_entries.size()); }
    [[nodiscard]] QList<QUrl> urls() const;

    /// The endpoint in use; an empty URL when the set is empty.
    [[nodiscard]] QUrl current() const;

    /// Notes that `endpoint` failed. current() does not change until next() is called.
    void markFailed(const QUrl &endpoint);

    /// Notes that `endpoint` works again.
    void markWorking(const QUrl &endpoint);

    [[nodiscard]] bool allFailed() const;

    /// Moves on to the next endpoint that has not failed, starting over at the end of the list, and returns
    /// it. When all endpoints have failed, moves on by one and forgets all failures, so that each endpoint is
    /// tried again.
    QUrl next();

    /// Returns all endpoints in the order in which they should be tried: first those that have not failed,
    /// starting with the one in use, then those that have.
    [[nodiscard]] QList<QUrl> inTurn() const;

    /// Notes that `endpoint` works and puts it in use. Does nothing when the set does not contain `endpoint`.
    void use(const QUrl &endpoint);

private:
    struct Entry
    {
        QUrl url;
        bool failed = false;
    };

    void setFailed(const QUrl &endpoint, bool failed);

    std::vector<Entry> m_entries;
    size_t m_current = 0;
};

} // namespace etcdscope
