// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/net/endpoints/endpointset.h"
#include "core/store/members.h"

#include <QList>
#include <QUrl>

#include <vector>

namespace etcdscope {

/// Returns the client URLs that the members advertise and that this computer can probably use, some of
/// `known` included. The URLs have the scheme of `known` and belong to members that were started and are no
/// learners. Loopback URLs are returned only if `known` has one too.
[[nodiscard]] QList<QUrl> clientEndpoints(const std::vector<Member> &members, const EndpointSet &known);

/// Returns the endpoint of a URL that a member advertises. Empty if it has another scheme than `known`, or
/// only works on another computer. A socket needs a full path, and mayOpenSocket().
[[nodiscard]] QUrl clientEndpoint(const QString &advertised, const EndpointSet &known);

} // namespace etcdscope
