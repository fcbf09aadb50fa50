"""Signing up with a real SMTP server, the limits that follow, and the catalogue that visitors see."""

from __future__ import annotations

from concurrent.futures import ThreadPoolExecutor, wait
from datetime import timedelta

import pytest
from django.db import connection, transaction
from django.utils import timezone

from anywhere.accounts import invitation_links
from anywhere.accounts.errors import SignUpLimitReached
from anywhere.accounts.models import Allowance, AllowanceUse, Invitation, Organization, Role, User
from anywhere.alerts.models import Notice
from anywhere.alerts.operations import outbox
from anywhere.alerts.rules import messages
from anywhere.signon import tasks
from anywhere.signon.models import IdentityProvider, SignUpLink
from anywhere.web.connections import MailServer
from services.builds.actions import save_upload
from tests.support import factories, receivers

pytestmark = [pytest.mark.django_db, pytest.mark.ci]
ADA, PASSWORD, LIMITED = "ada@example.org", "a long new secret", "sign_up.limit_reached"


@pytest.fixture
def mailbox(settings):
    settings.ALLOW_LOOPBACK_CLUSTERS = settings.ALLOW_PRIVATE_ADDRESSES = False
    settings.HTTP_PROXY = settings.HTTPS_PROXY = ""
    with receivers.mailbox() as box:
        settings.MAIL_SERVER = MailServer("127.0.0.1", box.port)
        yield box


@pytest.fixture
def is_open(mailbox):
    assert configure(admits="open").status_code == 200


@pytest.fixture
def ada(mailbox, is_open):
    assert complete(mailed_secret(mailbox)).json()["slug"] == "acme"
    return User.objects.get(email=ADA)


def configure(**body):
    return factories.client(factories.user(is_staff=True)).patch("/api/v1/admin/sign-up/", body)


def post(path, person=None, **body):
    return factories.client(person).post(f"/api/v1/{path}/", body)


def limited_organization(**members):
    organization = factories.organization(**members)
    organization.allowance = Allowance.objects.create()
    organization.save()
    return organization


def mailed_secret(mailbox, email=ADA, **body):
    response = post("auth/sign-up", email=email, **body)
    assert (response.status_code, response.content) == (204, b"")
    tasks.send_sign_up_link.apply([str(SignUpLink.objects.latest("created_at").pk)]).get()
    return mailbox.last_link().partition("#")[2]


def complete(secret, password=PASSWORD):
    return post("auth/sign-up/complete", secret=secret, organization="Acme", password=password)


def test_it_is_off_by_default(mailbox):
    assert post("auth/sign-up", email=ADA).json()["code"] == "sign_up.closed"


def test_only_the_mailed_link_creates_the_account_and_only_once(mailbox, is_open):
    factories.organization("acme")
    first, second = mailed_secret(mailbox, "Ada@Example.org", next="//elsewhere.example"), mailed_secret(mailbox)
    assert post("auth/sign-up/inspect", secret=first).json()["next"] == "/"
    assert complete(first, "short").json()["fields"].keys() == {"password"}
    assert not User.objects.filter(email=ADA).exists() and first not in str(list(SignUpLink.objects.values()))
    assert complete(first).json()["slug"].startswith("acme-")
    assert [complete(secret, "another long secret").status_code for secret in (first, second)] == [404, 404]
    assert post("auth/tokens", email=ADA, password=PASSWORD, name="test").status_code == 201


def test_only_the_mailbox_learns_of_an_existing_account(mailbox, is_open):
    factories.user(ADA)
    assert mailed_secret(mailbox) == "" and "/sign-in" in mailbox.last_link()


def test_a_link_expires(mailbox, is_open):
    secret = mailed_secret(mailbox)
    SignUpLink.objects.update(expires_at=timezone.now())
    assert complete(secret).status_code == 404


