# SPDX-License-Identifier: Apache-2.0
"""Real members with etcd's own defaults for elections and for changes of membership, and a relay on every link."""
import contextlib
import http.client
import json
import signal
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

from cluster import memory_folder, reserve_port
from graphs_relay import PeerRelay, Relay
from processes import SetupError, pause, start, wait_until

DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
STREAMS_PER_LINK = 4


class Member:
    """The test talks to `endpoint`. The member advertises `address`, which leads nowhere unless it is put in view."""

    def __init__(self, cluster, name):
        self.cluster, self.name = cluster, name
        self.port, self.advertised_port, peer_port, relay_port = (reserve_port(cluster.cleanup) for _ in range(4))
        self.endpoint, self.address, self.peer_url = (f"http://127.0.0.1:{port}"
                                                      for port in (self.port, self.advertised_port, relay_port))
        self.listen_url = f"http://127.0.0.1:{peer_port}"
        if cluster.peer_tls:  # the relay could not tell who calls
            self.peer_url = self.listen_url = f"https://127.0.0.1:{peer_port}"
        self.process = self.id = self.tracer = None
        self.etcd = cluster.etcds[len(cluster.members) % len(cluster.etcds)]
        self.flags = [flag.removeprefix(f"{name}:") for flag in cluster.flags if flag.startswith(("-", f"{name}:"))]
        self.log = cluster.folder / f"{name}.log"
        self.relay = PeerRelay(relay_port, peer_port, cluster, name)
        cluster.cleanup.callback(self.relay.close)

    def start(self, *flags):
        cluster = self.cluster
        command = [self.etcd, f"--name={self.name}", f"--data-dir={cluster.folder / self.name}",
                   f"--listen-peer-urls={self.listen_url}", f"--initial-advertise-peer-urls={self.peer_url}",
                   f"--listen-client-urls={self.endpoint}", f"--advertise-client-urls={self.address}",
                   "--initial-cluster=" + ",".join(f"{member.name}={member.peer_url}" for member in cluster.members.values()),
                   *self.flags, *flags]
        with self.log.open("a") as log:
            self.process = start(cluster.cleanup, command, stdout=log, stderr=log)
        cluster.last_start = time.monotonic()

    def runs(self):
        return self.process.poll() is None

    def kill(self):
        self.process.kill()
        if self.tracer:
            self.tracer.kill()  # it would hold the dead process until its delay ends
        self.process.wait()

    def hang(self, file):
        """Each sync of its "wal", of its "db", or of "any" file takes ten minutes from now on."""
        folder = self.cluster.folder / self.name / "member"
        paths = {"wal": folder.glob("wal/*.wal"), "db": [folder / "snap/db"], "any": []}[file]
        trace = self.cluster.folder / f"{self.name}.trace"
        with trace.open("w") as output:
            files = [f"-P{path}" for path in paths]
            self.tracer = start(self.cluster.cleanup, ["strace", "-f", "-p", str(self.process.pid), *files,
                                                       "-e", "trace=fdatasync,fsync", "-e", "signal=none",
                                                       "-e", "inject=fdatasync,fsync:delay_enter=600s"], stderr=output)
        wait_until(lambda: "attached" in trace.read_text(), "strace does not attach")

    def call(self, method):
        """Empty if the member does not answer."""
        try:
            with DIRECT.open(f"{self.endpoint}/v3/{method}", b"{}", timeout=2) as answer:
                return json.load(answer)
        except (OSError, http.client.HTTPException):
            return {}

    def status(self):
        return self.call("maintenance/status")

    def has_dropped(self, other):
        listed = self.call("cluster/member/list").get("members")
        return bool(listed) and str(other.id) not in [entry["ID"] for entry in listed]

    def metrics(self):
        with DIRECT.open(f"{self.endpoint}/metrics", timeout=10) as answer:
            return answer.read().decode()

    def counts_as_lost(self, other):
        return f'etcd_network_active_peers{{Local="{self.id:x}",Remote="{other.id:x}"}} 0' in self.metrics()

    def leads(self):
        return self.status().get("leader") == str(self.id)

    def wait_until_ready(self):
        def ready():
            if not self.runs():
                raise SetupError(f"{self.name} has exited:\n{self.log.read_text()[-2000:]}")
            status = self.status()
            return "leader" in status and status

        self.id = int(wait_until(ready, f"{self.name} does not start")["header"]["member_id"])

    def start_etcdctl(self, *words, seconds):
        command = [self.cluster.etcdctl, f"--endpoints={self.endpoint}", f"--dial-timeout={seconds}s",
                   f"--command-timeout={seconds}s", *words]
        return subprocess.Popen(command, env={"ETCDCTL_API": "3"}, text=True, stdin=subprocess.DEVNULL,
                                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)

    def etcdctl(self, *words, seconds=5):
        """Returns the error, or nothing."""
        process = self.start_etcdctl(*words, seconds=seconds)
        errors = process.communicate()[1].strip() or "no message"
        return errors.splitlines()[-1].removeprefix("Error: ") if process.returncode else ""


