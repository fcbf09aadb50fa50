"""Apps go from source to a URL. Those of Django and Express come from the frameworks' own generators."""

from __future__ import annotations

import hmac
import json
import secrets
import sys
import time
from urllib.parse import urlsplit

import httpx2 as httpx
import pytest

from tests.cluster.path.commands import done
from tests.support.build_sources import run
from tests.support.waiting import PATIENCE

pytestmark = [pytest.mark.cluster, pytest.mark.release("builds"), pytest.mark.images("node", "golang", "kaniko")]
REQUIREMENTS = ("django==5.2.*", "gunicorn", "dj-database-url", "psycopg2-binary")
SETTINGS = 'import dj_database_url\nDATABASES = {"default": dj_database_url.config()}\nALLOWED_HOSTS = ["*"]\n'
DOCKERFILE = """FROM busybox:1.38.0
ARG PIP_NO_INDEX
RUN mkdir /app && echo "ran with $PIP_NO_INDEX" >/app/index.html
COPY . /source
USER 1234
EXPOSE 3000
CMD ["httpd", "-f", "-p", "3000", "-h", "/app"]
"""
GO = """package main
import ("net/http"; "os")
func main() { http.ListenAndServe(":"+os.Getenv("PORT"), http.FileServer(http.Dir("."))) }
"""
BUILD_SCRIPT = json.dumps({"scripts": {"build": "mkdir dist && echo Hello >dist/index.html"}})


def test_django_migrates_follows_pushes_and_outlives_broken_commits(aw, kubectl, app, name, sources):
    def commit(files):
        return sources.commit("private-shop", files)

    folder = sources.folder("private-shop")
    run("env", "-u", "DJANGO_SETTINGS_MODULE", sys.executable, "-m", "django", "startproject", "shop", ".", cwd=folder)
    settings, requirements = (folder / "shop/settings.py").read_text() + SETTINGS, "\n".join(REQUIREMENTS)
    commit({"shop/settings.py": settings, "requirements.txt": requirements, "Procfile": "release: ./manage.py migrate"})
    sources.add_wheels(*REQUIREMENTS)
    done(aw, "install", "postgresql", "db", "--namespace", name, "--plan", "small")
    app.deploy("--git", sources.url("private-shop"), "--token-stdin", "--bind", f"{name}/db")
    app.shows("Log in", "/admin/login/")
    psql = ("-n", name, "exec", "db-0", "--", "psql", "-U", "postgres", "-d", "app", "-Atc")
    assert "auth" in kubectl(*psql, "SELECT app FROM django_migrations")

    hook = aw.json("deployments", "on-push", name, "--webhook")

    def push(files):
        body = json.dumps({"ref": "refs/heads/main", "after": commit(files), "repository": {"default_branch": "main"}})
        signature = hmac.new(hook["secret"].encode(), body.encode(), "sha256").hexdigest()
        headers = {"X-Hub-Signature-256": f"sha256={signature}"}
        receipt = httpx.post(hook["webhook_url"], content=body, headers=headers, timeout=PATIENCE)
        return aw.json("operations", "watch", receipt.json()["operation"], code=None, seconds=600)["error"]

    def is_rolled_back():
        time.sleep(2)
        operation = aw.json("services", "show", name)["operation"]
        return (operation["kind"], operation["state"]) == ("rollback", "succeeded")

    with app.visited("/admin/login/"):
        assert push({"shop/settings.py": settings + 'LANGUAGE_CODE = "de"\n'}) is None
        app.shows("Anmelden", "/admin/login/")
        assert "Restored the cache" in app.log() and "Downloading" not in app.log()

        commit({"requirements.txt": "no-such-package"})
        assert app.failure()["detail"] == "ERROR: No matching distribution found for no-such-package"
        assert "misspelt" in json.dumps(push({"requirements.txt": requirements, "shop/wsgi.py": "import misspelt"}))
        aw.wait_for(is_rolled_back, 90)
        assert "No module named 'misspelt'" in aw.json("deployments", "list", name)[0]["problem"]
        app.shows("Anmelden", "/admin/login/")

        done(aw, "deployments", "rollback", name)
        app.shows("Log in", "/admin/login/")
    assert [one["state"] for one in aw.json("deployments", "list", name)] == ["failed", "failed", "superseded", "live"]
    assert not kubectl("-n", name, "get", "jobs,secrets", "-l", "anywhere/build", "-o", "name")


def test_express_is_deployed_again_when_polling_finds_a_commit(aw, app, name, sources):
    run("npx", "--yes", "express-generator@4.16.1", "--no-view", ".", cwd=sources.folder("express"))
    sources.add_npm_packages("express")
    sources.commit("express", {})
    app.deploy("--git", sources.url("express"))
    app.shows("Welcome to Express")
    sources.commit("express", {"public/index.html": "Polled"})
    aw.run("deployments", "on-push", name, "--poll")
    aw.wait_for(lambda: app.get("/").text == "Polled", 300)
    assert "Restored the cache" in app.log()


def test_a_build_reads_only_the_secrets_that_are_named_and_the_cluster_can_make_the_plan(aw, app, name, sources):
    check = 'test -n "$KEY" || { echo "Error: KEY is not set"; exit 1; }; echo "got $KEY $REDIS_URL"'
    package = {
        "scripts": {"build": check, "start": "node -e 'http.createServer((_, r) => r.end(`Hello`)).listen(8080)'"}
    }
    commit = sources.commit("keys", {"package.json": json.dumps(package)})
    done(aw, "install", "valkey", "cache", "--namespace", name, "--plan", "small")
    # The portal cannot resolve an abbreviated commit.
    source = ("--git", sources.url("keys"), "--ref", commit[:10], "--bind", f"{name}/cache")
    assert "KEY is not set" in app.failure(*source, "--set", "secrets.KEY=canary-of-the-key")["detail"]
    app.deploy("--build-secret", "KEY", "--build-secret", "REDIS_URL")
    app.shows("Hello")
    url = urlsplit(aw.run("run", name, "--", "printenv", "REDIS_URL"))
    assert "Start: npm start" in app.log() and f"@{url.hostname}" in app.log()
    assert not any(secret in app.log() for secret in ("canary", url.password))


def test_a_dockerfile_needs_baseline_and_caches_its_layers(app, sources):
    sources.commit("docker", {"Dockerfile": DOCKERFILE})
    assert app.failure("--git", sources.url("docker"))["code"] == "build.needs_baseline"
    app.enforce("baseline")
    app.deploy()
    app.shows("ran with 1")
    app.deploy()
    assert "Using caching version" in app.log()
    sources.commit("docker", {"Dockerfile": DOCKERFILE + "RUN misspelt\n"})
    assert "misspelt: not found" in app.failure()["detail"]
    app.enforce("restricted")
    (sources.folder("docker") / "Dockerfile").unlink()
    sources.commit("docker", {"index.html": "No Dockerfile"})
    app.deploy()
    app.shows("No Dockerfile")


@pytest.mark.parametrize(
    "files",
    [{"package.json": BUILD_SCRIPT, "index.html": ""}, {"go.mod": "module hello\ngo 1.22\n", "main.go": GO}],
    ids=["site", "golang"],
)
def test_an_uploaded_folder_is_served(app, tmp_path, files):
    for path, text in {"index.html": "Hello", "large": secrets.token_hex(3_000_000), **files}.items():
        (tmp_path / path).write_text(text)
    app.deploy(str(tmp_path))
    app.shows("Hello")
    (registry,) = app.aw.json("deployments", "settings")["services"]
    assert app.name in app.aw.json("services", "suspend", registry["name"], code=None)["error"]["detail"]
