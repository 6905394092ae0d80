#!/usr/bin/python3
"""Makes cases for the merge of values, and judges its results with Python's parsers.

    merges.py cases FORMAT SEED   prints a JSON list of {"base", "mine", "theirs"}
    merges.py judge FORMAT        reads that list with the results added, and prints the faults or "ok"

The results are "isWhole", "merged", and "resolved": the texts that Resolve Conflicts gives for all of mine,
for all of theirs, and for a mix.
"""
import configparser
import copy
import json
import random
import shlex
import sys
import tomllib
from typing import Any, Callable, Iterable

import yaml

Tree = dict[str, Any]
FIELDS = ["timeout", "host", "port", "user", "pool", "level", "retries", "region"]
SECTIONS = ["db", "cache", "log", "auth"]


def without_repeats(pairs: Iterable[tuple[str, Any]]) -> Tree:
    tree: Tree = {}
    for name, value in pairs:
        if name in tree:
            raise ValueError(f"{name} appears twice")
        tree[name] = value
    return tree


def yaml_tree(node: Any) -> Any:
    if isinstance(node, yaml.MappingNode):
        return without_repeats((name.value, yaml_tree(value)) for name, value in node.value)
    return [yaml_tree(item) for item in node.value] if isinstance(node, yaml.SequenceNode) else node.value


def parse_ini(text: str) -> Tree:
    parser = configparser.ConfigParser(strict=True, interpolation=None)
    parser.read_string(text)
    return {name: dict(parser[name]) for name in parser.sections()}


def parse_env(text: str) -> Tree:
    words = (word.partition("=") for word in shlex.split(text, comments=True))
    return without_repeats((name, value) for name, _, value in words)


PARSERS: dict[str, Callable[[str], Any]] = {
    "json": lambda text: json.loads(text, object_pairs_hook=without_repeats),
    "yaml": lambda text: yaml_tree(yaml.compose(text)),
    "toml": tomllib.loads,
    "ini": parse_ini,
    "env": parse_env,
}


def lines_of(tree: Tree, form: str, indent: str = "") -> list[str]:
    lines = []
    members = list(tree.items())
    if form == "toml":
        members.sort(key=lambda member: isinstance(member[1], dict))
    for name, value in members:
        if name in ("timeout", "pool", "cache"):
            lines.append(f"{indent}# about {name}")
        if isinstance(value, dict) and form == "yaml":
            lines += [f"{name}:"] + lines_of(value, form, "  ")
        elif isinstance(value, dict):
            lines += [f"[{name}]"] + lines_of(value, form) + [""]
        elif isinstance(value, list) and form == "yaml":
            lines += [f"{indent}{name}:"] + [f"{indent}  - {item}" for item in value]
        elif isinstance(value, list):
            lines += [f"{name} = ["] + [f"  {item}," for item in value] + ["]"]
        elif form == "env":
            lines.append(f"{name.upper()}={value}")
        else:
            lines.append(f"{indent}{name}: {value}" if form == "yaml" else f"{name} = {value}")
    return lines


def new_value(form: str, dice: random.Random) -> Any:
    """There are few values, so that both sides often choose the same. Two lists have no item in common."""
    number = dice.randrange(4)
    return [number, number + 10] if form not in ("ini", "env") and dice.random() < 0.15 else number


def new_fields(form: str, dice: random.Random) -> Tree:
    return {name: new_value(form, dice) for name in dice.sample(FIELDS, 6)}


def insert(tree: Tree, name: str, value: Any, dice: random.Random) -> None:
    members = list(tree.items())
    members.insert(dice.randint(0, len(members)), (name, value))
    tree.clear()
    tree.update(members)


