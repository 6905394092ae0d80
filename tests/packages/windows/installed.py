# SPDX-License-Identifier: Apache-2.0
"""From the installer to the uninstaller, as one user would go. Each step builds on those before it."""
import json
import os
import subprocess
from pathlib import Path

from cluster import free_port
from desk import start, wait_until
from wine import windows_path

PASSWORD = "sésame-ouvre-toi"
KEY = "/shop/größe"
WORKSPACES = ("keys", "watch", "leases", "locks", "changes", "cluster", "access", "transfer", "log", "usage")


class GuardedEtcd:
    """An etcd that wants a client certificate and a password. The certificate names nobody, so it is no login."""

    def __init__(self, certificates, folder, log):
        self.endpoint, peer = f"https://127.0.0.1:{free_port()}", f"http://127.0.0.1:{free_port()}"
        self.certificates = certificates
        for name in ("ca", "server", "client"):
            signed = ["-CA", "ca.crt", "-CAkey", "ca.key", "-addext", "basicConstraints=CA:FALSE",
                      "-addext", "subjectAltName=IP:127.0.0.1"]
            subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
                            "-days", "365", "-subj", f"/O={name}", "-keyout", f"{name}.key", "-out", f"{name}.crt",
                            *signed * (name != "ca")], cwd=certificates, check=True, stderr=log)
        self.process = start(["etcd", f"--data-dir={folder}/data", f"--listen-client-urls={self.endpoint}",
                              f"--advertise-client-urls={self.endpoint}", f"--listen-peer-urls={peer}",
                              f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}",
                              "--client-cert-auth", "--trusted-ca-file=ca.crt", "--cert-file=server.crt",
                              "--key-file=server.key"], log, cwd=certificates)
        self.login = []
        self.etcdctl("--dial-timeout=60s", "--command-timeout=60s", "user", "add", f"root:{PASSWORD}")
        self.etcdctl("user", "grant-role", "root", "root")
        self.etcdctl("auth", "enable")
        self.login = [f"--user=root:{PASSWORD}"]

    def etcdctl(self, *words):
        return subprocess.run(["etcdctl", f"--endpoints={self.endpoint}", "--cacert=ca.crt", "--cert=client.crt",
                               "--key=client.key", *self.login, *words], cwd=self.certificates, check=True,
                              capture_output=True, env=os.environ | {"ETCDCTL_API": "3"}).stdout

    def has(self, key, value):
        def found():
            return self.etcdctl("get", "--print-value-only", key).decode().removesuffix("\n")
        wait_until(lambda: found() == value, lambda: f"etcdctl says that {key} is {found()!r}, not {value!r}")


