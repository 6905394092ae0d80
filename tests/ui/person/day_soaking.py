# SPDX-License-Identifier: Apache-2.0
"""A soak test: three tabs, other clients' writes, faults and edits, for ETCDSCOPE_SOAK_MINUTES (default 30)."""
import base64
import contextlib
import itertools
import json
import os
import random
import statistics
import threading
import time
import urllib.request
from pathlib import Path

from cluster import Cluster

KEYS = 300
MAX_GROWTH = 1.05
SPARE_DESCRIPTORS = 4  # a health check or a reconnect may be under way


def _encoded(text):
    return base64.b64encode(text.encode()).decode()


def _churn(cluster, prefix, chance, done):
    """Makes about 200 changes a second, a fifth of them deletions."""
    while not done.wait(0.1):
        steps = []
        for number in chance.sample(range(KEYS), 20):
            key = _encoded(f"{prefix}{number:03}")
            steps.append({"requestDeleteRange": {"key": key}} if chance.random() < 0.2 else
                         {"requestPut": {"key": key, "value": _encoded(json.dumps({"n": chance.random()}))}})
        with contextlib.suppress(OSError):  # during a fault
            urllib.request.urlopen(f"http://{cluster.endpoint}/v3/kv/txn", json.dumps({"success": steps}).encode(), 5).close()


def _restart(cluster):
    cluster.stop()
    cluster.start()


def _freeze(cluster):
    with cluster.frozen():
        time.sleep(15)


def _compact_unseen(cluster):
    with cluster.out_of_sight():
        time.sleep(1)
        cluster.compact()


def _usage(process):
    """Resident memory in MiB, and open file descriptors."""
    folder = Path(f"/proc/{process.pid}")
    pages = int((folder / "statm").read_text().split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 2 ** 20, len(os.listdir(folder / "fd"))


def _next_tab(clusters, me):
    me.cluster = clusters[(clusters.index(me.cluster) + 1) % len(clusters)]
    me.presses("ctrl+Tab")
    me.sees(f"*{me.cluster.endpoint}*", "frame")
    me.is_live()


def three_tabs(me):
    seconds = 60 * float(os.environ.get("ETCDSCOPE_SOAK_MINUTES", 30))
    chance = random.Random(me.seed)
    clusters = [me.cluster]
    for name in "second", "third":
        os.mkdir(folder := os.path.join(me.cluster.folder, name))
        clusters.append(Cluster(folder, me.desk.log))
        me.presses("ctrl+o")
        me.fills("Address or connection", clusters[-1].endpoint)
        me.presses("Return")
        me.sees(f"*{clusters[-1].endpoint}*", "frame")
        me.is_live()
    me.cluster = clusters[-1]
    done = threading.Event()
    writers = [threading.Thread(target=_churn, args=(cluster, me.name("busy/"), random.Random(chance.random()), done))
               for cluster in clusters]
    for cluster, writer in zip(clusters, writers):
        for number in range(5):
            cluster.put("v3", me.name(f"mine-{number}"), "new")
        writer.start()

    began, samples = time.monotonic(), []
    faults = itertools.cycle([_restart, _freeze, _compact_unseen])
    try:
        while (elapsed := time.monotonic() - began) < seconds:
            _next_tab(clusters, me)
            key, text = f"mine-{chance.randrange(5)}", f"edit {len(samples)}"
            me.opens(key)
            me.replaces_all(text)
            me.saves()
            me.expects(key, text)
            samples.append((elapsed, *_usage(me.window.process)))
            if len(samples) % 4 == 0:
                next(faults)(chance.choice(clusters))
            time.sleep(5)
    finally:
        done.set()
        for writer in writers:
            writer.join()

    for _ in clusters:
        _next_tab(clusters, me)
        me.opens(min(me.cluster.keys("v3")))  # opens the busy folder, so that each of its keys is compared
        me.compares()
    sixths = [[sample for sample in samples if int(6 * sample[0] / seconds) == part] for part in range(6)]
    memory, descriptors = ([statistics.median(sample[column] for sample in part) for part in sixths] for column in (1, 2))
    print(f"     {len(samples)} saves, {len(samples) // 4} faults. Medians of each sixth: "
          f"{[round(one) for one in memory]} MiB, {descriptors} descriptors", flush=True)
    assert memory[-1] <= memory[2] * MAX_GROWTH, "memory does not level off"
    assert descriptors[-1] <= descriptors[2] + SPARE_DESCRIPTORS, "file descriptors do not level off"
