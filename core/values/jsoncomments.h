// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace etcdscope {

/// Replaces the comments of a JSON text with spaces, so that all offsets and line numbers stay. With
/// `removesCommas`, it also replaces a comma before a closing bracket. An unclosed comment stays.
[[nodiscard]] QByteArray withoutJsonComments(QByteArray text, bool removesCommas = true);

} // namespace etcdscope