class Installed:
    def __init__(self, wine, installer, pictures):
        self.wine, self.installer, self.pictures = wine, installer, pictures
        self.home = wine.user / "AppData/Local/Programs/Etcdscope"
        self.state = wine.user / "AppData/Local/etcdscope"
        self.files = wine.drive / "Meine Dateien/证书 ключи"
        self.files.mkdir(parents=True)
        self.etcd = GuardedEtcd(self.files, wine.desk.folder, wine.desk.log)
        self.etcd.etcdctl("put", KEY, "8080")
        self.etcd.etcdctl("put", "/shop/lines", "one\ntwo\r\n")
        self.etcd.etcdctl("put", "/db.json", '{"password":"hunter2"}')
        self.etcd.etcdctl("snapshot", "save", "备份 1.db")
        self.before = wine.files()

    def close(self):
        self.etcd.process.kill()
        self.etcd.process.wait()

    def file(self, name):
        return "C:\\" + str((self.files / name).relative_to(self.wine.drive)).replace("/", "\\")

    def picture(self, name):
        self.wine.settles()
        self.wine.desk.picture(self.pictures / f"{name}.png")

    def opens(self, *arguments):
        self.window = self.wine.start(self.home / "etcdscope.exe", "--size", "1300x700", *arguments)

    def quits(self):
        self.wine.desk.press("ctrl+q")
        wait_until(lambda: self.window.poll() is not None, "the program does not end")
        assert self.window.returncode == 0, f"the window ended with {self.window.returncode}"

    def the_installer_overwrites_nothing(self):
        self.home.mkdir(parents=True)
        (self.home / "README.txt").write_text("mine")
        self.wine.run(self.installer, "/S", status=2)
        assert [file.read_text() for file in self.home.iterdir()] == ["mine"]
        (self.home / "README.txt").unlink()

    def it_installs_into_the_named_folder_or_nowhere(self):
        self.wine.run(self.installer, "/S", "/D=Q:\\Etcdscope", status=2)
        assert not list(self.home.iterdir())
        self.wine.run(self.installer, "/S", "/D=C:\\My", "Tools")  # without quotes
        self.wine.run(self.wine.drive / "My Tools/uninstall.exe", "/S")
        wait_until(lambda: not (self.wine.drive / "My Tools").exists() and not self.wine.registry(), "the folder stays")

    def it_installs_silently(self):
        assert self.installer.stat().st_size <= 40e6
        for _ in ("first", "over itself"):
            self.wine.run(self.installer, "/S")
        assert list(self.wine.user.rglob("Start Menu/Programs/Etcdscope.lnk"))
        assert list(self.home.glob("licenses/qt6-base_*")) and (self.home / "licenses/common/LGPL-3").exists()
        assert any("Uninstall" in key for key in self.wine.registry())

    def source(self):
        return ["--endpoints", self.etcd.endpoint, "--cacert", self.file("ca.crt"), "--cert", self.file("client.crt"),
                "--key", self.file("client.key")]

    def a_verb_prints(self):
        find = [self.home / "etcdscope.com", "find", *self.source(), "--user"]
        assert self.wine.run(*find, f"root:{PASSWORD}", "shop") == f"{KEY}\n/shop/lines\n".encode()
        assert self.wine.run(*find, f"root:{PASSWORD}", "nowhere", status=1) == b""
        assert self.wine.run(*find, "root:wrong", "shop", status=2) == b""

    def the_cli_gets_compares_and_checks(self):
        cli, source = self.home / "etcdscope-cli.exe", [*self.source(), "--user", f"root:{PASSWORD}"]
        assert self.wine.run(cli, "get", *source, "--raw", "/shop/lines") == b"one\ntwo\r\n"
        assert self.wine.run(cli, "diff", *source, "--against", self.file("备份 1.db")) == b""
        self.etcd.etcdctl("put", "/broken.json", '{"a":1,}')
        assert b"/broken.json" in self.wine.run(cli, "diff", *source, "--against", self.file("备份 1.db"), status=1)
        assert b"/broken.json" in self.wine.run(cli, "check", *source, status=1)
        piped = self.wine.run(cli, "get", "--snapshot", "-", "--raw", KEY, given=(self.files / "备份 1.db").read_bytes())
        assert piped == b"8080"

    def a_digit_is_changed_saved_and_undone(self):
        self.state.mkdir(exist_ok=True)
        tls = {"authorityFile": self.file("ca.crt"), "certificateFile": self.file("client.crt"),
               "keyFile": self.file("client.key")}
        (self.state / "profiles.json").write_text(json.dumps({"format": "etcdscope-profiles", "version": 1, "profiles": [
            {"id": "50a1940c-ecce-4eb7-823b-d03615880cc6", "name": "Zürich", "endpoints": [self.etcd.endpoint],
             "user": "root", "tls": tls}]}))
        self.opens("--profile", "Zürich")
        self.wine.sees_window("Open Zürich")
        self.wine.enters(PASSWORD)
        self.wine.sees_window("Zürich - Etcdscope")
        self.wine.presses("ctrl+l", "ctrl+a")
        self.wine.enters(KEY)
        self.wine.presses("ctrl+End", "shift+Left", "1", "ctrl+s")
        self.picture("save")
        self.wine.presses("Return")
        self.etcd.has(KEY, "8081")
        self.wine.presses("ctrl+5")
        self.wine.presses("ctrl+z")
        self.picture("undo")
        self.wine.presses("ctrl+Return")
        self.etcd.has(KEY, "8080")

    def setup_leaves_a_running_program_alone(self):
        self.wine.run(self.installer, "/S", status=2)
        self.quits()

    def the_password_is_kept_but_in_no_file(self):
        self.opens("--profile", "Zürich")
        self.wine.sees_window("Zürich - Etcdscope")
        self.wine.presses("ctrl+1", "ctrl+l", "ctrl+a")
        self.wine.enters(KEY)
        self.wine.presses("ctrl+End", "2", "ctrl+s")
        self.wine.presses("Return")
        self.etcd.has(KEY, "80802")
        self.quits()
        for file in filter(Path.is_file, self.state.rglob("*")):
            assert not any(PASSWORD.encode(code) in file.read_bytes() for code in ("utf-8", "utf-16-le", "utf-16-be")), file

    def a_broken_edit_is_held_back_and_kept_encrypted(self):
        self.opens("--profile", "Zürich", "--key", "/db.json")
        self.wine.sees_window("Zürich - Etcdscope")
        self.wine.presses("ctrl+l", "Return")
        self.wine.presses("ctrl+a")
        self.wine.pastes('{"password":"hunter3",}')
        self.wine.presses("ctrl+s")
        self.picture("problem")
        self.wine.presses("Return")  # not Save Anyway
        self.quits()
        self.etcd.has("/db.json", '{"password":"hunter2"}')
        for file in filter(Path.is_file, self.state.rglob("*")):
            assert b"hunter" not in file.read_bytes().replace(b"\0", b""), file

        self.opens("--profile", "Zürich", "--key", "/db.json")
        self.wine.sees_window("Zürich - Etcdscope")
        self.wine.presses("ctrl+l", "Return")
        self.wine.presses("ctrl+End", "Left", "BackSpace", "ctrl+s")
        self.wine.presses("Return")
        self.etcd.has("/db.json", '{"password":"hunter3"}')

    def notepad_edits_a_value(self):
        self.wine.presses("ctrl+l", "ctrl+a")
        self.wine.enters(KEY)
        self.wine.presses("ctrl+shift+e")
        self.wine.sees_window("Notepad")
        self.wine.presses("End", "7", "ctrl+s")
        self.wine.presses("alt+F4")
        self.wine.sees_window("Zürich - Etcdscope")
        self.picture("notepad")
        self.wine.presses("ctrl+s")
        self.wine.presses("Return")
        self.etcd.has(KEY, "808027")
        self.quits()

    def a_snapshot_opens(self):
        self.opens(self.file("备份 1.db"), "--key", KEY)
        self.wine.sees_window("备份 1.db")
        self.picture("snapshot")
        self.quits()
        found = self.wine.run(self.home / "etcdscope-cli.exe", "find", "--snapshot", self.file("备份 1.db"), "lines")
        assert found == b"/shop/lines\n"

    def a_link_opens(self):
        # Windows merges the user's classes into HKCR. Wine does not.
        self.wine.run("reg", "copy", r"HKCU\Software\Classes\etcd", r"HKCR\etcd", "/s", "/f")
        self.window = self.wine.start("start", "/wait", f"etcd://127.0.0.1:{free_port()}//shop")
        self.wine.sees_window("Etcdscope")
        self.picture("link")
        self.wine.presses("Escape")
        self.picture("link-cancelled")
        # The question has no window of its own, but it dims the main one.
        pictures = [self.pictures / f"{name}.png" for name in ("link", "link-cancelled")]
        changed = subprocess.run(["compare", "-metric", "AE", *pictures, "null:"], capture_output=True, text=True).stderr
        assert float(changed) > 100_000, "the link has asked nothing"
        self.quits()

    def every_workspace_is_shown(self):
        for workspace in WORKSPACES:
            picture = self.pictures / f"{workspace}.png"
            self.wine.run(self.home / "etcdscope.com", "--playground", "--workspace", workspace, "--size", "1300x700",
                          "--key", "/config/payments/limits.json", "--screenshot", windows_path(picture))
            assert picture.exists()
        self.wine.run(self.home / "etcdscope.com", "--playground", "--key", "traefik/http/routers/admin/middlewares/0",
                      "--screenshot", windows_path(self.pictures / "app.png"))

    def the_playground_ends_with_a_killed_program(self):
        self.opens("--playground")
        wait_until(lambda: self.wine.running("etcd.exe") == 3, "the playground does not start")
        self.window.kill()
        wait_until(lambda: not self.wine.running("etcd.exe"), "etcd.exe outlives the program")

    def the_uninstaller_leaves_only_the_users_files(self):
        mine = {self.state, *self.state.rglob("*")}
        self.wine.run(self.home / "uninstall.exe", "/S")  # it goes on as a copy of itself
        wait_until(lambda: not self.home.exists(), lambda: f"left: {list(self.home.rglob('*'))}")
        wait_until(lambda: not [key for key in self.wine.registry() if "Credential Manager" not in key],
                   lambda: f"left: {self.wine.registry()}")
        assert self.state / "profiles.json" in mine
        left = self.wine.files() - self.before - {self.home.parent}
        assert left == mine, left ^ mine

    STEPS = (the_installer_overwrites_nothing, it_installs_into_the_named_folder_or_nowhere, it_installs_silently,
             a_verb_prints, the_cli_gets_compares_and_checks, a_digit_is_changed_saved_and_undone,
             setup_leaves_a_running_program_alone, the_password_is_kept_but_in_no_file,
             a_broken_edit_is_held_back_and_kept_encrypted, notepad_edits_a_value, a_snapshot_opens, a_link_opens,
             every_workspace_is_shown, the_playground_ends_with_a_killed_program, the_uninstaller_leaves_only_the_users_files)
