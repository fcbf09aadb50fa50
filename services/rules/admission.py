"""What the API server's answers to dry runs mean for a person. Pure.

The messages are those of the admission plugins of Kubernetes: ResourceQuota, LimitRanger, PodSecurity, the RBAC
authorizer and admission webhooks.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from anywhere.clusters.rules.access import WRITE
from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.rules.grants import MissingPermissions, Permission
from services.rules import preflight_findings

Object = Mapping[str, Any]
MOST_NAMED = 5
_LEAD = re.compile(r"^.*? is (?:forbidden|invalid): |^failed to create typed patch object \([^)]*\): ", re.S)
_POD_SECURITY = re.compile(r'violates PodSecurity "([^":]+)[^"]*": (.*)', re.S)
_QUOTA = re.compile(r"(?:exceeded|failed) quota: ([^,:]+)[,:] (.*)", re.S)
_LIMIT_RANGE = re.compile(r"(?:minimum|maximum) \S+ usage per |limit to request ratio per ")
_NO_RIGHT = re.compile(r"\bcannot (\w+) (?:resource|path)|attempting to grant RBAC permissions")
_DENIED = re.compile(
    r'(?:"(?P<name>[^"]+)" )?is forbidden: User "[^"]*" cannot (?P<verb>\w+) resource "(?P<resource>[^"]+)" '
    r'in API group "(?P<group>[^"]*)"(?: in the namespace "(?P<namespace>[^"]+)")?'
)
_NOT_CHECKED = re.compile(r"does not support dry ?run|error looking up service account [^ ]+/default:", re.I)


@dataclass(frozen=True)
class Question:
    """An object to ask about, of which there will be `count`.

    `part_of` names the workload whose controller makes it ("": the chart does); hooks are transient.
    `needs_owner`: if it exists, it is read to learn which release owns it.
    """

    obj: Object
    count: int = 1
    part_of: str = ""
    is_transient: bool = False
    needs_owner: bool = False


@dataclass(frozen=True)
class DryRunResult:
    """The result of a dry run: the object as it would be stored, or why not (`code` and message of the gateway).

    `resource` is named as in `count/…`: "pods", "deployments.apps". `is_there`: an object of that name exists.
    """

    question: Question
    resource: str
    stored: Object | None = None
    is_there: bool = False
    is_namespaced: bool = True
    code: str = ""
    detail: str = ""
    live: Object | None = None

    @property
    def kind(self) -> str:
        """Return the kind that was asked about."""
        return str(self.question.obj.get("kind"))

    @property
    def name(self) -> str:
        """Return the name a person knows: of the workload, for what its controller makes."""
        return self.question.part_of or str((self.question.obj.get("metadata") or {}).get("name"))

    @property
    def reason(self) -> str:
        """Return the server's words without the object they begin with."""
        return _LEAD.sub("", self.detail, count=1).rstrip(". ")


def finding_code(answer: DryRunResult) -> str:
    """Return the code of the finding a refusal leads to; "" when it says nothing about the real apply."""
    if answer.code == "cluster.unknown_kind":
        return "preflight.kind_missing"
    if not answer.code or _NOT_CHECKED.search(answer.detail):
        return ""  # a webhook that knows no dry run; a namespace made a moment ago has no account yet
    if answer.code == "cluster.not_found":
        return ""  # what it names, the Role of a RoleBinding, comes with the same release
    for pattern, code in (
        (_POD_SECURITY, "preflight.pod_security"),
        (_QUOTA, "preflight.quota"),
        (_LIMIT_RANGE, "preflight.limit_range"),
    ):
        if pattern.search(answer.detail):
            return code
    if _NO_RIGHT.search(answer.detail):
        return "" if answer.question.part_of else "preflight.forbidden"  # its controller has permissions of its own
    return "preflight.invalid" if answer.code == "cluster.invalid" else "preflight.admission"


def findings(
    answers: Iterable[DryRunResult],
    ignored: Iterable[str] = (),
    brought: Container[tuple[str, str]] = (),
    denied: Sequence[Permission] = (),
) -> list[Finding]:
    """Return one finding for each reason why objects are refused, without the codes that are ignored.

    `brought` are the (apiVersion, kind) that the releases define themselves; `denied` the permissions that are missing
    for other things than the objects.
    """
    refused: dict[str, list[DryRunResult]] = {"preflight.forbidden": []} if denied else {}
    for answer in answers:
        if answer.code != "cluster.unknown_kind" or (answer.question.obj.get("apiVersion"), answer.kind) not in brought:
            refused.setdefault(finding_code(answer), []).append(answer)
    return [
        _forbidden(several, denied) if code == "preflight.forbidden" else _FINDINGS[code](several)
        for code, several in refused.items()
        if code and code not in ignored
    ]


