"""Rows for tests, made the way the portal makes them."""

from __future__ import annotations

import itertools
from datetime import timedelta
from typing import Any

from django.contrib.auth.hashers import make_password
from django.utils import timezone
from rest_framework.test import APIClient

from anywhere.accounts import tokens
from anywhere.accounts.models import Membership, Organization, Role, User
from anywhere.alerts.models import Alert, Channel, Mute
from anywhere.clusters.models import Cluster, ClusterShare, ClusterState
from anywhere.machines import actions as machines
from anywhere.operations.models import Operation, State
from catalog.models import Package, Provider, Repository, Version
from services.approvals.actions import hold
from services.approvals.models import HeldRequest
from services.approvals.plans import PlannedStep
from services.cluster_shares.actions import DEFAULT_QUOTA
from services.core.models import ManagementGrant, Revision, Service, Stack, Volume
from services.metering.models import Price
from services.policies.models import Policy
from services.previews.models import Preview, PreviewSettings
from services.projects.models import Environment
from services.rollouts.models import Rollout
from services.runs.models import JobRun
from services.support.models import Incident, SupportRequest

PASSWORD = "correct horse battery"
_number = itertools.count(1)


def user(email: str = "", **fields: Any) -> User:
    """Return a new person; their password is PASSWORD."""
    row = User(email=email or f"person{next(_number)}@example.com", **fields)
    row.password = make_password(PASSWORD)
    row.save()
    return row


def organization(slug: str = "", **members: User) -> Organization:
    """Return a new organization; `owner=alice, viewer=bob` are its members."""
    slug = slug or f"org-{next(_number)}"
    row = Organization.objects.create(slug=slug, name=slug.title())
    for role, person in members.items():
        Membership.objects.create(organization=row, user=person, role=Role[role.upper()])
    return row


def client(person: User | None = None) -> APIClient:
    """Return an API client with the person's token, or an anonymous client."""
    made = APIClient()
    if person is not None:
        token = tokens.new_token()  # not by the action, which would add to the audit trails
        person.api_tokens.create(name="test", prefix=token[: tokens.PREFIX_LENGTH], digest=tokens.digest(token))
        made.credentials(HTTP_AUTHORIZATION=f"Bearer {token}")
    return made


def machine_client(owner: Organization, *scopes: str, **limit: Any) -> APIClient:
    """Return an API client with a token of a new service account; `limit` has `cluster_id` or `namespace`."""
    actor = user()
    account = machines.create_account(owner, actor, f"machine-{next(_number)}")
    _, token = machines.create_token(account, actor, "test", 60, scopes=scopes, **limit)
    return APIClient(HTTP_AUTHORIZATION=f"Bearer {token}")


def provider(owner: Organization | None = None, slug: str = "") -> Provider:
    """Return a new provider."""
    slug = slug or f"provider-{next(_number)}"
    return Provider.objects.create(organization=owner or organization(), slug=slug, name=slug.title())


def package(name: str = "", owner: Provider | None = None, version: str = "1.0.0", **fields: Any) -> Package:
    """Return a new package with one version, without an archive."""
    name = name or f"package-{next(_number)}"
    facts = {"title": name.title(), "summary": f"About {name}.", "category": "databases", "search_text": name}
    facts["listing"] = "public"
    facts["newest"] = version
    row = Package.objects.create(provider=owner or provider(), name=name, **(facts | fields))
    row.latest = Version.objects.create(package=row, version=version, digest="0" * 64, position=1)
    row.save(update_fields=["latest"])
    return row


def defaults_for_new(like: Service, **values: Any) -> None:
    """Set the default values for new installs of a service's version. The service keeps its own values."""
    Version.objects.filter(pk=like.version_id).update(definition=like.version.definition | {"defaults": values})


