// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/v2/client.h"

namespace etcdscope::v2 {

struct ServerVersion
{
    QString server;  ///< "3.4.23"
    QString cluster; ///< "3.4.0"; empty from servers before 2.2, and until the cluster has decided on it

    /// Whether the server's version is `major`.`minor` or later. False when the version cannot be parsed.
    [[nodiscard]] bool isAtLeast(int major, int minor) const;
};

/// Parses the body of /version. Servers before 2.2 answer with plain text.
[[nodiscard]] ServerVersion versionOf(const QByteArray &body);

/// Asks the member in use for /version, which is outside the API and needs no login.
[[nodiscard]] Call<ServerVersion> askVersion(Client &client);

} // namespace etcdscope::v2
