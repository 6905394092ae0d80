// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/page/clipboard/keymimedata.h"

#include "core/edit/writes/keyspace.h"
#include "ui/keys/page/clipboard/keycopier.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/workspace/transferrequest.h"

namespace etcdscope {

std::unique_ptr<KeyMimeData> KeyMimeData::fromSelection(KeyNavigator &navigator)
{
    auto data = std::make_unique<KeyMimeData>();
    data->source = &navigator;
    const CommandTarget target(navigator);
    const SelectedKeys &selected = data->selection = target.keys();
    if (selected.rows > KeyCopier::maxRows) {
        emit navigator.statusMessageRequested(KeyCopier::limitText());
        return nullptr;
    }
    const QList<KeyTarget> rows =
        selected.isOne() && !target.hasSeveral() ? QList{selected.only} : target.rows(KeyCopier::maxRows);
    if (rows.isEmpty())
        return nullptr;
    for (const KeyTarget &row : rows) {
        data->names += row.bytes;
        if (row.isDirectory())
            data->folders += row.bytes;
    }
    KeyCopier::setNames(*data, data->names);
    data->setData(keysMimeType, "1");
    return data;
}

} // namespace etcdscope