def cluster(owner: Organization, name: str = "", **fields: Any) -> Cluster:
    """Return a registered cluster that is reachable."""
    facts = {"state": ClusterState.REGISTERED, "server": "https://192.0.2.10:6443", "reachable": True}
    return Cluster.objects.create(organization=owner, name=name or f"cluster-{next(_number)}", **(facts | fields))


def service(owner: Organization, name: str = "", **fields: Any) -> Service:
    """Return an installed service with its first revision; package and cluster are made unless given."""
    of = fields.pop("package", None) or package()
    where = fields.pop("cluster", None) or cluster(owner)
    facts = {"version": of.latest, "namespace": "default", "applied_generation": 1, "release_revision": 1}
    row = Service.objects.create(
        organization=owner, cluster=where, package=of, name=name or f"service-{next(_number)}", **(facts | fields)
    )
    Revision.objects.create(service=row, number=1, version=row.version, kind="install")
    return row


def policy(of: Service, **fields: Any) -> Policy:
    """Return a schedule that scales the service every morning."""
    spec = {"action": "scale", "cron": "0 8 * * *", "time_zone": "UTC", "component": "server", "replicas": 2}
    facts = {"kind": "schedule", "spec": spec, "saved_at": timezone.now(), "next_at": timezone.now()}
    return Policy.objects.create(service=of, **(facts | fields))


def environment(around: Service, name: str = "production", project: str = "shop") -> Environment:
    """Return an environment in the place of a service."""
    row, _ = around.organization.projects.get_or_create(name=project)
    return row.environments.create(name=name, cluster=around.cluster, namespace=around.namespace)


def preview(source: Environment) -> Preview:
    """Return a pull request from a fork that waits for permission."""
    settings, now = PreviewSettings.objects.create(source=source), timezone.now()
    return settings.previews.create(
        organization=source.project.organization, host="github", repository="acme/shop", number=1, commit="a" * 40,
        is_fork=True, is_open=True, expires_at=now, due_at=now,
    )  # fmt: skip


def cluster_share(host: Cluster, guest: Organization) -> ClusterShare:
    """Return an offer that can be accepted."""
    return host.shares.create(guest=guest, namespace="guest", quota=DEFAULT_QUOTA, is_ready=True)


def held_request(of: Service, person: User) -> HeldRequest:
    """Return a waiting request for the service's credentials."""
    hold(of.cluster, person, [PlannedStep(of.cluster.name, of.name, "Reveal credentials")], service=of).record()
    return HeldRequest.objects.get(service=of, requested_by=person)


def job_run(service_id: Any, number: int = 1, **fields: Any) -> JobRun:
    """Return a scheduled run that is pending."""
    facts = {"trigger": "schedule", "started_at": timezone.now()}
    return JobRun.objects.create(service_id=service_id, number=number, **(facts | fields))


def repository(owner: Organization, name: str = "", **fields: Any) -> Repository:
    """Return a repository of charts that was never refreshed."""
    name = name or f"repository-{next(_number)}"
    of = Provider.objects.create(organization=owner, slug=name, name=name, is_repository=True)
    facts = {"kind": "http", "url": "https://charts.example.org"}
    return Repository.objects.create(organization=owner, provider=of, name=name, **(facts | fields))


def price(of: Package, **fields: Any) -> Price:
    """Return a price that takes effect tomorrow."""
    facts = {"currency": "EUR", "since": timezone.now() + timedelta(days=1)}
    facts |= dict.fromkeys(("per_hour", "per_cpu_hour", "per_memory_hour", "per_storage_month"), 1)
    return Price.objects.create(package=of, **(facts | fields))


def support_request(owner: Organization, of: Package, **fields: Any) -> SupportRequest:
    """Return an open support request for a newly created service of the package."""
    facts = {"shows_logs": True, "expires_at": timezone.now() + timedelta(days=1)}
    row = service(owner, package=of)
    return SupportRequest.objects.create(organization=owner, provider=of.provider, service=row, **(facts | fields))


