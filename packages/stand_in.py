#!/usr/bin/env python3
"""Replaces the binary in the packages' tests. Unlike the broker, it floods its log and violates a guarantee."""

import json
import sys
import threading
from http.server import BaseHTTPRequestHandler
from socketserver import TCPServer

VERDICT = {
    "ok": False,
    "complete": True,
    "events": 7,
    "violations": [{"id": "acked-durable", "why": 'record "é" was lost'}],
    "not_promised": [{"topic": "orders", "id": "acked-durable", "why": "one replica"}],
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


if __name__ == "__main__":
    server = TCPServer(("127.0.0.1", 0), Control)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print("noise\n" * 200_000 + "last line", file=sys.stderr, flush=True)
    address = f"127.0.0.1:{server.server_address[1]}"
    print(f"ready bootstrap={address} ms=0 control={address}", flush=True)
    sys.stdin.read()
