"""Turns documents into targets: looks up what they name, with the caller's permissions."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

from rest_framework.exceptions import ValidationError

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from anywhere.clusters import selectors as clusters
from anywhere.clusters.access import get_cluster_by_name
from anywhere.clusters.models import Cluster
from anywhere.lib.api.errors import as_app_error
from anywhere.lib.errors import UserFault
from anywhere.lib.variables import as_typed
from catalog import access as catalog
from catalog.models import Package, PackageKind, Version
from catalog.rules.stack import members_without
from catalog.rules.values import split_secrets
from services.core.actions import service_choices, stack_requests
from services.core.actions.label_requests import check_labels
from services.core.models import Service
from services.core.selectors import effective_values, name_suggestions
from services.policies.api.serializers import read_spec
from services.sets import errors
from services.sets.errors import InvalidDocument
from services.sets.rules.documents import SetDocument, errors_at
from services.sets.rules.places import ANY, place
from services.sets.rules.references import take_secrets
from services.sets.rules.schema import APP_PACKAGE
from services.sets.rules.targets import ALONE, ServiceSpec, SetTarget, path_in
from services.sets.selectors import installed
from services.sets.selectors.installed import Installed


@dataclass(frozen=True)
class ResolvedDocument:
    """A document with its target, the row that exists for it, and the version of each of its services."""

    document: SetDocument
    target: SetTarget
    row: Installed | None
    versions: Mapping[str, Version]

    def settings(self, member: str) -> Mapping[str, Any]:
        """Return the part of the document that is about one service."""
        return _part(self.document.data, member)

    def values(self, member: str) -> dict[str, Any]:
        """Return the values of one service, with its variables as they were typed."""

        def typed() -> Any:
            return _part(self.document.typed_file()[self.document.number], member)["values"]

        return as_typed(self.settings(member).get("values") or {}, self.versions[member].schema or {}, typed)


def _part(data: Mapping[str, Any], member: str) -> Mapping[str, Any]:
    return ((data.get("members") or {}).get(member) if member else data) or {}


class DocumentResolver:
    """Resolves the documents of one request, and looks up each name once."""

    def __init__(self, organization: Organization, user: User, name: str, variables: Mapping[str, str]) -> None:
        self.organization, self.user, self.name, self.variables = organization, user, name, variables
        self.cluster = cache(self._cluster)
        self.package = cache(partial(catalog.get_package, user, organization=organization))
        self.offered = cache(partial(catalog.get_offered, user))

    def resolve(self, documents: Sequence[SetDocument], defaults: Mapping[str, Any]) -> dict[str, ResolvedDocument]:
        """Return the documents by the keys of their targets; `defaults` is the Set's document."""
        rows = installed.by_key(self.organization, [document.data["name"] for document in documents])
        resolved: dict[str, ResolvedDocument] = {}
        for document in documents:
            with document.locating_errors():
                entry = self._resolve(document, {**defaults, **document.data}, rows)
                if first := resolved.get(entry.target.key):
                    raise InvalidDocument.of_field("name", f"{first.document.place('name')} already describes this.")
                resolved[entry.target.key] = entry
        return resolved

    def places(self, entries: Sequence[ResolvedDocument], defaults: Mapping[str, Any]) -> list[str]:
        """Return the place that the Set names; the documents fill in what it leaves open."""
        cluster, namespace = None, defaults.get("namespace")
        found: set[str] = set()
        with suppress(UserFault) if entries else errors_at("cluster"):  # no document may use it
            cluster = self.cluster(defaults["cluster"]).pk if "cluster" in defaults else None
        for entry in entries:
            target = entry.target
            found.add(place(cluster or target.cluster_id, namespace or target.namespace))
            if not namespace and ("namespace" not in entry.document.data or target.namespace == target.name):
                found.add(place(cluster or target.cluster_id, ""))
        return sorted(found) or [place(cluster or ANY, namespace or ANY)]

    def _cluster(self, name: str) -> Cluster:
        if name:
            return get_cluster_by_name(self.organization, name)
        known = list(access.within_limit(clusters.present().filter(organization=self.organization), self.user))
        if len(known) != 1:
            names = ", ".join(sorted(cluster.name for cluster in known)) or "none"
            raise InvalidDocument(f"Name a cluster, here or in the Set. There are: {names}.")
        return known[0]

    def _resolve(
        self, document: SetDocument, data: Mapping[str, Any], rows: Mapping[str, Installed]
    ) -> ResolvedDocument:
        with errors_at("cluster"):
            cluster = self.cluster(data.get("cluster", ""))
        with errors_at("package"):
            package = self._package(data, cluster, rows.values())
        kind = "stack" if package.kind == PackageKind.STACK else "service"
        if (kind == "stack") != (data["kind"] == "Stack"):
            raise InvalidDocument.of_field("kind", f"The package {package.name} needs the kind {kind.capitalize()}.")
        namespace = data.get("namespace") or name_suggestions.namespace_for(cluster, data["name"], package)
        access.check_place(self.user, self.organization, cluster.pk, namespace)
        target = SetTarget(kind, data["name"], namespace, cluster.name, str(cluster.pk), document.file)
        row = rows.get(target.key)
        _check_not_moved(target, rows.values())
        version = self._version(package, data.get("version", ""), row)
        target.version_id, target.is_pinned = str(version.pk), "version" in data
        target.hook_seconds = data.get("hookSeconds")
        with errors_at("plan"):
            target.plan = service_choices.plan_name(version, data.get("plan"))
        versions = _member_versions(version, data, row) if kind == "stack" else {ALONE: version}
        entry = ResolvedDocument(document, target, row, versions)
        for member, chart in versions.items():
            with errors_at(path_in(member, "").rstrip(".")):
                target.specs[member] = self._spec(chart, entry.settings(member), entry.values(member))
            if member and (plan := entry.settings(member).get("plan")):
                with errors_at(path_in(member, "plan")):
                    target.specs[member].plan = service_choices.plan_name(chart, plan)
        if row and (row.managed_by or {}).get("name") != self.name:
            _check_protection_is_named(entry, row)
        return entry

    def _package(self, data: Mapping[str, Any], cluster: Cluster, rows: Iterable[Installed]) -> Package:
        """Return a document's package. For what this set has installed, a bare name keeps the meaning that it had."""
        reference = data.get("package", APP_PACKAGE)
        for row in rows:
            if (row.name, row.cluster_id, (row.managed_by or {}).get("name")) != (data["name"], cluster.pk, self.name):
                continue
            package = row.version.package
            namespace = data.get("namespace") or name_suggestions.namespace_for(cluster, row.name, package)
            if (package.name, row.namespace) == (reference, namespace):
                return self.package(package.reference)
        return self.package(reference)

    def _version(self, package: Package, number: str, row: Installed | None) -> Version:
        if isinstance(row, Service) and row.stack:
            raise InvalidDocument.of_field("name", f"This is a member of the stack {row.stack}. Describe that stack.")
        if row and row.package_id != package.pk:
            raise errors.fixed("package", row.name, row.package.reference)
        if row and number in ("", row.version.version):
            return row.version
        if row and package.kind == PackageKind.STACK:
            raise errors.fixed("version", row.name, row.version.version)
        with errors_at("version"):
            return self.offered(package, number)

    def _spec(self, version: Version, settings: Mapping[str, Any], given: Mapping[str, Any]) -> ServiceSpec:
        with errors_at("values"):
            values, secrets = take_secrets(given, self.variables)
            public, literals = split_secrets(values, version.secret_paths)
            if paths := [*literals, *(leaf.path for leaf in effective_values.secrets_among(version, public))]:
                raise errors.literal_secret(paths[0])
        policies = [_policy(number, policy) for number, policy in enumerate(settings.get("policies") or [])]
        if "version" in settings and "updates" in dict(policies):
            raise InvalidDocument.of_field(
                "version", "The policy for updates chooses the version. Remove one of the two."
            )
        check_labels(labels := settings.get("labels") or {})
        is_protected = settings.get("deletionProtection", False)
        return ServiceSpec(values, secrets, policies, labels, is_protected, is_managed=settings.get("managed"))


