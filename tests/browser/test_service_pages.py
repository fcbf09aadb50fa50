"""Tests of opening a service's web page in its own tab: from the portal, by URL, and without permission."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import pytest
from playwright.sync_api import Page, Response, expect

from practice import ports
from services.pages.errors import page_of_uninstalled
from tests.support.browser import Seat, sign_in
from tests.support.waiting import wait_for

pytestmark = pytest.mark.release("browser")

PATIENT = 60_000
AT_ITS_OWN_HOST = re.compile(r"^http://notes-[a-z0-9]+\.apps\.localhost:\d+/lab$")

# What a page's script can attempt against another URL: read it, send data to it, embed it.
TRY = """
async (address) => {
  const read = await fetch(address, { credentials: 'include' }).then((answer) => answer.text(), () => 'refused')
  await fetch(address, { method: 'POST', mode: 'no-cors', credentials: 'include', body: 'x' })
  const frame = document.createElement('iframe')
  frame.src = address
  await new Promise((done) => { frame.onload = done; document.body.append(frame) })
  return read
}
"""
TALK = """
(address) => new Promise((done) => {
  const socket = new WebSocket(address.replace(/^http/, 'ws'))
  socket.onopen = () => { socket.close(); done(true) }
  socket.onerror = () => done(false)
})
"""


@pytest.fixture(scope="module")
def service(api: Any) -> dict[str, str]:
    """Return organization and id of a notebook server on a practice cluster."""
    org = api.organization("pages")
    done = api.finished(api.install(org, "jupyter", "notes", api.practice(org, "rehearsal")))
    return {"org": org, "id": done["subject"]["id"]}


def is_shown(page: Page) -> None:
    """Expect the placeholder that a practice cluster serves instead of JupyterLab."""
    expect(page.get_by_role("heading", name=ports.TITLE)).to_be_visible(timeout=PATIENT)
    expect(page).to_have_url(AT_ITS_OWN_HOST)


def handshake(page: Page, address: str) -> int:
    """Return the status of the page's WebSocket handshake; Chromium reports a rejection only in its console."""
    messages: list[str] = []
    page.on("console", lambda message: messages.append(message.text))
    if page.evaluate(TALK, address):
        return 101

    def refusal() -> re.Match[str] | None:
        page.wait_for_timeout(50)  # events arrive while Playwright waits
        return re.search(r"Unexpected response code: (\d+)", " ".join(messages))

    return int(wait_for(refusal, "the status of the refusal", 10)[1])


def test_a_page_opens_in_a_tab_of_its_own_and_ends_with_the_service(
    sit: Callable[..., Seat], service: dict[str, str], api: Any
) -> None:
    here = sit()
    page = here.open(f"/o/{service['org']}/services/{service['id']}")
    with page.expect_popup() as opened:
        page.get_by_role("link", name="Open", exact=True).click(timeout=PATIENT)
    is_shown(opened.value)
    assert opened.value.evaluate("window.opener") is None
    assert "anywhere-page" not in opened.value.evaluate("document.cookie")
    address = opened.value.url

    stranger = sit(state=None).page
    stranger.goto(address)
    sign_in(stranger)
    is_shown(stranger)

    assert api.call("GET", f"organizations/{service['org']}/audit/?action=service.open_page")["results"]
    uninstall = {"delete_data": False}
    api.finished(api.call("POST", f"services/{service['id']}/uninstall/", uninstall))
    late = sit().page
    late.goto(address)
    expect(late.get_by_text(page_of_uninstalled("notes").detail)).to_be_visible(timeout=PATIENT)


@pytest.mark.ci
def test_a_page_reaches_neither_another_page_nor_the_portal(sit: Callable[..., Seat], api: Any) -> None:
    org = api.organization("apart")
    cluster = api.practice(org, "apart")
    here = sit()

    def opened(name: str) -> Page:
        service = api.finished(api.install(org, "jupyter", name, cluster))["subject"]["id"]
        page = here.open(f"/o/{org}/services/{service}")
        with page.expect_popup() as shown:
            page.get_by_role("link", name="Open", exact=True).click(timeout=PATIENT)
        expect(shown.value.get_by_role("heading", name=ports.TITLE)).to_be_visible(timeout=PATIENT)
        return shown.value

    other, own = opened("other"), opened("own")
    portal = f"{here.address}/api/v1/organizations/"
    assert here.page.evaluate("async (address) => (await fetch(address)).status", portal) == 200
    assert other.evaluate("async () => (await fetch(location.href)).status") == 200
    answers: list[Response] = []
    own.on("response", lambda answer: answers.append(answer))  # noqa: PLW0108 (Playwright marks the function)
    for address, status in ((other.url, 403), (portal, 401)):
        assert own.evaluate(TRY, address) == "refused"
        met = [(one.request.method, one.status) for one in answers if one.url == address]
        assert met == [("POST", status), ("GET", status)], "Chromium keeps the answer to the first GET to itself"

    # 502: the gate forwarded the request, but the practice cluster's placeholder service does not accept WebSockets.
    assert (handshake(other, other.url), handshake(own, other.url)) == (502, 403)
    service = here.page.url.split("/services/")[1].split("/")[0]
    console = f"{here.address}/api/v1/services/{service}/console/?console=shell"
    assert (handshake(here.page, console), handshake(own, console)) == (101, 403)


def test_a_service_is_shared_under_a_domain(sit: Callable[..., Seat], api: Any) -> None:
    org = api.organization("sharing")
    done = api.finished(api.install(org, "jupyter", "ideas", api.practice(org, "stage")))
    here = sit()
    page = here.open(f"/o/{org}/services/{done['subject']['id']}/settings/networking")
    page.get_by_role("button", name="Expose on a domain").click(timeout=PATIENT)
    page.get_by_label("Domain", exact=True).fill("ideas.example.org")
    page.get_by_role("button", name="Continue").click()
    page.get_by_role("button", name="Expose", exact=True).click(timeout=PATIENT)
    expect(page).to_have_url(re.compile("/operations/"), timeout=PATIENT)
    here.open(f"/o/{org}/services/{done['subject']['id']}/connect")
    expect(page.get_by_role("main")).to_contain_text("http://ideas.example.org/ simulated", timeout=PATIENT)
    expect(page.get_by_role("link", name="http://ideas.example.org/")).to_have_count(0)  # it would lead nowhere
    expect(page.get_by_role("main")).not_to_contain_text("DNS record")
