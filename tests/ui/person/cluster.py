# SPDX-License-Identifier: Apache-2.0
"""A real etcd, and the two judges of what it has: etcdctl for the v3 keys, python-etcd for those of v2."""
import base64
import contextlib
import functools
import json
import os
import shutil
import signal
import socket
import subprocess
import threading
import urllib.request
from dataclasses import dataclass

import etcd

from desk import start, wait_until


@dataclass(frozen=True)
class Key:
    """A key as the server has it. In v2 a revision is an index, and there are no versions."""
    revision: int
    version: int = None
    lease: int = 0


def text_of(key):
    """A key as the window writes it."""
    for sign, written in (("\t", "\\x09"), ("\n", "\\x0a"), ("\r", "\\x0d"), ("\ufeff", "\\xef\\xbb\\xbf")):
        key = key.replace(sign, written)
    return key


@functools.cache
def has_v2():
    """etcd 3.6 has removed the v2 API."""
    return b"--enable-v2" in subprocess.run(["etcd", "--help"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT).stdout


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


class Cluster:
    def __init__(self, folder, log, ports=None):
        self.folder, self.log, self.user = folder, log, None
        self._port, self._peer_port = ports or (free_port(), free_port())
        self.start()

    # --- its life ---

    def start(self, port=None):
        """Starts the server, at another port than its own when one is given."""
        port = port or self._port
        self.endpoint = f"127.0.0.1:{port}"
        self.v2 = etcd.Client(host="127.0.0.1", port=port)
        client, peer = "http://" + self.endpoint, f"http://127.0.0.1:{self._peer_port}"
        self._process = start(["etcd", *(["--enable-v2"] if has_v2() else []),
                               "--heartbeat-interval=50", "--election-timeout=250", "--bcrypt-cost=4",
                               "--data-dir=" + os.path.join(self.folder, "data"),
                               "--listen-client-urls=" + client, "--advertise-client-urls=" + client,
                               "--listen-peer-urls=" + peer, "--initial-advertise-peer-urls=" + peer,
                               "--initial-cluster=default=" + peer], self.log)
        wait_until(self._is_healthy, "etcd does not start")

    def _is_healthy(self):
        with contextlib.suppress(OSError), urllib.request.urlopen(f"http://{self.endpoint}/health") as answer:
            return json.load(answer)["health"] == "true"

    def stop(self):
        self._process.kill()
        self._process.wait()

    @contextlib.contextmanager
    def out_of_sight(self):
        """The server works on where the window does not find it; then it is back where it was."""
        if self._process.poll() is None:
            self.stop()
        self.start(free_port())
        yield
        self.stop()
        self.start()

    @contextlib.contextmanager
    def frozen(self):
        """The server keeps its connections open, and does not answer."""
        self._process.send_signal(signal.SIGSTOP)
        yield
        self._process.send_signal(signal.SIGCONT)

    def save_backup(self):
        self.etcdctl("snapshot", "save", os.path.join(self.folder, "backup"))

    def restore_backup(self):
        """Starts the server from the backup, out of sight; the caller says when it is back."""
        peer = f"http://127.0.0.1:{self._peer_port}"
        self.stop()
        shutil.rmtree(os.path.join(self.folder, "data"))
        program = "etcdctl" if has_v2() else "etcdutl"  # 3.6 has also removed this command from etcdctl
        subprocess.run([program, "snapshot", "restore", "backup", "--data-dir=data", "--initial-cluster=default=" + peer,
                        "--initial-advertise-peer-urls=" + peer], cwd=self.folder, stdout=self.log, stderr=self.log,
                       env=os.environ | {"ETCDCTL_API": "3"}, timeout=60, check=True)

    def copy_folder(self, source, target):
        """Stops the server and copies its folder "data", or a copy back. A snapshot has no v2 keys."""
        self.stop()
        shutil.rmtree(os.path.join(self.folder, target), ignore_errors=True)
        subprocess.run(["cp", "-a", "--sparse=always", source, target], cwd=self.folder, check=True)

    def compact(self):
        revision = json.loads(self.etcdctl("get", "-w", "json", "--", "x"))["header"]["revision"]
        self.etcdctl("compact", revision)

    def recover(self):
        """As it should be before an act, whatever the one before has done."""
        if self._process.poll() is not None:
            self.start()
        if self.user:
            self.forbid_strangers(False)

    def forbid_strangers(self, forbid=True):
        """Switches authentication on, with the user root:secret, or off."""
        if forbid:
            self.etcdctl("user", "add", "root:secret")
            self.etcdctl("user", "grant-role", "root", "root")
            self.etcdctl("auth", "enable")
            self.user = "root:secret"
        else:
            self.etcdctl("auth", "disable")
            self.user = None
            self.etcdctl("user", "delete", "root")

    # --- keys ---

    def etcdctl(self, *words, given=None):
        user = ["--user=" + self.user] if self.user else []
        done = subprocess.run(["etcdctl", "--endpoints=" + self.endpoint, *user, *map(str, words)], input=given,
                              capture_output=True, env=os.environ | {"ETCDCTL_API": "3"}, timeout=60)
        assert done.returncode == 0, f"etcdctl {words}: {done.stderr.decode()}"
        return done.stdout

    def put(self, api, key, value, *options):
        if api == "v2":
            self.v2.write(key, value)
        elif value:
            self.etcdctl("put", *options, "--", key, given=value if isinstance(value, bytes) else value.encode())
        else:
            self.etcdctl("put", *options, "--", key, "")

    def delete(self, api, key):
        if api == "v2":
            self.v2.delete(key)
        else:
            self.etcdctl("del", "--", key)

    def value(self, api, key):
        """The value as text, or as bytes when it is none; None when there is no such key."""
        if api == "v2":
            with contextlib.suppress(etcd.EtcdKeyNotFound):
                return self.v2.read(key).value
            return None
        found = json.loads(self.etcdctl("get", "-w", "json", "--", key)).get("kvs")
        if not found:
            return None
        value = base64.b64decode(found[0].get("value", ""))
        with contextlib.suppress(UnicodeDecodeError):
            return value.decode()
        return value

    def keys(self, api):
        """All keys by name; hidden ones of v2 are left out, as the server does."""
        if api == "v2":
            return {node.key: Key(node.modifiedIndex) for node in self.v2.read("/", recursive=True).leaves
                    if not node.dir}
        # With values, because etcd 3.7 leaves the leases out of a keys-only answer.
        listing = json.loads(self.etcdctl("get", "--prefix", "-w", "json", "--", ""))
        return {base64.b64decode(item["key"]).decode(): Key(item["mod_revision"], item["version"], item.get("lease", 0))
                for item in listing.get("kvs", [])}

    def clear(self, directory):
        """Deletes what is below this directory in both APIs; everything of v3 when it is empty."""
        self.etcdctl("del", "--prefix", "--", directory)
        with contextlib.suppress(etcd.EtcdKeyNotFound):
            if directory and has_v2():
                self.v2.delete(directory, recursive=True, dir=True)

    @contextlib.contextmanager
    def writing(self, api, key, value):
        """Somebody who writes ten times a second. {} in the value becomes a number."""
        done = threading.Event()

        def write():
            number = 0
            while not done.wait(0.1):
                number += 1
                self.put(api, key, value.format(number))
        writer = threading.Thread(target=write, daemon=True)
        writer.start()
        try:
            yield
        finally:
            done.set()
            writer.join()
