// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/edit/writes/bulk/bulkscope.h"
#include "core/keys/search/rowfilter.h"
#include "core/store/keyranges.h"
#include "ui/keys/tree/keytarget.h"

#include <QList>

#include <memory>
#include <vector>

namespace etcdscope {

class CopiedKeys;
class KeyTreeView;

/// The rows that are selected, as ranges of keys. Rows that only the stage has are left out.
struct SelectedKeys
{
    std::vector<BulkPart> parts;
    qint64 rows = 0;
    KeyTarget only; ///< the one row, when it is one
    /// What the list is limited to, when keys below the rows, or between them, lie outside: `parts` are only
    /// what lies inside.
    KeyRanges limit = {};
    /// For deleting the originals of a move: only these keys of `parts` are meant.
    std::shared_ptr<const CopiedKeys> copied = {};
    /// A part can span neighbouring rows. Other keys that appear in it are not selected.
    RowFilter filter = {};

    [[nodiscard]] bool isEmpty() const { return rows == 0; }
    [[nodiscard]] bool isOne() const { return rows == 1; }
    /// Exactly the selected keys and folders, unless `filter` has a revision.
    [[nodiscard]] KeyRanges ranges() const;
    /// The innermost folder that contains all rows. Requires `parts`.
    [[nodiscard]] QByteArray commonParent(char separator) const;
};

/// The keys of the highlighted rows, for every command. A folder of which only some rows are highlighted adds
/// no keys, but these rows keep its name in their path when they are moved. `revision` is the one that the
/// tree shows. Beyond RowFilter::maxRows, the cost depends on the ranges, not on the rows in them.
[[nodiscard]] SelectedKeys selectionOf(const KeyTreeView &tree, char separator, qint64 revision);
/// The number of highlighted rows, with those that only the stage has.
[[nodiscard]] qint64 highlightedRowCount(const KeyTreeView &tree);
/// The same rows of a list that shows no more than `ranges`. A key that was chosen by itself always stays.
[[nodiscard]] SelectedKeys within(SelectedKeys selection, const KeyRanges &ranges);
/// The selected rows one by one, in the order of their keys; no more than `most`.
[[nodiscard]] QList<KeyTarget> rowsOf(const KeyTreeView &tree, int most);
/// Of the one row a list stands on.
[[nodiscard]] SelectedKeys selectionOf(const KeyTarget &target, char separator);
/// The suggested name for a copy beside the original: "/a/b-copy/" for "/a/b/".
[[nodiscard]] QByteArray duplicateName(const KeyTarget &original, char separator);

} // namespace etcdscope
