# SPDX-License-Identifier: Apache-2.0
"""Edits that nobody thought of: random sequences, and after each step the editor shows what a plain string says.

The seed is printed at the beginning of the run; `tests/ui/person/run PROGRAM chance --seed N` does the same again.
"""
import random

from person import each

LETTERS = "0123456789abcXYZ.,:-\n"


class Text:
    """What the value should be, and a hand that changes the window and the string alike."""

    def __init__(self, me, key, value):
        self.me, self.key, self.value, self.saved, self.steps = me, key, value, value, []

    def step(self):
        act = random.choice(3 * [self.replace_one, self.look_elsewhere, self.save] +
                            [self.replace_by_as_many, self.type, self.delete, self.paste, self.undo, self.revert,
                             self.change_a_byte])
        self.steps.append(act.__name__)
        try:
            act()
            self.me.sees_value(self.value)
            if self.value == self.saved:
                self.me.sees_grey("Save…")
        except AssertionError as error:
            raise AssertionError(f"{error}; after {', '.join(self.steps)}") from error

    def select(self, most):
        """Selects some characters; gives back where."""
        start = random.randint(0, len(self.value))
        end = min(len(self.value), start + random.randint(min(most, 1), most))
        self.me.presses("ctrl+Home", *["Right"] * start, *["shift+Right"] * (end - start))
        return start, end

    def put(self, place, text):
        self.value = self.value[:place[0]] + text + self.value[place[1]:]

    def some(self, length):
        return "".join(random.choice(LETTERS) for _ in range(length))

    def some_typed(self, length):
        """Without line breaks, because Enter also indents. Pasting and the hex view add them."""
        return self.some(length).replace("\n", "n")

    def replace_one(self):
        self.replace_by_as_many(1)

    def replace_by_as_many(self, most=6):
        place = self.select(most)
        text = self.some_typed(place[1] - place[0])
        self.me.types(text)
        self.put(place, text)

    def type(self):
        place = self.select(0)
        text = self.some_typed(random.randint(1, 5))
        self.me.types(text)
        self.put(place, text)

    def delete(self):
        place = self.select(5)
        if place[0] != place[1]:
            self.me.presses("Delete")
            self.put(place, "")

    def paste(self):
        text = self.some(random.randint(1, 8))
        self.me.somebody_copies(text)
        place = self.select(8)
        self.me.presses("ctrl+v")
        self.put(place, text)

    def undo(self):
        """How much goes with one undo is the editor's own choice; redo must bring it back."""
        self.me.presses("ctrl+z", "ctrl+shift+z")

    def look_elsewhere(self):
        self.me.opens("elsewhere")
        self.me.sees_value("elsewhere")
        self.me.opens(self.key)

    def change_a_byte(self):
        self.me.looks_at("Hex")
        if self.value:
            start = random.randrange(len(self.value))
            letter = self.some(1)
            self.me.presses("ctrl+Home", *["Right"] * start)
            self.me.types(f"{ord(letter):02x}")
            self.put((start, start + 1), letter)
        self.me.looks_at("Text")

    def revert(self):
        if self.value != self.saved:
            self.me.clicks("Discard")
            self.me.clicks("Value as text")
            self.value = self.saved

    def save(self):
        if self.value != self.saved:
            self.me.saves(anyway=True)
            self.saved = self.value
        self.me.expects_on_server(self.key, self.saved)


@each(sequence=range(1, 7))
def random_edits(me, sequence):
    me.turns_to("v2" if sequence % 3 == 0 else "v3")
    random.seed(f"{me.seed}/{sequence}")
    value = random.choice(["8080", "true", "one\ntwo\n", "{\"a\": 1}", "0.0.0.0:2379"])
    me.has("value", value)
    me.has("elsewhere", "elsewhere")
    me.opens("value")
    text = Text(me, "value", value)
    for _ in range(14):
        text.step()
    text.save()
