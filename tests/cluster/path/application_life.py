"""The steps that every bundled application goes through."""

from __future__ import annotations

import json
import time

import httpx2 as httpx
import yaml
from playwright.sync_api import expect

from catalog.rules.application import member_of
from tests.cluster.path.applications import APPLICATIONS, WORD
from tests.cluster.path.commands import done, first_backup
from tests.cluster.path.service_page import opened
from tests.support.bundled import CHARTS

BUNDLED = [file.stem for file in sorted(CHARTS.glob("stacks/*.yaml")) if member_of(yaml.safe_load(file.read_text()))]
AWKWARD = {"secrets": {"ADMIN_PASSWORD": """It's "my" p&$s\\1 word"""}}


def timed(aw, *arguments):
    began, result = time.monotonic(), done(aw, *arguments)
    print(f"{' '.join(arguments[:2])}: {time.monotonic() - began:.0f} s")
    return result


def assert_keeps_what_was_entered(aw, kubectl, forward, *, package, name, folder):
    """Install an application, sign in with a browser, enter data, drill it, and find the data in a restored copy."""

    def use(service, call):
        """Call a function with a client of a service, signed in with the login that Connect shows."""
        login = aw.json("connect", service)["credentials"]
        with (
            forward(name, service, 80) as port,
            httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=60) as client,
        ):
            application.sign_in(client, login["username"], login["password"])
            return call(client)

    application, app, database = APPLICATIONS[package], f"{name}-app", f"{name}-db"
    (values := folder / "values.json").write_text(json.dumps({"app": {**application.values, **AWKWARD}}))
    timed(aw, "install", package, name, "--cluster", "real", "--values", str(values))
    login = aw.json("connect", app)["credentials"]
    with opened(aw, app, folder) as page:
        page.set_default_timeout(60_000)
        page.on("requestfailed", lambda request: print(request.url, request.failure))
        page.on("console", lambda message: message.type == "error" and print(message.text[:200]))
        if path := {"gitea": "user/login", "wordpress": "wp-login.php"}.get(package):
            page.get_by_role("link", name="Sign In" if package == "gitea" else "Hello world!").first.wait_for()
            page.goto(page.url + path)
        page.locator("input[type=text]:visible, input[type=email]:visible").first.fill(login["username"])
        page.locator("input[type=password]").first.fill(login["password"])
        page.keyboard.press("Enter")
        expect(page.get_by_text(application.signed_in).first).to_be_attached(timeout=60_000)
    use(app, application.enter)

    for service in (database, app):
        first_backup(aw, service)
        done(aw, "backups", "create", service)
    drill = timed(aw, "backups", "drill", app)
    assert drill == {"counted": {f"{app}-data": application.counted}}, drill
    aw.wait_for(lambda: "drill-" not in kubectl("-n", name, "get", "pods,pvc", "-o", "name"), 60, "the copies are gone")

    done(aw, "backups", "restore", database, "--as", f"{name}-db2")
    bound = f"bindings.{application.binding}={name}-db2-binding"
    done(aw, "backups", "restore", app, "--as", f"{name}-app2", "--set", bound)
    done(aw, "stacks", "uninstall", name, "--delete-data", "--confirm", name)
    restored = use(f"{name}-app2", application.read)
    assert WORD in restored, restored
