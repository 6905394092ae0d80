// SPDX-License-Identifier: Apache-2.0
// A directory that holds nothing but one directory shares a line with it: `leases/kube-node-lease/`. The
// inner row stands for the line. The outer directory is open, so that both lines and rows stay those of
// ExpandedRows.
#include "core/models/keytreemodel.h"
#include "ui/keys/tree/keyselection.h"
#include "ui/keys/tree/keytreeview.h"

#include <utility>

namespace etcdscope {

void KeyTreeView::setJoinsDirectories(bool joins)
{
    if (std::exchange(m_joins, joins) == joins || !joins)
        return;
    const QModelIndex top = indexOnLine(lineAt(0));
    const int hidden = m_offset % m_rowHeight;
    for (const DirectoryId directory : m_rows.openBelow(rootDirectory)) {
        if (directory != rootDirectory && mayJoin(m_model.indexOfRow(m_rows.placeOf(directory))))
            m_rows.setJoined(directory, true);
    }
    if (top.isValid())
        setOffset(lineOf(top) * m_rowHeight + hidden);
    scheduleDelayedItemsLayout();
}

/// The row that the user stands on does not go by itself.
bool KeyTreeView::mayJoin(const QModelIndex &index) const
{
    return m_joins && m_model.holdsOneDirectory(index) && !isChosen(index);
}

bool KeyTreeView::isChosen(const QModelIndex &index) const
{
    return index == currentIndex() || m_selection->holds(m_model.rowAt(index));
}

/// Joins closed directories. This moves no line: the inner directory takes the place of the outer one.
void KeyTreeView::joinOnScreen()
{
    for (int line = lineAt(0); m_joins && line <= lastLineOnScreen(); ++line) {
        for (QModelIndex index = indexOnLine(line); !isExpanded(index) && mayJoin(index);
             index = indexOnLine(line))
            setExpanded(index, true);
    }
}

/// Call this when rows came beside the one that shared the line of `directory`. The directory closes, so that
/// it still takes one line, unless the user has opened or chosen what is in it.
void KeyTreeView::separate(const QModelIndex &directory, int formerRow)
{
    const QModelIndex former = innermostOnLine(m_model.index(formerRow, 0, directory));
    if (!isExpanded(former) && !isChosen(former))
        setExpanded(directory, false);
    else if (const int line = lineOf(directory); line >= 0 && line < lineAt(0))
        setOffset(m_offset + m_rowHeight);
}

bool KeyTreeView::sharesLineWithChild(const QModelIndex &index) const
{
    return index.isValid() && m_rows.isJoined(m_model.directoryAt(index));
}

QModelIndex KeyTreeView::outermostOnLine(QModelIndex index) const
{
    for (QModelIndex above = index.parent(); sharesLineWithChild(above); above = above.parent())
        index = above;
    return index;
}

QModelIndex KeyTreeView::innermostOnLine(QModelIndex index) const
{
    while (sharesLineWithChild(index))
        index = m_model.index(0, 0, index);
    return index;
}

QString KeyTreeView::namesBefore(const QModelIndex &index) const
{
    QString names;
    for (QModelIndex above = index.parent(); sharesLineWithChild(above); above = above.parent())
        names.prepend(above.data().toString());
    return names;
}

} // namespace etcdscope
