# SPDX-License-Identifier: Apache-2.0
"""The rules of docs/design/query.md once more, written from that page alone, to judge the program by.

It knows finished conditions in English, and values that are JSON, JSON in gzip, JSON with comments, plain text in UTF-8,
or encrypted by Kubernetes.
A verdict is True, False, or None for what cannot be judged.
"""
import gzip
import json
import re
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction

OBJECT_FACTS = ("@kind", "@name", "@namespace", "@manager")
FACTS = ("@key", "@size", "@version", "@created", "@modified", "@lease", "@ttl", "@format", "@value", "@problem",
         *OBJECT_FACTS)
FOLDERS = {"secrets": "Secret", "configmaps": "ConfigMap"}  # of the built-in kinds, it knows these
NUMERIC_FACTS = ("@size", "@version", "@created", "@modified", "@ttl")
SIZES = {"b": 1, "bytes": 1} | {f"{letter}ib": 1024 ** power for power, letter in enumerate("kmgt", 1)} \
    | {f"{letter}b": 1000 ** power for power, letter in enumerate("kmgt", 1)}
TIMES = {"ms": Fraction(1, 1000), "s": 1, "min": 60, "h": 3600, "d": 86400}
QUANTITIES = {f"{letter}i": 1024 ** power for power, letter in enumerate("KMGTPE", 1)} \
    | {letter: Fraction(1000) ** power for power, letter in enumerate("num kMGTPE", -3) if power}
ORDERS = ("<", "<=", ">", ">=")
QUOTES = {'"': '"', "'": "'", "“": "”", "‘": "’"}

KEYWORD_END = r"""(?=[\s("'“‘]|$)"""
OPERATOR = re.compile(rf"\s*(==|!=|<>|<=|>=|!~|=|<|>|~|matches{KEYWORD_END}(?=\s*\S))", re.I)
SIGN = re.compile(r"\s*(=|!=|<|>|~|!~)")
JOIN = re.compile(rf"\s+((and|or|und|oder){KEYWORD_END}|(&&|\|\|)(?=\s))", re.I)
LIST = re.compile(r"\s*(not\s*)?in\s*\((?![^\s()]+\)\s*(=|!=|<|>|~|!~))", re.I)
WORD = re.compile(r"([\w\-$/:@#%+*?&]|\\\.|[^\x00-\x7f\s“”‘’])+")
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
    digits: str = None  # of a number without a unit
    meets_quantities: bool = False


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


def number_of_quantity(text, amount=r"[+-]?[0-9]+(?:\.[0-9]+)?"):
    found = re.fullmatch(rf"({amount})(?<=[0-9])({'|'.join(QUANTITIES)})", text)
    return exact(found[1]) * QUANTITIES[found[2]] if found else None


def looks_like_condition(text):
    """Whether a bare literal has an operator after a blank, or a path and an operator after a blank or a comma."""
    if re.search(rf"\s({SIGN.pattern}|matches{KEYWORD_END}.|{LIST.pattern})", text, re.I):
        return True
    for word in re.split(r"[\s,]+", text)[1:]:
        path = SIGN.split(word)[0].lstrip("(")
        try:
            ahead = Parser(path)
            if SIGN.search(word) and re.search(r"[^\W\d_]", path) and ahead.subject() and ahead.at == len(path):
                return True
        except Mistake:
            pass
    return False


