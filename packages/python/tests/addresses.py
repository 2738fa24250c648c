"""Addresses on this machine that the broker does not choose by itself."""

import socket
import sys
from collections.abc import Iterator
from contextlib import contextmanager

# Of 127.0.0.0/8, macOS has only the first address. Containers often lack IPv6.
OTHER_HOST = "[::1]" if sys.platform == "darwin" else "127.0.0.2"


@contextmanager
def free_address() -> Iterator[str]:
    with socket.socket() as reserved:
        reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reserved.bind(("127.0.0.1", 0))
        address = f"127.0.0.1:{reserved.getsockname()[1]}"
        # Only Linux keeps a port that is bound but not listening free for a server that names it.
        if sys.platform != "linux":
            reserved.close()
        yield address
