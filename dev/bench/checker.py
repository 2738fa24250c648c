#!/usr/bin/env python3
"""Measures the checker and the simulation of a binary, or of two that take turns. Prints tables in Markdown."""

import argparse
import json
import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from statistics import median

# The first releases have no model of share groups.
BOUNDS = {
    "replication": "records=2 crashes=1 elr=false",
    "groups": "consumer=true crashes=0 expiries=1 failovers=0 joins=3 late=1 leaves=1 lost=1",
    "transactions": "aborts=1 crashes=1 failovers=0 inputs=2 late=1 older=true overlaps=1 reads=false timeouts=0",
    "quorum": "crashes=1 elections=3 lost=1 pre-vote=false records=1",
}
LOADS = {"full": ([], 30), "light": (["--light"], 60)}


def printed(*command: str) -> str:
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def states_per_second(binary: str, model: str, threads: int = 1) -> float:
    command = [binary, "check", model, "--threads", str(threads), "--format", "json"]
    if "--no-reduction" in printed(binary, "check", "--help"):
        command.append("--no-reduction")
    explored = json.loads(printed(*command, "--bound", *BOUNDS[model].split()))["models"][0]
    return float(explored["distinct"] / explored["seconds"])


def in_two_processes(binary: str, model: str) -> float:
    """The most that the machine allows two threads: two searches that share nothing."""
    with ThreadPoolExecutor(2) as pool:
        return sum(pool.map(partial(states_per_second, binary), [model, model]))


def simulations_per_minute(binary: str, load: str) -> float:
    options, seeds = LOADS[load]
    began = time.monotonic()
    printed(binary, "conform", "--level", "sim", "--threads", "1", "--seeds", str(seeds), *options)
    return seeds * 60 / (time.monotonic() - began)


def in_turn(repetitions: int, *measures: Callable[[], float]) -> list[list[float]]:
    """The results of each measure. Every other repetition reverses the order."""
    results: list[list[float]] = [[] for _ in measures]
    for repetition in range(repetitions):
        for at in sorted(range(len(measures)), reverse=repetition % 2 == 1):
            results[at].append(measures[at]())
    return results


def ratio(above: list[float], below: list[float]) -> str:
    ratios = [value / below[at] for at, value in enumerate(above)]
    return f"**{median(ratios):.2f}** ({min(ratios):.2f}\N{EN DASH}{max(ratios):.2f})"


def row(name: str, measured: list[list[float]], *more: str) -> None:
    """The median of each binary and, if there are two, their ratio."""
    cells = [name, *(f"{median(values):,.0f}" for values in measured)]
    cells += [ratio(measured[1], measured[0])] if len(measured) == 2 else []
    print(f"| {' | '.join([*cells, *more])} |", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("old", nargs="?", help="a binary to compare with")
    parser.add_argument("new", help="the binary to measure")
    parser.add_argument("--repetitions", type=int, default=5)
    args = parser.parse_args()
    if args.repetitions < 1:
        parser.error("--repetitions must be at least 1")
    binaries = [args.old, args.new] if args.old else [args.new]
    columns = ["old", "new", "new ÷ old"] if args.old else ["one thread"]

    print(f"| states per second | {' | '.join(columns)} | two threads ÷ one | two processes ÷ one |")
    print("|---|" + "--:|" * (len(columns) + 2))
    for model in BOUNDS:
        *measured, threads, processes = in_turn(
            args.repetitions,
            *(partial(states_per_second, binary, model) for binary in binaries),
            partial(states_per_second, args.new, model, 2),
            partial(in_two_processes, args.new, model),
        )
        row(model, measured, ratio(threads, measured[-1]), ratio(processes, measured[-1]))

    print(f"\n| simulations per minute | {' | '.join(columns)} |\n|---|" + "--:|" * len(columns))
    for load in LOADS:
        measures = (partial(simulations_per_minute, binary, load) for binary in binaries)
        row(f"{load} load", in_turn(args.repetitions, *measures))


if __name__ == "__main__":
    main()
