"""The check that keeps an engine from starting where it could reach anything. It is tried in further namespaces."""

import os
import sys
from pathlib import Path

import pytest

from engine import run

ROUTE = "ip link add out type bridge && ip link set out up && ip route add default dev out"


@pytest.mark.parametrize(
    ("namespaces", "set_up", "expected"),
    [
        ("--net --mount --pid", "true", "[]"),
        ("--net --mount --pid", ROUTE, "'the interface out', 'a route to default'"),
        ("--net --mount", "true", "the namespace pid:"),
    ],
)
def test_a_shared_namespace_and_a_route_are_ways_out(namespaces, set_up, expected):
    outside = " ".join(os.readlink(f"/proc/self/ns/{kind}") for kind in ("net", "mnt", "pid"))
    script = f"{set_up} && {sys.executable} -c 'import isolation; print(isolation.ways_out())'"
    options = {"cwd": Path(__file__).parent, "env": os.environ | {"IMAGE_OUTSIDE": outside}}
    assert expected in run("unshare", *namespaces.split(), "--fork", "sh", "-c", script, **options).stdout
