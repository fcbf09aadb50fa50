"""Reads about builds."""

from __future__ import annotations

from datetime import timedelta
from uuid import UUID

from django.db.models import OuterRef, QuerySet, Subquery
from django.utils import timezone

from anywhere.operations.models import ACTIVE, State
from catalog.rules.values import find, insert_secrets
from services.builds.models import Build, BuildSettings, PushTrigger
from services.builds.rules import network, recipes
from services.core.models import Service, ServiceState
from services.core.rules.values.cluster_layer import ClusterFacts
from services.core.selectors import effective_values


def settings_of(organization: UUID) -> BuildSettings:
    """Return an organization's settings, or the defaults."""
    stored = BuildSettings.objects.filter(organization=organization).first()
    return stored or BuildSettings(organization_id=organization)


def network_variables(organization: UUID, facts: ClusterFacts) -> dict[str, str]:
    """Return the proxy's variables and CA_CERTIFICATES, for a Job other than a build."""
    own = settings_of(organization)
    proxy = network.proxy_variables(own.proxy or "", own.no_proxy, network.own_domain(facts))
    return proxy | ({"CA_CERTIFICATES": own.ca} if own.ca else {})


def trigger_of(service: Service) -> PushTrigger:
    """Return whether pushes deploy a service."""
    return PushTrigger.objects.filter(service=service).first() or PushTrigger(service=service)


def recipe_of(service: Service) -> recipes.Recipe | None:
    """Return what the desired state says to build."""
    values = insert_secrets(effective_values.merged_values(service), service.secrets or {})
    return recipes.of_values(service.version.definition, values)


def pull_secret_name(service: Service) -> str:
    """Return the name of a service's pull Secret; the id keeps it from being somebody else's."""
    return f"{service.name}-pull-{service.pk.hex[:8]}"


def predates_plans(service: Service) -> bool:
    """Return whether a service's last image was built without a plan, and the service has not asked for one."""
    last = builds(service).exclude(built={}).first()
    key = last.built.get("key") if last else find(service.values, "built.key")  # a moved service has only its values
    return bool(key) and not str(key).endswith(recipes.PLANNED) and not find(service.values, "source.usePlan")


def registry_services(organization: UUID) -> QuerySet[Service]:
    """Return the installed registries, oldest first."""
    rows = Service.objects.filter(organization=organization, state=ServiceState.PRESENT, applied_generation__gt=0)
    return rows.filter(version__definition__binding__type="registry").select_related("cluster").order_by("created_at")


def builds(service: Service) -> QuerySet[Build]:
    """Return a service's builds, newest first."""
    rows = Build.objects.filter(service=service).select_related("operation__requested_by")
    return rows.defer("log", "operation__input_blob").order_by("-number")


def recent_images(service: Service, registry: str) -> QuerySet[Build]:
    """Return the builds that have succeeded on the service's cluster with this registry in the last day."""
    rows = Build.objects.filter(service__cluster=service.cluster_id, registry=registry).exclude(built={})
    return rows.filter(finished_at__gt=timezone.now() - timedelta(days=1)).defer("log").order_by("-finished_at")


def orphaned_images(organization: UUID, registry: str) -> list[str]:
    """Return the expired images, with their caches, of services that were uninstalled since the last build began."""
    rows = Build.objects.filter(service__organization=organization, registry=registry).exclude(built={})
    last = rows.exclude(trigger="promotion").order_by("-created_at").values("created_at")[:1]
    gone = rows.filter(
        is_expired=True, service__state=ServiceState.UNINSTALLED, service__operation__finished_at__gt=Subquery(last)
    )
    images = set(gone.values_list("built__image", flat=True)[:200])
    images -= set(rows.filter(is_expired=False, built__image__in=images).values_list("built__image", flat=True))
    names = {image.rpartition("/")[2] for image in images}
    return sorted(names | {f"{name.partition('@')[0]}:cache" for name in names})


def working_revisions(service: Service) -> dict[str, int]:
    """Return the newest working revision by the id of its build, newest first; "" stands for no build."""
    rows = service.revisions.exclude(status="failed").order_by("-number")
    revisions: dict[str, int] = {}
    for build, number in rows.values_list("values__built__id", "number"):
        revisions.setdefault(str(build or ""), number)
    return revisions


def state_of(build: Build, revisions: dict[str, int]) -> str:
    """Return the state of a deployment, given the service's `working_revisions`."""
    if str(build.pk) in revisions:
        return "live" if str(build.pk) == next(iter(revisions)) else "superseded"
    state = build.operation.state if build.operation else State.FAILED
    if build.problem or state == State.FAILED:
        return "failed"
    if state in ACTIVE:
        return "deploying" if build.built else "building" if build.key else "queued"
    return "superseded" if state == State.SUCCEEDED else "cancelled"


def users_of_registry(registry: Service) -> list[Service]:
    """Return the services whose last image is in a registry service."""
    if registry.version.definition.get("binding", {}).get("type") != "registry":
        return []
    last = Build.objects.filter(service=OuterRef("pk")).exclude(built={}).order_by("-number").values("registry")[:1]
    rows = Service.objects.filter(cluster=registry.cluster_id, state=ServiceState.PRESENT).alias(pulls=Subquery(last))
    return list(rows.filter(pulls__startswith=str(registry.pk)).order_by("name"))


def describe_trigger(service: Service) -> list[str]:
    """Return a line for an approver if the portal polls the repository. A webhook is bound to its service's id."""
    return ["deploy on push: by polling"] if PushTrigger.objects.filter(service=service, poll=True).exists() else []
