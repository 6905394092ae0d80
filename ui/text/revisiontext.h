// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// "revision 48,213" for v3, and "index 17" for v2. positionText() picks the right one for a store.
[[nodiscard]] QString revisionText(qint64 revision);
[[nodiscard]] QString indexText(qint64 index);

} // namespace etcdscope
