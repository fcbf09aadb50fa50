"""One-time links of invitations and password resets, with a real SMTP server."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest
from django.core.cache import cache
from django.utils import timezone

from anywhere.accounts import invitation_links, tasks
from anywhere.accounts.models import AuditEntry, IdempotencyRecord, Invitation, Role, User
from anywhere.web.connections import MailServer
from tests.support import factories, receivers

pytestmark = pytest.mark.django_db
ADA, NEW = "ada@example.com", "a long new secret"


@pytest.fixture(autouse=True)
def owner():
    cache.clear()
    person = factories.user()
    factories.organization("acme", owner=person)
    factories.organization("zoo", owner=person)
    return person


@pytest.fixture
def mailbox(settings):
    with receivers.mailbox() as box:
        settings.MAIL_SERVER = MailServer("127.0.0.1", box.port)
        yield box


def post(path, person=None, **body):
    return factories.client(person).post(f"/api/v1/{path}/", body)


def secret_of(link):
    return link.partition("#")[2]


def invite(owner, org="acme", email=ADA):
    return secret_of(post(f"organizations/{org}/members", owner, email=email, role="member").json()["link"])


def accept(secret, person=None, password=NEW):
    return post("auth/invitation/accept", person, secret=secret, password=password)


def reset(secret, password=NEW):
    return post("auth/password-reset/confirm", secret=secret, new_password=password)


def mail_invitation():
    tasks.send_invitation.apply([Invitation.objects.get().shown_digest]).get()


def test_a_link_creates_the_account_once_and_signs_nobody_in(owner):
    secret = invite(owner, email="Ada@Example.com")
    assert post("auth/invitation/inspect", secret=secret).json()["has_account"] is False
    assert accept(secret, password="short").json()["code"] == "account.weak_password"
    assert post("auth/invitation/accept", secret=secret).json()["code"] == "account.weak_password"
    joined = accept(secret)
    assert (joined.json()["role"], list(joined.cookies)) == ("member", [])
    assert post("auth/tokens", email=ADA, password=NEW).status_code == 201
    assert accept(secret).json()["code"] == "link.not_valid"


def test_a_link_never_opens_an_existing_account(owner):
    ada, secret = factories.user(ADA), invite(owner)
    assert {accept(secret, person).json()["code"] for person in (None, owner)} == {"member.sign_in_needed"}
    assert accept(secret, ada).status_code == 200
    assert User.objects.get(email=ADA).check_password(factories.PASSWORD)


def test_a_link_is_neither_stored_nor_shown_again(owner):
    client, acme = factories.client(owner), "/api/v1/organizations/acme/"
    invited = client.post(f"{acme}members/", {"email": ADA, "role": "owner"}, headers={"Idempotency-Key": "k"}).json()
    stored = [list(model.objects.values()) for model in (Invitation, AuditEntry, IdempotencyRecord)]
    shown = [client.get(acme + path).json() for path in ("invitations/", f"members/{invited['id']}/")]
    assert secret_of(invited["link"]) not in json.dumps([stored, shown], default=str)


def test_an_inviter_who_claims_an_address_gets_none_of_its_later_invitations(owner, mailbox):
    accept(invite(owner))
    invite(owner, "zoo")
    impostor, later = User.objects.get(email=ADA), Invitation.objects.get()
    client = factories.client(impostor)
    assert client.get("/api/v1/invitations/").json()["results"] == []
    assert {post(f"invitations/{later.pk}/{verb}", impostor).status_code for verb in ("accept", "decline")} == {404}

    tasks.send_password_reset(ADA)
    assert reset(secret_of(mailbox.last_link()), "of the real owner").status_code == 204
    assert client.get("/api/v1/account/").status_code == 401
    assert User.objects.get(email=ADA).is_address_confirmed


def test_a_mailed_invitation_confirms_an_existing_account(owner, mailbox):
    accept(invite(owner))
    invite(owner, "zoo")
    mail_invitation()
    assert accept(secret_of(mailbox.last_link()), User.objects.get(email=ADA)).status_code == 200
    assert User.objects.get(email=ADA).is_address_confirmed


def test_the_mail_has_its_own_link_and_keeps_names_out_of_its_headers(owner, mailbox):
    factories.client(owner).patch("/api/v1/organizations/acme/", {"name": "Äcme {link}\r\nBcc: all@example.com"})
    shown = invite(owner)
    mail_invitation()
    mail_invitation()
    [mail] = mailbox.mails
    assert (mail["To"], mail["Bcc"], mail["Subject"].strip()) == (
        ADA,
        None,
        "Join Äcme {link} Bcc: all@example.com on Anywhere",
    )
    assert accept(secret_of(mailbox.last_link())).status_code == 200
    assert User.objects.get(email=ADA).is_address_confirmed
    assert accept(shown).status_code == 404


@pytest.mark.parametrize("reply", ["450 later", "550 no"])
def test_a_refused_mail_is_reported_and_the_link_still_works(owner, mailbox, reply):
    mailbox.refuses, secret = reply, invite(owner)
    mail_invitation()
    [row] = factories.client(owner).get("/api/v1/organizations/acme/invitations/").json()["results"]
    assert (row["mail_state"], reply in row["mail_error"], accept(secret).status_code) == ("failed", True, 200)


def test_the_mails_of_one_inviter_are_limited(owner, mailbox):
    earlier = range(invitation_links.MAILS_PER_HOUR - 1)
    AuditEntry.objects.bulk_create(AuditEntry(actor=owner, action="member.invite") for _ in earlier)
    invite(owner)
    invite(owner, "zoo")
    assert dict(Invitation.objects.values_list("organization__slug", "mail_state")) == {
        "acme": "sending",
        "zoo": "failed",
    }


def test_a_link_ends_with_time_a_renewal_and_the_role_of_its_inviter(owner):
    first = invite(owner)
    Invitation.objects.update(link_expires_at=timezone.now() - timedelta(seconds=1))
    assert accept(first).status_code == 404
    second = secret_of(post(f"organizations/acme/members/{Invitation.objects.get().pk}/link", owner).json()["link"])
    assert [post("auth/invitation/inspect", secret=secret).status_code for secret in (first, second)] == [404, 200]
    owner.memberships.update(role=Role.MEMBER)
    assert accept(second).status_code == 404


def test_only_an_active_account_with_a_password_gets_a_reset_mail_and_only_one(mailbox):
    people = [factories.user(ADA), factories.user(is_active=False), User.objects.create_user("sso@example.com")]
    for email in [ADA, "nobody@example.com", *(person.email for person in people)]:
        tasks.send_password_reset(email)
    assert [mail["To"] for mail in mailbox.mails] == [ADA]


def test_requests_for_a_reset_are_throttled():
    assert [post("auth/password-reset", email=ADA).status_code for _ in range(12)][-2:] == [200, 429]


def test_without_mail_an_administrator_passes_on_a_link_that_works_once(owner, settings):
    assert post("auth/password-reset", email=owner.email).json() == {"can_mail": False}
    browser = factories.client()
    browser.force_login(owner)
    secret = secret_of(post(f"admin/people/{owner.pk}/reset-link", factories.user(is_staff=True)).json()["link"])
    assert browser.get("/api/v1/account/").status_code == 200
    of_another = f"{factories.user().pk.hex}.{secret.partition('.')[2]}"
    assert {reset(wrong).status_code for wrong in ("x", ".", secret[:-1], f"{secret}é", of_another)} == {404}
    lifetime, settings.PASSWORD_RESET_TIMEOUT = settings.PASSWORD_RESET_TIMEOUT, -1
    assert reset(secret).status_code == 404
    settings.PASSWORD_RESET_TIMEOUT = lifetime
    assert [reset(secret, password).status_code for password in ("short", NEW, NEW)] == [400, 204, 404]
    assert browser.get("/api/v1/account/").status_code == 401
    trail = AuditEntry.objects.filter(organization__slug="acme").values_list("action", flat=True)
    assert {"account.create_reset_link", "account.reset_password"} <= set(trail)
