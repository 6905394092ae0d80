# SPDX-License-Identifier: Apache-2.0
"""What a person without a mouse does where another one clicks."""
from desk import wait_until

# These buttons are no stops of Tab. Each has a key instead, which its tooltip names: the field, and the key in it.
KEYS_INSTEAD = {"Clear Search": ("Search, or type a full key", "Escape")}
WORKSPACES = {"Keys": "ctrl+1"}  # Tab stops only at the current button of the rail
PRESSED = {"button", "check box", "radio button", "toggle button"}
MOST_STOPS = 80


def arrow_between(here, there):
    right, down = (to - at for at, to in zip(here.middle, there.middle))
    if abs(right) > abs(down):
        return "Right" if right > 0 else "Left"
    return "Down" if down > 0 else "Up"


class Keyboard:
    def __init__(self, desk, window):
        self.desk, self.window = desk, window

    def uses(self, name, role=None):
        """Presses a button, opens a menu of the menu bar, or enters anything else."""
        if name in KEYS_INSTEAD:
            field, key = KEYS_INSTEAD[name]
            self.reaches(field)
            self.desk.press(key)
        elif role == "check box" and name in WORKSPACES:
            self.desk.press(WORKSPACES[name])
        elif role == "menu item":
            self.desk.press("alt+" + name[0].lower())
        elif self.reaches(name, role).role in PRESSED | {"table"}:  # a table selects its current row
            # Space does not press a Save button that has got the focus by itself.
            writes = name.startswith(("Save to", "Overwrite ", "Recreate in"))
            self.desk.press("Return" if writes else "space")

    def reaches(self, name, role=None):
        """Moves the focus to a control: with Tab, and with an arrow inside a group of buttons of which one is chosen.
        Gives back the control."""
        way, passed, key = [], [], "Tab"
        while len(way) < MOST_STOPS:
            wanted = wait_until(lambda: self.window.control(name, role), f"there is no {name!r} that takes the focus")
            here = wait_until(self.window.focus, f"nothing has the focus after {way}")
            if here.object == wanted.object:
                return wanted
            # Tab stops at the chosen button of a group alone. Once it has missed the wanted one, arrows are tried.
            is_in_group = wanted.role in PRESSED and here.role == wanted.role and here.is_beside(wanted)
            key = arrow_between(here, wanted) if is_in_group and (here.object in passed or key != "Tab") else "Tab"
            passed.append(here.object)
            way.append(here.name)
            if "Ctrl+M" in here.object.get_description():  # an editor, in which Tab would indent
                self.desk.press("ctrl+m")
            self.desk.press(key)
            wait_until(lambda: not here.has_focus_now(), f"the focus does not leave {here.name!r}")
        raise AssertionError(f"Tab does not lead to {name!r}, only to {list(dict.fromkeys(way))}")

    def selects(self, key, rows):
        """Goes to a row of the tree of keys with the arrows. rows() gives the rows as they are now."""
        self.reaches("Keys", "tree")

        def step():
            found = rows()
            to = next((line for line, row in enumerate(found) if row.key == key), None)
            at = next((line for line, row in enumerate(found) if row.is_current), None)
            if to is None:
                return None
            if at is None:
                return "Home"
            if at == to:
                return "arrived" if found[to].is_selected else "space"
            return "Down" if to > at else "Up"

        def place():
            return [(row.key, row.is_selected) for row in rows() if row.is_current]
        while (arrow := wait_until(step, f"there is no row {key}")) != "arrived":
            before = place()
            self.desk.press(arrow)
            wait_until(lambda: place() != before, f"{arrow} does not move from the row {before}")
