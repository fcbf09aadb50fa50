"""The commands for projects, environments and previews, and how a command finds its environment."""

from __future__ import annotations

import copy
import hashlib
import hmac
import json
import socket
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from tests.support import forked
from tests.support.command_line import CommandLine

pytestmark = pytest.mark.release("commands")

COMMIT = "3f2a9c1" + "0" * 33


@pytest.fixture(scope="module", autouse=True)
def shop(aw: CommandLine) -> None:
    """Create shop/production with an app and its cache, and its copy shop/staging."""
    aw.run("projects", "create", "shop")
    aw.run("install", "valkey", "cache", "--project", "shop", "--plan", "standard", "--wait")
    aw.run("deploy", "web", "--image", "shop:1", "--bind", "cache", "--project", "shop", "--wait")
    aw.run("environments", "copy", "shop", "staging", "--wait")


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    monkeypatch.chdir(tmp_path)
    return tmp_path


def run(aw: CommandLine, line: str, **variables: str) -> forked.Done:
    return forked.run(line.split(), aw.env | variables, "", 240)


def namespace_of(aw: CommandLine, options: str = "", **variables: str) -> str:
    done = run(aw, f"services show web --json {options}", **variables)
    assert done.returncode == 0, done.stdout
    return str(json.loads(done.stdout)["namespace"])


def test_a_name_of_two_environments_is_refused_with_the_options_that_choose(aw: CommandLine):
    for command in (("logs", "web"), ("backups", "list", "web"), ("deploy", "web", "--image", "shop:2")):
        detail = aw.json(*command, code=2)["error"]["detail"]
        assert "--environment shop/staging" in detail and "--environment shop/production" in detail
    assert namespace_of(aw, "--project shop") == "shop"
    assert namespace_of(aw, "--project shop --environment staging") == "shop-staging"
    assert namespace_of(aw, ANYWHERE_PROJECT="shop", ANYWHERE_ENVIRONMENT="staging") == "shop-staging"
    assert namespace_of(aw, "--environment production", ANYWHERE_ENVIRONMENT="shop/staging") == "shop"
    assert "Environment    shop/staging" in aw.run("services", "show", "web", "--environment", "shop/staging")
    operations = aw.json("operations", "list", "--service", "web", "--environment", "shop/staging")
    assert len({one["subject"]["id"] for one in operations}) == 1


@pytest.mark.parametrize(
    ("line", "code"),
    [
        ("logs web --environment staging", 2),
        ("logs web --environment shop/staging --namespace shop", 2),
        ("logs web --environment shop/nowhere", 3),
        ("logs web --project nothing", 3),
        ("alerts mute --everything --environment shop/staging", 2),
        ("clusters list --project shop", 2),
        ("environments copy shop x --data --scrub cache", 2),
        ("environments remove shop/staging", 4),
        ("environments remove shop/staging --confirm production", 4),
        ("environments show", 2),
        ("previews allow shop 9 --commit 3f2a9c1", 3),
    ],
)
def test_what_names_no_single_place_is_refused(aw: CommandLine, line: str, code: int):
    aw.run(*line.split(), code=code)


def test_a_link_holds_below_its_folder_and_yields_to_options(aw: CommandLine, folder: Path, monkeypatch: Any):
    production = aw.json("services", "show", "web", "--project", "shop")["id"]
    aw.run("link", "shop/staging")
    assert list(folder.iterdir()) == []
    (folder / "src").mkdir()
    monkeypatch.chdir(folder / "src")
    assert aw.json("link")["folder"] == str(folder)
    assert namespace_of(aw) == namespace_of(aw, "--cluster try") == namespace_of(aw, "--project shop") == "shop-staging"
    assert namespace_of(aw, "--environment production") == namespace_of(aw, "--namespace shop") == "shop"
    assert namespace_of(aw, ANYWHERE_ENVIRONMENT="production") == "shop"
    assert aw.json("services", "show", production)["namespace"] == "shop"
    assert {one["namespace"] for one in aw.json("services", "list")} == {"shop-staging"}
    assert {one["namespace"] for one in aw.json("services", "list", "--all")} >= {"shop", "shop-staging"}
    assert aw.json("environments", "show", "production")["namespace"] == "shop"

    assert "In shop/staging" in run(aw, "env set web COLOUR=red --wait").stderr
    assert "COLOUR" in aw.run("env", "list", "web")
    assert "COLOUR" not in aw.run("env", "list", "web", "--environment", "production")
    elsewhere = run(aw, "install valkey apart --namespace apart --wait")
    assert "Not in shop/staging" in elsewhere.stderr
    assert "try/apart" in aw.json("uninstall", "apart", code=3)["error"]["detail"]
    aw.run("uninstall", "apart", "--namespace", "apart", "--wait")

    aw.run("unlink")
    aw.run("services", "show", "web", code=2)


