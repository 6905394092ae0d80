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
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from events import FAMILIES, FAULTS, HARMLESS, LINK_EVENTS
from judge import MISMATCHES
from layouts import LAYOUTS
from link import LINKS
from plans import ALL_ROUNDS, LOGINS, draw, plan_for
from processes import INTERRUPTED, SetupError, pause
from rounds import Round, cause_events, settle, start_cluster


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--etcdscope", metavar="PATH", type=os.path.abspath, help="the program whose report is judged")
    add("--watcher", metavar="PATH", type=os.path.abspath, help="health_watch, which stands for a background tab")
    add("--etcd", metavar="DIR", type=os.path.abspath, action="append", default=[],
        help="looks here first for etcd, etcdctl and etcdutl. Several take turns; give the oldest first")
    add("--seed", type=int, default=int(os.environ.get("ETCDSCOPE_SEED", 0)) or 1)
    add("--rounds", type=int, default=ALL_ROUNDS, help="the default of %(default)s covers every event and layout")
    add("--round", metavar="N", type=int, action="append", help="replays this round; can be repeated")
    add("--seconds", type=float, help="starts no round after this time; with --hold, how long to stay (default: 300)")
    add("--jobs", type=int, default=1, help="how many rounds run at once")
    events = dict.fromkeys(FAULTS + HARMLESS + LINK_EVENTS + sum(FAMILIES.values(), []))
    add("--hold", metavar="FAULT", choices=events, help="sets up one of these and stays: %(choices)s")
    add("--after", metavar="SECONDS", type=float, default=0, help="with --hold, time to connect before the fault")
    for flag in ("--load", "--tls"):
        add(flag, action="store_true", help="for the cluster of --hold")
    add("--authentication", nargs="?", choices=LOGINS, default="", const="simple", help="likewise")
    add("--layout", choices=LAYOUTS, default="direct", help="likewise")
    add("--link", choices=LINKS, help="puts the cluster of --hold behind this slow link")
    options = parser.parse_args()
    for folder in options.etcd:
        if not shutil.which("etcd", path=folder):
            parser.error(f"{folder} has no etcd")
    return options


def programs_for(plan, folders, number):
    """The folders of this round's etcd. A layout that this etcd cannot have becomes the direct one."""
    if plan.layout == "upgrade" and len(folders) > 1:
        return folders[:2]
    folder = folders[number % len(folders)] if folders else ""
    etcd = shutil.which("etcd", path=folder) or "etcd"
    usage = subprocess.run([etcd, "--help"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout
    if plan.layout == "upgrade" or (plan.layout == "k3s" and "--listen-client-http-urls" not in usage):
        plan.layout = "direct"
    return [folder]


def hold(options):
    plan = plan_for([options.hold], [1], options.load, options.tls, options.authentication, False, options.link, options.layout)
    with contextlib.ExitStack() as cleanup:
        cluster = start_cluster(cleanup, plan, programs_for(plan, options.etcd, 0))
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
    for what in sorted({what for played in rounds for what in played.delays}):
        longest = max(played.delays.get(what, 0) for played in rounds)
        print(f"longest time from the oracle's first write until the watcher showed {what}: {longest:.1f} s")


def play_rounds(options):
    def play(number):
        if INTERRUPTED.is_set() or (options.seconds and time.monotonic() - began > options.seconds):
            return None
        plan = draw(options.seed, number)
        programs = programs_for(plan, options.etcd, number)
        played = Round(plan, options.etcdscope, options.watcher, programs)
        if played.counts["setup errors"]:  # an overloaded machine causes elections and slow peers of its own
            print(f"again {number:2} {played.problems[-1]}")
            played = Round(plan, options.etcdscope, options.watcher, programs)
        lines = [f"{'FAIL' if played.problems else 'ok  '} {number:3} " + " | ".join(played.summary + programs[:1]).strip("| ")]
        if played.problems:
            lines += [*played.problems, f"replay with --seed {options.seed} --round {number}"]
        sys.stdout.write("\n    ".join(lines) + "\n")
        return played

    began = time.monotonic()
    print(f"seed {options.seed}, {', '.join(options.etcd) or shutil.which('etcd')}")
    with ThreadPoolExecutor(options.jobs) as pool:
        rounds = list(filter(None, pool.map(play, options.round or range(1, options.rounds + 1))))
    print_counts(rounds, options)
    return int(INTERRUPTED.is_set() or any(played.problems for played in rounds))


def main():
    options = parse_options()
    sys.stdout.reconfigure(line_buffering=True)
    for program in ("etcd", "etcdctl", "openssl", "strace"):
        if not shutil.which(program, path=os.pathsep.join([*options.etcd, os.environ["PATH"]])):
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
