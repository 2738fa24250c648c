"""Runs PostgreSQL on a free port of the loopback interface, with its data in a temporary directory."""

import os
import pwd
import re
import secrets
import shutil
import signal
import socket
import subprocess
import time
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

PROGRAMS = ["initdb", "postgres", "psql"]
# The tests kill only its clients, so the server need not flush.
SETTINGS = ["listen_addresses=127.0.0.1", "unix_socket_directories=", "fsync=off", "jit=off"]
START_SECONDS = 60


def complete(folders):
    """The first of these folders that has all programs."""
    return next((folder for folder in folders if all((folder / name).exists() for name in PROGRAMS)), None)


def of_debian(root):
    return complete(sorted(root.glob("usr/lib/postgresql/*/bin"), reverse=True))


def installed():
    on_path = shutil.which("postgres")
    return complete([Path(on_path).resolve().parent] if on_path else []) or of_debian(Path("/"))


def download(root):
    """Unpacks Debian's server, and the libraries that this machine lacks for it. That needs no privileges."""
    if not shutil.which("apt-get"):
        raise OSError(f"install PostgreSQL, and put its programs on the PATH: {', '.join(PROGRAMS)}")
    root.parent.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(dir=root.parent) as temporary:
        work = Path(temporary)
        # The machine's package lists may be missing or outdated.
        (work / "lists/partial").mkdir(parents=True)
        apt = ["apt-get", "-q", "-o", f"Dir::State::Lists={work}/lists", "-o", f"Dir::Cache={work}"]
        # One unreachable source fails the update, but the others may have the packages.
        subprocess.run([*apt, "-q", "update"], check=False)
        simulate = [*apt, "--simulate", "--no-install-recommends", "install", "postgresql"]
        plan = subprocess.check_output(simulate, text=True)
        # Only the compiler of queries, which is switched off, needs LLVM and Z3.
        packages = re.findall(r"^Inst (lib(?!llvm|z3)\S+) ", plan, re.MULTILINE)
        if not (server := re.search(r"^Inst postgresql-(\d+) ", plan, re.MULTILINE)):
            raise OSError(f"apt-get would install no PostgreSQL server:\n{plan}")
        packages += [f"postgresql-{server[1]}", f"postgresql-client-{server[1]}"]
        subprocess.run([*apt, "-q", "download", *packages], cwd=work, check=True)
        for package in work.glob("*.deb"):
            subprocess.run(["dpkg-deb", "--extract", package, work / "root"], check=True)
        (work / "root").rename(root)


@contextmanager
def serve(cache):
    """Yields the server's address, and the variables that its clients need. `cache` is the folder for a download."""
    with TemporaryDirectory(prefix="bellwether-postgres-") as temporary:
        home, password = Path(temporary), secrets.token_hex()
        variables = {"PGUSER": "shop", "PGPASSWORD": password, "PGDATABASE": "postgres"}
        if not (programs := installed()):
            if not cache.exists():
                download(cache)
            # The server's user may not be allowed into the checkout.
            root = shutil.copytree(cache, home / "root", symlinks=True)
            if not (programs := of_debian(root)):
                raise OSError(f"{cache} does not have all of {', '.join(PROGRAMS)}. Install PostgreSQL")
            libraries = [*root.glob("usr/lib/*-linux-*"), *root.glob("lib/*-linux-*")]
            variables["LD_LIBRARY_PATH"] = os.pathsep.join(map(str, libraries))
        variables["PATH"] = f"{programs}{os.pathsep}{os.environ['PATH']}"
        options = {"cwd": home, "env": {**variables, "LC_ALL": "C"}}
        (home / "password").write_text(password)
        # PostgreSQL refuses to run as root.
        if os.geteuid() == 0:
            nobody = pwd.getpwnam("nobody")
            for path in (home, home / "password"):
                os.chown(path, nobody.pw_uid, nobody.pw_gid)
            options |= {"user": nobody.pw_uid, "group": nobody.pw_gid, "extra_groups": []}
        initdb = ["initdb", "--no-sync", "--encoding=UTF8", "--username=shop", "--auth=password", "--pwfile=password"]
        subprocess.run([*initdb, "data"], check=True, stdout=subprocess.DEVNULL, **options)
        with running(home / "log", options) as address:
            yield address, variables


@contextmanager
def running(log, options):
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    command = ["postgres", "-D", "data", f"--port={port}", *(f"--{setting}" for setting in SETTINGS)]
    with log.open("w") as output, subprocess.Popen(command, stdout=output, stderr=output, **options) as server:
        try:
            deadline = time.monotonic() + START_SECONDS
            while "ready to accept connections" not in log.read_text():
                if server.poll() is not None or time.monotonic() > deadline:
                    raise OSError(f"PostgreSQL did not start:\n{log.read_text()}")
                time.sleep(0.02)
            yield f"127.0.0.1:{port}"
        finally:
            # This signal does not wait for the clients.
            server.send_signal(signal.SIGQUIT)
