# SPDX-License-Identifier: Apache-2.0
"""The rules of docs/design/query.md once more, written from that page alone, to judge the program by.

It knows finished conditions in English, and values that are JSON, JSON in gzip, plain text or encrypted by Kubernetes.
A verdict is True, False, or None for what cannot be judged.
"""
import gzip
import json
import re
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

FACTS = ("@key", "@size", "@version", "@created", "@modified", "@lease", "@ttl", "@format", "@value")
NUMERIC_FACTS = ("@size", "@version", "@created", "@modified", "@ttl")
SIZES = {"b": 1, "bytes": 1} | {f"{letter}ib": 1024 ** power for power, letter in enumerate("kmgt", 1)} \
    | {f"{letter}b": 1000 ** power for power, letter in enumerate("kmgt", 1)}
TIMES = {"ms": Fraction(1, 1000), "s": 1, "min": 60, "h": 3600, "d": 86400}
QUOTES = {'"': '"', "'": "'", "“": "”", "‘": "’"}

KEYWORD_END = r"""(?=[\s("'“‘]|$)"""
OPERATOR = re.compile(rf"\s*(==|!=|<>|<=|>=|!~|=|<|>|~|matches{KEYWORD_END}(?=\s*\S))", re.I)
SIGN = re.compile(r"\s*(=|!=|<|>|~|!~)")
JOIN = re.compile(rf"\s+((and|or){KEYWORD_END}|(&&|\|\|)(?=\s))", re.I)
WORD = re.compile(r"([\w\-$/:@#%+*?&]|[^\x00-\x7f\s“”‘’])+")
AMOUNT = r"[+-]?(?:(?:[1-9]\d{0,2}(?:,\d{3})+|\d+)(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?"


class Mistake(Exception):
    pass


@dataclass(frozen=True)
class Key:
    name: str
    value: bytes
    version: int
    created: int
    modified: int
    lease: int = 0
    ttl: int = None


@dataclass(frozen=True)
class Literal:
    text: str
    number: Fraction = None


class Number(str):
    """A number of JSON in its own spelling."""


class Map(list):
    """Pairs of name and value. A name may stand twice."""


# --- reading a query ---

def exact(text):
    return Fraction(Decimal(text.replace(",", "")))


def number_of_literal(text):
    text = text.lower()
    if re.fullmatch(AMOUNT, text):
        return exact(text)
    if (size := re.fullmatch(rf"({AMOUNT}) ?([a-z]+)", text)) and size[2] in SIZES:
        return exact(size[1]) * SIZES[size[2]]
    part = rf"({AMOUNT}) ?(ms|min|s|h|d)"
    if re.fullmatch(rf"{part}( {part})*", text):
        parts = [(exact(amount), TIMES[unit]) for amount, unit in re.findall(part, text)]
        if all(one[1] > other[1] for one, other in zip(parts, parts[1:])):
            return sum(amount * unit for amount, unit in parts)
    return None


