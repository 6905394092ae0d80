// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/clipboard/keymimedata.h"

#include "core/edit/keyspace.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keys/clipboard/keycopier.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keytree/keyselection.h"
#include "ui/workspace/transferrequest.h"

#include <utility>
#include <vector>

namespace etcdscope {

std::unique_ptr<KeyMimeData> KeyMimeData::fromSelection(KeyNavigator &navigator, const KeyTarget &tableRow)
{
    auto data = std::make_unique<KeyMimeData>();
    data->source = &navigator;
    SelectedKeys &selected = data->selection =
        tableRow.kind == KeyTarget::Kind::None
            ? navigator.selection()
            : within(selectionOf(tableRow, navigator.keys().index().separator()),
                     navigator.keys().feed().ranges());
    if (selected.rows > KeyCopier::maxRows) {
        emit navigator.statusMessageRequested(KeyCopier::limitText());
        return nullptr;
    }
    QList<KeyTarget> rows = navigator.browser().selectedRows(KeyCopier::maxRows);
    if (selected.isOne()) // a single key may be open without a row in the list
        rows = {selected.only};
    else if (rows.size() < 2)
        rows = {navigator.currentTarget()};
    if (rows.first().kind == KeyTarget::Kind::None)
        return nullptr;
    std::vector<KeyRange> ranges;
    for (const KeyTarget &row : std::as_const(rows)) {
        data->names += row.bytes;
        if (row.isDirectory())
            data->folders += row.bytes;
        for (const BulkPart &part : selectionOf(row, navigator.keys().index().separator()).parts)
            ranges.push_back(part.range);
    }
    // Narrow the selection to the exact rows, or the paste would include keys created between them meanwhile.
    if (selected.rows <= KeySelection::mostExact)
        selected.parts = within(selected, KeyRanges(std::move(ranges))).parts;
    KeyCopier::setNames(*data, data->names);
    data->setData(keysMimeType, "1");
    return data;
}

} // namespace etcdscope
