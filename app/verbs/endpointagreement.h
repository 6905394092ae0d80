// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/call.h"
#include "core/cluster/endpointview.h"

#include <QObject>
#include <QSet>
#include <QUrl>

#include <map>

namespace etcdscope {

class Console;
class Link;

/// Asks all endpoints of a subcommand while it does its work, and warns on stderr if they are not one
/// cluster.
class EndpointAgreement final : public QObject
{
    Q_OBJECT
    Q_DISABLE_COPY_MOVE(EndpointAgreement)

public:
    /// Both are borrowed. `connectTime` is how many milliseconds the endpoint in use took to answer.
    EndpointAgreement(Link &link, Console &console, qint64 connectTime);

    /// All endpoints have answered, or have had about as much time as a working one needs.
    [[nodiscard]] bool isDone() const { return m_isDone; }

signals:
    void done();

private:
    [[nodiscard]] Call<void> ask(const QUrl &endpoint, bool isRepeated = false);
    [[nodiscard]] Call<void> askForTwin(const QUrl &endpoint, qint64 raftIndex);
    void compare();
    void warn(const QUrl &endpoint);
    void finish();

    Link &m_link;
    Console &m_console;
    std::map<QUrl, EndpointView> m_views;
    MemberStatus m_first; // of the endpoint in use
    QSet<QUrl> m_warned;
    Call<void> m_asking;
    bool m_isDone = false;
};

} // namespace etcdscope
