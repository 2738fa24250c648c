"""Runs the recipes of docs/recipes.md with real clients, and prints a table.

Exit code 1 means that a recipe failed, 2 that something is missing.
"""

import argparse
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

import apache
import install
import page
from process import Failure, Unexpected
from recipes import TESTS
from trial import Setup, Trial

ANY_PORT = "127.0.0.1:0"
LOG_LINES = 25


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="cargo xtask recipes", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help="run only these recipes")
    add("--binary", metavar="FILE", default=str(install.ROOT / "target/debug/bellwether"), help="test this binary")
    add("--kafka", action="store_true", help=f"run through the proxy, against Apache Kafka {install.KAFKA_VERSION}")
    add("--client", action="append", choices=install.CLIENTS, help="use only this client; may be repeated")
    add("--without-faults", action="store_true", help="leave out each fault in turn; its recipe must then fail")
    add("--jobs", type=int, metavar="N", default=4, help="run this many at once; with --kafka, always one (default: 4)")
    add("--keep", type=Path, metavar="DIR", help="keep the logs in this new directory")
    return parser.parse_intermixed_args()


def choose(recipes: dict[str, page.Recipe], names: list[str], kafka: bool) -> list[page.Recipe]:
    if unmatched := recipes.keys() ^ TESTS.keys():
        raise ValueError(f"the page and the tests differ in: {', '.join(sorted(unmatched))}")
    possible = [name for name, recipe in recipes.items() if recipe.through_proxy or not kafka]
    for name in names:
        if name not in possible:
            raise ValueError(f"'{name}' is not one of: {', '.join(possible)}")
    return [recipes[name] for name in possible if name in names or not names]


def attempt(trial: Trial) -> tuple[bool, str]:
    """Returns whether the trial ended as it should, and its cell in the table."""
    began = time.monotonic()
    try:
        trial.run(TESTS[trial.recipe.name])
    except (Failure, OSError, subprocess.TimeoutExpired) as failure:
        if trial.left_out is not None and isinstance(failure, Unexpected):
            return True, f"noticed: {failure}"
        report = [f"{trial.name} FAILED: {failure}"]
        for log in sorted(trial.logs.iterdir()):
            report += [f"  {log.stem}: {line}" for line in log.read_text().splitlines()[-LOG_LINES:]]
        print("\n".join(report), file=sys.stderr)
        return False, "FAILED"
    if trial.left_out is not None:
        return False, "NOT NOTICED"
    return True, f"ok {time.monotonic() - began:4.1f} s"


def table(setup: Setup, recipes: list[page.Recipe], without_faults: bool, jobs: int) -> bool:
    """Prints each row as soon as it is complete. Returns whether all trials ended as they should."""
    rows: list[tuple[str, page.Recipe, int | None]] = [(r.name, r, None) for r in recipes]
    if without_faults:
        rows = [(f"{r.name} without {r.commands[i][0]}", r, i) for r in recipes for i in r.faults()]
    width = max(len(label) for label in ["recipe", *(row[0] for row in rows)])

    def show(label: str, cells: list[str]) -> None:
        print("  ".join([label.ljust(width), *(cell.ljust(15) for cell in cells)]).rstrip(), flush=True)

    began, pool, good = time.monotonic(), ThreadPoolExecutor(jobs), []
    try:
        started = [
            (label, [pool.submit(attempt, Trial(setup, recipe, client, left_out)) for client in setup.programs])
            for label, recipe, left_out in rows
        ]
        show("recipe", list(setup.programs))
        for label, futures in started:
            results = [future.result() for future in futures]
            good += [ok for ok, _ in results]
            show(label, [cell for _, cell in results])
    finally:
        pool.shutdown(cancel_futures=True)
    how = "noticed the missing fault" if without_faults else "passed"
    where = f" through the proxy against Apache Kafka {install.KAFKA_VERSION}" if setup.proxied else ""
    print(f"{sum(good)} of {len(good)} runs {how}{where}, in {time.monotonic() - began:.0f} s")
    return all(good)


def main() -> bool:
    options = arguments()
    written = page.parse((install.ROOT / "docs/recipes.md").read_text(encoding="utf-8"))
    recipes = choose(written.recipes, options.names, options.kafka)
    binary = str(Path(options.binary).resolve(strict=True))
    programs = {client: install.CLIENTS[client]() for client in options.client or install.CLIENTS}
    with ExitStack() as stack:
        logs = options.keep or Path(stack.enter_context(tempfile.TemporaryDirectory())) / "recipes"
        logs.mkdir(parents=True)
        if options.kafka:
            bootstrap = stack.enter_context(apache.cluster(logs))
            server = ["proxy", "--bootstrap", bootstrap, "--listen", ANY_PORT, "--control", ANY_PORT]
        else:
            server = ["broker", *(ANY_PORT if word.startswith("127.0.0.1:") else word for word in written.broker)]
        setup = Setup(binary, [*server, "--until-stdin-closes"], programs, logs)
        # In a shared cluster, one recipe would move the coordinator of another.
        return table(setup, recipes, options.without_faults, 1 if options.kafka else options.jobs)


if __name__ == "__main__":
    try:
        sys.exit(0 if main() else 1)
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"recipes: {error}", file=sys.stderr)
        sys.exit(2)