def foreign(answers: Iterable[DryRunResult], release: str, namespace: str) -> list[Finding]:
    """Return findings when objects of the release's names exist and are not its own.

    Those of another release stand in the way. Those that belong to no release can be adopted, which is asked for when
    the release is applied.
    """
    others, nobody = [], []
    for answer in answers:
        if answer.stored is None or not answer.is_there or answer.question.part_of:
            continue
        owner = _owner(answer.live or answer.stored)
        if owner and owner != (release, namespace):
            others.append(f"{answer.kind} {answer.name} of {owner[0]}")
        elif not owner and answer.kind != "CustomResourceDefinition":  # one in crds/ is left as it is
            nobody.append(f"{answer.kind} {answer.name}")
    found = []
    if others:
        found.append(preflight_findings.objects_of_other_release(_listed(others)))
    if nobody:
        found.append(preflight_findings.objects_without_release(_listed(nobody)))
    return found


def _owner(obj: Object) -> tuple[str, str] | None:
    notes = (obj.get("metadata") or {}).get("annotations") or {}
    name = notes.get("meta.helm.sh/release-name")
    return (str(name), str(notes.get("meta.helm.sh/release-namespace") or "")) if name else None


def _listed(sentences: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(sentences))
    more = f"; and {len(distinct) - MOST_NAMED} more" if len(distinct) > MOST_NAMED else ""
    return "; ".join(distinct[:MOST_NAMED]) + more + "."


def _reasons(several: Sequence[DryRunResult]) -> str:
    return _listed(f"{one.kind} {one.name}: {one.reason}" for one in several)


def _kind_missing(several: Sequence[DryRunResult]) -> Finding:
    kinds = dict.fromkeys(f"{one.kind} ({one.question.obj.get('apiVersion')})" for one in several)
    return preflight_findings.kind_missing(", ".join(kinds))


def _pod_security(several: Sequence[DryRunResult]) -> Finding:
    found = [(one.name, match) for one in several if (match := _POD_SECURITY.search(one.detail))]
    detail = _listed(f"{name}: {match[2].rstrip('. ')}" for name, match in found)
    return preflight_findings.pod_security_violated(found[0][1][1], detail)


def _quota(several: Sequence[DryRunResult]) -> Finding:
    """Return the finding; a quota on limits also refuses containers that have none, however much of it is free."""
    found = [(one, match) for one in several if (match := _QUOTA.search(one.detail))]
    detail = _listed(f"{one.kind} {one.name}: {match[1]}: {match[2].rstrip('. ')}" for one, match in found)
    needs_limits = all("must specify" in match[2] for _, match in found)
    return preflight_findings.quota_needs_limits(detail) if needs_limits else preflight_findings.quota_exceeded(detail)


def _forbidden(several: Sequence[DryRunResult], denied: Sequence[Permission]) -> Finding:
    named = [*map(_right, several), *(f"{one.verb} {one.resource}" for one in denied)]
    return preflight_findings.permissions_missing(", ".join(dict.fromkeys(named)))


def denied_permission(message: str) -> Permission | None:
    """Return the permission that a refusal of the RBAC authorizer names; None for other messages."""
    found = _DENIED.search(message)
    return Permission(**found.groupdict("")) if found else None


def missing_permissions(
    answers: Iterable[DryRunResult], denied: Iterable[Permission] = (), namespace: str = ""
) -> MissingPermissions:
    """Return what the account needs to make the objects that it may not, and the `denied` permissions.

    `namespace` is that of the release. Creating a role requires its permissions; binding one requires `bind`.
    """
    lacking = MissingPermissions()
    for answer in answers:
        if finding_code(answer) != "preflight.forbidden":
            continue
        plural, _, group = answer.resource.partition(".")
        policies = [{"apiGroups": [group], "resources": [plural], "verbs": list(WRITE)}]
        if answer.kind in ("Role", "ClusterRole"):
            policies += [dict(rule) for rule in answer.question.obj.get("rules") or []]
        if bound := answer.question.obj.get("roleRef") if answer.kind.endswith("RoleBinding") else None:
            roles = [f"{str(bound['kind']).lower()}s"]
            policies.append(
                {"apiGroups": [group], "resources": roles, "resourceNames": [bound["name"]], "verbs": ["bind"]}
            )
        wanted = lacking.namespaced if answer.is_namespaced else lacking.cluster
        wanted += [policy for policy in policies if policy not in wanted]
    for permission in denied:
        policy = {"apiGroups": [permission.group], "resources": [permission.resource], "verbs": [permission.verb]}
        if permission.namespace in ("", namespace):
            wanted = lacking.namespaced if permission.namespace else lacking.cluster
        else:
            wanted = lacking.elsewhere.setdefault(permission.namespace, [])
        wanted.append(policy | ({"resourceNames": [permission.name]} if permission.name else {}))
    return lacking


def _right(answer: DryRunResult) -> str:
    match = _NO_RIGHT.search(answer.detail)
    if match and match[1]:
        return f"{match[1]} {answer.resource.partition('.')[0]}"
    return f"create the {answer.kind} {answer.name}, which grants permissions that it does not have itself"


_FINDINGS: Mapping[str, Callable[[Sequence[DryRunResult]], Finding]] = {
    "preflight.kind_missing": _kind_missing,
    "preflight.pod_security": _pod_security,
    "preflight.quota": _quota,
    "preflight.limit_range": lambda several: preflight_findings.limit_range_exceeded(_reasons(several)),
    "preflight.invalid": lambda several: preflight_findings.objects_invalid(_reasons(several)),
    "preflight.admission": lambda several: preflight_findings.admission_refused(_reasons(several)),
}
