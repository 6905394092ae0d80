# SPDX-License-Identifier: Apache-2.0
"""Joins the small batches of several targets, because reading Qt's headers takes longer than linting them."""
import re

from database import BATCH_SIZE, Batch, Target
from files import ROOT

# A line that declares something outside a class, since the format indents no namespace.
DECLARATION = re.compile(r"^(?!namespace|using namespace|ETCDSCOPE_)[\w[][^(={;\n]*?"
                         r"(?<![\w:])(\w+)(?: final)? *(?:[(={;]|\[\]|: |$)", re.M)


def options_of(target: Target) -> list[tuple[str, ...]]:
    options: list[tuple[str, ...]] = []
    for flag in target.flags:
        if options and options[-1] == ("-isystem",):
            options[-1] += (flag,)
        else:
            options.append((flag,))
    return options


def adds_only(option: tuple[str, ...]) -> bool:
    """Whether the option does no harm to a source that does not need it."""
    return bool(re.match(r"-I|-isystem|-DQT_\w+_LIB$|-DETCDSCOPE_\w+=", option[0]))


def names_of(batch: Batch) -> set[str]:
    """The names that would clash with those of another batch. Each main() gets a name of its own."""
    texts = [(ROOT / name).read_text(errors="replace") for name in batch.files if not name.endswith(".h")]
    return {name for text in texts for name in DECLARATION.findall(text)} - {"main"}


def can_join(one: Batch, other: Batch) -> bool:
    ours, theirs = set(options_of(one.target)), set(options_of(other.target))
    macros = [option[0].split("=")[0] for option in ours | theirs if option[0].startswith("-D")]
    return (len(one.files) + len(other.files) <= BATCH_SIZE and all(map(adds_only, ours ^ theirs))
            and len(macros) == len(set(macros)) and names_of(one).isdisjoint(names_of(other)))


def joined(one: Batch, other: Batch) -> Batch:
    options = dict.fromkeys(options_of(one.target) + options_of(other.target))
    name = one.target.name if one.parts else f"{one.target.name} and others"
    return Batch(Target(name, tuple(flag for option in options for flag in option)), one.files + other.files,
                 (one.parts or (one,)) + (other,))


def join_small(batches: list[Batch], built: set[str]) -> list[Batch]:
    """A source that is not in `built` stays alone: it may define what the source that is built instead defines."""
    result = [batch for batch in batches if any(not name.endswith(".h") and name not in built for name in batch.files)]
    bins: list[Batch] = []
    for batch in (batch for batch in batches if batch not in result):
        index = next((index for index, one in enumerate(bins) if can_join(one, batch)), None)
        if index is None:
            bins.append(batch)
        else:
            bins[index] = joined(bins[index], batch)
    return result + bins
