"""A visitor gets from the public catalogue to an install form with no help; an administrator manages sign-up."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Browser

from tests.browser.accounts import press
from tests.support import receivers
from tests.support.browser import Seat, seat, sign_in
from tests.support.portal import EMAIL, PASSWORD, Portal, running_portal
from tests.support.sign_up import CUSTOMER_PASSWORD, PUBLIC_ADDRESSES_ONLY, open_sign_up, sign_up_through_mail
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("providers")


@pytest.fixture(scope="module")
def mailbox() -> Iterator[receivers.Mailbox]:
    with receivers.mailbox() as box:
        yield box


@pytest.fixture(scope="module")
def open_portal(mailbox: receivers.Mailbox) -> Iterator[Portal]:
    with running_portal(is_first_start=True, **PUBLIC_ADDRESSES_ONLY) as portal:
        open_sign_up(portal, mailbox)
        yield portal


def layout_problems(person: Seat, picture: Path) -> list[str]:
    person.settle()
    problems = []
    for scheme, width in (("dark", 360), ("light", 1280)):
        person.page.set_viewport_size({"width": width, "height": 900})
        problems += person.violations(scheme) + [f"{picture.name} overflows"] * (person.overflow() > 0)
        person.page.screenshot(path=f"{picture}-{scheme}.png")
    return problems


def test_a_visitor_gets_from_a_package_to_its_install_form(
    browser: Browser, open_portal: Portal, mailbox: receivers.Mailbox, tmp_path: Path
) -> None:
    with open_portal.client() as client:
        price = {"currency": "EUR", "per_hour": "0.1"}
        client.post("/api/v1/providers/anywhere/packages/kafka/prices/", json=price).raise_for_status()
    with seat(browser, open_portal.address) as ada, seat(browser, open_portal.address) as administrator:
        page = ada.open("/catalogue")
        problems = layout_problems(ada, tmp_path / "catalogue")
        page.locator("a[href='/catalogue/anywhere/kafka']").first.click()
        page.get_by_text("73.00").first.wait_for()
        problems += layout_problems(ada, tmp_path / "package")
        page.get_by_role("link", name="Choose").first.click()
        page.get_by_label("Email").wait_for()
        problems += layout_problems(ada, tmp_path / "sign-up")
        assert sign_up_through_mail(page, mailbox, "ada@example.org", "Ada Ltd") == "ada-ltd"
        page.get_by_role("radio", name="practice").check()
        problems += layout_problems(ada, tmp_path / "cluster")
        press(page, "Create a practice cluster")
        page.wait_for_url(lambda url: "/o/ada-ltd/catalogue/kafka/install?plan=" in url)
        page.goto(mailbox.last_link())
        page.get_by_role("heading", name="This link does not work").wait_for()

        sign_in(administrator.open("/"))
        page = administrator.open("/admin/sign-up")
        press(page, "Invite", Email="bob@example.org")
        press(page, "Done")
        page.get_by_label("Who can sign up").select_option("domains")
        press(page, "Save", Email_domains="example.org")
        page.get_by_text("The sign-up settings were saved.").wait_for()
        problems += layout_problems(administrator, tmp_path / "settings")
        press(administrator.open("/admin/people?q=ada"), "Actions for ada@example.org")
        page.get_by_role("menuitem", name="Remove sign-up limits").click()
        press(page, "Remove limits")
        page.get_by_text("sign-up limits", exact=True).wait_for(state="detached")
        assert problems + ada.faults() + administrator.faults() == []


def test_the_commands_do_the_same(open_portal: Portal, mailbox: receivers.Mailbox, tmp_path: Path) -> None:
    def run(command: str, stdin: str = "") -> str:
        environment = os.environ | {"ANYWHERE_CONFIG": str(tmp_path / "config.json")}
        argv = [str(Path(sys.executable).with_name("anywhere")), *command.split()]
        ended = subprocess.run(argv, input=stdin, env=environment, capture_output=True, text=True, check=False)
        assert ended.returncode == 0, ended.stderr
        return ended.stdout

    server = f"--server {open_portal.address}"
    assert "small" in run(f"catalog public anywhere/kafka {server}")
    run(f"sign-up --email eve@example.org {server}")
    mails = wait_for(lambda: [mail for mail in mailbox.mails if mail["To"] == "eve@example.org"], "the mail")
    link = receivers.Mailbox(mails=mails).last_link()
    assert "owns eden" in run("sign-up --organization-name Eden", f"{link}\n{CUSTOMER_PASSWORD}\n")
    run(f"login {server} --email {EMAIL} --password-stdin", PASSWORD)
    run("admin people lift-limits eve@example.org")
    assert "open to example.org" in run("admin sign-up on --domain Example.org")
    assert "Anybody can read" in run("admin sign-up catalog --public")
    run("admin sign-up invite zoe@example.org")
    assert "zoe@example.org" in run("admin sign-up show")
    run("admin sign-up withdraw zoe@example.org")
