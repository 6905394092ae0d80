# SPDX-License-Identifier: Apache-2.0
"""The slow link between the product and all members. The oracle and the load do not use it."""
import socket
import subprocess
from pathlib import Path

from processes import SetupError, start

PROGRAM = Path(__file__).resolve().parents[1] / "integration/slowlink/slowlink.py"
LINKS = {"A": (150, 20), "B": (300, 2)}  # round trip in milliseconds, and Mbit/s


class Link:
    """`routes` maps the ports on which it listens to those of the members."""

    def __init__(self, cleanup, name, control, routes):
        self.control = control
        round_trip, megabits = LINKS[name]
        command = [PROGRAM, f"--rtt={round_trip}", f"--mbit={megabits}", f"--control={control}", "--seconds=86400",
                   *(f"{listen}:{target}" for listen, target in routes.items())]
        output = cleanup.enter_context(start(cleanup, command, stdout=subprocess.PIPE).stdout)
        if output.readline() != "ready\n":
            raise SetupError("the slow link does not start")

    def tell(self, command):
        with socket.create_connection(("127.0.0.1", self.control), timeout=30) as control, control.makefile() as lines:
            control.sendall(f"{command}\n".encode())
            if "error" in (answer := lines.readline()):
                raise SetupError(answer)