def test_domains_are_matched_exactly(mailbox):
    assert configure(admits="domains").status_code == 400
    configure(admits="domains", domains=["Example.org"])
    for email in ("a@sub.example.org", "a@example.org.test", "a%b.test@example.org", '"a@b.test"@example.org'):
        assert post("auth/sign-up", email=email).status_code == 400, email
    secret = mailed_secret(mailbox)
    configure(domains=["example.net"])
    assert complete(secret).status_code == 400


def test_requests_are_limited_for_a_mailbox_and_for_a_network(is_open):
    assert [post("auth/sign-up", email=f"a+{n}@example.org").status_code for n in range(4)] == [204] * 3 + [429]
    assert [post("auth/sign-up", email=f"b{n}@example.org").status_code for n in range(8)] == [204] * 7 + [429]
    SignUpLink.objects.update(created_at=timezone.now() - timedelta(minutes=61))
    assert post("auth/sign-up", email="a@example.org").status_code == 204


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("ALLOW_LOOPBACK_CLUSTERS", True),
        ("ALLOW_PRIVATE_ADDRESSES", True),
        ("HTTPS_PROXY", "proxy.test"),
        ("MAIL_SERVER", MailServer()),
    ],
)
def test_a_setting_suspends_sign_up_and_keeps_it_off(mailbox, is_open, settings, name, value):
    secret = mailed_secret(mailbox)
    setattr(settings, name, value)
    assert complete(secret).status_code == post("auth/sign-up", email=ADA).status_code == 403
    assert configure(admits="off").status_code == 200
    assert configure(admits="open").json()["code"] == "sign_up.not_possible"


def test_required_single_sign_on_ends_links_and_invitations(mailbox, is_open):
    secret = mailed_secret(mailbox)
    link = post("admin/sign-up/invite", factories.user(is_staff=True), email=ADA).json()["link"]
    IdentityProvider.objects.create(name="Directory", is_required=True)
    assert (complete(secret).status_code, complete(link.partition("#")[2]).status_code) == (403, 409)


def test_an_invitation_works_without_sign_up_until_it_or_its_inviter_ends():
    inviter = factories.user(is_staff=True)
    used, withdrawn, orphaned = (
        post("admin/sign-up/invite", inviter, email=f"{name}@example.org").json()["link"].partition("#")[2]
        for name in "abc"
    )
    assert complete(used).status_code == 200
    organization = Organization.objects.get(slug="acme")
    assert (organization.memberships.get().user.email, organization.allowance) == ("a@example.org", None)
    post("admin/sign-up/withdraw", inviter, email="b@example.org")
    assert complete(withdrawn).status_code == 404
    assert post("admin/sign-up/withdraw", inviter, email="b@example.org").status_code == 404
    User.objects.filter(pk=inviter.pk).update(is_staff=False)
    assert complete(orphaned).status_code == 404


def test_organizations_share_their_limits_until_these_are_lifted(ada):
    assert post("organizations", ada, name="second").status_code == 201
    assert post("organizations", ada, name="third").json()["code"] == LIMITED
    assert post("organizations/acme/clusters/practice", ada).status_code == 202
    assert post("organizations/second/clusters/practice", ada).json()["code"] == LIMITED
    assert not post(f"admin/people/{ada.pk}/lift-limits", factories.user(is_staff=True)).json()["has_sign_up_limits"]
    ada.refresh_from_db()
    assert post("organizations/second/clusters/practice", ada).status_code == 202
    assert post("organizations", ada, name="third").status_code == 201


def test_rows_and_uploads_are_limited(ada):
    acme = Organization.objects.get(slug="acme")
    cluster, package = factories.cluster(acme), factories.package()
    factories.service(acme, cluster=cluster, package=package, state="uninstalled")
    AllowanceUse.objects.create(allowance=acme.allowance, kind="uploads", amount=498)
    for create, room in (
        (lambda: factories.cluster(acme), 2),
        (lambda: factories.service(acme, cluster=cluster, package=package), 20),
        (lambda: factories.repository(acme), 2),
        (lambda: factories.channel(acme), 5),
        (lambda: save_upload(acme, b"\x1f\x8b"), 2),
        (lambda: IdentityProvider.objects.create(organization=acme), 0),
    ):
        for _ in range(room):
            create()
        with pytest.raises(SignUpLimitReached):
            create()


