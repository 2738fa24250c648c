"""The containers' network, inside the tests' own namespace: a bridge, a name server and published ports."""

import socket
import struct
import subprocess
from contextlib import suppress
from threading import Thread

GATEWAY = "192.0.2.1"


def ip(*commands: str) -> None:
    subprocess.run(["ip", "-batch", "-"], input="\n".join(commands), text=True, check=True)


class Network:
    def __init__(self) -> None:
        self.names: dict[str, str] = {}
        self.last = 1
        ip("link set lo up", "link add br0 address 02:00:00:00:00:01 up type bridge", f"addr add {GATEWAY}/24 dev br0")
        self.dns = socket.socket(type=socket.SOCK_DGRAM)
        self.dns.bind((GATEWAY, 53))
        Thread(target=self.answer, daemon=True).start()

    def attach(self, pid: int) -> str:
        """Gives the process's namespace an interface eth0, and returns an address for it."""
        self.last += 1
        ip(f"link add v{self.last} up master br0 type veth peer name eth0 netns {pid}")
        return f"192.0.2.{self.last}"

    def answer(self) -> None:
        """Resolves names of one label to IPv4 addresses (RFC 1035)."""
        while True:
            query, sender = self.dns.recvfrom(512)
            question = query[12 : query.index(0, 12) + 5]
            address = self.names.get(question[1:-5].decode())
            record = b""
            if address and question.endswith(b"\0\1\0\1"):
                record = struct.pack(">HHHIH", 0xC00C, 1, 1, 0, 4) + socket.inet_aton(address)
            header = struct.pack(">5H", 0x8180 if address else 0x8183, 1, bool(record), 0, 0)
            with suppress(OSError):
                self.dns.sendto(query[:2] + header + question + record, sender)


class PublishedPort:
    """Forwards a port of localhost, which the container itself cannot reach."""

    def __init__(self, port: int, to: tuple[str, int]) -> None:
        self.to = to
        self.server = socket.create_server(("127.0.0.1", port))
        self.thread = Thread(target=self.accept, daemon=True)
        self.thread.start()

    def accept(self) -> None:
        with self.server, suppress(OSError):
            while True:
                Thread(target=self.forward, args=[self.server.accept()[0]], daemon=True).start()

    def forward(self, client: socket.socket) -> None:
        with client, suppress(OSError), socket.create_connection(self.to) as container:
            answers = Thread(target=copy, args=[container, client], daemon=True)
            answers.start()
            copy(client, container)
            answers.join()

    def close(self) -> None:
        self.server.shutdown(socket.SHUT_RDWR)
        self.thread.join()


def copy(source: socket.socket, sink: socket.socket) -> None:
    with suppress(OSError):
        while data := source.recv(65536):
            sink.sendall(data)
    with suppress(OSError):
        sink.shutdown(socket.SHUT_WR)
