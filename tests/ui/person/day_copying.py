# SPDX-License-Identifier: Apache-2.0
"""What leaves the window as text, pasted where people paste it."""
from desk import wait_until
from person import each

SHELLS = ("sh", "bash")
NAMES = {
    "quote": "it's",
    "space": "a b",
    "backslash": "back\\slash",
    "windows": "C:\\temp\\new",
    "mark": "\ufeffbom",
    "tab": "tab\there",
    "line": "new\nline",
}
VALUES = {
    "word": "plain",
    "quotes": "it's \"quoted\" $HOME `id` \\n",
    "lines": "one\ntwo\n",
    "tab": "a\tb",
    "dash": "-n",
    "percent": "100%d",
    "control": "a\x1b[0mb",
    "letters": "Grüße",
    "mark": "\ufeffbom",
    "empty": "",
    "windows": "one\r\ntwo\r\n",
    "large": "it's 'large'! " * 10_000,
}


@each(value=VALUES)
def put(me, value):
    me.has("from", VALUES[value])
    me.selects("from")
    me.copies("Copy As: etcdctl put Command")
    for shell in SHELLS:
        me.somebody_deletes("from")
        me.pastes_into(shell)
        me.expects_on_server("from", VALUES[value])


def put_bytes(me):
    me.has("from", b"\x00\x01\xfe%A\n")
    me.selects("from")
    me.copies("Copy As: etcdctl put Command")
    for shell in SHELLS:
        me.somebody_deletes("from")
        me.pastes_into(shell)
        me.expects_on_server("from", b"\x00\x01\xfe%A\n")


@each(name=NAMES)
def delete_one_of_two(me, name):
    me.has("bom", "another")
    me.has(NAMES[name], "this one")
    me.selects(NAMES[name])
    me.copies("Copy As: etcdctl del Command")
    for shell in SHELLS:
        me.somebody_writes(NAMES[name], "this one")
        me.pastes_into(shell)
        me.expects_on_server(NAMES[name], None)
        me.expects_on_server("bom", "another")


def delete_the_key_with_a_byte_order_mark(me):
    me.works_at_the_top()
    me.has("\ufeffbom", "this one")
    me.has("bom", "another")
    me.selects("\ufeffbom")
    me.copies("Copy As: etcdctl del Command")
    for shell in SHELLS:
        me.somebody_writes("\ufeffbom", "this one")
        me.pastes_into(shell)
        me.expects_on_server("bom", "another")
        me.expects_on_server("\ufeffbom", None)


def copy_a_key_with_a_byte_order_mark(me):
    me.works_at_the_top()
    me.has("\ufeffbom", "right")
    me.has("bom", "wrong")
    me.selects("\ufeffbom")
    me.copies("Copy Key")
    me.opens("bom")
    me.presses("ctrl+l", "ctrl+a", "ctrl+v", "Return")
    me.sees_value("right")


def get(me):
    me.has("a 'key'", "its value")
    me.selects("a 'key'")
    me.copies("Copy As: etcdctl get Command")
    for shell in SHELLS:
        answer = me.pastes_into(shell)
        assert answer.endswith(b"its value\n"), answer


@each(name=NAMES)
def copy_a_key_and_go_to_it(me, name):
    me.has(NAMES[name], "right")
    me.has("wrong", "wrong")
    me.selects(NAMES[name])
    me.presses("ctrl+c")
    me.opens("wrong")
    me.presses("ctrl+l", "ctrl+a", "ctrl+v", "Return")
    me.sees_value("right")


def copy_a_key_from_its_menu(me):
    me.has("one", "1")
    me.opens("one")
    me.has("two", "2")
    me.somebody_copies("what was there before")
    assert "Copy Key" in me.opens_menu("button")
    me.presses("c")
    wait_until(lambda: me.desk.clipboard() == me.name("one").encode(), "the key is not copied")
    me.opens("two")
    me.presses("ctrl+l", "ctrl+a", "ctrl+v", "Return")
    me.sees_value("1")


@each(value=VALUES)
def copy_a_value(me, value):
    me.has("from", VALUES[value])
    me.selects("from")
    me.copies("Copy Value", may_be_empty=not VALUES[value])
    assert me.desk.clipboard() == VALUES[value].encode(), me.desk.clipboard()


def copy_from_the_editor(me):
    me.has("from", "one\r\ntwo\r\n")
    me.has("to", "three")  # it has no line endings of its own to keep
    me.opens("from")
    me.presses("ctrl+a", "ctrl+c")
    me.opens("to")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects_on_server("to", "one\r\ntwo\r\n")


def put_with_a_lease(me):
    lease = me.cluster.etcdctl("lease", "grant", 600).split()[1].decode()
    me.has("leased", "value", "--lease=" + lease)
    me.selects("leased")
    me.copies("Copy As: etcdctl put Command")
    for shell in SHELLS:
        me.somebody_deletes("leased")
        me.pastes_into(shell)
        found = me.cluster.keys("v3")[me.name("leased")]
        assert found.lease == int(lease, 16), f"the key is on lease {found.lease:x}, not {lease}"


def copy_bytes(me):
    me.has("from", b"\x00\x01\xfeA")
    me.has("to", b"\xff\xff")
    me.opens("from")
    me.presses("ctrl+a", "ctrl+c")
    me.opens("to")
    me.presses("ctrl+a", "ctrl+v")
    me.saves()
    me.expects_on_server("to", b"\x00\x01\xfeA")


def a_call_of_the_log(me):
    me.presses("ctrl+shift+l")
    me.clicks("Show heartbeats")
    me.fills("Filter requests", "Maintenance/Status")
    me.clicks("Requests", "table")

    def selects_a_row():
        me.presses("Down")
        return "Maintenance/Status" in me.sees("Request details", "text").text
    wait_until(selects_a_row, "no request for the status is listed")
    me.asks_for("Copy as Command", "context menu")
    for shell in SHELLS:
        answer = me.pastes_into(shell)
        assert me.cluster.endpoint.encode() in answer, answer
    me.presses("ctrl+shift+l")
    me.clicks("Keys", "check box")
