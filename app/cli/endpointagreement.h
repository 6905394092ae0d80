// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/async/call.h"
#include "core/cluster/health/endpointview.h"

#include <QObject>
#include <QUrl>

#include <map>

namespace etcdscope {

class Console;
class Link;

/// Probes all endpoints for a subcommand, and ends it with an error if they are different clusters.
class EndpointAgreement final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EndpointAgreement)

public:
    /// `connectTime` is how many milliseconds the current endpoint took to answer.
    EndpointAgreement(Link &link, Console &console, qint64 connectTime);

    /// Whether all endpoints have answered, or the short time limit for their answers has passed.
    /// It stays false after an error.
    [[nodiscard]] bool isEndpointCheckFinished() const { return m_isDone; }

signals:
    void endpointCheckFinished();

private:
    [[nodiscard]] Call<void> probeEndpoint(const QUrl &endpoint, bool isRepeated = false);
    [[nodiscard]] Call<void> checkSameServer(const QUrl &endpoint, qint64 raftIndex);
    void signInAtSilentEndpoints();
    void compareEndpoints();
    void refuseEndpoint(const QUrl &endpoint, bool isCertain = true);
    void finishEndpointCheck();

    Link &m_link;
    Console &m_console;
    std::map<QUrl, EndpointView> m_views;
    MemberStatus m_first; // the first status of the current endpoint
    Call<void> m_asking;
    Call<void> m_signingIn;
    bool m_isDone = false;
    bool m_hasFailed = false;
};

} // namespace etcdscope
