# SPDX-License-Identifier: Apache-2.0
"""Three hosts on loopback. Each has an etcd service, its configuration file, and a shell to paste steps into."""
import json
import os
import shlex
import shutil
import subprocess
import tempfile
from pathlib import Path

from cluster import make_certificates, reserve_port
from processes import SetupError, start, wait_until

# Stands in for systemd: Host.paste() carries out the requests when the step has ended.
SYSTEMCTL = '#!/bin/sh\necho "$@" >> "$REQUESTS"\n'


class Failure(Exception):
    """The plan did not do what it promises."""


def require(condition, complaint):
    if not condition:
        raise Failure(complaint)


def repeat(action):
    """Runs a process until it succeeds, and returns its output."""
    results = []
    try:
        wait_until(lambda: results.append(action()) or results[-1].returncode == 0, "it keeps failing")
    except SetupError as error:
        raise Failure(f"{error}: {' '.join(results[-1].args)}\n{results[-1].stdout}{results[-1].stderr}") from None
    return results[-1].stdout


class Host:
    def __init__(self, site, name):
        self.site, self.name, self.process = site, name, None
        self.url = f"http{'' if site.security == 'none' else 's'}://127.0.0.1:{reserve_port(site.cleanup)}"
        self.peer = f"http{'s' if site.security == 'mutual' else ''}://127.0.0.1:{reserve_port(site.cleanup)}"
        self.data, self.config, self.log = (site.folder / f"{name}{end}" for end in (" data", ".conf", ".log"))
        self.uses_variables = site.random.random() < 0.5
        self.settings = {
            "name": name, "data-dir": self.data, "listen-client-urls": self.url, "advertise-client-urls": self.url,
            "listen-peer-urls": self.peer, "initial-advertise-peer-urls": self.peer, "initial-cluster-state": "new",
            "heartbeat-interval": 50, "election-timeout": 1000, "strict-reconfig-check": "false", "bcrypt-cost": 4,
            "quota-backend-bytes": 2 << 20, "snapshot-count": site.snapshot_count}
        if site.has_v2:
            self.settings["enable-v2"] = "true"
        tls = {"cert-file": site.folder / "valid.crt", "key-file": site.folder / "leaf.key"}
        if site.security == "mutual":
            tls |= {"trusted-ca-file": site.folder / "ca.crt", "client-cert-auth": "true"}
            tls |= {f"peer-{flag}": value for flag, value in tls.items()}
        if site.security != "none":
            self.settings |= tls

    def configure(self, settings):
        self.settings |= settings
        self.config.write_text("".join(
            f"ETCD_{flag.upper().replace('-', '_')}={value}\n" if self.uses_variables else f"--{flag}={value}\n"
            for flag, value in self.settings.items()))

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    def start(self):
        lines = self.config.read_text().splitlines()
        flags, variables = ([], dict(line.split("=", 1) for line in lines)) if self.uses_variables else (lines, {})
        with self.log.open("a") as log:
            self.process = start(self.site.cleanup, ["etcd", *flags], variables | {"PATH": self.site.path},
                                 stdout=log, stderr=log)

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        self.process.terminate()
        try:
            self.process.wait(10)
        except subprocess.TimeoutExpired:
            self.kill()

    def attempt(self, *words, client=None):
        return self.site.run(["etcdctl", f"--endpoints={self.url}", *words], self.site.admin if client is None else client)

    def etcdctl(self, *words, client=None):
        return repeat(lambda: self.attempt(*words, client=client))

    def ask(self, *words):
        return json.loads(self.etcdctl(*words, "-w", "json"))

    def header(self):
        return self.ask("get", "/")["header"]

    def paste(self, step):
        """Sets only the variables that the step asks for."""
        known = {"SERVICE": self.name, "DATA_DIR": str(self.data), "CONFIG_FILE": str(self.config),
                 "ENDPOINTS": ",".join(host.url for host in self.site.hosts if host.is_running())}
        requests = self.site.folder / "requests"
        requests.write_text("")
        variables = {name: known[name] for name in step["variables"]} | {"REQUESTS": str(requests)}
        result = self.site.run([self.site.shell, "-c", step["commands"]], self.site.admin | variables)
        for verb, *rest in map(str.split, requests.read_text().splitlines()):
            require(verb == "daemon-reload" or rest[-1] == self.name, f"unknown service: {rest}")
            if verb in ("stop", "restart"):
                self.stop()
            if verb in ("start", "restart") and not self.is_running():
                self.start()
        return result


