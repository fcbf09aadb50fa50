"""What a person has started, and what becomes of it when they lose their role in each of the ways there are."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.apps import apps
from django.utils import timezone

from anywhere.accounts import administration, memberships
from anywhere.accounts.limits import Place
from anywhere.accounts.models import Invitation, Role, User
from anywhere.clusters import joins
from anywhere.clusters.models import Cluster
from anywhere.lib.errors import AppError
from anywhere.operations.access import is_still_allowed
from catalog.publishing import trusted_jobs
from services.approvals import actions as approvals
from services.approvals import selectors as approvers
from services.approvals.models import Approval
from services.consoles.access import get_service_for_console
from services.pages import actions as pages
from services.rollouts.selectors import may_change
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
ACME, SOURCE = "/api/v1/organizations/acme/", "sso:provider"
Works = Callable[[], bool]


class Departure:
    """Leo is an owner of `acme` by single sign-on, and will leave. Olga stays."""

    def __init__(self) -> None:
        self.olga, self.leo = factories.user(is_staff=True), factories.user()
        self.acme = factories.organization("acme", owner=self.olga)
        self.membership = memberships.grant(self.acme, self.leo, SOURCE, Role.OWNER)
        self.client, self.service = factories.client(self.leo), factories.service(self.acme)
        self.path = f"/api/v1/services/{self.service.pk}/"

    def person(self) -> User:
        return User.objects.get(pk=self.leo.pk)

    def invite(self) -> tuple[Any, dict[str, Any]]:
        invited = factories.user()
        invitation = self.client.post(f"{ACME}members/", {"email": invited.email, "role": "owner"}).json()
        return factories.client(invited), invitation


def limit_elsewhere(it: Departure) -> None:
    memberships.grant(it.acme, it.leo, SOURCE, Role.MEMBER)
    memberships.change_access(it.membership, it.olga, None, Place(it.service.cluster_id, "elsewhere"))


WAYS: dict[str, Callable[[Departure], Any]] = {
    "stays": lambda it: None,
    "removed": lambda it: factories.client(it.olga).delete(f"{ACME}members/{it.membership.pk}/"),
    "demoted": lambda it: memberships.grant(it.acme, it.leo, SOURCE, Role.VIEWER),
    "disabled": lambda it: administration.change_person(it.leo, it.olga, is_active=False),
    "suspended": lambda it: memberships.suspend(it.acme, it.leo, SOURCE),
    "limited": limit_elsewhere,
}


def passes(check: Callable[[], Any]) -> bool:
    try:
        check()
    except AppError:
        return False
    return True


def personal_token(it: Departure) -> Works:
    return lambda: it.client.post(f"{it.path}restart/", {}).status_code == 202


def session(it: Departure) -> Works:
    browser = factories.client()
    browser.force_login(it.leo)
    return lambda: browser.post(f"{it.path}restart/", {}).status_code == 202


def invitation_by_id(it: Departure) -> Works:
    invited, invitation = it.invite()
    return lambda: invited.post(f"/api/v1/invitations/{invitation['id']}/accept/").status_code == 200


def invitation_by_link(it: Departure) -> Works:
    invited, invitation = it.invite()
    body = {"secret": invitation["link"].partition("#")[2]}
    return lambda: invited.post("/api/v1/auth/invitation/accept/", body).status_code == 200


def invitation_in_the_owners_list(it: Departure) -> Works:
    it.invite()
    return lambda: bool(factories.client(it.olga).get(f"{ACME}invitations/").json()["results"][0]["link_expires_at"])


def offer_of_a_namespace(it: Departure) -> Works:
    guest = factories.user()
    factories.organization("lab", owner=guest)
    Cluster.objects.update(access_mode="cluster")
    share = it.client.post(f"{ACME}shares/", {"cluster": it.service.cluster.name, "guest": "lab"}).json()["subject"]
    it.service.cluster.shares.update(is_ready=True)
    address = f"/api/v1/organizations/lab/shares/{share['id']}/accept/"
    return lambda: factories.client(guest).post(address, {}).status_code == 202


def support_access(it: Departure) -> Works:
    provider, engineer = it.service.package.provider, factories.user()
    provider.organization.memberships.create(user=engineer, role=Role.MEMBER)
    request = it.client.post(f"{it.path}support/", {"text": "It stopped."}).json()
    address = f"/api/v1/providers/{provider.slug}/support/{request['id']}/"
    return lambda: factories.client(engineer).get(address).status_code == 200


def command_that_connects_a_cluster(it: Departure) -> Works:
    _, code = joins.ask(it.acme, it.leo, name="new")
    return lambda: passes(lambda: joins.find(code))


def job_that_publishes(it: Departure) -> Works:
    jobs = factories.provider(it.acme).trusted_jobs
    jobs.create(created_by=it.leo, issuer="https://ci.example", repository_id="1", workflow="release.yml")
    return lambda: trusted_jobs.is_owner(jobs.get())


def waiting_request(it: Departure) -> Works:
    Cluster.objects.update(needs_approval=True)
    held = it.client.post(f"{it.path}suspend/", {}).json()["approval"]["id"]
    return lambda: factories.client(it.olga).post(f"{ACME}approvals/{held}/approve/", {}).status_code == 200


def sign_off(it: Departure) -> Works:
    approval = Approval.objects.create(organization=it.acme, digest="a")
    approvals.sign(approval, it.leo, "a")
    return lambda: approvers.given(approval) == 1


def operation(it: Departure) -> Works:
    queued = factories.operation(it.acme, state="queued", requested_by=it.leo)
    return lambda: is_still_allowed(queued)


def automatic_updates(it: Departure) -> Works:
    return lambda: may_change(it.person(), it.service)


# Open connections repeat these checks whenever a person's access changes.


def console_with_an_hour_of_access(it: Departure) -> Works:
    Cluster.objects.update(needs_approval=True)
    approvals.approve(factories.held_request(it.service, it.leo), it.olga)
    return lambda: passes(lambda: get_service_for_console(it.person(), it.service.pk))


def web_page(it: Departure) -> Works:
    label = pages.pages_of(it.service, ["web"])["web"].label
    return lambda: passes(lambda: pages.page_for(it.person(), label))


def forwarded_port(it: Departure) -> Works:
    return lambda: it.client.get(f"{it.path}forward/").status_code not in (401, 403, 404)


# These belong to the organization. The threat model says what to renew.


def token_of_a_service_account(it: Departure) -> Works:
    account = it.client.post(f"{ACME}service-accounts/", {"name": "ci"}).json()["id"]
    token = it.client.post(f"/api/v1/service-accounts/{account}/tokens/", {"name": "a", "scopes": ["read"]}).json()
    headers = {"Authorization": f"Bearer {token['token']}"}
    return lambda: factories.client().get(ACME, headers=headers).status_code == 200


def webhook_secret(it: Departure) -> Works:
    address = f"{it.path}deploy-on-push/secret/"
    seen = it.client.post(address, {}).json()["secret"]
    return lambda: factories.client(it.olga).post(address, {}).json()["secret"] == seen


ENDS = (
    personal_token, session, invitation_by_id, invitation_by_link, invitation_in_the_owners_list, offer_of_a_namespace,
    support_access, command_that_connects_a_cluster, job_that_publishes, waiting_request, sign_off, operation,
    automatic_updates, console_with_an_hour_of_access, web_page, forwarded_port,
)  # fmt: skip
STAYS = (token_of_a_service_account, webhook_secret)
WHILE_SUSPENDED = (support_access,)  # a routine suspension must not end it for good

# Every column that names a person: the case above that ends it, or why nothing has to.
RECORD, OWN = "it only records who did something", "it belongs to the account and gives no role"
COLUMNS: dict[str, Any] = {
    "accounts.FormerLimit.user": "it only restricts",
    "accounts.Membership.user": personal_token,
    "accounts.ApiToken.user": personal_token,
    "accounts.Invitation.invited_by": invitation_by_id,
    "accounts.AuditEntry.actor": RECORD,
    "accounts.IdempotencyRecord.user": "it repeats a response that the person has had",
    "alerts.Alert.acknowledged_by": RECORD,
    "alerts.Mute.created_by": RECORD,
    "approvals.HeldRequest.requested_by": waiting_request,
    "approvals.HeldRequest.decided_by": RECORD,
    "approvals.SignOff.user": sign_off,
    "catalog.TrustedJob.created_by": job_that_publishes,
    "clusters.ClusterShare.offered_by": offer_of_a_namespace,
    "clusters.Join.requested_by": command_that_connects_a_cluster,
    "machines.ServiceAccount.user": token_of_a_service_account,
    "metering.Price.created_by": RECORD,
    "operations.Operation.requested_by": operation,
    "policies.Pause.paused_by": RECORD,
    "rollouts.Rollout.started_by": RECORD,
    "rollouts.UpdateChoice.allowed_by": automatic_updates,
    "runs.JobRun.requested_by": RECORD,
    "services.OpenConsole.user": console_with_an_hour_of_access,
    "services.PageVisit.user": web_page,
    "services.PortForward.user": forwarded_port,
    "services.Service.requested_by": RECORD,
    "services.Stack.requested_by": RECORD,
    "previews.PreviewSettings.requested_by": "previews stop unless the person may still change every environment",
    "services.Revision.requested_by": RECORD,
    "signon.IdentityProvider.break_glass": "the last such administrator cannot be disabled",
    "signon.SignUpLink.invited_by": "the link ends with the role of administrator; see test_sign_up.py",
    "signon.LinkedIdentity.user": OWN,
    "support.SupportRequest.created_by": support_access,
    "services.ManagementGrant.granted_by": "the grant is the organization's: on-call must not end unnoticed",
    "services.ProviderAction.actor": RECORD,
    "support.IncidentUpdate.author": RECORD,
    "support.SupportMessage.author": RECORD,
    "support.SupportView.viewer": RECORD,
}


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize("start", [*ENDS, *STAYS], ids=lambda start: start.__name__)
def test_what_a_person_has_started_ends_with_their_role(start, way):
    departure = Departure()
    works = start(departure)
    WAYS[way](departure)
    assert works() == (way == "stays" or start in STAYS or (way == "suspended" and start in WHILE_SUSPENDED))


def test_every_column_that_names_a_person_is_classified():
    ours = [model for model in apps.get_models() if model.__module__.startswith(("anywhere.", "catalog.", "services."))]
    found = {str(field) for model in ours for field in model._meta.fields if field.related_model is User}
    assert found == set(COLUMNS), "Add the column to COLUMNS. If its row gives any access, add a case to ENDS too."


def test_an_invitation_expires_by_every_route_until_an_owner_renews_it():
    departure = Departure()
    invited, invitation = departure.invite()
    Invitation.objects.update(link_expires_at=timezone.now() - timedelta(seconds=1))
    accept = f"/api/v1/invitations/{invitation['id']}/accept/"
    assert (invited.get("/api/v1/invitations/").json()["results"], invited.post(accept).status_code) == ([], 404)
    WAYS["removed"](departure)
    factories.client(departure.olga).post(f"{ACME}members/{invitation['id']}/link/", {})
    assert invited.post(accept).status_code == 200


@pytest.mark.parametrize(("change", "status"), [({}, 204), ({"is_staff": False}, 404), ({"is_active": False}, 404)])
def test_a_reset_link_ends_with_its_administrator(change, status):
    administrator, person = factories.user(is_staff=True), factories.user()
    link = factories.client(administrator).post(f"/api/v1/admin/people/{person.pk}/reset-link/", {}).json()["link"]
    administration.change_person(administrator, factories.user(is_staff=True), **change)
    secret = link.partition("#")[2]

    def confirm(text: str) -> int:
        body = {"secret": text, "new_password": "another long password"}
        return factories.client().post("/api/v1/auth/password-reset/confirm/", body).status_code

    assert (confirm(secret.rpartition(".")[0]), confirm(secret)) == (404, status)
