"""Variables, files, one-off and scheduled commands, a volume and the way back, for an app that a person looks after."""

from __future__ import annotations

import json
import os
import pty
import select
import subprocess
import termios

import httpx2 as httpx
import pytest
from playwright.sync_api import expect

from tests.cluster.path.commands import SMALL, done, first_backup
from tests.support import ingress
from tests.support.browser import chromium, seat, sign_in

pytestmark = [pytest.mark.cluster, pytest.mark.release("builds")]
APP = ("--image", "python:3.13-slim", "--set", "networkPolicy.clients=anywhere")


def get(kubectl, namespace: str, app: str, path: str) -> str:
    pods = (
        "-n",
        namespace,
        "get",
        "pods",
        "-l",
        f"app.kubernetes.io/instance={app},app.kubernetes.io/component=server",
    )
    address = kubectl(*pods, "--sort-by=.metadata.creationTimestamp", "-o", "jsonpath={.items[-1].status.podIP}")
    return httpx.get(f"http://{address}:8080{path}", trust_env=False).text


def read_until(terminal: int, text: bytes) -> None:
    printed = b""
    while text not in printed:
        assert select.select([terminal], [], [], 60)[0], printed
        printed += os.read(terminal, 4096)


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
    aw.run("env", "set", name, "--secret", "KEY", "--wait", stdin="canary-of\r\nthe-key\n")
    assert get(kubectl, name, name, "/word") == "second $(HOME) ${OTHER}\n"
    listed = aw.run("env", "list", name)
    assert "KEY" in listed and "canary" not in listed
    script = 'read -r line; [ "$BROKER" = "$REDIS_URL?db=1" ] && echo "$line $KEY $1"; exit 3'
    printed = aw.run("run", name, "--", "sh", "-c", script, "sh", "--json", stdin="typed\n", code=3)
    assert printed == "typed canary-of\nthe-key --json\n"

    done(aw, "env", "unset", name, "WORD")
    assert get(kubectl, name, name, "/word") == "\n"
    done(aw, "rollback", name)
    assert get(kubectl, name, name, "/word").startswith("second")

    aw.run("deploy", name, *APP, "--command", "exit 1", "--env", "WORD=broken", "--wait", code=1)
    assert aw.run("run", name, "--", "printenv", "WORD") == "broken\n"
    with chromium() as browser, seat(browser, aw.portal.address) as taken:
        sign_in(page := taken.open(f"/o/home/services/{name}/variables"))
        expect(page.get_by_role("row").filter(has_text="BROKER")).to_contain_text("comes from cache")
        page.get_by_role("link", name="Console").click()
        page.get_by_role("combobox", name="Console").select_option(label="One-off command")
        page.get_by_label("Command", exact=True).fill("echo is-$WORD|tr a-z A-Z; exit 3")
        page.get_by_role("button", name="Run", exact=True).click()
        expect(page.get_by_text("Its exit code is 3.")).to_be_visible()
        expect(page.locator(".xterm-rows")).to_contain_text("IS-BROKEN")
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