def test_a_link_of_another_organization_or_a_lost_environment_is_never_passed_over(aw: CommandLine):
    aw.run("environments", "create", "shop/brief")
    aw.run("link", "shop/brief")
    other = aw.json("organizations", "create", "neighbours")["slug"]
    refused = run(aw, "services list", ANYWHERE_ORGANIZATION=other)
    assert (refused.returncode, "anywhere unlink" in refused.stderr) == (2, True)
    assert aw.json("services", "list", "--org", other) == []
    aw.run("environments", "delete", "brief")
    assert "anywhere unlink" in aw.json("install", "valkey", "lost", code=3)["error"]["detail"]


def test_a_copy_is_planned_promoted_and_removed(aw: CommandLine):
    plan = aw.json("environments", "copy", "shop/production", "trial", "--share", "cache", "--dry-run")
    assert ([one["name"] for one in plan["services"]], plan["operation"]) == (["web"], None)
    assert "standard → small" in aw.run("environments", "copy", "shop", "trial", "--wait")
    aw.run("deploy", "web", "--image", "shop:2", "--bind", "cache", "--environment", "shop/trial", "--wait")
    shown = {one["name"]: one for one in aw.json("environments", "show", "shop/trial")["services"]}
    assert shown["web"]["bound_to"] == [shown["cache"]["id"]] and not shown["cache"]["is_outside"]

    promote = ("environments", "promote", "shop/trial", "--to", "staging")
    assert "shop:1 → " in aw.run(*promote, "--dry-run")
    assert aw.json(*promote, "--wait")["state"] == "succeeded"
    assert aw.json("services", "values", "web", "--environment", "shop/staging")["values"]["image"]["tag"] == "2"
    assert aw.json(*promote)["operation"] is None

    assert "cache, web" in aw.json("environments", "remove", "shop/trial", code=4)["error"]["detail"]
    aw.run("environments", "remove", "shop/trial", "--confirm", "trial", "--wait")
    assert "trial" not in aw.run("environments", "list", "shop")
    assert aw.json("services", "list", "--namespace", "shop-trial") == []


def test_a_copy_takes_variables_of_its_own_or_holds_its_workers_back(aw: CommandLine, folder: Path):
    values = {"image": {"repository": "till", "tag": "1"}, "secrets": {"PAY": "live-key", "SMS": "live-sms"}}
    values["workers"] = [{"name": "charge", "replicas": 1, "command": "work"}]
    (folder / "values.yaml").write_text(json.dumps(values))
    (folder / "test.env").write_text("SMS=test-sms\n")
    aw.run("projects", "create", "till")
    aw.run("install", "webapp", "web", "--values", "values.yaml", "--project", "till", "--wait")
    own = ("--env", "web/MODE=a/b=c", "--secrets-file", "test.env")
    plan = aw.run("environments", "copy", "till", "own", *own, "--secret", "PAY", "--wait", stdin="test-key\n")
    assert "its own MODE, PAY, SMS" in plan and "test-" not in plan and "Paused until" not in plan
    assert {"name": "MODE", "value": "a/b=c", "is_secret": False} in aw.json(
        "env", "list", "web", "--environment", "till/own"
    )
    assert "typed" not in aw.run("environments", "copy", "till", "x", "--secret", "PAY=typed", code=2)

    assert "accept-credentials till/held" in aw.run("environments", "copy", "till", "held", *own, "--wait")
    assert "has paused the worker charge: it has its source's PAY." in aw.run("environments", "show", "till/held")
    aw.run("environments", "accept-credentials", "till/held", "--wait")
    assert aw.json("environments", "show", "till/held")["held"] == []


