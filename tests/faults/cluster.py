# SPDX-License-Identifier: Apache-2.0
"""Real members on loopback in one of the layouts, optionally with client TLS and authentication."""
import contextlib
import json
import os
import shutil
import socket
import subprocess
import tempfile
from pathlib import Path

from layouts import ELSEWHERE, Balancer, Layout, swallow_connections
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


def openssl(folder, words):
    subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True)


def make_certificates(folder):
    new_key = "-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
    openssl(folder, f"req -x509 {new_key} -subj /CN=ca -days 900 -keyout ca.key -out ca.crt")
    # etcd would take a common name for a user.
    openssl(folder, f"req {new_key} -subj /O=test -keyout leaf.key -out leaf.csr")
    here = "IP:127.0.0.1"
    for name, days, host in [("valid", 800, here), ("expired", 0, here), ("misnamed", 800, "DNS:other.test")]:
        (folder / "extensions").write_text(f"subjectAltName={host}\nextendedKeyUsage=serverAuth,clientAuth\n")
        openssl(folder, f"x509 -req -in leaf.csr -CA ca.crt -CAkey ca.key -CAcreateserial -extfile extensions "
                        f"-days {days} -out {name}.crt")


class Member:
    """The tests talk to `endpoint`. The product gets `address`, which the member also advertises."""

    def __init__(self, cluster, name, behind_link=False):
        self.cluster, self.name = cluster, name
        self.port = reserve_port(cluster.cleanup)
        self.advertised_port = reserve_port(cluster.cleanup) if behind_link else self.port
        layout = cluster.layout
        self.http_port = reserve_port(cluster.cleanup) if layout.http_port else self.port
        self.metrics_url = layout.metrics_port and f"http://127.0.0.1:{reserve_port(cluster.cleanup)}"
        self.endpoint = cluster.url(self.port)
        self.address = cluster.url(self.advertised_port, "127.0.0.1" if layout.advertised == "open" else ELSEWHERE)
        if layout.advertised == "silent":
            swallow_connections(cluster.cleanup, self.advertised_port)
        self.programs = cluster.programs
        self.proxy = PeerProxy(reserve_port(cluster.cleanup), cluster.cut)
        cluster.cleanup.callback(self.proxy.close)
        self.peer_url = f"http://127.0.0.1:{self.proxy.port}"
        self.data = cluster.folder / name
        self.log = cluster.folder / f"{name}.log"
        self.trace = cluster.folder / f"{name}.trace"
        self.certificate = cluster.folder / f"{name}.crt"
        self.process = None
        if cluster.tls:
            self.install_certificate("valid")

    def program(self, name):
        return shutil.which(name, path=self.programs) or shutil.which(name)

    def install_certificate(self, name):
        """etcd reads it again for each new connection."""
        os.replace(shutil.copy(self.cluster.folder / f"{name}.crt", f"{self.certificate}.new"), self.certificate)

    def bootstrap_flags(self, members):
        return [f"--name={self.name}", f"--data-dir={self.data}", f"--initial-advertise-peer-urls={self.peer_url}",
                "--initial-cluster=" + ",".join(f"{member.name}={member.peer_url}" for member in members)]

    def start(self, members, *flags):
        # Without pre-vote, which is off by default in 3.4, a one-way partition never settles.
        command = [self.program("etcd"), *self.bootstrap_flags(members),
                   f"--listen-peer-urls=http://127.0.0.1:{self.proxy.target}", f"--listen-client-urls={self.endpoint}",
                   "--advertise-client-urls=" + ",".join([self.address, *self.cluster.shared_urls]),
                   "--heartbeat-interval=200", "--election-timeout=2000", "--pre-vote", "--strict-reconfig-check=false",
                   f"--quota-backend-bytes={self.cluster.quota}", "--bcrypt-cost=4", *flags]
        folder = self.cluster.folder
        if self.http_port != self.port:
            command.append(f"--listen-client-http-urls={self.cluster.url(self.http_port)}")
        if self.metrics_url:
            command.append(f"--listen-metrics-urls={self.metrics_url}")
        if self.cluster.authentication == "jwt":
            command.append(f"--auth-token=jwt,priv-key={folder}/jwt.key,sign-method=ES256")
        if self.cluster.tls:
            command += [f"--cert-file={self.certificate}", f"--key-file={folder}/leaf.key",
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

    def etcdctl_command(self, seconds):
        return [self.program("etcdctl"), *self.cluster.options(self.endpoint), f"--dial-timeout={seconds}s",
                f"--command-timeout={seconds}s"]

    def etcdctl(self, *words, seconds=15, stdin=""):
        command = self.etcdctl_command(seconds)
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
    """It lasts until the ExitStack `cleanup` closes. `authentication` is "", "simple" or "jwt". `programs` are folders
    with etcd, of which an upgrade needs two."""

    def __init__(self, cleanup, tls, authentication, link=None, layout=Layout(), programs=("",), quota=QUOTA):
        self.cleanup, self.tls, self.authentication = cleanup, tls, authentication
        self.layout, self.programs, self.quota = layout, programs[0], quota
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="faults-", dir=memory_folder())))
        self.cut = set()
        if tls:
            make_certificates(self.folder)
        if authentication == "jwt":
            openssl(self.folder, "ecparam -name prime256v1 -genkey -noout -out jwt.key")
        self.members = [Member(self, f"m{number + 1}", bool(link)) for number in range(layout.size)]
        routes = {member.advertised_port: member.port for member in self.members}
        self.link = link and Link(cleanup, link, reserve_port(cleanup), routes)
        self.shared_urls = [self.url(Balancer(cleanup, list(routes.values())).port)] if layout.shared_url else []
        self.learners = []
        for member in self.members:
            member.start(self.members)
        for member in self.members:
            member.wait_until_ready()
        if authentication:
            self.members[0].enable_authentication()
        for key in ("/sample/a", "/sample/b"):
            self.members[0].etcdctl("put", key, SAMPLE_VALUE)
        if layout.upgrading:
            self.members[0].stop()
            self.members[0].programs = programs[1]
            self.members[0].restart()
        self.id = self.members[0].status()["header"]["cluster_id"]
        self.addresses = {member.hex_id(): member.address for member in self.members}
        self.front = layout.front and self.start_front()

    def url(self, port, host="127.0.0.1"):
        return f"{'https' if self.tls else 'http'}://{host}:{port}"

    def start_front(self):
        if self.layout.front != "proxy":
            behind = self.members[:1] if self.layout.front == "forward" else self.members
            return self.url(Balancer(self.cleanup, [member.port for member in behind]).port)
        address = f"127.0.0.1:{reserve_port(self.cleanup)}"
        command = [self.members[0].program("etcd"), "grpc-proxy", "start", f"--listen-addr={address}",
                   f"--advertise-client-url={address}", f"--data-dir={self.folder}/proxy", *self.tls_options(),
                   "--endpoints=" + ",".join(member.endpoint for member in self.members)]
        log = self.folder / "proxy.log"
        with log.open("w") as output:
            start(self.cleanup, command, stdout=output, stderr=output)
        wait_until(lambda: "started gRPC proxy" in log.read_text(), "the proxy does not start")
        return f"http://{address}"

    def tls_options(self):
        files = [f"--cacert={self.folder}/ca.crt", f"--cert={self.folder}/valid.crt", f"--key={self.folder}/leaf.key"]
        return files if self.tls else []

    def options(self, endpoint=None):
        """The connection options, which are the same for etcdctl and the product. The default is the product's."""
        endpoints = endpoint or self.front or ",".join(member.address for member in self.members)
        options = [f"--endpoints={endpoints}", *(self.tls_options() if endpoints.startswith("https") else [])]
        if not endpoint and self.layout.metrics_port:
            options.append("--metrics-url=" + ",".join(member.metrics_url for member in self.members))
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
