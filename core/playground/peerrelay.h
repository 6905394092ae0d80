// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>
#include <QThread>
#include <QUrl>

#include <optional>
#include <utility>

namespace etcdscope {

/// Passes the raft traffic of a Playground from each member's advertised peer URL to the loopback port on
/// which the member listens, and can cut the link between two members. It runs on a thread of its own,
/// because a busy window must not cause an election. Destroying it closes all its ports.
class PeerRelay final
{
    Q_DISABLE_COPY_MOVE(PeerRelay)

public:
    /// The advertised peer URLs of two members.
    using Link = std::pair<QUrl, QUrl>;

    PeerRelay();
    ~PeerRelay();

    /// Listens on 127.0.0.1, at the port of `peerUrl`. Returns false if that port is taken.
    [[nodiscard]] bool addMember(const QUrl &peerUrl, quint16 targetPort);
    /// Closes the connections of this link and refuses new ones, in both directions. Empty = cut nothing.
    void setCut(const std::optional<Link> &link);
    [[nodiscard]] bool isCut() const { return m_isCut; }

private:
    class Connection;
    class Worker;

    QThread m_thread;
    Worker *m_worker; // lives on m_thread, and is deleted when that ends
    bool m_isCut = false;
};

} // namespace etcdscope
