// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/transfer/ignore/ruledvalue.h"

#include <QByteArrayList>

namespace etcdscope {

/// Returns variants of the text of `source` with the member `id` of `target` inserted. The best variants come
/// first: they put the member beside the same neighbors as in `target`. A variant may be invalid, so the
/// caller must parse and check it. `id` is a RuledValue::Part::id.
[[nodiscard]] QByteArrayList textsWithMember(const RuledValue &source, const RuledValue &target,
                                             const QByteArray &id, const WordPairs &words);

} // namespace etcdscope
