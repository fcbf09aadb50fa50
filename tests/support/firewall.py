"""Networks behind one-way firewalls. They are network namespaces, so creating them requires root."""

from __future__ import annotations

import secrets
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

DIAL = """
import socket, sys
with socket.socket() as client:
    client.settimeout(3)
    print(client.connect_ex((sys.argv[1], int(sys.argv[2]))))
"""


@dataclass(frozen=True)
class Inside:
    """A network namespace: the address of its server, and how to run a program in it."""

    address: str
    name: str

    @property
    def enter(self) -> tuple[str, ...]:
        """Return the prefix that runs a command in the network."""
        return ("ip", "netns", "exec", self.name)

    def processes(self) -> set[int]:
        """Return the ids of the processes in the network."""
        return {int(pid) for pid in _run("ip", "netns", "pids", self.name).split()}

    def reaches(self, host: str, port: int) -> bool:
        """Return whether a program in the network gets a connection to an address."""
        return int(_run(*self.enter, sys.executable, "-c", DIAL, host, str(port))) == 0


@contextmanager
def firewall(host: str, port: int) -> Iterator[Inside]:
    """Yield a network in which a server has its own address; that address is unreachable from the host.

    Outbound connections are allowed.
    """
    with _network(
        "-A INPUT -i eth0 -m conntrack --ctstate ESTABLISHED -j ACCEPT",
        "-A INPUT -i eth0 -j DROP",
        f"-t nat -A OUTPUT -d {{address}} -p tcp --dport {port} -j DNAT --to {host}:{port}",
    ) as inside:
        yield inside


@contextmanager
def without_a_way_out() -> Iterator[Inside]:
    """Yield a network that accepts connections from the host and drops all outbound connections."""
    with _network(
        "-A OUTPUT -o eth0 -m conntrack --ctstate ESTABLISHED -j ACCEPT",
        "-A OUTPUT -o eth0 -j DROP",
    ) as inside:
        yield inside


@contextmanager
def _network(*rules: str) -> Iterator[Inside]:
    """Yield a network with these iptables rules, in which {address} stands for the network's own address."""
    name, net = f"inside-{secrets.token_hex(2)}", _free_net()
    inside = Inside(f"{net}.2", name)
    _run("ip", "netns", "add", name)
    try:
        _run("ip", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name)
        _run("ip", "addr", "add", f"{net}.1/30", "dev", name)
        _run("ip", "link", "set", name, "up")
        for command in (
            "ip link set lo up",
            f"ip addr add {inside.address}/30 dev eth0",
            "ip link set eth0 up",
            f"ip route add default via {net}.1",
            *(f"iptables {rule.format(address=inside.address)}" for rule in rules),
        ):
            _run(*inside.enter, *command.split())
        yield inside
    finally:
        _run("ip", "netns", "delete", name)  # this also deletes both ends of the veth pair


def _free_net() -> str:
    """Return the first three octets of a subnet that no local interface uses."""
    used = _run("ip", "-4", "addr")
    return secrets.choice([f"10.250.{number}" for number in range(256) if f"10.250.{number}." not in used])


def _run(*command: str) -> str:
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{' '.join(command)}: {done.stderr}"
    return done.stdout
