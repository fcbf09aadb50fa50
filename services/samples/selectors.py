"""The parts of an organization's sample."""

from __future__ import annotations

from typing import Any

from django.db.models import QuerySet

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster
from anywhere.clusters.selectors import present
from anywhere.operations.models import ACTIVE, Operation, State
from catalog.models import Package, Provider
from services.core.selectors import grants
from services.model_releases.models import ModelStage, ModelVersion
from services.projects.models import Project

SUBJECT, FURNISH, REMOVE = "sample", "furnish_sample", "remove_sample"
PACKAGE = "valkey"  # of the sample's provider


def cluster_of(organization: Organization) -> Cluster | None:
    """Return the sample's cluster, unless it was removed."""
    return present().filter(organization=organization, is_sample=True).first()


def project_of(organization: Organization) -> Project | None:
    """Return the sample project."""
    return organization.projects.filter(is_sample=True).first()


def provider_of(organization: Organization) -> Provider | None:
    """Return the sample's provider."""
    return organization.providers.filter(slug=Provider.sample_slug(organization.pk)).first()


def package_of(organization: Organization) -> Package | None:
    """Return the package that the sample's provider offers to manage."""
    provider = provider_of(organization)
    return provider.packages.filter(name=PACKAGE).first() if provider else None


def operations_of(organization: Organization) -> QuerySet[Operation]:
    """Return the operations on the sample, newest first."""
    rows = Operation.objects.filter(subject_type=SUBJECT, subject_id=organization.pk)
    return rows.defer("input_blob").order_by("-created_at")


def overview(organization: Organization) -> dict[str, Any]:
    """Return what exists of the sample, the operation that is under way or has not succeeded, and what waits."""
    cluster, project, last = cluster_of(organization), project_of(organization), operations_of(organization).first()
    is_open = last and (last.state in ACTIVE or ((cluster or project) and last.state != State.SUCCEEDED))
    waiting = ModelVersion.objects.filter(service__cluster=cluster, service__state="present", stage=ModelStage.WAITING)
    own = grants.active().filter(service__cluster=cluster, provider__slug=Provider.sample_slug(organization.pk))
    return {
        "project": project and project.name,
        "cluster_id": cluster and cluster.pk,
        "operation": last if is_open else None,
        "waiting_model_id": cluster and waiting.values_list("service", flat=True).first(),
        "grant": cluster and own.select_related("provider").order_by("created_at").first(),
    }
