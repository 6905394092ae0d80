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

Layouts:
- Behind a port-forward, a balancer or a proxy, members can be hidden, and k3s hides the metrics. The verdict may then leave a
  fault unnamed, if it says what it has not checked. A killed member and NOSPACE must still be found, unless a proxy hides them.
- In every layout, a sound cluster gets no warning, no sound member is blamed, and removing a member is not advised while its
  peers have it.
- A defragmentation is named, and is no warning. A watcher says that a restored cluster was replaced, and blames nobody.
"""
from observers import WARNINGS

MISMATCHES = ["false Healthy", "false warning", "wrong member", "wrongly incomplete", "wrong finding", "invalid output"]
# A busy machine can slow a disk, but no link can.
LINK_CHECKS = ("reachable", "oneCluster", "leader", "reads", "replication", "revisions")
# Only the metrics show these. The quota is in the status since etcd 3.6.
NEED_METRICS = {"slow-disk-one", "starved", "crash-loop", "unequal-quotas", "defragmenting"}


def endpoints(members):
    return {member.address for member in members}


def mismatch(observation, oracle, events, load, hashes, is_watcher):
    """Returns one of MISMATCHES, or None."""
    layout = events.cluster.layout
    failed = set(oracle.failed) | set(oracle.hash_failed if hashes else ())
    if observation.health not in (*WARNINGS, "healthy", "incomplete", "no report"):
        return "invalid output"
    if observation.has("member-down") and advises_removal(observation, events.alive):
        return "wrong finding"
    if events.finding == "replaced" and is_watcher:
        is_right = observation.has("replaced") or layout.front == "proxy"
        return None if is_right and not observation.blamed() else "wrong finding"
    sound = not failed and not events.slow and events.finding in (None, "replaced")
    if sound and (observation.health in (*WARNINGS, "no report") or "Warning" in observation.errors):
        return "false warning"
    # To a first look through it, a member that was restored alone is a sound cluster of one. The report says so.
    is_alone = layout.front and not is_watcher and observation.has("single-voter")
    if not sound and observation.health == "healthy" and not observation.gaps and not is_alone:
        return "false Healthy"
    if layout.front or (layout.http_port and NEED_METRICS & set(events.names)):
        return hidden_mismatch(observation, events, failed)
    if events.finding not in (None, "replaced") and observation.health != "no report":
        return finding_mismatch(observation, events, is_watcher)
    return visible_mismatch(observation, events, failed, load, hashes)


def advises_removal(observation, members):
    return any(one["text"].startswith(member.name) and "remove it" in one["text"]
               for one in observation.findings for member in members)


def hidden_mismatch(observation, events, failed):
    if observation.blamed() - endpoints(failed | events.touched):
        return "wrong member"
    must_show = events.cluster.layout.front != "proxy" and {"kill", "nospace"} & set(events.names)
    return "wrongly incomplete" if must_show and observation.health not in (*WARNINGS, "no report") else None


def finding_mismatch(observation, events, is_watcher):
    blamed = observation.blamed()
    if blamed - endpoints(events.touched):
        return "wrong member"
    if events.finding == "defragmenting":
        return None if observation.has("defragmenting") and observation.health == "incomplete" else "wrong finding"
    # A short look may catch an unsteady member while it is away.
    if not observation.has(events.finding) and (is_watcher or not events.unsteady):
        return "wrong finding"
    if observation.health not in WARNINGS:
        return "wrongly incomplete"
    return None if endpoints(events.silent | events.unsteady) <= blamed else "wrong member"


def visible_mismatch(observation, events, failed, load, hashes):
    provably_slow = events.slow if load else set()
    sound = not failed and not events.slow
    if observation.health == "healthy":
        if bool(observation.gaps) != events.cluster.layout.http_port:
            return "wrongly incomplete"
        return None if sound else "false Healthy"
    if observation.health == "incomplete":
        unchecked = {member.get("name") for check in observation.checks for member in check["members"]
                     if member["status"] != "passed" and (hashes or check["name"] != "hashes")}
        if sound and unchecked == {"learner"}:
            return None
        return "wrongly incomplete" if sound or failed or provably_slow else None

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
