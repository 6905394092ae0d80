#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""What `report` says of incidents with a known cause, on real servers.

    tests/faults/incidents.py ETCDSCOPE HEALTH_WATCH [arguments of unittest]
"""
import contextlib
import email.utils
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path

from cluster import make_certificates, openssl, reserve_port
from graphs_cluster import Cluster
from graphs_relay import Relay
from processes import start, wait_until

PROGRAM = os.path.abspath(sys.argv.pop(1))
WATCHER = os.path.abspath(sys.argv.pop(1))
LARGE_VALUE = "x" * 20_000


class WrongClock(Relay):
    """Go reads the time without the C library, so only the header can be given another clock."""

    def serve(self, caller):
        def forward():
            with contextlib.suppress(OSError):
                while data := caller.recv(65536):
                    member.sendall(data)

        with socket.create_connection(("127.0.0.1", self.target)) as member:
            threading.Thread(target=forward, daemon=True).start()
            while data := member.recv(65536):
                date = email.utils.formatdate(time.time() - 90, usegmt=True)
                caller.sendall(re.sub(rb"\r\nDate: [^\r]+", f"\r\nDate: {date}".encode(), data))


class FailingProxy(Relay):
    def serve(self, caller):
        caller.recv(65536)
        caller.sendall(b"HTTP/1.1 503 Service Unavailable\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")


class ClusterCase(unittest.TestCase):
    def setUp(self):
        self.cleanup = self.enterContext(contextlib.ExitStack())

    def start(self, size=3, flags=(), **options):
        names = [f"m{number + 1}" for number in range(size)]
        self.cluster = Cluster(self.cleanup, names, ["etcd"], shutil.which("etcdctl"), flags, **options)
        self.assertEqual(self.cluster.members["m1"].etcdctl("put", "k", "v"), "")
        return self.cluster.members.values()

    def relay(self, kind, port, target):
        self.cleanup.callback(kind(port, target).close)

    def run_program(self, *words, **variables):
        home = self.cluster.folder
        environment = {"HOME": str(home), "LANG": "C.UTF-8", "ETCDSCOPE_REMOTE_RTT": "600000", **variables}
        return subprocess.run([PROGRAM, *words], env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=120)

    def findings(self, *options):
        done = self.run_program("report", "--json", *options)
        self.assertTrue(done.stdout, done.stderr)
        self.report = json.loads(done.stdout)
        return {one["id"]: one["text"] for one in self.report["findings"]}

    def endpoints(self):
        return "--endpoints=" + ",".join(member.endpoint for member in self.cluster.members.values())

    def log_findings(self, *members):
        """What `report` says of these members' logs alone. A log has all starts of its member."""
        return self.findings(*(f"--log={member.log}" for member in members))

    def watch(self, *options, **variables):
        """Yields the health that a tab in the background has, once a second."""
        environment = {"HOME": str(self.cluster.folder), "LANG": "C.UTF-8", "ETCDSCOPE_REMOTE_RTT": "600000", **variables}
        watcher = start(self.cleanup, [WATCHER, *options], environment, stdout=subprocess.PIPE)
        return map(json.loads, self.cleanup.enter_context(watcher.stdout))

    def first_with(self, healths, finding):
        """The text of that finding in the first health that has it."""
        for _, health in zip(range(90), healths):
            if texts := [one["text"] for one in health["findings"] if one["id"] == finding]:
                return texts[0]
        return self.fail(f"there is no {finding}: {health['findings']}")

    def of_members(self, field):
        return [member[field] for member in self.report["members"]]


