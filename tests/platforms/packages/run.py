"""Installs the five packages for Windows as their users do, and runs their tests under wine.

For each language, it also kills a program that has started a broker, and checks that the broker ends.

The environment must have WINE (the program that runs a Windows program), WINEPREFIX, and WINDOWS_CARGO (a cargo with
rust-src). The PATH must have micromamba, npm, mvn, go and MinGW's gcc. The exit code is 0 if all passed, 1 if something
failed, and 2 if something is missing.
"""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import socket
import sys
import time
from collections.abc import Callable
from pathlib import Path

import wine
from wine import ROOT, Failed, Missing, Project, Word, windows

SOURCES = ROOT / "packages"
# pytest needs colorama only on Windows, which pip does not see from here. distlib makes a program of a script.
WINDOWS_ONLY = ["colorama==0.4.6", "distlib==0.4.5"]
JUNIT = "org.junit.platform:junit-platform-console-standalone:1.13.4"
MAVEN_DEPENDENCY = "org.apache.maven.plugins:maven-dependency-plugin:3.8.1"
# os.RemoveAll needs a call that wine 8 lacks (FileDispositionInformationEx). This test file turns on Go's own code for
# older versions of Windows.
GO_WITHOUT_POSIX_DELETE = """package main

import _ "unsafe"

//go:linkname useFallback internal/syscall/windows.TestDeleteatFallback
var useFallback bool

func init() { useFallback = true }
"""

# The runtime's version, the number of tests that passed, and the command of the parent that is to be killed.
Result = tuple[str, int, list[Word]]


def python(project: Project) -> Result:
    stage(project, "python/tests")
    program = project.folder.parent / "venv/Scripts/python.exe"
    (pip,) = project.runtime("python").parent.glob("Lib/ensurepip/_bundled/pip-*.whl")
    wheel = project.file("bellwether_kafka-*-win_amd64.whl")
    project.wine(program, pip / "pip", "install", "--isolated", "--no-index", wheel)
    # test_readme.py needs Linux's namespaces.
    output = project.wine(program, "-m", "pytest", "-q", "--strict-markers", "--ignore=test_readme.py")
    return project.wine(program, "--version"), number(r"(\d+) passed", output), [program, "parent.py"]


def node(project: Project) -> Result:
    stage(project, "node/tests")
    program = project.runtime("node")
    client = json.loads((ROOT / "tests/clients/kafkajs/package.json").read_text())["dependencies"]["kafkajs"]
    project.download("npm", "pack", "--prefer-offline", f"kafkajs@{client}")
    (project.folder / "package.json").write_text("{}")
    npm = program.with_name("node_modules") / "npm/bin/npm-cli.js"
    files: list[Word] = [project.file("*-windows-x86_64.tgz"), f"./kafkajs-{client}.tgz"]
    project.wine(program, npm, "install", "--offline", "--no-audit", "--no-update-notifier", "--cache=npm", *files)
    project.env["WINEPATH"] = windows(program.parent)
    # KafkaJS sets TCP_KEEPALIVE, which Windows has and wine 8 lacks, so each of its connections would fail.
    without_keep_alive = "require('net').Socket.prototype.setKeepAlive = function () { return this }"
    (project.folder / "wine.cjs").write_text(without_keep_alive)
    project.env["NODE_OPTIONS"] = "--require ./wine.cjs"
    # command.test.mjs needs signals and symbolic links.
    tests = [path.name for path in project.folder.glob("*.test.mjs") if path.name != "command.test.mjs"]
    output = project.wine(program, "--test", "--test-reporter=tap", "--test-concurrency=1", *tests)
    return f"Node.js {project.wine(program, '--version')}", number(r"# pass (\d+)", output), [program, "parent.cjs"]


