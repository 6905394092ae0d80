# SPDX-License-Identifier: Apache-2.0
"""Reads the compile database of the preset `lint`, and groups C++ files into batches."""
import json
import re
import shlex
import subprocess
from dataclasses import dataclass
from pathlib import Path

from files import BUILD, ROOT, LintError

BATCH_SIZE = 48  # sources; each batch spends about 15 s on the headers of Qt alone


@dataclass(frozen=True)
class Target:
    """Sources with an equal Target can be compiled as one file."""
    name: str
    flags: tuple[str, ...]


@dataclass(frozen=True)
class Batch:
    target: Target
    files: tuple[str, ...]
    parts: tuple["Batch", ...] = ()  # the batches that were joined into this one


def read_database() -> dict[str, Target]:
    """Returns the target of each source by its path from the root. Of several targets, the first counts."""
    database = BUILD / "compile_commands.json"
    if not database.exists():
        raise LintError(f"{database} is missing. `./dev lint` writes it.")
    targets: dict[str, Target] = {}
    for entry in json.loads(database.read_text()):
        source = Path(entry["file"]).resolve()
        if source.is_relative_to(ROOT) and not source.is_relative_to(BUILD):
            words = shlex.split(entry["command"])
            end = words.index("-o")
            name = re.sub(r".*CMakeFiles/(.*?)\.dir/.*", r"\1", words[end + 1])
            targets.setdefault(str(source.relative_to(ROOT)), Target(name, tuple(words[1:end])))
    return targets


def write_moc_files(targets: dict[str, Target]) -> None:
    """Runs moc for the sources that include its output. CMake's own targets for this would compile libraries first."""
    for name, target in targets.items():
        source = ROOT / name
        included = f"{source.stem}.moc"
        folders = [flag[2:] for flag in target.flags if flag.startswith("-I") and flag.endswith("_autogen/include")]
        if not folders or f'#include "{included}"'.encode() not in source.read_bytes():
            continue
        output = Path(folders[0], included)
        if not output.exists() or output.stat().st_mtime < source.stat().st_mtime:
            output.parent.mkdir(parents=True, exist_ok=True)
            definitions = [flag for flag in target.flags if flag.startswith("-D")]
            if subprocess.run([str(BUILD / "moc"), *definitions, str(source), "-o", str(output)]).returncode:
                raise LintError(f"moc cannot read {name}")


def target_for(name: str, targets: dict[str, Target], new: list[str]) -> Target:
    """Chooses flags for a file that the database lacks: a header, or a source for another configuration."""
    path = Path(name)
    if own_source := targets.get(str(path.with_suffix(".cpp"))):
        return own_source
    # A new source comes first, because its batch is linted anyway.
    candidates = [source for source in new if source in targets] + list(targets)
    for source in candidates:
        spelling = path.name if Path(source).parent == path.parent else name
        if f'#include "{spelling}"'.encode() in (ROOT / source).read_bytes():
            return targets[source]
    for folder in path.parents:
        for source in candidates:
            if Path(source).is_relative_to(folder):
                return targets[source]
    raise LintError("the compile database names no source of this project")


def batches_of(new: list[str], targets: dict[str, Target]) -> list[Batch]:
    """Puts each file into one batch. Most of clang-tidy's time goes into Qt's headers, which a batch reads once."""
    batches = []
    groups: dict[Target, list[list[str]]] = {}
    headers = [name for name in new if name.endswith((".h", ".hpp"))]
    for name in (name for name in new if name not in headers):
        if name not in targets:  # It may define the same names as the source that is built instead.
            batches.append(Batch(target_for(name, targets, new), (name,)))
            continue
        parts = groups.setdefault(targets[name], [[]])
        if len(parts[-1]) == BATCH_SIZE:
            parts.append([])
        parts[-1].append(name)
    for name in headers:
        groups.setdefault(target_for(name, targets, new), [[]])[-1].append(name)
    return batches + [Batch(target, tuple(part)) for target, parts in groups.items() for part in parts]
