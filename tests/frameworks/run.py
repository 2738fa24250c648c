"""Sweeps pipelines that are built on frameworks, repeats their failures on Apache Kafka, and writes a page.

Exit code 1 means that a result differs from a pipeline's findings; 2 that something is missing.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from functools import cache
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parent.parent / "recipes"))

import apache
import manual
from pipeline import Pipeline, read_all
from steps import STEPS, Options, problems, steps_of

# As in the cluster of a sweep.
KAFKA_SETTINGS = ["default.replication.factor=3", "min.insync.replicas=2"]


def count(text: str) -> int:
    if int(text) < 0:
        raise ValueError
    return int(text)


def arguments(pipelines: list[Pipeline]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="cargo xtask frameworks", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("names", nargs="*", metavar="NAME", help="run only these pipelines, or those of these languages")
    add("--binary", metavar="FILE", type=Path, required=True, help="test this binary instead of building one")
    add("--step", action="append", choices=[*STEPS, "none"], help="run only this step; may be repeated")
    add("--fixed", type=count, metavar="N", default=1, help="sweep each repaired version this often (default: 1)")
    add("--repeats", type=count, metavar="N", default=1, help="run each finding's schedule this often (default: 1)")
    add("--bootstrap", metavar="HOST:PORT", help="use this running Apache Kafka, and DELETE ALL ITS TOPICS")
    add("--out", metavar="FILE", type=Path, help="write the page from the stored results of all pipelines")
    args = parser.parse_intermixed_args()
    if unknown := set(args.names) - {word for each in pipelines for word in (each.name, each.language)}:
        parser.error(f"no pipeline or language is called {', '.join(sorted(unknown))}")
    never = {"repaired": args.fixed == 0, "repeats": args.repeats == 0}
    args.step = [step for step in args.step or STEPS if not never.get(step)]
    return args


def judge(pipeline: Pipeline, step: str, note: str = "") -> bool:
    found = problems(pipeline, step)
    print(f"{pipeline.name:12} {step:8} {'FAILED' if found else 'ok'}{note}", *found, sep="\n    ", flush=True)
    if found and pipeline.file(step).exists():
        print(f"    see {pipeline.file(step)}", flush=True)
    return not found


def main(stack: ExitStack) -> bool:
    pipelines = read_all()
    args = arguments(pipelines)
    # The test calls the binary by its name.
    scratch = Path(stack.enter_context(tempfile.TemporaryDirectory()))
    (scratch / "bellwether").symlink_to(args.binary.resolve(strict=True))
    os.environ["PATH"] = f"{scratch}:{os.environ['PATH']}"

    @cache
    def kafka() -> tuple[str, apache.Nodes | None]:
        if args.bootstrap:
            return args.bootstrap, None
        nodes = stack.enter_context(apache.start(scratch, KAFKA_SETTINGS))
        return nodes.bootstrap, nodes

    options, good = Options(args.fixed, args.repeats, kafka), []
    chosen = [each for each in pipelines if not args.names or {each.name, each.language} & set(args.names)]
    # Step by step, so that Apache Kafka runs only during the last one.
    for step, (run, _) in STEPS.items():
        for pipeline in chosen:
            if step in args.step and step in steps_of(pipeline):
                began = time.monotonic()
                pipeline.store(step, run(pipeline, options))
                good.append(judge(pipeline, step, f", {time.monotonic() - began:.0f} s"))
    if args.out and all(good):
        good = [judge(each, step) for each in pipelines for step in steps_of(each) if problems(each, step)]
        if all(good):
            args.out.write_text(manual.page(pipelines), encoding="utf-8")
    if args.out and not all(good):
        print(f"{args.out} was not written")
    return all(good)


if __name__ == "__main__":
    try:
        with ExitStack() as resources:
            sys.exit(0 if main(resources) else 1)
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
