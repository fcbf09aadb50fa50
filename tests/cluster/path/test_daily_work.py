"""Variables, one-off commands, a volume and the way back, for an app that a person looks after."""

from __future__ import annotations

import httpx2 as httpx
import pytest

from tests.cluster.path.test_backups import SMALL, done, first_backup, store  # noqa: F401
from tests.support import ingress

pytestmark = [pytest.mark.cluster, pytest.mark.slow, pytest.mark.timeout(600)]
APP = ("--image", "python:3.13-slim", "--set", "networkPolicy.clients=anywhere")


def get(kubectl, namespace: str, app: str, path: str) -> str:
    pods = ("-n", namespace, "get", "pods", "-l", f"app.kubernetes.io/instance={app}")
    address = kubectl(*pods, "--sort-by=.metadata.creationTimestamp", "-o", "jsonpath={.items[-1].status.podIP}")
    return httpx.get(f"http://{address}:8080{path}", trust_env=False).text


def test_variables_reach_the_app_and_a_command_runs_when_the_app_does_not(aw, kubectl, name):
    done(aw, "install", "valkey", "cache", "--namespace", name, *SMALL)
    serve = 'echo "$WORD" >/tmp/word; cd /tmp; exec python -m http.server $PORT'
    aw.run("clusters", "set", "real", "--app-domain", "apps.test")
    options = ("--command", serve, "--bind", f"{name}/cache", "--env", "WORD=${ANYWHERE_APP_URL}", "--wait")
    assert f"http://{name}.apps.test" in aw.run("deploy", name, *APP, *options)
    aw.run("clusters", "set", "real", "--app-domain", "")
    url, host = f"http://{ingress.gateway(kubectl, name)}/word", {"Host": f"{name}.apps.test"}
    aw.wait_for(lambda: httpx.get(url, headers=host, trust_env=False).text == f"http://{name}.apps.test\n", 30)
    done(aw, "env", "set", name, "WORD=second $(HOME) ${OTHER}", "BROKER=${REDIS_URL}?db=1")
    aw.run("env", "set", name, "--secret", "KEY", "--wait", stdin="canary-of-the-key")
    assert get(kubectl, name, name, "/word") == "second $(HOME) ${OTHER}\n"
    listed = aw.run("env", "list", name)
    assert "KEY" in listed and "canary" not in listed
    script = 'read -r line; [ "$BROKER" = "$REDIS_URL?db=1" ] && echo "$line $KEY $1"; exit 3'
    printed = aw.run("run", name, "--", "sh", "-c", script, "sh", "--json", stdin="typed\n", code=3)
    assert printed == "typed canary-of-the-key --json\n"

    done(aw, "env", "unset", name, "WORD")
    assert get(kubectl, name, name, "/word") == "\n"
    done(aw, "rollback", name)
    assert get(kubectl, name, name, "/word").startswith("second")

    aw.run("deploy", name, *APP, "--command", "exit 1", "--env", "WORD=broken", "--wait", code=1)
    assert aw.run("run", name, "--", "printenv", "WORD") == "broken\n"
    aw.wait_for(lambda: "-run-" not in kubectl("-n", name, "get", "jobs,pods", "-o", "name"), 30, "nothing is left")


@pytest.mark.usefixtures("store")
def test_a_volume_outlasts_a_deployment_and_is_restored(aw, kubectl, name):
    serve = 'cd /uploads || cd /tmp; echo "$WORD" >>words; exec python -m http.server $PORT'
    done(aw, "deploy", name, *APP, "--command", serve, "--env", "WORD=a")
    done(aw, "deploy", name, *APP, "--volume", "/uploads", "--env", "WORD=b")
    first_backup(aw, name)
    done(aw, "env", "set", name, "WORD=c")
    assert get(kubectl, name, name, "/words") == "b\nc\n"
    assert "one pod" in aw.json("services", "scale", name, "2", "--wait", code=1)["error"]["detail"]
    done(aw, "services", "scale", name, "1")
    done(aw, "backups", "create", name)
    assert done(aw, "backups", "drill", name)["counted"] == {f"{name}-data": "1 file"}
    done(aw, "backups", "restore", name, "--as", "again")
    assert get(kubectl, name, "again", "/words") == "b\nc\nc\n"
