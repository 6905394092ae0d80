# SPDX-License-Identifier: Apache-2.0
"""Chooses the tests for a change. docs/testing.md explains the rules."""
import math
import re
import subprocess
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import lru_cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PRODUCT = ("app/", "core/", "ui/", "resources/")

# All times are wall seconds on two cores. Of five minutes, the budget leaves two for the program's own build.
BUDGET = 180
UNLISTED_COST = (2, 1)  # a test that is not measured yet is new, and so is selected anyway
LINK_SECONDS = 1.5
COMPILE_SECONDS_PER_CLASS = 0.7
CLASSES_PER_BATCH = 24  # see etcdscope_compile_together()
SANITIZED_BUILD_SECONDS = 10  # those executables compile the changed module once more
LEAST_SIMILARITY = 0.25  # of the best test's; below it, tests share only words that many files have

# These checks read whole folders, so no include leads to them. A pattern of paths, and one of test names.
CHECKS = {
    r"": r"one_edit|docs_.*",
    r"app/|core/|ui/": r"tst_layers|portable_sources",
    r"app/|ui/|translations/": r"translations",
    r"tests/": r"no_clock_assertions",
    r"docs/(manual/|command-line|app-definitions|limits|window-reference)": r"tst_help",
    r"tests/fuzz/corpus/": r"fuzz_framestoindex",
    r"tests/runner/schedule/": r"changed_selection|schedule",
    r"packaging/|cmake/|CMake|CHANGELOG|app/cli/": r"installed_files",
    r"dev$|\.ci/|\.github/|packaging/|tests/packages/": r"dev_packages|workflows",
    r"tools/lint/|\.clang-|\.flake8|\.ci/run": r"lint",
}


@dataclass(frozen=True)
class Tree:
    """The files of the work tree or of a commit."""
    paths: frozenset[str]
    text: Callable[[str], str]


@dataclass(frozen=True)
class Test:
    name: str
    source: str  # its tst_NAME.cpp or its script
    executable: str  # empty for a script
    sanitized: bool
    seconds: int
    cpu: int

    @property
    def share(self) -> float:
        """What it adds to a run that keeps all job slots of two cores busy; see schedule.cmake."""
        return (self.seconds + 4 * self.cpu) / 10


@dataclass(frozen=True)
class Selection:
    required: list[Test]
    users: list[Test]
    similar: list[Test]
    users_left_out: list[Test]

    @property
    def tests(self) -> list[Test]:
        return self.required + self.users + self.similar

    @property
    def seconds(self) -> float:
        return max([sum(test.share for test in self.tests)] + [test.seconds for test in self.tests])


def git(*arguments: str) -> str:
    return subprocess.check_output(["git", *arguments], cwd=ROOT, encoding="utf-8", errors="replace")


def changed_paths(*revisions: str) -> list[str]:
    return git("diff", "--name-only", "--no-renames", "--relative", "-z", *revisions, "--").split("\0")[:-1]


def changed_lines(paths: list[str], *revisions: str) -> str:
    """The hunks with their context, which names the function that has changed."""
    diff = git("diff", "--no-color", "--no-ext-diff", "-U3", *revisions, "--", *paths) if paths else ""
    return re.sub(r"^(diff |index |\+\+\+ |--- ).*", "", diff, flags=re.MULTILINE)


def as_text(content: bytes) -> str:
    return "" if b"\0" in content else content.decode(errors="replace")


def work_tree() -> Tree:
    files = [file for top in ("app", "core", "ui", "resources", "tests") for file in (ROOT / top).rglob("*")]
    paths = frozenset(file.relative_to(ROOT).as_posix() for file in files if file.is_file())
    return Tree(paths, lru_cache(None)(lambda path: as_text((ROOT / path).read_bytes()) if path in paths else ""))


def folder_of(path: str) -> str:
    return path.rpartition("/")[0]


