"""The GitHub Action and the jobs of docs/ci.md. Stand-ins replace the runner, and the tools that need a network."""

import gzip
import hashlib
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from http.server import HTTPServer, SimpleHTTPRequestHandler
from pathlib import Path
from threading import Thread

import pytest
import yaml

from client import write_and_read
from container import Image
from runner import Job, StepFailed

ROOT = Path(__file__).parents[3]
ACTION = ROOT / "packages/github"
PAGE = (ROOT / "docs/ci.md").read_text()

# Records its folder, arguments and variables. Its binary is a script that runs the real one, and so is quick to copy.
CARGO = """#!/bin/bash
set -eu
[[ $1 == -vV ]] && exec echo "host: some-host"
{ pwd; echo "$*"; env; } >"$(mktemp -p "$BUILDS")"
while (($#)); do
    case $1 in
    --target-dir) folder=$2/some-host/release ;;
    --root) folder=$2/bin ;;
    esac
    shift
done
mkdir -p "$folder"
printf '#!/bin/sh\\nexec %s "$@"\\n' "$REAL_BINARY" >"$folder/bellwether"
chmod +x "$folder/bellwether"
"""
# The real pip would compile the broker unless the variable names a binary.
PIP = """#!/bin/bash
set -eu
[[ $1 == install && -x $BELLWETHER_BINARY ]] || exit 1
ln -sfn "$2/src/bellwether" bellwether
"""
PYTEST = f'#!/bin/sh\nexec {sys.executable} -m pytest -p bellwether.pytest_plugin --junitxml=report.xml "$@"\n'
MAKE = """#!/bin/sh
echo one | bellwether tool console-producer --bootstrap-server "$BELLWETHER_BOOTSTRAP" --topic orders
"""

NewJob = Callable[..., Job]


def write(file: Path, text: str) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)
    file.chmod(0o755)


@pytest.fixture
def binary(image: Image) -> Path:
    return image.root / "usr/bin/bellwether"


@pytest.fixture
def new_job(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, binary: Path) -> Iterator[NewJob]:
    """Starts jobs with further variables. They share a workspace and a cache."""
    for name, script in {"cargo": CARGO, "pip": PIP, "pytest": PYTEST, "make": MAKE}.items():
        write(tmp_path / "bin" / name, script)
    for name in ["workspace", "cache", "builds"]:
        (tmp_path / name).mkdir()
    usual = {"PATH": f"{tmp_path}/bin:{os.environ['PATH']}", "TMPDIR": str(tmp_path), "PYTHONDONTWRITEBYTECODE": "1"}
    usual |= {"BUILDS": str(tmp_path / "builds"), "REAL_BINARY": str(binary)}
    with ExitStack() as stack:

        def new_job(**env: str) -> Job:
            job = Job(tmp_path / "workspace", tmp_path_factory.mktemp("temp"), tmp_path / "cache", usual | env)
            stack.callback(job.end)
            return job

        yield new_job


@pytest.fixture
def job(new_job: NewJob) -> Job:
    return new_job()


@pytest.fixture
def download(tmp_path: Path) -> Path:
    """A few files of this repository, without .git, as a runner downloads an Action."""
    root = tmp_path / "download"
    for folder in ["packages/github", "packages/python"]:
        shutil.copytree(ROOT / folder, root / folder)
    for file in ["Cargo.toml", "Cargo.lock", "src/main.rs", "specs/kafka.md", "docs/ci.md", "README.md"]:
        write(root / file, (ROOT / file).read_text())
    return root


@pytest.fixture
def url(tmp_path: Path) -> Iterator[str]:
    with HTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path)) as server:
        Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def install(job: Job, repository: Path) -> dict[str, str]:
    return job.use(repository / "packages/github", {"start": "false"})


def builds(job: Job) -> list[str]:
    """What the stand-in for Cargo has recorded, in all jobs of the test."""
    return [file.read_text() for file in Path(job.env["BUILDS"]).iterdir()]


@pytest.mark.parametrize("source", ["path", "url", "build"])
def test_later_steps_find_the_broker(job: Job, binary: Path, tmp_path: Path, url: str, source: str) -> None:
    inputs = {"binary": str(binary)} if source == "path" else {}
    if source == "url":
        packed = gzip.compress(binary.read_bytes(), 0)
        (tmp_path / "bellwether.gz").write_bytes(packed)
        inputs = {"binary": f"{url}/bellwether.gz", "sha256": hashlib.sha256(packed).hexdigest()}
    outputs = job.use(ACTION, {"listen": "127.0.0.1:0", "args": "--topic greetings\n--topic orders", **inputs})
    assert [name for name, value in outputs.items() if not value] == ["schema-registry-url"]
    assert job.env["BELLWETHER_BINARY"] == outputs["binary"] == shutil.which("bellwether", path=job.env["PATH"])
    assert job.env["BELLWETHER_PACKAGES"] == outputs["packages"] == str(ROOT / "packages")
    assert len(builds(job)) == len(list(job.cache.iterdir())) == (1 if source == "build" else 0)
    job.run("bellwether fault wait topic --topic orders")
    write_and_read(job.env["BELLWETHER_BOOTSTRAP"])


