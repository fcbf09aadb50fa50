"""The sample's provider: it belongs to the same organization, whose members can therefore see both sides of a grant.

Its package is a private copy of a bundled one. An offer for the bundled package would reach other organizations.
"""

from __future__ import annotations

from contextlib import suppress

from django.db import transaction
from django.db.models import ProtectedError

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from anywhere.clusters.models import ClusterState
from anywhere.operations.models import Operation
from catalog import access as catalog
from catalog.charts import cache
from catalog.models import Provider
from catalog.publishing import actions as publishing
from services.core.actions import grants
from services.core.models import ManagementOffer, Service
from services.core.selectors.grants import grant_of
from services.samples import selectors
from services.support.actions import managed, offers

NAME = "Sample provider"
LISTING = {"title": "Managed Valkey (sample)", "summary": "Valkey, operated by the provider of the sample project."}
AVAILABILITY_TARGET = 99.5
LIMITS = {"max_replicas": 3, "max_volume_gib": 20}
REASON = "Simulated maintenance, to show what a customer sees"


def request_package(organization: Organization, user: User) -> Operation | None:
    """Return the operation that publishes the package; None if it exists, or unless the user may create providers."""
    if selectors.package_of(organization) or not access.may(user, organization, "own"):
        return None
    provider = selectors.provider_of(organization) or publishing.create_provider(
        organization, user, Provider.sample_slug(organization.pk), NAME
    )
    bundled = catalog.get_chart(user, organization, f"anywhere/{selectors.PACKAGE}")
    archive = cache.fetch(bundled.digest).read_bytes()
    return publishing.request_publish(provider, user, archive, {"corrections": LISTING})


def offer(organization: Organization, user: User) -> str:
    """Offer management if the user may, and return the package's reference; "" if there is no offer."""
    if (package := selectors.package_of(organization)) is None:
        return ""
    if not ManagementOffer.objects.filter(package=package).exists():
        if not access.may(user, organization, "own"):
            return ""
        offers.offer(package, user, {ManagementOffer.OTHER_PLANS: AVAILABILITY_TARGET})
    return package.reference


def request_action(service: Service | None, user: User) -> Operation | None:
    """Set the customer's limits and return the provider's first action; None without a grant, or if it has acted."""
    grant = service and grant_of(service)
    if not (service and grant) or grant.provider != selectors.provider_of(service.organization):
        return None
    if grant.actions.exists():
        return None
    return managed.act(grants.grant_management(service, user, **LIMITS), user, "restart", REASON, {}).operation


def delete(organization: Organization) -> None:
    """Delete the package with its simulated services, and then the provider.

    A package that somebody has installed elsewhere stays, and so does a provider that has other packages.
    """
    if package := selectors.package_of(organization):
        simulated = package.services.filter(cluster__is_sample=True, cluster__state=ClusterState.REMOVED)
        simulated.filter(organization=organization).delete()
        with suppress(ProtectedError), transaction.atomic():
            package.delete()
    if (provider := selectors.provider_of(organization)) and not provider.packages.exists():
        provider.delete()
