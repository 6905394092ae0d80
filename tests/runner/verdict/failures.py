# SPDX-License-Identifier: Apache-2.0
"""Reads what ctest reports, and decides which failed tests may be tried again.

A busy machine can make a real server or window slower than a test is willing to wait. That is the only failure that
gets a second try. Every other one is a finding, even if the next run would pass.
"""
import re
from pathlib import Path

RESULT = re.compile(r"^ *(?:\d+/\d+ )?Test +#\d+: (\S+) \.* *(?:\*\*\*)?(.+?) +[\d.]+ sec$", re.MULTILINE)
START_IN_LOG = re.compile(r"^\d+/\d+ Testing: (\S+)$", re.MULTILINE)

LABELS_WITH_SERVERS_OR_WINDOWS = {"integration", "ui", "person"}
# These tests judge the program under random steps or faults, where a wait that runs out is itself the finding.
WALK_OR_FAULT_TEST = re.compile(r"random|walk|fault|recovery_plans|one_recovery")
CRASH = re.compile(r"Sanitizer|runtime error: |Received signal|^QFATAL|Segmentation fault|the program crashed", re.MULTILINE)

QT_FAILURE = re.compile(r"^(?:FAIL!  |XPASS  ): ")
QT_LOCATION = re.compile(r"^ +Loc: \[(.*)\((\d+)\)\]$")
QT_WAIT_RAN_OUT = re.compile(r"^QINFO  : .* a wait ran out$")  # see tests/support/waiting.h
QT_NEXT_FUNCTION = re.compile(r"^(?:PASS   |SKIP   ): ")
WAITING_STATEMENT = re.compile(r"\bQTRY_|\.wait\(|\bwaitFor[A-Z]|\bqWaitForWindow")
SCRIPT_FAILURE = re.compile(r"^(?:FAIL: |ERROR: |FAIL \w)", re.MULTILINE)  # of unittest and of tests/ui/person
SCRIPT_WAIT_RAN_OUT = re.compile(r"^ *(?:\w+\.)?(?:WaitRanOut|TimeoutExpired): ", re.MULTILINE)


def results_in(output: str) -> dict[str, str]:
    """What ctest printed for each test, such as "Passed", "Failed" or "Exception: SegFault"."""
    return dict(RESULT.findall(output))


def outputs_in(log: str) -> dict[str, str]:
    """What each test printed, from ctest's LastTest.log."""
    parts = START_IN_LOG.split(log)
    return dict(zip(parts[1::2], parts[2::2]))


def statement_at(path: str, number: int) -> str:
    """The C++ statement that has this line. Compilers differ in which line of a long macro they name."""
    try:
        lines = Path(path).read_text(encoding="utf-8").splitlines()[:number]
    except OSError:
        return ""
    statement = lines[-1:]
    for line in reversed(lines[:-1]):
        if line.rstrip().endswith((";", "{", "}")):
            break
        statement.insert(0, line)
    return "\n".join(statement)


def qt_failures_that_waited(output: str) -> list[bool]:
    """For each failure of Qt Test, whether a wait had run out."""
    failures: list[bool] = []
    wait_ran_out = needs_location = False
    for line in output.splitlines():
        if QT_WAIT_RAN_OUT.match(line):
            wait_ran_out = True
        elif QT_FAILURE.match(line):
            failures.append(wait_ran_out)
            wait_ran_out, needs_location = False, True
        elif needs_location and (location := QT_LOCATION.match(line)):
            failures[-1] |= bool(WAITING_STATEMENT.search(statement_at(location[1], int(location[2]))))
            needs_location = False
        elif QT_NEXT_FUNCTION.match(line):
            wait_ran_out = needs_location = False
    return failures


def only_waits_ran_out(output: str) -> bool:
    if failures := qt_failures_that_waited(output):
        return all(failures)
    return 0 < len(SCRIPT_FAILURE.findall(output)) == len(SCRIPT_WAIT_RAN_OUT.findall(output))


def reason_against_retry(test: str, labels: set[str], result: str, output: str) -> str:
    """Why this failure is final. Empty if the test may be tried again."""
    if result.startswith("Timeout"):
        return "it hung"
    if not result.startswith("Failed") or CRASH.search(output):
        return "it crashed, or a sanitizer reported"
    if "unit" in labels or not labels & LABELS_WITH_SERVERS_OR_WINDOWS:
        return "it is no test with a real server or window"
    if WALK_OR_FAULT_TEST.search(test):
        return "it is a walk or a fault test"
    return "" if only_waits_ran_out(output) else "a check failed that was not waiting"
