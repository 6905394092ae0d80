// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/ui/keys/paintedrows.h"
#include "tests/ui/tours/walksheets.h"

#include <algorithm>

namespace etcdscope::walk {

/// The gestures of the random walk that select rows of the tree. What a command may act on is read from the
/// pixels.
class WalkSelection : public WalkSheets
{
protected:
    /// They give the tree a joined row, a folder with one key, and nested folders.
    static QByteArrayList keysToSelect()
    {
        return {"/j/queue/1", "/j/queue/2", "/t/a", "/t/b", "/t/deep/er/1", "/t/deep/er/2", "/t/one/1"};
    }

    void makeGesture()
    {
        KeyTreeView &tree = view().tree();
        if (tree.lineCount() == 0)
            return;
        const int line = dice.bounded(tree.lineCount());
        const KeyTarget row = tree.targetAt(tree.indexOnLine(line));
        const int way = dice.bounded(10);
        if (way < 2) {
            trace += " Ctrl+A";
            QTest::keyClick(&tree, Qt::Key_A, Qt::ControlModifier);
        } else if (way < 5 && row.isDirectory()) {
            trace += " arrow " + row.bytes;
            clickArrow(tree, line);
        } else {
            trace += (way < 8 ? " Ctrl+click " : " Shift+click ") + row.bytes;
            clickLine(tree, line, way < 8 ? Qt::ControlModifier : Qt::ShiftModifier);
        }
        settle();
    }

    void copyHighlightedNames()
    {
        QByteArrayList rows = highlightedRows(view().tree());
        if (rows.isEmpty() || !run("keys.copyKeyAs"))
            return;
        QByteArrayList copied = QGuiApplication::clipboard()->text().toUtf8().split('\n');
        std::ranges::sort(rows);
        std::ranges::sort(copied);
        if (copied != rows)
            fail("other names than the highlighted ones are copied",
                 copied.join(' ') + " for " + rows.join(' '));
    }

    void deleteHighlightedRows()
    {
        const QByteArrayList rows = highlightedRows(view().tree());
        const QByteArrayList meant = storedKeysOf(highlightedTargets(view().tree()));
        trace += "\n    highlighted " + rows.join(' ');
        if (meant.isEmpty() || !run("keys.delete"))
            return;
        if (shows("deleteQuestion")) {
            if (meant.size() != 1 || !soon([&] { return says("bulkDeleteTitle", meant.first()); }, 2'000))
                fail("another key than the highlighted one is offered for deletion", rows.join(' '));
            return;
        }
        soon([this] { return !shows("bulkDeleteReading"); });
        if (!says("bulkDeleteConfirm", "Anyway") &&
            !says("bulkDeleteConfirm", "Delete " + QByteArray::number(meant.size()) + " Key"))
            fail("Delete counts other keys than the highlighted ones", rows.join(' '));
        if (shows("bulkDeleteTyped"))
            (void)w->type("bulkDeleteTyped", w->view->session().name().toUtf8());
        if (chance(50) || !press("bulkDeleteConfirm"))
            return (void)press("bulkDeleteCancel");
        for (const QByteArray &key : meant)
            promised[key] = std::nullopt;
        answerAll();
        judge(false);
        if (std::ranges::any_of(meant, [this](const QByteArray &key) { return stored.contains(key); }))
            fail("a highlighted key is not deleted", rows.join(' '));
        count("delete a selection");
    }

private:
    /// A highlighted folder stands for all of its keys, unless rows in it are highlighted too. One of them
    /// may be a key with the folder's own name.
    [[nodiscard]] QByteArrayList storedKeysOf(const QList<KeyTarget> &rows) const
    {
        const auto isIn = [](const QByteArray &name, const KeyTarget &folder) {
            return folder.isDirectory() && name.startsWith(folder.bytes);
        };
        QByteArrayList keys;
        for (const KeyTarget &row : rows) {
            if (std::ranges::any_of(
                    rows, [&](const KeyTarget &other) { return other != row && isIn(other.bytes, row); }))
                continue;
            for (const auto &[key, one] : stored) {
                if (key == row.bytes || isIn(key, row))
                    keys += key;
            }
        }
        return keys;
    }
};

} // namespace etcdscope::walk
