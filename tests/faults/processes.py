# SPDX-License-Identifier: Apache-2.0
"""Child processes that end with the test, and waits that end when it is interrupted."""
import ctypes
import os
import signal
import subprocess
import threading
import time

PR_SET_PDEATHSIG = 1
PR_SET_PTRACER = 0x59616D61
PRCTL = ctypes.CDLL(None).prctl
INTERRUPTED = threading.Event()


class SetupError(Exception):
    """The round could not be played. That says nothing about the product."""


def pause(seconds):
    if INTERRUPTED.wait(max(seconds, 0)):
        raise SetupError("interrupted")


def wait_until(holds, complaint):
    deadline = time.monotonic() + 40
    while not (result := holds()):
        if time.monotonic() > deadline:
            raise SetupError(complaint)
        pause(0.1)
    return result


def prepare_child():
    PRCTL(PR_SET_PDEATHSIG, signal.SIGKILL)
    # With ptrace_scope=1, this lets the test's other children, such as strace, attach.
    PRCTL(PR_SET_PTRACER, ctypes.c_ulong(os.getppid()), 0, 0, 0)


def start(cleanup, command, env=None, **streams):
    """The process is killed when the ExitStack `cleanup` closes, or when the calling thread ends."""
    process = subprocess.Popen(command, env={"PATH": os.environ["PATH"]} | (env or {}), stdin=subprocess.DEVNULL,
                               text=True, preexec_fn=prepare_child, **streams)
    cleanup.callback(process.wait)
    cleanup.callback(process.kill)
    return process