def test_scheduled_commands_have_a_history_and_every_process_has_the_files(aw, kubectl, name, tmp_path):
    (config := tmp_path / "config").write_text("first of the file\npassword: canary-of-the-file\n")
    check = "grep 'of the file' /etc/shop/app.conf"
    values = {
        "release": {"command": check},
        "workers": [{"name": "mail", "replicas": 1, "command": f"{check} && sleep 999"}],
        "cron": [
            {"name": "often", "schedule": "* * * * *", "command": "echo tidied; cat /etc/shop/app.conf"},
            {"name": "rare", "schedule": "0 3 29 2 *", "command": "echo looking; grep second /etc/shop/app.conf"},
        ],
    }
    (file := tmp_path / "values.yaml").write_text(json.dumps(values))
    serve = ("--command", "cd /etc/shop; exec python -m http.server $PORT")
    done(aw, "deploy", name, *APP, *serve, "-f", str(file), "--file", f"/etc/shop/app.conf={config}")
    assert get(kubectl, name, name, "/app.conf") == config.read_text()

    assert "often, rare" in aw.json("runs", "start", name, code=4)["error"]["detail"]
    assert "looking" in aw.run("runs", "start", name, "--cron", "rare", "--wait", code=1)
    aw.wait_for(lambda: aw.health(name)["verdict"] == "degraded", 30, "the failed run is noticed")
    assert "cron-rare" in aw.health(name)["reason"]
    aw.wait_for(lambda: "succeeded" in aw.run("runs", "list", name, "--cron", "often"), 90, "a scheduled run")
    scheduled = aw.json("runs", "list", name, "--cron", "often")["runs"][-1]
    log = aw.run("runs", "logs", name, str(scheduled["number"]))
    assert (scheduled["trigger"], log.split()[1::2]) == ("schedule", ["tidied", "••••", "••••"])
    assert aw.health(name)["verdict"] == "degraded", "another command's success does not make up for it"

    config.write_bytes("second of the file: é\r\n".encode())
    done(aw, "env", "set", name, "--file", f"/etc/shop/app.conf={config}")
    assert aw.run("run", name, "--", "cat", "/etc/shop/app.conf") == "second of the file: é\n"
    assert get(kubectl, name, name, "/app.conf") == "second of the file: é\r\n"
    aw.run("runs", "start", name, "--cron", "rare", "--wait")
    aw.wait_for(lambda: aw.health(name)["verdict"] == "healthy", 30, "it has recovered")
    print(aw.run("runs", "list", name))
    assert [run["state"] for run in aw.json("runs", "list", name, "--cron", "rare")["runs"]] == ["succeeded", "failed"]


def test_an_app_is_applied_from_its_export_unchanged_and_has_a_terminal(aw, kubectl, name, tmp_path):
    (config := tmp_path / "config").write_text("canary-of-the-file\n")
    (secrets := tmp_path / ".env").write_text("KEY=canary-of-the-key\n")
    options = ("--env", "VERSION=1.10", "--secrets-file", str(secrets), "--file", f"/uploads/.app.conf={config}")
    serve = ("--command", "cd /uploads; exec python -m http.server $PORT")
    done(aw, "deploy", name, *APP, *serve, "--volume", "/uploads", *options)
    (file := tmp_path / "app.yaml").write_text(aw.run("services", "export", name, "--to", "anywhere"))
    assert "canary" not in file.read_text() and "/uploads/.app.conf" in file.read_text()
    pods = ("-n", name, "get", "pods", "-l", "app.kubernetes.io/component=server", "-o", "name")
    before = kubectl(*pods)
    assert "1 to adopt." in aw.run("diff", "-f", str(file), code=6)
    aw.run("apply", "-f", str(file), "--wait")
    aw.run("diff", "-f", str(file))
    assert (len(aw.json("services", "history", name)), kubectl(*pods)) == (1, before)
    assert get(kubectl, name, name, "/.app.conf") == "canary-of-the-file\n"

    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (31, 113))
    settings = termios.tcgetattr(theirs)
    command = [*aw.program, "run", name, "--", "python", "-q"]
    outdated = {**aw.env, "COLUMNS": "80", "LINES": "24"}
    with subprocess.Popen(command, env=outdated, stdin=theirs, stdout=theirs, stderr=theirs) as running:
        try:
            read_until(ours, b">>> ")
            os.write(ours, b"import os, time; print(*os.get_terminal_size(), os.environ['VERSION']); time.sleep(99)\r")
            read_until(ours, b"113 31 1.10")
            os.write(ours, b"\x03")
            read_until(ours, b"KeyboardInterrupt")
            os.write(ours, b"exit(7)\r")
            assert running.wait(60) == 7
        finally:
            running.kill()
    assert termios.tcgetattr(theirs) == settings
