# SPDX-License-Identifier: Apache-2.0
"""Orca, the screen reader, on the desk of an act. It has no voice here: its log says what it would speak."""
import os
import re
import shutil
import tempfile

from desk import start, wait_until
from window import fits


class ScreenReader:
    """Runs as long as its `with` block lasts, and prints at the end what was spoken."""

    def __init__(self, desk):
        assert shutil.which("orca"), "the package orca is missing"
        folder = tempfile.mkdtemp(dir=desk.folder)
        self._log, self._heard = os.path.join(folder, "orca.log"), 0
        with open(os.path.join(folder, "orca-customizations.py"), "w") as file:
            file.write("import orca.debug, orca.settings\n"
                       "orca.debug.debugFile.reconfigure(line_buffering=True)\n"
                       "orca.settings.enableKeyEcho = orca.settings.enableBraille = False\n")
        # No speech server is started: it would outlive the desk.
        self._process = start(["orca", "--user-prefs", folder, "--debug-file", self._log], desk.log,
                              env=os.environ | {"SPEECHD_CMD": shutil.which("false"), "GSETTINGS_BACKEND": "memory"})

    def __enter__(self):
        self.says("Screen reader on.")
        return self

    def __exit__(self, *_):
        self._process.kill()
        self._process.wait()
        print("".join(f"     | {line}\n" for line in self.spoken()), end="")

    def spoken(self):
        if not os.path.exists(self._log):
            return []
        with open(self._log, errors="replace") as file:
            return [line.strip() for line in re.findall(r"SPEECH OUTPUT: '(.*?)' ?(?:voice=|\[?\{|$)", file.read(), re.M)]

    def says(self, *lines):
        """Waits until these were spoken in this order, after those that were waited for before."""
        for wanted in lines:
            def after():
                assert self._process.poll() is None, "Orca has ended; it does not run beside another Orca"
                return next((number + 1 for number, line in enumerate(self.spoken())
                             if number >= self._heard and fits(line, wanted)), None)
            self._heard = wait_until(after, f"Orca does not say {wanted!r}")
