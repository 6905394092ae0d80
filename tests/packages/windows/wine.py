# SPDX-License-Identifier: Apache-2.0
"""A fresh Wine prefix, and the windows of the programs in it. Wine has no accessibility bus, so a window is known by
its title, and it is ready when its picture stands still."""
import contextlib
import os
import struct
import subprocess
import time
from pathlib import Path

from desk import start, wait_until


def windows_path(path):
    return "Z:" + str(path).replace("/", "\\")


class Wine:
    def __init__(self, desk):
        self.desk = desk
        self.prefix = Path(desk.folder, "prefix")
        # Without Mono, Gecko, and the entries in the menu of the Linux desktop.
        os.environ.update(WINEPREFIX=str(self.prefix), WINEDEBUG="-all", WINEARCH="win64",
                          WINEDLLOVERRIDES="mscoree,mshtml,winemenubuilder.exe=")
        del os.environ["QT_QPA_PLATFORM"]
        self.prefix.mkdir()
        self.server = start(["wineserver", "--foreground", "--persistent"], desk.log)
        self.start("wineboot", "--init").wait()
        self.start("winecfg", "-v", "win10").wait()
        # Wine names a font for messages that Qt does not find. This LOGFONT has the size of Windows' own, 9 points.
        font = struct.pack("<5i8x64s", -12, 0, 0, 0, 400, "DejaVu Sans".encode("utf-16-le")).hex()
        for use in ("MessageFont", "MenuFont", "StatusFont", "IconFont"):
            self.start("reg", "add", r"HKCU\Control Panel\Desktop\WindowMetrics", "/f", "/v", use, "/t", "REG_BINARY",
                       "/d", font).wait()
        self.drive = self.prefix / "drive_c"
        self.user = next(folder for folder in (self.drive / "users").iterdir() if folder.name != "Public")

    def close(self):
        subprocess.run(["wineserver", "--kill"], check=False)
        self.server.wait()

    def start(self, *command):
        return start(["wine", *command], self.desk.log)

    def run(self, *command, status=0, given=b""):
        """Returns the bytes of standard output."""
        done = subprocess.run(["wine", *map(str, command)], input=given, capture_output=True, timeout=300)
        assert done.returncode == status, f"{command} ended with {done.returncode}: {done.stderr.decode(errors='replace')}"
        return done.stdout

    def files(self):
        """All on drive C:, but for temporary files and Wine's own."""
        return {path for path in self.drive.rglob("*") if not {"Temp", "windows"} & set(path.relative_to(self.drive).parts)}

    def registry(self):
        """The keys of the user that name Etcdscope or its links."""
        file = Path(self.desk.folder, "user.reg")
        self.run("reg", "export", "HKCU", windows_path(file), "/y")
        return [key for key in file.read_text("utf-16").split("\n\n") if "etcd" in key.lower().replace(self.desk.folder, "")]

    def running(self, program):
        """How many processes of this prefix have that name. Wine's own tasklist prints nothing."""
        count = 0
        for process in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                count += ((process / "comm").read_text().strip() == program
                          and bytes(self.prefix) in (process / "environ").read_bytes())
        return count

    def title(self):
        return subprocess.run(["xdotool", "getactivewindow", "getwindowname"], capture_output=True, text=True).stdout.strip()

    def sees_window(self, words):
        wait_until(lambda: words in self.title(), lambda: f"the window in front is {self.title()!r}, not {words!r}")
        self.settles()

    def settles(self):
        """Waits until a picture of the screen is that of one of the last two looks, which allows for a blinking cursor."""
        seen = []
        for _ in range(6):
            time.sleep(0.6)
            picture = subprocess.run(["import", "-silent", "-window", "root", "rgb:-"], capture_output=True).stdout
            if picture in seen[-2:]:
                return
            seen.append(picture)

    def presses(self, *keys):
        self.desk.press(*keys)
        self.settles()

    def pastes(self, text):
        """Wine loses a typed character that the keyboard does not have."""
        self.desk.put_on_clipboard(text)
        time.sleep(2)  # Wine looks at the clipboard only now and then
        self.presses("ctrl+v")

    def enters(self, text):
        self.pastes(text)
        self.presses("Return")
