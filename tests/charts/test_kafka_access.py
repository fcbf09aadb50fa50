"""What Kafka's chart renders for users, rotations and public addresses."""

import hashlib
from base64 import b64decode

import pytest

from tests.charts.chart import of_kind, only

pytestmark = pytest.mark.ci
SEED = "s" * 32


@pytest.fixture
def render(packed, write_values):
    def objects(mechanism="PLAIN", **values):
        return packed("kafka").render(write_values({"auth": {"seed": SEED, "mechanism": mechanism}, **values}))

    return objects


def variables(workload):
    return {entry["name"]: entry.get("value") for entry in workload["spec"]["template"]["spec"]["containers"][0]["env"]}


def test_a_user_of_an_earlier_chart_keeps_its_password_and_gains_nothing(render):
    objects = render(users=[{"name": "audit", "topics": ["orders"], "may": ["read"]}])
    (binding,) = (secret for secret in of_kind(objects, "Secret") if secret["metadata"]["name"].endswith("-audit"))
    derived = hashlib.sha256(f"{binding['metadata']['namespace']}/shop/user-audit/{SEED}".encode()).hexdigest()[:24]
    assert b64decode(binding["data"]["password"]).decode() == derived
    declared = variables(only(objects, "Job"))["DECLARATIONS"].splitlines()
    assert declared[1:] == ["user audit", "allow audit topic orders read"]


@pytest.mark.parametrize(
    ("mechanism", "user", "restarts"),
    [("PLAIN", "app", True), ("PLAIN", "web", False), ("SCRAM-SHA-512", "app", False)],
)
def test_only_the_rotation_of_a_plain_password_restarts_the_brokers(render, mechanism, user, restarts):
    rotating = render(mechanism, users=[{"name": "web"}], logins={user: {"other": "opening"}})
    assert (only(rotating, "StatefulSet") != only(render(mechanism), "StatefulSet")) == restarts


def test_each_broker_needs_a_public_address_of_its_own_service(render, packed, write_values):
    def public(namespace, *ordinals):
        addresses = [{"service": f"{namespace}/shop-public-{n}", "host": f"203.0.113.{n}"} for n in ordinals]
        service = {"type": "LoadBalancer", "addresses": addresses}
        return {"replicas": 3, "tls": {"enabled": True, "required": True}, "service": service}

    copy = only(render(**public("original", 0, 1, 2)), "StatefulSet")
    assert "PUBLIC_HOSTS" not in variables(copy)
    own = copy["metadata"]["namespace"]
    brokers = only(render(**public(own, 2, 0, 1)), "StatefulSet")
    assert variables(brokers)["PUBLIC_HOSTS"] == "203.0.113.0 203.0.113.1 203.0.113.2"
    assert "Only 1 of 3 brokers" in packed("kafka").template(write_values(public(own, 0))).stderr
