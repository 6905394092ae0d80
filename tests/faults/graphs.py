#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""Kills members, hangs their disks and cuts links of real clusters, and tries out what the product predicts: whether writes
work, and whether they still do after a member stops or is removed.

With --facts, it compares the outcomes with a plain model instead: writes work if some running voter is linked to enough
running voters to make a majority with itself.
"""
import argparse
import collections
import contextlib
import functools
import json
import multiprocessing
import os
import random
import resource
import shutil
import signal
import subprocess
import sys
import time
from concurrent.futures import ProcessPoolExecutor

from graphs_cases import cases, links_between
from graphs_cluster import STREAMS_PER_LINK, Cluster
from graphs_oracle import Outcome, judge_writes, remove
from observers import start_product
from processes import INTERRUPTED, SetupError, pause, prepare_child

# etcd's guard on removals trusts a link after 5 s.
LINK_SECONDS = 6
MAX_SETUP_ERRORS = 4  # in one case. An overloaded machine causes elections of its own.
FIELDS = {"stop": "ifStopped", "remove": "ifRemoved"}


class View:
    """One run of `report`. start_product() takes it for the cluster."""

    link = None

    def __init__(self, program, cluster, name, endpoints):
        self.cleanup, self.folder, self.name, self.endpoints = cluster.cleanup, cluster.folder, name, endpoints
        process = start_product(self, [program, "report", "--json"], subprocess.DEVNULL)
        try:
            self.text = process.communicate(timeout=90)[0]
            self.report = json.loads(self.text)
        except (subprocess.TimeoutExpired, ValueError):
            self.text, self.report = "", {}

    def options(self):
        return ["--endpoints=" + ",".join(self.endpoints)]

    def prediction(self, verb, name):
        if verb == "now":
            return self.report.get("writes", "missing")
        entries = [entry for entry in self.report.get("members", []) if entry.get("name") == name]
        return entries[0].get(FIELDS[verb], "missing") if entries else "missing"


def verdict(prediction, outcome):
    if prediction not in ("yes", "no", "unknown"):
        return "wrong"
    if outcome.kind == "refused":
        return "refused"
    if prediction == "unknown":
        return "unknown"
    return "right" if (prediction == "yes") == (outcome.kind == "works") else "wrong"


class Case:
    """Elections are random, so each cluster is asked for predictions of its own. It serves until an action changes it."""

    def __init__(self, number, graph, options):
        self.number, self.graph, self.options = number, graph, options
        self.dice = random.Random(f"{options.seed} {number}")
        self.lines, self.counts, self.failed = [], collections.Counter(), False
        self.doubted = set()
        # Followers come first, since they can be restarted.
        self.actions = [("stop", name) for name in reversed(graph.names) if name not in graph.dead]
        self.actions += [("remove", name) for name in reversed(graph.names)]
        if options.only_now:
            self.actions = [None]

    def play(self):
        setup_errors = 0
        while self.actions and not INTERRUPTED.is_set():
            try:
                with contextlib.ExitStack() as cleanup:
                    self.build(cleanup)
                    if self.options.only_now:
                        break
                    while self.actions and self.act():
                        pass
            except SetupError as error:
                setup_errors += 1
                self.lines.append(f"setup error: {error}")
                if setup_errors > MAX_SETUP_ERRORS:
                    self.failed = True
                    break
        return self

    def build(self, cleanup):
        options, graph = self.options, self.graph
        hanging = options.cuts == "hanging" or (options.cuts == "both" and (options.seed + self.number) % 2)
        cluster = self.cluster = Cluster(cleanup, graph.names, options.etcd, options.etcdctl, options.flag, hanging)
        if error := cluster.members["m1"].etcdctl("put", "k", "v"):
            raise SetupError(f"the sound cluster takes no write: {error}")
        pause(1)
        if graph.miscounted:
            cluster.miscount_link(*graph.miscounted)
        cluster.cut_links(graph.cut)
        for name in graph.dead:
            cluster.members[name].kill()
        if graph.hanging:
            cluster.members[graph.hanging].hang(graph.file)
            for _ in range(2):  # the second waits for the database, which is synced a moment after the first
                cluster.members["m1"].etcdctl("put", "k", "v", seconds=1)
                pause(0.5)
        self.now = judge_writes(cluster, graph.has_hub())
        self.doubt("now", self.now)
        self.leadership = cluster.leadership()
        if not graph.hanging and graph.has_majority("m1", graph.names, len(graph.names)) and self.leadership[0] != "m1":
            raise SetupError(f"m1 has kept a majority, but the leader is {self.leadership[0]}")
        self.views = [] if options.facts else self.ask_product()
        self.note(f"{'hanging' if hanging else 'closed'} links, " * bool(graph.cut) + "now", "now", None, self.now)
        for view in self.views:
            self.judge_links(view)
            for name in graph.dead:
                self.judge(view, "stop", name, self.now)
        if self.views:
            self.judge_findings(self.views[0])

    def doubt(self, title, outcome):
        """A stalled machine also loses writes, so instability counts only if a second cluster shows it."""
        if outcome.kind == "unstable" and title not in self.doubted:
            self.doubted.add(title)
            raise SetupError(f"{title} was {outcome}, which is tried again")

    def ask_product(self):
        program, cluster = self.options.etcdscope, self.cluster
        streams = {link: cluster.streams_between(*link) for link in links_between(self.graph.names) if self.graph.linked(*link)}
        with cluster.all_in_view():
            whole = View(program, cluster, "all in view", [member.address for member in cluster.members.values()])
        witness = self.dice.choice([one for one in cluster.running()
                                    if (one.name, self.graph.file) != (self.graph.hanging, "db")])
        partial = View(program, cluster, f"only {witness.name} in view", [witness.endpoint])
        # Overloaded relays break links that the graph has whole. The product would be right to call those down.
        for link, before in streams.items():
            if len(before & cluster.streams_between(*link)) < STREAMS_PER_LINK:
                raise SetupError(f"the link {'-'.join(link)} broke by itself")
        if self.now.kind == "works" and cluster.leadership() != self.leadership:
            raise SetupError("there was an election during the reports")
        return [whole, partial]

    def act(self):
        """Returns whether the cluster is as before."""
        verb, name = self.actions[0]
        member = self.cluster.members[name]
        outcome = self.stop(member) if verb == "stop" else self.remove(member)
        self.doubt(f"{verb} {name}", outcome)
        self.note(f"{verb} {name}", verb, name, outcome)
        del self.actions[0]
        if self.graph.hanging:
            return False
        if verb == "stop":
            usable = self.restart(member)
        else:  # a removal that has timed out could still be committed
            usable = outcome.kind == "refused" and (self.now.kind == "no" or "deadline" not in outcome.detail)
        return usable and self.now.kind != "unstable" and self.cluster.leadership() == self.leadership

    def stop(self, member):
        member.kill()
        return judge_writes(self.cluster, self.graph.has_hub(stopped=member.name))

    def restart(self, member):
        """A member that starts serves no client until it has reached the leader."""
        leader = self.leadership[0]
        if leader in (None, member.name) or not self.graph.linked(leader, member.name) or not self.actions:
            return False
        if self.cluster.leadership() != self.leadership:
            return False
        member.start()
        member.wait_until_ready()
        pause(2)
        return True

    def remove(self, member):
        pause(self.cluster.last_start + LINK_SECONDS - time.monotonic())
        accepter, errors = remove(self.cluster, member)
        refusals = [f"{' '.join(names)}: {error}" for error, names in errors.items()]
        if not accepter:
            return Outcome("refused", "; ".join(refusals))
        outcome = judge_writes(self.cluster, self.graph.has_hub(removed=member.name))
        return Outcome(outcome.kind, "; ".join(filter(None, [outcome.detail, f"through {accepter.name}", *refusals])))

    def note(self, title, verb, name, outcome):
        line = f"leader {self.leadership[0] or 'none'}, {title}: {outcome}"
        if self.options.facts:
            works = self.graph.has_hub(removed=name) if verb == "remove" else self.graph.has_hub(stopped=name)
            model = "yes" if works else "no"
            result = verdict(model, outcome)
            self.counts["model", verb, result] += 1
            line += f" | model: {model}" + " DIFFERS" * (result == "wrong")
        line += "".join(f" | {view.name}: {view.prediction(verb, name)}" for view in self.views)
        if line not in self.lines:
            self.lines.append(line)
        for view in self.views:
            self.judge(view, verb, name, outcome)

    def judge(self, view, verb, name, outcome):
        prediction = view.prediction(verb, name)
        subject = f"{FIELDS[verb]} of {name}" if name else "writes"
        self.count(view, verb, verdict(prediction, outcome), f"{subject} is {prediction}, but the outcome is {outcome}")

    def judge_links(self, view):
        if "links" not in view.report:
            self.count(view, "links", "wrong", "there are no links")
        for link in view.report.get("links", []):
            if self.graph.hanging in (link["from"], link["to"]):
                continue  # it has a connection, but no use for it
            truth = "up" if self.graph.linked(link["from"], link["to"]) else "down"
            result = {truth: "right", "unknown": "unknown"}.get(link["state"], "wrong")
            self.count(view, "links", result, f"{link['from']}-{link['to']} is said to be {link['state']}, but is {truth}")

    def judge_findings(self, view):
        findings = view.report.get("findings", [])
        said = [name for name in self.graph.names for one in findings if one["id"] == "disk-hangs" and name in one["text"]]
        self.count(view, "disks", "right" if "".join(said) == self.graph.hanging else "wrong",
                   f"the disks of {said} are said to hang")
        if not any(self.graph[1:]):
            warnings = [one["id"] for one in findings if one["severity"] != "note" and one["id"] != "known-fault"]
            self.count(view, "sound", "wrong" if warnings else "right", f"a sound cluster has {warnings}")

    def count(self, view, subject, result, complaint):
        self.counts["all in view" if view is self.views[0] else "one in view", subject, result] += 1
        if result == "wrong":
            self.failed = True
            if self.options.keep:
                with open(os.path.join(self.options.keep, f"{self.number}-{view.folder.name}-{view.name}.json"), "w") as kept:
                    kept.write(view.text)
            if (line := f"WRONG with {view.name}: {complaint}") not in self.lines:
                self.lines.append(line)


def parse_options():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    mode = parser.add_mutually_exclusive_group(required=True).add_argument
    mode("--etcdscope", metavar="PATH", type=os.path.abspath, help="the program whose report is judged")
    mode("--facts", action="store_true", help="only finds out what etcd does")
    add("--etcd", metavar="PATH", action="append",
        help="the server, or its folder. etcdctl is looked for next to it first. Repeat it for a mix of versions")
    add("--flag", action="append", default=[],
        help="for each member, as in --flag=--pre-vote, or for one, as in --flag=m1:--pre-vote")
    add("--seed", type=int, default=int(os.environ.get("ETCDSCOPE_SEED", 0)) or 1)
    add("--case", metavar="N", type=int, action="append", help="replays this case; can be repeated")
    add("--size", type=int, choices=(3, 5), help="only the cases with this many members")
    add("--cuts", choices=("closed", "hanging", "both"), default="both",
        help="what becomes of the connections of a cut link. By default, the cases take turns")
    add("--only-now", action="store_true", help="stops and removes no member")
    add("--jobs", type=int, default=1, help="how many cases run at once")
    add("--keep", metavar="DIR", help="saves the reports that are wrong")
    options = parser.parse_args()
    etcds = [shutil.which(os.path.join(path, "etcd") if os.path.isdir(path) else path) for path in options.etcd or ["etcd"]]
    if options.etcd and not all(etcds):
        parser.error(f"there is no etcd at one of {options.etcd}")
    if options.etcdscope and not shutil.which(options.etcdscope):
        parser.error(f"there is no program at {options.etcdscope}")
    options.etcd, etcd = etcds, etcds[0]
    options.etcdctl = etcd and (shutil.which("etcdctl", path=os.path.dirname(etcd)) or shutil.which("etcdctl"))
    graphs = cases(options.seed)
    options.cases = {number: graph for number, graph in graphs.items()
                     if number in (options.case or graphs) and options.size in (None, len(graph.names))}
    if not options.cases or not set(options.case or []) <= set(graphs):
        parser.error(f"there is no such case; they go from 1 to {len(graphs)}")
    return options


def play_case(options, number):
    """Returns whether the case has failed, and its counts."""
    case = Case(number, options.cases[number], options).play()
    lines = [f"{'FAIL' if case.failed else 'ok  '} {number:2} {case.graph}", *case.lines]
    if case.failed:
        lines.append(f"replay with --seed {options.seed} --case {number}")
    if not INTERRUPTED.is_set():
        sys.stdout.write(f"\n     {number:2} ".join(lines) + "\n")
    return case.failed, case.counts


def interrupt(*_):
    INTERRUPTED.set()
    for worker in multiprocessing.active_children():
        worker.terminate()


def play_cases(options):
    began = time.monotonic()
    print(f"seed {options.seed},", *options.etcd, *options.flag)
    # In one process, the relays of all cases would wait for one interpreter lock, and links would time out.
    with ProcessPoolExecutor(options.jobs, multiprocessing.get_context("fork"), prepare_child) as pool:
        played = list(pool.map(functools.partial(play_case, options), options.cases))
    counts = sum((case_counts for _, case_counts in played), collections.Counter())
    for view, subject in sorted({key[:2] for key in counts}):
        results = (f"{result} {counts[view, subject, result]}" for result in ("right", "wrong", "unknown", "refused"))
        print(f"{view}, {subject}:", ", ".join(results))
    failures = sum(failed for failed, _ in played)
    print(f"cases: {len(played)}, failed: {failures}, minutes: {(time.monotonic() - began) / 60:.1f}")
    return "interrupted" if INTERRUPTED.is_set() else int(failures > 0)


def main():
    options = parse_options()
    sys.stdout.reconfigure(line_buffering=True)
    if not options.etcdctl or not shutil.which("strace"):
        print("SKIP   : etcd, etcdctl or strace is not installed")
        return 77
    if options.keep:
        os.makedirs(options.keep, exist_ok=True)
    # The relays of five members hold about 200 sockets.
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, interrupt)
    return play_cases(options)


if __name__ == "__main__":
    sys.exit(main())
