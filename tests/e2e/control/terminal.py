"""Usage: terminal.py STDOUT STDERR COMMAND…, where each of the first two is `terminal` or `pipe`.

Runs the command until its first line of output, and then closes its standard input. Prints both outputs as JSON.
"""

import json
import os
import subprocess
import sys
from contextlib import suppress


def read(descriptor, until=None):
    text = b""
    # A terminal reports its end as an error.
    with suppress(OSError):
        while not (until and until in text) and (more := os.read(descriptor, 4096)):
            text += more
    return text


(out, child_out), (err, child_err) = (os.openpty() if kind == "terminal" else os.pipe() for kind in sys.argv[1:3])
with subprocess.Popen(sys.argv[3:], stdin=subprocess.PIPE, stdout=child_out, stderr=child_err) as child:
    os.close(child_out)
    os.close(child_err)
    ready = read(out, until=b"\n")
    child.stdin.close()
    print(json.dumps([(ready + read(out)).decode(), read(err).decode()]))
