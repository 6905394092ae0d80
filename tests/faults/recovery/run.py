#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Executes the generated recovery plans verbatim on real three-member clusters. See docs/testing.md."""
import argparse
import contextlib
import itertools
import os
import random
import shutil
import subprocess
import sys
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.append(str(Path(__file__).resolve().parent.parent))
from disasters import DISASTERS, verify  # noqa: E402
from hosts import Failure, Site  # noqa: E402


def all_pairs(releases, generator):
    """Rounds in which each value of a factor meets each value of every other factor."""
    candidates = list(itertools.product(releases, ["static", "grown", "restored"], ["none", "passwords", "mutual"], DISASTERS))
    generator.shuffle(candidates)
    missing = {pair for case in candidates for pair in itertools.combinations(case, 2)}
    while missing:
        best = max(candidates, key=lambda case: len(missing.intersection(itertools.combinations(case, 2))))
        missing.difference_update(itertools.combinations(best, 2))
        yield best


def play(options, number, release, history, security, disaster):
    with contextlib.ExitStack() as cleanup:
        site = Site(cleanup, random.Random(f"{options.seed}/{number}"), options.planner, release, security)
        title = f"seed {options.seed} round {number}: etcd 3.{site.version[1]}, {history}, {security}, {disaster.__name__}"
        try:
            site.build(history)
            disaster(site, site.random.choice(site.hosts))
            verify(site)
        except (Failure, subprocess.SubprocessError) as error:
            print(f"FAIL   : {title}\n{error}\n{getattr(error, 'stderr', '')}")
            for log in sorted(site.folder.glob("*.log")):
                print(f"--- {log.name}\n{log.read_text()[-1500:]}", flush=True)
            return False
        print(f"PASS   : {title}", flush=True)
        return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--planner", required=True, help="the program print_plan")
    parser.add_argument("--etcd", action="append", type=Path, help="a folder with etcd and its tools; repeatable")
    parser.add_argument("--all-pairs", action="store_true", help="instead of one round per disaster")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("ETCDSCOPE_SEED", 0)) or 1)
    parser.add_argument("--round", type=int, action="append", help="play only this round; repeatable")
    options = parser.parse_args()
    if not shutil.which("openssl") or not (options.etcd or shutil.which("etcd")):
        print("SKIP   : needs etcd and openssl")
        return 77
    releases = [folder.resolve() for folder in options.etcd or [Path(shutil.which("etcd")).parent]]
    rounds = list(enumerate(all_pairs(releases, random.Random(options.seed))))
    if options.round:
        rounds = [rounds[number] for number in options.round]
    elif not options.all_pairs:
        rounds = [next(one for one in rounds if disaster in one[1]) for disaster in DISASTERS]
    passed = sum(play(options, number, *case) for number, case in rounds)
    print(f"{passed} of {len(rounds)} rounds passed")
    return int(passed < len(rounds))


if __name__ == "__main__":
    sys.exit(main())