def test_arguments_set_the_addresses(job: Job, binary: Path) -> None:
    args = "-c listeners=PLAINTEXT://127.0.0.2:0 --control 127.0.0.3:0"
    outputs = job.use(ACTION, {"binary": str(binary), "args": args})
    assert [outputs[name].split(":")[0] for name in ["bootstrap", "control"]] == ["127.0.0.2", "127.0.0.3"]


@pytest.mark.parametrize(("value", "host"), [("true", "127.0.0.1"), ("127.0.0.2:0", "127.0.0.2")])
def test_later_steps_find_the_schema_registry(job: Job, binary: Path, value: str, host: str) -> None:
    outputs = job.use(ACTION, {"binary": str(binary), "listen": "127.0.0.1:0", "schema-registry": value})
    url = job.env["BELLWETHER_SCHEMA_REGISTRY_URL"]
    assert url == outputs["schema-registry-url"] and url.startswith(f"http://{host}:")
    assert subprocess.check_output(["curl", "--silent", "--noproxy", "*", f"{url}/subjects"]) == b"[]"


def test_bad_inputs_fail_the_step(job: Job, binary: Path, url: str) -> None:
    write(job.workspace / "foreign", "\x7fELF\0")
    for inputs, why in [
        ({"binary": "missing"}, "cannot read missing"),
        ({"binary": f"{url}/missing"}, "cannot download"),
        ({"binary": __file__, "sha256": "0" * 64}, "SHA-256 is"),
        ({"sha256": "0" * 64}, "'sha256' needs the input 'binary'"),
        ({"binary": str(binary), "args": "--nodes 0"}, "invalid value '0'"),
        ({"binary": str(binary), "start": "no"}, "must be true or false"),
        ({"binary": str(binary), "start": "false", "args": "--nodes 3"}, "no effect with 'start: false'"),
        ({"binary": "foreign", "start": "false"}, "cannot run the binary"),
    ]:
        with pytest.raises(StepFailed, match=why):
            job.use(ACTION, inputs)
    assert not [name for name in job.env if name.startswith("BELLWETHER_")]


def test_without_start_there_is_no_broker(job: Job, download: Path) -> None:
    outputs = install(job, download)
    assert [name for name, value in outputs.items() if value] == ["binary", "packages"]
    assert {name for name in job.env if name.startswith("BELLWETHER_")} == {"BELLWETHER_BINARY", "BELLWETHER_PACKAGES"}


def test_a_copy_of_the_folder_needs_a_binary(job: Job, binary: Path) -> None:
    # Two folders up is the user's own Cargo project.
    copy = shutil.copytree(ACTION, job.workspace / "tools/bellwether")
    write(job.workspace / "Cargo.lock", "")
    with pytest.raises(StepFailed, match="::error::the input 'binary' is required"):
        job.use(copy, {})
    assert job.use(copy, {"binary": str(binary), "listen": "127.0.0.1:0"})["packages"] == ""


def test_a_later_job_takes_the_binary_from_the_cache(new_job: NewJob, download: Path) -> None:
    install(new_job(), download)
    moved = download.rename(download.with_name("another commit"))
    for file in ["README.md", "docs/ci.md", "packages/node/dist/index.js", "target/debug/bellwether", ".git/HEAD"]:
        write(moved / file, "changed")
    later = new_job()
    install(later, moved)
    later.run('"$BELLWETHER_BINARY" --version')
    assert len(builds(later)) == 1


@pytest.mark.parametrize("file", ["src/main.rs", "Cargo.lock", "specs/kafka.md", "new/src/lib.rs"])
def test_other_sources_are_built_again(job: Job, download: Path, file: str) -> None:
    install(job, download)
    write(download / file, "changed")
    install(job, download)
    assert len(builds(job)) == 2


def test_each_platform_has_its_own_binary(new_job: NewJob, download: Path, tmp_path: Path) -> None:
    for env in [{}, {"RUNNER_OS": "macOS"}, {"RUNNER_ARCH": "ARM64"}]:
        install(new_job(**env), download)
    write(tmp_path / "bin/getconf", "#!/bin/sh\necho glibc 2.17")
    with_old_glibc = new_job()
    install(with_old_glibc, download)
    assert len(builds(with_old_glibc)) == 4


def test_the_binary_includes_no_file_that_the_key_leaves_out() -> None:
    (pattern,) = re.findall(r"^ +(.*) \| \*\.md\) ;;$", (ACTION / "build.sh").read_text(), re.MULTILINE)
    left_out = [*(ROOT / name for name in pattern.split(" | ")), *ROOT.glob("*.md")]
    included = []
    for folder in set(ROOT.glob("[!.]*")) - set(left_out):
        for file in folder.rglob("*.rs"):
            if not {"tests", "tests.rs", "target"} & set(file.relative_to(ROOT).parts):
                shipped = file.read_text().split("#[cfg(test)]\nmod tests {")[0]
                paths = re.findall(r'(?:include\w*!\((?:concat!\()?|#\[path = )\s*"([^"]+)"', shipped)
                included += [(file.parent / path).resolve() for path in paths]
    assert ROOT / "specs" in included
    assert [file for file in included if any(map(file.is_relative_to, left_out))] == []


