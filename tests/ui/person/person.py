# SPDX-License-Identifier: Apache-2.0
"""A person at the window: what she does with her hands, what she sees, and what must hold afterwards.

Every act has a directory of its own, named after it; a key without a slash before it lies there. The name of a
thing on the screen may end with a star: "Saved at *".
"""
import contextlib
import itertools
import os
import re
import subprocess

from cluster import has_v2, text_of
from desk import start, wait_until
from keyboard import Keyboard
from window import Menus, Window, fits

WAYS = ("menu", "key", "context menu", "palette")


def each(**cases):
    """An act that is done once for each combination of these words."""
    def mark(act):
        act.cases = [dict(zip(cases, words)) for words in itertools.product(*cases.values())]
        return act
    return mark


class Skipped(Exception):
    """The act cannot be done with this etcd."""


class Person:
    def __init__(self, desk, cluster, program, seed):
        self.desk, self.cluster, self.program, self.seed = desk, cluster, program, seed
        self.place, self.api, self.window = "/", "v3", None
        self._menus = Menus()
        self._twins = {}

    # --- before and after an act ---

    def begins(self, name):
        self.place = f"/{name}/"
        self._twins = {}
        if not self.window:
            self.opens_the_window()

    def ends(self):
        """Holds the window against the server, and clears up as another client would."""
        if self.window:
            self.compares()
        for (api, key), value in self._twins.items():
            found = self.cluster.value(api, key)
            assert found == value, f"{key} of {api}, which was not in front, is {found!r} now"
        self.cluster.clear(self.place)

    def starts_over(self):
        """After an act that failed: a new window that remembers nothing."""
        self.cluster.recover()
        self.cluster.clear(self.place)
        if self.window:
            self.window.process.kill()
            self.window.process.wait()
        self.window, self.api = None, "v3"
        self.desk.forget()

    # --- the program ---

    def opens_the_start_page(self):
        self.window = Window(start([self.program, "--size", "1300x700"], self.desk.log))
        self.api = "v3"

    def opens_the_window(self, *options, live=True):
        """Starts the program on the cluster, and waits until its keys are live unless that is not to be."""
        self.window = Window(start([self.program, "--endpoint", self.cluster.endpoint, "--size", "1300x700", *options],
                                   self.desk.log))
        self.api = "v3"
        if live:
            self.is_live()

    def closes_the_window(self):
        self.presses("ctrl+q")

        def has_ended():
            return self.window.process.poll() is not None

        def asks_about_undo():
            """The window asks if this or an earlier act has changed a key of v2."""
            try:
                return self.window.find("Undo will be lost")
            except AssertionError:  # it ends just now
                return None
        wait_until(lambda: has_ended() or asks_about_undo(), "the window does not close")
        if not has_ended():
            self.clicks("Close Anyway")
            wait_until(has_ended, "the window does not close")
        assert self.window.process.returncode == 0, f"closing ended with status {self.window.process.returncode}"
        self.window = None

    def has_to_sign_in(self, at_once=True):
        """Somebody switches authentication on; the window is opened anew and signs in."""
        self.closes_the_window()
        self.cluster.forbid_strangers()
        self.opens_the_window(live=False)
        self.sees("*requires a user name*")
        if at_once:
            self.clicks("Save this connection")
        else:
            self.clicks("Continue Without Signing In")
            self.sees_not("*requires a user name*")
            self.clicks("Sign In…")
        self.fills("User", "root")
        self.fills("Password", "secret")
        self.presses("Return")
        self.is_live()

    def is_live(self):
        """Waits until the keys of both trees are said to be up to date."""
        self.sees("v3: live at *" if has_v2() else "live at *")

    @contextlib.contextmanager
    def at_another_window(self):
        """The block happens in a second window on the same cluster, which closes at its end."""
        mine = self.window
        self.opens_the_window()
        yield
        self.closes_the_window()
        self.window = mine

    # --- hands ---

    def types(self, text):
        self.desk.type(text)

    def presses(self, *keys):
        self.desk.press(*keys)

    def clicks(self, name, role=None, button=1):
        """Clicks what has this name, once it is there, can be clicked and stands still. Without a mouse, goes there
        with Tab."""
        if not self.desk.has_mouse:
            return Keyboard(self.desk, self.window).uses(name, role)
        places = [None]

        def stands_still():
            found = self.window.find(name, role)
            places.append(found.middle if found and found.enabled else None)
            return places[-1] and places[-1] == places[-2]
        wait_until(stands_still, f"there is no {name!r} to click")
        self.desk.click(*places[-1], button)

    def fills(self, field, text):
        # Qt names a combo box by its choice, and the type of a new v2 key is "Key" too.
        self.clicks(field, "text" if field == "Key" else None)
        self.presses("ctrl+a")
        self.types(text)

    def replaces_all(self, text):
        self.presses("ctrl+a")
        self.types(text)

    def looks_at(self, form):
        """Shows the value as Text, JSON or Hex, and clicks into it."""
        self.clicks(form)
        self.clicks({"Text": "Value as text", "JSON": "Value as formatted JSON*", "Hex": "Value as hex"}[form], "text")
        if form == "Hex":
            self.presses("ctrl+Left")  # to the bytes: in a wide editor, a click lands among the characters

    def finds_in_value(self, text):
        """Finds a text in the editor, which selects it."""
        self.presses("ctrl+f")
        self.sees("Find in value")
        self.types(text)
        self.presses("Return", "Escape")

    def asks_for(self, action, way, shortcut=None):
        """Takes an action in one of the WAYS there are."""
        if way == "key":
            self.presses(shortcut)
        elif way == "palette":
            self.calls(action)
        else:
            items = self.opens_menu(way)
            assert action in items, f"the menu has no {action!r}: {items}"
            # With the keys: Qt says where an action is in one menu only, also when it is in two.
            is_at_first = way == "menu" and not self.desk.has_mouse  # as it is when a key has opened the menu
            self.presses(*["Down"] * (items.index(action) + (0 if is_at_first else 1)), "Return")

    def opens_menu(self, way):
        """Opens the "menu" of the keys, their "context menu" or that of the open key's "button"; gives back what can
        be chosen there, from top to bottom."""
        def opens():
            if way == "button":
                self.clicks("Key actions", "button")
            else:
                self.clicks("Key", "menu item") if way == "menu" else self.presses("Menu")
        return self._menus.opened_by(opens, self.window)

    def closes_menu(self, way):
        """A menu bar that was entered with a key keeps the keyboard until a second Escape."""
        self.presses(*["Escape"] * (2 if way == "menu" and not self.desk.has_mouse else 1))

    def calls(self, action):
        """Finds an action of the keys in the command palette, and runs it."""
        self.looks_up(action)
        self.presses("Return")

    def is_refused(self, action):
        """Finds an action of the keys in the command palette, which says that it cannot be had."""
        self.looks_up(action)
        wait_until(lambda: any(cell.startswith(action + " (not available: ") for cell in self.window.cells("Commands")),
                   lambda: f"the palette has {self.window.cells('Commands')}")
        self.presses("Return", "Escape")
        self.sees_not("Search commands, keys and connections")

    def looks_up(self, action):
        self.presses("ctrl+k")
        self.sees("Search commands, keys and connections")
        self.types("Keys " + action.rstrip("…"))

    def copies(self, action, may_be_empty=False):
        """Runs an action that copies, and waits until there is something to paste."""
        self.somebody_copies("what was there before")
        self.calls(action)
        # The clipboard is empty while a value is read.
        unfinished = [b"what was there before"] + ([] if may_be_empty else [b""])
        wait_until(lambda: self.desk.clipboard() not in unfinished, f"{action} copies nothing")

    def somebody_copies(self, text):
        """Another program puts this on the clipboard."""
        self.desk.put_on_clipboard(text)

    def pastes_into(self, shell, **variables):
        """Pastes what was copied into a shell that has these variables, and presses Enter; gives back what that
        prints."""
        line = self.desk.clipboard()
        done = subprocess.run([shell], input=line + b"\n", capture_output=True, timeout=60,
                              env=os.environ | variables)
        assert done.returncode == 0, f"{shell}, given {line}: {done.stderr.decode()}"
        return done.stdout

    # --- eyes ---

    def sees(self, name, role=None):
        return self.window.see(name, role)

    def sees_not(self, name, role=None):
        wait_until(lambda: not self.window.find(name, role), f"{name!r} does not go away")

    def sees_grey(self, name):
        wait_until(lambda: not self.sees(name).enabled, f"{name!r} can be clicked")

    def sees_typed(self, field, text):
        wait_until(lambda: self.sees(field, "text").text == text,
                   lambda: f"{field!r} has {self.sees(field, 'text').text!r}, not {text!r}")

    def sees_selected(self, key):
        wait_until(lambda: self._row(text_of(self.name(key))).is_selected, f"the row of {key} is not selected")

    def sees_cell(self, tree, text):
        wait_until(lambda: any(fits(cell, text) for cell in self.window.cells(tree)),
                   lambda: f"{text!r} is not among {self.window.cells(tree)}")

    def sees_value(self, text):
        """The value of the key that is open, as text."""
        wait_until(lambda: self.window.value() == text,
                   lambda: f"the editor shows {_short(self.window.value())}, not {_short(text)}")

    # --- keys ---

    def name(self, key):
        return key if key.startswith("/") else self.place + key

    def works_at_the_top(self):
        """Names of this act have no directory before them."""
        self.place = ""

    def has(self, key, value="", *options):
        """There is such a key, written by somebody else."""
        self.somebody_writes(key, value, *options)
        return self.name(key)

    def has_in_both(self, key, value):
        """There is such a key in the tree in front, and another of the same name, not to be touched, in the
        tree that is not."""
        self.has(key, value)
        if not has_v2():
            return
        other = "v2" if self.api == "v3" else "v3"
        self.cluster.put(other, self.name(key), "not in front")
        self._twins[other, self.name(key)] = "not in front"

    def somebody_writes(self, key, value, *options):
        self.cluster.put(self.api, self.name(key), value, *options)

    def somebody_deletes(self, key):
        self.cluster.delete(self.api, self.name(key))

    def somebody_writes_all_the_time(self, key, value="{}"):
        """Every tenth of a second, as long as the block lasts; {} becomes a number."""
        return self.cluster.writing(self.api, self.name(key), value)

    def turns_to(self, api):
        """Opens the tree of this API."""
        if not has_v2():
            if api == "v2":
                raise Skipped("this etcd has no v2 API")
            return
        button = api, "check box"
        if not self.sees(*button).checked:
            if self.desk.has_mouse:
                self.clicks(*button)
            else:  # only the chosen button of a group takes the focus
                Keyboard(self.desk, self.window).reaches("v3" if api == "v2" else "v2", "check box")
                self.presses("Right" if api == "v2" else "Left", "space")
            wait_until(lambda: self.sees(*button).checked, f"the tree of {api} does not open")
        self.api = api

    def opens(self, key):
        """Goes to a key by its name and waits until its value is there, ready to be typed into."""
        self.presses("ctrl+l")
        self.replaces_all(text_of(self.name(key)))
        self.presses("Return")
        self.sees("Key " + text_of(self.name(key)))
        wait_until(self.window.value_has_focus, f"the value of {key} does not get the keyboard")

    def rows(self):
        return [row for row in self.window.rows() if "just deleted" not in row.said]

    def selects(self, key):
        """Clicks the row of a key, or of a directory when the name ends with a slash."""
        wanted = text_of(self.name(key))
        above = wanted[:wanted.rstrip("/").rfind("/") + 1]
        if above.strip("/") and not self._row(above).is_open:
            self.selects(above)
            self.presses("Right")
        if not self.desk.has_mouse:
            return Keyboard(self.desk, self.window).selects(wanted, self.window.rows)
        while True:
            place = self._row(wanted).place
            self.desk.click(*place)
            row = wait_until(lambda: self._row_after_click(wanted, place), f"a click does not select the row {wanted}")
            if row.is_selected:
                return

    def _row_after_click(self, wanted, place):
        """The row once it is selected, or is elsewhere: it may move while the hand does."""
        row = self._row(wanted)
        return row if row.is_selected or row.place != place else None

    def _row(self, wanted):
        return wait_until(lambda: next((row for row in self.rows() if row.key == wanted), None),
                          lambda: f"there is no row {wanted} among {[row.key for row in self.rows()]}")

    def saves(self, anyway=False):
        """Ctrl+S, a look at what changes, and yes. With `anyway`, also if the edit has a problem."""
        self.presses("ctrl+s")
        if not anyway:
            return self.confirms_save()

        # Until the diff is there, the button is disabled and may still change its name.
        def button():
            return next((name for name in ("Save Anyway", "Save to *") if self.window.control(name, "button")), None)
        self.clicks(wait_until(button, "the edit cannot be saved"), "button")
        self.is_saved()

    def confirms_save(self):
        self.clicks("Save to *", "button")
        self.is_saved()

    def is_saved(self):
        wait_until(self.window.is_saved, "the edit is not said to be saved")

    # --- what must hold ---

    def expects(self, key, value):
        """The server has this value (None: there is no such key), and the window shows the same."""
        self.expects_on_server(key, value)
        if value is not None and self.window.find("Key " + text_of(self.name(key))):
            self.sees_value(value)

    def expects_on_server(self, key, value):
        def found():
            return self.cluster.value(self.api, self.name(key))
        wait_until(lambda: found() == value,
                   lambda: f"{self.name(key)} is {_short(found())} on the server, not {_short(value)}")

    def compares(self):
        """The tree in front shows what the server has: names, versions, revisions, counts; and so does the editor,
        unless there is an edit."""
        wait_until(lambda: not self._differences(),
                   lambda: "window and server differ: " + "; ".join(self._differences()))

    def _differences(self):
        server, rows = self.cluster.keys(self.api), self.rows()
        closed = [row for row in rows if row.is_directory and not row.is_open]
        shown = {row.key: row for row in rows if not row.is_directory}
        problems = []
        for row in closed:
            below = sum(text_of(name).startswith(row.key) for name in server)
            if row.keys != below:
                problems.append(f"{row.key} has {below} keys, the window says {row.keys}")
        for name, key in server.items():
            if any(text_of(name).startswith(row.key) for row in closed):
                continue
            row = shown.pop(text_of(name), None)
            if row is None:
                problems.append(f"{name!r} is not shown")
            elif row.revision != key.revision or row.version not in (key.version, None):
                problems.append(f"{name!r} is version {key.version} at {key.revision}, the window says version "
                                f"{row.version} at {row.revision}")
        return problems + [f"{name} is shown and does not exist" for name in shown] + self._difference_of_value(server)

    def _difference_of_value(self, server):
        opened = self.window.control("Key *", "label")
        name = next((name for name in server if opened and opened.name == "Key " + text_of(name)), None)
        shown = self.window.value()
        if name is None or shown is None or not self.window.is_saved():
            return []
        value = self.cluster.value(self.api, name)
        # The editor breaks long lines, and shows the ends of all lines alike.
        same = isinstance(value, str) and re.sub("[\r\n]", "", value) == re.sub("[\r\n]", "", shown)
        return [] if same else [f"{name!r} is {_short(value)}, the editor shows {_short(shown)}"]


def _short(text):
    return repr(text) if text is None or len(text) < 200 else f"{text[:80]!r}… ({len(text)})"
