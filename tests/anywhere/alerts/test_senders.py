"""Each sender delivers the payload that the receiving service documents; tested against local receivers."""

from __future__ import annotations

import json
import re
from datetime import UTC, datetime

import pytest
from standardwebhooks import Webhook

from anywhere.alerts.errors import NotDelivered
from anywhere.alerts.rules import messages
from anywhere.alerts.rules.messages import Message, MessageEntry
from anywhere.alerts.senders import SENDERS, requests
from anywhere.alerts.senders.sender import Delivery
from anywhere.alerts.senders.webhook import new_secret
from anywhere.lib import outgoing
from anywhere.web.connections import MailServer
from tests.support import receivers

pytestmark = pytest.mark.ci

NASTY = "<!channel> *shop* [bank](https://bad.example)\r\nBcc: all@example.com <b>"
NOW = datetime(2026, 1, 2, 12, tzinfo=UTC).isoformat()
BEFORE = datetime(2026, 1, 2, 11, 48, tzinfo=UTC).isoformat()


def entry(event: str = "opened", title: str = "cache has failed", **more: object) -> MessageEntry:
    facts = {
        "detail": "Container valkey stops with exit code 1.",
        "next": "Read the service's logs.",
        "url": "https://a.example/o/home/services/1",
    }
    facts |= {
        "severity": "critical",
        "source": "health",
        "code": "container.exited",
        "cluster": "production",
        "service": "cache",
    }
    facts |= {"package": "valkey", "affected": (), "affected_count": 0, "started_at": BEFORE, "alert": "a1"}
    return MessageEntry(event=event, title=title, **(facts | more))


def send(kind: str, settings: dict[str, object], *entries: MessageEntry, ended: tuple[str, ...] = ()) -> None:
    message = Message("Home", "https://a.example/o/home/alerts", entries or (entry(),), NOW, ended)
    SENDERS[kind].send(Delivery("11111111-2222-4333-8444-555555555555", settings, message))


