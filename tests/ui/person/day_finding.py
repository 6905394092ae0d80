# SPDX-License-Identifier: Apache-2.0
"""The field above the tree, what the tree says beside its keys, the palette, and the keys of forms."""
from desk import wait_until
from person import each

FIELD = "Search, or type a full key"


def search_in_values(me):
    me.has("a", "hay")
    me.has("b", "a needle in it")
    me.fills(FIELD, "needle")
    me.clicks("In values")
    me.sees("0 names and 1 value match")
    me.presses("ctrl+f")
    me.presses("Down")
    me.sees_value("a needle in it")
    me.clicks("In values")
    me.clicks("Clear Search")


def come_back_from_a_search(me):
    me.has("here", "1")
    me.has("there", "2")
    me.selects("here")
    me.presses("ctrl+f")
    me.types("there")
    me.sees("Matching keys")
    me.presses("Down")
    me.sees_value("2")
    me.presses("Escape")
    me.sees_selected("there")
    me.sees_value("2")
    me.presses("alt+Left")
    me.sees("Matching keys")
    me.presses("alt+Left")
    me.sees_value("1")
    me.presses("alt+Left")
    me.sees_selected("here")


def change_the_address(me):
    me.has("node1", "1")
    me.has("node2", "2")
    me.opens("node1")
    me.presses("ctrl+l")
    me.sees_typed(FIELD, me.name("node1"))
    me.presses("End", "BackSpace", "2", "Return")
    me.sees_value("2")


@each(slash=["with slash", "without"])
def go_to_a_directory(me, slash):
    me.has("beside", "1")
    me.has("inner/key", "1")
    me.selects("beside")
    me.presses("ctrl+l")
    me.replaces_all(me.name("inner" if slash == "without" else "inner/"))
    me.presses("Return")
    me.sees_selected("inner/")


def go_to_a_directory_that_shares_its_row(me):
    me.has("beside", "1")
    me.has("a/b/c/key", "1")
    me.selects("beside")
    me.sees_cell("Keys", "a/b/c/")
    me.presses("ctrl+l")
    me.replaces_all(me.name("a/b"))
    me.presses("Return")
    me.sees_selected("a/b/")


def find_a_key_in_the_palette(me):
    me.has("quokka", "found")
    me.compares()
    me.presses("ctrl+k")
    me.sees("Search commands, keys and connections")
    me.types("quokka")
    me.sees_cell("Commands", "*/quokka*")
    me.presses("Return")
    me.sees_value("found")


@each(tree=["v2", "v3"])
def read_values_beside_their_keys(me, tree):
    me.turns_to(tree)
    me.has("a", "1")
    me.has("b", "first")
    me.selects("a")
    me.sees_cell("Keys", "first")
    me.somebody_writes("b", "second")
    me.sees_cell("Keys", "second")


def see_an_edit_in_a_closed_directory(me):
    me.has("key", "1")
    me.opens("key")
    me.replaces_all("2")
    me.selects("")
    me.presses("Left")
    wait_until(lambda: any(not row.is_open and "contains an unsaved edit" in row.said for row in me.rows()),
               "the directory does not say that it holds an edit")
    me.opens("key")
    me.saves()
    me.expects("key", "2")


def select_several_rows(me):
    for name in "abc":
        me.has(name, name)
    me.compares()
    me.selects("a")
    me.presses("shift+Down", "shift+Down")
    me.sees("3 rows selected")


def go_on_with_a_renamed_directory(me):
    me.has("beside", "1")
    me.has("old/key", "1")
    me.selects("old/")
    me.presses("F2")
    me.fills("New name", me.name("new/"))
    me.clicks("Rename 1 Key")
    me.sees_selected("new/")
    me.expects("new/key", "1")


@each(confirm=["ctrl+s", "ctrl+Return"])
def leave_a_new_key_and_finish_it(me, confirm):
    me.presses("ctrl+n")
    me.fills("Key", me.name("fresh"))
    me.presses("Return")
    me.types("value")
    me.presses("Escape")
    me.clicks("Continue")
    me.clicks("Cancel")
    me.clicks("Keep Editing")
    me.presses(confirm)
    me.expects("fresh", "value")


def learn_why_a_shortcut_does_nothing(me):
    me.has("key", "1")
    me.clicks("Writing allowed")
    me.selects("key")
    me.presses("Delete")
    me.sees("*This session is read-only.*")
    me.expects("key", "1")
    me.clicks("Allow Writing…")
    me.selects("key")
    me.presses("Delete")
    me.clicks("Delete", "button")
    me.sees("Deleted at revision *", "label")
    me.expects("key", None)
