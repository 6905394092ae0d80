# SPDX-License-Identifier: Apache-2.0
"""Finds the failing members with etcdctl alone. It knows neither the faults nor the product's checks."""
import json
import subprocess
import uuid
from concurrent.futures import ThreadPoolExecutor


class Oracle:
    """One examination. `failed` maps members to reasons, and `hash_failed` has those that only hashkv found."""

    def __init__(self, cluster, seconds):
        self.cluster, self.seconds = cluster, seconds
        self.failed, self.hash_failed = {}, {}
        prefix = f"/oracle/{uuid.uuid4()}/"
        # The write comes first, because a hung disk shows only once a write is pending.
        written = self.ask("write", lambda member: ["put", prefix + member.name, "1"])
        reads = self.ask("read", lambda _: ["get", "--prefix", prefix])
        answers = self.ask("status", lambda _: ["endpoint", "status"])
        statuses = {member: answer[0]["Status"] for member, answer in answers.items()}
        for member, status in statuses.items():
            if status["header"]["cluster_id"] != cluster.id:
                self.failed[member] = "another cluster ID"
            elif status.get("errors"):
                self.failed[member] = " ".join(status["errors"])
        self.failed |= self.outvoted("another leader", lambda member: statuses[member].get("leader"))
        # Unlike the current revision, the revisions of the keys just written can be compared under load.
        self.failed |= self.outvoted("other keys or revisions", lambda member: reads[member].get("kvs"))
        revision = max((written[member]["header"]["revision"] for member in self.passing()), default=0)
        hashes = self.ask("hashkv", lambda _: ["endpoint", "hashkv", f"--rev={revision}"])
        self.hash_failed = self.outvoted("another hash", lambda member: hashes[member][0]["HashKV"]["hash"])

    def __str__(self):
        reasons = self.failed | self.hash_failed
        return ", ".join(sorted(f"{member.name} {reason}" for member, reason in reasons.items()))

    def passing(self):
        return [member for member in self.cluster.members if member not in self.failed]

    def ask(self, step, words):
        """Returns the answers of the members that still pass."""
        with ThreadPoolExecutor() as pool:
            calls = {member: pool.submit(member.etcdctl, *words(member), "-w", "json", seconds=self.seconds)
                     for member in self.passing()}
        answers = {}
        for member, call in calls.items():
            try:
                answers[member] = json.loads(call.result())
            except subprocess.SubprocessError:
                self.failed[member] = f"{step} fails"
        return answers

    def outvoted(self, reason, value):
        """Returns the members that are not in the majority of those that still pass. A tie fails both sides."""
        values = [value(member) for member in self.passing()]
        return {member: reason for member in self.passing() if 2 * values.count(value(member)) <= len(values)}
