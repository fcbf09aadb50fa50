"""Binds the services of documents to each other, and puts the documents in dependency order."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from graphlib import CycleError, TopologicalSorter

from anywhere.accounts import access
from anywhere.accounts.models import Organization, User
from catalog.models import Version
from catalog.rules.values import overlay, path_of, put
from services.core.models import Service, ServiceState
from services.core.rules.network.binding_names import qualified
from services.core.rules.network.connection import binding_secret
from services.core.rules.stacks import member_name
from services.core.rules.values.edits import is_named
from services.core.rules.values.found_secrets import leaves
from services.sets import errors
from services.sets.actions.resolving import ResolvedDocument
from services.sets.errors import InvalidDocument
from services.sets.rules.documents import errors_at
from services.sets.rules.references import binding_fields, matching
from services.sets.rules.targets import SetTarget, path_in


@dataclass(frozen=True)
class BindingSource:
    """A service that others may name; `key` is that of its target, if the files have it."""

    name: str
    namespace: str
    version: Version
    key: str = ""

    def secret_in(self, namespace: str) -> str:
        """Return what its Secret is called in a namespace; "" when it publishes none."""
        secret = binding_secret(self.version.definition, self.name) or ""
        return qualified(secret, self.namespace) if secret and namespace != self.namespace else secret


def bind_and_order(
    organization: Organization, user: User, entries: Mapping[str, ResolvedDocument]
) -> list[ResolvedDocument]:
    """Write the bindings into the targets' values, and return each document after those that it needs."""
    sources = _sources(organization, user, entries)
    providers = {
        (cluster, source.secret_in("")): source.key
        for cluster, on_cluster in sources.items()
        for source in on_cluster.values()
        if source.secret_in("")
    }
    for entry in entries.values():
        target, needs = entry.target, set()
        with entry.document.locating_errors():
            for member, spec in target.specs.items():
                _bind(entry, member, sources[target.cluster_id])
                for text in (leaf.value for leaf in leaves(spec.values) if isinstance(leaf.value, str)):
                    names = (text, qualified(text, target.namespace))
                    needs |= {providers.get((target.cluster_id, name), "") for name in names}
            for number, name in enumerate(entry.document.data.get("after") or []):
                with errors_at(f"after.{number}"):
                    needs.add(_nearest(name, set(entries) - {target.key}, target, "No other document has this name."))
        target.needs = sorted(needs - {"", target.key})
    try:
        order = TopologicalSorter({key: entry.target.needs for key, entry in entries.items()}).static_order()
        return [entries[key] for key in order]
    except CycleError as error:
        cycle = [entries[key] for key in reversed(error.args[1])]
        with cycle[0].document.locating_errors():
            chain = " → ".join(entry.target.name for entry in cycle)
            raise InvalidDocument(f"These wait for each other: {chain}. Remove a binding or an `after`.") from None


def _sources(
    organization: Organization, user: User, entries: Mapping[str, ResolvedDocument]
) -> dict[str, dict[str, BindingSource]]:
    """Return the services of the files and those that they name, by cluster and "namespace/name"."""
    named = {
        name.rpartition("/")[2]
        for entry in entries.values()
        for member in entry.versions
        for name in (entry.settings(member).get("bindings") or {}).values()
    }
    rows = Service.objects.filter(organization=organization, state=ServiceState.PRESENT, name__in=named)
    sources: dict[str, dict[str, BindingSource]] = {}
    for row in access.within_limit(rows, user).prefetch_related("version"):
        source = BindingSource(row.name, row.namespace, row.version)
        sources.setdefault(str(row.cluster_id), {})[f"{row.namespace}/{row.name}"] = source
    for key, entry in entries.items():
        target = entry.target
        for member, version in entry.versions.items():
            name = member_name(target.name, member) if member else target.name
            source = BindingSource(name, target.namespace, version, key)
            sources.setdefault(target.cluster_id, {})[f"{target.namespace}/{name}"] = source
    return sources


def _nearest(name: str, full_names: Iterable[str], target: SetTarget, otherwise: str) -> str:
    """Return the one full name that is meant; one in the target's own namespace goes first."""
    matches = sorted(matching(name, full_names, "/"))
    own = f"{target.namespace}/{name}"
    matches = [full for full in matches if full == own or full.endswith(f"/{target.cluster}/{own}")] or matches
    if len(matches) != 1:
        raise errors.ambiguous("", matches) if matches else InvalidDocument(otherwise)
    return matches[0]


def _bind(entry: ResolvedDocument, member: str, sources: Mapping[str, BindingSource]) -> None:
    target, bindings = entry.target, entry.settings(member).get("bindings") or {}
    spec, fields = target.specs[member], binding_fields(entry.versions[member].schema) if bindings else {}
    for key, name in bindings.items():
        with errors_at(path_in(member, path_of(["bindings", key]))):
            paths = matching(key, fields, ".")
            if len(paths) != 1:
                raise errors.ambiguous("", paths) if paths else errors.unknown("", "binding", fields)
            if is_named(spec.values, paths[0]):
                raise InvalidDocument(f"The values set {paths[0]}, too. Remove one of the two.")
            missing = f"There is no service {name} on {target.cluster}, in the portal or in the files."
            source, accepted = sources[_nearest(name, sources, target, missing)], fields[paths[0]]
            secret = source.secret_in(target.namespace)
            if not secret or accepted not in ("", source.version.definition["binding"].get("type")):
                raise InvalidDocument(f"{name} publishes no binding of the type {accepted or 'that is needed'}.")
            spec.values = overlay([spec.values, put({}, paths[0], secret)])
