// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/keytreemodel.h"
#include "tests/ui/tours/walkselection.h"
#include "ui/keys/browser/keybrowser.h"
#include "ui/keys/browser/search/searchbar.h"
#include "ui/keys/page/parts/commandtarget.h"
#include "ui/keys/page/parts/keynavigator.h"
#include "ui/keys/tree/keytreeview.h"
#include "ui/widgets/keylabel.h"
#include "ui/widgets/lists/groupedlist.h"
#include "ui/workspace/tablocation.h"

#include <QHeaderView>

#include <algorithm>
#include <array>

namespace etcdscope::walk {

/// The steps of the random walk that only go somewhere, and the rule that commands act on what is shown.
class WalkLocations : public WalkSelection
{
protected:
    /// What is shown is read from the title of the panel, and from the pixels of the tree.
    void checkTarget()
    {
        if (!view().isVisible() || shows("sheetLayer"))
            return;
        const auto target = [this] { return view().currentTarget().bytes; };
        // Both are read at the same moment: a table with the focus selects its first row when that arrives.
        const auto isShown = [&] {
            const QByteArrayList rows = highlightedTableRows();
            return rows.isEmpty() ? title().isEmpty() || title() == target() : rows.contains(target());
        };
        if (!soon(isShown, 2'000))
            fail("commands act on another key than the panel shows", target() + " for " + title());
        if (!highlightedTableRows().isEmpty())
            return;
        const SelectedKeys selected = CommandTarget(view().navigator()).keys();
        if (!title().isEmpty() && !selected.isEmpty() && selected.only.bytes != title())
            fail("commands act on other rows than the panel shows", title());
        const QByteArrayList rows =
            view().tree().isVisible() ? highlightedRows(view().tree()) : QByteArrayList();
        if (rows.size() != 1 || !selected.isOne() || rows.first() == selected.only.bytes)
            return;
        // Deleted rows fade one by one, and the last of a selection keeps its highlight until it is gone.
        const KeyTreeView &tree = view().tree();
        const QModelIndex key = tree.keys().indexOf(rows.first());
        const bool isFading =
            tree.targetAt(key.isValid() ? key : tree.keys().indexOfDirectory(rows.first())).isGoing;
        if (!isFading || title().isEmpty())
            fail("commands act on another key than the tree highlights", target() + " for " + rows.first());
    }

    void search(const QByteArray &key)
    {
        const std::array<QByteArray, 3> texts{key.sliced(1), "/?/*", key.last(1) + " w/"};
        const QByteArray &text = texts[dice.bounded(3)];
        trace += " search " + text;
        run("view.keys");
        view().navigator().turnToList().focusFilter();
        if (!w->type("keyFilter", text) || !soon([this] { return hasResults(); }, 300))
            return;
        QAbstractItemView &list = *visible<QAbstractItemView>("searchResults");
        if (!view().browser().isAncestorOf(&list))
            return; // the keys of an earlier revision have a search of their own
        const int way = dice.bounded(3);
        if (way == 0) {
            pressKey(Qt::Key_Return);
            count("open a result");
        } else if (way == 1) {
            clickResult(list, {});
        } else {
            pressKey(Qt::Key_Down);
            clickResult(list, Qt::ShiftModifier);
            count("select results");
        }
        settle();
        if (!view().browser().search().isActive())
            fail("opening a result ends the search", text);
        checkTarget();
        if (list.isVisible())
            copyHighlightedResults(list);
        if (chance(50))
            goBackAndForth(key);
        else if (chance(70))
            clearSearch();
    }

    /// Turns to another page, where the key of the hidden Keys page must be out of reach, and goes back.
    void visitPage(const QByteArray &)
    {
        const Location from = location();
        const QByteArray page = std::array{"view.changes", "view.transfer"}[dice.bounded(2)];
        if (!run(page))
            return;
        settle();
        const auto *const staged = visible<GroupedList>("stageList");
        const QByteArrayList rows = staged ? staged->selectedIds() : QByteArrayList();
        QGuiApplication::clipboard()->clear();
        if (runFromPalette(QStringLiteral("Copy As: Key")) != !rows.isEmpty() ||
            QGuiApplication::clipboard()->text().toUtf8() != rows.join('\n'))
            fail("the palette acts on another key than the page highlights", rows.join(' '));
        QGuiApplication::clipboard()->clear();
        if (run("keys.save") || run("keys.revert"))
            fail("a command acts on the editor of a hidden page", page);
        count("visit a page");
        if (location().page != from.page && (!run("go.back") || !location().isSamePlace(from)))
            fail("Back does not return from another page", page);
    }

    /// Types the whole name of a command, and presses Enter if the palette has it as available.
    bool runFromPalette(const QString &name)
    {
        trace += " palette " + name.toUtf8();
        w->window.findChild<QAction *>(QStringLiteral("help.palette"))->trigger();
        auto *const field = visible<QLineEdit>("palette.field");
        field->setText(name);
        const auto *const list = visible<QAbstractItemView>("palette.list");
        const QString chosen = list ? list->currentIndex().data().toString().remove(u'…') : QString();
        const bool isOffered = chosen == name;
        QTest::keyClick(field, isOffered ? Qt::Key_Return : Qt::Key_Escape);
        return isOffered;
    }

    void goBackAndForth(const QByteArray &)
    {
        if (chance(70))
            run("view.keys");
        for (int left = 1 + dice.bounded(4); left > 0; --left) {
            const QByteArray id = chance(60) ? "go.back" : chance(60) ? "go.forward" : "keys.parent";
            const Location from = location();
            const bool wasCovered = from.isCovered;
            if (!run(id))
                continue;
            settle();
            checkTarget();
            if (id != "go.back" || wasCovered)
                continue;
            count("go back");
            if (location().isSamePlace(from))
                fail("Back leads to the same place", from.name);
            if (!from.isEmpty() && chance(50) && (!run("go.forward") || !location().isSamePlace(from)))
                fail("Forward does not undo Back", from.name);
        }
    }

    void sortFolder(const QByteArray &key)
    {
        run("view.keys");
        view().goToKey(key);
        const QHeaderView *const header = view().navigator().turnToList().tree().header();
        settle();
        if (!header->isVisible() || view().currentTarget().bytes.isEmpty())
            return;
        QTest::mouseClick(header->viewport(), Qt::LeftButton, {},
                          {chance(50) ? 40 : header->length() - 20, 5});
        const bool isRefused = says("status.note", "cannot be sorted") && view().currentTarget().bytes == key;
        if (!isRefused && !soon([this] { return title() == "/w/"; }, 2'000))
            fail("a header of the tree does not lead to the folder", title());
        if (stored.contains(key) && shows("tableRows") &&
            !soon([&] { return view().currentTarget().bytes == key; }, 10'000))
            fail("sorting selects another key", view().currentTarget().bytes + " for " + key);
        count("sort");
    }

    /// Switches between a whole screen and half of one. In the half, it clicks the key.
    void resizeWindow(const QByteArray &key)
    {
        const bool halves = w->window.width() > 683;
        w->window.resize(halves ? 683 : 1'280, 768);
        if (!halves || key.isEmpty())
            return;
        run("view.keys");
        view().goToKey(key);
        KeyTreeView &tree = view().navigator().turnToList().tree();
        settle();
        if (!tree.isVisible() || !tree.reveal(key))
            return;
        clickLine(tree, tree.lineOf(tree.currentIndex()), {});
        if (title() != key)
            fail("a click in half a screen does not show the key", key);
        count("click in half a screen");
    }

private:
    [[nodiscard]] Location location() const { return w->view->location().current(); }

    void clearSearch()
    {
        const QByteArray open = view().current().key();
        trace += " clear the search";
        view().navigator().turnToList().search().clear();
        settle();
        if (view().current().key() != open)
            fail("clearing the search opens another key", view().current().key() + " for " + open);
        count("clear a search");
    }

    [[nodiscard]] QByteArrayList highlightedTableRows() const
    {
        QByteArrayList keys;
        const auto *const table = visible<QAbstractItemView>("tableRows");
        for (const QModelIndex &row :
             table ? table->selectionModel()->selectedIndexes() : QModelIndexList()) {
            if (row.column() ==
                0) // selectedRows() misses a row whose other columns came after it was selected
                keys += title() + row.data().toString().toUtf8().replace("(no name)", "");
        }
        return keys;
    }

    /// Of the key or folder in the panel; empty if it shows something else.
    [[nodiscard]] QByteArray title() const
    {
        const auto *const label = visible<KeyLabel>(shows("keyPage") ? "keyTitle" : "folderTitle");
        return label ? label->key() : QByteArray();
    }

    [[nodiscard]] bool hasResults() const
    {
        const auto *const list = visible<QAbstractItemView>("searchResults");
        return list && list->model()->rowCount() > 0 && !view().browser().search().isChoosingReading();
    }

    void pressKey(Qt::Key key) const { QTest::keyClick(w->window.focusWidget(), key); }

    void clickResult(QAbstractItemView &list, Qt::KeyboardModifiers modifiers)
    {
        const QModelIndex row = list.model()->index(dice.bounded(list.model()->rowCount()), 0);
        QTest::mouseClick(list.viewport(), Qt::LeftButton, modifiers, list.visualRect(row).center());
    }

    void copyHighlightedResults(const QAbstractItemView &list)
    {
        QByteArrayList rows;
        for (const QModelIndex &row : list.selectionModel()->selectedRows())
            rows += row.data(KeyTreeModel::KeyBytesRole).toByteArray();
        if (rows.isEmpty() || !run("keys.copyKeyAs"))
            return;
        const QByteArrayList copied = QGuiApplication::clipboard()->text().toUtf8().split('\n');
        QGuiApplication::clipboard()->clear(); // a later step would paste these keys
        if (!std::ranges::is_permutation(copied, rows))
            fail("other results than the highlighted ones are copied",
                 copied.join(' ') + " for " + rows.join(' '));
    }
};

} // namespace etcdscope::walk
