# SPDX-License-Identifier: Apache-2.0
"""The first start after an upgrade, with the files that an earlier release has left.

Those files belong to a cluster at fixed ports (see tests/data/stored/README.md), so this part runs only when it is named.
"""
import os
import shutil
from pathlib import Path

from cluster import Cluster
from desk import wait_until
from person import each

STORED = Path(__file__).resolve().parents[2] / "data/stored"


def install_files(release):
    for source, target in (("config", ".config"), ("data", ".local/share")):
        folder = shutil.copytree(STORED / release / source, Path.home() / target / "etcdscope")
        for path in (folder, *folder.rglob("*")):
            path.chmod(0o700 if path.is_dir() else 0o600)


def files_set_aside():
    """The program renames a file that it cannot read."""
    return [path.name for suffix in ("damaged", "newer", "unreadable") for path in Path.home().rglob(f"*.{suffix}*")]


def apply_one_change(person, key, value):
    person.sees("Apply 1 Change")
    person.presses("ctrl+Return")
    person.expects_on_server(key, value)


# A folder with a key.json needs a keyring, which a bare system lacks. tst_storedfiles opens it.
@each(release=sorted(path.name for path in STORED.iterdir() if path.is_dir() and not (path / "key.json").exists()))
def go_on_with_the_work_of(me, release):
    me.closes_the_window()
    me.desk.forget()
    me.cluster.stop()
    folder = os.path.join(me.desk.folder, release)
    os.mkdir(folder)
    me.cluster = Cluster(folder, me.desk.log, ports=(25220, 25221))
    for name in ("saved", "draft", "staged"):
        me.has(f"/keep/{name}", f"{name}-before")
    me.has("/keep/saved", "saved-after")
    install_files(release)
    me.opens_the_window()

    if release != "d69abc0":  # it could not stage
        me.presses("ctrl+5")
        apply_one_change(me, "/keep/staged", "staged-after")
        me.presses("ctrl+1")

    me.opens("/keep/draft")
    me.sees_value("draft-after")
    me.presses("ctrl+End")
    me.types("-upgrade")
    me.saves()
    me.expects("/keep/draft", "draft-after-upgrade")
    me.presses("Escape", "ctrl+z")
    apply_one_change(me, "/keep/draft", "draft-before")

    me.fills("Find a key", "/keep/saved")  # the earlier release made this save
    wait_until(lambda: not any("/keep/draft" in cell for cell in me.window.cells("Change History")),
               "the history is not filtered")
    me.clicks("Change History", "tree")
    me.presses("End")
    me.clicks("Undo…", "button")
    apply_one_change(me, "/keep/saved", "saved-before")
    me.presses("ctrl+1")

    me.presses("ctrl+k")
    me.types("kept-cluster")
    me.sees_cell("Commands", "*kept-cluster*")
    me.presses("Return")  # the saved connection has files of its own, such as its visits
    me.sees("kept-cluster - *", "frame")
    me.is_live()
    me.closes_the_window()
    assert not files_set_aside(), f"these files could not be read: {files_set_aside()}"
