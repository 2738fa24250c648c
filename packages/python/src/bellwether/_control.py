"""One call to a control address."""

from __future__ import annotations

import json
import os
import socket
from typing import Any

from ._errors import BellwetherError

# The broker limits each call itself. This timeout only matters if its process is frozen.
RESPONSE_SECONDS = 120
_TOKEN_VARIABLE = "BELLWETHER_CONTROL_TOKEN"


def control_token(error: type[BellwetherError]) -> str:
    """The token in the environment, or "". Raises `error` if a header cannot carry it."""
    # Otherwise pytest --showlocals would print the token.
    __tracebackhide__ = True
    token = os.environ.get(_TOKEN_VARIABLE, "").strip()
    if not (token.isascii() and token.isprintable()):
        raise error(f"{_TOKEN_VARIABLE} must be printable ASCII")
    return token


def exchange(control: str, token: str, request: str, content: str, timeout: float) -> tuple[int, dict[str, Any]]:
    """Makes one call on its own connection, so a wait blocks no other thread.

    A plain socket costs each test less than http.client, which tools that mock HTTP also replace. With HTTP/1.0, the
    response is all that arrives until the connection closes.
    """
    __tracebackhide__ = True
    host, _, port = control.rpartition(":")
    if not (host and port.isdecimal() and int(port) < 2**16):
        raise ValueError("the address must be HOST:PORT")
    headers = f"Host: {control}\r\nContent-Type: application/json\r\nContent-Length: {len(content)}"
    if token:
        headers += f"\r\nAuthorization: Bearer {token}"
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as connection:
        connection.settimeout(timeout)
        connection.connect((host.strip("[]"), int(port)))
        connection.sendall(f"{request} HTTP/1.0\r\n{headers}\r\n\r\n{content}".encode("ascii"))
        head, _, response = b"".join(iter(lambda: connection.recv(65536), b"")).partition(b"\r\n\r\n")
    if not head:
        raise ConnectionError("it closed the connection")
    return int(head.partition(b" ")[2][:3]), json.loads(response)
