# SPDX-License-Identifier: Apache-2.0
"""A bare Debian or Ubuntu in a folder. Everything here needs root."""
import os
import shutil
import subprocess
from pathlib import Path

# Libraries that the packages must bring or ask for. A system that has one of them is not bare.
NOT_IN_A_BARE_SYSTEM = ("libQt6*", "libprotobuf*", "libflatbuffers*", "libxcb*")


def run(*command, **more):
    """Runs a command and returns what it printed. Raises AssertionError with that text if the command fails."""
    done = subprocess.run([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, **more)
    assert done.returncode == 0, f"{' '.join(map(str, command))} ended with {done.returncode}:\n{done.stdout[-3000:]}"
    return done.stdout


def mirror_of(suite):
    """The mirror that this machine's apt uses for the suite, in a list. Empty leaves the choice to debootstrap."""
    return run("apt-get", "indextargets", "--format", "$(REPO_URI)", f"Codename: {suite}", "Component: main").split()[:1]


def bare_folder(cache, suite):
    """The folder of the bare system. It is made when it is first asked for, and never changed."""
    folder = cache / suite
    if not folder.exists():
        print(f"     making a bare {suite} in {folder}", flush=True)
        unfinished = cache / f"{suite}.unfinished"
        shutil.rmtree(unfinished, ignore_errors=True)
        downloads = cache / f"{suite}.downloads"
        (downloads / "partial").mkdir(parents=True, exist_ok=True)
        is_ubuntu = "ubuntu" in Path("/usr/share/debootstrap/scripts", suite).read_text()
        components = "main,universe" if is_ubuntu else "main"  # Ubuntu has Qt in universe
        # In a namespace of its own, so that nothing stays mounted in the folder if debootstrap is killed.
        run("unshare", "--mount", "eatmydata", "debootstrap", "--variant=minbase", f"--components={components}",
            f"--cache-dir={downloads}", suite, unfinished, *mirror_of(suite))
        unfinished.rename(folder)
    return folder


def copy_tracked(source, clone, owner):
    """Copies the files that git tracks. Leaves unchanged files alone, so that they are not compiled again."""
    tracked = run("git", "-c", f"safe.directory={source}", "-C", source, "ls-files", "-z").split("\0")
    copies = {clone / name: source / name for name in tracked if (source / name).is_file()}
    for old in list(clone.rglob("*")):
        if old.is_file() and old not in copies and not old.is_relative_to(clone / "build"):
            old.unlink()
    for copy, original in copies.items():
        if not copy.exists() or copy.read_bytes() != original.read_bytes():
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(original, copy)
    run("chown", "-R", f"{owner}:{owner}", clone)


class System:
    """A bare system to spoil: what is written goes to `work`, and the cached system stays as it is.

    The system shares the network, /tmp and /dev with this machine, so it reaches the screens that run outside.
    """

    def __init__(self, cache, suite, work, shares_tmp=True):
        bare = bare_folder(cache, suite)
        found = [path.name for name in NOT_IN_A_BARE_SYSTEM for path in bare.glob(f"usr/lib/*/{name}")]
        assert not found, f"{bare} is not bare: it has {found}"
        self.root = work / "root"
        work.mkdir(parents=True, exist_ok=True)
        if not self.root.exists():
            unfinished = work / "unfinished"  # an interrupted copy must not be reused
            run("cp", "-a", "--reflink=auto", "--no-target-directory", bare, unfinished)
            unfinished.rename(self.root)
        self._shared = {"/dev": "dev", "/proc": "proc", cache / f"{suite}.downloads": "var/cache/apt/archives"}
        if shares_tmp:
            self.share("/tmp")
        for name in ("etc/resolv.conf", "etc/hosts"):
            (self.root / name).unlink(missing_ok=True)
            shutil.copy("/" + name, self.root / name)
        (self.root / "etc/dpkg/dpkg.cfg.d/quick").write_text("force-unsafe-io\n")
        # How this machine reaches its mirror, for example through a proxy.
        (self.root / "etc/apt/apt.conf.d/reach").write_text(
            run("apt-config", "dump", "--no-empty", "Acquire::http", "Acquire::Check-Valid-Until", "Acquire::Check-Date"))
        self._has_lists = False

    def inside(self, path):
        """Where an absolute path of the system is on this machine."""
        return self.root / str(path).lstrip("/")

    def share(self, folder):
        """Later commands see this folder of the machine at the same path."""
        self.inside(folder).mkdir(parents=True, exist_ok=True)
        self._shared[folder] = str(folder).lstrip("/")

    def forbid_services(self):
        """The network is the host's, so no package may start its service."""
        policy = self.root / "usr/sbin/policy-rc.d"
        policy.write_text("#!/bin/sh\nexit 101\n")
        policy.chmod(0o755)

    def command(self, *words, user=0):
        """The command line that runs `words` inside. The process id stays the same, and the mounts end with it."""
        mounts = [str(part) for outer, inner in self._shared.items() for part in (outer, self.root / inner)]
        script = 'while [ "$1" != -- ]; do mount --rbind "$1" "$2" || exit; shift 2; done; shift; exec "$@"'
        return ["unshare", "--mount", "sh", "-c", script, "sh", *mounts, "--",
                shutil.which("chroot"), f"--userspec={user}:{user}", str(self.root), *map(str, words)]

    def run(self, *words):
        """Runs a command inside as root, and returns what it printed."""
        return run(*self.command(*words), env={"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8",
                                               "DEBIAN_FRONTEND": "noninteractive"})

    def install(self, *packages):
        """Installs packages, or files of packages, with what they depend on and without what they recommend."""
        if not self._has_lists:
            self.run("apt-get", "update")
            self._has_lists = True
        self.run("apt-get", "install", "-y", "--no-install-recommends", *packages)

    def has(self, path):
        return os.path.lexists(self.root / path.lstrip("/"))
