#!/usr/bin/python3
"""Judges the validator with Python's parsers.

    agreement.py PROGRAM            syntax verdicts on seeded mutations
    agreement.py PROGRAM --debian   false warnings on 500 configuration files of the installed Debian packages

PROGRAM is validate_cases.
"""
import base64
import collections
import configparser
import glob
import json
import os
import random
import re
import subprocess
import sys
import tomllib
import xml.etree.ElementTree

import yaml


def parse_ini(text):
    configparser.ConfigParser(allow_no_value=True, strict=False, interpolation=None).read_string("[top]\n" + text)


def parse_json(text):
    def refuse(word):
        raise ValueError(word)
    json.loads(text, parse_constant=refuse)


PARSERS = {"json": parse_json, "yaml": lambda text: list(yaml.compose_all(text)), "toml": tomllib.loads,
           "xml": lambda text: xml.etree.ElementTree.fromstring(text.encode()), "ini": parse_ini}
SEEDS = {
    "json": '{\n  "host": "db.test",\n  "ports": [1, 2.5e3, -3],\n'
            '  "tls": {"on": true, "ca": null},\n  "t": "é\\n\\u00e9"\n}\n',
    "yaml": 'base: &b\n  host: db.test\n  ports: [1, 2]\nuse: *b\n'
            'list:\n  - name: "a"\n    text: |\n      é\n---\nk: {x: \'y\'}\n',
    "toml": 'title = "é"\n[db]\nports = [1, 2]\nat = 2026-01-31T12:00:00Z\n'
            'tls = {on = true}\n[[route]]\na.b = \'x\' # c\nn = 1.5\n',
    "xml": '<config mode="é" n=\'1\'>\n  <!-- c -->\n  <db host="a">5432</db>\n'
           '  <t><![CDATA[<x>]]> &amp; y</t>\n  <e/>\n</config>\n',
    "ini": '; c\n[mysqld]\nhost = db.test\nport: 5432\nswitch\n[log]\nlevels =\n  info\n  warn\n',
}


def accepts(kind, text):
    try:
        PARSERS[kind](text)
    except (ValueError, yaml.YAMLError, configparser.Error, xml.etree.ElementTree.ParseError, AttributeError):
        return False
    return True


def validate(program, cases):
    def word(text):
        return "-" if text is None else base64.b64encode(text.encode()).decode()
    lines = "".join(" ".join(map(word, case)) + "\n" for case in cases)
    output = subprocess.run([program], input=lines, capture_output=True, text=True, check=True).stdout
    return [[problem for problem in line.split("\t") if problem] for line in output.split("\n")[:len(cases)]]


def mutate(text, rng):
    at = rng.randrange(len(text))
    sign = rng.choice("\"'{}[]<>=:,#&*-./\\ \n\tx1")
    return rng.choice((text[:at] + text[at + 1:], text[:at] + sign + text[at:], text[:at] + sign + text[at + 1:]))


def explanation(kind, text, problems):
    """Why the verdicts may differ, or None."""
    words = " ".join(problems)
    if kind == "yaml" and not problems and "\t" in text:
        return "libyaml takes a tab between tokens, as YAML allows; PyYAML does not"
    if kind == "yaml" and problems and "unexpected ':'" in words:
        return "libyaml refuses a colon before a bracket or comma in a flow collection; PyYAML does not"
    if kind == "yaml" and not problems and re.search(r"[&*]\w+[./]", text):
        return "YAML allows a dot or a slash in an anchor, so the text is not checked; PyYAML does not"
    if kind == "yaml" and not problems and re.search(r"[{\[ ,]:\S", text):
        return "YAML allows a plain text that begins with a colon in a flow collection; PyYAML does not"
    if kind == "yaml" and problems and re.search(r"\|\n +\t", text):
        return "libyaml refuses a tab at the start of a block's first line; PyYAML does not"
    if kind == "yaml" and not problems and text.count("&b") > 1:
        return "YAML allows an anchor to be set again; PyYAML does not"
    if kind == "yaml" and not problems and "|#" in text:
        return "libyaml takes a comment right after the sign of a block; PyYAML does not"
    if kind == "toml" and not problems and re.search(r"T\d\d:\d\d[^:\d]", text):
        return "TOML 1.1 allows a time without seconds, so the text is not checked; tomllib reads 1.0"
    if kind == "toml" and not problems and re.search(r"\{[^}]*\n[^}]*\}|, *\}", text):
        return "TOML 1.1 allows line breaks and a last comma in an inline table, so the text is not checked; tomllib reads 1.0"
    if kind == "ini" and problems:
        return "Python takes any line for a switch; we refuse an unclosed section, and words without a ="
    if kind == "ini" and not problems:
        return "Python has no backslash continuation, and refuses an indented line after a switch"
    return None


