"""Sweeps each application of README.md and its fixed version, and prints a table.

Exit code 1 means that a bug was missed, a fixed version failed, or a failure did not repeat; 2 that something is missing.
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from shlex import join

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "recipes"))

import install

BUILD = install.BUILD / "applications"
# One row of the table: the file, then how it runs, its results, and how often each must occur.
ROW = re.compile(r"^\| \[\w+\]\((\w+)/(\w+)\.\w+\) \|.*\| (service|app|job) \| (\w+) \| ([\w-]+) \|$", re.MULTILINE)


@dataclass
class Application:
    language: str
    name: str
    kind: str
    results: str
    how_often: str

    def sweep(self, repaired):
        """The options and the test of its sweep."""
        program = [*PROGRAMS[self.language](self.name), *(["--repaired"] if repaired else [])]
        test = ["--", "./job.sh" if self.kind == "job" else "./service.sh", self.results, self.how_often]
        if self.name == "Streams":
            # The test accepts duplicates, so --expect has to find them.
            test = ["--expect", "invoices=exactly-once", *test]
        rest = ["--app", join(program), *test] if self.kind == "app" else [*test, *program]
        return ["bellwether", "sweep", "--format", "json", "--topic", "orders", "--topic", "invoices", *rest]


@cache
def python():
    return install.confluent()[0]


@cache
def go():
    install.run("go", "build", "-C", HERE / "go", "-mod=readonly", "-buildvcs=false", "-o", BUILD / "go", ".")
    return str(BUILD / "go")


@cache
def node():
    (BUILD / "node").mkdir(parents=True, exist_ok=True)
    shutil.copy(HERE / "node/package.json", BUILD / "node")
    install.run("npm", "install", "--prefix", BUILD / "node", "--ignore-scripts", "--no-audit", "--no-fund", "--silent")
    return ["env", f"NODE_PATH={BUILD}/node/node_modules", "node"]


@cache
def java():
    jars, classes = BUILD / "java/lib", BUILD / "java/classes"
    copy = ["org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies", f"-DoutputDirectory={jars}"]
    install.run("mvn", "-q", "-B", "-f", HERE / "java/pom.xml", *copy)
    install.run("javac", "-cp", jars / "*", "-d", classes, *HERE.glob("java/*.java"))
    return [*install.JAVA, "-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", f"{classes}:{jars}/*"]


PROGRAMS = {
    "python": lambda name: [python(), "-B", f"python/{name}.py"],
    "go": lambda name: [go(), name],
    "node": lambda name: [*node(), f"node/{name}.cjs"],
    "java": lambda name: [*java(), name],
}


def sweep(command):
    return json.loads(subprocess.run(command, cwd=HERE, stdout=subprocess.PIPE, check=False).stdout)


def complain(name, report):
    for failure in report["failures"]:
        lines = [failure["why"], failure["output"], *failure["timeline"], failure["again"]]
        print(f"{name}:", *lines, sep="\n", file=sys.stderr)
    if report["error"]:
        print(f"{name}: {report['error']}", file=sys.stderr)


def find_bug(application, repeats):
    """Returns whether the sweep found the bug and its printed command repeats it, and the cell of the table."""
    report = sweep(application.sweep(repaired=False))
    # A client's own races can add a failure, which the report marks as not coming each time.
    failures = [failure for failure in report["failures"] if failure["steady"]]
    if not failures:
        complain(application.name, report)
        return False, "MISSED"
    if application.name == "Streams":
        # Its other failures depend on how the records fall into batches, which differs from run to run.
        del failures[1:]
    # A shell runs each line as it is printed.
    lines = [failure["again"] for failure in failures] * repeats
    quiet = {"cwd": HERE, "stdout": subprocess.DEVNULL}
    failed = sum(subprocess.run(line, shell=True, check=False, **quiet).returncode == 1 for line in lines)
    first = failures[0]
    found = f"{report['runs']:3} runs {report['seconds']:5.1f} s, repeated {failed} of {len(lines)}"
    return failed == len(lines), f"{found}: {first['schedule'].partition(':')[2]} ({first['cause']})"


def pass_fixed(application, times):
    """Returns whether each sweep of the fixed version passed, and the cell of the table."""
    reports = [sweep(application.sweep(repaired=True)) for _ in range(times)]
    for report in reports:
        complain(f"{application.name} --repaired", report)
    passed, last = sum(report["ok"] for report in reports), reports[-1]
    return passed == times, f"passed {passed} of {times}, {last['runs']:3} runs {last['seconds']:5.1f} s"


def main():
    rows = [Application(*row) for row in ROW.findall((HERE / "README.md").read_text())]
    parser = argparse.ArgumentParser(prog="cargo xtask applications", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help="sweep only these applications, or those of these languages")
    add("--binary", metavar="FILE", type=Path, required=True, help="test this binary instead of building one")
    add("--fixed", type=int, metavar="N", default=1, help="sweep each fixed version this often (default: 1)")
    add("--twins", type=int, dest="fixed", default=argparse.SUPPRESS, help=argparse.SUPPRESS)
    add("--repeats", type=int, metavar="N", default=1, help="run each printed command this often (default: 1)")
    args = parser.parse_intermixed_args()
    if unknown := set(args.names) - {word for row in rows for word in (row.name, row.language)}:
        parser.error(f"no application or language is called {', '.join(sorted(unknown))}")
    # The tests call the binary by its name.
    (BUILD / "bin").mkdir(parents=True, exist_ok=True)
    (BUILD / "bin/bellwether").unlink(missing_ok=True)
    (BUILD / "bin/bellwether").symlink_to(args.binary.resolve())
    os.environ["PATH"] = f"{BUILD / 'bin'}:{os.environ['PATH']}"
    good = []
    for row in rows:
        if not args.names or {row.name, row.language} & set(args.names):
            outcomes = [pass_fixed(row, args.fixed)] if args.fixed else []
            outcomes.append(find_bug(row, args.repeats))
            good += [is_good for is_good, _ in outcomes]
            print(row.name.ljust(17), " | bug: ".join(cell for _, cell in outcomes), flush=True)
    return 0 if good and all(good) else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
