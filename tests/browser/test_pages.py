"""Every page is free of browser errors and layout shifts, is accessible, and fits a phone."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from tests.support import stacks
from tests.support.browser import AXE, Seat, open_advanced
from tests.support.portal import Portal

pytestmark = pytest.mark.release("browser")

PAGES = {
    "sign in": "/sign-in",
    "home": "/o/{org}",
    "home of nobody yet": "/o/{empty}",
    "projects": "/o/{org}/projects",
    "new project": "/o/{org}/projects?add=true",
    "services": "/o/{org}/services",
    "services of which none matches": "/o/{org}/services?q=nothing-has-this-name",
    "service": "/o/{org}/services/{service}",
    "service with three pods": "/o/{org}/services/{kafka}",
    "service that failed": "/o/{org}/services/{broken}",
    "connect": "/o/{org}/services/{service}/connect",
    "logs": "/o/{org}/services/{service}/logs",
    "logs of several pods": "/o/{org}/services/{kafka}/logs",
    "backups": "/o/{org}/services/{service}/backups",
    "activity of a service": "/o/{org}/services/{service}/activity",
    "settings of a service": "/o/{org}/services/{service}/settings",
    "plan and storage": "/o/{org}/services/{service}/settings/plan",
    "configuration": "/o/{org}/services/{service}/settings/configuration",
    "change": "/o/{org}/services/{service}/settings/configuration?do=change",
    "networking": "/o/{org}/services/{service}/settings/networking",
    "availability": "/o/{org}/services/{service}/settings/availability",
    "updates": "/o/{org}/services/{service}/settings/updates",
    "metrics": "/o/{org}/services/{kafka}/metrics",
    "uninstall": "/o/{org}/services/{service}?do=uninstall",
    "restart": "/o/{org}/services/{service}?do=restart",
    "labels of a service": "/o/{org}/services/{service}?do=label",
    "operations": "/o/{org}/activity/operations",
    "operation that is done": "/o/{org}/operations/{done}",
    "operation that failed": "/o/{org}/operations/{failed}",
    "catalogue": "/o/{org}/catalogue",
    "catalogue with nothing found": "/o/{org}/catalogue?q=zzzzzz",
    "package": "/o/{org}/catalogue/postgresql",
    "install": "/o/{org}/catalogue/postgresql/install",
    "install from git": "/o/{org}/catalogue/webapp/install?source=git",
    "package of a stack": "/o/{org}/catalogue/shop-stack",
    "install of a stack": "/o/{org}/catalogue/shop-stack/install",
    "stack": "/o/{org}/stacks/{stack}",
    "uninstall of a stack": "/o/{org}/stacks/{stack}?do=uninstall",
    "operation of a stack": "/o/{org}/operations/{stacked}",
    "service of a stack": "/o/{org}/services/{member}",
    "uninstall of a service that others are bound to": "/o/{org}/services/{member}?do=uninstall",
    "repositories": "/o/{org}/settings/repositories",
    "usage": "/o/{org}/usage",
    "clusters": "/o/{org}/clusters",
    "cluster": "/o/{org}/clusters/{cluster}",
    "services of a cluster": "/o/{org}/clusters/{cluster}/services",
    "nodes of a cluster": "/o/{org}/clusters/{cluster}/nodes",
    "add-ons of a cluster": "/o/{org}/clusters/{cluster}/add-ons",
    "Helm releases of a cluster": "/o/{org}/clusters/{cluster}/releases",
    "settings of a cluster": "/o/{org}/clusters/{cluster}/settings",
    "adopt without a cluster": "/o/{empty}/adopt",
    "stacks": "/o/{org}/stacks",
    "backups of all services": "/o/{org}/backups",
    "quotas": "/o/{org}/settings/quotas",
    "held requests": "/o/{org}/inbox/approvals",
    "backup storage": "/o/{org}/settings/backup-storage",
    "service accounts": "/o/{org}/settings/service-accounts",
    "sign-in of the command line": "/device",
    "retained volumes": "/o/{org}/volumes",
    "connect a cluster": "/o/{org}/clusters/new",
    "alerts": "/o/{org}/inbox",
    "alerts of nobody yet": "/o/{empty}/inbox",
    "channels": "/o/{org}/settings/channels",
    "new channel": "/o/{org}/settings/channels?add=true",
    "activity": "/o/{org}/activity",
    "profile": "/account",
    "security": "/account/security",
    "tokens": "/account/tokens",
    "appearance": "/account/appearance",
    "settings": "/o/{org}/settings",
    "members": "/o/{org}/settings/members",
    "authentication": "/o/{org}/settings/authentication",
    "sign-in of the portal": "/admin/sign-in",
    "teams": "/o/{org}/settings/teams",
    "organizations": "/organizations",
    "people of the portal": "/admin/people",
    "organizations of the portal": "/admin/organizations",
    "mail": "/admin/mail",
    "audit trail of the portal": "/admin/audit",
    "providers of the portal": "/admin/providers",
    "repositories of the portal": "/admin/repositories",
    "portal status": "/admin/status",
    "overview of a provider": "/p/anywhere",
    "customers of a provider": "/p/anywhere/customers",
    "settings of a provider": "/p/anywhere/settings",
    "packages of a provider": "/p/anywhere/packages",
    "versions of a package": "/p/anywhere/packages/postgresql",
    "rollouts": "/p/anywhere/rollouts",
    "support requests": "/p/anywhere/support",
    "usage and prices": "/p/anywhere/usage",
    "page that is not there": "/o/{org}/nowhere",
}
# One page of each layout is also checked in the dark scheme, and loaded again on a phone.
LAYOUTS = (
    "sign in",
    "home",
    "services",
    "service that failed",
    "connect",
    "logs of several pods",
    "change",
    "metrics",
    "operation that failed",
    "catalogue",
    "package",
    "install",
    "stack",
    "cluster",
    "alerts",
    "members",
    "portal status",
    "overview of a provider",
)
assert set(LAYOUTS) <= PAGES.keys()
# A select does not scroll, so the width that an option needs is measured on a copy with only that option.
CUT_OFF_OPTIONS = """(selects) => selects.flatMap((select) => [...select.options].filter((option) => {
    const copy = select.cloneNode()
    copy.append(option.cloneNode(true))
    copy.style.cssText = 'position: absolute; width: auto; min-width: 0; max-width: none'
    select.after(copy)
    const needed = copy.offsetWidth
    copy.remove()
    return needed > select.offsetWidth
}).map((option) => option.text))"""


@pytest.fixture(scope="module")
def places(api: Any, portal: Portal, tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """Return the names and ids for the URLs: an organization with services in several states, and an empty one."""
    org, empty = api.organization("all-pages"), api.organization("nothing-here")
    cluster = api.practice(org, "playground")
    started = [
        api.install(org, "postgresql", "orders-db", cluster),
        api.install(org, "kafka", "clicks-with-a-name-as-long-as-a-name-is-allowed-to-be", cluster, "standard"),
    ]
    stacks.publish(portal, tmp_path_factory.mktemp("charts"))
    body = {"stack": "shop-stack", "name": "shopping", "cluster": cluster}
    stacked = api.finished(api.call("POST", f"organizations/{org}/stacks/", body))
    members = {m["member"]: m["id"] for m in api.call("GET", f"stacks/{stacked['subject']['id']}/")["members"]}
    done, kafka = [api.finished(operation) for operation in started]
    api.call("PATCH", f"services/{done['subject']['id']}/labels/", {"labels": {"team": "payments", "tier": "l" * 63}})
    api.behave(cluster, fail="crash_loop")
    failed = api.finished(api.install(org, "valkey", "broken", cluster))
    assert (done["state"], kafka["state"], failed["state"]) == ("succeeded", "succeeded", "failed")
    return {
        "org": org, "empty": empty, "cluster": cluster, "done": done["id"], "failed": failed["id"],
        "service": done["subject"]["id"], "kafka": kafka["subject"]["id"], "broken": failed["subject"]["id"],
        "stacked": stacked["id"], "stack": stacked["subject"]["id"], "member": members["db"],
    }  # fmt: skip


def check_page(seat: Seat, path: str, *schemes: str) -> None:
    """Open a page on a desktop, check it in these colour schemes, and narrow it to a phone."""
    assert AXE.exists(), "axe-core is not there: run `make test`, which installs the packages of frontend/"
    page = seat.open(path)
    seat.settle()

    assert page.locator("h1").count() == 1
    assert page.title().endswith(" · Anywhere")
    moved, what = seat.shift()
    assert moved < 0.1, what
    for scheme in schemes:
        assert seat.violations(scheme) == [], scheme

    page.set_viewport_size({"width": 360, "height": 740})
    seat.settle()
    assert seat.overflow() <= 0
    page.set_viewport_size({"width": 320, "height": 640})
    assert seat.overflow() <= 0


@pytest.mark.parametrize("name", [name for name in PAGES if name not in LAYOUTS])
def test_a_page_is_accessible_without_overflow_or_layout_shift(
    name: str, sit: Callable[..., Seat], places: dict[str, str]
) -> None:
    seat = sit()
    check_page(seat, PAGES[name].format(**places), "light")
    assert seat.troubles == []


@pytest.mark.parametrize("name", LAYOUTS)
def test_a_layout_is_accessible_in_both_schemes_and_loads_on_a_phone_without_a_shift(
    name: str, sit: Callable[..., Seat], state: Any, places: dict[str, str]
) -> None:
    seat = sit(state=None if name == "sign in" else state)
    check_page(seat, PAGES[name].format(**places), "light", "dark")
    seat.page.set_viewport_size({"width": 360, "height": 740})
    seat.page.reload()
    seat.settle()
    moved, what = seat.shift()
    assert moved < 0.1, what
    assert seat.troubles == []


def test_the_scheme_can_be_chosen_and_is_kept(sit: Callable[..., Seat]) -> None:
    page = sit().open("/account/appearance")
    page.emulate_media(color_scheme="light")
    page.get_by_role("radio", name="Dark").check()
    page.wait_for_function("() => document.documentElement.dataset.mantineColorScheme === 'dark'")
    page.reload()
    page.get_by_role("heading", level=1).wait_for()
    assert page.evaluate("document.documentElement.dataset.mantineColorScheme") == "dark"


def test_the_readme_of_a_package_is_folded_until_it_is_asked_for(
    sit: Callable[..., Seat], places: dict[str, str]
) -> None:
    page = sit().open(PAGES["package"].format(**places))
    fold = page.locator("details:has(> .prose)").filter(has=page.get_by_role("heading", name="README"))
    readme = fold.locator("> .prose")
    readme.wait_for(state="attached")
    assert not readme.is_visible()
    fold.locator("> summary").click()
    assert readme.is_visible()


def test_the_editor_of_a_program_is_as_wide_as_the_form(sit: Callable[..., Seat], places: dict[str, str]) -> None:
    page = sit().open(f"/o/{places['org']}/catalogue/spark-job/install")
    open_advanced(page)
    editor = page.locator('[data-path="main.text"] .editor')
    assert editor.evaluate("(editor) => editor.offsetWidth / editor.closest('.fields').offsetWidth") > 0.95


def test_no_option_of_the_install_form_is_cut_off(sit: Callable[..., Seat], places: dict[str, str]) -> None:
    seat = sit()
    page = seat.open(PAGES["install"].format(**places))
    page.locator('[data-path$="storageClass"] select').first.wait_for(state="attached")
    seat.settle()
    page.locator("details.more").evaluate_all("(groups) => groups.forEach((group) => { group.open = true })")
    assert page.locator(".fields select:visible").evaluate_all(CUT_OFF_OPTIONS) == []
