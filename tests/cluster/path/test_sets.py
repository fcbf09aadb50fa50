"""A CI job applies ten services to a real and a practice cluster, twice, then prunes a database and gets it back."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.support.command_line import CommandLine
from tests.support.issuer import running_issuer

pytestmark = [pytest.mark.cluster, pytest.mark.release("lifecycle")]
APP = {
    "image": {"repository": "library/python", "tag": "3.13-slim"},
    "command": "python -m http.server $PORT",
    "terminationGracePeriodSeconds": 10,
    "secrets": {"STRIPE_KEY": {"$env": "STRIPE_KEY"}},
}
SERVICES: list[dict[str, Any]] = [
    {"kind": "App", "name": "web", "bindings": {"database": "orders", "cache": "cache"}, "values": APP},
    {"kind": "App", "name": "admin", "after": ["cache"], "values": APP},
    {"name": "orders", "package": "postgresql", "policies": [{"kind": "disk", "limit": "50Gi"}]},
    {"name": "cache", "package": "valkey", "policies": [{"kind": "updates", "level": "patch"}]},
    {"name": "queue", "package": "valkey", "labels": {"team": "shop"}},
]


def write(folder: Path, cluster: str, services: list[dict[str, Any]], **options: Any) -> None:
    common = {"apiVersion": "anywhere/v1", "kind": "Service", "plan": "small", "cluster": cluster}
    (folder / f"{cluster}.yaml").write_text(yaml.safe_dump_all(common | one for one in services), **options)


@pytest.fixture
def job(aw: CommandLine, name: str, tmp_path: Path) -> CommandLine:
    """Return the command line of a CI run that has signed in by OpenID Connect, for 15 minutes."""
    run = CommandLine(aw.portal, tmp_path)
    run.run("logout")
    aw.run("service-accounts", "create", name)
    with running_issuer() as issuer:
        workflow = "--repository", "42", "--workflow", ".github/workflows/release.yml", "--issuer", issuer.address
        aw.run("service-accounts", "trust", name, *workflow, "--scope", "deploy")
        identity = issuer.token(aw.portal.address, ref="refs/heads/main")
        run.env |= {"ANYWHERE_ID_TOKEN": identity, "STRIPE_KEY": "sk-of-the-job"}
        run.run("login", "--server", aw.portal.address, "--service-account", f"home/{name}")
    return run


@pytest.fixture
def _trial(aw: CommandLine) -> Iterator[None]:
    aw.run("clusters", "add", "trial", "--practice")
    yield
    aw.run("clusters", "remove", "trial", "--forget")


@pytest.mark.usefixtures("_trial")
def test_a_job_applies_ten_services_to_two_clusters_twice_and_cannot_reveal(
    aw: CommandLine, job: CommandLine, kubectl: Callable[..., str], name: str, tmp_path: Path
) -> None:
    def revisions() -> list[str]:
        return kubectl("-n", name, "get", "secrets", "-l", "owner=helm", "-o", "name").split()

    def variable(key: str) -> str:
        return kubectl("-n", name, "exec", "deploy/web", "--", "printenv", key).strip()

    def query(url: str, sql: str) -> str:
        return kubectl("-n", name, "exec", "orders-0", "--", "psql", url, "-tAc", sql).strip()

    (tmp_path / "set.yaml").write_text(f"apiVersion: anywhere/v1\nkind: Set\nname: {name}\nnamespace: {name}\n")
    write(tmp_path, "real", SERVICES)
    write(tmp_path, "trial", SERVICES, encoding="utf-16", newline="\r\n")
    files = "-f", str(tmp_path), "--prune"
    assert "10 to install." in job.run("diff", *files, code=6)
    assert "sk-of-the-job" not in job.run("apply", *files, "--wait")
    installed = revisions()
    # The second revision of the database adds the login of the app that is bound to it.
    expected = ["admin.v1", "cache.v1", "orders.v1", "orders.v2", "queue.v1", "web.v1"]
    assert installed == [f"secret/sh.helm.release.v1.{revision}" for revision in expected]
    assert job.run("diff", *files) == job.run("apply", *files, "--wait") == "10 unchanged.\n"
    assert (revisions(), variable("STRIPE_KEY")) == (installed, "sk-of-the-job")
    place = "--cluster", "real", "--namespace", name
    assert job.json("connect", "orders", *place, "--show", code=4)["error"]["status"] == 403
    exported = "".join(job.run("services", "export", one["name"], *place, "--to", "anywhere") for one in SERVICES)
    assert "5 unchanged." in job.run("diff", "-f", "-", "--name", name, stdin=exported)

    url = b64decode(kubectl("-n", name, "get", "secret", "orders-binding", "-o", "jsonpath={.data.uri}")).decode()
    query(variable("DATABASE_URL"), "create table kept as select 42")
    write(tmp_path, "real", SERVICES[3:])
    job.run("apply", *files, "--wait")
    assert len(revisions()) == 2
    write(tmp_path, "real", SERVICES[2:])
    job.run("apply", *files, "--wait")
    assert query(url, "table kept") == "42"