def edited(base: Tree, form: str, dice: random.Random) -> Tree:
    """Moves, removes, adds, adds again or changes up to three fields or sections."""
    tree = copy.deepcopy(base)
    for _ in range(dice.randint(1, 3)):
        part = dice.choice([tree] + [value for value in tree.values() if isinstance(value, dict)][:2])
        is_section = part is tree and form != "env" and (form == "ini" or dice.random() < 0.3)
        name = dice.choice(SECTIONS if is_section else FIELDS)
        value = new_fields(form, dice) if is_section else new_value(form, dice)
        step = dice.choice(["move", "remove", "add again", "change"]) if name in part else "add"
        if step == "change":
            part[name] = value
        elif step == "move":
            insert(part, name, part.pop(name), dice)
        elif step == "remove" and len(part) > 2:
            del part[name]
        else:
            part.pop(name, None)
            insert(part, name, value, dice)
    return tree


def new_case(form: str, dice: random.Random) -> dict[str, str]:
    base = {} if form == "ini" else new_fields(form, dice)
    for name in [] if form == "env" else dice.sample(SECTIONS, 2):
        base[name] = new_fields(form, dice)
    line_end = dice.choice(["\n", "\n", "\r\n"])
    last_end = dice.choice([line_end, line_end, ""])
    indent = dice.choice([2, 2, None])

    def text_of(tree: Tree) -> str:
        lines = json.dumps(tree, indent=indent).split("\n") if form == "json" else lines_of(tree, form)
        return line_end.join(lines).rstrip() + last_end

    return {"base": text_of(base), "mine": text_of(edited(base, form, dice)),
            "theirs": text_of(edited(base, form, dice))}


def merged(base: Any, winner: Any, loser: Any) -> Any:
    """The merge by member. None stands for a missing member."""
    if all(isinstance(side, dict) for side in (base, winner, loser)):
        members = {name: merged(base.get(name), winner.get(name), loser.get(name)) for name in winner | loser}
        return {name: value for name, value in members.items() if value is not None}
    # A move within a section collides with the removal of that section, so here the order counts.
    return loser if json.dumps(winner) == json.dumps(base) else winner


def is_mix_of(tree: Any, one: Any, other: Any) -> bool:
    if all(isinstance(side, dict) for side in (tree, one, other)):
        return all(is_mix_of(tree.get(name), one.get(name), other.get(name)) for name in tree | one | other)
    return tree in (one, other)


def check(case: dict[str, Any], parse: Callable[[str], Any]) -> bool:
    """Raises an error for a wrong result. Returns whether the sides collide."""
    base, mine, theirs = (parse(case[side]) for side in ("base", "mine", "theirs"))
    with_mine, with_theirs = merged(base, mine, theirs), merged(base, theirs, mine)
    collides: bool = with_mine != with_theirs
    assert not (collides and case["isWhole"]), "a collision was merged"
    assert parse(case["merged"]) == with_mine, "the merge lacks a change"
    all_mine, all_theirs, mix = map(parse, case["resolved"])
    assert all_mine == with_mine and all_theirs == with_theirs, "accepting one side loses another change"
    assert is_mix_of(mix, with_mine, with_theirs), "accepting some of each side loses another change"
    return collides


def judge(cases: list[dict[str, Any]], form: str) -> list[str]:
    faults = []
    collisions = 0
    for case in cases:
        try:
            collisions += check(case, PARSERS[form])
        except (AssertionError, ValueError, yaml.YAMLError, configparser.Error) as error:
            faults.append(f"{error}: {json.dumps(case)}")
    conflicts = sum(not case["isWhole"] for case in cases)
    if collisions == 0 or conflicts > collisions + len(cases) // 20:
        faults.append(f"{conflicts} of {len(cases)} cases have a conflict, and {collisions} need one")
    return faults


def main() -> None:
    command, form = sys.argv[1:3]
    if command == "cases":
        dice = random.Random(int(sys.argv[3]))
        print(json.dumps([new_case(form, dice) for _ in range(200)]))
    else:
        print("\n".join(judge(json.load(sys.stdin), form)) or "ok")


if __name__ == "__main__":
    main()
