#!/usr/bin/python3
"""Plants one error in each configuration file, and counts how many the validator reports.

    planted.py PROGRAM          100 seeds on each of our samples; ETCDSCOPE_SEEDS gives another number
    planted.py PROGRAM FOLDER   one seed on each file of the folder

PROGRAM is validate_cases. An error counts only if Python's parser takes the file before and refuses it afterwards.
"""
import collections
import configparser
import io
import json
import os
import pathlib
import random
import re
import sys
import tomllib
import xml.etree.ElementTree

import yaml

from agreement import validate


def refuse_duplicates(names):
    if len(set(names)) < len(names):
        raise ValueError("duplicate key")


def parse_json(text):
    json.loads(text.removeprefix("\ufeff"), object_pairs_hook=lambda pairs: refuse_duplicates([one[0] for one in pairs]))


class UniqueKeys(yaml.SafeLoader):
    def compose_mapping_node(self, anchor):
        node = super().compose_mapping_node(anchor)
        refuse_duplicates([(name.tag, name.value) for name, _ in node.value if name.id == "scalar" and name.value != "<<"])
        return node


def parse_ini(text, has_switches=False):
    parser = configparser.RawConfigParser(allow_no_value=has_switches)
    parser.read_string("[before the first section]\n" + text.removeprefix("\ufeff"))


def parse_env(text):
    import dotenv.parser  # python-dotenv, which only a folder with such files needs
    bindings = list(dotenv.parser.parse_stream(io.StringIO(text)))
    if any(binding.error for binding in bindings):
        raise ValueError("invalid line")
    refuse_duplicates([binding.key for binding in bindings if binding.key])


PARSERS = {"json": parse_json, "yaml": lambda text: list(yaml.compose_all(text, UniqueKeys)), "toml": tomllib.loads,
           "xml": lambda text: xml.etree.ElementTree.fromstring(text.encode()), "ini": parse_ini,
           "cnf": lambda text: parse_ini(text, has_switches=True), "env": parse_env}


def kind_of(name):
    return "env" if name.startswith(".env.") else name.rpartition(".")[2].replace("yml", "yaml")


def accepts(kind, text):
    try:
        PARSERS[kind](text)
    except (ValueError, yaml.YAMLError, configparser.Error, xml.etree.ElementTree.ParseError, AttributeError):
        return False
    return True


def slip(text, rng):
    """Returns the name of a slip of the hand, and the text with it. The text may still be valid."""
    lines = text.splitlines(keepends=True)
    row = rng.randrange(len(lines))
    line = lines[row].rstrip("\n") + "\n"
    at = rng.randrange(len(text))
    sign = rng.choice([match.start() for match in re.finditer(r"""["'{}\[\]<>=:,/-]""", text)] or [at])

    def with_line(new):
        return "".join(lines[:row]) + new + "".join(lines[row + 1:])
    return rng.choice((
        ("sign deleted", text[:sign] + text[sign + 1:]),
        ("sign deleted", text[:sign] + text[sign + 1:]),
        ("sign doubled", text[:sign] + text[sign] + text[sign:]),
        ("sign inserted", text[:at] + rng.choice("\"'{}[]<>=:,&\\") + text[at:]),
        ("indented", with_line(rng.choice((" ", "\t")) + line)),
        ("outdented", with_line(line.removeprefix(" "))),
        ("line deleted", with_line("")),
        ("line repeated", with_line(line * 2)),
        ("cut short", text[:at]),
        ("conflict", with_line(f"<<<<<<< HEAD\n{line}=======\n{line}>>>>>>> topic\n"))))


def plant(name, text, seed):
    seed += int(os.environ.get("ETCDSCOPE_SEED", 0)) * 1_000_003
    rng = random.Random(f"{seed} {name}")
    for _ in range(1000):
        what, broken = slip(text, rng)
        if not accepts(kind_of(name), broken):
            return what, broken
    raise ValueError(f"no error fits into {name}")


def verdict(problems):
    if any("not-checked" not in problem for problem in problems):
        return "reported"
    return "not checked" if problems else "passed"


def measure(program, paths, seeds, min_reported, max_passed):
    files = [(path.name, path.read_bytes().decode()) for path in paths]
    assert files and all(accepts(kind_of(name), text) for name, text in files)
    cases = [(name, *plant(name, text, seed)) for name, text in files for seed in range(seeds)]
    unchanged = collections.Counter()
    for (name, _), problems in zip(files, validate(program, [(name, None, text) for name, text in files])):
        unchanged[verdict(problems)] += 1
        if problems:
            print("unchanged:", name, problems[:2])
    planted = collections.Counter()
    for (name, what, _), problems in zip(cases, validate(program, [(name, None, text) for name, _, text in cases])):
        planted[verdict(problems)] += 1
        if verdict(problems) != "reported":
            print(f"{verdict(problems)}: {name}, {what}")
    print(f"with an error: {dict(planted)}\nunchanged: {dict(unchanged)}")
    return (planted["reported"] >= min_reported * len(cases) and planted["passed"] <= max_passed * len(cases)
            and unchanged["reported"] <= 0.01 * len(files))


if __name__ == "__main__":
    is_ours = len(sys.argv) < 3
    folder = pathlib.Path(__file__).parent / "samples" if is_ours else pathlib.Path(sys.argv[2])
    count = int(os.environ.get("ETCDSCOPE_SEEDS", 100)) if is_ours else 1
    # Our samples are full of placeholders, so a lost quote or comment sign often leaves a real template.
    # And Python refuses some INI that other programs take, such as a section with one word.
    shares = (0.95, 0.01) if is_ours else (0.99, 0)
    sys.exit(0 if measure(sys.argv[1], sorted(folder.iterdir()), count, *shares) else 1)
