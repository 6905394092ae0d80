// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "ui/keys/tree/keytreeview.h"

#include <QByteArrayList>
#include <QImage>
#include <QPixmap>
#include <QTest>

namespace etcdscope {

/// Returns the keys and folders whose lines have the colour of a selection on screen, from the top. It does
/// not ask the selection model.
inline QList<KeyTarget> highlightedTargets(KeyTreeView &tree)
{
    QList<KeyTarget> rows;
    tree.doItemsLayout();
    for (int line = 0; line < tree.lineCount(); ++line) {
        tree.scrollTo(tree.indexOnLine(line));
        const QModelIndex row = tree.indexOnLine(line);
        const QRect name = tree.visualRect(row);
        const QColor colour =
            tree.viewport()->grab({name.center().x(), name.top() + 2, 1, 1}).toImage().pixelColor(0, 0);
        if (colour.rgb() == tree.palette().color(QPalette::Active, QPalette::Highlight).rgb() ||
            colour.rgb() == tree.palette().color(QPalette::Inactive, QPalette::Highlight).rgb())
            rows += tree.targetAt(row);
    }
    return rows;
}

/// Returns the names of highlightedTargets().
inline QByteArrayList highlightedRows(KeyTreeView &tree)
{
    QByteArrayList names;
    for (const KeyTarget &row : highlightedTargets(tree))
        names += row.bytes;
    return names;
}

inline void clickLine(KeyTreeView &tree, int line, Qt::KeyboardModifiers modifiers)
{
    tree.scrollTo(tree.indexOnLine(line));
    QTest::mouseClick(tree.viewport(), Qt::LeftButton, modifiers,
                      tree.visualRect(tree.indexOnLine(line)).center());
    // Otherwise Qt believes that the key is still down, and extends the next selection that a test sets.
    if (modifiers != Qt::NoModifier)
        QTest::keyRelease(&tree, modifiers & Qt::ShiftModifier ? Qt::Key_Shift : Qt::Key_Control);
}

/// Clicks the arrow that opens and closes the folder on this line.
inline void clickArrow(KeyTreeView &tree, int line)
{
    tree.scrollTo(tree.indexOnLine(line));
    const QRect name = tree.visualRect(tree.indexOnLine(line));
    QTest::mouseClick(tree.viewport(), Qt::LeftButton, {}, {name.left() - 8, name.center().y()});
}

} // namespace etcdscope
