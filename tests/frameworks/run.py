"""Sweeps pipelines that are built on frameworks, and checks that they fail only as their findings say.

Exit code 1 means that a result differs from the findings; 2 that something is missing.
"""

import argparse
import os
import subprocess
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parent.parent / "recipes"))

from languages import BUILD
from pipeline import Pipeline, Report, read_all

STEPS = ["sweep", "repeats", "repaired"]


def describe(failure: Report) -> str:
    return f"{failure['schedule']} ({failure.get('kind')}, {failure.get('cause')})"


def unfinished(report: Report) -> list[str]:
    return [] if report["complete"] and not report["error"] else [report["error"] or "the sweep is incomplete"]


def judge_sweep(pipeline: Pipeline, report: Report) -> list[str]:
    failures, findings = report["failures"], pipeline.findings
    new = [failure for failure in failures if not any(finding.explains(failure) for finding in findings)]
    missed = [finding for finding in findings if not any(map(finding.explains, failures))]
    problems = [f"no finding explains {describe(failure)}" for failure in new]
    return [*unfinished(report), *problems, *(f"{finding.schedule} was not found" for finding in missed)]


def judge_repeats(pipeline: Pipeline, reports: dict[str, list[Report]]) -> list[str]:
    problems = []
    for finding in pipeline.findings:
        runs = reports.get(finding.schedule, [])
        failed = sum(any(map(finding.explains, run["failures"])) for run in runs)
        if not runs or failed < len(runs):
            problems.append(f"{finding.schedule} failed as its finding says in {failed} of {len(runs)} repeats")
    return problems


def judge_repaired(_: Pipeline, reports: list[Report]) -> list[str]:
    alarms = [failure for report in reports for failure in report["failures"] + report.get("failed_once", [])]
    return [*(problem for report in reports for problem in unfinished(report)), *map(describe, alarms)]


JUDGES = {"sweep": judge_sweep, "repeats": judge_repeats, "repaired": judge_repaired}


def run(pipeline: Pipeline, step: str, args: argparse.Namespace) -> object:
    if step == "sweep":
        return pipeline.sweep()
    if step == "repaired":
        return [pipeline.sweep(repaired=True) for _ in range(args.fixed)]
    schedules = [finding.schedule for finding in pipeline.findings]
    return {schedule: [pipeline.sweep("--only", schedule) for _ in range(args.repeats)] for schedule in schedules}


def main() -> int:
    pipelines = read_all()
    parser = argparse.ArgumentParser(prog="cargo xtask frameworks", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help="run only these pipelines, or those of these languages")
    add("--binary", metavar="FILE", type=Path, required=True, help="test this binary instead of building one")
    add("--step", action="append", choices=STEPS, help="run only this step; may be repeated")
    add("--fixed", type=int, metavar="N", default=1, help="sweep each repaired version this often (default: 1)")
    add("--repeats", type=int, metavar="N", default=1, help="run each finding's schedule this often (default: 1)")
    args = parser.parse_intermixed_args()
    if unknown := set(args.names) - {word for each in pipelines for word in (each.name, each.language)}:
        parser.error(f"no pipeline or language is called {', '.join(sorted(unknown))}")
    # The test calls the binary by its name.
    folder = BUILD / "bin" / args.binary.name
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "bellwether").unlink(missing_ok=True)
    (folder / "bellwether").symlink_to(args.binary.resolve(strict=True))
    os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"
    good = True
    for pipeline in pipelines:
        if not args.names or {pipeline.name, pipeline.language} & set(args.names):
            for step in args.step or STEPS:
                pipeline.store(step, run(pipeline, step, args))
                problems = JUDGES[step](pipeline, pipeline.stored(step))
                print(pipeline.name, step, "; ".join(problems) or "ok", pipeline.file(step), flush=True)
                good &= not problems
    return 0 if good else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
