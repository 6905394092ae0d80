# SPDX-License-Identifier: Apache-2.0
"""A private etcd, and the program in a home of its own, without a display and without a terminal."""
import base64
import contextlib
import ctypes
import json
import os
import signal
import socket
import subprocess
import tempfile
import time
import urllib.request
from pathlib import Path

RUN_SEED = int(os.environ.get("ETCDSCOPE_SEED", 0)) * 1_000_003  # as testSeed() in tests/support/seeds.h
PR_SET_PDEATHSIG = 1
LIBC = ctypes.CDLL(None)
DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))


class WaitRanOut(AssertionError):
    """The only failure after which a test may be tried again; see tests/runner/verdict/failures.py."""


def wait_until(holds, what):
    began = time.monotonic()
    while not holds():
        if time.monotonic() - began > 60:
            raise WaitRanOut(what)
        time.sleep(0.02)


def die_with_parent():
    LIBC.prctl(PR_SET_PDEATHSIG, signal.SIGKILL)


def free_port():
    """A free port with a closed connection on it. For a minute, the kernel gives it to nobody else, but etcd can bind it."""
    with socket.create_server(("127.0.0.1", 0)) as probe, socket.create_connection(probe.getsockname()):
        probe.accept()[0].close()
        return probe.getsockname()[1]


def has_v2():
    """etcd 3.6 has removed the v2 API."""
    return b"--enable-v2" in subprocess.run(["etcd", "--help"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout


def encoded(text):
    return base64.b64encode(text.encode() if isinstance(text, str) else text).decode()


class Client:
    def __init__(self, endpoint):
        self.endpoint = endpoint

    def call(self, path, **request):
        with DIRECT.open(f"http://{self.endpoint}/v3/{path}", json.dumps(request).encode()) as answer:
            return json.load(answer)

    def metrics(self):
        with DIRECT.open(f"http://{self.endpoint}/metrics") as answer:
            return answer.read().decode()

    def put(self, values, lease=lambda: 0):
        """Returns the revision."""
        puts = [{"requestPut": {"key": encoded(key), "value": encoded(value), "lease": str(lease())}}
                for key, value in values.items()]
        return [int(self.call("kv/txn", success=puts[start:start + 128])["header"]["revision"])
                for start in range(0, len(puts), 128)][-1]

    def put_v2(self, key, value):
        DIRECT.open(urllib.request.Request(f"http://{self.endpoint}/v2/keys{key}", b"value=" + value, method="PUT")).close()

    def clear(self):
        self.call("kv/deleterange", key=encoded("\0"), range_end=encoded("\0"))
        for lease in self.call("lease/leases").get("leases", []):
            self.call("lease/revoke", ID=lease["ID"])

    def grant(self, lease, seconds):
        self.call("lease/grant", ID=str(lease), TTL=seconds)

    def keys(self):
        """Name, value, version, the two revisions and the lease of each key."""
        return [(base64.b64decode(key["key"]).decode(), base64.b64decode(key.get("value", "")), int(key["version"]),
                 int(key["create_revision"]), int(key["mod_revision"]), int(key.get("lease", 0)))
                for key in self.call("kv/range", key=encoded("\0"), range_end=encoded("\0"))["kvs"]]

    def etcdctl(self, *words):
        return subprocess.run(["etcdctl", "--endpoints", self.endpoint, *words], check=True, capture_output=True,
                              env={"PATH": os.environ["PATH"], "ETCDCTL_API": "3"}).stdout


class Server(Client):
    """It dies with this process at the latest."""

    def __init__(self, *flags, scheme="http"):
        super().__init__(f"127.0.0.1:{free_port()}")
        self.folder = tempfile.TemporaryDirectory()
        client, peer = f"{scheme}://{self.endpoint}", f"http://127.0.0.1:{free_port()}"
        log = Path(self.folder.name, "log")
        with log.open("w") as file:
            self.process = subprocess.Popen(
                ["etcd", f"--data-dir={self.folder.name}/data", f"--listen-client-urls={client}",
                 f"--advertise-client-urls={client}", f"--listen-peer-urls={peer}", f"--initial-cluster=default={peer}",
                 f"--initial-advertise-peer-urls={peer}", "--heartbeat-interval=20", "--election-timeout=200", *flags],
                stdout=file, stderr=file, preexec_fn=die_with_parent)
        wait_until(lambda: "ready to serve client requests" in log.read_text() or self.process.poll(), "etcd does not start")
        assert self.process.poll() is None, log.read_text()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.kill()
        self.process.wait()
        self.folder.cleanup()

    def snapshot(self):
        path = f"{self.folder.name}/snapshot.db"
        with contextlib.suppress(FileNotFoundError):
            os.remove(path)
        self.etcdctl("snapshot", "save", path)
        return path


class Program:
    def __init__(self, path, home):
        self.path, self.home = os.path.abspath(path), Path(home)
        # A platform that does not exist would end a program that loads one.
        self.environment = {"PATH": os.environ["PATH"], "HOME": home, "TMPDIR": home, "LANG": "C.UTF-8", "TERM": "xterm",
                            "QT_QPA_PLATFORM": "none", "DBUS_SESSION_BUS_ADDRESS": f"unix:path={home}/no-bus"}

    def start(self, *words, env=None, **more):
        streams = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        return subprocess.Popen([self.path, *words], env=self.environment | (env or {}), cwd=self.home,
                                start_new_session=True, **(streams | more))

    def run(self, *words, **more):
        """The exit status, the bytes of standard output, and the text of standard error."""
        with self.start(*words, **more) as process:
            try:
                output, errors = process.communicate(timeout=60)
            finally:
                process.kill()
        return process.returncode, output, errors.decode()
