// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledvalue.h"

#include <QByteArrayList>

namespace etcdscope {

/// Returns texts of `source` into which the member `id` of `target` is copied, the best first: it stands
/// beside the same neighbors if it can. Each text is only a proposal, which the caller has to parse and
/// check. `id` is that of a RuledValue::Part.
[[nodiscard]] QByteArrayList textsWithMember(const RuledValue &source, const RuledValue &target,
                                             const QByteArray &id, const WordPairs &words);

} // namespace etcdscope
