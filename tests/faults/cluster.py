# SPDX-License-Identifier: Apache-2.0
"""Three real members on loopback, optionally with client TLS and authentication."""
import contextlib
import json
import os
import shutil
import socket
import subprocess
import tempfile
from pathlib import Path

from link import Link
from peers import PeerProxy
from processes import SetupError, start, wait_until

PASSWORD = "fault-test"
SAMPLE_VALUE = "the same value on every member"
QUOTA = 8 << 20


def memory_folder():
    """A real disk on a busy machine would add latency that nobody injected."""
    usable = os.access("/dev/shm", os.W_OK) and shutil.disk_usage("/dev/shm").free > 1 << 30
    return "/dev/shm" if usable else None


def reserve_port(cleanup):
    """A bound socket that does not listen keeps other tests off the port, also while its member is down."""
    holder = cleanup.enter_context(socket.socket())
    holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    holder.bind(("127.0.0.1", 0))
    return holder.getsockname()[1]


def make_certificates(folder):
    def openssl(words):
        subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True)

    new_key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    openssl(f"req -x509 {new_key} -subj /CN=ca -days 900 -keyout ca.key -out ca.crt")
    # etcd would take a common name for a user.
    openssl(f"req {new_key} -subj /O=test -keyout leaf.key -out leaf.csr")
    (folder / "extensions").write_text("subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n")
    for name, days in [("valid", 800), ("expired", 0)]:
        openssl(f"x509 -req -in leaf.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile extensions "
                f"-days {days} -out {name}.crt")


class Member:
    """The tests talk to `endpoint`. The product gets `address`, which the member also advertises."""

    def __init__(self, cluster, name, behind_link=False):
        self.cluster, self.name = cluster, name
        self.port = reserve_port(cluster.cleanup)
        self.advertised_port = reserve_port(cluster.cleanup) if behind_link else self.port
        self.endpoint, self.address = (f"{'https' if cluster.tls else 'http'}://127.0.0.1:{port}"
                                       for port in (self.port, self.advertised_port))
        self.proxy = PeerProxy(reserve_port(cluster.cleanup), cluster.cut)
        cluster.cleanup.callback(self.proxy.close)
        self.peer_url = f"http://127.0.0.1:{self.proxy.port}"
        self.data = cluster.folder / name
        self.log = cluster.folder / f"{name}.log"
        self.trace = cluster.folder / f"{name}.trace"
        self.certificate = "valid"
        self.process = None

    def bootstrap_flags(self, members):
        return [f"--name={self.name}", f"--data-dir={self.data}", f"--initial-advertise-peer-urls={self.peer_url}",
                "--initial-cluster=" + ",".join(f"{member.name}={member.peer_url}" for member in members)]

    def start(self, members, *flags):
        # Without pre-vote, which is off by default in 3.4, a one-way partition never settles.
        command = ["etcd", *self.bootstrap_flags(members), f"--listen-peer-urls=http://127.0.0.1:{self.proxy.target}",
                   f"--listen-client-urls={self.endpoint}", f"--advertise-client-urls={self.address}",
                   "--heartbeat-interval=200", "--election-timeout=2000", "--pre-vote", "--strict-reconfig-check=false",
                   f"--quota-backend-bytes={QUOTA}", "--bcrypt-cost=4", *flags]
        if self.cluster.tls:
            folder = self.cluster.folder
            command += [f"--cert-file={folder}/{self.certificate}.crt", f"--key-file={folder}/leaf.key",
                        f"--trusted-ca-file={folder}/ca.crt", "--client-cert-auth"]
        with self.log.open("w") as log:
            self.process = start(self.cluster.cleanup, command, stdout=log, stderr=log)

    def require_running(self):
        if self.process.poll() is not None:
            raise SetupError(f"{self.name} has exited:\n{self.log.read_text()[-2000:]}")

    def wait_until_ready(self):
        def ready():
            self.require_running()
            return "ready to serve client requests" in self.log.read_text()

        wait_until(ready, f"{self.name} does not start")

    def restart(self, *flags):
        """Starts a stopped member. Without a data directory, it founds a cluster of its own."""
        self.start([self], *flags)
        self.wait_until_ready()

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        """Lets the member commit its database, but does not wait for its clients to leave."""
        self.process.terminate()
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(2)
        self.kill()

    def etcdctl(self, *words, seconds=15, stdin=""):
        command = ["etcdctl", *self.cluster.options(self.endpoint), f"--dial-timeout={seconds}s",
                   f"--command-timeout={seconds}s"]
        return subprocess.run([*command, *words], env={"PATH": os.environ["PATH"], "ETCDCTL_API": "3"}, input=stdin,
                              text=True, capture_output=True, check=True, timeout=seconds + 2).stdout

    def status(self):
        return json.loads(self.etcdctl("endpoint", "status", "-w", "json"))[0]["Status"]

    def hex_id(self):
        return f"{self.status()['header']['member_id']:x}"

    def enable_authentication(self):
        for words in (f"user add root:{PASSWORD}", "role add root", "user grant-role root root", "auth enable"):
            self.etcdctl(*words.split())


class Cluster:
    """It lasts until the ExitStack `cleanup` closes."""

    def __init__(self, cleanup, tls, authentication, link=None):
        self.cleanup, self.tls, self.authentication = cleanup, tls, authentication
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="faults-", dir=memory_folder())))
        self.cut = set()
        self.members = [Member(self, name, bool(link)) for name in ("m1", "m2", "m3")]
        routes = {member.advertised_port: member.port for member in self.members}
        self.link = link and Link(cleanup, link, reserve_port(cleanup), routes)
        self.learners = []
        if tls:
            make_certificates(self.folder)
        for member in self.members:
            member.start(self.members)
        for member in self.members:
            member.wait_until_ready()
        if authentication:
            self.members[0].enable_authentication()
        for key in ("/sample/a", "/sample/b"):
            self.members[0].etcdctl("put", key, SAMPLE_VALUE)
        self.id = self.members[0].status()["header"]["cluster_id"]

    def options(self, endpoint=None):
        """The connection options, which are the same for etcdctl and the product. The default is the product's."""
        options = ["--endpoints=" + (endpoint or ",".join(member.address for member in self.members))]
        if self.tls:
            options += [f"--cacert={self.folder}/ca.crt", f"--cert={self.folder}/valid.crt", f"--key={self.folder}/leaf.key"]
        if self.authentication:
            options.append(f"--user=root:{PASSWORD}")
        return options

    def others(self, member):
        return [other for other in self.members if other is not member]

    def leader_first(self):
        def leads(member):
            status = member.status()
            return status.get("leader") == status["header"]["member_id"]

        leader = wait_until(lambda: next(filter(leads, self.members), None), "there is no leader")
        return [leader, *self.others(leader)]
