// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/v2/client.h"

#include <memory>

namespace etcdscope::v2 {

struct ServerVersion
{
    QString server;  ///< "3.4.23"
    QString cluster; ///< "3.4.0"; empty from servers before 2.2, and until the cluster has decided on it

    /// Whether the server's version is `major`.`minor` or later. False when the version cannot be parsed.
    [[nodiscard]] bool isAtLeast(int major, int minor) const;
};

/// What a member tells anybody about itself, outside the API: /version.
class ServerApi final
{
public:
    explicit ServerApi(std::shared_ptr<Client> client)
        : m_client(std::move(client))
    {
    }

    /// Asks the member at `endpoint`; empty = the endpoint in use.
    [[nodiscard]] Call<ServerVersion> version(const QUrl &endpoint = {}) const;

    /// Parses the body of /version. Servers before 2.2 answer with plain text.
    [[nodiscard]] static ServerVersion versionOf(const QByteArray &body);

private:
    std::shared_ptr<Client> m_client;
};

} // namespace etcdscope::v2