def test_the_users_settings_do_not_reach_the_build(new_job: NewJob, download: Path) -> None:
    job = new_job(RUSTFLAGS="-Dwarnings", RUSTC_WRAPPER="sccache", CARGO_PROFILE_RELEASE_PANIC="abort")
    inside = download.rename(job.workspace / "bellwether")
    install(job, inside)
    (build,) = builds(job)
    folder, arguments, *variables = build.splitlines()
    # Cargo and rustup would find the user's files from any folder in the workspace.
    assert not Path(folder).is_relative_to(job.workspace)
    assert arguments.startswith("build --release --locked ")
    assert arguments.endswith(f"--manifest-path {inside}/Cargo.toml --target some-host --target-dir target")
    assert {"CARGO_ENCODED_RUSTFLAGS=", "RUSTC_WRAPPER="} <= set(variables)
    assert "CARGO_PROFILE_RELEASE_PANIC=abort" not in variables
    assert not Path(folder).exists()


def test_a_missing_cargo_is_explained(new_job: NewJob, download: Path, tmp_path: Path) -> None:
    for name in ["bash", "cut", "find", "mktemp", "rm", "sed", "sha256sum", "sort", "xargs"]:
        write(tmp_path / "few" / name, f'#!/bin/sh\nexec {shutil.which(name)} "$@"')
    with pytest.raises(StepFailed, match=r"::error::cannot run cargo.* needs Rust 1\.\d+ or newer"):
        install(new_job(PATH=str(tmp_path / "few")), download)


def test_a_failed_build_fails_the_step(job: Job, download: Path, tmp_path: Path) -> None:
    write(tmp_path / "bin/cargo", '#!/bin/sh\n[ "$1" = -vV ]')
    with pytest.raises(StepFailed, match="::error::cannot build Bellwether"):
        install(job, download)


def samples(language: str) -> list[str]:
    return re.findall(f"```{language}\n(.*?)```", PAGE, re.DOTALL)


def run_workflow(job: Job, workflow: str, download: Path) -> None:
    """Runs the steps of a job that passes."""
    for step in yaml.safe_load(workflow)["jobs"]["test"]["steps"]:
        if step.get("if") == "failure()":
            continue
        if "run" in step:
            job.run(step["run"])
        elif not step["uses"].startswith("actions/"):
            folder = step["uses"].removeprefix("OWNER/NAME/").removesuffix("@COMMIT")
            inputs = {name: "false" if value is False else value for name, value in step.get("with", {}).items()}
            job.use(download / folder, inputs)


def test_the_manuals_job_with_a_package(job: Job, download: Path) -> None:
    shutil.copy(ROOT / "packages/python/tests/test_example.py", job.workspace)
    run_workflow(job, samples("yaml")[0], download)
    assert "test_the_producer_retries" in (job.workspace / "report.xml").read_text()


def test_the_manuals_job_with_one_broker(job: Job, download: Path) -> None:
    run_workflow(job, samples("yaml")[1], download)
    job.run("bellwether fault records --topic orders | grep one")
    after_failure = yaml.safe_load(samples("yaml")[1])["jobs"]["test"]["steps"][-1]
    assert after_failure["if"] == "failure()"
    job.run(f"{after_failure['run']} >report.txt")
    assert "value one" in (job.workspace / "report.txt").read_text()


@pytest.mark.skipif(not shutil.which("jq"), reason="the job needs jq")
def test_the_manuals_gitlab_job_prints_the_report_only_if_it_fails(job: Job, binary: Path) -> None:
    outputs = job.use(ACTION, {"binary": str(binary), "listen": "127.0.0.1:0", "args": "--topic orders"})
    gitlab_job = yaml.safe_load(samples("yaml")[2])["test"]
    job.run(gitlab_job["script"])
    after_script = gitlab_job["after_script"].replace("kafka:9090", outputs["control"])
    for status in ["success", "failed"]:
        job.run(f"exec >{status}.txt\n{after_script}", {"CI_JOB_STATUS": status})
    assert (job.workspace / "success.txt").read_text() == ""
    assert "value one" in (job.workspace / "failed.txt").read_text()


def test_the_manuals_script_for_any_other_ci(job: Job, download: Path) -> None:
    git = ["git", "-C", str(download), "-c", "user.name=A", "-c", "user.email=a@example.com"]
    for arguments in [["init"], ["add", "."], ["commit", "--no-gpg-sign", "--message=First"]]:
        subprocess.run([*git, *arguments], check=True)
    commit = subprocess.check_output([*git, "rev-parse", "HEAD"], text=True).strip()
    (script,) = samples("sh")
    write(job.workspace / "job.sh", script.replace("COMMIT", commit).replace("URL", str(download)))
    shutil.copy(ROOT / "packages/python/tests/test_example.py", job.workspace)
    job.run("sh job.sh")
    job.run("sh job.sh")
    assert "test_the_producer_retries" in (job.workspace / "report.xml").read_text()
    assert len(builds(job)) == 1
