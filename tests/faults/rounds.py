# SPDX-License-Identifier: Apache-2.0
"""One round: a fresh cluster, its events, the oracle, and the judgement of each observer."""
import collections
import contextlib
import subprocess
import time

from cluster import QUOTA, Cluster
from events import Events
from judge import endpoints, false_alarm, mismatch
from layouts import LAYOUTS
from load import start_load
from observers import DISK_WINDOW, WARNINGS, Watcher, report
from oracle import Oracle
from processes import SetupError, pause

# The watcher polls every 5 s. Before two polls it may still show the state before the event, or a restart that was part of it.
TWO_POLLS = 11
# How long a verdict may stay wrong after things have settled. The time that a failure takes to show is reported separately.
PATIENCE = 20
# Behind a link, the watcher needs longer to notice a silence, and has to replace its connections afterwards.
LINK_POLLS = 15
LINK_PATIENCE = 60
# Members measure each other only every 30 s, a crash loop takes three crashes, and a certificate is checked once a minute.
SLOW_PATIENCE = 75
# While these go on, sound members are rightly missed.
UNSETTLING = {"rolling-restart", "renewed-certificate", "restored-all"}


def start_cluster(cleanup, plan, programs):
    # The load would fill the small quota within hours, which is a warning.
    quota = QUOTA if "nospace" in dict(plan.events) else 100 * QUOTA
    cluster = Cluster(cleanup, plan.tls, plan.authentication, plan.link, LAYOUTS[plan.layout], programs, quota)
    if plan.load:
        start_load(cluster)
    return cluster


def cause_events(cluster, plan):
    events = Events(cluster)
    for name, rank in plan.events:
        if not events.touched:
            ranked = cluster.leader_first()
        events.cause(name, ranked[rank])
    return events


def has_settled(oracle, events):
    """Each fault has its effect, and a remaining majority works again."""
    if len(events.broken) > 1:
        return events.broken <= set(oracle.failed)
    hashes_as_expected = events.changed <= set(oracle.hash_failed) if events.changed else not oracle.hash_failed
    delayed = all("DELAYED" in member.trace.read_text() for member in events.slow)
    return events.broken == set(oracle.failed) - events.unsteady and hashes_as_expected and delayed


def settle(cluster, events):
    # The timeouts grow, so that an election or a busy machine does not count as a failure.
    for seconds in (3, 3, 3, 5, 10, 15):
        oracle = Oracle(cluster, seconds)
        for member in set(cluster.members) - events.silent - events.unsteady:
            member.require_running()
        if has_settled(oracle, events):
            return oracle
        pause(0.5)
    raise SetupError(f"the events do not have their effect; the oracle finds: {str(oracle) or 'nothing'}")


def watch(watcher, accepts, deadline):
    while not accepts(observation := watcher.latest()) and time.monotonic() < deadline:
        pause(0.2)
    return observation


