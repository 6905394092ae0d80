// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "ui/widgets/editor/rowtextview.h"

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// Returns the lines of a value with its secrets masked and managedFields folded. Empty if it has no secret.
/// Call it on a worker.
[[nodiscard]] QList<TextRow> maskedValueRows(const QByteArray &value, const Encoding &encoding);

} // namespace etcdscope
