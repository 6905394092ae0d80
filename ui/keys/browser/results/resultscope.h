// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/keys/query/language/querytext.h"
#include "ui/keys/tree/selectedkeys.h"
#include "ui/workspace/workspace.h"

#include <QByteArrayList>
#include <QString>

#include <optional>

namespace etcdscope {

class KeySpace;

enum class ResultAction { Export, Watch, CopyTo, Delete, Compare, Restore, CopyNames };

/// Describes the keys that an action on search results, such as Export, applies to. The action runs the query
/// again, so the keys need not be on screen or in memory.
struct ResultScope
{
    QueryText query = {};
    QByteArray prefix = {};       ///< limits the scope to keys with this prefix
    QByteArrayList selected = {}; ///< limits the scope to these keys; empty = all results
    std::optional<qint64> count = {};
    bool isSelection = false; ///< the scope is the selected rows, not all results
    bool hasUnloaded = false; ///< the scope includes keys that are not loaded or listed
    QString refusal = {};     ///< why no action is possible now; empty = actions work

    /// All rows are selected. A result that appears later is not meant, so `selected` names the keys. If they
    /// are too many or not all listed, `revision` says when they were selected.
    bool isAllSelected = false;
    qint64 revision = 0;

    bool operator==(const ResultScope &) const = default;
};

/// Returns the page to open for `action`, which must not be Delete or CopyNames. `revision` 0 = current keys.
[[nodiscard]] Destination resultDestination(ResultAction action, const ResultScope &scope, KeySpace &keys,
                                            qint64 revision = 0);
/// The query of a watch on the results. For selected rows it names their keys.
[[nodiscard]] QueryText watchedQuery(const ResultScope &scope);
/// Returns where Delete and Replace look for the query's matches: the selected keys, or the prefix's ranges.
[[nodiscard]] SelectedKeys searchedKeys(const ResultScope &scope, KeySpace &keys);

} // namespace etcdscope
