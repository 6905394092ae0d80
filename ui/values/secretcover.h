// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "ui/widgets/rowtextview.h"

#include <QByteArray>
#include <QList>

namespace etcdscope {

/// The lines of a value with masks, and with managedFields folded; none if it has no secret. Call it on a
/// worker.
[[nodiscard]] QList<TextRow> coveredRows(const QByteArray &value, const Encoding &encoding);

} // namespace etcdscope
