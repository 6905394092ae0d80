# SPDX-License-Identifier: Apache-2.0
"""Changing values: the most ordinary thing there is."""


def change_one_digit(me):
    me.has("port", "8080")
    me.opens("port")
    me.presses("ctrl+End", "shift+Left")
    me.types("1")
    me.saves()
    me.expects("port", "8081")


def change_a_digit_of_an_edit(me):
    me.has("port", "8080")
    me.has("other", "1")
    me.opens("port")
    me.presses("ctrl+End")
    me.types("5")
    me.opens("other")
    me.opens("port")
    me.presses("ctrl+End", "shift+Left")
    me.types("9")
    me.saves()
    me.expects("port", "80809")


def replace_a_word_by_one_as_long(me):
    me.has("mode", "mode = fast; log = on")
    me.opens("mode")
    me.presses("ctrl+Home", *["ctrl+Right"] * 2, "ctrl+shift+Right")
    me.types("slow")
    me.saves()
    me.expects("mode", "mode = slow; log = on")


def paste_over_everything(me):
    me.has("host", "db-1.example")
    me.somebody_copies("db-2.example")
    me.opens("host")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects("host", "db-2.example")


def paste_something_else(me):
    me.has("host", "short")
    me.somebody_copies("a rather longer text\nin two lines\n")
    me.opens("host")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects("host", "a rather longer text\nin two lines\n")


def save_with_the_buttons(me):
    me.has("size", "10")
    me.opens("size")
    me.replaces_all("11")
    me.clicks("Save…")
    me.confirms_save()
    me.expects("size", "11")


def save_twice_in_a_row(me):
    me.has("count", "1")
    me.opens("count")
    for text in ("2", "3"):
        me.replaces_all(text)
        me.saves()
        me.expects("count", text)


def look_elsewhere_and_go_on(me):
    me.has("one", "111")
    me.has("other", "222")
    me.opens("one")
    me.presses("ctrl+End", "BackSpace")
    me.types("2")
    me.opens("other")
    me.sees_value("222")
    me.opens("one")
    me.sees_value("112")
    me.presses("ctrl+Home", "Delete")
    me.types("9")
    me.saves()
    me.expects("one", "912")
    me.expects("other", "222")


def edit_two_keys_at_once(me):
    me.has("first", "aaaa")
    me.has("second", "bbbb")
    for key, text in (("first", "AAAA"), ("second", "BBBB")):
        me.opens(key)
        me.replaces_all(text)
    for key in ("first", "second"):
        me.opens(key)
        me.saves()
    me.expects("first", "AAAA")
    me.expects("second", "BBBB")


def undo_and_redo(me):
    me.has("level", "info")
    me.opens("level")
    me.replaces_all("warn")
    me.presses("ctrl+z")
    me.sees_value("info")
    me.sees_grey("Save…")
    me.presses("ctrl+shift+z")
    me.sees_value("warn")
    me.saves()
    me.expects("level", "warn")


def undo_what_was_saved(me):
    me.has("level", "info")
    me.opens("level")
    me.replaces_all("warn")
    me.saves()
    me.replaces_all("none")
    me.presses("ctrl+z")
    me.sees_value("warn")
    me.expects("level", "warn")


def type_the_old_text_again(me):
    me.has("flag", "true")
    me.opens("flag")
    me.presses("ctrl+End", "BackSpace")
    me.types("E")
    me.presses("BackSpace")
    me.types("e")
    me.sees_grey("Save…")
    me.expects("flag", "true")


def discard_an_edit_and_undo_that(me):
    me.has("colour", "green")
    me.opens("colour")
    me.replaces_all("brown")
    me.clicks("Discard")
    me.sees_value("green")
    me.clicks("Undo")
    me.sees_value("brown")
    me.saves()
    me.expects("colour", "brown")


def look_before_saving_and_go_back(me):
    me.has("speed", "100")
    me.opens("speed")
    me.replaces_all("200")
    me.presses("ctrl+s")
    me.clicks("Back")
    me.expects_on_server("speed", "100")
    me.presses("ctrl+End", "BackSpace")
    me.types("5")
    me.saves()
    me.expects("speed", "205")


def empty_a_value(me):
    me.has("note", "something")
    me.opens("note")
    me.presses("ctrl+a", "Delete")
    me.saves()
    me.expects("note", "")


def fill_an_empty_value(me):
    me.has("note", "")
    me.opens("note")
    me.types("x")
    me.saves()
    me.expects("note", "x")


def add_a_line_to_a_file(me):
    me.has("hosts", "one\ntwo\n")
    me.opens("hosts")
    me.presses("ctrl+End")
    me.types("three\n")
    me.saves()
    me.expects("hosts", "one\ntwo\nthree\n")


def swap_two_letters_in_a_long_line(me):
    me.has("line", "ab" * 3_000)
    me.opens("line")
    me.presses("ctrl+Home", "shift+Right", "shift+Right")
    me.types("ba")
    me.saves()
    me.expects_on_server("line", "ba" + "ab" * 2_999)


def paste_from_windows_and_keep_the_line_ends(me):
    me.has("unix", "a\nb")
    me.somebody_copies("a\r\nc")
    me.opens("unix")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects_on_server("unix", "a\nc")


def write_in_other_alphabets(me):
    me.has("greeting", "Grüße, 世界")
    me.somebody_copies("Привет, 世間")
    me.opens("greeting")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects("greeting", "Привет, 世間")


def take_a_save_back_and_do_it_again(me):
    me.has("port", "8080")
    me.opens("port")
    me.replaces_all("8081")
    me.saves()
    me.expects("port", "8081")
    me.presses("Escape")
    for keys, before, after in (("ctrl+z", "8081", "8080"), ("ctrl+shift+z", "8080", "8081")):
        me.presses(keys)
        me.sees("Apply 1 Change")
        me.expects_on_server("port", before)
        me.presses("ctrl+Return")
        me.expects_on_server("port", after)
        me.presses("ctrl+1")
        me.expects("port", after)


def stage_two_edits_and_apply_them(me):
    for key in ("host", "port"):
        me.has(key, "old")
        me.opens(key)
        me.replaces_all("new")
        me.presses("ctrl+shift+s")
        me.sees("*Showing your staged value*", "alert")
    me.expects_on_server("host", "old")
    me.presses("ctrl+5")
    me.sees("Apply 2 Changes")
    me.presses("ctrl+Return")
    me.expects_on_server("host", "new")
    me.presses("ctrl+1")
    me.expects("port", "new")


def restore_what_somebody_overwrote(me):
    me.has("port", "8080")
    me.opens("port")
    me.somebody_writes("port", "1")
    me.sees_value("1")
    me.presses("Escape", "ctrl+h")
    me.sees("Versions: 2 in the cluster")
    me.presses("Down")
    me.clicks("Restore This Version…")
    me.sees("What will be written")
    me.clicks("Restore", "button")
    me.expects_on_server("port", "8080")
    me.sees("Versions: 3 in the cluster")
    me.presses("Escape")
    me.sees_value("8080")


def select_all_while_the_menu_bar_has_the_keyboard(me):
    me.has("port", "8080")
    me.opens("port")
    me.presses("alt+e", "Escape", "ctrl+a")
    me.types("1")
    me.saves()
    me.expects("port", "1")
