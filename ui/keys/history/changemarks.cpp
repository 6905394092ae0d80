// SPDX-License-Identifier: Apache-2.0
#include "ui/keys/history/changemarks.h"

#include "core/keys/feed/livefeed.h"
#include "core/models/keytreemodel.h"
#include "ui/keys/history/restoremodel.h"
#include "ui/keys/tree/keytreeview.h"

namespace etcdscope {

ChangeMarks::ChangeMarks(KeyTreeView &tree, const LiveFeed &feed, QWidget *parent)
    : NoteLine(Glyph::History, QStringLiteral("changeMarks"), parent)
    , m_tree(tree)
{
    connect(&feed, &LiveFeed::historyReplaced, this, [this] { setChanges({}, {}); });
    connect(this, &NoteLine::linkClicked, this, [this] {
        m_tree.setFocus(Qt::OtherFocusReason);
        setChanges({}, {});
    });
}

void ChangeMarks::setChanges(const QList<PastChange> &changes, const QString &meaning)
{
    const auto markOf = [changes](const QByteArray &key, bool isFolder) {
        if (!isFolder) {
            const PastChange *const change = changeOf(changes, key);
            return change ? RestoreModel::markOf(*change) : QString();
        }
        const qsizetype count = changesBelow(changes, key);
        return count == 0 ? QString() : tr("%Ln change(s)", nullptr, int(count));
    };
    if (changes.isEmpty())
        m_tree.keys().setMarks({});
    else
        m_tree.keys().setMarks(markOf);
    m_tree.viewport()->update();
    setText(changes.isEmpty() ? QString() : meaning, tr("Clear Marks"));
}

} // namespace etcdscope
