"""The steps that a pipeline goes through. Each returns a result that is stored, and is judged from what was stored."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import leader
from apache import Nodes
from pipeline import KILL_LEADER, Finding, Pipeline, Report


@dataclass
class Options:
    fixed: int
    repeats: int
    # The address of Apache Kafka, and its nodes if this program has started them.
    kafka: Callable[[], tuple[str, Nodes | None]]


def describe(failure: Report) -> str:
    return f"{failure['schedule']} ({failure['kind']}, {failure['cause']})"


def unfinished(report: Report) -> list[str]:
    return [] if report["complete"] and not report["error"] else [report["error"] or "the sweep is incomplete"]


def sweep(pipeline: Pipeline, _: Options) -> Report:
    return pipeline.sweep()


def judge_sweep(pipeline: Pipeline, report: Report) -> list[str]:
    failures, findings = report["failures"], pipeline.findings
    new = [failure for failure in failures if not any(finding.explains(failure) for finding in findings)]
    missed = [finding for finding in findings if not any(map(finding.explains, failures))]
    problems = [f"no finding explains {describe(failure)}" for failure in new]
    return [*unfinished(report), *problems, *(f"{finding.schedule} was not found" for finding in missed)]


def repeats(pipeline: Pipeline, options: Options) -> dict[str, list[Report]]:
    schedules = [finding.schedule for finding in pipeline.findings]
    return {schedule: [pipeline.sweep("--only", schedule) for _ in range(options.repeats)] for schedule in schedules}


def judge_repeats(pipeline: Pipeline, reports: dict[str, list[Report]]) -> list[str]:
    problems = []
    for finding in pipeline.findings:
        runs = reports.get(finding.schedule, [])
        failed = sum(any(map(finding.explains, run["failures"])) for run in runs)
        if not runs or failed < len(runs):
            problems.append(f"{finding.schedule} failed as its finding says in {failed} of {len(runs)} repeats")
    return problems


def repaired(pipeline: Pipeline, options: Options) -> list[Report]:
    return [pipeline.sweep(repaired=True) for _ in range(options.fixed)]


def judge_repaired(_: Pipeline, reports: list[Report]) -> list[str]:
    alarms = [failure for report in reports for failure in report["failures"] + report["failed_once"]]
    problems = [problem for report in reports for problem in unfinished(report)]
    return [*problems, *(f"failed with {describe(alarm)}" for alarm in alarms)]


def kafka(pipeline: Pipeline, options: Options) -> dict[str, Any]:
    """For each finding, the report of a sweep, or the orders that have an invoice after a leader was killed."""
    bootstrap, nodes = options.kafka()
    results = pipeline.stored("kafka") or {}
    for schedule in dict.fromkeys(finding.on_kafka for finding in pipeline.findings):
        if schedule != KILL_LEADER:
            results[schedule] = pipeline.sweep("--bootstrap", bootstrap, "--before-each=./reset.sh", "--only", schedule)
        elif nodes:
            results[schedule] = leader.invoices_after_kill(nodes, pipeline.program.command)
    return results


def repeated_on_kafka(finding: Finding, result: Any) -> bool:
    if finding.on_kafka == KILL_LEADER:
        return finding.kind == "lost" and result == ["order-2"]
    return result is not None and any(map(finding.explains, result["failures"]))


def judge_kafka(pipeline: Pipeline, results: dict[str, Any]) -> list[str]:
    missed = [each for each in pipeline.findings if not repeated_on_kafka(each, results.get(each.on_kafka))]
    return [f"{finding.on_kafka} was not repeated on Apache Kafka" for finding in missed]


STEPS: dict[str, tuple[Callable[[Pipeline, Options], Any], Callable[[Pipeline, Any], list[str]]]] = {
    "sweep": (sweep, judge_sweep),
    "repeats": (repeats, judge_repeats),
    "repaired": (repaired, judge_repaired),
    "kafka": (kafka, judge_kafka),
}


def steps_of(pipeline: Pipeline) -> list[str]:
    """Without findings there is nothing to repeat or to repair."""
    return list(STEPS) if pipeline.findings else ["sweep"]


def problems(pipeline: Pipeline, step: str) -> list[str]:
    result = pipeline.stored(step)
    return STEPS[step][1](pipeline, result) if result else [f"has not run with version {pipeline.program.version}"]