class Cluster:
    """It lasts until the ExitStack `cleanup` closes. The first member leads at the start.

    The members take turns with the programs in `etcds`. A flag such as "m1:--pre-vote" is for one member.
    """

    def __init__(self, cleanup, names, etcds, etcdctl, flags=(), hanging=False, peer_tls=False):
        self.cleanup, self.etcds, self.etcdctl, self.flags, self.hanging = cleanup, etcds, etcdctl, flags, hanging
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="graphs-", dir=memory_folder())))
        self.cut, self.members, self.last_start = frozenset(), {}, 0
        self.lossy, self.peer_tls = set(), peer_tls
        for name in names:
            self.members[name] = Member(self, name)
        for member in self.members.values():
            member.start()
        for member in self.members.values():
            member.wait_until_ready()
        wait_until(lambda: self.hand_over(self.members[names[0]]), "the leadership does not move")

    def hand_over(self, member):
        leader = self.leader()
        if leader and leader is not member:
            leader.etcdctl("move-leader", f"{member.id:x}")
        return leader is member

    def running(self):
        return [member for member in self.members.values() if member.runs()]

    def leader(self):
        return next((member for member in self.running() if member.leads()), None)

    def leadership(self):
        """The name and the term of the leader."""
        leader = self.leader()
        return (leader.name, leader.status().get("raftTerm")) if leader else (None, None)

    def cut_links(self, links):
        self.cut = frozenset(map(frozenset, links))
        if not self.hanging:
            for member in self.members.values():
                member.relay.close_cut_connections()

    def streams_between(self, one, other):
        return self.members[one].relay.streams_of(other) | self.members[other].relay.streams_of(one)

    def miscount_link(self, one, other):
        """Lets a post of each end fail after the streams have connected. etcd then counts the working link as lost."""
        leader, ends = self.leader(), (self.members[one], self.members[other])
        ends[0].relay.blocked_sender, ends[1].relay.blocked_sender = other, one
        for end in ends:
            end.relay.close_cut_connections()
        wait_until(lambda: ends[0].counts_as_lost(ends[1]) and ends[1].counts_as_lost(ends[0]), "the link is not lost")
        pause(4)  # until a heartbeat has failed on each stream
        with self.frozen([member for member in self.running() if member not in ends]):
            # Both ends campaign. Without a stream, they post their requests for a vote.
            wait_until(lambda: all(end.relay.held_posts for end in ends), "the ends do not campaign")
        for end in ends:
            end.relay.blocked_sender = None
        wait_until(lambda: len(self.streams_between(one, other)) == STREAMS_PER_LINK, "the streams do not connect")
        pause(0.5)
        for end in ends:
            end.relay.fail_held_posts()
        wait_until(lambda: self.hand_over(leader), "the leadership does not move")
        pause(0.5)
        if not (ends[0].counts_as_lost(ends[1]) and ends[1].counts_as_lost(ends[0])):
            raise SetupError(f"{one} or {other} counts the link as active")

    @staticmethod
    @contextlib.contextmanager
    def frozen(members):
        with contextlib.ExitStack() as thaw:
            for member in members:
                member.process.send_signal(signal.SIGSTOP)
                thaw.callback(member.process.send_signal, signal.SIGCONT)
            yield

    @contextlib.contextmanager
    def all_in_view(self):
        with contextlib.ExitStack() as relays:
            for member in self.running():
                relays.callback(Relay(member.advertised_port, member.port).close)
            yield
