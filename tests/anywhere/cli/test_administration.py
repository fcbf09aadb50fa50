"""Tests of the commands for tokens, roles, the audit trail, channels, support, values and any request."""

from __future__ import annotations

import copy
import json

import pytest

from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")

BOB = {"email": "bob@administration.example", "role": "member", "password": "a good first secret"}


@pytest.fixture(scope="module")
def orders(aw: CommandLine) -> str:
    aw.run(
        "install",
        "postgresql",
        "orders",
        "--set",
        "auth.password=marked-password-1",
        "--set",
        "auth.database=shop",
        "--wait",
    )
    return "orders"


def test_a_token_works_until_it_is_revoked(aw: CommandLine):
    robot = copy.copy(aw)
    token = aw.run("tokens", "create", "robot", "--days", "2").strip()
    robot.env = {**aw.env, "ANYWHERE_SERVER": aw.portal.address, "ANYWHERE_TOKEN": token}
    assert robot.json("clusters", "list", "--org", "administration")[0]["name"] == "try"
    assert "robot" in aw.run("tokens", "list")
    aw.run("tokens", "revoke", "robot")
    robot.run("account", code=4)
    aw.run("tokens", "revoke", "robot", code=3)


def test_roles_are_changed_and_the_audit_trail_says_so(aw: CommandLine):
    added = aw.json("api", "post", "/api/v1/organizations/{org}/members/", "--input", "-", stdin=json.dumps(BOB))
    assert added["role"] == "member"
    assert aw.json("organizations", "role", BOB["email"], "viewer")["role"] == "viewer"
    assert [one["subject"]["name"] for one in aw.json("audit", "--action", "member.change_role")] == [BOB["email"]]
    aw.run("projects", "create", "shop", "--cluster", "try")
    aw.run("organizations", "limit", BOB["email"], "shop/production")
    aw.run("organizations", "invite", "new@example.com", "--limit", "shop/production")
    assert aw.run("organizations", "people").count("shop/production") == 2
    assert aw.json("organizations", "limit", BOB["email"], "none")["limit"] is None
    aw.run("projects", "sample", "--remove", code=3)
    aw.run("organizations", "remove", BOB["email"])
    assert BOB["email"] not in aw.run("organizations", "people")
    assert "member.change_role" in aw.run("audit")


def test_any_request_reads_all_pages_other_media_and_problems(aw: CommandLine):
    assert (
        aw.json("api", "GET", "catalog/packages/?limit=2", "--paginate")
        == aw.json("api", "GET", "catalog/packages/")["results"]
    )
    assert "," in aw.run("api", "GET", "organizations/{org}/usage/export/").splitlines()[0]
    assert aw.json("api", "GET", "organizations/nobody/", code=3)["error"]["code"] == "not_found"
    aw.run("api", "PATCH", "organizations/{org}/", "--input", "-", "--if-match", '"old"', stdin="name: Other", code=4)
    aw.run("api", "PATCH", "organizations/{org}/", "--input", "-", stdin="name: [", code=2)


def test_a_channel_is_added_tested_and_removed(aw: CommandLine):
    closed = f"url: http://127.0.0.1:{aw.portal.port + 9}/hook"
    made = aw.json("alerts", "channels", "add", "Hook", "--kind", "webhook", "--settings", "-", stdin=closed)
    assert made["settings"]["secret"].startswith("whsec_")
    assert [one["name"] for one in aw.json("alerts", "channels")] == ["Hook"]
    assert aw.json("alerts", "channels", "test", "Hook", code=1)["delivered"] is False
    aw.run("alerts", "channels", "remove", "Hook")
    assert aw.json("alerts", "channels") == []


def test_a_dry_run_says_whether_an_install_fits(aw: CommandLine):
    assert aw.json("install", "valkey", "cache", "--dry-run")["verdict"] != "no"
    refused = aw.run("install", "valkey", "cache", "--set", "persistence.storageClass=missing", "--dry-run", code=4)
    assert "does not fit on try" in refused
    assert "cache" not in aw.run("services", "list")


@pytest.mark.parametrize(
    ("given", "reason"),
    [
        (("valkey", "1st"), "Begin with a letter."),
        (("valkey", "cache", "--namespace", "kube-system"), "kube-system is a system namespace."),
        (("monitoring", "watch", "--namespace", "watch"), "Monitoring works only in the namespace monitoring"),
    ],
)
def test_a_dry_run_refuses_the_names_that_an_install_refuses(aw: CommandLine, given: tuple[str, ...], reason: str):
    assert reason in json.dumps(aw.json("install", *given, code=4)["error"])
    assert reason in aw.run("install", *given, "--dry-run", code=4)


def test_a_dry_run_checks_monitoring_in_its_own_namespace(aw: CommandLine):
    assert aw.json("install", "monitoring", "watch", "--dry-run")["verdict"] != "no"


def test_values_are_printed_without_secrets(aw: CommandLine, orders: str):
    own, merged = aw.run("services", "values", orders), aw.run("services", "values", orders, "--all")
    assert "database: shop" in own and "replicas" in merged
    assert "marked-password-1" not in own + merged


def test_a_request_for_support_is_written_to_and_ended(aw: CommandLine, orders: str):
    aw.run("support", "show", orders, code=3)
    aw.run("support", "ask", orders, "It is slow.", "--hours", "2")
    aw.run("support", "write", orders, "Since noon.")
    assert [one["text"] for one in aw.json("support", "show", orders)["messages"]] == ["It is slow.", "Since noon."]
    assert len(aw.json("audit", "--action", "service.support_message")) == 1
    aw.run("support", "end", orders)
    assert "ended" in aw.run("support", "show", orders)


def test_follow_without_a_channel_changes_nothing(aw: CommandLine, orders: str):
    before = aw.json("audit")
    assert aw.run("services", "follow", orders) == "orders follows the newest version.\n"
    assert aw.json("audit") == before
