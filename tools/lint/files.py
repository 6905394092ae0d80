# SPDX-License-Identifier: Apache-2.0
"""Finds the files that are linted: all but the old ones, which old-files.txt lists."""
import os
import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / "build/lint"
OLD_FILES = "tools/lint/old-files.txt"
LAST_OLD_COMMIT = "1e44c42"

LANGUAGES = {".cpp": "C++", ".cc": "C++", ".h": "C++", ".hpp": "C++", ".py": "Python", ".sh": "shell", ".bash": "shell"}


class LintError(Exception):
    """Linting is not possible. The text says why, and what to do."""


def language_of(path: Path) -> str | None:
    """Goes by the extension, or else by the first line."""
    if path.suffix in LANGUAGES:
        return LANGUAGES[path.suffix]
    with path.open("rb") as file:
        first_line = file.readline(200)
    if re.match(rb"#!.*\bpython[\d.]*(\s|$)", first_line):
        return "Python"
    return "shell" if re.match(rb"#!.*\b(ba|da|k)?sh(\s|$)", first_line) else None


def is_foreign(folder: Path) -> bool:
    """Whether a folder belongs to a build, an editor or another tool."""
    hidden = folder.name.startswith(".") and folder.name != ".ci"
    return hidden or folder == BUILD.parent or any((folder / mark).exists() for mark in ("CMakeCache.txt", "pyvenv.cfg"))


def source_files() -> dict[str, str]:
    """Returns the language of each source file by its path from the root. Needs no git: a clone may lack history."""
    found = {}
    for folder, subfolders, names in os.walk(ROOT):
        subfolders[:] = [name for name in subfolders if not is_foreign(Path(folder, name))]
        for path in (Path(folder, name) for name in names):
            if path.is_file() and not path.is_symlink() and (language := language_of(path)):
                found[str(path.relative_to(ROOT))] = language
    return dict(sorted(found.items()))


def listed_files() -> set[str]:
    return {line for line in (ROOT / OLD_FILES).read_text().splitlines() if line and not line.startswith("#")}


def new_files(sources: dict[str, str]) -> dict[str, str]:
    """Returns `sources` without the old files. A listed file that is gone is an error."""
    old = listed_files()
    if gone := sorted(old - sources.keys()):
        raise LintError(f"{OLD_FILES} lists files that are gone:\n  " + "\n  ".join(gone) + "\n"
                        "Change the line of a moved file and delete the line of a deleted one.\n"
                        "`./dev lint --update-old-files` does both from git's history.")
    return {name: language for name, language in sources.items() if name not in old}


def git(*arguments: str) -> list[str]:
    result = subprocess.run(["git", "-c", "core.quotePath=false", *arguments], cwd=ROOT, capture_output=True, text=True)
    if result.returncode:
        raise LintError(f"this needs git's history back to {LAST_OLD_COMMIT}: {result.stderr.strip()}")
    return result.stdout.splitlines()


def update_old_files() -> int:
    """Brings the list up to date from git, and returns its length. Moves that are only staged count too."""
    # The present lines stay, because one may record a move that git does not recognise.
    old = set(git("ls-tree", "-r", "--name-only", LAST_OLD_COMMIT)) | listed_files()
    # Commit by commit, because git no longer recognises a moved file once half of it has changed.
    renames = ["--find-renames", "-l0", "--diff-filter=R", "--name-status"]
    lines = git("log", "--reverse", "--topo-order", "--format=", *renames, f"{LAST_OLD_COMMIT}..HEAD")
    for line in filter(None, lines + git("diff", "--cached", *renames)):
        _, before, after = line.split("\t")
        if before in old:
            old.remove(before)
            old.add(after)
    listing = ROOT / OLD_FILES
    comments = [line for line in listing.read_text().splitlines() if line.startswith("#")]
    names = sorted(old & source_files().keys())
    listing.write_text("\n".join(comments + names) + "\n")
    return len(names)
