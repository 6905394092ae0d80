# SPDX-License-Identifier: Apache-2.0
"""Reads the hosted workflows. It knows only what ours use and refuses the rest, so that no step is silently ignored."""
import re
from pathlib import Path
from typing import Any

import yaml

SOURCE = Path(__file__).resolve().parents[2]
FOLDER = SOURCE / ".github/workflows"
SUITES = {"debian:12": "bookworm", "debian:13": "trixie", "ubuntu:24.04": "noble"}
# Each action, and the inputs whose meaning tests/packages/job has.
ACTIONS = {"checkout": {"persist-credentials"}, "cache": {"path", "key", "restore-keys"},
           "upload-artifact": {"name", "path", "retention-days", "if-no-files-found"},
           "download-artifact": {"pattern", "merge-multiple", "path"}}

Yaml = dict[str, Any]


def read(name: str) -> Yaml:
    return yaml.safe_load((FOLDER / f"{name}.yml").read_text())


def all_jobs() -> dict[tuple[str, str], Yaml]:
    """By the names of the workflow and the job."""
    return {(file.stem, name): job for file in sorted(FOLDER.glob("*.yml")) for name, job in read(file.stem)["jobs"].items()}


def linux_jobs() -> dict[tuple[str, str], Yaml]:
    return {names: job for names, job in all_jobs().items() if job.get("runs-on", "").startswith("ubuntu")}


def action_of(step: Yaml) -> str:
    """Such as "checkout". Empty for a command."""
    return step.get("uses", "").removeprefix("actions/").partition("@")[0]


def container_of(job: Yaml) -> Yaml:
    """A job without a container gets Debian 12, which has fewer programs than a hosted machine."""
    container = job.get("container", "debian:12")
    return {"image": container} if isinstance(container, str) else container


def images_of(job: Yaml) -> list[str]:
    image = container_of(job)["image"]
    return job["strategy"]["matrix"]["image"] if image == "${{ matrix.image }}" else [image]


def publishes(step: Yaml) -> bool:
    return "${{ github.token }}" in step.get("env", {}).values()


def variables_of(part: Yaml, outside: dict[str, str]) -> dict[str, str]:
    """The `env` of a workflow, a job or a step. `outside` stands for the variables of the repository."""
    variables = {name: re.sub(r"\$\{\{ vars\.(\w+) }}", lambda found: outside.get(found[1], ""), str(value))
                 for name, value in part.get("env", {}).items()}
    assert not any("${{" in value for value in variables.values()), f"an unknown expression in {variables}"
    return variables


def check(job: Yaml) -> None:
    """Raises AssertionError if the job has something that tests/packages/job cannot do."""
    assert not job.keys() & {"services", "defaults"}, "services and defaults are not supported"
    assert set(images_of(job)) <= SUITES.keys(), f"an unknown image in {images_of(job)}"
    assert re.fullmatch(r"( ?(--init|--shm-size=\w+))*", container_of(job).get("options", "")), "an unknown container option"
    for step in job["steps"]:
        if action := action_of(step):
            known = {"uses", "with", "if"} if action == "cache" else {"uses", "with"}
            assert action in ACTIONS and step.keys() <= known and step.get("with", {}).keys() <= ACTIONS[action], step
        else:
            assert step.keys() <= {"run", "env"} and "${{" not in step["run"], step
            if not publishes(step):
                variables_of(step, {})


def version() -> str:
    return re.findall(r"project\(etcdscope VERSION (\S+)", (SOURCE / "CMakeLists.txt").read_text())[0]
