# SPDX-License-Identifier: Apache-2.0
"""Making, renaming and deleting keys, in every way there is, while the v3 and the v2 tree are both open.

The tree that is not in front has keys of the same names, which must stay as they are.
"""
from person import WAYS, each

TREES = ("v3", "v2")


@each(tree=TREES, way=WAYS)
def delete(me, tree, way):
    me.turns_to(tree)
    me.has_in_both("a", "1")
    me.has_in_both("b", "2")
    me.selects("a")
    me.asks_for("Delete…", way, "Delete")
    me.clicks("Delete", "button")
    me.expects("a", None)
    me.expects("b", "2")


@each(way=WAYS)
def delete_what_is_selected_in_both(me, way):
    me.turns_to("v2")
    me.has_in_both("a", "1")
    me.turns_to("v3")
    me.selects("a")
    me.turns_to("v2")
    me.selects("a")
    me.asks_for("Delete…", way, "Delete")
    me.clicks("Delete", "button")
    me.expects("a", None)


@each(way=WAYS)
def rename(me, way):
    me.turns_to("v3")
    me.has_in_both("old", "1")
    me.selects("old")
    me.asks_for("Rename…", way, "F2")
    me.fills("New name", me.name("new"))
    me.clicks("Rename 1 Key")
    me.expects("old", None)
    me.expects("new", "1")


@each(way=[way for way in WAYS if way != "key"])
def duplicate(me, way):
    me.turns_to("v3")
    me.has_in_both("one", "1")
    me.selects("one")
    me.asks_for("Duplicate…", way)
    me.fills("New name", me.name("two"))
    me.clicks("Duplicate 1 Key")
    me.expects("one", "1")
    me.expects("two", "1")


@each(action=["Rename…", "Duplicate…"])
def the_palette_says_what_is_not_there_in_v2(me, action):
    me.turns_to("v2")
    me.has_in_both("old", "1")
    me.selects("old")
    me.is_refused(action)
    me.expects("old", "1")


def the_key_for_renaming_does_nothing_in_v2(me):
    me.turns_to("v2")
    me.has_in_both("old", "1")
    me.selects("old")
    me.presses("F2")
    me.opens("old")
    me.sees_not("New name")
    me.expects("old", "1")


@each(way=["menu", "context menu"])
def rename_and_duplicate_are_grey_in_v2(me, way):
    me.turns_to("v2")
    me.has_in_both("old", "1")
    me.selects("old")
    items = me.opens_menu(way)
    me.closes_menu(way)
    assert "Delete…" in items and not {"Rename…", "Duplicate…"} & set(items), items


@each(tree=TREES, way=["menu", "key", "palette"])
def make_a_key(me, tree, way):
    me.turns_to(tree)
    me.has_in_both("there", "1")
    me.selects("there")
    me.asks_for("New Key…", way, "ctrl+n")
    me.fills("Key", me.name("fresh"))
    me.presses("Return")
    me.types("value")
    me.clicks("Create in *")
    me.expects("fresh", "value")


@each(tree=TREES)
def save(me, tree):
    me.turns_to(tree)
    me.has_in_both("port", "8080")
    me.opens("port")
    me.presses("ctrl+End", "shift+Left")
    me.types("1")
    me.saves()
    me.expects("port", "8081")


@each(tree=TREES)
def edit_the_same_name_in_both(me, tree):
    me.turns_to(tree)
    me.has_in_both("port", "8080")
    me.opens("port")
    me.replaces_all("9090")
    me.turns_to("v2" if tree == "v3" else "v3")
    me.turns_to(tree)
    me.opens("port")
    me.sees_value("9090")
    me.saves()
    me.expects("port", "9090")


@each(tree=TREES)
def delete_a_directory(me, tree):
    me.turns_to(tree)
    for number in range(3):
        me.has_in_both(f"d/{number}", "x")
    me.has_in_both("e", "stays")
    me.selects("d/")
    me.presses("Delete")
    me.clicks("Delete 3 Keys*", "button")
    me.clicks("Close")
    me.expects("d/0", None)
    me.expects("d/2", None)
    me.expects("e", "stays")


@each(tree=TREES)
def change_your_mind(me, tree):
    me.turns_to(tree)
    me.has_in_both("a", "1")
    me.selects("a")
    me.presses("Delete")
    me.clicks("Cancel")
    me.expects("a", "1")