def _check_not_moved(target: SetTarget, rows: Iterable[Installed]) -> None:
    for row in rows:
        has_left = target.cluster_id in (row.managed_by or {}).get("moved_from", ())
        if has_left and (row.name, row.namespace) == (target.name, target.namespace):
            raise InvalidDocument.of_field("cluster", f"{row.name} has moved to {row.cluster.name}. Name that cluster.")


def _check_protection_is_named(entry: ResolvedDocument, row: Installed) -> None:
    """Refuse an adoption that would end deletion protection by omission."""
    for member, service in installed.services_of(row).items():
        if service.deletion_protection and "deletionProtection" not in entry.settings(member):
            detail = f"{service.name} is protected from deletion. Write true to keep that, or false."
            raise InvalidDocument.of_field(path_in(member, "deletionProtection"), detail)


def _member_versions(stack: Version, data: Mapping[str, Any], row: Installed | None) -> dict[str, Version]:
    try:
        packages = {
            m["name"]: m["package"] for m in members_without(stack.definition["members"], data.get("without") or ())
        }
    except ValueError as problem:
        raise InvalidDocument.of_field("without", str(problem)) from None
    for name in data.get("members") or {}:
        if name not in packages:
            raise errors.unknown(f"members.{name}", "member", packages)
    if row is None:
        return {
            name: stack_requests.latest_chart(package, stack.package.provider) for name, package in packages.items()
        }
    versions = {name: service.version for name, service in installed.services_of(row).items()}
    if set(versions) != set(packages):
        raise errors.fixed("without", row.name, f"the members {', '.join(versions)}")
    return versions


def _policy(number: int, policy: Mapping[str, Any]) -> tuple[str, dict[str, Any]]:
    kind = policy["kind"]
    if kind == "healing":  # YAML reads the mode `off` as false
        policy = {key: "off" if value is False else value for key, value in policy.items()}
    with errors_at(f"policies.{number}", instead_of="spec."):
        if kind == "idle":
            raise InvalidDocument.of_field("kind", "This policy follows the values. Set the idle limit there.")
        try:
            return kind, read_spec(kind, {key: value for key, value in policy.items() if key != "kind"})
        except (ValidationError, UserFault) as error:
            refusal = as_app_error(error)
            raise InvalidDocument(refusal.detail, fields=refusal.fields) from None
