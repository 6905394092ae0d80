# SPDX-License-Identifier: Apache-2.0
"""Runs the linters. Each function that lints returns its findings as texts, and changes no source."""
import functools
import hashlib
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

from database import Batch
from files import BUILD, ROOT, LintError

FORMATTER = "clang-format-14"  # other versions break some lines differently
# Debian 12's default, clang-tidy 14, cannot parse the project. Every supported system packages 19.
PACKAGED_NAMES = {"clang-tidy": "clang-tidy-19"}
RECORDS = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "etcdscope/lint")
DIAGNOSTIC = re.compile(r"^(?:(\S.*?):\d+:\d+: )?(warning|error|fatal error): ", re.M)


def run(tool: str, *arguments: str, **variables: str) -> subprocess.CompletedProcess[str]:
    """Runs the system's own `tool`, since PATH may lead to another Python. CLANG_TIDY, MYPY etc. name another one."""
    chosen = os.environ.get(tool.upper().replace("-", "_"))
    packaged = shutil.which(PACKAGED_NAMES.get(tool, tool), path="/usr/bin")
    program = shutil.which(chosen) if chosen else packaged or shutil.which(tool)
    if not program:
        raise LintError(f"{chosen or tool} is not installed")
    return subprocess.run([program, *arguments], cwd=ROOT, env=os.environ | variables, stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, errors="replace")


def failure_of(result: subprocess.CompletedProcess[str]) -> list[str]:
    if not result.returncode:
        return []
    return [(result.stdout + result.stderr).strip() or f"{result.args[0]} ended with status {result.returncode}"]


def flake8(names: list[str]) -> list[str]:
    return failure_of(run("flake8", "--config=.flake8", *names))


def mypy(names: list[str]) -> list[str]:
    # One at a time, because mypy refuses two scripts without an extension. Old modules are read, but not judged.
    options = ["--strict", "--follow-imports=silent", "--no-error-summary", f"--cache-dir={BUILD / 'mypy'}"]
    results = [run("mypy", *options, name, MYPYPATH=f"{(ROOT / name).parent}:{ROOT / 'packaging'}") for name in names]
    return [finding for result in results for finding in failure_of(result)]


def clang_format(names: list[str]) -> list[str]:
    return failure_of(run(FORMATTER, "--dry-run", "--Werror", *names))


def shellcheck(names: list[str]) -> list[str]:
    return failure_of(run("shellcheck", "--norc", "--external-sources", "--source-path=SCRIPTDIR", "--format=gcc", *names))


@functools.cache
def digest(path: str) -> str:
    try:
        return hashlib.sha256(Path(path).read_bytes()).hexdigest()
    except OSError:
        return "unreadable"


class ClangTidy:
    """Lints batches, and remembers those that passed.

    A batch is linted again when the tool, its configuration or the flags have changed, or any file that was read.
    The records are in the user's cache and name files from the project's root, so all clones share them.
    """

    OPTIONS = ["--config-file=.clang-tidy", "--quiet", "--header-filter=.*"]

    def __init__(self, sources: list[str], new: list[str]) -> None:
        self.new = {str(ROOT / name) for name in new}
        configuration = run("clang-tidy", *self.OPTIONS, "--dump-config")
        if configuration.returncode or configuration.stderr:
            raise LintError(f"clang-tidy cannot use .clang-tidy:\n{configuration.stderr.strip()}")
        version = re.findall(r"version \S+", run("clang-tidy", "--version").stdout)
        self.setup = [version, re.sub(r"(?m)^User:.*", "", configuration.stdout)]
        # Read now, so that a file saved while clang-tidy runs is not remembered as passed.
        for name in sources:
            digest(str(ROOT / name))

    def has_passed(self, batch: Batch) -> bool:
        try:
            record = json.loads(self.record_of(batch).read_text())
        except (OSError, ValueError):
            return False
        return bool(record == self.state_of([str(ROOT / name) for name in record]))

    def lint(self, batch: Batch) -> list[str]:
        """A joined batch is remembered by its parts, which are linted one by one if they do not compile together."""
        record = self.record_of(batch)
        unit = BUILD / "batches" / record.with_suffix(".cpp").name
        for path in record, unit:
            path.parent.mkdir(parents=True, exist_ok=True)
        files = [str(ROOT / name) for name in batch.files]
        line = '#define main main{0}\n#include "{1}"\n#undef main\n' if batch.parts else '#include "{1}"\n'
        unit.write_text("".join(line.format(number, file) for number, file in enumerate(files)))
        # -H lists every included file on standard error, after one dot for each level. CI configures with -Werror,
        # under which the compiler's warnings in old headers would count.
        result = run("clang-tidy", *self.OPTIONS, str(unit), "--", *batch.target.flags, "-Wno-error", "-H",
                     GLIBC_TUNABLES="glibc.malloc.hugetlb=1")
        included = re.findall(r"(?m)^\.+ (.*)", result.stderr)
        result.stderr = re.sub(r"(?m)^\.+ .*\n", "", result.stderr)
        findings = self.findings_in(result.stdout) or failure_of(result)
        if batch.parts and result.returncode:
            print(f"lint: {batch.target.name} do not compile as one file, so each is linted alone", flush=True)
            return [finding for part in batch.parts for finding in self.lint(part)]
        if not findings:
            state = json.dumps(self.state_of(files + [os.path.realpath(path) for path in included]))
            for part in batch.parts or [batch]:
                self.record_of(part).write_text(state)
        return findings

    def findings_in(self, output: str) -> list[str]:
        """Keeps the warnings in new files, and all errors: code that clang cannot compile is not checked."""
        matches = list(DIAGNOSTIC.finditer(output))
        ends = [match.start() for match in matches[1:]] + [len(output)]
        return [output[match.start():end].rstrip().replace(f"{ROOT}/", "") for match, end in zip(matches, ends)
                if match[2] != "warning" or (match[1] and os.path.realpath(match[1]) in self.new)]

    def record_of(self, batch: Batch) -> Path:
        flags = [flag.replace(f"{ROOT}", "") for flag in batch.target.flags if flag != "-Werror"]
        key = hashlib.sha256(json.dumps([self.setup, flags, batch.files]).encode()).hexdigest()
        return RECORDS / f"{batch.target.name}-{key[:20]}.json"

    def state_of(self, paths: list[str]) -> dict[str, str]:
        return {path.removeprefix(f"{ROOT}/"): digest(path) + (" new" if path in self.new else "") for path in paths}
