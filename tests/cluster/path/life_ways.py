"""The three interfaces, each with its actions on a service; an action returns once its operation succeeds."""

from __future__ import annotations

import json
import re
from typing import Any

import yaml
from playwright.sync_api import Page, expect

from tests.cluster.path.chaos import Api
from tests.support.browser import open_advanced, open_tab
from tests.support.command_line import CommandLine
from tests.support.wording import area_text, operation_title

MINUTE = 60_000
SECONDS = 420
Values = dict[str, Any]


class Browser:
    def __init__(self, page: Page, name: str) -> None:
        self.page, self.name = page, name

    def install(self, package: str, plan: str, values: Values) -> None:
        page = self.page
        page.goto(f"{page.url.split('/o/')[0]}/o/home/catalogue?q={package}")
        page.get_by_role("main").get_by_role("link", name=re.compile(package, re.IGNORECASE)).first.click()
        page.get_by_role("link", name=re.compile("^Install")).first.click()
        page.get_by_label("Service name").fill(self.name)
        if plan:
            page.get_by_role("radio", name=re.compile(f"^{plan.capitalize()}")).check()
        if values:
            open_advanced(page)
            self._type(values)
        page.get_by_role("radio", name=re.compile("^real")).check(timeout=MINUTE)
        expect(page.get_by_text(area_text("install", "installTexts.nameAvailable"), exact=True)).to_be_visible(
            timeout=MINUTE
        )
        page.get_by_role("button", name="Install", exact=True).click(timeout=MINUTE)
        self._ends("install")
        page.get_by_role("link", name="Connect", exact=True).click()

    def login(self) -> dict[str, str]:
        expect(self.page.get_by_role("region", name="Addresses").locator(".end-pt").first).to_be_visible()
        region = self.page.get_by_role("region", name="Credentials")
        if not region.count():
            return {}
        region.get_by_role("button", name="Show").click()
        expect(region.locator("[data-secret]").first).to_be_visible(timeout=MINUTE)
        shown = {
            row.locator("span").first.inner_text().lower().replace(" ", "-"): row.locator("code").inner_text()
            for row in region.locator(".end-pt:has(code)").all()  # the certificate is a download
        }
        return {"username": shown.get("user", ""), **shown}

    def change(self, values: Values) -> None:
        open_tab(self.page, "Settings", "Advanced")
        self.page.get_by_role("link", name="Change", exact=True).click()
        self._type(values)
        self.page.get_by_role("button", name="Review changes").click()
        self._apply("Apply changes", "change")

    def scale(self, servers: int) -> None:
        open_tab(self.page, "Settings", "Size and scaling")
        self.page.get_by_role("button", name=re.compile(" more$")).click()  # to the next number that the package allows
        self.page.get_by_role("button", name=f"Scale to {servers}").click()
        self._apply(f"Scale to {servers}", "scale")

    def roll_back(self, revision: int) -> None:
        open_tab(self.page, "Activity")
        revisions = self.page.get_by_role("region", name="Revisions")
        revisions.get_by_role("table").wait_for()
        for older in revisions.get_by_role("button", name="Show all").all():
            older.click()
        row = self.page.get_by_role("row", name=re.compile(f"Revision {revision}"))
        row.get_by_role("button", name="Roll back to this").click()
        self._apply("Roll back", "rollback")

    def uninstall(self, *, delete_data: bool) -> None:
        open_tab(self.page, "Settings", "Danger zone")
        self.page.get_by_role("button", name="Uninstall", exact=True).click()
        dialog = self.page.get_by_role("dialog")
        if delete_data:
            dialog.get_by_text("Delete the data now").click()
            dialog.get_by_role("textbox").fill(self.name)
        verb = "Uninstall and delete the data" if delete_data else "Uninstall"
        dialog.get_by_role("button", name=verb, exact=True).click()
        self._ends("uninstall")

    def _type(self, values: Values) -> None:
        self.page.get_by_role("button", name="Edit", exact=True).click()
        self.page.get_by_label("Values as YAML").fill(yaml.safe_dump(values))

    def _apply(self, verb: str, kind: str) -> None:
        self.page.get_by_role("dialog").get_by_role("button", name=verb).click(timeout=MINUTE)
        self._ends(kind)
        self.page.get_by_role("link", name="Open the service").click()

    def _ends(self, kind: str) -> None:
        heading = self.page.get_by_role("heading", level=1)
        expect(heading).to_have_text(operation_title(kind, self.name), timeout=SECONDS * 1000)


class Rest:
    def __init__(self, api: Api, name: str, organization: str = "home", cluster: str = "real") -> None:
        self.api, self.name, self.organization, self.cluster = api, name, organization, cluster
        self.service = ""

    def install(self, package: str, plan: str, values: Values, namespace: str = "") -> None:
        body = {"package": package, "name": self.name, "namespace": namespace or self.name, "cluster": self.cluster}
        chosen = {"values": values, **({"plan": plan} if plan else {})}
        ended = self.run("POST", f"organizations/{self.organization}/services/", body | chosen)
        self.service = f"services/{ended['subject']['id']}/"

    def change(self, values: Values) -> None:
        self.run("PATCH", self.service, {"values": values})

    def scale(self, servers: int) -> None:
        self.run("POST", f"{self.service}scale/", {"replicas": servers})

    def roll_back(self, revision: int) -> None:
        self.run("POST", f"{self.service}rollback/", {"revision": revision})

    def uninstall(self, *, delete_data: bool) -> None:
        body = {"delete_data": True, "confirm": self.name} if delete_data else {}
        self.run("POST", f"{self.service}uninstall/", body)

    def run(self, method: str, path: str, body: Values) -> dict[str, Any]:
        ended = self.api.ended(self.api.call(method, path, body)["id"], SECONDS)
        assert ended["state"] == "succeeded", ended["error"]
        return ended


class Command:
    def __init__(self, aw: CommandLine, name: str) -> None:
        self.aw, self.name = aw, name

    def install(self, package: str, plan: str, values: Values) -> None:
        chosen = ("--plan", plan) if plan else ()
        self._run("install", package, self.name, "--cluster", "real", *chosen, *_options(values))

    def login(self) -> dict[str, str]:
        return dict(self.aw.json("--org", "home", "services", "connect", self.name).get("credentials") or {})

    def change(self, values: Values) -> None:
        self._run("services", "change", self.name, *_options(values))

    def scale(self, servers: int) -> None:
        self._run("services", "scale", self.name, str(servers))

    def roll_back(self, revision: int) -> None:
        self._run("services", "rollback", self.name, str(revision))

    def uninstall(self, *, delete_data: bool) -> None:
        options = ("--delete-data", "--confirm", self.name) if delete_data else ()
        self._run("services", "uninstall", self.name, *options)

    def _run(self, *arguments: str) -> None:
        assert self.aw.json("--org", "home", *arguments, "--wait", seconds=SECONDS)["state"] == "succeeded"


def _options(values: Values) -> list[str]:
    return [word for key, value in values.items() for word in ("--set-json", f"{key}={json.dumps(value)}")]
