"""Puts the binary into the wheel: the file that BELLWETHER_BINARY names, or else one that Cargo builds."""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sysconfig
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class IncludeBinary(BuildHookInterface[Any]):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        binary = os.environ.get("BELLWETHER_BINARY") or build(Path(self.root).parent.parent)
        platform = os.environ.get("BELLWETHER_WHEEL_PLATFORM") or re.sub(r"\W", "_", sysconfig.get_platform())
        suffix = ".exe" if platform.startswith("win") else ""
        build_data["force_include"][binary] = f"bellwether/bin/bellwether{suffix}"
        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{platform}"


def build(workspace: Path) -> str:
    if not shutil.which("cargo"):
        raise RuntimeError("building from source needs Rust, or the absolute path of a binary in BELLWETHER_BINARY")
    target = workspace / "target" / "wheel"
    # Without --package, Cargo would add the features that other members of the workspace ask for.
    only_the_binary = ["--package", "bellwether", "--bin", "bellwether"]
    command = ["cargo", "rustc", "--release", "--locked", *only_the_binary, "--target-dir", str(target)]
    subprocess.run([*command, "--", "-Cstrip=symbols"], cwd=workspace, check=True)
    return str(target / "release" / ("bellwether.exe" if os.name == "nt" else "bellwether"))
