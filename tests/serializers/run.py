"""Confluent's serializers for three languages write and read each other's records, through a restart of the broker.

Exit code 1 means that a client failed or read something else; 2 that something is missing.
"""

import argparse
import json
import shutil
import subprocess
import sys
import tempfile
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from itertools import product
from pathlib import Path
from typing import Any

sys.path.append(str(Path(__file__).resolve().parent.parent / "recipes"))

import install
from process import Failure, Process

HERE = Path(__file__).resolve().parent
BUILD = install.ROOT / "target/serializers"
PYTHON = BUILD / "python/bin/python"
CLIENTS = {
    "Python": [PYTHON, "-B", HERE / "python/client.py"],
    "Go": [BUILD / "go"],
    "JavaScript": ["node", BUILD / "node/client.mjs"],
}
FORMATS = ["AVRO", "PROTOBUF", "JSON"]
# Where a record has the id of its schema.
PLACES = ["prefix", "header"]
TIMEOUT = 120


def install_clients() -> None:
    install.python_environment(BUILD / "python", HERE / "python/requirements.txt")
    install.go_program(HERE / "go", BUILD / "go")
    install.node_project(HERE / "node", BUILD / "node")


def write_schemas(folder: Path, version: int) -> Path:
    """Version 1 lacks the field `note`."""
    shutil.copytree(HERE / "schemas", folder)
    for file in folder.rglob("*.*") if version == 1 else ():
        file.write_text("".join(line for line in file.read_text().splitlines(keepends=True) if "note" not in line))
    # One of the Python packages has the files of google/type.
    (packages,) = BUILD.glob("python/lib/*/site-packages")
    protoc = [PYTHON, "-m", "grpc_tools.protoc", f"-I{folder}", f"-I{packages}", "--include_imports"]
    install.run(*protoc, f"-o{folder}/descriptors", "shop/order.proto")
    return folder


def order(kind: str, writer: str, version: int) -> dict[str, Any]:
    fields = {"writer": writer, "status": "PAID", "items": {"tea": 300, "returned": -1}, "customer": {"name": "Zoë"}}
    if kind == "PROTOBUF":
        fields |= {"placedAt": "2020-02-03T04:05:06Z", "due": {"year": 2021}, "card": {"issuer": "bank"}}
    return fields | ({"note": "fragile"} if version == 2 else {})


def get(url: str) -> Any:
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url, timeout=TIMEOUT) as response:
        return json.load(response)


def expect(what: str, found: object, expected: object) -> None:
    if found != expected:
        raise Failure(f"{what}:\n  found    {found}\n  expected {expected}")


@contextmanager
def broker(binary: Path, folder: Path) -> Iterator[dict[str, str]]:
    """Yields the fields of the ready line, and kills the broker afterwards."""
    command = [str(binary), "broker", "--embedded", "--schema-registry=127.0.0.1:0", f"--data-dir={folder}/data"]
    with closing(Process(command, folder / "broker.log", TIMEOUT)) as process:
        yield dict(word.split("=", 1) for word in process.reply().split()[1:])


def exchange(kind: str, ready: dict[str, str], folder: Path, version: int) -> None:
    """Each client writes an order with this version of the schema, and reads all orders so far."""
    arguments = [ready["bootstrap"], ready["schema-registry"], write_schemas(folder / str(version), version)]
    expected = [order(kind, writer, each + 1) for each, writer in product(range(version), CLIENTS)]
    with ExitStack() as stack:
        clients = {}
        for name, command in CLIENTS.items():
            clients[name] = Process([str(word) for word in command + arguments], folder / f"{name}.log", TIMEOUT)
            stack.callback(clients[name].close)
        for place in PLACES:
            topic = f"orders-{place}"
            for name, client in clients.items():
                text = json.dumps(order(kind, name, version), separators=(",", ":"))
                client.does(f"write {kind} {topic} {place} {text}")
            for name, client in clients.items():
                expect(f"{name} read {topic}", json.loads(client.ask(f"read {kind} {topic} {len(expected)}")), expected)
            records = get(f"http://{ready['control']}/records?all=true&topic={topic}")["records"]
            places = ["header" if record["headers"] else "prefix" for record in records]
            expect(f"the places of the ids in {topic}", places, [place] * len(expected))
            decoded = [json.loads(record["value"].get("decoded", {}).get("text") or "{}") for record in records]
            customers = [each.get("customer") for each in decoded]
            expect(f"the broker decoded {topic}", customers, [each["customer"] for each in expected])
            when = "before" if version == 1 else "after"
            print(f"{kind:8} id in the {place}, {when:6} the restart: each client read all {len(expected)} records")


def passes(binary: Path, kind: str, folder: Path) -> bool:
    try:
        with broker(binary, folder) as ready:
            exchange(kind, ready, folder, 1)
            schemas = get(f"{ready['schema-registry']}/schemas")
        with broker(binary, folder) as ready:
            expect("the schemas after the restart", get(f"{ready['schema-registry']}/schemas"), schemas)
            exchange(kind, ready, folder, 2)
    except Failure as failure:
        print(f"{kind:8} FAILED: {failure}")
        for log in sorted(folder.glob("*.log")):
            print(f"--- {log.name}\n{log.read_text(errors='replace')[-3000:]}")
        return False
    return True


def main() -> bool:
    parser = argparse.ArgumentParser(prog="cargo xtask serializers", description=__doc__, allow_abbrev=False)
    add = parser.add_argument
    add("--binary", metavar="FILE", type=Path, required=True, help="test this binary instead of building one")
    add("--format", action="append", choices=FORMATS, help="test only this format; may be repeated")
    args = parser.parse_args()
    binary, results = args.binary.resolve(strict=True), []
    install_clients()
    print(f"Confluent's serializers for {', '.join(CLIENTS)} each write a record, and read those of all three.")
    print("Each schema refers to another subject; Protobuf's also imports from google/protobuf and google/type.")
    print("The broker is killed and restarts on its data directory. New clients then add a field to the schema.")
    for kind in args.format or FORMATS:
        with tempfile.TemporaryDirectory() as folder:
            results.append(passes(binary, kind, Path(folder)))
    print(f"{sum(results)} of {len(results)} formats passed")
    return all(results)


if __name__ == "__main__":
    try:
        sys.exit(0 if main() else 1)
    except (OSError, subprocess.CalledProcessError) as error:
        print(f"error: {error}", file=sys.stderr)
        sys.exit(2)