def test_invitations_are_only_mailed_are_limited_and_pass_the_limits_on(ada, mailbox):
    responses = [post("organizations/acme/members", ada, email=f"{n}@example.org", role="owner") for n in range(11)]
    assert [response.json()["link"] for response in responses[:10]] == [""] * 10
    assert responses[10].json()["code"] == LIMITED
    invitation_links.mail_invitation(Invitation.objects.get(email="0@example.org").shown_digest)
    post("auth/invitation/accept", secret=mailbox.last_link().partition("#")[2], password=PASSWORD)
    post("organizations", ada, name="second")
    assert post("organizations", User.objects.get(email="0@example.org"), name="third").json()["code"] == LIMITED


def test_every_recipient_of_a_channel_counts_for_a_day(ada, mailbox):
    recipients = [f"{n}@example.org" for n in range(20)]
    channel = factories.channel(Organization.objects.get(slug="acme"), settings={"to": recipients})
    mailbox.mails.clear()
    assert [post(f"channels/{channel.pk}/test", ada).json()["delivered"] for _ in range(6)] == [True] * 5 + [False]
    assert len(mailbox.mails) == 5
    AllowanceUse.objects.update(created_at=timezone.now() - timedelta(hours=25))
    assert post(f"channels/{channel.pk}/test", ada).json()["delivered"]


def test_retries_of_a_mail_count_once_and_added_recipients_count_too(mailbox):
    recipients, now = [f"{n}@example.org" for n in range(20)], timezone.now()
    channel = factories.channel(limited_organization(), settings={"to": recipients[:19]})
    entry = messages.MessageEntry("1", messages.TEST, "info", "portal", "test", "Down", *[""] * 6, (), 0, str(now))
    message = messages.to_json(messages.Message("Acme", "", (entry,), str(now)))
    notice = Notice.objects.create(channel=channel, due_at=now, message=message)
    mailbox.refuses = "451 try again later"
    assert [outbox.deliver(notice) for _ in range(7)] == [False] * 7
    mailbox.refuses, channel.settings = "", {"to": recipients}
    assert outbox.deliver(notice) and len(mailbox.mails) == 1
    assert AllowanceUse.objects.get().amount == 20


def test_lifting_limits_leaves_those_of_a_co_owned_organization(ada):
    foreign = limited_organization(owner=ada)
    for _ in range(2):
        assert post(f"admin/people/{ada.pk}/lift-limits", factories.user(is_staff=True)).status_code == 200
        assert list(Organization.objects.exclude(allowance=None)) == [foreign]


def test_an_inviter_keeps_their_limits_in_an_organization_without_any(ada, mailbox):
    colleague, path = factories.user(), "organizations/free/members"
    factories.organization("free", owner=ada).memberships.create(user=colleague, role=Role.OWNER)
    AllowanceUse.objects.create(allowance=ada.allowance, kind="invitations", amount=9)
    assert post(path, ada, email="bob@example.org", role="member").json()["link"] == ""
    assert post(path, ada, email="eve@example.org", role="member").json()["code"] == LIMITED
    assert "#" in post(path, colleague, email="eve@example.org", role="member").json()["link"]
    invitation_links.mail_invitation(Invitation.objects.get(email="bob@example.org").shown_digest)
    post("auth/invitation/accept", secret=mailbox.last_link().partition("#")[2], password=PASSWORD)
    assert User.objects.get(email="bob@example.org").allowance == ada.allowance


