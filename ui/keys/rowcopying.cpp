// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/rowcopying.h"

#include "ui/keyeditor/keyactions.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keys/clipboard/keycopier.h"
#include "ui/text/format.h"

#include <QAction>

namespace etcdscope {

RowCopying::RowCopying(const KeyActions &actions, KeyCopier &copier, const KeyBrowser &browser,
                       std::function<KeyTarget()> current)
    : QObject(&copier)
    , m_browser(browser)
    , m_current(std::move(current))
{
    const auto onCopy = [&](const QAction *action, void (KeyCopier::*copy)(const QByteArrayList &),
                            bool alsoDirectories = false) {
        connect(action, &QAction::triggered, this, [this, &copier, copy, alsoDirectories] {
            if (const QByteArrayList keys = keysToCopy(alsoDirectories); !keys.isEmpty())
                (copier.*copy)(keys);
        });
    };
    onCopy(actions.copyKeyOnly, &KeyCopier::copyKeys, true);
    onCopy(actions.copyValue, &KeyCopier::copyValues);
    onCopy(actions.copyGet, &KeyCopier::copyGet);
    onCopy(actions.copyPut, &KeyCopier::copyPut);
    onCopy(actions.copyRemove, &KeyCopier::copyRemove);
    onCopy(actions.copyJson, &KeyCopier::copyJson);
    onCopy(actions.copyYaml, &KeyCopier::copyYaml);
    onCopy(actions.copyManifest, &KeyCopier::copyManifests);
    onCopy(actions.copyCurl, &KeyCopier::copyCurl);
    onCopy(actions.copyGo, &KeyCopier::copyGo);
    onCopy(actions.copyPython, &KeyCopier::copyPython);
    onCopy(actions.copyHex, &KeyCopier::copyHex);
    onCopy(actions.copyBase64, &KeyCopier::copyBase64);
    onCopy(actions.copyRevision, &KeyCopier::copyRevisions);
}

QString RowCopying::limitText()
{
    return tr("Nothing was copied: the limit is %1 rows").arg(formatNumber(maxRows));
}

/// Says why when there are none.
QByteArrayList RowCopying::keysToCopy(bool alsoDirectories)
{
    if (m_browser.isElsewhere() || m_browser.selectedRows(2).size() <= 1)
        return {m_current().bytes};
    if (m_browser.selection().rows > maxRows) {
        emit refused(limitText());
        return {};
    }
    QByteArrayList keys;
    const auto rows = m_browser.selectedRows(maxRows);
    for (const KeyTarget &row : rows) {
        if (row.isKey() || alsoDirectories)
            keys += row.bytes;
    }
    if (keys.isEmpty())
        emit refused(tr("Nothing was copied: only folders are selected"));
    return keys;
}

} // namespace etcdscope
