// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/keymimedata.h"

#include "core/edit/keyspace.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keys/clipboard/keycopier.h"
#include "ui/keys/keyspaceview.h"
#include "ui/keys/rowcopying.h"
#include "ui/keytree/keyselection.h"
#include "ui/workspace/transferrequest.h"

namespace etcdscope {

std::unique_ptr<KeyMimeData> KeyMimeData::fromSelection(KeySpaceView &view)
{
    auto data = std::make_unique<KeyMimeData>();
    data->source = &view;
    SelectedKeys &selected = data->selection = view.selection();
    if (selected.rows > RowCopying::maxRows) {
        emit view.messageRequested(RowCopying::limitText());
        return nullptr;
    }
    QList<KeyTarget> rows = view.browser().selectedRows(RowCopying::maxRows);
    if (selected.isOne()) // may be an open key that has no row
        rows = {selected.only};
    else if (rows.size() < 2)
        rows = {view.currentTarget()};
    if (rows.first().kind == KeyTarget::Kind::None)
        return nullptr;
    SelectedKeys exact;
    for (const KeyTarget &row : std::as_const(rows)) {
        data->names += row.bytes;
        if (row.isDirectory())
            data->folders += row.bytes;
        for (const BulkPart &part : selectionOf(row, view.keys().index().separator()).parts)
            exact.parts.push_back(part);
    }
    // A range of rows would also take the keys that are created between them before the paste.
    if (selected.rows <= KeySelection::mostExact)
        selected.parts = within(exact, view.keys().feed().ranges()).parts;
    KeyCopier::setNames(*data, data->names);
    data->setData(keysMimeType, "1");
    return data;
}

} // namespace etcdscope