def read_tests(build: Path, tree: Tree) -> list[Test]:
    """The tests of a configured build. ctest's own listing lacks the command of a test that is not built yet."""
    rows = [line.split() for line in Path(__file__).with_name("costs.txt").read_text().splitlines() if line[:1].isalpha()]
    costs = {name: (int(seconds), int(cpu)) for name, seconds, cpu in rows}
    by_name = {path.rpartition("/")[2]: path for path in tree.paths if path.startswith("tests/")}
    tests = []
    for file in sorted(build.glob("tests/**/CTestTestfile.cmake")):
        folder, text = file.parent.relative_to(build).as_posix(), file.read_text()
        if folder == "tests/runner/seeds":  # replays of other tests, which are left to the suite
            continue
        for name, command in re.findall(r"^\s*add_test\(\W*(\w+)\S* (.*)\)$", text, re.MULTILINE):
            program, *arguments = [word.rpartition("/")[2] for word in re.findall(r'"([^"]*)"', command)]
            if program == "part":
                program, *arguments = arguments[2:]
            source, executable = f"{folder}/{program}", ""
            if source not in tree.paths:
                executable = source
                names = [word + ".cpp" for word in arguments + [program]] + [program]
                source = next((by_name[one] for one in names if one in by_name), "")
            tests.append(Test(name, source, executable, folder == "tests/fuzz", *costs.get(name, UNLISTED_COST)))
    return tests


@lru_cache(8192)
def words_of(text: str) -> Counter[str]:
    """Splitting names lets the text "Clear Local Data", the id "clear-local-data" and clearLocalData() meet."""
    return Counter(" ".join(re.findall(r"[A-Z]?[a-z]{2,}", text)).lower().split())


def similarities(text: str, tests: list[Test], tree: Tree) -> dict[Test, float]:
    """TF-IDF, scaled so that the best test has 1: a shared word counts more the fewer tests have it."""
    wanted = words_of(text)
    words = {test: words_of(tree.text(test.source)) for test in tests}
    shared = {test: sorted(wanted.keys() & words[test].keys()) for test in tests}
    spread = Counter(word for test in tests for word in shared[test])
    weights = {word: math.log(len(tests) / count) ** 2 * (1 + math.log(wanted[word])) for word, count in spread.items()}
    scores = {test: sum(weights[word] * (1 + math.log(words[test][word])) for word in shared[test])
              / math.sqrt(len(words[test]) + 50) for test in tests}
    best = max(scores.values(), default=0) or 1
    return {test: score / best for test, score in scores.items()}


class Uses:
    """Which files use which, by their includes and imports."""

    def __init__(self, tree: Tree) -> None:
        self.tree = tree
        self.known: dict[str, set[str]] = {}

    def direct(self, path: str) -> set[str]:
        if path not in self.known:
            text, folder = self.tree.text(path), folder_of(path)
            if path.endswith((".h", ".cpp")):
                names = re.findall(r'#include "([^"]+)"', text)
            else:
                names = [name + ".py" for name in re.findall(r"^(?:from|import) (\w+)", text, re.MULTILINE)]
            self.known[path] = {one for name in names for one in (name, f"{folder}/{name}") if one in self.tree.paths}
        return self.known[path]

    def all(self, path: str, below: str = "") -> set[str]:
        found, new = {path}, {path}
        while new:
            new = {used for one in new for used in self.direct(one) if used.startswith(below)} - found
            found |= new
        return found

    def through_subcommands(self, script: str) -> set[str]:
        """A script includes nothing, but it drives what its subcommands include."""
        files = {f"app/cli/{word}.cpp" for word in re.findall(r'"([a-z]+)"', self.tree.text(script))} & self.tree.paths
        return {used for file in files for used in self.direct(file)}


def header_of(path: str) -> str:
    return re.sub(r"\.cpp$", ".h", path)


def tests_that_name(path: str, texts: dict[Test, str], tree: Tree) -> set[Test]:
    """The tests that name a file. For test data, also those that name the nearest folder, because they may list it."""
    def having(word: str, pattern: str) -> set[Test]:
        return {test for test, text in texts.items() if word in text and re.search(pattern, text)}

    found: set[Test] = set()
    name = path.rpartition("/")[2]
    if "." in name and name != "README.md":  # names such as "run" and "dev" are also everyday words
        found |= having(name, rf'["/]{re.escape(name)}["#]')
        lists = "".join(tree.text(one) for one in tree.paths if one.startswith("tests/") and one.endswith("/CMakeLists.txt"))
        for macro in re.findall(rf'(\w+)="[^"]*/{re.escape(name)}"', lists):
            found |= having(macro, macro)
    folder = folder_of(path).removeprefix("tests/data/").removeprefix("tests/")
    while folder and path.startswith("tests/data/"):
        listing = having(folder, rf'("|data/|tests/){re.escape(folder)}["/]')
        if listing:
            return found | listing
        folder = folder_of(folder)
    return found


