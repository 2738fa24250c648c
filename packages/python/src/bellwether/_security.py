"""TLS and SASL: the broker's arguments, and the matching settings of clients."""

from __future__ import annotations

import atexit
import base64
import json
import os
import shutil
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any

from ._errors import BellwetherError
from ._process import Listener
from ._types import Client

_OAUTHBEARER = "OAUTHBEARER"
_TOKEN_SECONDS = 3600
# Where each client has its AbstractTokenProvider, from newer versions to older ones.
_TOKEN_MODULES = {"kafka-python": ["kafka.net.sasl.oauth", "kafka.sasl.oauth"], "aiokafka": ["aiokafka.abc"]}


class Users(dict[str, str]):
    """Passwords by user name. It prints only the names, because pytest shows the arguments of each call."""

    def __init__(self, users: Mapping[str, str] | None) -> None:
        __tracebackhide__ = True
        if not isinstance(users or {}, Mapping):
            raise TypeError("users must map names to passwords")
        super().__init__(users or {})
        if any(":" in name for name in self):
            raise ValueError("a user's name cannot contain a colon")

    def __repr__(self) -> str:
        return f"<users {', '.join(self)}>"


class Security:
    """What a broker demands of its clients. It owns the temporary directory of the certificates, if there is one."""

    def __init__(self, tls: bool | str | os.PathLike[str], sasl: str | None, users: Users) -> None:
        self._sasl = sasl
        self._users = users
        self._mechanism = (sasl or "").partition(",")[0].upper()
        self._owner: int | None = None
        self.certificates: Path | None = None
        if tls is True:
            self.certificates, self._owner = Path(tempfile.mkdtemp(prefix="bellwether-")), os.getpid()
            atexit.register(self.close)
        elif tls:
            self.certificates = Path(tls).absolute()

    def arguments(self, is_proxy: bool) -> list[str]:
        args = [f"--test-certificates={self.certificates}"] if self.certificates else []
        # A proxy passes logins on to its cluster.
        if not is_proxy:
            args += [f"--sasl={self._sasl}"] if self._sasl else []
            args += [f"--user={name}:{password}" for name, password in self._users.items()]
        return args

    def close(self) -> None:
        if self.certificates and self._owner == os.getpid():
            atexit.unregister(self.close)
            shutil.rmtree(self.certificates, ignore_errors=True)

    def choose_address(self, listeners: Sequence[Listener]) -> str:
        """The address of the first listener whose protocol fits the clients' settings."""
        protocol = self._protocol or "PLAINTEXT"
        for listener in listeners:
            if listener.protocol == protocol:
                return listener.address
        found = ", ".join(f"{listener.name} has {listener.protocol}" for listener in listeners)
        raise BellwetherError(f"the options tls and sasl imply {protocol}, but no listener has that protocol: {found}")

    def client_config(self, address: str, client: Client, user: str | None) -> dict[str, Any]:
        if client == "confluent-kafka":
            return {"bootstrap.servers": address, **self._for_librdkafka(user)}
        if client in _TOKEN_MODULES:
            return {"bootstrap_servers": address, **self._as_keywords(client, user)}
        raise ValueError(f"unknown client {client!r}: expected confluent-kafka, kafka-python or aiokafka")

    def _for_librdkafka(self, user: str | None) -> dict[str, object]:
        config: dict[str, object] = {"security.protocol": self._protocol} if self._protocol else {}
        if self.certificates:
            config["ssl.ca.location"] = str(self.certificates / "ca.pem")
        if self._mechanism:
            config["sasl.mechanism"], name = self._mechanism, self._name(user)
            if self._mechanism == _OAUTHBEARER:
                config["enable.sasl.oauthbearer.unsecure.jwt"] = True
                config["sasl.oauthbearer.config"] = f"principal={name}"
            else:
                config["sasl.username"], config["sasl.password"] = name, self._users[name]
        return config

    def _as_keywords(self, client: Client, user: str | None) -> dict[str, object]:
        config: dict[str, object] = {"security_protocol": self._protocol} if self._protocol else {}
        if self.certificates:
            # This import takes longer than a broker's start, and most tests never need it.
            import ssl

            config["ssl_context"] = ssl.create_default_context(cafile=self.certificates / "ca.pem")
        if self._mechanism:
            config["sasl_mechanism"], name = self._mechanism, self._name(user)
            if self._mechanism == _OAUTHBEARER:
                config["sasl_oauth_token_provider"] = _token_provider(client, name)
            else:
                config["sasl_plain_username"], config["sasl_plain_password"] = name, self._users[name]
        return config

    @property
    def _protocol(self) -> str | None:
        if self._mechanism:
            return "SASL_SSL" if self.certificates else "SASL_PLAINTEXT"
        return "SSL" if self.certificates else None

    def _name(self, user: str | None) -> str:
        name = next(iter(self._users), "client") if user is None else user
        # An unsigned token can name anybody.
        if name not in self._users and self._mechanism != _OAUTHBEARER:
            raise BellwetherError(f"the option users has no user {name!r}" if user else "the option users is empty")
        return name


def _token_provider(client: Client, name: str) -> object:
    def token(_: object) -> str:
        now = int(time.time())
        parts = [{"alg": "none"}, {"sub": name, "iat": now, "exp": now + _TOKEN_SECONDS}]
        return "".join(base64.urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") + "." for part in parts)

    async def token_async(provider: object) -> str:
        return token(provider)

    # The clients demand a subclass of their own class, and this package depends on neither of them.
    bases: list[type] = []
    for module in _TOKEN_MODULES[client]:
        with suppress(ImportError):
            bases.append(import_module(module).AbstractTokenProvider)
    return type("UnsignedTokens", tuple(bases[:1]), {"token": token_async if client == "aiokafka" else token})()
