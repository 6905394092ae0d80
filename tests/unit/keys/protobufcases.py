# SPDX-License-Identifier: Apache-2.0
"""Prints random messages of random.proto, and what Python's protobuf answers to conditions on them.

Usage: protobufcases.py SEED. Each line is a message in hexadecimal, a condition, and 0 or 1, with tabs between them.
"""
import importlib
import json
import operator
import os
import random
import subprocess
import sys
import tempfile
from typing import Any, Iterator

MAP_NAMES: dict[str, list[Any]] = {"duties": ["a", "b"], "shards": [0, 7]}
OPERATORS = {"=": operator.eq, "!=": operator.ne, ">": operator.gt, "<=": operator.le}
dice = random.Random(int(sys.argv[1]))


def element_of(field: Any) -> Any:
    return field.message_type.fields_by_name["value"] if field.name in MAP_NAMES else field


def some_scalar(field: Any) -> tuple[Any, str]:
    """Returns a value, and its literal in a query."""
    if field.enum_type:
        named = dice.choice(list(field.enum_type.values))
        return named.number, named.name
    choices: dict[str, list[Any]] = {
        "host": ["", "db", "a b"], "url": ["", "x"], "tags": ["", "x"], "blob": [b"", b"xy"], "up": [False, True],
        "big": [0, 1, 2**64 - 1], "delta": [0, -1, -2**63], "load": [0.0, 0.5, -3.0], "mask": [0, 2**32 - 1]}
    value = dice.choice(choices.get(field.name, [0, 1, -5]))
    return value, json.dumps(value.decode() if isinstance(value, bytes) else value)


def fill(message: Any, depth: int) -> None:
    message.SetInParent()
    for field in message.DESCRIPTOR.fields:
        element, held = element_of(field), getattr(message, field.name)
        if dice.random() < 0.5 or (element.message_type and depth == 2):
            continue
        if field.name in MAP_NAMES:
            name = dice.choice(MAP_NAMES[field.name])
            if element.message_type:
                fill(held[name], depth + 1)
            else:
                held[name] = some_scalar(element)[0]
        elif field.label == field.LABEL_REPEATED:
            for _ in range(dice.randrange(3)):
                if element.message_type:
                    fill(held.add(), depth + 1)
                else:
                    held.append(some_scalar(element)[0])
        elif element.message_type:
            fill(held, depth + 1)
        else:
            setattr(message, field.name, some_scalar(field)[0])


def values_of(message: Any, field: Any, name: Any) -> list[Any]:
    held = getattr(message, field.name)
    if field.name in MAP_NAMES:
        return [held[name]] if name in held else []
    if field.label == field.LABEL_REPEATED:
        return list(held)
    can_be_unset = field.message_type or field.containing_oneof
    return [] if can_be_unset and not message.HasField(field.name) else [held]


def conditions(messages: list[Any], fields: Any, above: str, depth: int) -> Iterator[tuple[str, bool]]:
    for field in fields:
        element, name = element_of(field), dice.choice(MAP_NAMES.get(field.name, [None]))
        path = above + field.name + ("" if name is None else f".{name}")
        values = [value for message in messages for value in values_of(message, field, name)]
        if name is not None or field.label != field.LABEL_REPEATED:
            yield f"has {path}", bool(values)
        if not element.message_type:
            value, literal = some_scalar(element)
            is_number = type(value) in (int, float) and not element.enum_type
            sign = dice.choice(list(OPERATORS) if is_number else ["=", "!="])
            yield f"{path} {sign} {literal}", any(OPERATORS[sign](one, value) for one in values)
        elif depth < 2 and dice.random() < 0.4:
            yield from conditions(values, fields, path + ".", depth + 1)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["protoc", "--python_out", folder, "random.proto"], cwd=os.path.dirname(__file__), check=True)
        sys.path.append(folder)
        node = importlib.import_module("random_pb2").Node
    for _ in range(40):
        message = node()
        fill(message, 0)
        stored = message.SerializeToString(deterministic=True)
        if dice.random() < 0.5:  # two messages in a row are one, in which fields are stored twice
            later = node()
            fill(later, 0)
            stored += later.SerializeToString(deterministic=True)
        for condition, holds in conditions([node.FromString(stored)], node.DESCRIPTOR.fields, "", 0):
            print(stored.hex(), condition, int(holds), sep="\t")


if __name__ == "__main__":
    main()
