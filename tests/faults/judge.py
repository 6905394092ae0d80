# SPDX-License-Identifier: Apache-2.0
"""Compares an observation with the oracle.

Where all is sound, the verdict must be healthy. Where the oracle fails or disk latency was injected, it must be degraded or
unhealthy. Latency can be proven only under load, so by itself in an idle cluster it may also be incomplete.

The right member:
- No member may be blamed that no fault touched and that passes the oracle.
- While two members pass the oracle, they are the cluster, and every faulty member must be blamed.
- Without such a majority, the sound members fail too, or nothing tells which side is right. The same goes for a fault of the
  whole cluster. Then a check may fail without a member, and there may be no report at all, since nobody can sign in. But a
  verdict must still blame each member that no client can talk to, and must not blame only untouched members.
- The oracle cannot write through a learner. It counts as sound while there is a majority. A learner that wants a
  login for its status may stay unchecked, because the login goes to no advertised address.

Behind a slow link, the watcher may not blame an untouched member even for a moment. It may say that no member answers.
"""
from observers import WARNINGS

MISMATCHES = ["false Healthy", "false warning", "wrong member", "wrongly incomplete", "invalid output"]
# A busy machine can slow a disk, but no link can.
LINK_CHECKS = ("reachable", "oneCluster", "leader", "reads", "replication", "revisions")


def endpoints(members):
    return {member.address for member in members}


def mismatch(observation, oracle, events, load, hashes):
    """Returns one of MISMATCHES, or None."""
    failed = set(oracle.failed) | set(oracle.hash_failed if hashes else ())
    provably_slow = events.slow if load else set()
    sound = not failed and not events.slow
    if observation.health == "healthy":
        return None if sound else "false Healthy"
    if observation.health == "incomplete":
        unchecked = {member.get("name") for check in observation.checks for member in check["members"]
                     if member["status"] != "passed" and (hashes or check["name"] != "hashes")}
        if sound and unchecked == {"learner"}:
            return None
        return "wrongly incomplete" if sound or failed or provably_slow else None
    if observation.health not in (*WARNINGS, "no report"):
        return "invalid output"
    if sound:
        return "false warning"

    blamed = observation.blamed()
    allowed = failed | events.touched
    if len(failed) <= 1:
        required = (failed | provably_slow) or events.slow
    elif observation.health == "no report":
        return None
    else:
        required = events.silent
        allowed.update(events.cluster.learners)
    only_untouched = blamed and not blamed & endpoints(events.touched)
    return None if endpoints(required) <= blamed <= endpoints(allowed) and not only_untouched else "wrong member"


def false_alarm(observations, events):
    """Returns the first observation that blames a member for the link, or None."""
    return next((seen for seen in observations if seen.blamed(LINK_CHECKS) - endpoints(events.touched)), None)
