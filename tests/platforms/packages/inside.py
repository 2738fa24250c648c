"""The part of run.py that Python for Windows runs, so that programs get Windows's own pipes and handles.

inside.py run COMMAND…     runs a command
inside.py kill COMMAND…    runs a parent that prints the id of its broker, kills it, and waits for the broker's end
"""

import _winapi
import os
import subprocess
import sys

assert sys.platform == "win32"

ENDS_WITHIN_MS = 60_000


def run(command: list[str]) -> int:
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as child:
        sys.stdout.buffer.writelines(child.stdout or ())
    return 1 if child.returncode else 0


def kill(command: list[str]) -> int:
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as parent:
        assert parent.stdout
        line = parent.stdout.readline()
        try:
            # Unlike an id, a handle never comes to mean another process.
            broker = _winapi.OpenProcess(_winapi.PROCESS_ALL_ACCESS, False, int(line.partition(b" ")[0]))
        except (OSError, ValueError):
            parent.kill()
            sys.exit(f"no broker was running; the parent printed {line + parent.stdout.read()!r}")
        was_running = _winapi.WaitForSingleObject(broker, 0) == _winapi.WAIT_TIMEOUT
        parent.kill()
        # Wait here: the parent's input closes at the end of this block, and would let it end by itself.
        if _winapi.WaitForSingleObject(broker, ENDS_WITHIN_MS) == _winapi.WAIT_TIMEOUT:
            _winapi.TerminateProcess(broker, 1)
            sys.exit("the broker outlived its parent")
    if not was_running:
        sys.exit("the broker ended before its parent")
    return 0


if __name__ == "__main__":
    # Wine takes these two from its registry, and not from the environment.
    os.environ["TEMP"] = os.environ["TMP"] = os.environ["TEMPORARY_FOLDER"]
    sys.exit({"run": run, "kill": kill}[sys.argv[1]](sys.argv[2:]))
