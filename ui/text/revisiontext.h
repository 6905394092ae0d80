// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// "revision 48,213" and "index 17". A column or axis whose title already says "Revision" uses formatNumber()
/// instead. positionText() picks the right one of the two for a store.
[[nodiscard]] QString revisionText(qint64 revision);
[[nodiscard]] QString indexText(qint64 index);
/// Like revisionText() in the window, but "r 48,213" in the output of a subcommand. See Audience.
[[nodiscard]] QString sharedRevisionText(qint64 revision);

} // namespace etcdscope
