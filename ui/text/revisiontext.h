// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace etcdscope {

/// "revision 48,213" and "index 17", for a sentence or a fact. A column or an axis that is named already
/// shows only formatNumber(). positionText() chooses between the two for a store.
[[nodiscard]] QString revisionText(qint64 revision);
[[nodiscard]] QString indexText(qint64 index);
/// revisionText() for a text that subcommands print too, where it is "r 48,213". See Audience.
[[nodiscard]] QString sharedRevisionText(qint64 revision);

} // namespace etcdscope
