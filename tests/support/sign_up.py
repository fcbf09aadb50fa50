"""Opening a running portal for sign-up, and signing up in a browser through the mail."""

from __future__ import annotations

from playwright.sync_api import Page

from tests.support.portal import Portal
from tests.support.receivers import Mailbox
from tests.support.waiting import wait_for

PUBLIC_ADDRESSES_ONLY = {"ANYWHERE_ALLOW_LOOPBACK_CLUSTERS": "0", "ANYWHERE_ALLOW_PRIVATE_ADDRESSES": "0"}
CUSTOMER_PASSWORD = "a phrase that nobody guesses"


def open_sign_up(portal: Portal, mailbox: Mailbox) -> None:
    """Set the mail server, and open sign-up and the catalogue of a portal that runs with PUBLIC_ADDRESSES_ONLY."""
    server = {"host": "127.0.0.1", "port": mailbox.port, "security": "off", "sender": "portal@example.com"}
    with portal.client() as client:
        client.put("/api/v1/admin/mail/", json=server).raise_for_status()
        response = client.patch("/api/v1/admin/sign-up/", json={"admits": "open", "is_catalog_public": True})
        assert response.is_success, response.text


def sign_up_through_mail(page: Page, mailbox: Mailbox, email: str, organization: str) -> str:
    """Sign up from the open sign-up form with CUSTOMER_PASSWORD; return the slug of the organization that opens."""
    earlier = len(mailbox.mails)
    page.get_by_role("heading", name="Sign up").wait_for()
    page.get_by_label("Email").fill(email)
    page.get_by_role("button", name="Send a link").click()
    page.get_by_role("heading", name="Check your mail").wait_for()
    mails = wait_for(lambda: [mail for mail in mailbox.mails[earlier:] if mail["To"] == email], f"a mail to {email}")
    page.goto(Mailbox(mails=mails).last_link())
    page.get_by_label("Organization").fill(organization)
    page.get_by_label("New password").fill(CUSTOMER_PASSWORD)
    page.get_by_role("button", name="Create account").click()
    page.wait_for_url("**/o/**")
    return page.url.partition("/o/")[2].partition("/")[0]
