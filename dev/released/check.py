#!/usr/bin/env python3
"""Checks that programs written against any release still compile and run: `cargo xtask deep released`.

rustdoc lists the public items of each released commit. From those lists, generate.py writes Rust statements that
compile only if every item keeps its path and its shape. They are built against this checkout, in
target/released. Then dev/released/conformance/tests/program.rs, which calls the crates by their old names, is run.

A struct with a `Default` may gain fields. The lists of rules, invariants, events, records and actions may gain
variants. Where a later release added fields or variants to another type, the later shape counts.
Not checked: the values of constants, hidden items, and whether a returned future is `Send`.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

from generate import source
from rustdoc import Release

#: Oldest first. Add each new release here.
RELEASES = ["f10a7ca", "28c3ce1", "d4cf6f6", "dd3ae87", "7521fc7"]
#: The version of rustdoc's JSON that rustdoc.py reads, and a Rust that writes it. The format is not stable.
FORMAT, RUST = 57, "1.95"
#: Libraries whose types appear in the released interface.
LIBRARIES = "anyhow axum bytes kafka-protocol rustls serde serde_json smallvec stateright tokio tracing"

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
OUT = ROOT / "target/released"


def run(*command: str | Path, folder: Path = ROOT, **variables: str) -> None:
    environment = {**os.environ, "CARGO_TARGET_DIR": str(OUT / "build"), "CARGO_PROFILE_DEV_DEBUG": "0", **variables}
    subprocess.run(command, cwd=folder, env=environment, check=True)


def documented(commit: str) -> Path:
    """The folder with rustdoc's JSON of a release. A release never changes, so the folder is made only once."""
    done, checkout, written = OUT / commit, OUT / "checkout", OUT / "build/doc"
    if done.exists():
        return done
    for folder in (checkout, written):
        shutil.rmtree(folder, ignore_errors=True)
    checkout.mkdir(parents=True)
    run("git", "archive", "--output", OUT / "checkout.tar", commit)
    # Cargo must see that these files are newer than what it built from the previous release.
    run("tar", "-x", "-m", "-f", OUT / "checkout.tar", folder=checkout)
    # Cargo would merge its aliases with those of this checkout, and fail.
    shutil.rmtree(checkout / ".cargo")
    # Nothing is run, so no library needs to be optimised, as those of older releases were.
    cargo = ["cargo", "--quiet", "--config", 'profile.dev.package."*".opt-level=0']
    document = ["doc", "--locked", "--workspace", "--lib", "--no-deps", "--all-features"]
    as_json = "-Zunstable-options --output-format json --cap-lints allow"
    run(*cargo, *document, folder=checkout, RUSTC_BOOTSTRAP="1", RUSTDOCFLAGS=as_json)
    found = json.loads(next(written.glob("*.json")).read_text())["format_version"]
    if found != FORMAT:
        raise ValueError(f"rustdoc wrote format {found}, not {FORMAT}: use Rust {RUST}, or update rustdoc.py")
    return written.rename(done)


def manifest(crates: set[str]) -> str:
    """The Cargo.toml of a user's program that depends on these crates of the checkout."""
    printed = subprocess.check_output(["cargo", "metadata", "--no-deps", "--format-version", "1"], cwd=ROOT)
    packages = {package["name"]: package for package in json.loads(printed)["packages"]}
    if missing := crates - set(packages):
        raise ValueError(f"released crates are gone: {', '.join(sorted(missing))}")
    versions = {used["name"]: used["req"] for package in packages.values() for used in package["dependencies"]}
    mutants = [f"{name}/mutants" for name in sorted(crates) if "mutants" in packages[name]["features"]]
    lines = ["[package]", 'name = "released"', 'edition = "2024"', "[workspace]"]
    lines += ["[features]", f"mutants = {json.dumps(mutants)}", "[dependencies]"]
    lines += [f'{name} = {{ version = "{versions[name]}", default-features = false }}' for name in LIBRARIES.split()]
    for name in sorted(crates):
        folder = json.dumps(str(Path(packages[name]["manifest_path"]).parent))
        lines.append(f"{name} = {{ path = {folder}, features = {['sample'] if name == 'bellwether-wire' else []} }}")
    return "\n".join(lines) + "\n"


def write_program() -> Path:
    releases: list[Release] = []
    for commit in RELEASES:
        known = {paths[0] for release in releases for paths in release.paths.values()}
        releases.append(Release(documented(commit), known))
        print(f"{commit}: {len(releases[-1].paths)} public items in {len(releases[-1].crates)} crates", flush=True)
    program = OUT / "program"
    (program / "src").mkdir(parents=True, exist_ok=True)
    crates = {name.replace("_", "-") for release in releases for name in release.crates}
    (program / "Cargo.toml").write_text(manifest(crates))
    (program / "src/lib.rs").write_text(source(releases))
    shutil.copy(ROOT / "Cargo.lock", program)
    return program


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--write", action="store_true", help="only write the program, in target/released/program")
    args = parser.parse_args()
    try:
        program = write_program()
    except (OSError, ValueError, subprocess.CalledProcessError) as error:
        print(f"the releases could not be read (a shallow clone lacks their commits): {error}", file=sys.stderr)
        return 2
    if args.write:
        return 0
    try:
        for features in ([], ["--features", "mutants"]):
            run("cargo", "check", "--quiet", *features, folder=program)
        run("cargo", "xtask", "test", "released_", CARGO_TARGET_DIR=str(ROOT / "target"))
    except subprocess.CalledProcessError:
        print("This change breaks programs that use a release. Restore the items that are named.", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