def java(project: Project) -> Result:
    stage(project, "java/tests")
    program, jar = project.runtime("java"), project.file("*-windows-x86_64.jar")
    maven = ["mvn", "--batch-mode", "--quiet", f"-Dbellwether.jar={jar}", "-Dbellwether.version=0"]
    copy = [f"{MAVEN_DEPENDENCY}:copy-dependencies", f"{MAVEN_DEPENDENCY}:copy", f"-Dartifact={JUNIT}"]
    project.download(*maven, *copy)
    project.here(*maven, "test-compile")
    # Under wine 8, the default selector corrupts the JVM's native heap if one thread selects and another closes it.
    selector = "-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.WindowsSelectorProvider"
    options = ["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", selector]
    command: list[Word] = [program, *options, "-cp", "target/test-classes;target/dependency/*"]
    tests = [f"--select-class={path.stem}" for path in project.folder.glob("src/test/java/*Test.java")]
    launcher = "org.junit.platform.console.ConsoleLauncher"
    output = project.wine(*command, launcher, "execute", "--disable-ansi-colors", *tests)
    # Wine may print warnings first.
    version = re.findall(r"openjdk \S+", project.wine(program, "--version"))[0]
    return version, number(r"(\d+) tests successful", output), [*command, "Parent"]


def go(project: Project) -> Result:
    stage(project, "go/tests")
    project.here("tar", "-xzf", project.file("bellwether-go-*.tar.gz"), "-C", "..")
    project.here("go", "mod", "edit", "-replace", "bellwether=../bellwether-go")
    project.download("go", "mod", "download")
    (project.folder / "wine_test.go").write_text(GO_WITHOUT_POSIX_DELETE)
    for build in (["test", "-c", "-ldflags=-checklinkname=0", "-o", "tests.exe"], ["build", "-o", "parent.exe"]):
        project.here("go", *build, "-buildvcs=false", GOOS="windows", GOARCH="amd64", GOWORK="off")
    project.env["BELLWETHER_BINARY"] = windows(project.file("*-windows-x86_64.jar"))
    output = project.wine(project.folder / "tests.exe", "-test.v", "-test.timeout=10m")
    passed = len(re.findall("^--- PASS", output, re.MULTILINE))
    return project.here("go", "env", "GOVERSION"), passed, [project.folder / "parent.exe"]


def rust(project: Project) -> Result:
    stage(project, "rust/tests/user")
    for file in (ROOT / "Cargo.lock", SOURCES / "python/tests/client.py"):
        shutil.copy(file, project.folder)
    (project.folder / "crate").mkdir()
    project.here(
        "tar", "-xzf", project.file("*-windows-x86_64.crate"), "-C", "crate", "--strip-components=1", "--touch"
    )
    cargo = os.environ["WINDOWS_CARGO"]
    # That cargo needs the rustc beside it.
    env = {"PATH": f"{Path(cargo).parent}:{os.environ['PATH']}", "RUSTC_BOOTSTRAP": "1"}
    project.here(cargo, "add", "--path", "crate", **env)
    target = ["-Zbuild-std=std,panic_unwind", "--target=x86_64-pc-windows-gnu", f"--target-dir={project.cache}/rust"]
    build = ["build", "--bins", "--tests", "--message-format=json-render-diagnostics"]
    output = project.here(cargo, *build, *target, **env)
    built = [json.loads(line) for line in output.splitlines() if '"executable":"' in line]
    is_test = {one["profile"]["test"]: Path(one["executable"]) for one in built}
    output = project.wine(is_test[True], "--test-threads=2")
    version = project.here(cargo, "--version", **env).split()[1]
    return f"Rust {version}", number(r"ok\. (\d+) passed", output), [is_test[False]]


LANGUAGES: dict[str, Callable[[Project], Result]] = {test.__name__: test for test in (python, node, java, go, rust)}


def stage(project: Project, folder: str) -> None:
    shutil.copytree(SOURCES / folder, project.folder, dirs_exist_ok=True, copy_function=shutil.copy)


