"""Checks that this process is in namespaces of its own, with no way out. Only then may an engine start."""

import json
import os
import subprocess


def ip(*arguments):
    return json.loads(subprocess.check_output(["ip", "-json", *arguments]) or "[]")


def ways_out():
    """Describes each link to the outside. Reads only the kernel's tables, and sends nothing."""
    outside = os.environ.get("IMAGE_OUTSIDE", "").split()
    own = [os.readlink(f"/proc/self/ns/{kind}") for kind in ("net", "mnt", "pid")]
    found = [f"the namespace {name} is not new" for name in own if name in outside or not outside]
    # Some kernels give each namespace tunnels such as sit0. They are down, and have no peer.
    links = [link for link in ip("link") if link["ifname"] != "lo"]
    found += [f"the interface {link['ifname']}" for link in links if "UP" in link["flags"] or "link_netnsid" in link]
    routes = [route for family in ("-4", "-6") for route in ip(family, "route", "show", "table", "all")]
    return found + [f"a route to {route['dst']}" for route in routes if route.get("dev") != "lo"]
