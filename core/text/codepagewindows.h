// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/text/charset.h"

// Windows has no iconv, so charset.cpp uses these functions there. Their `Charset` must not be Utf8.

namespace etcdscope {

/// Fails at an unassigned code, although Windows would decode it as a control or private-use character.
[[nodiscard]] Recoded decodeCodePage(QByteArrayView bytes, Charset from);
/// `utf8` must be valid. The caller decodes the result again, to check that no character was replaced.
[[nodiscard]] Recoded encodeCodePage(QByteArrayView utf8, Charset to);

} // namespace etcdscope