def grant(of: Service, **fields: Any) -> ManagementGrant:
    """Return the grant with which the provider of its package manages a service."""
    return of.grants.create(organization=of.organization, provider=of.package.provider, **fields)


def incident(of: Package) -> Incident:
    """Return an open incident without services."""
    about = {"package": of.name, "package_title": of.title, "version": "1.0.0", "code": "container.exited"}
    now = timezone.now()
    return of.provider.incidents.create(severity="critical", started_at=now, opened_at=now, **about)


def stack_package(name: str = "", owner: Provider | None = None, **fields: Any) -> Package:
    """Return a new stack of the catalogue: the package `store` twice, the second one bound to the first."""
    bindings = [{"path": "bindings.first", "member": "first"}]
    store = {"package": "store", "title": "Store"}
    members = [{"name": "first", **store}, {"name": "second", **store, "bindings": bindings}]
    row = package(name or f"stack-{next(_number)}", owner, kind="stack", **fields)
    row.latest.definition = {"title": row.title, "summary": row.summary, "category": row.category, "members": members}
    row.latest.plans = [
        {"name": "small", "title": "Small", "summary": "", "recommended": True, "values": {}, "requests": None}
    ]
    row.latest.save()
    return row


def stack(owner: Organization, name: str = "", **fields: Any) -> Stack:
    """Return an installed stack with its two services; package and cluster are made unless given."""
    of = fields.pop("package", None) or stack_package()
    where = fields.pop("cluster", None) or cluster(owner)
    store = Package.objects.filter(name="store").first() or package("store", of.provider)
    name = name or f"stack-{next(_number)}"
    facts = {"version": of.latest, "namespace": name, "plan": "small"}
    row = Stack.objects.create(organization=owner, cluster=where, package=of, name=name, **(facts | fields))
    for member in ("first", "second"):
        there = {"cluster": where, "package": store, "namespace": name, "stack": row, "member": member}
        service(owner, f"{name}-{member}", **there)
    return row


def operation(owner: Organization, kind: str = "install", **fields: Any) -> Operation:
    """Return an operation that has succeeded."""
    return Operation.objects.create(organization=owner, kind=kind, **({"state": State.SUCCEEDED} | fields))


def volume(owner: Organization, name: str = "", **fields: Any) -> Volume:
    """Return a volume that an uninstalled service has left; the service is made unless given."""
    of = fields.pop("service", None) or service(owner, state="uninstalled")
    facts = {"cluster": of.cluster, "namespace": of.namespace, "size": "1Gi"}
    name = name or f"data-{of.name}-0"
    return Volume.objects.create(organization=owner, service=of, name=name, **(facts | fields))


def alert(owner: Organization, **fields: Any) -> Alert:
    """Return an open alert."""
    now = timezone.now()
    facts = {"key": f"test:{next(_number)}", "state": "open", "severity": "critical", "source": "health"}
    facts |= {"title": "cache has failed", "started_at": now, "changed_at": now, "is_failing_since": now}
    return Alert.objects.create(organization=owner, **(facts | fields))


def mute(owner: Organization, **fields: Any) -> Mute:
    """Return a mute of everything for an hour."""
    return Mute.objects.create(organization=owner, **({"until": timezone.now() + timedelta(hours=1)} | fields))


def channel(owner: Organization, kind: str = "email", secrets: dict[str, str] | None = None, **fields: Any) -> Channel:
    """Return a channel; without settings it sends mails to oncall@example.com."""
    row = Channel(organization=owner, kind=kind, **({"name": f"channel-{next(_number)}"} | fields))
    row.settings = row.settings or {"to": ["oncall@example.com"]}
    row.secrets = secrets or {}
    row.save()
    return row


def rollout(of: Package, **fields: Any) -> Rollout:
    """Return a running rollout of the package's version."""
    facts = {"stages": [5, 25, 100], "stage_since": timezone.now(), "watch_seconds": 600, "max_failures": 3}
    return Rollout.objects.create(package=of, version=of.latest, **(facts | fields))
