// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/encoding.h"
#include "core/values/valueline.h"

#include <QByteArray>
#include <QString>

#include <optional>

namespace etcdscope {

/// A change of a value as every list shows it: the first field that differs, with both of its values. Without
/// such a field, the sides are the lines of the whole values, from shortly before their first difference.
struct ChangeLine
{
    QString field = {};                   ///< "spec.ports[0].port"; empty = the whole value
    std::optional<ValueLine> before = {}; ///< empty = there was no such field or value
    std::optional<ValueLine> after = {};
    int more = 0; ///< how many other fields differ

    bool operator==(const ChangeLine &) const = default;
};

/// A side is empty if the key does not exist there. The field is the first of changedFields(). Secrets are
/// masked, see secret.h. Call it on a worker.
[[nodiscard]] ChangeLine changeLine(const std::optional<QByteArray> &before,
                                    const std::optional<QByteArray> &after, const Encoding &encoding = {});
/// Returns the same line if the values are small, and otherwise std::nullopt.
[[nodiscard]] std::optional<ChangeLine> quickChangeLine(const std::optional<QByteArray> &before,
                                                        const std::optional<QByteArray> &after,
                                                        const Encoding &encoding = {});

} // namespace etcdscope
