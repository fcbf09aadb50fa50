"""The desired release of a service, ready for Helm: chart, values, secrets. Secrets are sent only to the cluster."""

from __future__ import annotations

import json
import secrets as randomness
import string
import uuid
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from django.db import transaction
from django.utils import timezone

from anywhere.clusters.gateways import Gateways
from anywhere.helm.gateway import ReleaseRequest
from anywhere.operations.errors import Cancelled
from anywhere.operations.models import Operation
from anywhere.operations.run import Run
from catalog import selectors as catalog
from catalog.models import Version
from catalog.rules.costs import at_least_declared
from catalog.rules.requests import total_requests
from catalog.rules.schema import generated_secrets
from catalog.rules.values import find, insert_secrets, overlay
from services.core import extensions
from services.core.models import Service
from services.core.rules.values import found_secrets
from services.core.rules.values.authority import new_authority
from services.core.rules.values.cluster_layer import ClusterFacts
from services.core.selectors import effective_values

_ALPHABET = string.ascii_letters + string.digits
PASSWORD_LENGTH = 24
SEED_LENGTH = 48  # a seed needs more entropy than each secret derived from it


@dataclass(frozen=True)
class DesiredRelease:
    """A desired release. `values` go to Helm (cluster, plan, user values, secrets); `merged` adds chart defaults."""

    release: str
    namespace: str
    version: Version
    chart: Path
    values: dict[str, Any] = field(repr=False)
    merged: dict[str, Any] = field(repr=False)
    secret_values: tuple[str, ...] = field(default=(), repr=False)
    owner: str = ""  # the id of the service
    plan: str = ""

    def resources(self, objects: Sequence[Mapping[str, Any]]) -> dict[str, float] | None:
        """Return what its rendered objects request, counted as for a plan in the catalogue; None if that is unknown."""
        try:
            return at_least_declared(total_requests(objects), self.version.definition, self.merged) if objects else None
        except ValueError, TypeError:  # an invalid amount, which the cluster refuses
            return None

    def request(self, description: str = "", timeout_seconds: int = 120) -> ReleaseRequest:
        """Return the request for the Helm gateway."""
        return ReleaseRequest(
            release=self.release,
            namespace=self.namespace,
            chart=self.chart,
            values=self.values,
            secrets=self.secret_values,
            description=description or None,
            timeout_seconds=timeout_seconds,
            force_conflicts=True,
            owner=self.owner,
        )


def build(
    *,
    name: str,
    namespace: str,
    version: Version,
    plan: str,
    values: Mapping[str, Any],
    secrets: Mapping[str, str],
    facts: ClusterFacts,
    owner: str = "",
) -> DesiredRelease:
    """Return the release for these choices: values layered chart < cluster < plan < user < features, with secrets."""
    own = insert_secrets(values, secrets)
    above = [effective_values.cluster_values(version, own, facts), effective_values.plan_values(version, plan), own]
    merged = effective_values.merged(version, plan, own, facts)
    added = [layer for add in extensions.ADDED_VALUES if owner and (layer := add(owner, version, merged))]
    return DesiredRelease(
        release=name,
        namespace=namespace,
        version=version,
        chart=catalog.chart_path(version),
        values=overlay([*above, *added]),
        merged=merged,
        secret_values=tuple(found_secrets.texts_of(secrets.values())),
        owner=owner,
        plan=plan,
    )


def of_service(service: Service) -> DesiredRelease:
    """Return the desired release of a service."""
    return build(
        name=service.name,
        namespace=service.namespace,
        version=service.version,
        plan=service.plan,
        values=service.values,
        secrets=service.secrets or {},
        facts=service.cluster_facts,
        owner=str(service.pk),
    )


def after_value_steps(run: Run, gateways: Gateways, service: Service) -> DesiredRelease | None:
    """Run the steps that write values; return the new desired release, or None if it is the same."""
    changed = [step(run, gateways, service) for step in extensions.VALUE_STEPS]
    return of_service(service) if any(changed) else None


def generate_missing(
    version: Version, plan: str, values: Mapping[str, Any], given: Mapping[str, str]
) -> dict[str, str]:
    """Return generated secrets: those that the schema generates and that have neither a value nor a default."""
    merged = effective_values.merged(version, plan, values)
    made = {}
    for path, kind in generated_secrets(version.schema):
        if not given.get(path) and not find(merged, path):
            made[path] = make_secret(kind)
    return made


def make_secret(kind: str) -> str:
    """Return a new random secret: a uuid, a seed, an authority, JSON for passwords, or else a password."""
    if kind == "passwords":
        return json.dumps({"seed": make_secret("seed")})
    if kind == "uuid":
        return str(uuid.uuid4())
    if kind == "authority":
        return new_authority(timezone.now())
    length = SEED_LENGTH if kind == "seed" else PASSWORD_LENGTH
    return "".join(randomness.choice(_ALPHABET) for _ in range(length))


@contextmanager
def locked(service: Service) -> Iterator[None]:
    """Open a transaction that locks the service's row; always before the operation's row, as requests do."""
    with transaction.atomic():
        if not Service.objects.select_for_update().filter(pk=service.pk).exists():
            raise Service.DoesNotExist
        yield


def save_values(run: Run, service: Service) -> None:
    """Store the values and secrets that a step has written, as a generation that this operation applies."""
    with locked(service), run.fenced():
        unchanged = Service.objects.filter(pk=service.pk, generation=service.generation)
        run.operation.generation = service.generation = service.generation + 1
        if not unchanged.update(
            values=service.values, secrets_blob=service.secrets_blob, generation=service.generation
        ):
            raise Cancelled  # by the newer request
        Operation.objects.filter(pk=run.operation.pk).update(generation=service.generation)


def ensure_secrets(run: Run, service: Service) -> None:
    """Generate missing secrets once and store them encrypted with the service; the run redacts all secrets."""
    if not generate_missing(service.version, service.plan, service.values, service.secrets or {}):
        run.secrets |= service.secret_texts
        return
    with transaction.atomic():
        row = Service.objects.select_for_update().only("secrets_blob").get(pk=service.pk)  # a user may have set one
        known = dict(row.secrets or {})
        made = generate_missing(service.version, service.plan, service.values, known)
        service.secrets = {**known, **made}
        if made:
            with run.fenced():
                Service.objects.filter(pk=service.pk).update(secrets_blob=service.secrets_blob)
    run.secrets |= service.secret_texts
