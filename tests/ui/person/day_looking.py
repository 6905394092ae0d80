# SPDX-License-Identifier: Apache-2.0
"""Finding keys, and the same value as text, as JSON and as bytes."""
import json

SETTINGS = json.dumps({"name": "payments", "limit": 100, "hosts": ["a.example", "b.example"], "on": True})


def open_a_cluster_by_its_address(me):
    me.has("key", "1")
    me.closes_the_window()
    me.opens_the_start_page()
    me.fills("Address or connection", me.cluster.endpoint)
    me.presses("Return")
    me.is_live()
    me.opens("key")
    me.expects("key", "1")


def search_for_a_key(me):
    for name in ("hay", "needle", "straw"):
        me.has(name, name)
    me.clicks("Search, or type a full key")
    me.types("needle")
    me.sees("Matching keys")
    me.presses("Down", "Return")
    me.sees_value("needle")
    me.sees("Matching keys")  # Enter keeps the list
    me.clicks("Clear Search")
    me.expects("needle", "needle")


def walk_with_the_keyboard(me):
    me.has("a", "1")
    me.has("b", "2")
    me.has("c", "3")
    me.selects("a")
    me.presses("Down", "Return")
    me.sees_value("2")
    me.replaces_all("22")
    me.presses("ctrl+s")
    me.sees("Save to *")
    me.presses("Return")
    me.is_saved()
    me.expects("b", "22")


def change_a_byte(me):
    me.has("byte", "ABCD")
    me.opens("byte")
    me.presses("alt+3", "ctrl+Home")
    me.types("5a")
    me.saves()
    me.expects_on_server("byte", "ZBCD")


def change_a_letter_beside_the_bytes(me):
    me.has("byte", "ABCD")
    me.opens("byte")
    me.looks_at("Hex")
    me.presses("ctrl+Home", "ctrl+Right")
    me.types("Z")
    me.saves()
    me.expects_on_server("byte", "ZBCD")


def change_a_byte_then_a_letter(me):
    me.has("byte", "ABCD")
    me.opens("byte")
    me.looks_at("Hex")
    me.presses("ctrl+Home")
    me.types("5a")
    me.looks_at("Text")
    me.sees_value("ZBCD")
    me.presses("ctrl+End", "BackSpace")
    me.types("Y")
    me.saves()
    me.expects("byte", "ZBCY")


def change_a_letter_then_a_byte(me):
    me.has("byte", "ABCD")
    me.opens("byte")
    me.presses("ctrl+End", "BackSpace")
    me.types("Y")
    me.looks_at("Hex")
    me.presses("ctrl+Home")
    me.types("5a")
    me.saves()
    me.expects_on_server("byte", "ZBCY")


def look_at_json_and_edit_it(me):
    me.has("settings.json", SETTINGS)
    me.opens("settings.json")
    me.looks_at("JSON")
    me.looks_at("Text")
    me.sees_value(SETTINGS)
    me.presses("ctrl+End", "BackSpace")
    me.types(", \"new\": 1}")
    me.saves()
    me.expects("settings.json", SETTINGS[:-1] + ", \"new\": 1}")


def change_a_number_in_json(me):
    me.has("settings.json", SETTINGS)
    me.opens("settings.json")
    me.looks_at("Text")
    me.finds_in_value("100")
    me.types("250")
    me.saves()
    me.expects("settings.json", SETTINGS.replace("100", "250"))


def change_laid_out_json(me):
    text = json.dumps(json.loads(SETTINGS), indent=2)
    me.has("settings.json", text)
    me.opens("settings.json")
    me.finds_in_value("true")
    me.types("null")
    me.saves()
    me.expects("settings.json", text.replace("true", "null"))


def undo_in_the_bytes(me):
    me.has("byte", "ABCD")
    me.opens("byte")
    me.looks_at("Hex")
    me.presses("ctrl+Home")
    me.types("5a")
    me.presses("ctrl+z", "ctrl+z")
    me.looks_at("Text")
    me.sees_value("ABCD")
    me.sees_grey("Save…")


def edit_bytes_that_are_no_text(me):
    me.has("raw", b"\xff\xfd\x80A")
    me.opens("raw")
    me.presses("ctrl+Home")
    me.types("00")
    me.saves()
    me.expects_on_server("raw", b"\x00\xfd\x80A")


def edit_a_large_value(me):
    text = "0123456789abcde\n" * 6_000
    me.has("large", text)
    me.opens("large")
    me.presses("ctrl+Home", "shift+Right")
    me.types("X")
    me.saves()
    me.expects_on_server("large", "X" + text[1:])
