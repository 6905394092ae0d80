// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/formats/protobuf.h"

#include <QByteArray>

#include <functional>

namespace etcdscope {

/// Whether a message stands for a single value, such as a time. It is kept whole or not at all.
using OneValueTest = std::function<bool(const MessageType &)>;

/// Returns a message of `type` with the fields of a damaged one that can still be read. A message inside it
/// keeps its readable fields. A text that is cut is left out, and so is all that follows a wrong byte in the
/// same message.
[[nodiscard]] QByteArray readableFieldsOf(const QByteArray &message, const MessageType &type,
                                          const OneValueTest &isOneValue, const DecodingLimits &limits);

} // namespace etcdscope
