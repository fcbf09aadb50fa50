"""An account's objects in the stages in which kubectl creates them; each stage owns the next. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

import yaml

from anywhere.clusters.rules.access import AccessRequest, HasPermission, grantable, owned_by, token_secret

OWNER = "uid-of-the-owner"  # placeholder: the script substitutes the uid from the previous stage


def answer(plan: AccessRequest, visit: str) -> str:
    """Return the response to the script: the account, its namespace, the stages, and a fallback token Secret.

    The script sends `visit` back with its token.
    Each part is enclosed by `# NAME` and `# end`.
    """
    parts = {str(number): objects for number, objects in enumerate(stages(plan), 1)}
    parts["secret"] = [token_secret(plan.namespace, plan.account)]
    blocks = [
        f"# {name}\n{yaml.safe_dump_all(objects, sort_keys=False, width=10_000)}# end\n"
        for name, objects in parts.items()
    ]
    return f"account {plan.account}\nnamespace {plan.namespace}\nvisit {visit}\n" + "".join(blocks)


def stages(plan: AccessRequest) -> list[list[dict[str, Any]]]:
    """Return the objects of a plan in groups; the first object of each group owns the group after it."""
    objects = plan.objects()
    groups: dict[int | None, list[dict[str, Any]]] = {}
    for index, obj in enumerate(objects):
        owner = plan.owner_of(index)
        groups.setdefault(owner, []).append(obj if owner is None else _below(obj, objects[owner]))
    return list(groups.values())


def _below(obj: dict[str, Any], owner: dict[str, Any]) -> dict[str, Any]:
    return owned_by(obj, {**owner, "metadata": {**owner["metadata"], "uid": OWNER}})


def reduced(plan: AccessRequest, may: HasPermission) -> AccessRequest:
    """Return the plan reduced to the permissions that a user with the permissions `may` can grant."""
    metrics = plan.metrics if may("get", "", "nodes/metrics") else ()
    return replace(plan, rules=tuple(grantable(plan.rules, may)), metrics=metrics)


def permissions(review: Mapping[str, Any]) -> HasPermission:
    """Return a permission check based on a SelfSubjectRulesReview; rules limited to resource names are ignored."""
    status = review.get("status")
    given = status.get("resourceRules") if isinstance(status, Mapping) else None
    found = [rule for rule in given or [] if isinstance(rule, Mapping) and not rule.get("resourceNames")]

    def may(verb: str, group: str, resource: str) -> bool:
        wanted = (("verbs", verb), ("apiGroups", group), ("resources", resource))
        return any(all({value, "*"} & set(rule.get(key) or ()) for key, value in wanted) for rule in found)

    return may
