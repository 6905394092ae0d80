// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/formats/protobuf.h"

#include <QByteArray>

#include <functional>

namespace etcdscope {

/// Whether a message type represents one value, such as a time. It is salvaged completely or not at all.
using OneValueTest = std::function<bool(const MessageType &)>;

/// Salvages the readable fields of a damaged protobuf `message`, also in nested messages, and encodes them
/// again. It drops a truncated string, and everything after an invalid byte in the same message.
[[nodiscard]] QByteArray readableFieldsOf(const QByteArray &message, const MessageType &type,
                                          const OneValueTest &isOneValue, const DecodingLimits &limits);

} // namespace etcdscope
