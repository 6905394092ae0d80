// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/net/callpolicy.h"
#include "core/rpc/channel.h"

#include <QByteArray>

/// Used by the requests of both transports.
namespace etcdscope {

[[nodiscard]] CallInfo callInfo(const Method &method, const CallOptions &options);

[[nodiscard]] QByteArray userAgent();

/// Whether the server is told the deadline. It counts the whole time, and would end a long transfer.
[[nodiscard]] bool tellsDeadline(const Method &method, const CallOptions &options, const LinkSpeed &link);

/// Formats a deadline in milliseconds for gRPC: at most eight digits and a unit (gRPC over HTTP/2,
/// "Timeout").
[[nodiscard]] QByteArray grpcTimeout(int milliseconds);

} // namespace etcdscope
