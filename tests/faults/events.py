# SPDX-License-Identifier: Apache-2.0
"""The faults and the harmless events. Each acts on the cluster, or on the member that was drawn for it."""
import contextlib
import re
import shutil
import signal
import subprocess
import threading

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
# Each layout meets one event of each family.
FAMILIES = {
    "sound": ["nothing"],
    "maintenance": ["rolling-restart", "renewed-certificate"],
    "down": ["kill"],
    "cut off": ["freeze", "partition"],
    "space": ["nospace", "unequal-quotas"],
    "slow": ["starved", "slow-disk-one"],
    "busy": ["defragmenting", "crash-loop"],
    "certificate": ["bad-rotation", "wrong-name"],
    "identity": ["restored-all", "restored-alone"],
}
NEED_TLS = {"expired-certificate", "renewed-certificate", "bad-rotation", "wrong-name"}
# On the leader, these would only cause an election.
OF_FOLLOWERS = {"hung-disk-follower", "starved", "crash-loop"}


def patch_database(member, pattern, replacement):
    """bbolt has no checksums on its data pages, so a replacement of the same length goes unnoticed."""
    path = member.data / "member/snap/db"
    patched, count = re.subn(pattern, lambda _: replacement, path.read_bytes(), flags=re.DOTALL)
    if not count:
        raise SetupError(f"the database of {member.name} has no {pattern}")
    path.write_bytes(patched)


def delay_calls(member, calls, milliseconds):
    command = ["strace", "-f", "-p", str(member.process.pid), "-e", f"trace={calls}", "-e", "signal=none",
               "-e", f"inject={calls}:delay_enter={milliseconds * 1000}"]
    with member.trace.open("w") as trace:
        tracer = start(member.cluster.cleanup, command, stderr=trace)
    wait_until(lambda: "attached" in member.trace.read_text() or tracer.poll() is not None, "strace does not attach")
    if tracer.poll() is not None:
        raise SetupError(member.trace.read_text())


def repeat(cluster, act):
    """Calls act(wait) again and again, for as long as the cluster lasts. wait(seconds) returns whether it has ended."""
    def run():
        while not ended.is_set():
            act(ended.wait)

    ended = threading.Event()
    thread = threading.Thread(target=run, daemon=True)
    cluster.cleanup.callback(thread.join)
    cluster.cleanup.callback(ended.set)
    thread.start()


def restore(member, snapshot, members, *flags):
    shutil.rmtree(member.data)
    words = ["snapshot", "restore", snapshot, *member.bootstrap_flags(members), *flags]
    if etcdutl := member.program("etcdutl"):
        subprocess.run([etcdutl, *words], check=True, capture_output=True, text=True, timeout=40)
    else:
        member.etcdctl(*words)


class Events:
    """Causes the events of one round, and records what they did to whom."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.touched = set()  # a fault was applied to them
        self.broken = set()  # the oracle must find them without hashes
        self.silent = set()  # those of the broken that no client can talk to
        self.changed = set()  # only a hash shows their fault
        self.slow = set()
        self.unsteady = set()  # the oracle may or may not find them
        self.alive = set()  # those of the touched that their peers never lose
        self.finding = None  # the ID that a watcher must give, if its layout shows it
        self.names = []

    def cause(self, name, member):
        getattr(self, name.replace("-", "_"))(member)
        self.broken |= self.silent
        self.touched |= self.broken | self.changed | self.slow | self.unsteady
        self.names.append(name)

    def nothing(self, _):
        pass

    def leader_transfer(self, _):
        leader, follower, *_ = self.cluster.leader_first()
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
        restore(member, snapshot, [member])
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
        member.install_certificate("expired")
        member.restart()
        self.silent.add(member)

    def hung_disk_follower(self, member):
        delay_calls(member, "fsync,fdatasync", 2_000_000)
        self.broken.add(member)

    def hung_disk_all(self, _):
        for member in self.cluster.members:
            self.hung_disk_follower(member)

    def slow_disk_one(self, member):
        delay_calls(member, "fsync,fdatasync", 200)
        self.slow.add(member)
        # It takes three slow fsyncs to suspect a disk, and the oracle's simultaneous writes can share theirs.
        with contextlib.suppress(subprocess.SubprocessError):
            for _ in range(2):
                member.etcdctl("put", "/slow", "1", seconds=2)

    def slow_disk_all(self, _):
        for member in self.cluster.members:
            self.slow_disk_one(member)

    def rolling_restart(self, _):
        """Always the leader, but no member more than twice. That makes more leader changes than the alert allows."""
        restarted = []
        for _ in range(5):
            member = next(one for one in self.cluster.leader_first() if restarted.count(one) < 2)
            restarted.append(member)
            member.stop()
            pause(3)
            member.restart()

    def renewed_certificate(self, member):
        member.install_certificate("expired")
        pause(8)
        member.install_certificate("valid")

    def bad_rotation(self, _):
        """The new certificates do not fit their keys. Open connections keep working."""
        for member in self.cluster.members:
            member.install_certificate("ca")
            self.silent.add(member)
            self.alive.add(member)
        self.finding = "certificate-invalid"

    def wrong_name(self, member):
        member.install_certificate("misnamed")
        self.silent.add(member)
        self.alive.add(member)
        self.finding = "certificate-invalid"

    def unequal_quotas(self, member):
        member.stop()
        member.restart(f"--quota-backend-bytes={2 * self.cluster.quota}")
        self.touched.add(member)
        self.finding = "quotas-differ"

    def starved(self, member):
        """It runs for an eighth of the time, as under a tight CPU limit."""
        def throttle(wait):
            member.process.send_signal(signal.SIGSTOP)
            wait(0.7)
            member.process.send_signal(signal.SIGCONT)
            wait(0.1)

        repeat(self.cluster, throttle)
        self.unsteady.add(member)
        self.alive.add(member)
        self.finding = "slow-peers"

    def crash_loop(self, member):
        def crash(wait):
            member.kill()
            member.start([member])
            wait(8)

        repeat(self.cluster, crash)
        self.unsteady.add(member)
        self.finding = "crash-loop"

    def defragmenting(self, member):
        """etcd holds its locks while it puts the new file in place."""
        delay_calls(member, "/^rename", 600_000)
        start(self.cluster.cleanup, [*member.etcdctl_command(600), "defrag"], {"ETCDCTL_API": "3"}, stderr=subprocess.DEVNULL)
        wait_until(lambda: "db.tmp" in member.trace.read_text(), "the defragmentation does not begin")
        self.broken.add(member)
        self.alive.add(member)
        self.finding = "defragmenting"

    def restored_all(self, member):
        cluster = self.cluster
        snapshot = cluster.folder / "snapshot.db"
        cluster.members[-1].etcdctl("snapshot", "save", snapshot)
        for one in cluster.members:
            one.kill()
        for one in cluster.members:
            one.programs = cluster.programs
            restore(one, snapshot, cluster.members, "--initial-cluster-token=restored")
        for one in cluster.members:
            one.start(cluster.members)
        for one in cluster.members:
            one.wait_until_ready()
        cluster.id = member.status()["header"]["cluster_id"]
        self.finding = "replaced"
