# SPDX-License-Identifier: Apache-2.0
"""Servers that go and come back, backups, passwords, a part of the keys, restarts."""
import os
import signal
from unittest import mock


def go_on_after_the_server_was_away(me):
    me.has("key", "old")
    me.opens("key")
    me.cluster.stop()
    me.sees("*reconnecting*")
    me.replaces_all("new")
    me.cluster.start()
    me.is_live()
    me.sees_value("new")
    me.saves()
    me.expects("key", "new")


def save_while_the_server_is_away(me):
    me.has("key", "old")
    me.opens("key")
    me.replaces_all("new")
    me.cluster.stop()
    me.presses("ctrl+s")
    me.clicks("Save to *")
    me.cluster.start()
    me.is_live()
    me.sees_value("new")
    me.clicks("Save Again…")
    me.confirms_save()
    me.expects("key", "new")


def see_what_happened_meanwhile(me):
    me.has("gone", "1")
    me.has("stays", "1")
    me.opens("stays")
    with me.cluster.out_of_sight():
        me.somebody_deletes("gone")
        me.somebody_writes("new", "1")
        me.somebody_writes("stays", "2")
    me.is_live()
    me.expects("stays", "2")


def see_what_was_deleted_and_compacted_meanwhile(me):
    me.has("stays", "1")
    me.has("gone", "1")
    me.opens("stays")
    with me.cluster.out_of_sight():
        me.somebody_deletes("gone")
        me.cluster.compact()
    me.is_live()
    me.expects("gone", None)


def notice_a_backup_that_was_restored(me):
    me.has("key", "1")
    me.cluster.save_backup()
    me.has("lost", "1")
    me.opens("key")
    me.somebody_writes("key", "lost")
    me.sees_value("lost")
    me.cluster.restore_backup()
    with me.cluster.out_of_sight():
        me.somebody_writes("other", "1")
        me.somebody_writes("key", "theirs")
        me.somebody_writes("more", "1")
    me.is_live()
    me.expects("key", "theirs")


def notice_a_data_directory_that_was_restored_in_v2(me):
    me.turns_to("v2")
    me.has("key", "1")
    me.cluster.copy_folder("data", "copy")
    me.cluster.start()
    me.has("lost", "1")
    me.selects("lost")
    me.cluster.copy_folder("copy", "data")
    with me.cluster.out_of_sight():
        for number in range(5):
            me.somebody_writes(f"other-{number}", "1")
    me.compares()
    me.turns_to("v3")


def sleep_while_a_backup_without_v2_keys_is_restored(me):
    me.turns_to("v2")
    me.cluster.save_backup()
    for number in range(10):
        me.has("lost", str(number))
    me.compares()
    me.window.process.send_signal(signal.SIGSTOP)
    me.cluster.restore_backup()
    me.cluster.start()
    me.window.process.send_signal(signal.SIGCONT)
    me.has("new", "1")
    me.sees("*This endpoint now has different data*")  # the v3 tree may be the first to notice
    me.compares()
    me.opens("new")  # by name, because the reload closes the folders
    me.compares()
    me.turns_to("v3")


def start_where_the_chosen_platform_is_not_installed(me):
    me.has("key", "1")
    me.closes_the_window()
    with mock.patch.dict(os.environ, QT_QPA_PLATFORM="nosuch"):
        me.opens_the_window()
    me.opens("key")
    me.expects("key", "1")


def close_and_find_the_edit_again(me):
    me.has("key", "1000")
    me.opens("key")
    me.presses("ctrl+End", "BackSpace")
    me.types("1")
    me.closes_the_window()
    me.opens_the_window()
    me.opens("key")
    me.sees_value("1001")
    me.saves()
    me.expects("key", "1001")


def delete_what_a_limited_tab_shows(me):
    me.has("team-a/one", "x")
    me.has("team-a/two", "x")
    me.has("team-b/one", "x")
    me.closes_the_window()
    me.opens_the_window("--prefix", me.name("team-a/"))
    me.selects("")
    me.presses("Delete")
    me.clicks("Delete 2 Keys")
    me.sees("Close")
    me.expects_on_server("team-a/one", None)
    me.expects_on_server("team-b/one", "x")
    me.closes_the_window()


def sign_in_lose_the_server_and_go_on(me):
    me.has("key", "1")
    me.has_to_sign_in()
    me.opens("key")
    me.replaces_all("2")
    me.saves()
    me.expects("key", "2")
    me.cluster.stop()
    me.sees("*reconnecting*")
    me.replaces_all("3")
    me.cluster.start()
    me.is_live()
    me.saves()
    me.expects("key", "3")
    me.closes_the_window()
    me.cluster.forbid_strangers(False)


def sign_in_where_the_keys_would_be(me):
    me.has("key", "1")
    me.has_to_sign_in(at_once=False)
    me.sees("*root*", "label")
    me.compares()
    me.closes_the_window()
    me.cluster.forbid_strangers(False)


def copy_a_command_while_signed_in(me):
    me.has("key", "its value")
    me.has_to_sign_in()
    me.selects("key")
    me.copies("Copy As: etcdctl put Command")
    for shell in ("sh", "bash"):
        me.somebody_deletes("key")
        me.pastes_into(shell, ETCDCTL_PASSWORD="secret")
        me.expects_on_server("key", "its value")
    me.closes_the_window()
    me.cluster.forbid_strangers(False)
