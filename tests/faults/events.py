# SPDX-License-Identifier: Apache-2.0
"""The faults and the harmless events. Each acts on the cluster, or on the member that was drawn for it."""
import re
import shutil
import signal
import subprocess

from cluster import QUOTA, SAMPLE_VALUE, Member
from link import LINKS
from load import write_keys
from processes import SetupError, pause, start, wait_until

HARMLESS = ["nothing", "leader-transfer", "compaction", "defragmentation", "write-burst", "learner"]
# These happen to the user's link, and harm no member.
LINK_EVENTS = ["black-hole", "network-change"]
# These need no working cluster to set them up, so they can follow another fault.
EXTERNAL_FAULTS = ["kill", "freeze", "partition", "partition-inbound", "partition-outbound", "slow-disk-one",
                   "hung-disk-follower"]
# These leave another member for a second fault.
FIRST_FAULTS = [*EXTERNAL_FAULTS, "nospace", "removed", "restored-alone", "started-alone", "missing-keys", "changed-value",
                "expired-certificate"]
FAULTS = [*FIRST_FAULTS, "separate-clusters", "forced-others-dead", "forced-others-alive", "hung-disk-all", "slow-disk-all"]


def patch_database(member, pattern, replacement):
    """bbolt has no checksums on its data pages, so a replacement of the same length goes unnoticed."""
    path = member.data / "member/snap/db"
    patched, count = re.subn(pattern, lambda _: replacement, path.read_bytes(), flags=re.DOTALL)
    if not count:
        raise SetupError(f"the database of {member.name} has no {pattern}")
    path.write_bytes(patched)


def delay_fsync(member, milliseconds):
    command = ["strace", "-f", "-p", str(member.process.pid), "-e", "trace=fsync,fdatasync", "-e", "signal=none",
               "-e", f"inject=fsync,fdatasync:delay_enter={milliseconds * 1000}"]
    with member.trace.open("w") as trace:
        tracer = start(member.cluster.cleanup, command, stderr=trace)
    wait_until(lambda: "attached" in member.trace.read_text() or tracer.poll() is not None, "strace does not attach")
    if tracer.poll() is not None:
        raise SetupError(member.trace.read_text())


class Events:
    """Causes the events of one round, and records what they did to whom."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.touched = set()  # a fault was applied to them
        self.broken = set()  # the oracle must find them without hashes
        self.silent = set()  # those of the broken that no client can talk to
        self.changed = set()  # only a hash shows their fault
        self.slow = set()

    def cause(self, name, member):
        getattr(self, name.replace("-", "_"))(member)
        self.broken |= self.silent
        self.touched |= self.broken | self.changed | self.slow

    def nothing(self, _):
        pass

    def leader_transfer(self, _):
        leader, follower, _ = self.cluster.leader_first()
        leader.etcdctl("move-leader", follower.hex_id())

    def compaction(self, member):
        for _ in range(3):
            write_keys(member, "/compacted/", 10)
        member.etcdctl("compaction", "--physical", str(member.status()["header"]["revision"]))

    def defragmentation(self, _):
        for member in self.cluster.members:
            member.etcdctl("defrag")

    def write_burst(self, member):
        write_keys(member, "/burst/", 500)

    def learner(self, member):
        learner = Member(self.cluster, "learner")
        member.etcdctl("member", "add", learner.name, "--learner", f"--peer-urls={learner.peer_url}")
        # The learner may ask any member for the member list. A linearizable read waits until that has the addition.
        for voter in self.cluster.members:
            voter.etcdctl("get", "/sample/a")
        learner.start([*self.cluster.members, learner], "--initial-cluster-state=existing")
        learner.wait_until_ready()
        self.cluster.learners.append(learner)

    def black_hole(self, _):
        """It outlasts a poll and the deadline of a status request."""
        self.cluster.link.tell("hole on")
        pause(12)
        self.cluster.link.tell("hole off")

    def network_change(self, _):
        """The open connections stay silent for ever, and new ones take link B."""
        self.cluster.link.tell("forget")
        self.cluster.link.tell("set {} {}".format(*LINKS["B"]))

    def kill(self, member):
        member.kill()
        self.silent.add(member)

    def freeze(self, member):
        member.process.send_signal(signal.SIGSTOP)
        self.silent.add(member)

    def partition(self, member):
        self.partition_inbound(member)
        self.partition_outbound(member)

    def partition_inbound(self, member):
        self.cluster.cut.update((peer.proxy.port, member.proxy.port) for peer in self.cluster.members + self.cluster.learners)
        self.broken.add(member)

    def partition_outbound(self, member):
        self.cluster.cut.update((member.proxy.port, peer.proxy.port) for peer in self.cluster.members + self.cluster.learners)
        self.broken.add(member)

    def nospace(self, member):
        def refuses():
            try:
                member.etcdctl("put", "/large", stdin="x" * (QUOTA // 8))
            except subprocess.CalledProcessError as error:
                return "database space exceeded" in error.stderr
            return False

        wait_until(refuses, "the database does not fill up")
        self.broken.update(self.cluster.members)

    def removed(self, member):
        self.cluster.others(member)[0].etcdctl("member", "remove", member.hex_id())
        wait_until(lambda: member.process.poll() is not None, "the removed member does not exit")
        self.silent.add(member)

    def restored_alone(self, member):
        snapshot = self.cluster.folder / "snapshot.db"
        member.etcdctl("snapshot", "save", snapshot)
        member.kill()
        shutil.rmtree(member.data)
        restore = ["snapshot", "restore", snapshot, *member.bootstrap_flags([member])]
        if shutil.which("etcdutl"):
            subprocess.run(["etcdutl", *restore], check=True, capture_output=True, text=True, timeout=40)
        else:
            member.etcdctl(*restore)
        member.restart()
        self.broken.add(member)

    def started_alone(self, member):
        member.kill()
        shutil.rmtree(member.data)
        member.restart()
        self.broken.add(member)

    def separate_clusters(self, _):
        for member in self.cluster.members:
            self.started_alone(member)
            if self.cluster.authentication:
                member.enable_authentication()

    def forced_others_dead(self, member):
        member.stop()
        for other in self.cluster.others(member):
            self.kill(other)
        member.restart("--force-new-cluster")
        self.touched.add(member)

    def forced_others_alive(self, member):
        member.stop()
        # Otherwise it tells the others that they were removed, and they exit.
        self.partition(member)
        member.restart("--force-new-cluster")

    def missing_keys(self, member):
        """The member skips 50 writes, because its database claims to have applied them."""
        member.stop()
        other = self.cluster.others(member)[0]
        write_keys(other, "/missed/", 50)
        applied = other.status()["raftAppliedIndex"]
        patch_database(member, rb"(?<=consistent_index).{8}", applied.to_bytes(8, "big"))
        member.restart()
        self.broken.add(member)

    def changed_value(self, member):
        member.stop()
        patch_database(member, SAMPLE_VALUE.encode(), SAMPLE_VALUE.upper().encode())
        member.restart()
        self.changed.add(member)

    def expired_certificate(self, member):
        member.stop()
        member.certificate = "expired"
        member.restart()
        self.silent.add(member)

    def hung_disk_follower(self, member):
        delay_fsync(member, 2_000_000)
        self.broken.add(member)

    def hung_disk_all(self, _):
        for member in self.cluster.members:
            self.hung_disk_follower(member)

    def slow_disk_one(self, member):
        delay_fsync(member, 200)
        self.slow.add(member)

    def slow_disk_all(self, _):
        for member in self.cluster.members:
            self.slow_disk_one(member)
