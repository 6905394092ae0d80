# SPDX-License-Identifier: Apache-2.0
"""What assistive technology sees of a program's windows."""
import contextlib
import functools
import re
from dataclasses import dataclass

import gi

gi.require_version("Atspi", "2.0")
from gi.repository import Atspi, Gio, GLib  # noqa: E402

from desk import wait_until  # noqa: E402

# What is not looked into: it has rows or lines inside.
LEAVES = {"tree", "table", "text", "label", "button", "menu item"}
FIELDS_WITH_SWITCHES = {"Search, or type a full key", "Find in value"}


class Thing:
    """Something on the screen with a role and a name."""

    def __init__(self, object, role, name, states):
        self.object, self.role, self.name, self._states = object, role, name, states

    @property
    def enabled(self):
        return self._states.contains(Atspi.StateType.ENABLED)

    @property
    def active(self):
        return self._states.contains(Atspi.StateType.ACTIVE)

    @property
    def focused(self):
        return self._states.contains(Atspi.StateType.FOCUSED)

    @property
    def focusable(self):
        return self._states.contains(Atspi.StateType.FOCUSABLE)

    @property
    def checked(self):
        return self._states.contains(Atspi.StateType.CHECKED)

    def has_focus_now(self):
        try:
            return self.object.get_state_set().contains(Atspi.StateType.FOCUSED)
        except GLib.Error:
            return False  # it went away

    def is_beside(self, other):
        return self.object.get_parent() == other.object.get_parent()

    @property
    def text(self):
        return Atspi.Text.get_text(self.object, 0, -1)

    @property
    def middle(self):
        box = self.object.get_extents(Atspi.CoordType.SCREEN)
        return box.x + box.width // 2, box.y + box.height // 2


@dataclass
class Row:
    """A row of the tree of keys. `key` is the whole key, of a directory its prefix; `keys` counts those below."""
    key: str
    is_directory: bool
    is_open: bool
    keys: int
    version: int
    revision: int
    is_selected: bool
    is_current: bool
    said: str
    place: tuple


def fits(name, wanted):
    """A star at an end of what is wanted stands for anything."""
    words = wanted.strip("*")
    return (words in name and (wanted.startswith("*") or name.startswith(words)) and
            (wanted.endswith("*") or name.endswith(words)))


def call(bus, name, path, method):
    return bus.call_sync(name, path, name, method, None, None, Gio.DBusCallFlags.NONE, 20_000, None).unpack()[0]


def accessibility_bus():
    address = call(Gio.bus_get_sync(Gio.BusType.SESSION), "org.a11y.Bus", "/org/a11y/bus", "GetAddress")
    return Gio.DBusConnection.new_for_address_sync(
        address, Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION)


@functools.cache
def role_of(object):
    return object.get_role_name().replace("push button", "button")  # as it is called before at-spi 2.54


class Menus:
    """The menus that open. An open menu belongs to no window, so that only an event tells of it.

    Somebody listens only while a menu is to open: as long as anybody does, Qt sends each key to the registry first,
    and a shortcut overtakes the letters that were typed before it."""

    EVENT = "object:state-changed:showing"

    def __init__(self):
        self._bus = accessibility_bus()
        self._opened = []
        self._listener = Atspi.EventListener.new(self._happened)

    def opened_by(self, act, window):
        """What can be chosen from the menu that `act` opens in a window, from top to bottom."""
        self._opened = []
        self._listener.register(self.EVENT)
        self._is_known_to(window, True)
        try:
            act()
            menu = wait_until(self._last, "no menu opens")
        finally:
            self._listener.deregister(self.EVENT)
            self._is_known_to(window, False)

        def items():
            found = [menu.get_child_at_index(number) for number in range(menu.get_child_count())]
            return found if None not in found else None
        return [item.get_name() for item in wait_until(items, "the menu does not say what it holds")
                if item.get_role_name() != "separator" and item.get_state_set().contains(Atspi.StateType.ENABLED)]

    def _is_known_to(self, window, listens):
        """Waits until the program knows whether somebody listens."""
        registry = "org.a11y.atspi.Registry"
        wait_until(lambda: bool(call(self._bus, registry, "/org/a11y/atspi/registry", "GetRegisteredEvents"))
                   == listens, "the registry does not take note")
        next(window.things())  # the program answers after it has heard the registry, which spoke first

    def _happened(self, event):
        with contextlib.suppress(GLib.Error):  # of what went away meanwhile
            if event.detail1 and event.source.get_role_name() == "popup menu":
                self._opened.append(event.source)

    def _last(self):
        while GLib.MainContext.default().iteration(False):
            pass
        return self._opened[-1] if self._opened else None


