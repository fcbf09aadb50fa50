"""The requests to furnish and to remove the sample."""

from __future__ import annotations

from itertools import count
from uuid import UUID

from django.conf import settings
from django.db import transaction

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters import actions as clusters
from anywhere.clusters.errors import practice_not_installed
from anywhere.clusters.models import Cluster, ClusterState
from anywhere.operations import actions as operations
from anywhere.operations.models import ACTIVE, Operation
from services.approvals import plans
from services.projects.actions import requests as projects
from services.projects.models import Environment, Project
from services.samples import errors, selectors

NAME = "sample"


def _subject(organization: Organization) -> tuple[str, UUID, str]:
    return selectors.SUBJECT, organization.pk, "sample"


@transaction.atomic
def request_furnish(organization: Organization, user: User) -> Operation:
    """Return the operation that makes what is missing of the sample; while one is under way, that one."""
    if not settings.PRACTICE_ENABLED:
        raise practice_not_installed()
    projects.lock_projects(organization)
    last = selectors.operations_of(organization).first()
    if last and last.kind == selectors.FURNISH and last.state in ACTIVE:
        return last
    if cluster := selectors.cluster_of(organization):
        plans.note(cluster, NAME, "Create the missing parts of the sample project")
    write_audit(organization, user, "sample.furnish", _subject(organization))
    return operations.request(
        kind=selectors.FURNISH, organization=organization, summary="Create", subject=_subject(organization),
        requested_by=user, supersede=False,
    )  # fmt: skip


def request_cluster(organization: Organization, user: User) -> Operation | None:
    """Return the operation that makes the sample's cluster, in place of one that has failed; None if it has one."""
    cluster = selectors.cluster_of(organization)
    if cluster and cluster.state != ClusterState.FAILED:
        return None
    operation = clusters.request_practice(organization, user, name=cluster.name if cluster else "")
    Cluster.objects.filter(pk=str(operation.subject_id)).update(is_sample=True, has_simulated_storage=True)
    return operation


def environment_on(cluster: Cluster, user: User) -> Environment:
    """Return the sample project's environment on its cluster, and create what is missing. Call it in a transaction."""
    organization = cluster.organization
    projects.lock_projects(organization)
    if found := cluster.environments.filter(project__is_sample=True).order_by("created_at").first():
        return found
    forget_project(organization)
    taken = set(organization.projects.values_list("name", flat=True))
    name = next(name for number in count(1) if (name := NAME if number == 1 else f"{NAME}-{number}") not in taken)
    environment = projects.create_project(organization, user, name, cluster)
    Project.objects.filter(pk=environment.project_id).update(is_sample=True)
    return environment


def forget_project(organization: Organization) -> None:
    """Delete the environments on former sample clusters, and the sample project unless it has one elsewhere.

    A project that somebody has copied to another cluster stays, as an ordinary one.
    """
    former = Environment.objects.filter(project__organization=organization, cluster__is_sample=True)
    former.filter(cluster__state=ClusterState.REMOVED).delete()
    organization.projects.filter(is_sample=True, environments=None).delete()
    organization.projects.filter(is_sample=True).update(is_sample=False)


@transaction.atomic
def request_removal(organization: Organization, user: User) -> Operation:
    """Return the operation that removes the sample's cluster with all that is on it, and then the project."""
    projects.lock_projects(organization)
    cluster, last = selectors.cluster_of(organization), selectors.operations_of(organization).first()
    running = last if last and last.state in ACTIVE else None
    if running and running.kind == selectors.REMOVE:
        return running
    if not (cluster or running or selectors.project_of(organization) or selectors.provider_of(organization)):
        raise errors.no_sample()
    if cluster and (others := organization.projects.filter(is_sample=False, environments__cluster=cluster)):
        raise errors.used_by(sorted({project.name for project in others}))
    write_audit(organization, user, "sample.remove", _subject(organization))
    operation = operations.request(
        kind=selectors.REMOVE, organization=organization, summary="Remove", subject=_subject(organization),
        requested_by=user,
    )  # fmt: skip
    if removal := remove_cluster(organization, user):  # now, so that the cluster's guards and second person apply
        Operation.objects.filter(pk=removal.pk).update(parent=operation)
    return operation


def remove_cluster(organization: Organization, user: User) -> Operation | None:
    """Return the operation that deletes the sample's cluster with its services; None if there is none."""
    cluster = selectors.cluster_of(organization)
    return clusters.request_remove(cluster, user, forget=True) if cluster else None
