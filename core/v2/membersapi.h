// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/v2/client.h"

#include <QStringList>

#include <memory>
#include <vector>

class QJsonObject;

namespace etcdscope::v2 {

struct Member
{
    QByteArray id; ///< hexadecimal, at most 16 digits, as etcd writes it
    QString name;  ///< empty until the member was started
    QStringList peerUrls;
    QStringList clientUrls; ///< empty until the member was started
};

/// Members of the cluster: /v2/members. While authentication is on, anybody may read, and
/// changes need root. https://etcd.io/docs/v2.3/members_api/
class MembersApi final
{
public:
    explicit MembersApi(std::shared_ptr<Client> client)
        : m_client(std::move(client))
    {
    }

    /// An empty `endpoint` means the one in use.
    [[nodiscard]] Call<std::vector<Member>> list(const QUrl &endpoint = {}) const;
    /// Unavailable while there is no leader. For a second or two after a leader has died, the answer may
    /// still name it.
    [[nodiscard]] Call<Member> leader() const;

    /// AlreadyExists when another member has one of the URLs. After a timeout, the member may have been added
    /// or not.
    [[nodiscard]] Call<Member> add(const QStringList &peerUrls) const;
    [[nodiscard]] Call<void> change(const QByteArray &id, const QStringList &peerUrls) const;
    /// NotFound also when the member was removed earlier (HTTP 410).
    [[nodiscard]] Call<void> remove(const QByteArray &id) const;

    [[nodiscard]] static Member memberOf(const QJsonObject &object);

private:
    std::shared_ptr<Client> m_client;
};

} // namespace etcdscope::v2
