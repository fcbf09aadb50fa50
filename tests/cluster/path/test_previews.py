"""A team's project: previews for the pull requests of a real Gitea, a copy with scrubbed data, and its promotion."""

from __future__ import annotations

import httpx2 as httpx
import pytest
import yaml

from tests.cluster.path.commands import binding, done, first_backup
from tests.support import ingress
from tests.support.build_sources import address_for_pods
from tests.support.gitea import running_gitea

pytestmark = [pytest.mark.cluster, pytest.mark.release("builds"), pytest.mark.images("haproxy")]
REPOSITORY = "acme/shop"
APP = """\
import os, psycopg2
from http.server import BaseHTTPRequestHandler, HTTPServer

class People(BaseHTTPRequestHandler):
    def do_GET(self):
        with psycopg2.connect(os.environ["DATABASE_URL"]) as connection, connection.cursor() as sql:
            sql.execute("CREATE TABLE IF NOT EXISTS people (name text)")
            if self.path.startswith("/add/"):
                sql.execute("INSERT INTO people VALUES (%s)", [self.path[5:]])
            sql.execute("SELECT name FROM people ORDER BY name")
            words = [open("version").read(), os.environ.get("API_KEY", "no-key"), *(name for name, in sql)]
        connection.close()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(" ".join(words).encode())

HTTPServer(("", int(os.environ["PORT"])), People).serve_forever()
"""
FILES = {"app.py": APP, "Procfile": "web: python app.py\n", "requirements.txt": "psycopg2-binary\n", "version": "v1"}
WORK = {"workers": [{"name": "charge", "replicas": 1, "command": "sleep 86400"}], "release": {"command": "true"}}


class Team:
    """The project `name`, whose app web from a private repository has the person ada in its database."""

    def __init__(self, aw, api, kubectl, gitea, name):
        self.aw, self.kubectl, self.gitea, self.name = aw, kubectl, gitea, name
        gitea.call("POST", "user/repos", {"name": "shop", "private": True, "auto_init": True, "default_branch": "main"})
        gitea.commit(REPOSITORY, FILES)
        aw.run("projects", "create", name, "--cluster", "real")
        done(aw, "install", "postgresql", f"{name}-db", "--namespace", name, "--set", "resources.cpu=50m")
        values = {
            "source": {"git": {"url": f"{gitea.address}/{REPOSITORY}.git", "token": gitea.tokens["acme"]}},
            "bindings": {"database": f"{name}-db-binding"}, "secrets": {"API_KEY": "real-key"},
            "networkPolicy": {"clients": "anywhere"}, "sleep": {"idleSeconds": 20}, **WORK,
        }  # fmt: skip
        app = {"package": "webapp", "name": "web", "cluster": "real", "namespace": name, "use_app_domain": True}
        aw.run("operations", "watch", api.call("POST", "organizations/home/services/", {**app, "values": values})["id"])
        self.gateway, self.production = ingress.gateway(kubectl, name), f"http://web-{name}.apps.test"
        first_backup(aw, f"{name}-db")
        assert self.ask(f"{self.production}/add/ada") == "v1 real-key ada"
        (project,) = api.call("GET", f"organizations/home/projects/?name={name}")["results"]
        self.manifest = aw.run("previews", "manifest", name)
        self.previews = f"environments/{project['environments'][0]['id']}/previews/"

    def ask(self, url):
        """Return what the app at a URL answers, once the ingress controller knows it."""
        address = httpx.URL(url)

        def answer():
            at = address.copy_with(host=self.gateway)
            response = httpx.get(at, headers={"Host": address.host}, trust_env=False, timeout=90)
            return response.status_code not in (404, 503) and response.text

        return self.aw.wait_for(answer, 60, f"an answer of {url}")

    def reported(self, commit, *states):
        """Return the status of a commit once it has one of these states."""

        def status():
            found = self.gitea.status(REPOSITORY, commit)
            return found.get("status") in states and found

        return self.aw.wait_for(status, 400, f"the status of {commit}")

    def url_of(self, commit):
        status = self.reported(commit, "success", "failure")
        assert status["status"] == "success", self.aw.run("operations", "list")
        return status["target_url"]

    def is_gone(self, environment):
        namespaces = self.kubectl("get", "namespaces,persistentvolumes")
        return f"{self.name}-{environment}" not in namespaces + self.aw.run("environments", "list", self.name)


@pytest.fixture(scope="module")
def team(aw, api, kubectl, store, sources, tmp_path_factory):
    name = f"shop{store[-6:].strip('-')}"
    sources.add_wheels("psycopg2-binary")
    aw.run("clusters", "set", "real", "--app-domain", "apps.test")
    try:
        with running_gitea(tmp_path_factory.mktemp("gitea"), address_for_pods()) as gitea:
            made = Team(aw, api, kubectl, gitea, name)
            kubectl("apply", "-f", "-", stdin=made.manifest)
            yield made
            kubectl("delete", "-f", "-", stdin=made.manifest)
    finally:
        aw.run("clusters", "set", "real", "--app-domain", "")
        for namespace in kubectl("get", "namespaces", "-o", "name").split():
            if namespace.startswith(f"namespace/{name}"):
                kubectl("delete", namespace, "--wait=false", check=False)