class Parser:
    """Makes a tree of tuples: ("or", …), ("and", …), ("not", x), ("has", subject), ("text", string), and
    (operator, subject, Literal). A subject is the name of a fact, or a tuple of names."""

    def __init__(self, text, at=0):
        self.text, self.at, self.brackets = text, at, 0

    def take(self, pattern):
        found = re.compile(pattern, re.I).match(self.text, self.at) if isinstance(pattern, str) \
            else pattern.match(self.text, self.at)
        if found:
            self.at = found.end()
        return found

    def keyword(self, word):
        """A keyword before an operator is a name."""
        return self.take(rf"\s*{word}{KEYWORD_END}(?!{SIGN.pattern})")

    def whole(self):
        tree = self.any_of()
        if self.text[self.at:].strip():
            raise Mistake(f"more at {self.at}")
        return tree

    def any_of(self):
        parts = [self.all_of()]
        while self.keyword("or") or self.take(r"\s+\|\|\s"):
            parts.append(self.all_of())
        return ("or", *parts)

    def all_of(self):
        parts = [self.one()]
        while self.keyword("and") or self.take(r"\s+&&\s"):
            parts.append(self.one())
        return ("and", *parts)

    def one(self):
        if self.keyword("not"):
            return ("not", self.one())
        if self.take(r"\s*\("):
            self.brackets += 1
            inner = self.any_of()
            if not self.take(r"\s*\)"):
                raise Mistake("a bracket is open")
            self.brackets -= 1
            return inner
        start = self.at
        if self.keyword("has"):
            subject = self.subject()
            if not OPERATOR.match(self.text, self.at):
                return ("has", subject)
            self.at = start  # "has" belongs to the name
        subject = self.subject()
        if operator := self.take(OPERATOR):
            name = {"==": "=", "<>": "!="}.get(operator[1], operator[1].lower())
            return (name, subject, self.literal(subject, name))
        self.at = start
        if (string := self.string()) is None:
            raise Mistake(f"no operator at {self.at}")
        return ("text", string)

    def string(self):
        if not (opening := self.take(r"""\s*(["'“‘])""")):
            return None
        quote = QUOTES[opening[1]]
        if not (inner := self.take(rf"((?:\\[\\{quote}]|[^{quote}])*){quote}")):
            raise Mistake("a quote is open")
        return re.sub(rf"\\([\\{quote}])", r"\1", inner[1])

    def subject(self):
        self.take(r"\s*")
        if (fact := re.match(r"@\w+", self.text[self.at:])) and fact[0].lower() in FACTS:
            self.at += fact.end()
            return fact[0].lower()
        if re.match(r"/|@(?!(type|id|context|class|timestamp)\b)", self.text[self.at:]):
            raise Mistake("no path")
        path = []
        while True:
            if index := self.take(r"\[(\d+)\]"):
                path.append(index[1])
            elif not path or self.take(r"\."):
                path.append(self.name())
            else:
                return tuple(path)

    def name(self):
        if (string := self.string()) is not None:
            return string
        start = self.at
        if not self.take(WORD):
            raise Mistake(f"no name at {self.at}")
        while self.text.startswith(" ", self.at) and (word := WORD.match(self.text, self.at + 1)):
            if word[0] == "&&" or word[0].lower() in ("and", "or", "matches") and not SIGN.match(self.text, word.end()):
                break
            self.at = word.end()
        return self.text[start:self.at]

    def begins_part(self, at):
        """Whether a condition or a string begins there."""
        ahead = Parser(self.text, at)
        while ahead.keyword("not") or ahead.take(r"\s*\("):
            pass
        if ahead.take(r"""\s*["'“‘]""") or ahead.keyword("has"):
            return True
        try:
            return isinstance(ahead.subject(), str) or bool(ahead.take(OPERATOR))
        except Mistake:
            return False

    def bare(self, subject):
        start, own_brackets = self.at, 0
        while self.at < len(self.text):
            sign = self.text[self.at]
            if sign == ")" and not own_brackets and self.brackets:
                break
            own_brackets = max(0, own_brackets + {"(": 1, ")": -1}.get(sign, 0))
            join = JOIN.match(self.text, self.at)
            if join and (subject in FACTS and subject not in ("@key", "@value") or self.begins_part(join.end())):
                break
            self.at += 1
        return self.text[start:self.at].strip()

    def literal(self, subject, operator):
        quoted = self.string()
        text = self.bare(subject) if quoted is None else quoted
        if not text and quoted is None:
            raise Mistake("no value")
        if operator in ("~", "!~", "matches"):
            return Literal(text)
        if subject == "@lease":
            return Literal(text, int(text, 16))
        if subject in NUMERIC_FACTS:
            if (number := number_of_literal(re.sub("^r ", "", text))) is None:
                raise Mistake("no number")
            return Literal(text, number)
        return Literal(text, number_of_literal(text) if quoted is None else None)


# --- values ---

ENCRYPTED = object()


def decode(value):
    """The tree or the text of a value, and its formats."""
    if value.startswith(b"k8s:enc:"):
        return ENCRYPTED, []
    if value.startswith(b"\x1f\x8b"):
        tree, formats = decode(gzip.decompress(value))
        return tree, formats + ["gzip"]
    try:
        return json.loads(value, object_pairs_hook=Map, parse_int=Number, parse_float=Number), ["json"]
    except ValueError:
        return value.decode(), ["text"]


def is_list(thing):
    return type(thing) is list


def folded(text):
    """Simple case folding never changes the length."""
    return "".join(next(one for one in (sign.casefold(), sign.lower(), sign) if len(one) == 1) for sign in text)


