# SPDX-License-Identifier: Apache-2.0
"""Other people and programs write at the same time."""
from desk import wait_until


def see_what_others_write(me):
    me.has("a", "1")
    me.opens("a")
    me.somebody_writes("a", "2")
    me.sees_value("2")
    me.somebody_writes("new", "3")
    me.selects("new")
    me.somebody_deletes("new")
    me.sees("Key deleted")


def edit_beside_a_busy_key(me):
    me.has("mine", "10")
    me.has("busy", "0")
    with me.somebody_writes_all_the_time("busy"):
        me.opens("mine")
        me.replaces_all("19")
        me.types("9")
        me.saves()
        me.expects("mine", "199")


def type_into_a_key_that_somebody_changes(me):
    me.has("key", "old")
    me.opens("key")
    me.presses("ctrl+End")
    me.types("er")
    me.somebody_writes("key", "new")
    me.sees("*Another client changed this key at *")
    me.sees_value("older")
    me.presses("ctrl+s")
    me.clicks("Discard My Edit")
    me.expects("key", "new")


def overwrite_theirs(me):
    me.has("key", "old")
    me.opens("key")
    me.replaces_all("mine")
    me.somebody_writes("key", "theirs")
    me.sees("*Another client changed this key at *")
    me.presses("ctrl+s")
    me.clicks("Overwrite Theirs…")
    me.clicks("Overwrite in *")
    me.is_saved()
    me.expects("key", "mine")


def take_both_changes(me):
    me.has("key", "one\ntwo\nthree\n")
    me.opens("key")
    me.presses("ctrl+Home", "shift+End")
    me.types("ONE")
    me.somebody_writes("key", "one\ntwo\nTHREE\n")
    me.sees("*Another client changed this key at *")
    me.presses("ctrl+s")
    me.sees("No unresolved conflicts")
    me.saves()
    me.expects("key", "ONE\ntwo\nTHREE\n")


def resolve_conflicts_with_both_at_hand(me):
    me.has("key", "base")
    me.opens("key")
    me.replaces_all("mine")
    me.somebody_writes("key", "theirs")
    me.sees("*Another client changed this key at *")
    me.presses("ctrl+s")
    me.sees("1 unresolved conflict")
    everything = me.window.outline()
    assert "mine" in everything and "theirs" in everything, everything
    me.clicks("Result", "text")
    # A click passes through the window manager, and a key may overtake it.
    wait_until(lambda: me.window.find("Result", "text").focused, "the result does not get the focus")
    me.replaces_all("mine and theirs")
    me.saves()
    me.expects("key", "mine and theirs")


def go_on_with_a_key_that_was_deleted(me):
    me.has("key", "old")
    me.opens("key")
    me.replaces_all("kept")
    me.somebody_deletes("key")
    me.clicks("Recreate…")
    me.clicks("Recreate in *")
    me.is_saved()
    me.expects("key", "kept")


def type_into_a_large_value_that_somebody_changes(me):
    text = "0123456789abcde\n" * 6_000
    me.has("large", text)
    me.opens("large")
    me.presses("ctrl+Home")
    me.types("a")
    me.somebody_writes("large", "short")
    me.types("bcdef")
    me.sees("*Another client changed this key at *")
    me.sees_value("abcdef" + text)


def save_a_service_that_registers_each_second(me):
    me.turns_to("v2")
    me.has("service", "10.0.0.1")
    with me.somebody_writes_all_the_time("service", "10.0.0.1"):
        me.opens("service")
        me.replaces_all("10.0.0.2")
        me.saves()
    me.turns_to("v3")


def type_while_a_service_registers(me):
    me.turns_to("v2")
    me.has("service", "10.0.0.1")
    me.opens("service")
    with me.somebody_writes_all_the_time("service", "10.0.0.1"):
        me.clicks("Search, or type a full key")
        me.types("what is searched for")
        me.sees_typed("Search, or type a full key", "what is searched for")
    me.presses("Escape")
    me.turns_to("v3")


def two_windows_on_one_key(me):
    me.has("key", "1")
    me.opens("key")
    with me.at_another_window():
        me.opens("key")
        me.replaces_all("2")
        me.saves()
    me.sees_value("2")
    me.replaces_all("3")
    me.saves()
    me.expects("key", "3")
