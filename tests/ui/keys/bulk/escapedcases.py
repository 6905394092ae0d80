# SPDX-License-Identifier: Apache-2.0
"""Prints random replacements in escaped JSON with the results of Python's json, one per line. Takes a seed."""
import json
import random
import re
import sys

rng = random.Random(int(sys.argv[1]))
# The first letters also occur in escapes, where they must not match.
VISIBLE = "nnu0eb2//<&北京éא😀"
HIDDEN = '"\\\n\t\x01\x7f\u00a0\u200b\u202e\ufe0f'


def letters(choices, low, high):
    return "".join(rng.choices(choices, k=rng.randint(low, high)))


def value(depth):
    kind = rng.randrange(5 if depth < 2 else 3)
    if kind == 3:
        return [value(depth + 1) for _ in range(rng.randrange(4))]
    if kind == 4:
        return {letters(VISIBLE, 0, 3) + name: value(depth + 1) for name in "WXY"}
    return letters(VISIBLE * 2 + HIDDEN, 0, 12) if kind else 7.9


def replaced(item, replace):
    if isinstance(item, dict):
        return {replace(name): replaced(member, replace) for name, member in item.items()}
    if isinstance(item, list):
        return [replaced(member, replace) for member in item]
    return replace(item) if isinstance(item, str) else item


def dumps(item, style):
    text = json.dumps(item, ensure_ascii=style["ascii"], indent=style["indent"], separators=style["separators"])
    if style["slash"]:
        text = text.replace("/", "\\/")
    if style["markup"]:
        text = re.sub("[<>&]", lambda match: "\\u%04x" % ord(match[0]), text)
    if style["upper"]:
        text = re.sub(r"\\u(....)|\\.", lambda match: "\\u" + match[1].upper() if match[1] else match[0], text)
    assert json.loads(text) == item
    return text


for _ in range(500):
    style = {name: rng.random() < 0.6 for name in ("ascii", "slash", "markup", "upper")}
    style.update(indent=rng.choice([None, None, 2, "\t"]), separators=rng.choice([None, (",", ":")]))
    document = [value(0), value(0), "ñ/>"]  # the last string shows the style
    is_regex = rng.random() < 0.25
    find = "([北é😀<])(/?)" if is_regex else letters(VISIBLE, 1, 2)
    replacement = letters(VISIBLE + "上ü>𝄞", 0, 4) + (r"\g<2>\g<1>" if is_regex else "")
    after = replaced(document, lambda text: re.sub(find if is_regex else re.escape(find), replacement, text))
    print(json.dumps({"before": dumps(document, style), "find": find, "replacement": replacement, "regex": is_regex,
                      "after": dumps(after, style)}))
