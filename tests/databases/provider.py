"""A payment provider. POST /charges charges the order in its body, GET lists the charges, and DELETE forgets them."""

import threading
from contextlib import contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Charges(BaseHTTPRequestHandler):
    def do_POST(self):
        order = self.rfile.read(int(self.headers["Content-Length"]))
        # A client that was killed in the middle of its request has ordered nothing.
        if order:
            self.server.charges.setdefault(self.headers.get("Idempotency-Key", object()), order)
        self.respond(b"")

    def do_GET(self):
        self.respond(b"\n".join(self.server.charges.values()))

    def do_DELETE(self):
        self.server.charges.clear()
        self.respond(b"")

    def respond(self, body):
        with suppress(ConnectionError):
            self.wfile.write(b"HTTP/1.0 200 OK\r\nContent-Length: %d\r\n\r\n%b" % (len(body), body))


@contextmanager
def serve():
    """Yields the provider's address, on a free port."""
    with ThreadingHTTPServer(("127.0.0.1", 0), Charges) as server:
        server.charges = {}
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"127.0.0.1:{server.server_port}"
        server.shutdown()