class Window:
    """All windows of one process: the main one, its dialogs and menus."""

    def __init__(self, process):
        self.process = process
        self._known = {}
        self._stops = []
        self._bus, self._children = accessibility_bus(), {}
        self._program = wait_until(self._find_program, "the program shows no window")
        self._program.set_cache_mask(Atspi.Cache.NONE)
        wait_until(self.has_keyboard, "the window does not get the keyboard")

    def _find_program(self):
        assert self.process.poll() is None, f"the program ended with {self.process.returncode}"
        desktop = Atspi.get_desktop(0)
        desktop.clear_cache()
        for number in range(desktop.get_child_count()):
            program = desktop.get_child_at_index(number)
            try:
                if program and program.get_process_id() == self.process.pid and program.get_child_count():
                    return program
            except GLib.Error:
                pass  # one that ends just now
        return None

    def has_keyboard(self):
        return any(thing.active for thing in self.things() if thing.role == "frame")

    def things(self):
        """What is on the screen, the window that came last first, in each from outside to inside."""
        try:
            windows = [self._program.get_child_at_index(i) for i in range(self._program.get_child_count())]
        except GLib.Error as error:
            raise AssertionError(f"the program does not answer ({error.message}); it ended with "
                                 f"{self.process.poll()}") from error
        for window in reversed(windows):
            yield from self._walk(window)

    def _walk(self, object):
        try:
            states = object.get_state_set() if object else None
            if not states or not states.contains(Atspi.StateType.SHOWING):
                return
            thing = Thing(object, role_of(object), object.get_name() or "", states)
            yield thing
            if thing.role not in LEAVES or thing.name in FIELDS_WITH_SWITCHES:
                for child in self._children_of(object):
                    yield from self._walk(child)
        except GLib.Error:
            return  # it went away while it was looked at

    def _children_of(self, object):
        """One call shows whether the children are still the same; asking for them takes one call each."""
        if not object.app:
            return []
        paths = self._bus.call_sync(object.app.bus_name, object.path, "org.a11y.atspi.Accessible", "GetChildren", None, None,
                                    Gio.DBusCallFlags.NONE, 20_000, None).print_(False)
        known, children = self._children.get(object, (None, []))
        if paths != known:
            children = [child for child in map(object.get_child_at_index, range(object.get_child_count())) if child]
            if [child.path for child in children] == re.findall(r"'(/[^']*)'", paths):
                self._children[object] = paths, children
        return children

    def find(self, name, role=None, also=lambda thing: True):
        """The first thing of this name and role, or None."""
        def is_it(thing):
            return fits(thing.name, name) and role in (None, thing.role) and also(thing)
        # To look through everything takes a tenth of a second; most things are where they were.
        known = self._known.get((name, role))
        if known:
            thing = next(self._walk(known.object), None)
            if thing and is_it(thing):
                return thing
        found = next(filter(is_it, self.things()), None)
        self._known[name, role] = found
        return found

    def control(self, name, role=None):
        """The first thing of this name and role that can have the focus, or None."""
        return self.find(name, role, lambda thing: thing.focusable and thing.enabled)

    def focus(self):
        """What has the keyboard, or None."""
        def among_the_known():
            focused = next((stop for stop in self._stops if stop.has_focus_now()), None)
            return focused and next(self._walk(focused.object), None)
        if found := among_the_known():
            return found
        self._stops = [thing for thing in self.things()
                       if (thing.focusable or thing.focused) and thing.role != "page tab"]
        self._stops.reverse()  # what hands its focus on to a part of itself says that it has it too
        return among_the_known()

    def see(self, name, role=None):
        """Waits until there is such a thing."""
        return wait_until(lambda: self.find(name, role), f"there is no {name!r} on the screen")

    def value(self):
        """The value in the editor as text; None when it is not shown so."""
        editor = self.find("Value as text", "text")
        return editor.text if editor else None

    def is_saved(self):
        """Whether the key that is open has no edit, nor one that is under way."""
        button = self.find("Save…", "button")
        return button and not button.enabled and not self.find("Saving…", "label")

    def value_has_focus(self):
        """Whether what is typed goes to the value, in whichever form that is shown."""
        return any(thing.focused for thing in self.things() if fits(thing.name, "Value as *"))

    def cells(self, tree):
        """What stands in a short tree, its head too."""
        table = wait_until(lambda: self.find(tree, "tree"), lambda: f"there is no tree {tree}").object
        cells = [table.get_child_at_index(number) for number in range(table.get_child_count())]
        return [cell.get_name() for cell in cells if cell]

    def rows(self):
        """The rows of the tree of keys, also those that are scrolled away."""
        tree = self.find("Keys", "tree")
        if not tree:
            return []
        columns = 7  # of the model, whether they are shown or not
        found, above = [], []
        for first in range(0, tree.object.get_child_count(), columns):
            name, version, revision = (tree.object.get_child_at_index(first + column) for column in (0, 4, 5))
            try:
                said = name.get_description()
                level = int(re.search(r"level (\d+)$", said)[1])
                above[level - 1:] = [name.get_name()]
                below = re.match(r"folder with ([\d,]+) key", said)
                box = name.get_extents(Atspi.CoordType.SCREEN)
                states = name.get_state_set()
                found.append(Row("".join(above), bool(below), states.contains(Atspi.StateType.EXPANDED),
                                 number(below[1]) if below else 0, number(version.get_name()),
                                 number(revision.get_name()), states.contains(Atspi.StateType.SELECTED),
                                 states.contains(Atspi.StateType.ACTIVE), said,
                                 (box.x + min(box.width // 2, 40), box.y + box.height // 2)))
            except (AttributeError, TypeError, GLib.Error):
                return self.rows()  # a row went away while it was looked at
        return found

    def outline(self):
        """Everything on the screen as text, for the report of a failure."""
        lines = []
        for thing in self.things():
            if thing.name or thing.role == "text":
                lines.append(f"{thing.role} {thing.name!r}" +
                             (f" = {thing.text[:300]!r}" if thing.role == "text" else "") +
                             ("" if thing.enabled else " (grey)") + (" (focus)" if thing.focused else ""))
        return "\n".join(lines + [f"row {row}" for row in self.rows()])


def number(text):
    return int(text.replace(",", "")) if text else None