class Site:
    """It lasts until the ExitStack `cleanup` closes. `release` is a folder with etcd and its tools."""

    def __init__(self, cleanup, random, planner, release, security):
        self.cleanup, self.random, self.planner, self.security = cleanup, random, planner, security
        self.folder = Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="recovery-")))
        self.path = f"{self.folder}:{release}:{os.environ['PATH']}"
        (self.folder / "systemctl").write_text(SYSTEMCTL)
        (self.folder / "systemctl").chmod(0o700)
        require(os.access(self.folder / "systemctl", os.X_OK), "the temporary folder does not allow programs")
        self.version = tuple(map(int, self.run(["etcd", "--version"]).stdout.split()[2].split(".")[:2]))
        self.has_v2 = self.version < (3, 6)
        self.tool = "etcdctl" if self.version < (3, 5) else "etcdutl"
        self.shell = random.choice(["sh", "bash"])
        self.snapshot_count = random.choice([5, 100000])  # with and without .snap files
        self.anonymous = {}
        if security != "none":
            make_certificates(self.folder)
            self.anonymous = {"ETCDCTL_CACERT": str(self.folder / "ca.crt")}
        self.admin = self.client = self.anonymous
        self.refused = []
        if security == "mutual":
            self.admin = self.client = self.anonymous | {"ETCDCTL_CERT": str(self.folder / "valid.crt"),
                                                         "ETCDCTL_KEY": str(self.folder / "leaf.key")}
            self.refused = [self.anonymous]
        self.hosts = [Host(self, name) for name in ("m1", "m2", "m3")]
        self.promised = set()

    def run(self, command, variables=None):
        return subprocess.run(command, env={"PATH": self.path} | (variables or {}), cwd=self.folder, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120)

    def build(self, history):
        first = self.hosts[0]
        for number, host in enumerate(self.hosts):
            listed = self.hosts[:number + 1] if history == "grown" else self.hosts
            host.configure({"initial-cluster": ",".join(f"{one.name}={one.peer}" for one in listed)})
            if history == "grown" and host is not first:
                added = first.ask("member", "add", host.name, "--learner", f"--peer-urls={host.peer}")
                host.configure({"initial-cluster-state": "existing"})
                host.start()
                first.etcdctl("member", "promote", f"{added['member']['ID']:x}")
            else:
                host.start()
        self.write_through_each("first")
        if self.security == "passwords":
            for words in ("user add root:one", "role add root", "user grant-role root root", "user add app:two",
                          "role add app", "role grant-permission app --prefix readwrite /", "user grant-role app app",
                          "auth enable"):
                first.etcdctl(*words.split())
            self.admin, self.client, wrong = (self.anonymous | {"ETCDCTL_USER": login}
                                              for login in ("root:one", "app:two", "app:wrong"))
            self.refused = [self.anonymous, wrong]
        if history == "restored":
            self.restore_by_hand()
        self.write_through_each("second")

    def restore_by_hand(self):
        backup = self.backup(self.hosts[0])
        for host in self.hosts:
            host.kill()
            shutil.rmtree(host.data)
            flags = [f"--{flag}={host.settings[flag]}"
                     for flag in ("name", "data-dir", "initial-cluster", "initial-advertise-peer-urls")]
            self.run([self.tool, "snapshot", "restore", backup, "--initial-cluster-token=earlier", *flags]).check_returncode()
        for host in self.hosts:
            host.start()

    def write(self, host, name):
        key = f"/keys/{name}-{host.name}"
        host.etcdctl("put", key, key.upper(), client=self.client)
        self.promised.add(key)

    def write_through_each(self, name):
        for host in self.hosts:
            self.write(host, name)

    def backup(self, host):
        path = str(self.folder / "it's a backup.db")
        host.header()  # a linearizable read, so that the member has all writes
        host.etcdctl("snapshot", "save", path)
        return path

    def plan(self, *words):
        result = subprocess.run([self.planner, *words], text=True, capture_output=True)
        require(result.returncode == 0, result.stderr)
        return json.loads(result.stdout)

    def follow(self, steps):
        for step in steps:
            hosts = [host for host in self.hosts if step["hosts"] in ("all", "any", host.peer)]
            for host in hosts[:1] if step["hosts"] == "any" else hosts:
                host.configure(dict(shlex.split(setting)[0].split("=", 1) for setting in step["settings"]))
                if step["repeats"]:
                    output = repeat(lambda: host.paste(step))
                else:
                    result = host.paste(step)
                    output = result.stdout
                    require(result.returncode == 0, f"{step['commands']}\n{result.stderr}")
        require("Verified" in output, "the plan does not end with its verification")
