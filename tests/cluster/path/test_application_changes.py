"""An application is updated by its policy, restored to before that, and moved to a second cluster, with its data."""

from __future__ import annotations

import base64
import os
import re

import httpx2 as httpx
import pytest
import yaml

from anywhere.launcher.paths import ROOT
from catalog.charts import bundled
from catalog.rules import application
from catalog.rules.packing import pack
from tests.cluster.path.applications import APPLICATIONS, WORD
from tests.cluster.path.commands import done, first_backup
from tests.cluster.path.second_cluster import second_kubeconfig

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("applications"),
    pytest.mark.images("gitea"),
    pytest.mark.alone,
    pytest.mark.usefixtures("shared_store"),
]
CHARTS = ROOT / "helm-charts"
GITEA = APPLICATIONS["gitea"]
STAND_INS = dict(re.findall(r":(\S+)-rootless VERSION=(\S+)", (ROOT / "tests/cluster/images/gitea/tags").read_text()))
LATER, EARLIER = STAND_INS
# The version that the server of a tag reports: a stand-in lags behind its tag.
REPORTED = STAND_INS if os.environ.get("ANYWHERE_CLUSTER_MIRROR") else {tag: tag for tag in STAND_INS}


def publish_gitea(api, patch: int, server: str) -> None:
    """Publish the chart of Gitea with a patch number above the bundled one."""
    stack = yaml.safe_load((CHARTS / "stacks/gitea.yaml").read_text().replace(LATER, server))
    stack["version"] = f"{stack['version'].rpartition('.')[0]}.{patch}"
    files = application.chart_files(stack, application.member_of(stack), bundled.files_of(CHARTS / "webapp"))
    body = {"archive": base64.b64encode(pack(application.chart_name(stack), files)).decode()}
    ended = api.ended(api.call("POST", "providers/anywhere/versions/", body)["id"], 120)
    assert ended["state"] == "succeeded", ended["error"]


def test_an_application_is_updated_by_its_policy_goes_back_and_moves(aw, api, forward, second, name):
    def seen(service, enter=False, **where):
        """Return the server's version and the file in the repository."""
        with (
            forward(name, service, 80, **where) as port,
            httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=60) as client,
        ):
            GITEA.sign_in(client, login["username"], login["password"])
            if enter:
                GITEA.enter(client)
            return client.get("/api/v1/version").json()["version"], GITEA.read(client)

    def ended_update():
        last = aw.json("services", "updates", app)["last"]
        return last and last["state"] in ("works", "failed") and last

    app, database = f"{name}-app", f"{name}-db"
    publish_gitea(api, 100, EARLIER)
    done(aw, "install", "gitea", name, "--cluster", "real")
    login = aw.json("connect", app)["credentials"]
    assert seen(app, enter=True) == (REPORTED[EARLIER], WORD)
    for service in (database, app):
        first_backup(aw, service)
    before = [len(aw.json("backups", "list", service)["results"]) for service in (database, app)]

    publish_gitea(api, 101, LATER)
    aw.run("services", "updates", app, "--level", "minor", "--watch", "1m")
    assert aw.wait_for(ended_update, 300, "the update has ended")["state"] == "works"
    assert [len(aw.json("backups", "list", one)["results"]) - 1 for one in (database, app)] == before
    assert seen(app) == (REPORTED[LATER], WORD)

    then = ("--at", aw.json("backups", "list", app)["results"][0]["taken_at"])
    done(aw, "backups", "restore", database, "--as", f"{name}-db2", *then)
    done(aw, "backups", "restore", app, "--as", f"{name}-app2", "--set", f"bindings.database={name}-db2-binding", *then)
    assert seen(f"{name}-app2") == (REPORTED[EARLIER], WORD)

    done(aw, "services", "move", app, "--cluster", "second", "--yes")
    moved = aw.json("stacks", "show", name)
    assert (moved["cluster"]["name"], [one["name"] for one in moved["members"]]) == ("second", [database, app])
    assert aw.json("connect", app)["credentials"] == login
    assert seen(app, kubeconfig=second_kubeconfig()) == (REPORTED[LATER], WORD)
