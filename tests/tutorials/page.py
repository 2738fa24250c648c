"""Follows a tutorial as its reader would: saves its files, edits them, runs its commands, and compares their output.

The paragraph before a block says what to do with it: "as `FILE`:" saves it, and "In `FILE`," applies it as a diff. A
block of type `console` has a command and its output, in which "…" stands for any text. A block of type `sh` that begins
with `bellwether` has a command on each line, which must succeed. A broker runs until the page starts another. The
remaining blocks install something or are examples, and are not run.
"""

import re
import subprocess
from contextlib import ExitStack, contextmanager

BLOCK = re.compile(r"((?:^.+\n)*?)\n^```(\w+)\n((?s:.*?))^```\n", re.MULTILINE)
# How the suite, the sweep, validate, lint and pytest report a failure.
FAILURE = re.compile(r"FAILED|is REJECTED|have BROKEN|^error\[|^E {3}", re.MULTILINE)


class MismatchError(Exception):
    """The page says something else than what happened."""


def follow(page, folder, environment, cluster=None):
    """`cluster` is the command of a broker that stands for the reader's own cluster."""
    commands = 0
    with ExitStack() as running:
        if cluster:
            running.enter_context(broker(cluster, folder, environment))
        for paragraph, language, text in BLOCK.findall(page.read_text()):
            if language == "console":
                run(text, folder, environment)
                commands += 1
            elif name := re.search(r"\bas\s`(\S+)`:$", paragraph):
                (folder / name[1]).parent.mkdir(parents=True, exist_ok=True)
                (folder / name[1]).write_text(text)
            elif name := re.search(r"\bIn\s`(\S+)`,", paragraph):
                edit(folder / name[1], text)
            elif language == "sh" and text.startswith("bellwether broker"):
                running.close()
                running.enter_context(broker(text.strip(), folder, environment))
            elif language == "sh" and text.startswith("bellwether "):
                for line in text.splitlines():
                    run(f"$ {line}\n", folder, environment)
    if not commands:
        raise MismatchError("the page has no commands")


@contextmanager
def broker(command, folder, environment):
    print(f"$ {command}", flush=True)
    with subprocess.Popen(command.split(), cwd=folder, env=environment, stdout=subprocess.PIPE, text=True) as process:
        try:
            if not process.stdout.readline().startswith("ready "):
                raise MismatchError("the broker has not printed `ready`")
            yield
        finally:
            process.terminate()


def edit(file, diff):
    old, new = ("".join(line[1:] for line in diff.splitlines(keepends=True) if line[0] != sign) for sign in "+-")
    if file.read_text().count(old) != 1:
        raise MismatchError(f"{file.name} does not have this exactly once:\n{old}")
    file.write_text(file.read_text().replace(old, new))


def run(block, folder, environment):
    command, quoted = block.removeprefix("$ ").split("\n", 1)
    print(f"$ {command}", flush=True)
    pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    result = subprocess.run(["sh", "-c", command], cwd=folder, env=environment, check=False, **pipes)
    print(result.stdout, flush=True)
    if result.returncode != (1 if FAILURE.search(quoted) else 0):
        raise MismatchError(f"the exit code is {result.returncode}")
    rest = without_figures(result.stdout)
    for part in filter(None, map(str.strip, without_figures(quoted).split("…"))):
        _, found, rest = rest.partition(part)
        if not found:
            raise MismatchError(f"the output lacks:\n{part}")


def without_figures(text):
    """The figures in the last line of a report depend on timing."""
    return re.sub(r"\d+ schedules in \d+ runs, .*", "N schedules", text)
