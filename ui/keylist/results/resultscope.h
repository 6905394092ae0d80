// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/query/querytext.h"
#include "ui/keytree/selectedkeys.h"
#include "ui/workspace/workspace.h"

#include <QByteArrayList>
#include <QString>

#include <optional>

namespace etcdscope {

class KeySpace;

enum class ResultAction { Export, Watch, CopyTo, Delete, Compare, Restore, CopyNames };

/// The keys that an action on the results of a search means. Whoever acts finds them again by the query, so
/// they need not be on screen or in memory.
struct ResultScope
{
    QueryText query = {};
    QByteArray prefix = {};           ///< only keys that begin with it
    QByteArrayList selected = {};     ///< only these keys; empty = all results
    std::optional<qint64> count = {}; ///< std::nullopt = not known
    bool isSelection = false;         ///< `count` is that of the selected rows
    bool hasUnloaded = false;         ///< only the loaded keys are listed, but all are meant
    QString refusal = {};             ///< why no action can take them now

    bool operator==(const ResultScope &) const = default;
};

/// Where an action leads, unless it is Delete or CopyNames. `revision` 0 = the present.
[[nodiscard]] Destination resultDestination(ResultAction action, const ResultScope &scope, KeySpace &keys,
                                            qint64 revision = 0);
/// The query of a watch on the results. For selected rows it names their keys.
[[nodiscard]] QueryText watchedQuery(const ResultScope &scope);
/// Where Delete looks for the keys that match ResultScope::query.
[[nodiscard]] SelectedKeys searchedKeys(const ResultScope &scope, KeySpace &keys);

} // namespace etcdscope
