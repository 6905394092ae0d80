# SPDX-License-Identifier: Apache-2.0
"""Prints random replacements with the results of Python's re, one JSON object per line. Takes a seed."""
import json
import random
import re
import sys

rng = random.Random(int(sys.argv[1]))
LETTERS = "aaabbAB01_ .-$^\\üÜ中😀\u00a0\t"
ATOMS = [".", r"\w", r"\W", r"\d", r"\s", r"\n", "[ab^]", "[^a]"]
ANCHORS = ["^", "$", r"\b", "(?=a)", "(?<!b)"]
QUANTIFIERS = ["", "", "", "?", "*", "+", "??", "*?", "{1,2}"]
BOUNDARY = r"(?:(?<!\w)|(?!\w))"


def letters(count):
    return "".join(rng.choices(LETTERS, k=count))


def piece():
    if rng.random() < 0.2:
        return rng.choice(ANCHORS)
    atom = rng.choice([rng.choice(ATOMS), re.escape(letters(1))])
    return atom + rng.choice(QUANTIFIERS[:4] if atom == "." else QUANTIFIERS)


def regex_case():
    """Returns a pattern, and one replacement in our syntax and in Python's."""
    pattern = ""
    references = [("$&", r"\g<0>"), ("$$", "$"), (r"\\", r"\\"), (r"\n", r"\n"), (r"\t", r"\t"), ("é😀", "é😀")]
    for group in range(1, rng.randint(1, 3)):
        pattern += f"(?P<g{group}>{piece()}{rng.choice(['', '|'])}{piece()}){rng.choice(['', '', '|'])}"
        references += [(form % group, rf"\g<{group}>") for form in ("$%d", "${g%d}", r"\%d", r"\g<g%d>")]
    parts = rng.choices(references, k=rng.randint(0, 3))
    return pattern + piece(), "".join(ours for ours, _ in parts), "".join(theirs for _, theirs in parts)


for number in range(1000):
    # Lines of 5,000 characters get soft breaks in the editor.
    lengths = [5000, 3, 5000] if number % 25 == 0 else rng.choices([0, 3, 20, 200], k=rng.randint(1, 5))
    text = "\n".join(letters(length) for length in lengths)
    ending = rng.choice(["\n", "\r\n", "\r"]) if "\n" in text else "\n"
    is_regex, match_case, whole_word = rng.random() < 0.7, rng.random() < 0.5, rng.random() < 0.3
    if is_regex:
        find, replacement, template = regex_case()
    else:
        find, replacement = letters(rng.randint(1, 2)), letters(rng.randint(0, 4))
        template = replacement.replace("\\", r"\\")
    expression = find if is_regex else re.escape(find)
    if whole_word:
        expression = f"{BOUNDARY}(?:{expression}){BOUNDARY}"
    result = re.sub(expression, template, text, flags=re.M | (0 if match_case else re.I))
    print(json.dumps({
        "find": find, "replacement": replacement, "case": match_case, "word": whole_word, "regex": is_regex,
        "before": text.replace("\n", ending).encode().hex(), "after": result.replace("\n", ending).encode().hex()}))
