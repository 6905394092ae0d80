// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/models/keytreemodel.h"
#include "tests/ui/walk/walkselection.h"
#include "ui/keylist/keybrowser.h"
#include "ui/keylist/search/searchbar.h"
#include "ui/keys/parts/keynavigator.h"
#include "ui/keytree/keytreeview.h"
#include "ui/widgets/keylabel.h"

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
        if (!soon([&] { return title().isEmpty() || title() == target(); }, 2'000))
            fail("commands act on another key than the panel shows", target() + " for " + title());
        const SelectedKeys selected = view().navigator().selection();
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
    }

    void goBackAndForth(const QByteArray &)
    {
        run("view.keys");
        for (int left = 1 + dice.bounded(4); left > 0; --left) {
            const QByteArray id = chance(60) ? "keys.back" : chance(60) ? "keys.forward" : "keys.parent";
            const Location from = view().navigator().location();
            const bool wasCovered = !view().browser().isVisible();
            if (!run(id))
                continue;
            settle();
            checkTarget();
            if (id != "keys.back" || wasCovered)
                continue;
            count("go back");
            if (view().navigator().location().isSamePlace(from))
                fail("Back leads to the same place", from.name);
            if (!from.isNowhere() && chance(50) &&
                (!run("keys.forward") || !view().navigator().location().isSamePlace(from)))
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
        if (!soon([this] { return title() == "/w/"; }, 2'000))
            fail("a header of the tree does not lead to the folder", title());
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