class Parser:
    """Makes a tree of tuples: ("or", …), ("and", …), ("not", x), ("has", subject), ("text", string), and
    (operator, subject, Literal). A subject is the name of a fact, or a tuple of names."""

    def __init__(self, text, at=0):
        self.text, self.at, self.brackets, self.negations = text, at, 0, 0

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
        while self.keyword("(or|oder)") or self.take(r"\s+\|\|\s"):
            parts.append(self.all_of())
        return ("or", *parts)

    def all_of(self):
        parts = [self.one()]
        while self.keyword("(and|und)") or self.take(r"\s+&&\s"):
            parts.append(self.one())
        return ("and", *parts)

    def one(self):
        if self.keyword("not"):
            self.negations += 1
            inner = self.one()
            self.negations -= 1
            return ("not", inner)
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
            if not OPERATOR.match(self.text, self.at) and not LIST.match(self.text, self.at):
                return ("has", subject)
            self.at = start  # "has" belongs to the name
        subject = self.subject()
        if opening := self.take(LIST):
            values = [("=", subject, self.literal(subject, "=", True))]
            while self.take(r"\s*,"):
                values.append(("=", subject, self.literal(subject, "=", True)))
            if not self.take(r"\s*\)"):
                raise Mistake("a list is open")
            return ("and", ("has", subject), ("not", ("or", *values))) if opening[1] else ("or", *values)
        if self.take(r"\s*(=[<>~]|[=!]==)"):
            raise Mistake("an operator of another language")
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
            if self.take(r"""\.?\[\*?\](?![\[.]["'“‘]?\d+\b)"""):
                continue
            if index := self.take(r"\.?\[(\d+)\]"):
                path.append(index[1])
            elif self.take(r"""\.?\[(?=["'“‘])"""):
                path.append(self.string())
                if not self.take(r"\]"):
                    raise Mistake("a square bracket is open")
            elif self.take(r"\.") or not path:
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
            endings = ("and", "or", "matches") + (("und", "oder") if self.text[:start].strip() else ())
            if word[0] == "&&" or word[0].lower() in endings and not SIGN.match(self.text, word.end()) \
                    or LIST.match(self.text, self.at):
                break
            self.at = word.end()
        return self.text[start:self.at].replace("\\.", ".")

    def begins_part(self, at):
        """Whether a condition or a string begins there."""
        ahead = Parser(self.text, at)
        while ahead.keyword("not") or ahead.take(r"\s*\("):
            pass
        if ahead.take(r"""\s*["'“‘]""") or ahead.keyword("has"):
            return True
        try:
            return isinstance(ahead.subject(), str) or bool(ahead.take(OPERATOR) or ahead.take(LIST))
        except Mistake:
            return False

    def bare(self, subject, operator, is_listed):
        self.take(r"\s*")
        start, own_brackets = self.at, 0
        while self.at < len(self.text):
            sign = self.text[self.at]
            if not own_brackets and (sign == ")" and (self.brackets or operator != "matches") or sign == "," and is_listed):
                break
            own_brackets = max(0, own_brackets + {"(": 1, ")": -1}.get(sign, 0))
            if join := JOIN.match(self.text, self.at):
                if is_listed or subject in FACTS and subject not in ("@key", "@value") or self.begins_part(join.end()):
                    break
                if self.negations or operator not in ("=", "~", "matches"):
                    raise Mistake("a join in a value")
            self.at += 1
        text = self.text[start:self.at].strip()
        if looks_like_condition(text):
            raise Mistake("a condition in a value")
        return text

    def literal(self, subject, operator, is_listed=False):
        quoted = self.string()
        text = self.bare(subject, operator, is_listed) if quoted is None else quoted
        if not text and quoted is None:
            raise Mistake("no value")
        if operator in ("~", "!~", "matches"):
            return Literal(text)
        if subject == "@lease":
            return Literal(text, int(text, 16))
        if subject in NUMERIC_FACTS:
            number = number_of_literal(re.sub("^r ", "", text))
            if number is None and subject == "@size" and text[-1:] not in "num":
                number = number_of_quantity(text, AMOUNT)
            if number is None:
                raise Mistake("no number")
            return Literal(text, number)
        orders_fields = operator in ORDERS and subject not in ("@key", "@format", *OBJECT_FACTS)
        number = number_of_literal(text) if quoted is None else None
        if number is None and quoted is None and orders_fields:
            number = number_of_quantity(text, AMOUNT)
        if number is None:
            return Literal(text, meets_quantities=orders_fields and bool(re.match("[0-9]", text)))
        is_time = re.search(rf"[\d. ]({'|'.join(TIMES)})$", text, re.I)
        digits = text.replace(",", "") if re.fullmatch(AMOUNT, text, re.I) else None
        return Literal(text, number, digits, orders_fields and not is_time)


# --- values ---

ENCRYPTED = object()
UNKNOWN = object()
BEGINS_LIKE_JSON = r'[\s\[]*\{\s*"(\\.|[^"\\])*"\s*:'


