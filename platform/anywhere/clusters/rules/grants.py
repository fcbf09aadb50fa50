"""Additional permissions for the portal's account, as a manifest for a cluster administrator to apply. Pure."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Any, NamedTuple

import yaml

from anywhere.clusters.rules.access import AccessRequest, make_binding, make_object

Policy = dict[str, Any]  # an RBAC PolicyRule
# With this the portal finds a cluster-wide grant again, to name it once it is no longer needed.
_FINDING = {"apiGroups": ["rbac.authorization.k8s.io"], "resources": ["clusterrolebindings"], "verbs": ["list"]}


@dataclass(frozen=True)
class MissingPermissions:
    """The permissions that an account lacks: cluster-wide, in its own namespace, and in other namespaces."""

    cluster: list[Policy] = field(default_factory=list)
    namespaced: list[Policy] = field(default_factory=list)
    elsewhere: dict[str, list[Policy]] = field(default_factory=dict)


class Permission(NamedTuple):
    """One verb on one resource; `namespace` and `name` are "" for all."""

    verb: str
    group: str
    resource: str
    namespace: str
    name: str


class Grant(NamedTuple):
    """A role and its binding, which have one name; `namespace` is "" for a ClusterRole."""

    name: str
    namespace: str

    @property
    def kinds(self) -> tuple[str, str]:
        """Return the kinds of the role and of the binding."""
        return ("Role", "RoleBinding") if self.namespace else ("ClusterRole", "ClusterRoleBinding")

    @property
    def deletion_command(self) -> str:
        """Return the command with which an administrator takes the grant back."""
        place = f" -n {self.namespace}" if self.namespace else ""
        return f"kubectl{place} delete {','.join(self.kinds).lower()} {self.name}"

    def advice(self) -> str:
        """Return the sentences that name the grant as left in the cluster."""
        return (
            f"The {' and the '.join(self.kinds)} {self.name} stay, and give the portal's account more permissions. "
            f"Unless another service needs them, have an administrator run: {self.deletion_command}"
        )


def among(objects: Iterable[Mapping[str, Any]], account: str, releases: Collection[str] | None = None) -> list[Grant]:
    """Return the grants to an account that these objects are part of: for some releases, or for any."""
    pattern = re.compile(rf"{re.escape(account)}-([a-z0-9.-]+)-[0-9a-f]{{6}}")
    found = {Grant(obj["metadata"]["name"], obj["metadata"].get("namespace") or "") for obj in objects}
    matches = ((grant, pattern.fullmatch(grant.name)) for grant in sorted(found))
    return [grant for grant, match in matches if match and (releases is None or match[1] in releases)]


def permissions_of(manifest: str) -> Iterator[Permission]:
    """Yield the permissions that the roles of a manifest grant, except non-resource URLs."""
    for role in yaml.safe_load_all(manifest):
        for rule in role.get("rules") or []:
            names = rule.get("resourceNames") or [""]
            requested = product(rule["verbs"], rule.get("apiGroups") or [], rule.get("resources") or [], names)
            for verb, group, resource, name in requested:
                yield Permission(verb, group, resource, role["metadata"].get("namespace", ""), name)


def manifest(
    release: str, account: str, account_namespace: str, lacking: MissingPermissions, only_namespace: str
) -> str:
    """Return the roles and bindings that give an account what it lacks for a release, as YAML.

    An account restricted to one namespace gets permissions on namespaced kinds only there. The name is derived from
    the permissions, so that a later manifest for the same release does not replace this one.
    """
    to = AccessRequest("cluster", account_namespace, account, ())
    everywhere = lacking.cluster if only_namespace else [*lacking.cluster, *lacking.namespaced]
    objects = _role(release, to, everywhere, "")
    if only_namespace:
        objects += _role(release, to, lacking.namespaced, only_namespace)
    for namespace, policies in lacking.elsewhere.items():
        objects += _role(release, to, policies, namespace)
    return yaml.safe_dump_all(objects, sort_keys=False, width=120)


def _role(release: str, to: AccessRequest, policies: Sequence[Policy], namespace: str) -> list[dict[str, Any]]:
    if not policies:
        return []
    kind = "Role" if namespace else "ClusterRole"
    digest = hashlib.sha256(repr(policies).encode()).hexdigest()[:6]
    name = f"{to.account}-{release}-{digest}"
    role = {**make_object(kind, name, namespace), "rules": [*policies, *([] if namespace else [_FINDING])]}
    return [role, make_binding(f"{kind}Binding", name, kind, namespace, to)]