def test_adding_a_member_with_a_password_neither_creates_nor_reveals_an_account(ada):
    known, unknown = (
        post("organizations/acme/members", ada, email=email, role="member", password=PASSWORD).json()
        for email in (factories.user(name="Planted").email, "new@example.org")
    )
    assert known["link"] == "" and not User.objects.filter(email="new@example.org").exists()
    assert {key for key in known if known[key] != unknown[key] and not key.endswith("_at")} == {"id", "email"}


def test_aliases_of_a_mailbox_share_its_limits(ada, mailbox):
    assert complete(mailed_secret(mailbox, "ada+1@example.org")).status_code == 200
    assert complete(mailed_secret(mailbox, "a.da+2@example.org")).json()["code"] == LIMITED
    assert not User.objects.filter(email="a.da+2@example.org").exists()
    assert complete(mailed_secret(mailbox, "ada@example.net")).status_code == 200


def test_only_the_address_that_the_proxy_adds_counts(is_open):
    def ask(number, peer):
        body, forwarded = {"email": f"{number}@example.org"}, f"198.51.100.{number}, {peer}"
        return factories.client().post("/api/v1/auth/sign-up/", body, HTTP_X_FORWARDED_FOR=forwarded).status_code

    assert [ask(number, "192.0.2.1") for number in range(11)] == [204] * 10 + [429]
    assert ask(11, "192.0.2.2") == 204


@pytest.mark.django_db(transaction=True)
def test_two_organizations_cannot_both_take_the_last_practice_cluster():
    *earlier, first, second = (limited_organization() for _ in range(51))
    for organization in earlier:
        factories.cluster(organization, is_practice=True)

    def compete():
        try:
            with transaction.atomic():
                factories.cluster(second, is_practice=True)
        finally:
            connection.close()

    with ThreadPoolExecutor() as pool, transaction.atomic():
        factories.cluster(first, is_practice=True)
        rival = pool.submit(compete)
        wait([rival], timeout=2)
    assert isinstance(rival.exception(), SignUpLimitReached)


def test_a_failed_practice_cluster_counts_although_its_name_is_used_again(ada):
    factories.cluster(Organization.objects.get(slug="acme"), "trial", state="failed", is_practice=True, practice_id="1")
    assert post("organizations/acme/clusters/practice", ada, name="trial").json()["code"] == LIMITED


def test_restoring_a_service_needs_room(ada):
    acme = Organization.objects.get(slug="acme")
    place = {"cluster": factories.cluster(acme), "package": factories.package()}
    gone = factories.service(acme, state="uninstalled", restorable_until=timezone.now() + timedelta(days=1), **place)
    running = [factories.service(acme, **place) for _ in range(20)]
    assert post(f"services/{gone.pk}/restore", ada).json()["code"] == LIMITED
    acme.services.filter(pk=running[0].pk).update(state="uninstalled")
    assert post(f"services/{gone.pk}/restore", ada).status_code == 202


def test_visitors_see_only_public_packages_and_only_when_allowed():
    shown, visitor = factories.package("shown"), factories.client()
    hidden = [factories.package(listing="organization"), factories.package(listing="requested")]
    shown.versions.update(plans=[{"name": "small", "title": "Small", "summary": "", "values": {"key": "planted"}}])
    factories.price(shown, since=timezone.now() - timedelta(days=1))
    assert visitor.get("/api/v1/catalog/public/").status_code == 401
    configure(is_catalog_public=True)
    assert [row["name"] for row in visitor.get("/api/v1/catalog/public/").json()["results"]] == ["shown"]
    response = visitor.get("/api/v1/catalog/public/", {"package": shown.reference})
    assert "730.00" in response.json()["results"][0]["plans"][0]["price"] and b"planted" not in response.content
    for package in hidden:
        package.versions.update(icon="<svg>planted</svg>")
        assert visitor.get("/api/v1/catalog/public/", {"package": package.reference}).json()["results"] == []
        assert b"planted" not in visitor.get("/api/v1/catalog/public/icon/", {"package": package.reference}).content