class Incidents(ClusterCase):
    def test_members_that_were_restored_from_their_own_snapshots_have_no_sound_one(self):
        members = self.start()
        first = self.cluster.members["m1"]
        for number in range(2, 16):
            self.assertEqual(first.etcdctl("put", f"k{number}", "v"), "")
            if number % 5 == 0:
                self.assertEqual(first.etcdctl("snapshot", "save", f"{self.cluster.folder}/m{number // 5}.db"), "")
        peers = ",".join(f"{member.name}={member.peer_url}" for member in members)
        for member in members:
            member.kill()
            data = self.cluster.folder / member.name
            shutil.rmtree(data)
            subprocess.run([shutil.which("etcdutl") or "etcdctl", "snapshot", "restore", f"{data}.db", f"--data-dir={data}",
                            f"--name={member.name}", f"--initial-cluster={peers}",
                            f"--initial-advertise-peer-urls={member.peer_url}"], check=True, capture_output=True)
        for member in members:
            member.start()
        for member in members:
            member.wait_until_ready()
        text = self.findings(self.endpoints())["revisions-differ"]
        self.assertIn("No two members are known to have the same data. m1: revision 6, 5 keys. m2: revision 11, 10 keys. "
                      "m3: revision 16, 15 keys. Save a snapshot of each member first", text)
        self.assertEqual(self.report["health"], "unhealthy")
        revisions = next(check for check in self.report["checks"] if check["name"] == "revisions")
        self.assertNotIn("passed", [member["status"] for member in revisions["members"]])

        # etcd logs the difference only if it is told to check for one.
        self.assertNotIn("log-hashes-differ", self.log_findings(*members))
        self.assertEqual(first.etcdctl("put", "later", "v"), "")  # until then, the hashes at m1's revision agree
        self.assertEqual(first.etcdctl("defrag"), "")  # this commits the database, which the check reads
        first.kill()
        usage = subprocess.run([first.etcd, "--help"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout
        first.start("--feature-gates=InitialCorruptCheck=true" if "--feature-gates" in usage
                    else "--experimental-initial-corrupt-check")
        wait_until(lambda: not first.runs(), "the member passes its check")
        self.assertIn("Save a snapshot of each member", self.log_findings(first)["log-hashes-differ"])

    def test_peer_certificates_are_checked_before_a_restart_fails(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        make_certificates(folder)
        (folder / "extensions").write_text("subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n")
        openssl(folder, "x509 -req -in leaf.csr -CA ca.crt -CAkey ca.key -extfile extensions -days 20 -out short.crt")

        def install(name):
            os.replace(shutil.copy(folder / f"{name}.crt", folder / "new.crt"), folder / "peer.crt")

        install("short")
        *_, last = self.start(flags=[f"--peer-cert-file={folder}/peer.crt", f"--peer-key-file={folder}/leaf.key",
                                     f"--peer-trusted-ca-file={folder}/ca.crt", "--peer-client-cert-auth"], peer_tls=True)
        self.cleanup.enter_context(self.cluster.all_in_view())  # otherwise a loopback peer URL may be of another host
        self.assertRegex(self.findings(self.endpoints())["peer-certificate-ends"], "The peer certificate of m3 expires in 19 d")
        self.assertEqual(self.of_members("ifStopped")[1:], ["yes", "yes"])
        self.assertNotIn("log-peer-certificate", self.log_findings(last))  # our handshakes are no fault

        install("expired")
        self.assertIn("has expired", self.findings(self.endpoints())["peer-certificate-ends"])
        self.assertEqual((self.report["health"], self.of_members("ifStopped")), ("degraded", ["unknown"] * 3))
        self.assertEqual(self.run_program("report", self.endpoints()).stdout.count("Cannot rejoin"), 3)
        healths = self.watch(self.endpoints(), ETCDSCOPE_DISK_WINDOW="2")
        self.assertRegex(self.first_with(healths, "peer-certificate-ends"), "m1 has expired. The same applies to m2.* m3")

        last.kill()
        last.start()
        wait_until(lambda: "certificate has expired" in last.log.read_text(), "the member rejoins")
        self.assertIn("log-peer-certificate", self.log_findings(last))
        install("valid")
        last.wait_until_ready()
        for _, health in zip(range(30), healths):
            if "has expired" not in str(health["findings"]):
                return
        self.fail(f"the renewal is not noticed: {health['findings']}")

    def test_a_link_that_drops_large_packets_is_no_hanging_disk(self):
        leader, sound, starved = self.start()
        self.cluster.lossy = {starved.name}
        self.assertEqual(leader.etcdctl("put", "large", LARGE_VALUE), "")
        findings = self.findings(self.endpoints())
        self.assertRegex(findings["stalled"], "m3 stores no new entries.*large packets")
        self.assertNotIn("disk-hangs", findings)
        self.assertEqual((self.report["health"], self.report["writes"]), ("degraded", "yes"))

        sound.kill()
        self.assertNotEqual(leader.etcdctl("put", "k", "2", seconds=1), "")
        findings = self.findings(self.endpoints())
        self.assertEqual((self.report["health"], self.report["writes"]), ("unhealthy", "no"), findings)
        self.assertNotIn("remove it", findings["member-down"])
        self.assertNotIn("log-slow-syncs", self.log_findings(starved))
        if "etcd Version: 3.4" in starved.log.read_text():  # later releases do not time out on a hanging link
            wait_until(lambda: len(re.findall("failed to read.*MsgApp.*timeout", starved.log.read_text())) >= 4,
                       "the stream of entries does not time out")
            self.assertIn("drops large packets", self.log_findings(starved)["log-entries-time-out"])

    def test_writes_fail_when_all_links_drop_large_packets(self):
        leader, *_ = self.start()
        self.cluster.lossy = {leader.name}
        writer = self.cleanup.enter_context(leader.start_etcdctl("put", "large", LARGE_VALUE, seconds=30))
        self.cleanup.callback(writer.kill)
        wait_until(lambda: "etcd_server_proposals_pending 1" in leader.metrics(), "the write does not wait")
        self.assertIn("writes-fail", self.findings(self.endpoints()))
        self.assertEqual((self.report["health"], self.report["writes"]), ("unhealthy", "no"))

    def test_a_forgotten_force_new_cluster_is_named_before_members_are_added(self):
        first, *others = self.start()
        healths = self.watch(self.endpoints())
        self.assertTrue(any(health["checks"][8]["status"] == "passed" for _, health in zip(range(60), healths)))  # metrics
        first.kill()
        first.start("--force-new-cluster")
        wait_until(lambda: not any(member.runs() for member in others), "the other members go on")
        self.assertIn("Each start with --force-new-cluster", self.first_with(healths, "members-dropped"))
        self.assertIn("Remove that flag before you add a member", self.findings(self.endpoints())["dead-endpoint"])
        self.assertIn("log-force-new-cluster", self.log_findings(first))
        self.assertIn("--force-new-cluster", str(self.log_findings(*others)))

    def test_a_member_with_a_cluster_of_its_own_is_not_called_never_started(self):
        first, = self.start(1)
        added = self.cluster.members["m2"] = type(first)(self.cluster, "m2")
        self.assertEqual(first.etcdctl("member", "add", "m2", "--learner", f"--peer-urls={added.peer_url}"), "")
        added.start(f"--initial-cluster=m2={added.peer_url}")
        added.wait_until_ready()
        text = self.findings(f"--endpoints={first.endpoint}")["never-started"]
        self.assertRegex(text, "has not joined.*a cluster of its own")

    def test_a_clock_that_is_behind_is_named(self):
        members = self.start()
        for member in members:
            self.relay(WrongClock if member.name == "m3" else Relay, member.advertised_port, member.port)
        findings = self.findings("--endpoints=" + ",".join(member.address for member in members))
        self.assertRegex(findings["clock-drift"], r"The clock of m3 is about 1 min (29|30|31) s behind")
        self.assertEqual(self.report["health"], "degraded")
        self.assertNotIn("clock-drift", self.findings(self.endpoints()))
        self.assertIn(("clocks", "passed"), [(check["name"], check["status"]) for check in self.report["checks"]])

    def test_logs_name_the_odd_clock_once(self):
        self.start(1)
        options = []
        for name in ("m1", "m2"):
            lines = [{"level": "info", "msg": "starting an etcd server", "name": name, "etcd-version": "3.5.30"},
                     {"level": "warn", "msg": "prober found high clock drift", "round-tripper-name": "ROUND_TRIPPER_SNAPSHOT",
                      "remote-peer-id": "91bc3c398fb3c146", "clock-drift": "1m30.000127s", "rtt": "1.2ms"}]
            log = self.cluster.folder / f"drift-{name}.log"
            common = {"level": "", "ts": "2027-01-04T10:00:00.000Z"}
            log.write_text("".join(json.dumps(common | line) + "\n" for line in lines))
            options += ["--log", str(log)]
        self.assertIn("The clock of 91bc3c398fb3c146 is 1 min 30 s behind its peers.",
                      self.findings(*options)["log-clock-drift"])
        self.assertEqual(len(self.report["findings"]), 1)

    def test_the_log_of_a_member_without_its_data_says_so(self):
        *_, lost = self.start()
        for state in ("new", "existing"):
            lost.kill()
            shutil.rmtree(self.cluster.folder / lost.name)
            lost.log.write_text("")
            lost.start(f"--initial-cluster-state={state}")
            wait_until(lambda: not lost.runs(), "the member starts without its data")
            self.assertIn("has lost its data", self.findings("--log", str(lost.log))["log-data-lost"])

    def test_a_member_that_starts_as_an_empty_cluster_is_to_be_replaced(self):
        sound, _, lost = self.start()
        lost.kill()
        shutil.rmtree(self.cluster.folder / lost.name)
        lost.start(f"--initial-cluster={lost.name}={lost.peer_url}")
        lost.wait_until_ready()
        self.relay(Relay, lost.advertised_port, lost.port)
        findings = self.findings(self.endpoints().replace(lost.endpoint, lost.address))
        self.assertIn("m3 has started as a new, empty cluster", findings["split"])
        wait_until(lambda: "cluster ID mismatch" in sound.log.read_text(), "the peers notice nothing")
        self.assertRegex(self.log_findings(sound)["log-cluster-mismatch"],
                         rf"another cluster \({lost.id:x}\).*save a snapshot of it.*empty data directory")

    def test_a_member_that_is_being_defragmented_is_not_down(self):
        first, _, busy = self.start()
        self.cleanup.enter_context(self.cluster.all_in_view())
        busy.hang("any")
        defragmenting = self.cleanup.enter_context(busy.start_etcdctl("defrag", seconds=100))
        self.cleanup.callback(defragmenting.kill)
        wait_until(lambda: not busy.status(), "the member still answers")
        if "etcd_disk_defrag_inflight" not in busy.metrics():
            self.skipTest("this etcd does not tell of a defragmentation")
        for endpoints in ([first.endpoint], [first.endpoint, busy.endpoint], [busy.endpoint]):
            findings = self.findings("--endpoints=" + ",".join(endpoints))
            self.assertRegex(findings["defragmenting"], f"(m3|{busy.id:x}) is being defragmented")
            self.assertEqual([one for one in self.report["findings"]
                              if one["severity"] != "note" and one["id"] != "known-fault"], [])
        self.assertIn("is being defragmented", self.run_program("get", "k", f"--endpoints={busy.endpoint}").stderr)

    def test_a_proxy_that_fails_is_named(self):
        self.start(1)
        port = reserve_port(self.cleanup)
        self.relay(FailingProxy, port, 0)
        # Qt uses no proxy for a loopback address. The proxy never looks this name up.
        for words in (["report"], ["get", "k"]):
            done = self.run_program(*words, "--endpoints=https://etcd.invalid:2379",
                                    https_proxy=f"http://me:hush@127.0.0.1:{port}")
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"The environment variable https_proxy sends this connection through the proxy 127.0.0.1:{port}.",
                          done.stderr)
            self.assertIn("add etcd.invalid to no_proxy", done.stderr)
            self.assertNotIn("hush", done.stderr)

    def test_a_report_says_each_thing_once(self):
        first, *_ = self.start()
        text = self.run_program("report", f"--endpoints={first.endpoint}").stdout
        self.assertEqual(text.count("m2 and m3: Not reachable from here"), 1, text)
        self.assertEqual(text.count("Not reachable from here"), 1, text)

    def test_a_single_member_gets_a_forecast_and_no_warning(self):
        self.start(1)
        done = self.run_program("report", self.endpoints())
        self.assertIn("Would lose quorum", done.stdout)
        self.assertEqual(done.returncode, 0, done.stdout)


class SteadyFindings(ClusterCase):
    """A finding must stay while its evidence stands. Each case watches for some rounds of metrics."""

    def test_a_hanging_database_stays_named(self):
        leader, _, hanging = self.start()
        healths = self.watch(self.endpoints())
        self.assertTrue(any(health["checks"][8]["status"] == "passed" for _, health in zip(range(60), healths)))
        hanging.hang("db")
        for _ in range(3):
            self.assertEqual(leader.etcdctl("put", "k", "2"), "")
            next(healths)
        self.first_with(healths, "disk-hangs")
        self.assertEqual([health["findings"][0]["id"] for _, health in zip(range(40), healths)], ["disk-hangs"] * 40)


if __name__ == "__main__":
    if not all(map(shutil.which, ("etcd", "etcdctl", "strace"))):
        print("SKIP   : etcd, etcdctl or strace is not installed")
        sys.exit(77)
    unittest.main()
