"""Runs the image without an engine: as process 1 of new namespaces, on a copy of its file system, as its user."""

import gzip
import hashlib
import json
import os
import re
import shutil
import signal
import subprocess
import tarfile
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import Any

from network import GATEWAY, Network, PublishedPort

PATIENCE = 60
# Without root there is only one user id, so the image's user owns every file.
ROOTLESS = "IMAGE_ROOTLESS" in os.environ

# Runs in the new namespaces, in the root folder. It pauses for the address, and again for the start.
SET_UP = """
mount --bind . . && cd "$PWD"
mount -t proc proc proc
mount -t tmpfs dev dev && mkdir -m 1777 dev/shm
for device in null urandom; do touch dev/$device && mount --bind /dev/$device dev/$device; done
if [ "$VOLUME" ]; then mkdir -p ".$MOUNT_POINT" && mount --bind "$VOLUME" ".$MOUNT_POINT"; fi
bin/busybox hostname "$NAME"
echo unshared && read -r address
ip link set lo up && ip addr add "$address/24" dev eth0 && ip link set eth0 up
echo connected && read -r _
exec "$@" </dev/null
"""


class Image:
    """The archive's first architecture, unpacked. Checks every digest on the way."""

    def __init__(self, archive: str, root: Path) -> None:
        with tarfile.open(archive) as tar:
            files = {member.name: file.read() for member in tar if (file := tar.extractfile(member))}

        def blob(descriptor: Any) -> bytes:
            content = files["blobs/" + descriptor["digest"].replace(":", "/")]
            assert (digest(content), len(content)) == (descriptor["digest"], descriptor["size"])
            return content

        manifest = json.loads(files["index.json"])
        assert len(manifest["manifests"]) == 1, "tools could not read this layout without a tag"
        while "manifests" in manifest:
            manifest = json.loads(blob(manifest["manifests"][0]))
        config, layer = blob(manifest["config"]), blob(manifest["layers"][0])
        (docker,) = json.loads(files["manifest.json"])
        assert files[docker["Config"]] is config and files[docker["Layers"][0]] is layer
        self.root, self.tags, self.config = root, docker["RepoTags"], json.loads(config)["config"]
        self.layer = gzip.decompress(layer)
        assert json.loads(config)["rootfs"]["diff_ids"] == [digest(self.layer)]
        root.chmod(0o755)
        owner = "--no-same-owner" if ROOTLESS else "--same-owner"
        subprocess.run(["tar", "-xp", owner, "-C", root], input=self.layer, check=True)


def digest(content: bytes) -> str:
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


class Container:
    def __init__(
        self,
        image: Image,
        network: Network,
        folder: Path,
        environment: Mapping[str, object],
        name: str = "kafka",
        command: Sequence[str] = (),
        volume: Path | None = None,
        mount_point: str = "/var/lib/kafka/data",
        entrypoint: str = "",
    ) -> None:
        self.config, self.root, self.log_file = image.config, folder / "root", folder / "log"
        self.published: list[PublishedPort] = []
        subprocess.run(["cp", "-a", image.root, self.root], check=True)
        user, group = self.config["User"].split(":")
        self.enter = ["unshare", f"--root={self.root}", f"--wd={self.config['WorkingDir']}"]
        self.enter += [f"--map-user={user}", f"--map-group={group}"] if ROOTLESS else ["-S", user, "-G", group]
        self.enter += ["/bin/env", "-i", *self.config["Env"], *(f"{key}={value}" for key, value in environment.items())]
        unshare = ["unshare", "--net", "--mount", "--uts", "--pid", "--kill-child", "sh", "-ec", SET_UP, "set-up"]
        # As with an engine, another entry point drops the image's command. BusyBox's env prefers its own shell.
        if entrypoint:
            command = ["/bin/sh" if entrypoint == "sh" else entrypoint, *command]
        else:
            command = [*self.config["Entrypoint"], *(command or self.config["Cmd"])]
        with self.log_file.open("ab") as log:
            self.process = subprocess.Popen(
                [*unshare, *self.enter, *command],
                cwd=self.root,
                env={"PATH": os.environ["PATH"], "NAME": name, "VOLUME": str(volume or ""), "MOUNT_POINT": mount_point},
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=log,
                bufsize=0,
            )
        self.wait_for_line("unshared")
        self.pid = int(subprocess.check_output(["pgrep", "-P", str(self.process.pid)]))
        self.address = network.attach(self.pid)
        self.write("/etc/hosts", f"127.0.0.1 localhost\n::1 localhost\n{self.address} {name}\n")
        self.write("/etc/resolv.conf", f"nameserver {GATEWAY}\n")
        self.proceed(self.address)
        self.wait_for_line("connected")
        self.log_file.write_text("")
        network.names[name] = self.address

    def proceed(self, line: str) -> None:
        assert self.process.stdin
        self.process.stdin.write(f"{line}\n".encode())

    def start(self) -> None:
        self.began = time.monotonic()
        self.proceed("")

    def write(self, path: str, content: str | bytes) -> None:
        file = self.root / path.lstrip("/")
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(content.encode() if isinstance(content, str) else content)
        file.chmod(0o755)

    def publish(self, outside: int, inside: int) -> None:
        self.published.append(PublishedPort(outside, (self.address, inside)))

    def execute(self, *command: str) -> subprocess.CompletedProcess[str]:
        nsenter = ["nsenter", f"--target={self.pid}", "--net", "--mount", "--uts", "--pid"]
        command = (*nsenter, *self.enter, *command)
        done = subprocess.run(command, capture_output=True, text=True, timeout=PATIENCE, check=False)
        print(done.stdout, done.stderr, sep="", end="")
        return done

    def succeeds(self, *command: str) -> bool:
        return self.execute(*command).returncode == 0

    def healthy(self) -> bool:
        return self.succeeds(*self.config["Healthcheck"]["Test"][1:])

    def log(self) -> str:
        return self.log_file.read_text()

    def wait_for(self, condition: Callable[[], object]) -> None:
        deadline = time.monotonic() + PATIENCE
        while not condition():
            assert self.process.poll() is None and time.monotonic() < deadline, self.log()
            time.sleep(0.002)

    def wait_for_line(self, pattern: str) -> None:
        self.wait_for(lambda: re.search(pattern, self.log()))

    def stop(self) -> int:
        os.kill(self.pid, signal.SIGTERM)
        return self.process.wait(PATIENCE)

    def remove(self) -> None:
        for port in self.published:
            port.close()
        if self.process.poll() is None:
            os.kill(self.pid, signal.SIGKILL)
        self.process.communicate(timeout=PATIENCE)
        print(self.log())
        shutil.rmtree(self.root)


Create = Callable[..., Container]