def test_an_offered_project_is_created_by_the_printed_command_and_deleted_without_its_services(aw: CommandLine):
    aw.run("install", "valkey", "notes", "--namespace", "blog", "--wait")
    aw.run("deploy", "blog", "--image", "blog:1", "--bind", "notes", "--domain", "blog.example.org", "--wait")
    assert "://blog.example.org" in aw.run("services", "show", "blog")
    aw.run(*aw.run("projects", "list").splitlines()[-1].split()[1:])
    assert aw.json("projects", "show", "blog")["environments"][0]["service_count"] == 2
    aw.run("clusters", "add", "west", "--practice")
    assert aw.json("environments", "set-cluster", "blog", "west")["service_count"] == 0
    aw.run("projects", "delete", "blog")
    aw.run("clusters", "remove", "west")
    assert len(aw.json("services", "list", "--namespace", "blog")) == 2


def test_status_shows_a_project_and_tells_a_member_of_all(aw: CommandLine, folder: Path):
    aw.wait_for(lambda: aw.json("status", "shop", code=None)["verdict"] == "healthy")
    shown = aw.run("status", "--project", "shop")
    assert shown.startswith("shop/production") and "Other environments: staging" in shown
    assert "processes" in aw.json("status", code=None)

    member = copy.copy(aw)
    member.env = {**aw.env, "ANYWHERE_CONFIG": str(folder / "member.json")}
    link = aw.json("organizations", "invite", "mia@example.com")["link"]
    member.run("organizations", "join", stdin=f"{link}\nher own password\n")
    account = ("--server", aw.portal.address, "--email", "mia@example.com")
    member.run("login", *account, "--password-stdin", stdin="her own password")
    assert "shop" in [one["name"] for one in member.json("status")]
    member.run("admin", "status", code=4)

    aw.run("projects", "create", "ill")
    aw.run("install", "valkey", "broken", "--project", "ill", "--set", "image.tag=missing", "--wait", code=1)
    aw.wait_for(lambda: "broken" in (done := run(aw, "status ill")).stdout and done.returncode == 1)


@pytest.fixture
def git_host() -> Iterator[str]:
    """Return the address of a port that is ours and refuses connections. A practice cluster clones nothing."""
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))
        yield f"https://127.0.0.1:{held.getsockname()[1]}"


def open_request_from_fork(webhook: dict[str, Any]) -> None:
    request = {"number": 12, "title": "Red", "state": "open", "head": {"sha": COMMIT, "repo": {"id": 2}}}
    event = {"repository": {"full_name": "acme/site"}, "pull_request": request | {"base": {"repo": {"id": 1}}}}
    body = json.dumps(event).encode()
    signature = hmac.new(webhook["secret"].encode(), body, hashlib.sha256).hexdigest()
    headers = {"X-Hub-Signature-256": f"sha256={signature}", "Content-Type": "application/json"}
    httpx.post(webhook["webhook_url"], content=body, headers=headers).raise_for_status()


def test_previews_keep_the_settings_that_are_not_named_and_a_fork_waits(aw: CommandLine, git_host: str):
    aw.run("projects", "create", "site")
    aw.run("install", "registry", "images", "--wait")
    aw.run("install", "valkey", "sessions", "--project", "site", "--wait")
    aw.run("deploy", "front", "--git", f"{git_host}/acme/site", "--project", "site", "--wait")
    first = aw.json("previews", "on", "site", "--limit", "2", "--share", "sessions", "--token-stdin", stdin="t0ken\n")
    second = aw.json("previews", "on", "site", "--hours", "5", "--no-secrets")
    assert (second["limit"], second["hours"], second["has_token"]) == (2, 5, True)
    assert second["options"] == first["options"] | {"share": ["sessions"], "secrets": False}
    shown = aw.run("previews", "on", "site", "--share", "")
    aw.run(
        "previews", "on", "site", "--env", "A=1", "--env", "B=2", "--secret", "PAY", "--fork-variable", "B", stdin="pk"
    )
    third = aw.json("previews", "on", "site", "--unset", "A")
    assert third["variables"] == [{"name": "B", "value": "2"}, {"name": "PAY", "value": None}]
    assert third["fork_variables"] == ["B"]
    assert first["secret"] in shown and first["webhook_url"] in shown and "sessions" not in shown

    open_request_from_fork(first)
    command = aw.run("status", "site", code=None).partition("then run: anywhere ")[2].splitlines()[0]
    assert aw.json(*command.split())["has_secrets"] is False
    aw.wait_for(lambda: aw.json("previews", "list", "site")[0]["state"] == "ready", 120)
    off = aw.json("previews", "off", "site")
    assert (off["enabled"], off["limit"], off["options"]["secrets"]) == (False, 2, False)
    aw.wait_for(lambda: aw.json("previews", "list", "site") == [], 120)
