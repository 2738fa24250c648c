"""Follows the tutorials, each in an empty directory, and prints the output of their commands.

Exit code 1 means that a page differs from what happened; 2 that something is missing.
"""

import argparse
import os
import shutil
import signal
import subprocess
import sys
from contextlib import ExitStack
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "databases"))

import postgres

import page

ROOT = HERE.parent.parent
BUILD = ROOT / "target/tutorials"
PAGES = {path.stem.rsplit("-", 1)[1]: path for path in sorted(ROOT.glob("docs/tutorials/*.md"))}
# The versions of Spring Boot for each page that needs a Maven project.
SPRING_BOOT = {"spring": ["3.5.16", "4.2.0"], "testcontainers": ["3.5.16"]}
UNSHARE = ["unshare", "--map-root-user", "--net", "--pid", "--mount-proc", "--kill-child"]
IN_OWN_NETWORK = [*UNSHARE, "sh", "-c", 'PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec "$@"', "sh"]
READERS_CLUSTER = "bellwether broker --nodes 3"


@cache
def python(binary):
    """The folder of a Python with the libraries that the pages install. Our package gets this binary."""
    programs = BUILD / "venv/bin"
    if not (programs / "pip").exists():
        subprocess.run([sys.executable, "-m", "venv", programs.parent], check=True)
    packages = ["--requirement", HERE / "requirements.txt", ROOT / "packages/python"]
    environment = {**os.environ, "BELLWETHER_BINARY": str(binary)}
    subprocess.run([programs / "pip", "install", "--quiet", *packages], env=environment, check=True)
    return programs


@cache
def jar():
    copy = BUILD / "java"
    shutil.rmtree(copy, ignore_errors=True)
    shutil.copytree(ROOT / "packages/java", copy, ignore=shutil.ignore_patterns("target"))
    subprocess.run(["mvn", "--batch-mode", "--quiet", "package"], cwd=copy, check=True)
    return copy / "target/bellwether-0.0.0.jar"


def make_project(folder, boot):
    shutil.copy(HERE / "pom.xml", folder)
    (folder / ".mvn").mkdir()
    shutil.copy(jar(), folder / "bellwether.jar")
    options = ["--batch-mode", "-ntp", f"-Dboot.version={boot}", f"-Dbellwether.jar={folder}/bellwether.jar"]
    (folder / ".mvn/maven.config").write_text("\n".join(options))
    (folder / ".mvn/jvm.config").write_text("-XX:TieredStopAtLevel=1")
    # Downloads must not count as a part of a sweep's first run.
    subprocess.run(["mvn", "--quiet", "test", "-DskipTests"], cwd=folder, check=True)


def follow(name, boot, binary):
    """Sets up what the page's section "Install" asks for, and returns whether the rest of the page is right."""
    cluster = READERS_CLUSTER if name == "cluster" else None
    # The page's ports are fixed, so this program starts again, as the first process in new namespaces.
    if cluster and os.getpid() != 1:
        again = [*IN_OWN_NETWORK, sys.executable, "-B", __file__, name, "--binary", binary]
        return subprocess.run(again, check=False).returncode == 0
    # A page drops databases, so no setting of the user's may lead it to another server.
    environment = {key: value for key, value in os.environ.items() if not key.startswith(("PG", "BELLWETHER_"))}
    with ExitStack() as stack:
        folder, commands = (Path(stack.enter_context(TemporaryDirectory(prefix="bellwether-"))) for _ in range(2))
        if name == "postgresql":
            address, variables = stack.enter_context(postgres.serve(BUILD / "postgres"))
            host, port = address.split(":")
            environment.update(variables, PGHOST=host, PGPORT=port)
        if boot:
            make_project(folder, boot)
        (commands / "bellwether").symlink_to(binary)
        programs = [commands] if cluster else [commands, python(binary)]
        environment["PATH"] = os.pathsep.join(map(str, [*programs, environment["PATH"]]))
        title = PAGES[name].name + (f" with Spring Boot {boot}" if boot else "")
        try:
            page.follow(PAGES[name], folder, environment, cluster)
        except page.MismatchError as mismatch:
            print(f"WRONG {title}: {mismatch}", flush=True)
            return False
        print(f"ok {title}", flush=True)
        return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", help=f"some of {', '.join(PAGES)}; by default all")
    parser.add_argument("--binary", type=Path, required=True, help="the program bellwether")
    options = parser.parse_args()
    if unknown := set(options.pages) - set(PAGES):
        parser.error(f"no page is called {unknown.pop()}")
    # An exception lets the runner stop its server.
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    runs = [(name, boot) for name in options.pages or PAGES for boot in SPRING_BOOT.get(name, [None])]
    try:
        results = [follow(name, boot, options.binary.resolve(strict=True)) for name, boot in runs]
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 2
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