class Round:
    """Plays the plan. Either program can be None."""

    def __init__(self, plan, etcdscope, watcher, programs):
        self.plan = plan
        self.counts = collections.Counter(["rounds"])
        self.summary, self.problems = [str(plan)], []
        self.delays = {}
        began = time.monotonic()
        try:
            with contextlib.ExitStack() as cleanup:
                self.cluster = start_cluster(cleanup, plan, programs)
                self.play(etcdscope, watcher and Watcher(watcher, self.cluster))
        except (SetupError, subprocess.SubprocessError) as error:
            self.counts["setup errors"] += 1
            self.problems.append(f"setup error: {error} {getattr(error, 'stderr', '')}")
        self.summary.append(f"{time.monotonic() - began:.0f} s")

    def play(self, etcdscope, watcher):
        polls, patience = (LINK_POLLS, LINK_PATIENCE) if self.plan.link else (TWO_POLLS, PATIENCE)
        term = self.plan.link and self.cluster.members[0].status()["raftTerm"]
        if watcher:
            calm = ("healthy", "incomplete") if self.cluster.front else ("healthy",)
            first = watch(watcher, lambda seen: seen.health in calm and seen.checks, time.monotonic() + 2 * PATIENCE)
            if first.health not in calm:
                raise SetupError("\n      ".join([f"before any event, the watcher says {first.health}", *first.details()]))
            pause(3 if self.cluster.front else 0)  # "incomplete" is also what it says before the first answers
        began = time.monotonic()
        self.events = cause_events(self.cluster, self.plan)
        first_write = time.monotonic()
        self.oracle = settle(self.cluster, self.events)
        reasons = [str(self.oracle), *sorted(f"{member.name} slow disk" for member in self.events.slow)]
        if self.events.finding != "replaced":
            reasons.append(self.events.finding)
        self.counts["oracle failed" if any(reasons) else "oracle sound"] += 1
        self.summary.append("oracle: " + (", ".join(filter(None, reasons)) or "sound"))
        if self.events.slow:
            pause(first_write + DISK_WINDOW - time.monotonic())
        settled = time.monotonic()
        if self.events.unsteady or DISK_WINDOW > PATIENCE:
            patience = SLOW_PATIENCE
        if self.events.unsteady:  # a first look has only the peers' counters to go by
            found = watcher and watch(watcher, lambda seen: seen.has(self.events.finding), began + SLOW_PATIENCE - 15)
            pause(0 if found else began + SLOW_PATIENCE - 15 - time.monotonic())
        if etcdscope:
            self.record("report", report(etcdscope, self.cluster, self.plan.hashes), self.plan.hashes)
        if watcher:
            pause(first_write + polls - time.monotonic())
            last = watch(watcher, lambda seen: not self.mismatch("watcher", seen, hashes=False), settled + patience)
            self.record("watcher", last, hashes=False)
            self.judge_all_looks(watcher)
            if any(reasons) and (since := watcher.warning_since()):
                delay = max(since - first_write, 0)
                self.delays[self.events.finding or ("a failure" if self.oracle.failed else "a slow disk")] = delay
                self.summary[-1] += f" after {delay:.0f} s"
            warned = any(seen.health in WARNINGS for seen in watcher.seen if seen.time > began)
            if warned and not any(reasons) and last.health == "healthy":
                self.counts["transient warnings"] += 1
                self.summary[-1] += " after a transient warning"
            if self.plan.link and (alarm := false_alarm(watcher.seen, self.events)):
                self.record_false_alarm(alarm, term)

    def judge_all_looks(self, watcher):
        """Without any event, not even a passing warning is allowed. In a layout, neither is blaming a sound member."""
        names = set(self.events.names)
        if self.plan.link or (self.plan.layout == "direct" and names != {"nothing"}) or names & UNSETTLING:
            return
        for seen in watcher.seen:
            is_false = names == {"nothing"} and seen.health in WARNINGS
            if is_false or seen.blamed(["reachable"]) - endpoints(self.events.touched):
                problem = "false warning" if is_false else "wrong member"
                self.counts["watcher", problem] += 1
                self.problems += [f"watcher: {problem} for a moment", *(f"  {line}" for line in seen.details())]
                return

    def record_false_alarm(self, observation, term):
        """An election has the symptoms that the watcher saw. Only those of a killed or frozen leader are intended."""
        member = next(member for member in self.cluster.members if member not in self.events.touched)
        if member.status()["raftTerm"] != term and not observation.blamed(["reachable"]) - endpoints(self.events.touched):
            if not self.events.touched:
                raise SetupError("the cluster has held an election")
            return
        self.counts["watcher", "false warning"] += 1
        self.problems += ["watcher: blamed a member for the link", *(f"  {line}" for line in observation.details())]

    def mismatch(self, observer, observation, hashes):
        return mismatch(observation, self.oracle, self.events, self.plan.load, hashes, observer == "watcher")

    def record(self, observer, observation, hashes):
        self.summary.append(f"{observer}: {observation.health}" + (" with gaps" if observation.gaps else ""))
        self.counts[observer, observation.health] += 1
        if problem := self.mismatch(observer, observation, hashes):
            self.counts[observer, problem] += 1
            members = ", ".join(f"{member.name} {member.address}{' (touched)' if member in self.events.touched else ''}"
                                for member in self.cluster.members)
            self.problems += [f"{observer}: {problem}; {members}", *(f"  {line}" for line in observation.details())]
