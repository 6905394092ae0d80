// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/client/rpc/channel.h"

#include <QByteArrayList>

#include <string>

namespace etcdscope {

/// Asks for the cluster ID over `options.pinned`. If the user may not ask for the status, it counts
/// `options.key` instead. Answers 0 if the server refuses both, or has no ID.
[[nodiscard]] Call<quint64> askClusterId(Channel &channel, const CallOptions &options);

/// The keys that a request may change, given its wire bytes. A range is named by its first key.
[[nodiscard]] QByteArrayList writtenKeys(const Method &method, const std::string &request);

} // namespace etcdscope
