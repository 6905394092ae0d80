# SPDX-License-Identifier: Apache-2.0
"""The two views of the product: `etcdscope report`, and health_watch, which stands for a background tab."""
import json
import os
import subprocess
import tempfile
import threading
import time

from processes import start

# With 60, the product keeps its real intervals.
DISK_WINDOW = int(os.environ.get("ETCDSCOPE_DISK_WINDOW", 6))
REMOTE_RTT = "ETCDSCOPE_REMOTE_RTT"
WARNINGS = ("degraded", "unhealthy")


class Observation:
    """Besides the product's four values, `health` can be "no report" (exit status 2) or "invalid" (a crash or a hang)."""

    def __init__(self, cluster, text, otherwise="invalid", errors=""):
        self.cluster, self.errors = cluster, errors
        self.time = time.monotonic()
        try:
            fields = json.loads(text)
            self.health, self.checks, self.findings = fields["health"], fields["checks"], fields["findings"]
            self.gaps = fields["notChecked"]
        except (ValueError, KeyError):
            self.health, self.checks, self.findings = otherwise, [], [{"id": "", "text": text.strip()}]
            self.gaps = []

    def blamed(self, names=None):
        """The addresses of the members that fail one of these checks. The default is all."""
        return {self.cluster.addresses.get(member["id"], member["endpoint"])
                for check in self.checks if not names or check["name"] in names
                for member in check["members"] if member["status"] == "failed"} - {self.cluster.front}

    def has(self, finding):
        return any(one["id"] == finding for one in self.findings)

    def details(self):
        for check in self.checks:
            if check["status"] != "passed":
                yield f"{check['name']}: {check['status']}"
            for member in check["members"]:
                if member["status"] != "passed":
                    yield "  " + " ".join(member.get(field, "") for field in ("name", "endpoint", "status", "detail"))
        for finding in self.findings:
            yield f"finding: {finding['text'][:400]}"
        yield from self.errors.splitlines()


def start_product(cluster, command, stderr):
    home = tempfile.mkdtemp(dir=cluster.folder)
    environment = {"HOME": home, "TMPDIR": home, "LANG": "C.UTF-8", "QT_QPA_PLATFORM": "offscreen",
                   "DBUS_SESSION_BUS_ADDRESS": f"unix:path={home}/no-bus", "ETCDSCOPE_DISK_WINDOW": str(DISK_WINDOW)}
    # The suite sets this, so that a busy machine does not look like a remote link.
    if not cluster.link and REMOTE_RTT in os.environ:
        environment[REMOTE_RTT] = os.environ[REMOTE_RTT]
    return start(cluster.cleanup, [*command, *cluster.options()], environment, stdout=subprocess.PIPE, stderr=stderr)


def report(program, cluster, hashes):
    process = start_product(cluster, [program, "report", "--json", *(["--compare-hashes"] if hashes else [])], subprocess.PIPE)
    try:
        output, errors = process.communicate(timeout=90)
    except subprocess.TimeoutExpired:
        return Observation(cluster, "report does not end")
    if process.returncode in (0, 1, 2) and output.strip():
        return Observation(cluster, output, errors=errors)
    return Observation(cluster, f"exit status {process.returncode}: {errors}",
                       "no report" if process.returncode == 2 else "invalid")


class Watcher:
    def __init__(self, program, cluster):
        self.cluster = cluster
        self.errors = cluster.folder / "watcher.log"
        with self.errors.open("w") as errors:
            self.process = start_product(cluster, [program], errors)
        self.seen = []
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        with self.process.stdout as lines:
            for line in lines:
                self.seen.append(Observation(self.cluster, line))

    def latest(self):
        if self.process.poll() is not None:
            return Observation(self.cluster, f"exit status {self.process.returncode}: {self.errors.read_text()}")
        if not self.seen or time.monotonic() - self.seen[-1].time > 5:
            return Observation(self.cluster, "the watcher prints nothing")
        return self.seen[-1]

    def warning_since(self):
        """When the present unbroken run of warnings began, or None."""
        since = None
        for observation in self.seen:
            since = (since or observation.time) if observation.health in WARNINGS else None
        return since
