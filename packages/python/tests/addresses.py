"""Addresses on this machine that the broker does not choose by itself."""

import random
import socket
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress

# Of 127.0.0.0/8, macOS has only the first address. Containers often lack IPv6.
OTHER_HOST = "[::1]" if sys.platform == "darwin" else "127.0.0.2"


@contextmanager
def free_address() -> Iterator[str]:
    # Only Linux keeps a port that is bound but not listening free for a server that names it.
    if sys.platform != "linux":
        yield f"127.0.0.1:{port_below_ephemeral()}"
        return
    with socket.socket() as reserved:
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


def port_below_ephemeral() -> int:
    """A free port that neither the system nor a broker picks by itself."""
    for port in random.sample(range(6_000, 9_000), 100):
        with socket.socket() as probe, suppress(OSError):
            probe.bind(("127.0.0.1", port))
            return port
    raise AssertionError("no port is free")
