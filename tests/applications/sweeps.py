"""Sweeps applications that have one bug each, and their fixed versions. The runners of two folders share this."""

import argparse
import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory


@dataclass
class Case:
    """An application with a bug, and the diagnosis that the sweep must give."""

    name: str
    # Further names that select it.
    groups: set[str]
    kind: str
    cause: str
    # Returns the options and the test of the sweep that finds the bug.
    broken: Callable[[], list[str]]
    # The same for each sweep that must pass, by its label.
    passing: dict[str, Callable[[], list[str]]]
    # How many of the steady failures their printed commands must repeat. None means all.
    repeatable: int | None = None


def table(readme, columns):
    """The rows that start with a link: the linked path, and then the other cells."""
    for path, rest in re.findall(r"^\| \[\w+\]\((\S+)\) \|(.*)\|$", readme.read_text(), re.MULTILINE):
        row = [Path(path), *(cell.strip(" `") for cell in rest.split("|"))]
        if len(row) != columns:
            raise ValueError(f"{readme}: the row of {path} has {len(row)} columns instead of {columns}")
        yield row


def sweep(arguments):
    done = subprocess.run(["bellwether", "sweep", "--format", "json", *arguments], stdout=subprocess.PIPE, check=False)
    if not done.stdout:
        raise OSError(f"the sweep ended with exit code {done.returncode} and no report")
    return json.loads(done.stdout)


def cost(report):
    wait = max((wait["seconds"] for wait in report["waits"]), default=0)
    return f"{report['runs']:3} runs {report['seconds']:5.1f} s, longest wait {wait:4.1f} s"


def complain(name, report):
    for failure in report["failures"] + report["failed_once"]:
        diagnosis = [f"{failure['kind']}, {failure['cause']}", *failure["evidence"]]
        lines = [failure["why"], failure["output"], *diagnosis, *failure["timeline"], failure["again"]]
        print(f"{name}:", *lines, sep="\n", file=sys.stderr)
    if report["error"] or not report["complete"]:
        print(f"{name}: {report['error'] or 'the sweep is incomplete'}", file=sys.stderr)


def find_bug(case, repeats):
    """Returns whether the sweep found and explained the bug and its printed commands repeat it, and what to print."""
    report = sweep(case.broken())
    # A client's own races can add a failure, which the report marks as not coming each time.
    failures = [failure for failure in report["failures"] if failure["steady"]]
    if not failures:
        complain(case.name, report)
        return False, f"{cost(report)}, MISSED"
    first, wrong = failures[0], ""
    if (first["kind"], first["cause"]) != (case.kind, case.cause):
        wrong = f", EXPECTED {case.kind}, {case.cause}"
    elif unknown := [failure["schedule"] for failure in failures if failure["kind"] == "unknown"]:
        wrong = f", UNKNOWN KIND of {' and '.join(unknown)}"
    if wrong:
        complain(case.name, report)
    # A shell runs each line as it is printed.
    lines = [failure["again"] for failure in failures[: case.repeatable]] * repeats
    failed = sum(subprocess.call(line, shell=True, stdout=subprocess.DEVNULL) == 1 for line in lines)
    found = f"repeated {failed} of {len(lines)}: {first['schedule']} ({first['kind']}, {first['cause']})"
    return failed == len(lines) and not wrong, f"{cost(report)}, {found}{wrong}"


def must_pass(name, arguments, times):
    """Returns whether each sweep passed, and what to print."""
    reports = [sweep(arguments()) for _ in range(times)]
    for report in reports:
        complain(name, report)
    passed = sum(report["ok"] and report["complete"] for report in reports)
    return passed == times, f"{cost(reports[-1])}, passed {passed} of {times}"


def outcomes(case, args):
    for label, arguments in case.passing.items() if args.fixed else ():
        yield label, *must_pass(f"{case.name}, {label}", arguments, args.fixed)
    yield "bug", *find_bug(case, args.repeats)


def run(folder, description, groups, cases):
    parser = argparse.ArgumentParser(prog=f"cargo xtask {folder.name}", description=description, allow_abbrev=False)
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help=f"sweep only these applications, or those of these {groups}")
    add("--binary", metavar="FILE", type=Path, required=True, help="test this binary instead of building one")
    add("--fixed", type=int, metavar="N", default=1, help="sweep each fixed version this often (default: 1)")
    add("--repeats", type=int, metavar="N", default=1, help="run each printed command this often (default: 1)")
    args = parser.parse_intermixed_args()
    if min(args.fixed, args.repeats) < 0:
        parser.error("--fixed and --repeats cannot be negative")
    if unknown := set(args.names) - {name for case in cases for name in (case.name, *case.groups)}:
        parser.error(f"nothing is called {', '.join(sorted(unknown))}")
    chosen = [case for case in cases if not args.names or {case.name, *case.groups} & set(args.names)]
    binary, good = args.binary.resolve(strict=True), []
    os.chdir(folder)
    with TemporaryDirectory() as programs:
        # The tests call the binary by its name.
        Path(programs, "bellwether").symlink_to(binary)
        os.environ["PATH"] = f"{programs}{os.pathsep}{os.environ['PATH']}"
        name_width = max((len(case.name) for case in chosen), default=0)
        label_width = max((len(label) for case in chosen for label in case.passing), default=0)
        for case in chosen:
            for label, is_good, text in outcomes(case, args):
                good.append(is_good)
                print(case.name.ljust(name_width), label.ljust(label_width), text, sep="  ", flush=True)
    return 0 if good and all(good) else 1


def main(folder, description, groups, cases):
    """Sweeps those of `cases` that the command line names, in `folder`, and exits. `groups` is for the help."""
    # An exception lets the runner stop its servers.
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    try:
        sys.exit(run(folder, description, groups, list(cases)))
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