def mirroring(path: str, tests: list[Test]) -> list[Test]:
    """The tests in the deepest folder that is named like the folder of a source of the program."""
    mirrors = {"core": "tests/unit", "ui": "tests/ui", "app": "tests"}
    top, *folders = path.split("/")[:-1] or [""]
    while top in mirrors and folders:
        folder = "/".join([mirrors[top], *folders])
        if found := [test for test in tests if folder_of(test.source) == folder and not test.sanitized]:
            return found
        folders.pop()
    return []


def users_of(paths: list[str], tests: list[Test], tree: Tree, uses: Uses) -> set[Test]:
    own_files = {test: uses.all(test.source, "tests/") for test in tests}
    texts = {test: "\n".join(map(tree.text, files)) for test, files in own_files.items()}
    # Only a test's own includes count for the program's headers: through the fixtures, every window test has most of them.
    headers = {test: uses.direct(test.source) if test.executable else uses.through_subcommands(test.source) for test in tests}
    users: set[Test] = set()
    for path in paths:
        header = header_of(path)
        found = {test for test in tests if {path, header} & own_files[test] or header in headers[test]}
        if not found and not path.endswith((".h", ".cpp", "CMakeLists.txt")):
            found = tests_that_name(path, texts, tree)
        if path.startswith("tests/") and not found:
            found = {test for test in tests if folder_of(test.source) == folder_of(path)}
        users |= found | set(mirroring(path, tests))
    return users


def required_for(paths: list[str], tests: list[Test]) -> list[Test]:
    checks = "|".join(names for where, names in CHECKS.items() if any(re.match(where, path) for path in paths or [""]))
    units = {test for path in paths if path.startswith("core/") for test in mirroring(path, tests)}
    return [test for test in tests if test.source in paths or re.fullmatch(checks, test.name) or test in units]


def build_seconds(paths: list[str], tests: list[Test], uses: Uses) -> dict[str, float]:
    """Roughly what each test executable takes to bring up to date."""
    classes = defaultdict(list)
    for test in tests:
        classes[test.executable].append(test)
    seconds = {"": 0.0}
    for executable in classes.keys() - {""}:
        own = classes[executable]
        stale = sum(not uses.all(test.source).isdisjoint(paths) for test in own)
        seconds[executable] = (LINK_SECONDS + SANITIZED_BUILD_SECONDS * own[0].sanitized
                               + COMPILE_SECONDS_PER_CLASS * min(len(own), stale * CLASSES_PER_BATCH))
    return seconds


def select(paths: list[str], lines_of: Callable[[list[str]], str], tests: list[Test], tree: Tree) -> Selection:
    """Takes the changed paths, and a function that returns the changed lines of some of them."""
    product = [path for path in paths if path.startswith(PRODUCT)]
    telling = product or [path for path in paths if path.startswith("tests/") and path.endswith((".h", ".cpp", ".py"))]
    files = {one for path in telling for one in (path, header_of(path), re.sub(r"\.h$", ".cpp", path))}
    by_lines = similarities(lines_of(telling), tests, tree)
    by_files = similarities("\n".join(map(tree.text, sorted(files))), tests, tree)
    score = {test: (by_lines[test] + by_files[test]) / 2 for test in tests}

    uses = Uses(tree)
    unpaid = build_seconds(paths, tests, uses)
    required = required_for(paths, tests)
    left = BUDGET - sum(test.share + unpaid.pop(test.executable, 0) for test in required)

    def take(candidates: Iterable[Test]) -> list[Test]:
        nonlocal left
        taken = []
        for test in sorted(candidates, key=lambda test: (-score[test], test.share, test.name)):
            if test.share + unpaid.get(test.executable, 0) <= left:
                left -= test.share + unpaid.pop(test.executable, 0)
                taken.append(test)
        return taken

    users = users_of(paths, tests, tree, uses) - set(required)
    taken = take(users)
    others = set(tests) - users - set(required) if product else set()
    similar = take(test for test in others if score[test] >= LEAST_SIMILARITY)
    return Selection(required, taken, similar, sorted(users - set(taken), key=lambda test: (-score[test], test.name)))
