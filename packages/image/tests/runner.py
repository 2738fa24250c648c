"""A stand-in for GitHub's runner and its cache. It knows only what the Action and the manual's jobs use."""

import os
import re
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

from container import PATIENCE


class StepFailed(Exception):
    """Has the step's output."""


def pairs(file: Path) -> dict[str, str]:
    return dict(line.split("=", 1) for line in file.read_text().splitlines())


def expand(text: str, context: Mapping[str, str]) -> str:
    """Replaces each `${{ a || b }}` with the first value that is not empty."""

    def value(match: re.Match[str]) -> str:
        return next((context[name] for name in match[1].split(" || ") if context.get(name)), "")

    return re.sub(r"\$\{\{ (.*?) \}\}", value, text)


def holds(condition: str, context: Mapping[str, str]) -> bool:
    """Evaluates `a == 'x' && b != 'y'`."""
    for comparison in condition.split(" && "):
        name, operator, quoted = comparison.split(" ")
        is_equal = context.get(name, "") == quoted.strip("'")
        if is_equal != {"==": True, "!=": False}[operator]:
            return False
    return True


@dataclass
class Job:
    """Each job has a new temporary folder. Jobs that have the same `cache` share it."""

    workspace: Path
    temp: Path
    cache: Path
    env: dict[str, str]
    brokers: list[int] = field(default_factory=list)

    def run(self, script: str, env: Mapping[str, str] | None = None) -> dict[str, str]:
        """Runs a step in bash, and returns its outputs."""
        folder = Path(tempfile.mkdtemp(dir=self.temp))
        files = {name: folder / name for name in ["GITHUB_ENV", "GITHUB_OUTPUT", "GITHUB_PATH"]}
        for file in files.values():
            file.touch()
        given = {"RUNNER_TEMP": str(self.temp), **{name: str(file) for name, file in files.items()}}
        step = subprocess.run(
            ["bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script],
            cwd=self.workspace,
            env={"RUNNER_OS": "Linux", "RUNNER_ARCH": "X64", **self.env, **given, **(env or {})},
            capture_output=True,
            text=True,
            timeout=2 * PATIENCE,
            check=False,
        )
        self.env |= pairs(files["GITHUB_ENV"])
        self.env["PATH"] = ":".join([*files["GITHUB_PATH"].read_text().splitlines(), self.env["PATH"]])
        if step.returncode != 0:
            raise StepFailed(step.stdout + step.stderr)
        return pairs(files["GITHUB_OUTPUT"])

    def use(self, folder: Path, inputs: Mapping[str, str]) -> dict[str, str]:
        """Runs the composite action in this folder, and returns its outputs."""
        action = yaml.safe_load((folder / "action.yml").read_text())
        assert inputs.keys() <= action["inputs"].keys()
        context = {f"inputs.{name}": inputs.get(name, one["default"]) for name, one in action["inputs"].items()}
        for step in action["runs"]["steps"]:
            if "if" not in step or holds(step["if"], context):
                outputs = self.step(step, folder, context)
                context |= {f"steps.{step.get('id')}.outputs.{name}": value for name, value in outputs.items()}
        outputs = {name: expand(output["value"], context) for name, output in action["outputs"].items()}
        if outputs["pid"]:
            self.brokers.append(int(outputs["pid"]))
        return outputs

    def step(self, step: Mapping[str, Any], folder: Path, context: Mapping[str, str]) -> dict[str, str]:
        if "run" in step:
            env = {name: expand(value, context) for name, value in step["env"].items()}
            return self.run(step["run"], {**env, "GITHUB_ACTION_PATH": str(folder)})
        entry = self.cache / expand(step["with"]["key"], context)
        path = expand(step["with"]["path"], context)
        if step["uses"].startswith("actions/cache/save@"):
            shutil.copy(path, entry)
            return {}
        assert step["uses"].startswith("actions/cache/restore@")
        if not entry.exists():
            return {}
        shutil.copy(entry, path)
        return {"cache-hit": "true"}

    def end(self) -> None:
        for pid in self.brokers:
            os.kill(pid, signal.SIGKILL)