def follow(thing, path):
    """All that a path finds."""
    if not path:
        return [thing]
    if is_list(thing) and re.fullmatch("[0-9]+", path[0]):
        return [end for element in thing[int(path[0]):][:1] for end in follow(element, path[1:])]
    if is_list(thing):
        return [end for element in thing for end in follow(element, path)]
    for count in range(1, len(path) + 1 if isinstance(thing, Map) else 0):
        wanted = ".".join(path[:count])
        members = [value for name, value in thing if name == wanted][-1:] \
            or [value for name, value in thing if folded(name) == folded(wanted)]
        if members:
            return [end for member in members for end in follow(member, path[count:])]
    return []


def elements(thing):
    return [inner for element in thing for inner in elements(element)] if is_list(thing) else [thing]


def notation(thing):
    if isinstance(thing, Map):
        return "{" + ", ".join(f"{notation(name)}: {notation(value)}" for name, value in thing) + "}"
    if is_list(thing):
        return "[" + ", ".join(map(notation, thing)) + "]"
    return str(thing) if isinstance(thing, Number) else json.dumps(thing, ensure_ascii=False)


def text_of(thing):
    return str(thing) if isinstance(thing, str) else notation(thing)


def names_and_scalars(thing):
    if isinstance(thing, Map):
        return [text for name, value in thing for text in [name, *names_and_scalars(value)]]
    return [text for element in thing for text in names_and_scalars(element)] if is_list(thing) else [text_of(thing)]


# --- judging ---

class Query:
    def __init__(self, text, match_case=False):
        self.tree, self.match_case = Parser(text).whole(), match_case
        self.fold = str if match_case else folded

    def verdict(self, key):
        return self.judge(self.tree, key, *decode(key.value))

    def judge(self, node, key, tree, formats):
        kind = node[0]
        if kind in ("and", "or"):
            verdicts, deciding = [self.judge(part, key, tree, formats) for part in node[1:]], kind == "or"
            return deciding if deciding in verdicts else None if None in verdicts else not deciding
        if kind == "not":
            verdict = self.judge(node[1], key, tree, formats)
            return None if verdict is None else not verdict
        if kind == "text":
            texts = [key.name, key.value.decode(errors="replace")] + ([] if tree is ENCRYPTED else names_and_scalars(tree))
            return any(self.fold(node[1]) in self.fold(text) for text in texts) or (None if tree is ENCRYPTED else False)

        subject, literal = node[1], None if kind == "has" else node[2]
        if subject == "@lease":
            if kind in ("has", "~", "!~", "matches"):
                return bool(key.lease) and (kind == "has" or self.holds(kind, f"{key.lease:016x}", literal))
            return (bool(key.lease) or kind == "=") and self.holds(kind, str(key.lease), Literal("", literal.number))
        facts = {"@key": key.name, "@size": len(key.value), "@version": key.version, "@created": key.created,
                 "@modified": key.modified, "@ttl": key.ttl}
        if subject in facts:
            return facts[subject] is not None and (kind == "has" or self.holds(kind, str(facts[subject]), literal))
        if tree is ENCRYPTED:
            return None
        if subject == "@format":
            positive = {"!=": "=", "!~": "~"}.get(kind, kind)
            return kind == "has" or any(self.holds(positive, name, literal) for name in formats) == (positive == kind)
        if subject != "@value" and "text" in formats:
            return None if re.match(r'[\s\[]*\{\s*"(\\.|[^"\\])*"\s*:', tree) else False
        found = [tree] if subject == "@value" else follow(tree, subject)
        if kind == "has":
            return bool(found)
        if not (kind in ("=", "!=") and literal.text.startswith("[")):
            found = elements(found)
        return any(self.holds(kind, thing, literal) for thing in found)

    def holds(self, operator, thing, literal):
        if operator in ("~", "!~"):
            return any(self.fold(literal.text) in self.fold(text) for text in names_and_scalars(thing)) == (operator == "~")
        if operator == "matches":
            return any(re.search(literal.text, text, 0 if self.match_case else re.I) for text in names_and_scalars(thing))
        text = text_of(thing)
        number = exact(text) if re.fullmatch(r"[+-]?[0-9]+(\.[0-9]+)?([eE][+-]?[0-9]{1,15})?", text) else None
        is_equal = self.fold(text) == self.fold(literal.text) or number is not None and number == literal.number
        if operator in ("=", "!="):
            return is_equal == (operator == "=")
        if is_equal and operator in ("<=", ">="):
            return True
        if (number is None) != (literal.number is None):
            return False
        left, right = (self.fold(text), self.fold(literal.text)) if number is None else (number, literal.number)
        return left < right if operator[0] == "<" else left > right