def number(pattern: str, output: str) -> int:
    """The last match, because tests of a plugin print the results of their own runs first."""
    return int(["0", *re.findall(pattern, output)][-1])


def prepare(project: Project) -> None:
    """Creates what the languages share: `venv`, with a Kafka client, and the stand-in for the binary as a program."""
    project.wine(project.runtime("python"), "-m", "venv", "--without-pip", "../venv")
    # This machine's pip is much quicker than the one under wine.
    pip = [sys.executable, "-m", "pip", "install", "--no-compile", "--target=../venv/Lib/site-packages"]
    version = wine.RUNTIMES["python"][0].partition("=")[2]
    platform = ["--platform=win_amd64", f"--python-version={version}", "--only-binary=:all:"]
    project.download(*pip, *platform, "-r", SOURCES / "python/tests/requirements.txt", *WINDOWS_ONLY)
    make = "import sys, distlib.scripts; distlib.scripts.ScriptMaker(sys.argv[1], '..').make('stand_in.py')"
    project.wine(project.folder.parent / "venv/Scripts/python.exe", "-c", make, SOURCES)


def check(name: str, project: Project) -> tuple[int, int]:
    """Prints the result for a language. Returns the exit code, and the number of tests that passed."""
    began = time.monotonic()
    try:
        # Wine 8's server can leak a closed connection and then spin on it, so each language gets a new server.
        with wine.running():
            version, passed, parent = LANGUAGES[name](project)
            if not passed:
                raise Failed("no test ran")
            project.wine(*parent, how="kill")
    except (Failed, Missing) as error:
        print(f"{name:<6} {type(error).__name__.upper()}: {error}", flush=True)
        return 1 if isinstance(error, Failed) else 2, 0
    facts = f"{version.strip()}, {time.monotonic() - began:.0f} s"
    print(f"{name:<6} {passed} tests passed, and the broker ends when its parent is killed ({facts})", flush=True)
    return 0, passed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--packages", type=Path, required=True, help="what `cargo xtask packages` wrote for Windows")
    parser.add_argument("--work", type=Path, required=True, help="a folder for the runtimes and builds, which stay")
    parser.add_argument("--only", action="append", choices=LANGUAGES, help="test only this language")
    options = parser.parse_args()
    if unset := [name for name in ("WINE", "WINEPREFIX", "WINDOWS_CARGO") if not os.environ.get(name)]:
        parser.error(f"the environment lacks {', '.join(unset)}")
    for name in [name for name in os.environ if name.startswith("BELLWETHER_")]:
        del os.environ[name]

    # A user's folders on Windows often have such a name.
    home = options.work.resolve() / "Zoë Example"
    shutil.rmtree(home, ignore_errors=True)

    def project(name: str) -> Project:
        (home / name).mkdir(parents=True)
        return Project(options.packages.resolve(), home.parent, home / name, dict(env))

    try:
        # The tests get a proxy that refuses connections, which the packages must ignore.
        with socket.socket() as proxy:
            proxy.bind(("127.0.0.1", 0))
            paths = {"STAND_IN": "stand_in.exe", "XDG_CACHE_HOME": "cache", "TEMPORARY_FOLDER": "temp"}
            env = {variable: windows(home / path) for variable, path in paths.items()}
            env["HTTP_PROXY"] = env["http_proxy"] = f"http://127.0.0.1:{proxy.getsockname()[1]}"
            env["NO_PROXY"] = env["no_proxy"] = ""
            with wine.running():
                prepare(project("temp"))
            codes, passed = zip(*(check(name, project(name)) for name in dict.fromkeys(options.only or LANGUAGES)))
    except (Failed, Missing, OSError) as error:
        print(f"cannot test the packages under wine: {error}")
        return 2
    print(f"{codes.count(0)} of {len(codes)} packages work under wine: {sum(passed)} tests passed")
    return 1 if 1 in codes else max(codes)


if __name__ == "__main__":
    sys.exit(main())
