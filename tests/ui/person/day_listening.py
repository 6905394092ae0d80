# SPDX-License-Identifier: Apache-2.0
"""A person who does not see the window: Orca reads it to her. She waits for its words before she goes on."""
from screenreader import ScreenReader


def goes_to(key, me, orca):
    me.presses("ctrl+l")
    orca.says("Search, or type a full key*")
    me.presses("ctrl+a")
    me.types(me.name(key))
    me.sees_typed("Search, or type a full key", me.name(key))
    me.presses("Return")


def hear_key_value_and_conflict(me):
    me.works_at_the_top()
    me.has("host", "db-1")
    me.has("port", "8080")
    with ScreenReader(me.desk) as orca:
        goes_to("host", me, orca)
        orca.says(f"Key {me.name('host')}*", "Value as text*", "db-1*")
        me.presses("Escape")
        orca.says("host*", "db-1*")
        me.presses("Down")
        orca.says("port*", "8080*")
        me.presses("Return")
        orca.says(f"Key {me.name('port')}*", "Value as text*", "8080*")
        me.types("1")
        me.sees_value("18080")
        me.somebody_writes("port", "9090")
        orca.says("*Warning: Another client changed this key at *")
        me.presses("ctrl+s")
        orca.says("Back*", "*Conflict 1 of 1*18080*9090*")
        me.clicks("Result", "text")
        for key, words in (("Escape", "Overwrite Theirs*"), ("shift+Tab", "Discard My Edit*")):
            me.presses(key)
            orca.says(words)
        me.clicks("Discard My Edit")
        orca.says("*Your edit was discarded.*")


def hear_what_changes_by_itself(me):
    me.works_at_the_top()
    me.has("mode", "fast")
    with ScreenReader(me.desk) as orca:
        goes_to("mode", me, orca)
        orca.says("fast*")
        me.types("x")
        me.sees_value("xfast")
        me.presses("ctrl+s")
        orca.says("Save to *")
        me.presses("Return")
        orca.says("*Saved at revision *")
        me.somebody_writes("mode", "slow")
        orca.says("*Updated to revision *")
        me.somebody_deletes("mode")
        orca.says("*Key deleted*")
        me.cluster.stop()
        orca.says("*Session: *")
        me.cluster.start()
        orca.says("*The session is live again.*")