def decode(value):
    """The tree or the text of a value, and its formats."""
    if value.startswith(b"k8s:enc:"):
        return ENCRYPTED, ["encrypted"]
    if value.startswith(b"\x1f\x8b"):
        tree, formats = decode(gzip.decompress(value))
        return tree, formats + ["gzip"]
    try:
        tree = json.loads(value, object_pairs_hook=Map, parse_int=Number, parse_float=Number)
        return tree, ["kubernetes" if value.startswith(b'{"apiVersion":"') else "json"]
    except ValueError:
        return value.decode(), ["text"]


def fields_of(tree):
    """What a path is looked up in. Text that begins like JSON is read without comments and trailing commas."""
    if not isinstance(tree, str) or not re.match(BEGINS_LIKE_JSON, tree):
        return tree
    for extra in (r"//[^\n]*|/\*.*?\*/", r",(?=\s*[}\]])"):
        tree = re.sub(rf'("(?:\\.|[^"\\])*")|{extra}', lambda found: found[1] or " ", tree, flags=re.S)
    fields, formats = decode(tree.encode())
    return UNKNOWN if "text" in formats else fields


def without_escapes(text):
    return re.sub(r"""\\u([0-9a-fA-F]{4})|\\([\\:=#!"'/ ])""", lambda found: found[2] or chr(int(found[1], 16)), text)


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
        if ends := [end for member in members for end in follow(member, path[count:])]:
            return ends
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


def problems(thing):
    """The ids of the checks that fail. Of these, it knows syntax and duplicate-key, and no summaries."""
    if isinstance(thing, Map):
        is_repeated = len({name for name, _ in thing}) < len(thing)
        return ["duplicate-key"] * is_repeated + problems([value for _, value in thing])
    return [one for element in thing for one in problems(element)] if is_list(thing) else []


# --- Kubernetes objects ---

def member(thing, *path):
    return next(iter(follow(thing, path)), None)


def object_fact(fact, key, tree):
    """The text of the fact, None if the key lacks it, or UNKNOWN."""
    is_damaged = fields_of(tree) is UNKNOWN
    if fact == "@manager":
        if tree is ENCRYPTED or is_damaged:
            return UNKNOWN
        entries = elements(follow(tree, ("metadata", "managedFields")))
        return member(max(reversed(entries), key=lambda entry: member(entry, "time")), "manager") if entries else None
    named = re.fullmatch(rf"/.*/({'|'.join(FOLDERS)}|example\.com/widgets)/([^/]+)/([^/]+)", key.name)
    if named and (tree is ENCRYPTED or is_damaged and "apiVersion" in tree):
        return {"@kind": FOLDERS.get(named[1], UNKNOWN), "@namespace": named[2], "@name": named[3]}[fact]
    if tree is ENCRYPTED:
        return UNKNOWN
    if member(tree, "apiVersion") is None:
        return None
    return member(tree, "kind") if fact == "@kind" else member(tree, "metadata", fact[1:])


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
            texts += [without_escapes(tree)] if "text" in formats else []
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
        if subject == "@format":
            positive = {"!=": "=", "!~": "~"}.get(kind, kind)
            is_named = kind == "has" or any(self.holds(positive, name, literal) for name in formats)
            return None if tree is ENCRYPTED and not is_named else is_named == (positive == kind)
        if subject in OBJECT_FACTS:
            text = object_fact(subject, key, tree)
            return None if text is UNKNOWN else text is not None and (kind == "has" or self.holds(kind, text, literal))
        if tree is ENCRYPTED:
            return None
        if subject == "@problem":
            checks = ["syntax"] if fields_of(tree) is UNKNOWN else problems(fields_of(tree))
            return any(kind == "has" or self.holds(kind, check, literal) for check in checks)
        if subject != "@value" and fields_of(tree) is UNKNOWN:
            return None
        found = [tree] if subject == "@value" else follow(fields_of(tree), subject)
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
        is_same_text = self.fold(text) == self.fold(literal.text)
        if operator in ("=", "!="):
            if type(thing) is str and literal.digits:
                return (is_same_text or text == literal.digits) == (operator == "=")
            return (is_same_text or number is not None and number == literal.number) == (operator == "=")
        if number is None and literal.meets_quantities:
            number = number_of_quantity(text)
        if (number is None) != (literal.number is None):
            return is_same_text and operator in ("<=", ">=")
        left, right = (self.fold(text), self.fold(literal.text)) if number is None else (number, literal.number)
        return operator in ("<=", ">=") if left == right else (left < right) == (operator[0] == "<")
