#!/usr/bin/env python3
"""Replaces the binary in the packages' tests. Unlike the broker, it floods its log and violates a guarantee.

With `--version-field=TEXT`, its ready line has TEXT in place of its version.
"""

import argparse
import json
import signal
import sys
import threading
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer
from typing import TextIO

VERSION = "0.2.0"

VERDICT = {
    "ok": False,
    "complete": True,
    "events": 7,
    "violations": [{"id": "acked-durable", "why": 'record "é" was lost'}],
    "not_guaranteed": [{"topic": "orders", "id": "acked-durable", "why": "one replica"}],
    "lost": [{"topic": "orders", "partition": 0, "records": 3}],
    "summary": "1 violation",
    "timeline": [],
}


class Control(BaseHTTPRequestHandler):
    """Responds to every request with the verdict."""

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps(VERDICT).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


def write(stream: TextIO, line: str) -> None:
    """Like the broker, and unlike `print`, it ends lines with LF on Windows too."""
    stream.buffer.write(f"{line}\n".encode())
    stream.buffer.flush()


if __name__ == "__main__":
    # Closing its input is the one way to stop it that all systems have.
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    server = TCPServer(("127.0.0.1", 0), Control)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    write(sys.stderr, "noise\n" * 200_000 + "last line")
    address = f"127.0.0.1:{server.server_address[1]}"
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("--version-field", default=f"version={VERSION}")
    options, _ = parser.parse_known_args()
    write(sys.stdout, f"ready bootstrap={address} ms=0 control={address} {options.version_field}")
    sys.stdin.read()
    write(sys.stderr, "stopped cleanly")
