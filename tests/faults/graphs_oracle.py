# SPDX-License-Identifier: Apache-2.0
"""What etcdctl finds: whether writes work, and whether a member can be removed."""
import contextlib
import time
from typing import NamedTuple

from processes import SetupError, pause

# In seconds. etcd's election timeout is 1 s, and a member waits up to twice that.
SETTLING = 5
PATIENCE = 60
WRITE_INTERVAL = 0.6
WRITE_TIMEOUT = 3
WRITES = 8


class Outcome(NamedTuple):
    kind: str  # "works", "no", "unstable", or for a removal "refused"
    detail: str = ""

    def __str__(self):
        return f"{self.kind} ({self.detail})" if self.detail else self.kind


def most_successes(members):
    """Of a series of writes through each of the members. The series keeps its pace while writes wait."""
    series = {member: [] for member in members}
    began = time.monotonic()
    with contextlib.ExitStack() as processes:
        for _ in range(WRITES):
            for member in members:
                series[member].append(processes.enter_context(member.start_etcdctl("put", "k", "v", seconds=WRITE_TIMEOUT)))
            pause(WRITE_INTERVAL)
        lag = time.monotonic() - began - WRITES * WRITE_INTERVAL
        for process in sum(series.values(), []):
            process.communicate()
    most = max((sum(process.returncode == 0 for process in writes) for writes in series.values()), default=0)
    if most < WRITES - 1 and lag > 2 * WRITE_TIMEOUT:
        raise SetupError(f"the machine is overloaded: the writes began {lag:.0f} s late")
    return most


def judge_writes(cluster, patient):
    """`patient` is for graphs in which somebody has the links to be elected. With rivals around it, that can take long."""
    began = time.monotonic()
    pause(SETTLING)
    for attempt in range(2):  # the first series may see the end of an election
        while not (leader := cluster.leader()) and patient and time.monotonic() - began < PATIENCE:
            pause(1)
        waited = time.monotonic() - began
        # One member is enough to prove that writes work, and each write costs a process.
        successes = most_successes([leader] if leader and not attempt else cluster.running())
        if successes >= WRITES - 1:
            return Outcome("works", f"after {waited:.0f} s" if waited > SETTLING + 2 else "")
        if not successes and not leader and not cluster.leader():
            break
    return Outcome("unstable", f"{successes} of {WRITES} writes") if successes else Outcome("no")


def remove(cluster, member):
    """Each member guards removals by what it sees itself, so all are asked in turn. Returns who accepted, and the errors."""
    errors, leader = {}, cluster.leader()
    for asked in sorted(cluster.running(), key=lambda one: (one is member, one is not leader)):
        error = asked.etcdctl("member", "remove", f"{member.id:x}", seconds=WRITE_TIMEOUT)
        # A member can be gone although the answer was lost.
        if not error or any(other.has_dropped(member) for other in cluster.running()):
            return asked, errors
        errors.setdefault(error.removeprefix("etcdserver: "), []).append(asked.name)
    return None, errors
