#!/usr/bin/env python3
"""Explores a scope of a model, and saves the result of each bound next to this file as MODEL_scope-SCOPE.json.

    cargo build --release -p bellwether && model/runs/scopes.py replication standard [BELLWETHER]

The machine should be otherwise idle. Needs Python 3.9.
"""

import datetime
import json
import os
import resource
import subprocess
import sys
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
FIGURES = ["complete", "cut", "distinct", "generated", "depth", "seconds", "peak_bytes", "symmetry", "collision_probability"]


def save(model, scope, report, machine, build):
    revision = subprocess.run(["git", "rev-parse", "--short", "HEAD"], cwd=ROOT, check=True, capture_output=True, text=True)
    head = {
        "revision": revision.stdout.strip(),
        "date": datetime.date.today().isoformat(),
        "command": f"bellwether check {model} --scope {scope} --format json",
        "build": build,
        "machine": machine,
        "ok": report["ok"],
    }
    lines = []
    for explored in report["models"]:
        line = {"model": model, "bound": {key: value for key, value in explored["bound"].items() if value}}
        line.update((figure, explored.get(figure)) for figure in FIGURES)
        line["seconds"] = round(line["seconds"], 3)
        line["properties"] = {found["id"]: found["result"] for found in explored["properties"]}
        lines.append("  " + json.dumps(line))
    text = "".join(f" {json.dumps(key)}: {json.dumps(value)},\n" for key, value in head.items())
    (HERE / f"{model}_scope-{scope}.json").write_text("{\n" + text + ' "models": [\n' + ",\n".join(lines) + "\n ]\n}\n")


def main():
    model, scope, *program = sys.argv[1:]
    program = program[0] if program else ROOT / "target/release/bellwether"
    check = [] if Path(program).stem == "bellwether-check" else ["check"]
    began = time.monotonic()
    run = subprocess.run([program, *check, model, "--scope", scope, "--format", "json"], stdout=subprocess.PIPE, text=True)
    took, used = time.monotonic() - began, resource.getrusage(resource.RUSAGE_CHILDREN)
    cpu, peak = used.ru_utime + used.ru_stime, used.ru_maxrss / 2**20
    machine = f"{os.cpu_count()} cores, nothing beside it; {cpu:.0f} CPU seconds, {peak:.2f} GiB resident at most, {took:.2f} s in all"
    save(model, scope, json.loads(run.stdout), machine, Path(program).parent.name)
    print(f"{model} {scope}: exit code {run.returncode}, {took:.0f} s")


if __name__ == "__main__":
    main()