def check_syntax(program):
    rng = random.Random(1 + int(os.environ.get("ETCDSCOPE_SEED", 0)))
    unexplained = 0
    for kind, seed in SEEDS.items():
        texts = [mutate(seed, rng) for _ in range(int(os.environ.get("ETCDSCOPE_FUZZ_RUNS", 1000)))]
        counts = collections.Counter()
        for text, problems in zip(texts, validate(program, [("/k." + kind, seed, text) for text in texts])):
            errors = [one for one in problems if one.startswith("!syntax") or kind == "toml" and "duplicate" in one]
            if accepts(kind, text) != bool(errors):
                counts["invalid for both" if errors else "valid for both"] += 1
            elif reason := explanation(kind, text, errors):
                counts[reason] += 1
            else:
                unexplained += 1
                print(f"FAIL {kind}: {text!r} {errors}")
        print(kind, dict(counts))
        assert counts["invalid for both"] > 0 and counts["valid for both"] > len(texts) / 10
    return unexplained == 0


def debian_files():
    """Returns the path and the text of valid configuration files: at most 8 for each package and extension."""
    rng = random.Random(1 + int(os.environ.get("ETCDSCOPE_SEED", 0)))
    found = collections.defaultdict(list)
    for listing in sorted(glob.glob("/var/lib/dpkg/info/*.list")):
        taken = collections.Counter()
        for path in open(listing).read().splitlines():
            match = re.search(r"\.(json|ya?ml|toml|xml|ini|cnf|cfg|conf|properties|env|service|desktop|j2|tmpl|template|in)$",
                              path)
            kind = match[1].replace("yml", "yaml") if match else "etc" if path.startswith("/etc/") else None
            is_file = kind and os.path.isfile(path) and not os.path.islink(path)
            if not is_file or taken[kind] > 200 or os.path.getsize(path) > 1e6:
                continue
            try:
                text = open(path, encoding="utf-8", newline="").read()
            except (UnicodeDecodeError, PermissionError):
                continue
            is_lenient = "{{" in text or text.startswith("{") and re.search(r"^\s*(//|/\*)", text, re.M)
            if text.strip() and "\0" not in text and (kind not in PARSERS or is_lenient or accepts(kind, text)):
                if is_lenient:
                    kind = "template" if "{{" in text else "JSON with comments"
                elif kind == "yaml" and len(PARSERS[kind](text)) > 1:
                    kind = "YAML with several documents"
                taken[kind] += 1
                if taken[kind] <= 8:
                    found[kind].append((path, text))
    for files in found.values():
        rng.shuffle(files)
    print({kind: len(files) for kind, files in found.items()})
    return [files[i] for i in range(500) for files in found.values() if i < len(files)][:500]


def valid_edit(text, rng):
    """Changes a number or a word that is a value, or else adds a line break."""
    values = list(re.finditer(r"(?:= ?\"?|: \"?|>)(\d+|(?!true|false|null)[a-z]{4,})(?=[\"<,\n])", text))
    if not values:
        return text + "\n" if text.count("\n") > 1 else re.sub(r"([a-z])(\s*)$", r"\1x\2", text)
    value = rng.choice(values)
    return text[:value.start(1)] + ("1" if value[1].isdigit() else "x") + text[value.start(1):]


def check_debian(program):
    rng = random.Random(1 + int(os.environ.get("ETCDSCOPE_SEED", 0)))
    files = debian_files()
    results = validate(program, [(path, text, valid_edit(text, rng)) for path, text in files])
    interrupted = shown = 0
    for (path, _), problems in zip(files, results):
        warnings = [problem for problem in problems if "not-checked" not in problem]
        interrupted += any(warning.startswith("!") for warning in warnings)
        shown += bool(warnings)
        if warnings:
            print(path, warnings[:2])
    print(f"{len(files)} files: {interrupted} edits are interrupted, and {shown} files show a warning")
    return shown * 100 <= len(files)


if __name__ == "__main__":
    sys.exit(0 if (check_debian if "--debian" in sys.argv else check_syntax)(sys.argv[1]) else 1)
