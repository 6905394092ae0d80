# SPDX-License-Identifier: Apache-2.0
"""Runs every subcommand from the archive of etcdscope-cli in a bare system, as a normal user, with mutual TLS."""
import json
import os
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from server import Server
from system import System, run

NOBODY = 65534
MAX_BYTES = 30_000_000
PROGRAM = "/srv/any folder/etcdscope-cli"


def make_certificates(folder):
    new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
    run(*new, "-subj", "/CN=ca", "-keyout", "ca.key", "-out", "ca.crt", cwd=folder)
    for name in ("server", "client"):
        run(*new, "-subj", f"/CN={name}", "-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "subjectAltName=IP:127.0.0.1",
            "-addext", "basicConstraints=CA:FALSE", "-keyout", f"{name}.key", "-out", f"{name}.crt", cwd=folder)


def try_cli(packages, cache, suite):
    archive = next(packages.glob("etcdscope-cli-*.tar.xz"))
    assert archive.stat().st_size <= MAX_BYTES, f"{archive.name} has {archive.stat().st_size} bytes"
    with tempfile.TemporaryDirectory(dir=cache, prefix="trial-") as work, tempfile.TemporaryDirectory(dir="/tmp") as home:
        system = System(cache, suite, Path(work))
        folder = (system.root / PROGRAM.lstrip("/")).parent
        folder.mkdir()
        run("tar", "--extract", "--file", archive, "--directory", folder, "--strip-components=1")
        for pattern in ("README.txt", "usr/share/doc/etcdscope/LICENSE", "usr/share/doc/etcdscope/licenses/openssl_*",
                        "usr/share/doc/etcdscope/licenses/common/LGPL-3", "usr/share/man/man1/etcdscope-cli.1.gz"):
            assert list(folder.glob(pattern)), f"{pattern} is missing"
        make_certificates(home)
        with Server(f"--cert-file={home}/server.crt", f"--key-file={home}/server.key", "--client-cert-auth",
                    f"--trusted-ca-file={home}/ca.crt", scheme="https") as server:
            run_subcommands(system, server, home)


def run_subcommands(system, server, home):
    trust, identity = [f"--cacert={home}/ca.crt"], [f"--cert={home}/client.crt", f"--key={home}/client.key"]
    endpoint = f"--endpoints=https://{server.endpoint}"
    live = [endpoint, *trust, *identity]
    tried = set()

    def expect(statuses, text, *words):
        done = subprocess.run(system.command(PROGRAM, *words, user=NOBODY), stdin=subprocess.DEVNULL, capture_output=True,
                              text=True, timeout=120, env={"PATH": os.environ["PATH"], "HOME": home})
        assert done.returncode in statuses and text in (done.stderr if done.returncode == 2 else done.stdout), done
        assert all(line.startswith("etcdscope-cli: ") for line in done.stderr.splitlines()[:1]), done  # no warning of Qt
        tried.add(words[0])
        return done.stdout

    def etcdctl(*words):
        server.etcdctl(*trust, *identity, *words)

    etcdctl("put", "/registry/namespaces/shop",
            json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "uid": "1"}},
                       separators=(",", ":")) + "\n")
    etcdctl("put", "/app/limit", "seven")
    etcdctl("snapshot", "save", f"{home}/before.db")
    etcdctl("put", "/app/broken.json", '{"a": 1,}')
    shutil.copytree(f"{server.folder.name}/data", f"{home}/data")
    run("chown", "-R", f"{NOBODY}:{NOBODY}", home)

    expect([0], "/app/limit\n", "find", *live, "limit")
    expect([0], "seven", "get", *live, "/app/limit")
    expect([1], "/app/broken.json", "diff", *live, "--against", f"{home}/before.db")
    expect([1], "/app/broken.json", "check", *live)
    expect([0], "/registry/", "usage", *live)
    expect([0], "kind: Namespace", "manifests", *live, "--namespace", "shop")
    expect([0], "kind: Namespace", "manifests", "--snapshot", f"{home}/before.db", "--namespace", "shop")
    expect([0], "/app/limit", "wal", "--snapshot", f"{home}/data")
    expect([0, 1], "default", "report", *live)  # the verdict depends on the version of etcd and on the load
    listed = set(re.findall(r"^  (\w+) ", expect([0], "Subcommands", "help"), re.MULTILINE))
    assert listed == tried - {"help"}, f"the subcommands are {listed}"

    expect([2], "certificate", "find", endpoint, *trust, "limit")
    expect([2], "certificate", "find", endpoint, *identity, "limit")
    (system.root / "etc/ssl/certs").mkdir(parents=True, exist_ok=True)
    shutil.copy(f"{home}/ca.crt", system.root / "etc/ssl/certs/test.pem")
    expect([0], "/app/limit\n", "find", endpoint, *identity, "limit")
