// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/values/content/encoding.h"
#include "core/values/content/valueline.h"

#include <QByteArray>
#include <QStringList>

#include <optional>

namespace etcdscope {

/// The one-line summary of a change for lists: the first field that differs, with its old and new value. If
/// no field differs, the sides show the whole values, beginning shortly before their first difference.
struct ChangeLine
{
    QString field = {};                   ///< "spec.ports[0].port"; empty = the whole value
    std::optional<ValueLine> before = {}; ///< empty = there was no such field or value
    std::optional<ValueLine> after = {};
    int more = 0; ///< how many other fields differ
    /// A field whose secret has changed, because equal masks do not show that. Empty in a text without
    /// fields.
    std::optional<QString> changedSecret = {};
    QStringList otherFields = {}; ///< the names of the first few of `more`

    bool operator==(const ChangeLine &) const = default;
};

/// `before` or `after` is std::nullopt if the key does not exist on that side. Secrets are masked; see
/// secret.h. Call it on a worker.
[[nodiscard]] ChangeLine changeLine(const std::optional<QByteArray> &before,
                                    const std::optional<QByteArray> &after, const Encoding &encoding = {});
/// Like changeLine(), but quick enough for the GUI thread. Returns std::nullopt unless the values are small.
[[nodiscard]] std::optional<ChangeLine> quickChangeLine(const std::optional<QByteArray> &before,
                                                        const std::optional<QByteArray> &after,
                                                        const Encoding &encoding = {});

} // namespace etcdscope
