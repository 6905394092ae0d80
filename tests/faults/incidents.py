#!/usr/bin/python3 -B
# SPDX-License-Identifier: Apache-2.0
"""What `report` says of incidents with a known cause, on real servers.

    tests/faults/incidents.py ETCDSCOPE [arguments of unittest]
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
import threading
import time
import unittest

from cluster import reserve_port
from graphs_cluster import Cluster
from graphs_relay import Relay
from processes import wait_until

PROGRAM = os.path.abspath(sys.argv.pop(1))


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


class Incidents(unittest.TestCase):
    def setUp(self):
        self.cleanup = self.enterContext(contextlib.ExitStack())

    def start(self, size=3, flags=()):
        names = [f"m{number + 1}" for number in range(size)]
        self.cluster = Cluster(self.cleanup, names, ["etcd"], shutil.which("etcdctl"), flags)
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
        *_, lost = self.start()
        lost.kill()
        shutil.rmtree(self.cluster.folder / lost.name)
        lost.start(f"--initial-cluster={lost.name}={lost.peer_url}")
        lost.wait_until_ready()
        self.relay(Relay, lost.advertised_port, lost.port)
        findings = self.findings(self.endpoints().replace(lost.endpoint, lost.address))
        self.assertIn("m3 has started as a new, empty cluster", findings["split"])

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
                                    http_proxy=f"http://me:hush@127.0.0.1:{port}")
            self.assertEqual(done.returncode, 2)
            self.assertIn(f"The environment variable http_proxy sends this connection through the proxy 127.0.0.1:{port}.",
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


if __name__ == "__main__":
    if not all(map(shutil.which, ("etcd", "etcdctl", "strace"))):
        print("SKIP   : etcd, etcdctl or strace is not installed")
        sys.exit(77)
    unittest.main()