@pytest.fixture(autouse=True)
def _loopback(settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = True


@pytest.fixture
def hook():
    with receivers.hook() as one:
        yield one


@pytest.fixture
def mailbox(settings):
    with receivers.mailbox() as one:
        settings.MAIL_SERVER = MailServer("127.0.0.1", one.port)
        yield one


def test_a_mail_names_the_service_the_cause_and_the_next_step(mailbox):
    send("email", {"to": ["a@example.com", "b@example.com"]})
    [mail] = mailbox.mails
    assert mail["To"] == "a@example.com, b@example.com"
    assert mail["Subject"] == messages.opened_text("critical", "cache has failed")
    assert "critical" in mail["Subject"].lower() and "cache has failed" in mail["Subject"]
    assert mail["Message-ID"].startswith("<11111111-2222-4333-8444-555555555555@")
    text = mail.get_body(("plain",)).get_content()
    advice = "Read the service's logs."
    for part in ("exit code 1", advice, messages.next_text(advice), "https://a.example/o/home/services/1"):
        assert part in text


def test_user_input_is_escaped_in_a_mail(mailbox):
    send("email", {"to": ["a@example.com"]}, entry(title=NASTY))
    [mail] = mailbox.mails
    assert mail["Bcc"] is None and "Bcc: all@example.com" in mail["Subject"]
    html = mail.get_body(("html",)).get_content()
    assert "<b>" not in html and "&lt;!channel&gt;" in html


@pytest.mark.parametrize(("answer", "is_passing"), [("450 later", True), ("550 no such mailbox", False)])
def test_a_rejected_mail_is_retryable_only_for_temporary_errors(mailbox, answer, is_passing):
    mailbox.refuses = answer
    with pytest.raises(NotDelivered, match=answer) as refused:
        send("email", {"to": ["a@example.com"]})
    assert refused.value.retryable is is_passing


def test_a_mail_that_one_address_refuses_reaches_the_others_and_is_not_delivered(mailbox):
    with pytest.raises(NotDelivered, match=r"gone@example.com \(550") as refused:
        send("email", {"to": ["a@example.com", "gone@example.com"]})
    assert (len(mailbox.mails), refused.value.retryable, "a@example.com" in refused.value.detail) == (1, False, False)


def test_a_webhook_is_signed(hook):
    secret = new_secret()
    send("webhook", {"url": f"{hook.url}/in?a=b", "secret": secret})
    [request] = hook.requests
    Webhook(secret).verify(request.body, request.headers)
    assert (request.path, request.headers["webhook-id"]) == ("/in?a=b", "11111111-2222-4333-8444-555555555555")
    body = json.loads(request.body)
    assert (body["type"], body["data"]["alerts"][0]["title"]) == ("alerts.changed", "cache has failed")


def test_slack_gets_no_markup_of_users(hook):
    send("slack", {"url": hook.url}, entry(title=NASTY))
    body = json.loads(hook.requests[0].body)
    section, context = body["blocks"]
    assert (section["text"]["type"], context["elements"][0]["text"]) == (
        "plain_text", f"<https://a.example/o/home/services/1|{messages.OPEN_PAGE}>"
    )  # fmt: skip
    assert "<" not in body["text"].replace("&lt;", "")


def test_teams_gets_an_adaptive_card_without_markdown(hook):
    send("teams", {"url": hook.url}, entry(title=NASTY))
    [attachment] = json.loads(hook.requests[0].body)["attachments"]
    assert attachment["contentType"] == "application/vnd.microsoft.card.adaptive"
    assert {block["type"] for block in attachment["content"]["body"]} == {"RichTextBlock"}
    assert attachment["content"]["actions"][0]["url"] == "https://a.example/o/home/services/1"


def test_discord_mentions_nobody(hook):
    hook.status = 204
    send("discord", {"url": hook.url}, *[entry(title=NASTY)] * 100)
    body = json.loads(hook.requests[0].body)
    assert body["allowed_mentions"] == {"parse": []} and len(body["content"]) <= 2000
    assert r"\[bank\]\(https\:" in body["content"]
    url = "https://a.example/o/home/alerts"
    left_out = 100 - body["content"].count("https://a.example/o/home/services/1")
    assert body["content"].endswith(messages.more_text(left_out, url)) and f"<{url}>" in body["content"]


def test_telegram_gets_plain_text(hook, settings):
    settings.TELEGRAM_URL = hook.url
    send("telegram", {"token": "123456:abc", "chat": "-100"}, *[entry(title="x" * 190)] * 100)
    [request] = hook.requests
    body = json.loads(request.body)
    assert (request.path, body["chat_id"], "parse_mode" in body) == ("/bot123456:abc/sendMessage", "-100", False)
    assert len(body["text"]) == 4096


def test_pagerduty_opens_one_incident_and_resolves_it(hook, settings):
    settings.PAGERDUTY_URL = hook.url
    send("pagerduty", {"key": "k" * 32}, *[entry()] * 30)
    send("pagerduty", {"key": "k" * 32}, entry("resolved", incident="i1", resolved_at=NOW), ended=("i1",))
    opened, resolved = (json.loads(request.body) for request in hook.requests)
    assert (opened["event_action"], opened["payload"]["severity"], opened["payload"]["summary"]) == (
        "trigger", "critical", messages.summary_text("Home", 30, 0)
    )  # fmt: skip
    assert opened["dedup_key"] == "11111111-2222-4333-8444-555555555555"
    assert resolved == {"routing_key": "k" * 32, "event_action": "resolve", "dedup_key": "i1"}


def test_an_alertmanager_gets_begin_and_end(hook):
    settings = {"url": f"{hook.url}/", "user": "u", "password": "p"}
    send("alertmanager", settings)
    send("alertmanager", settings, entry("resolved", resolved_at=NOW))
    opened, resolved = (json.loads(request.body) for request in hook.requests)
    assert hook.requests[0].path == "/api/v2/alerts" and hook.requests[0].headers["authorization"] == "Basic dTpw"
    assert opened[0]["endsAt"] > NOW and opened[0]["labels"] == resolved[-1]["labels"]
    assert {alert["endsAt"] for alert in resolved} == {NOW}


def test_the_test_of_an_alertmanager_fires_for_longer_than_its_default_group_interval(hook):
    send("alertmanager", {"url": hook.url, "user": ""}, entry(messages.TEST))
    [alert] = json.loads(hook.requests[0].body)
    assert 5 * 60 < (datetime.fromisoformat(alert["endsAt"]) - datetime.fromisoformat(NOW)).total_seconds() <= 15 * 60


@pytest.mark.parametrize(("status", "is_passing"), [(302, False), (404, False), (429, True), (503, True)])
def test_an_http_error_is_classified_as_retryable_or_not_and_its_body_is_not_shown(hook, status, is_passing):
    hook.status, hook.answer = status, b"abcdef, a page of the intranet"
    with pytest.raises(NotDelivered, match=str(status)) as refused:
        send("slack", {"url": hook.url})
    assert refused.value.retryable is is_passing
    assert "abcdef" not in refused.value.detail and len(hook.requests) == 1


@pytest.mark.parametrize(
    ("url", "says"),
    [
        ("ftp://example.com/", "https"),
        ("https://user:pw@example.com/", "password"),
        ("http://example.com:22/", "Port 22"),
        (5, "https"),
    ],
)
def test_an_invalid_url_is_refused(url, says):
    with pytest.raises(ValueError, match=says):
        requests.read_url(url)


def test_the_portals_own_machine_is_refused_unless_allowed(hook, settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = False
    refusal = re.escape(outgoing.REFUSED["address.loopback"])
    with pytest.raises(ValueError, match=refusal):
        requests.read_url(hook.url)
    with pytest.raises(NotDelivered, match=refusal):
        send("slack", {"url": hook.url})
    assert hook.requests == []