def test_a_pull_request_gets_a_url_with_forked_data_and_leaves_nothing_behind(team, aw, api, kubectl):
    gitea = team.gitea
    aw.run("previews", "on", f"{team.name}/production", "--data")
    hook = {"url": api.call("GET", team.previews)["webhook_url"], "content_type": "json"}
    hook["secret"] = api.call("POST", f"{team.previews}secret/", {})["secret"]
    events = ["pull_request", "pull_request_sync"]
    gitea.call("POST", f"repos/{REPOSITORY}/hooks", {"type": "gitea", "active": True, "events": events, "config": hook})

    first = gitea.commit(REPOSITORY, {"version": "v2"}, new_branch="basket")
    gitea.call("POST", f"repos/{REPOSITORY}/pulls", {"title": "A basket", "head": "basket", "base": "main"})
    url = team.url_of(first)
    assert team.ask(f"{url}/add/bob") == "v2 real-key ada bob"
    assert team.ask(team.production) == "v1 real-key ada"
    ours, theirs = (binding(kubectl, place, f"{team.name}-db-binding") for place in (f"{team.name}-pr-1", team.name))
    assert ours["password"] != theirs["password"]

    second = gitea.commit(REPOSITORY, {"version": "v3"}, branch="basket")
    assert team.url_of(second) == url
    replicas = ("-n", f"{team.name}-pr-1", "get", "deployment", "web", "-o", "jsonpath={.spec.replicas}")
    aw.wait_for(lambda: kubectl(*replicas) == "0", 180, "the preview sleeps")
    assert team.ask(url) == "v3 real-key ada bob"

    gitea.call("PATCH", f"repos/{REPOSITORY}/pulls/1", {"state": "closed"})
    aw.wait_for(lambda: team.is_gone("pr-1"), 180, "the preview is removed")

    gitea.call("PATCH", f"repos/{REPOSITORY}", {"private": False})
    gitea.call("POST", f"repos/{REPOSITORY}/forks", {}, "stranger")
    forked = gitea.commit("stranger/shop", {"version": "v4"})
    gitea.call(
        "POST", f"repos/{REPOSITORY}/pulls", {"title": "Mine", "head": "stranger:main", "base": "main"}, "stranger"
    )
    assert "allow" in team.reported(forked, "pending")["description"] and team.is_gone("pr-2")
    aw.run("previews", "allow", f"{team.name}/production", "2", "--commit", forked[:7])
    assert team.ask(team.url_of(forked)) == "v4 no-key"
    aw.run("previews", "off", f"{team.name}/production")
    aw.wait_for(lambda: team.is_gone("pr-2"), 180, "the fork's preview is removed")


def test_the_portal_deletes_only_namespaces_that_it_has_made(team, kubectl, name):
    (account,) = [*yaml.safe_load_all(team.manifest)][-1]["subjects"]
    as_portal = f"--as=system:serviceaccount:{account['namespace']}:{account['name']}"
    kubectl("create", "namespace", name)
    deleted = [
        kubectl("delete", "namespace", one, as_portal, "--dry-run=server", check=False)
        for one in (team.name, name, account["namespace"])
    ]
    assert ["deleted" in printed for printed in deleted] == [True, False, False]


def test_a_copy_is_scrubbed_before_its_app_starts_and_its_image_is_promoted(team, aw, kubectl):
    def copy(name, statement, code):
        scrub = f'{team.name}-db=psql -U postgres -d app -c "{statement}"'
        options = ("--data", "--scrub", scrub, "--wait")
        return aw.run("environments", "copy", f"{team.name}/production", name, *options, seconds=400, code=code)

    def image(namespace):
        return kubectl("-n", namespace, "get", "deployment", "web", "-o", "jsonpath={..containers[0].image}")

    copy("broken", "DELETE FROM nobody", 1)
    left = ("-n", f"{team.name}-broken", "get", "deployments,statefulsets,persistentvolumeclaims", "-o", "name")
    aw.wait_for(lambda: not kubectl(*left).strip(), 120, "the data that was not scrubbed is deleted")
    aw.run("environments", "remove", f"{team.name}/broken", "--confirm", "broken", "--wait", seconds=300)

    copy("staging", "UPDATE people SET name = length(name)", 0)
    staging = f"{team.name}-staging"
    assert team.ask(f"http://web-{staging}.apps.test") == "v1 real-key 3"
    objects = kubectl("-n", staging, "get", "secrets,statefulsets,pods", "-o", "yaml")
    traces = ("RESTORE_KEY", f"anywhere/{team.name}/", f"sh.helm.release.v1.{team.name}-db.v1")
    assert [trace for trace in traces if trace in objects] == []
    keys = {item.get("data", {}).get("restore-key") or "" for item in yaml.safe_load(objects)["items"]}
    assert keys == {""}, "the entry may stay, but without the key"
    workers = ("-n", staging, "get", "deployment", "web-worker-charge", "-o")
    assert kubectl(*workers, "jsonpath={.spec.replicas}") == "0", "it has production's key"
    own_key = ("--secret", "API_KEY", "--environment", f"{team.name}/staging", "--wait")
    aw.run("env", "set", "web", *own_key, stdin="test-key", seconds=300)
    aw.wait_for(lambda: kubectl(*workers, "jsonpath={.status.readyReplicas}") == "1", 180, "the worker starts")
    assert team.ask(f"http://web-{staging}.apps.test") == "v1 test-key 3"
    team.gitea.commit(REPOSITORY, {"version": "v5"})
    aw.run("deploy", "web", "--project", team.name, "--environment", "staging", "--wait", seconds=300)
    team.gitea.commit(REPOSITORY, {"version": "untested"})
    aw.run("environments", "promote", f"{team.name}/staging", "--wait", seconds=300)
    assert (team.ask(team.production), image(team.name)) == ("v5 real-key ada", image(staging))
    aw.run("environments", "remove", f"{team.name}/staging", "--confirm", "staging", "--wait", seconds=300)
    assert team.is_gone("staging")
