# SPDX-License-Identifier: Apache-2.0
"""A screen, a window manager and an accessibility bus of one's own, and the hands to use them.

Everything that is started here dies with this process, also when it is killed: the kernel sees to it.
"""
import ctypes
import os
import shutil
import signal
import subprocess
import time

NEEDED = {
    "Xvfb": "xvfb",
    "openbox": "openbox",
    "xdotool": "xdotool",
    "xclip": "xclip",
    "dbus-daemon": "dbus-daemon",
    "/usr/libexec/at-spi-bus-launcher": "at-spi2-core",
}

# Nothing is activated on this bus: no keychain, no portal, no other program's idea of a desktop.
BUS = """<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig><type>session</type><listen>unix:dir={folder}</listen><auth>EXTERNAL</auth>
<policy context="default"><allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/>
<allow own="*"/></policy></busconfig>"""

_libc = ctypes.CDLL(None)
_PR_SET_PDEATHSIG = 1


def start(command, log, end_with=signal.SIGKILL, **more):
    """Starts a process that gets the signal `end_with` when this one ends, however that is."""
    return subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stderr=log,
                            preexec_fn=lambda: _libc.prctl(_PR_SET_PDEATHSIG, end_with),
                            **({"stdout": log} | more))


class WaitRanOut(AssertionError):
    """The only failure after which a test may be tried again; see tests/runner/verdict/failures.py."""


def wait_until(holds, what):
    """Waits until holds() gives something true, and gives that back. `what` is said when it does not within a minute,
    which is long enough for a busy machine."""
    began = time.monotonic()
    while True:
        looked = time.monotonic()
        found = holds()
        if found:
            return found
        if time.monotonic() - began > 60:
            raise WaitRanOut(what() if callable(what) else what)
        # A look costs the program and the bus more time than it costs this process.
        time.sleep(min(max(0.05, 3 * (time.monotonic() - looked)), 1))


class Desk:
    def __init__(self, folder, size="1366x768", has_mouse=True):
        self.folder, self.has_mouse = folder, has_mouse
        self.log = open(os.path.join(folder, "desk.log"), "w")
        for name in ("home", "run", "bus"):
            os.makedirs(os.path.join(folder, name), mode=0o700, exist_ok=True)
        screen, number = os.pipe()
        # Without -noreset the screen throws out whoever comes while the first client leaves.
        self._processes = [start(["Xvfb", "-displayfd", number, "-screen", "0", size + "x24", "-nolisten", "tcp",
                                  "-noreset"], self.log, pass_fds=[number])]
        os.close(number)
        with os.fdopen(screen) as answer:
            display = answer.readline().strip()
        assert display, "Xvfb did not start"
        config = os.path.join(folder, "bus.conf")
        with open(config, "w") as file:
            file.write(BUS.format(folder=os.path.join(folder, "bus")))
        bus = start(["dbus-daemon", "--config-file=" + config, "--nofork", "--nopidfile", "--print-address=1"],
                    self.log, stdout=subprocess.PIPE, text=True)
        address = bus.stdout.readline().strip()
        self._processes.append(bus)
        os.environ.update({
            "DISPLAY": ":" + display,
            "HOME": os.path.join(folder, "home"),
            "XDG_RUNTIME_DIR": os.path.join(folder, "run"),
            "DBUS_SESSION_BUS_ADDRESS": address,
            "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1",
            "QT_QPA_PLATFORM": "xcb",
            "LANG": "C.UTF-8",
            "LC_ALL": "C.UTF-8",
        })
        for name in ("WAYLAND_DISPLAY", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME", "XDG_STATE_HOME",
                     "AT_SPI_BUS_ADDRESS", "LANGUAGE", "XDG_CURRENT_DESKTOP", "KDE_SESSION_VERSION", "GNOME_KEYRING_CONTROL"):
            os.environ.pop(name, None)
        # It has a bus of its own, which it ends only when it is asked to go.
        self._processes.append(start(["/usr/libexec/at-spi-bus-launcher", "--launch-immediately"], self.log,
                                     end_with=signal.SIGTERM))
        self._processes.append(start(["openbox"], self.log))

    def close(self):
        for process in reversed(self._processes):
            process.terminate()
        for process in self._processes:
            process.wait()

    # --- hands ---

    def _xdotool(self, *words):
        subprocess.run(["xdotool", *map(str, words)], check=True, stderr=self.log)

    def press(self, *keys):
        self._xdotool("key", "--delay", 50 if any("alt" in key for key in keys) else 12, *keys)

    def type(self, text):
        lines = text.split("\n")
        for number, line in enumerate(lines):
            if line:
                self._xdotool("type", "--delay", 4, "--", line)
            if number + 1 < len(lines):
                self.press("Return")

    def click(self, x, y, button=1, times=1):
        assert self.has_mouse, "this desk has no mouse"
        self._xdotool("mousemove", x, y, "click", "--repeat", times, "--delay", 40, button)

    # --- the clipboard, as any other program sees it ---

    def clipboard(self):
        return subprocess.run(["xclip", "-out", "-selection", "clipboard", "-target", "UTF8_STRING"],
                              stdout=subprocess.PIPE, stderr=self.log, timeout=60).stdout

    def put_on_clipboard(self, text):
        # xclip goes on in the background and serves the text until somebody else copies.
        subprocess.run(["xclip", "-in", "-selection", "clipboard"], input=text.encode(), check=True,
                       stdout=self.log, stderr=self.log, timeout=60)

    # --- for the next act, and for the report of one that failed ---

    def forget(self):
        """What programs have kept in their home is gone."""
        for name in os.listdir(os.environ["HOME"]):
            shutil.rmtree(os.path.join(os.environ["HOME"], name), ignore_errors=True)

    def picture(self, file):
        if shutil.which("import"):  # of ImageMagick
            subprocess.run(["import", "-window", "root", file], stderr=self.log)
