#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""Random keys, and random queries about them with the answers of the evaluator.

    tests/cli/chance.py ENDPOINT SEED COUNT    puts the keys into that etcd, and prints the cases as JSON
"""
import gzip
import json
import random
import re
import sys

import evaluator
from evaluator import Map, Number
from server import Client

NAMES = ["a", "b", "A", "a.b", "id", "status", "Status", "spec", "items", "first name", "app.io/name", "app", "größe", "GRÖSSE",
         "名字", "x-y", "0", "@type", "or", 'say "hi"']
WORDS = ["red", "Red", "RED", "green", "active", "inactive", "nginx:1.25", "nginx", "Cy D", "rock and roll", "", "Äpfel",
         "äpfel", "straße", "ΣΟΦΟΣ", "σοφος", "中文", "true", "null", "a (b)", "it's", 'say "hi"', "C:\\temp", "1,5",
         "2024-05-01T10:00:00Z", "2025-01-01T00:00:00Z", "x=1", "10 min", "500m", "2k", "1Ki", "1.5Mi"]
NUMBERS = ["0", "-0", "1", "1.0", "2", "-5", "7", "0.5", "1.5", "1.50", "200", "600", "1000", "1e3", "1024", "1.5E3", "9000",
           "9001", "1048576", "9007199254740992", "9007199254740993", "9223372036854775807", "-9223372036854775808",
           "18446744073709551614", "18446744073709551615", "0.1", "0.10000000000000001", "1e-7"]
TYPED_NUMBERS = ["9,000", "1,024", "1 KiB", "1kB", "1 MiB", "1.5 kb", "10 min", "3 min 20 s", "500 ms", ".5", "+7", "007",
                 "18,446,744,073,709,551,615", "9,007,199,254,740,993", "1.024e3", "600m", "1k", "0.5Ki", "1M"]
EXPRESSIONS = ["^r", "e[de]", r"^\d+$", r"\d\d\d", "(red|green)$", "^.$", "n.*x", "^-", "ä", r"\.", "^$"]
ORDERS = ["=", "=", "==", "!=", "<>", "<", "<=", ">", ">="]
OBJECT_WORDS = {"@kind": ["Secret", "ConfigMap", "Widget"], "@namespace": ["shop", "lab", "7"], "@name": ["db", "web", "007"],
                "@manager": ["kubectl", "helm", "kubelet"]}
LEASES = {0x694d7f3a1c2b4e05: 3_600, 0x7abc000000000001: 36_000}  # far from the times in the queries


def random_thing(chance, depth):
    kind = chance.random()
    if depth > 0 and kind < 0.25:
        return random_map(chance, depth - 1)
    if depth > 0 and kind < 0.45:
        return [random_thing(chance, depth - 1) for _ in range(chance.randrange(4))]
    return chance.choice([chance.choice(WORDS)] * 5 + [Number(chance.choice(NUMBERS))] * 4
                         + [chance.choice(NUMBERS), chance.choice([True, False, None])])


def random_map(chance, depth):
    names = NAMES[:chance.choice([4, 8, len(NAMES)])]
    return Map((chance.choice(names), random_thing(chance, depth)) for _ in range(chance.randrange(1, 6)))


def random_value(chance):
    text = evaluator.notation(random_map(chance, 3) if chance.random() < 0.9 else [random_map(chance, 1)] * 2)
    kind = chance.random()
    if kind < 0.05:
        return chance.choice(["red and green", "active", "Cy D", "plain words"]).encode()
    if kind < 0.08:
        return text[:-1].encode()
    if kind < 0.11:
        return b"k8s:enc:aescbc:v1:key1:" + bytes(chance.randrange(128, 192) for _ in range(48))
    if kind < 0.25:
        return gzip.compress(text.encode(), mtime=0)
    if kind < 0.45:
        text = re.sub(r"[^\x00-\x7f]", lambda sign: f"\\u{ord(sign[0]):04x}", text)
    if chance.random() < 0.1:
        text = text[:-1] + chance.choice([" /* a comment */", ", // a comment\n"]) + text[-1]
    return text.encode()


def random_objects(chance, count):
    """Kubernetes objects by their keys. Some are encrypted, some are cut, and some name themselves otherwise."""
    objects = {}
    for number in range(count):
        kind, namespace, name = (chance.choice(OBJECT_WORDS[fact]) for fact in ("@kind", "@namespace", "@name"))
        folder = "example.com/widgets" if kind == "Widget" else kind.lower() + "s"
        key = f"{chance.choice(['/registry/', f'/clusters/c{number}/'])}{folder}/{namespace}/{name}"
        managers = [{"manager": chance.choice(OBJECT_WORDS["@manager"]), "time": f"2026-0{chance.randrange(1, 4)}-01T00:00:00Z"}
                    for _ in range(chance.randrange(3))]
        named = chance.choice([name] * 5 + ["other"])
        metadata = {"managedFields": managers, "name": named, "namespace": namespace, "uid": "1"}
        text = json.dumps({"apiVersion": "v1", "kind": kind, "metadata": metadata}, separators=(",", ":")).encode()
        objects[key] = chance.choice([text + b"\n"] * 3 + [text[:-1], b"k8s:enc:aescbc:v1:key1:\x80\x81"])
    return objects


def fill(client, chance, count=400):
    """Replaces all keys, and returns them as the server has them."""
    client.clear()
    for lease, seconds in LEASES.items():
        client.grant(lease, seconds)
    names = [f"/{chance.choice(['app', 'App', 'users', 'größe'])}/{chance.choice(['', 'red-', 'n/'])}{n}" for n in range(count)]
    for batch in [names[start:start + 50] for start in range(0, count, 50)] + [chance.sample(names, 60) for _ in range(4)]:
        client.put({name: random_value(chance) for name in batch}, lambda: chance.choice([0, 0, 0, *LEASES]))
    client.put(random_objects(chance, count // 10), lambda: 0)
    return [evaluator.Key(*facts, ttl=LEASES.get(facts[-1])) for facts in client.keys()]


class Writer:
    """Writes conditions about fields that exist, in all the spellings that the grammar allows."""

    def __init__(self, chance, keys):
        self.chance, self.keys = chance, keys
        self.trees = [tree for tree, formats in map(evaluator.decode, (key.value for key in keys)) if "json" in formats]

    def any_case(self, word):
        return self.chance.choice([word] * 6 + [word.upper(), word.title()])

    def quoted(self, text):
        opening = self.chance.choice('"""\'“')
        closing = evaluator.QUOTES[opening]
        if opening == "“" and '"' in text:
            return self.quoted(text)
        return opening + text.replace("\\", "\\\\").replace(closing, "\\" + closing) + closing

    def literal(self, text):
        may_be_bare = re.fullmatch(r"[^\s\"'=<>~](.*\S)?", text) and text.count("(") == text.count(")") \
            and not re.search(r"\b(and|or)\b(?! roll$)", text) and not re.search(r"\).*\(|\(.*\)\w", text)
        return text if may_be_bare and self.chance.random() < 0.75 else self.quoted(text)

    def field(self):
        """A path into one of the values, and what is there."""
        thing, text = self.chance.choice(self.trees), ""
        while isinstance(thing, list) and thing and (not text or self.chance.random() < 0.6):
            if isinstance(thing, Map):
                name, thing = self.chance.choice(thing)
                name = self.any_case(name) if name != "@type" else name
                needs_quotes = '"' in name or (name.lower() == "or" and not text)
                spelling = self.chance.random()
                if spelling < 0.05:
                    text += f"[{self.quoted(name)}]"
                    continue
                bare = name.replace(".", "\\.") if spelling > 0.7 else name
                text += "." * (bool(text) or spelling > 0.9)
                text += self.quoted(name) if needs_quotes or spelling < 0.2 else bare
            else:
                index = self.chance.randrange(len(thing))
                thing = thing[index]
                every = self.chance.choice(["", "[*]", "[]"])
                text += self.chance.choice(["", every, f"[{index}]", f".{index}" if text else ""])
        return text, thing

    def compared(self, subject, operator, literal):
        gap = " " if operator.isalpha() else self.chance.choice([" ", " ", " ", ""])
        return gap.join([subject, self.any_case(operator), literal])

    def about_field(self):
        chance = self.chance
        path, thing = self.field()
        if chance.random() < 0.05:
            path = "@value"
        kind, text = chance.random(), evaluator.text_of(thing)
        if kind < 0.12:
            return f"{self.any_case('has')} {path}"
        if kind < 0.22:
            return self.compared(path, "matches", self.quoted(chance.choice(EXPRESSIONS)))
        if kind < 0.4:
            whole = chance.choice(evaluator.names_and_scalars(thing) or ["e"])
            part = whole[chance.randrange(len(whole) + 1):][:3] or "e"
            return self.compared(path, chance.choice(["~", "~", "!~"]), self.literal(self.any_case(part)))
        if kind < 0.46:
            values = [self.quoted(text), self.literal(chance.choice(NUMBERS)), chance.choice(["red", "Cy D"])]
            return f"{path} {chance.choice(['in', 'in', 'not in'])} ({', '.join(values)})"
        if kind < 0.6:
            text = chance.choice(chance.choice([WORDS, NUMBERS, TYPED_NUMBERS]))
        return self.compared(path, chance.choice(ORDERS), self.literal(self.any_case(text)))

    def about_fact(self):
        chance = self.chance
        key, order = chance.choice(self.keys), chance.choice(ORDERS)
        if chance.random() < 0.1:
            return "has " + chance.choice(["@lease", "@ttl", "@problem", *OBJECT_WORDS])
        if chance.random() < 0.1:
            return self.compared("@problem", chance.choice(["=", "!="]), chance.choice(["syntax", "duplicate-key"]))
        if chance.random() < 0.25:
            fact = chance.choice(list(OBJECT_WORDS))
            word = self.literal(self.any_case(chance.choice(OBJECT_WORDS[fact])))
            return self.compared(self.any_case(fact), chance.choice([order, "~", "!~"]), word)
        fact, operator, literal = chance.choice([
            ("@key", order, self.literal(key.name)),
            ("@key", chance.choice(["~", "!~"]), self.literal(chance.choice(["/app/", "RED", "Größe", "1", "n/"]))),
            ("@key", "matches", self.quoted(chance.choice([r"\d5$", "^/app", "/[a-z]+-"]))),
            ("@size", order, chance.choice([f"{len(key.value)}", f"{len(key.value)} B", "0.1 KiB", "0.2kB", "0.1Ki",
                                            '"100"'])),
            ("@version", order, str(key.version)),
            ("@created", order, chance.choice(["", "r "]) + f"{key.created:,}"),
            ("@modified", order, chance.choice(["", "r "]) + str(key.modified)),
            ("@lease", chance.choice(["=", "!="]), f"{key.lease:x}"),
            ("@ttl", chance.choice(["<", ">", "<=", ">="]), chance.choice(["10 min", "2 h 30 min", "1 d", "7,200"])),
            ("@format", chance.choice(["=", "!=", "~", "!~"]), chance.choice(["json", "gzip", "encrypted"]))])
        return self.compared(self.any_case(fact), operator, literal)

    def condition(self, depth=3, is_joined=False):
        chance = self.chance
        kind = chance.random()
        if depth == 0 or kind < 0.45:
            if is_joined and chance.random() < 0.08:
                return self.quoted(chance.choice(["red", "Active", "nginx", "äpfel", "users"]))
            return self.about_field() if chance.random() < 0.75 else self.about_fact()
        if kind < 0.57:
            return f"{self.any_case('not')} {self.condition(depth - 1, True)}"
        if kind < 0.7:
            return f"({self.condition(depth - 1)})"
        join = chance.choice(["and", "and", "or", "or", "or", "&&", "||", "und", "oder"])
        return f"{self.condition(depth - 1, True)} {self.any_case(join)} {self.condition(depth - 1, True)}"


def cases(client, seed, count):
    """Fills the server. Each case has a query, the names of its keys in byte order, and how many stay open."""
    chance = random.Random(seed)
    keys = fill(client, chance)
    writer = Writer(chance, keys)
    made = []
    while len(made) < count:
        text, match_case = writer.condition(), chance.random() < 0.2
        try:
            query = evaluator.Query(text, match_case)
        except evaluator.Mistake:  # such as a bare "rock and roll" after !=
            continue
        verdicts = [query.verdict(key) for key in keys]
        made.append({"query": text, "matchCase": match_case, "skipped": verdicts.count(None),
                     "keys": [key.name for key, verdict in zip(keys, verdicts) if verdict]})
    return keys, made


if __name__ == "__main__":
    print(json.dumps(cases(Client(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]))[1]))
