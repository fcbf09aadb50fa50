"""Tests of which ports of a service can be forwarded to a user's machine."""

from __future__ import annotations

from services.forwarding import rules

POINTS = [
    {"name": "sql", "host": "db.shop.svc", "port": 5432, "scope": "inside", "protocol": "tcp", "service": "db"},
    {"name": "dns", "host": "db.shop.svc", "port": 53, "scope": "inside", "protocol": "udp", "service": "db"},
    {"name": "sql", "host": "203.0.113.9", "port": 5432, "scope": "outside", "protocol": "tcp", "service": "db"},
]


def test_each_address_inside_the_cluster_is_a_port():
    [port] = rules.ports({}, POINTS, {})
    assert (port.endpoint, port.service, port.local_port, port.is_fixed) == ("sql", "db", 5432, False)
    assert rules.choose([port], "", None) == rules.choose([port], "sql", None) == port
    assert rules.choose([port], "dns", None) is None and rules.choose([port], "sql", 1) is None


def test_nodes_that_name_each_other_have_a_port_each():
    definition = {"endpoints": [{"name": "sql", "forward": {"port": 19092, "nodes": "replicas"}}]}
    found = rules.ports(definition, POINTS, {"replicas": 3})
    assert [(port.node, port.local_port, port.pod_port) for port in found] == [
        (0, 19092, 19092), (1, 19093, 19092), (2, 19094, 19092),
    ]  # fmt: skip
    assert all(port.is_fixed for port in found)
    assert rules.choose(found, "sql", 2) == found[2]


def test_clients_are_those_that_fit_the_values():
    one = {"name": "psql", "install": "Install it.", "environment": {"PGPORT": "{port}"}}
    other = {"name": "cqlsh", "install": "Install it.", "when": {"path": "on", "equals": True}}
    found = rules.clients({"clients": [one, other]}, {"on": False})
    assert [client["name"] for client in found] == ["psql"] and found[0]["environment"] == {"PGPORT": "{port}"}
