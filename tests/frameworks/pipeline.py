"""A pipeline, as its file LANGUAGE/NAME.toml describes it, and the results that are stored for it."""

import json
import subprocess
import tomllib
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from shlex import join
from typing import Any

from languages import BUILD, HERE, LANGUAGES, Program

KILL_LEADER = "kill-leader"
TOPICS = ["orders", "invoices"]
Report = dict[str, Any]


@dataclass
class Finding:
    """A loss, a stall or a forbidden repeat. README.md describes the fields."""

    kind: str
    cause: str
    schedule: str
    what: str
    source: str
    repair: str
    on_kafka: str = ""

    def __post_init__(self) -> None:
        self.on_kafka = self.on_kafka or self.schedule

    def explains(self, failure: Report) -> bool:
        return (failure["kind"], failure["cause"]) == (self.kind, self.cause)


@dataclass
class Pipeline:
    language: str
    name: str
    title: str
    package: str
    manual: str
    guarantee: str
    timers: str = ""
    findings: list[Finding] = field(default_factory=list)

    @cached_property
    def program(self) -> Program:
        return LANGUAGES[self.language](self.name, self.package)

    def source(self) -> Path:
        files = (HERE / self.language).glob(f"{self.name}*")
        return min(file for file in files if file.suffix in (".py", ".mjs", ".go", ".java"))

    def sweep(self, *options: str, repaired: bool = False) -> Report:
        app = join([*self.program.command, *(["--repaired"] if repaired else [])])
        topics = [word for topic in TOPICS for word in ("--topic", topic)]
        command = ["bellwether", "sweep", "--format", "json", *topics, *options, "--app", app]
        done = subprocess.run([*command, "--", "./test.sh", self.guarantee], cwd=HERE, stdout=subprocess.PIPE)
        if not done.stdout:
            raise OSError(f"the sweep of {self.name} ended with exit code {done.returncode} and no report")
        return json.loads(done.stdout)

    def file(self, step: str) -> Path:
        return BUILD / "results" / f"{self.name}.{step}.json"

    def store(self, step: str, result: object) -> None:
        self.file(step).parent.mkdir(parents=True, exist_ok=True)
        self.file(step).write_text(json.dumps({"version": self.program.version, "result": result}, indent=1))

    def stored(self, step: str) -> Any:
        """The result of a step with the version that is pinned, or None."""
        if not self.file(step).exists():
            return None
        stored = json.loads(self.file(step).read_text())
        return stored["result"] if stored["version"] == self.program.version else None


def read(file: Path) -> Pipeline:
    try:
        fields = tomllib.loads(file.read_text())
        findings = [Finding(**finding) for finding in fields.pop("finding", [])]
        pipeline = Pipeline(file.parent.name, file.stem, findings=findings, **fields)
    except (TypeError, tomllib.TOMLDecodeError) as error:
        raise ValueError(f"{file}: {error}") from None
    if pipeline.guarantee not in ("at-least-once", "exactly-once"):
        raise ValueError(f"{file}: the guarantee must be at-least-once or exactly-once")
    return pipeline


def read_all() -> list[Pipeline]:
    return [read(file) for language in LANGUAGES for file in sorted(HERE.glob(f"{language}/*.toml"))]
