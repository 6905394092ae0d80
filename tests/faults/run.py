#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""Causes seeded faults in real clusters, and compares the product's health verdict with what etcdctl finds.

Without --etcdscope and --watcher, it only checks that each fault has its effect.
"""
import argparse
import collections
import contextlib
import os
import shutil
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from events import FAULTS, HARMLESS, LINK_EVENTS
from judge import MISMATCHES
from link import LINKS
from plans import DECK_SIZE, draw, plan_for
from processes import INTERRUPTED, SetupError, pause
from rounds import Round, cause_events, settle, start_cluster


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--etcdscope", metavar="PATH", type=os.path.abspath, help="the program whose report is judged")
    add("--watcher", metavar="PATH", type=os.path.abspath, help="health_watch, which stands for a background tab")
    add("--etcd", metavar="DIR", type=os.path.abspath, help="looks here first for etcd, etcdctl and etcdutl")
    add("--seed", type=int, default=1)
    add("--rounds", type=int, default=DECK_SIZE, help="the default of %(default)s covers every event")
    add("--round", metavar="N", type=int, action="append", help="replays this round; can be repeated")
    add("--seconds", type=float, help="starts no round after this time; with --hold, how long to stay (default: 300)")
    add("--jobs", type=int, default=1, help="how many rounds run at once")
    add("--hold", metavar="FAULT", choices=FAULTS + HARMLESS + LINK_EVENTS, help="sets up one of these and stays: %(choices)s")
    add("--after", metavar="SECONDS", type=float, default=0, help="with --hold, time to connect before the fault")
    for flag in ("--load", "--tls", "--authentication"):
        add(flag, action="store_true", help="for the cluster of --hold")
    add("--link", choices=LINKS, help="puts the cluster of --hold behind this slow link")
    options = parser.parse_args()
    if options.etcd and not shutil.which("etcd", path=options.etcd):
        parser.error(f"{options.etcd} has no etcd")
    return options


def hold(options):
    plan = plan_for([options.hold], [1], options.load, options.tls, options.authentication, hashes=False, link=options.link)
    with contextlib.ExitStack() as cleanup:
        cluster = start_cluster(cleanup, plan)
        print(*cluster.options())
        pause(options.after)
        events = cause_events(cluster, plan)
        print("touched:", *sorted(member.name for member in events.touched))
        print("oracle:", str(settle(cluster, events)) or "every call succeeds")
        INTERRUPTED.wait(options.seconds or 300)


def print_counts(rounds, options):
    counts = sum((played.counts for played in rounds), collections.Counter())
    print(", ".join(f"{name}: {counts[name]}" for name in ("rounds", "oracle failed", "oracle sound", "setup errors")))
    for observer, program in [("report", options.etcdscope), ("watcher", options.watcher)]:
        if program:
            names = [*MISMATCHES, "incomplete", "no report"]
            print(f"{observer}:", ", ".join(f"{name} {counts[observer, name]}" for name in names))
    if options.watcher:
        print(f"sound rounds with a transient warning: {counts['transient warnings']}")
    for what in ("a failure", "a slow disk"):
        if delays := [played.delays[what] for played in rounds if what in played.delays]:
            print(f"longest time from the oracle's first write until the watcher showed {what}: {max(delays):.1f} s")


def play_rounds(options):
    def play(number):
        if INTERRUPTED.is_set() or (options.seconds and time.monotonic() - began > options.seconds):
            return None
        played = Round(draw(options.seed, number), options.etcdscope, options.watcher)
        if played.counts["setup errors"]:  # an overloaded machine causes elections and slow peers of its own
            print(f"again {number:2} {played.problems[-1]}")
            played = Round(draw(options.seed, number), options.etcdscope, options.watcher)
        lines = [f"{'FAIL' if played.problems else 'ok  '} {number:3} " + " | ".join(played.summary)]
        if played.problems:
            lines += [*played.problems, f"replay with --seed {options.seed} --round {number}"]
        sys.stdout.write("\n    ".join(lines) + "\n")
        return played

    began = time.monotonic()
    print(f"seed {options.seed}, {shutil.which('etcd')}")
    with ThreadPoolExecutor(options.jobs) as pool:
        rounds = list(filter(None, pool.map(play, options.round or range(1, options.rounds + 1))))
    print_counts(rounds, options)
    return int(INTERRUPTED.is_set() or any(played.problems for played in rounds))


def main():
    options = parse_options()
    sys.stdout.reconfigure(line_buffering=True)
    if options.etcd:
        os.environ["PATH"] = options.etcd + os.pathsep + os.environ["PATH"]
    for program in ("etcd", "etcdctl", "openssl", "strace"):
        if not shutil.which(program):
            print(f"SKIP   : {program} is not installed")
            return 77
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: INTERRUPTED.set())
    try:
        return hold(options) if options.hold else play_rounds(options)
    except SetupError as error:
        return str(error)


if __name__ == "__main__":
    sys.exit(main())
